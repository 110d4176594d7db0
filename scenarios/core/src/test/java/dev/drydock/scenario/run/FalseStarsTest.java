package dev.drydock.scenario.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.Comparing;
import dev.drydock.record.Measure;
import dev.drydock.record.Measures;
import dev.drydock.record.RunRecord;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.stats.Comparison;
import dev.drydock.testing.FixedSeeds;
import dev.drydock.verdict.Ranking;
import dev.drydock.verdict.Stars;
import dev.drydock.verdict.Variants;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Measures how often one of two equally good policies gets a star, and prints the shares. */
class FalseStarsTest {

    /** Nothing queues, so both policies have the same means: one of ten servers fails every request, and one is slow. */
    private static final String EQUAL = """
            scenario: Equal policies
            duration: 10050ms
            services:
              api:
                traffic: { arrivals: { constant: 10/s } }
                work: { exponential: 1ms }
                servers: { count: 10, cores: 9, faults: [ { sinkhole: s1 }, { slow: s2, factor: 3 } ] }
                balancer: { policy: random }
                caller: { breaker: { calls: 1, minimum: 1, wait: 1ms, probes: 1 } }
            sweep: { services.api.balancer.policy: [random, round-robin] }
            """;

    private static final int FULL = 4_000;

    @ParameterizedTest
    @Tag("long")
    @CsvSource({"2", "3", "5", "10"})
    void atMostSixPercentOfComparisonsHaveAStar(int trials) {
        int comparisons = FixedSeeds.ofLongSearch(FULL);
        Map<String, Integer> stars = new TreeMap<>();
        for (int seed = 1; seed <= comparisons; seed++) {
            RunRecord run = ScenarioRun.of(
                            new ScenarioText("equal.yaml", EQUAL), "seed=" + seed, "measure.trials=" + trials)
                    .run();
            for (String measure : List.of("sojourn.mean", "errors", "breakerOpenings")) {
                stars.merge(measure, hasStar(run, Measures.named(measure).orElseThrow()) ? 1 : 0, Integer::sum);
            }
        }

        System.out.println("Stars in " + comparisons + " comparisons of " + trials + " trials: " + stars);
        // 6 % in the full run. A smaller sample gets as many standard errors above the nominal 5 %.
        double most = comparisons * (0.05 + 0.01 * Math.sqrt((double) FULL / comparisons));
        assertThat(stars.values()).allMatch(count -> count <= most);
    }

    @Test
    void twoTrialsThatDifferByTheSameFewRequestsGiveNoStar() {
        RunRecord run = IntStream.rangeClosed(1, 200)
                .mapToObj(seed -> ScenarioRun.of(
                                new ScenarioText("equal.yaml", EQUAL), "seed=" + seed, "measure.trials=2")
                        .run())
                .filter(each -> Variants.summary(each.variants().getFirst(), "errors")
                        .filter(errors -> errors.min() == errors.max()
                                && List.of(0.08, 0.09, 0.11, 0.12).contains(errors.min()))
                        .isPresent())
                .findFirst()
                .orElseThrow();

        assertThat(hasStar(run, Measures.named("errors").orElseThrow())).isFalse();
    }

    private static boolean hasStar(RunRecord run, Measure measure) {
        Comparing terms = new Comparing("services.api.balancer.policy", measure.name(), "", "", "", List.of());
        Comparison comparison =
                Comparison.of(run.variants(), measure.name(), 0.95).orElseThrow();
        return new Ranking(comparison, run.variants(), terms).winner().isPresent()
                || Stars.best(run, measure).isPresent();
    }
}
