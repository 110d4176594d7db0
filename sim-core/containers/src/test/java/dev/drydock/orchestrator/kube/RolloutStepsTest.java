package dev.drydock.orchestrator.kube;

import static dev.drydock.orchestrator.kube.Cluster.container;
import static dev.drydock.orchestrator.kube.Cluster.terms;
import static dev.drydock.orchestrator.kube.Cluster.workload;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.sim.orchestration.KubeTerms.IntOrPercent;
import dev.drydock.sim.orchestration.KubeTerms.Rollout;
import dev.drydock.sim.orchestration.KubeTerms.Strategy;
import dev.drydock.sim.orchestration.WorkloadSpec.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Sizes of replica sets, step by step, as set by the Deployment controller of Kubernetes 1.34.3. */
class RolloutStepsTest {
    private static final Pattern SCALED = Pattern.compile("replica set (\\S+) from \\d+ to (\\d+)");

    private static Cluster running(int replicas, String surge, String unavailable) {
        Rollout rollout = new Rollout(Strategy.ROLLING_UPDATE, amount(surge), amount(unavailable), 0);
        return Cluster.of(
                        1,
                        workload(
                                "web",
                                Kind.REPLICATED,
                                replicas,
                                terms(rollout, 0, 600, false),
                                container("v1", 1500, 0, 1000)))
                .runFor(30);
    }

    private static IntOrPercent amount(String text) {
        return new IntOrPercent(Integer.parseInt(text.replace("%", "")), text.endsWith("%"));
    }

    /** Old and new sizes, such as {@code 3/1}, after each step. */
    private static List<String> steps(Cluster cluster) {
        TreeMap<String, String> sizes = new TreeMap<>();
        List<String> steps = new ArrayList<>();
        for (Cluster.Report each : cluster.reports) {
            Matcher scaled = SCALED.matcher(each.what());
            if (scaled.find()) {
                sizes.put(scaled.group(1), scaled.group(2));
                steps.add(String.join("/", sizes.values()));
            }
        }
        return steps.subList(1, steps.size());
    }

    @ParameterizedTest
    @CsvSource({
        "4, 1, 0, 4/1 3/1 3/2 2/2 2/3 1/3 1/4 0/4",
        "4, 0, 1, 3 3/1 2/1 2/2 1/2 1/3 0/3 0/4",
        "5, 50%, 0%, 5/3 2/3 2/5 0/5",
        "3, 25%, 25%, 3/1 2/1 2/2 1/2 1/3 0/3",
    })
    void aRollingUpdate(int replicas, String surge, String unavailable, String steps) {
        Cluster cluster = running(replicas, surge, unavailable);
        cluster.update("web", container("v2", 1500, 0, 1000));
        cluster.runFor(60);
        assertThat(String.join(" ", steps(cluster))).isEqualTo(steps);
    }

    @Test
    void aBrokenVersionIsReplacedByAnother() {
        Cluster cluster = running(10, "25%", "25%");
        cluster.update("web", container("v2", 1_000_000, 0, 1000));
        cluster.runFor(6);
        assertThat(steps(cluster)).containsExactly("10/3", "8/3", "8/5");
        cluster.update("web", container("v3", 1500, 0, 1000));
        cluster.runFor(60);
        assertThat(steps(cluster))
                .startsWith("10/3", "8/3", "8/5", "8/0", "8/0/5")
                .endsWith("0/0/10");
    }
}
