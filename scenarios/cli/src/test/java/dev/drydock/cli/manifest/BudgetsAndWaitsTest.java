package dev.drydock.cli.manifest;

import static dev.drydock.cli.manifest.ManifestFiles.object;
import static dev.drydock.cli.manifest.ManifestFiles.said;
import static dev.drydock.cli.manifest.ManifestFiles.update;
import static dev.drydock.cli.manifest.ManifestFiles.web;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the commands say about disruption budgets, and about controllers that hold back their requests. */
class BudgetsAndWaitsTest {
    private static final String WEB = web("replicas: 2", "", "");
    private static final String BOTH = WEB + "---\n" + WEB.replace("web", "api");

    private ManifestFiles files;

    @BeforeEach
    void chooseFolder(@TempDir Path folder) {
        files = new ManifestFiles(folder);
    }

    private static String budget(String limit) {
        return object("policy/v1", "PodDisruptionBudget", "selector: {}, " + limit);
    }

    private String lint(int status, String manifests) throws IOException {
        return said(status, "lint", files.write("a.yaml", manifests));
    }

    /** Returns the story of a drain of the manifests that were checked last. */
    private String drain(int status, String containers) throws IOException {
        Path scenario = files.write("drain.yaml", """
            scenario: Drain
            duration: 200s
            machines: { count: 2 }
            nodes: { kubernetes: a.yaml, orchestrator: kubernetes, changes: [{ at: 1s, drain: m1 }], containers: { %s } }
            """.formatted(containers));
        return said(
                status,
                "run",
                scenario,
                "--trial",
                "1",
                "--no-report",
                "--out",
                files.folder().resolve("out"));
    }

    @Test
    void aBudgetCountsAllPodsThatItSelects() throws IOException {
        for (String limit : new String[] {"minAvailable: 3", "maxUnavailable: 1"}) {
            assertThat(lint(0, BOTH + budget(limit))).doesNotContain("budget-permits-nothing");
            assertThat(drain(0, "")).containsOnlyOnce("cannot evict pod");
        }
        assertThat(lint(1, BOTH + budget("minAvailable: 4"))).containsOnlyOnce("4 of 4 replicas in 2 workloads must");
        assertThat(drain(1, "")).contains("budget team needs 4 healthy pods and has 4");
    }

    @Test
    void aPodWithTwoBudgetsIsNotEvictedUnlessTheScenarioReplacesThem() throws IOException {
        String one = budget("maxUnavailable: 1");
        assertThat(lint(1, WEB + one + one.replace("team", "shop"))).contains("'team' and 'shop' both select");
        assertThat(drain(1, "")).contains("more than one disruption budget (team, shop)");
        assertThat(drain(0, "web: { budget: { minAvailable: 1 } }")).doesNotContain("cannot");
    }

    @Test
    void aBudgetWithoutLimitsAllowsNoEviction() throws IOException {
        assertThat(lint(1, WEB + budget(""))).contains("budget-permits-nothing", "neither minAvailable nor");
        assertThat(drain(1, "")).contains("neither minAvailable nor");
        assertThat(said(0, "import", files.folder().resolve("a.yaml"))).contains("allows no eviction");
    }

    @Test
    void aQuotaWithoutRoomForTheSurgeStallsAnUpdate() throws IOException {
        String quota = object("v1", "ResourceQuota", "hard: { pods: 4 }");
        String four = web("replicas: 4", "", "");
        Path file = files.folder().resolve("a.yaml");
        assertThat(lint(1, four + quota))
                .contains(
                        "quota-stalls-update",
                        "maxSurge: 0 and maxUnavailable: 1, or a quota with room for 1 more pod");
        assertThat(said(
                        1,
                        "rollout",
                        file,
                        "--update",
                        "web",
                        "--orchestrator",
                        "kubernetes",
                        "--trials",
                        "1",
                        "--no-cure",
                        "--now",
                        "stop: 2s"))
                .contains("full quota", "backs off");
        for (String advised : new String[] {
            four + quota.replace('4', '5'),
            web("replicas: 4\nstrategy: { rollingUpdate: { maxSurge: 0 } }", "", "") + quota
        }) {
            assertThat(lint(0, advised)).doesNotContain("quota-stalls-update");
            assertThat(update(file)).contains("The update of web takes");
        }
    }

    @Test
    void theRateLimitIsNamedIfItMatters() throws IOException {
        String surge = "\nstrategy: { rollingUpdate: { maxSurge: 100% } }";
        assertThat(update(files.write("a.yaml", web("replicas: 100" + surge, "", ""))))
                .contains("--kube-api-qps");
        assertThat(update(files.write("a.yaml", web("replicas: 10" + surge, "", ""))))
                .doesNotContain("--kube-api-qps");
    }
}
