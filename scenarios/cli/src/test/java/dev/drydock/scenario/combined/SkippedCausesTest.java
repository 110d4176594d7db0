package dev.drydock.scenario.combined;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.protocol.InputException;
import dev.drydock.record.Measure;
import dev.drydock.record.MeasureProvider;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.load.ScenarioLoader;
import dev.drydock.scenario.run.SlicedRunner;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.testing.FixedSeeds;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The trials that look for a cure skip causes. Everything that is judged must equal that of a whole trial. */
class SkippedCausesTest {
    private static final String BOTH = """
            scenario: A group and a service
            duration: 2s
            nodes: { group: { protocol: raft, count: 3 }, disk: { sync: 1ms } }
            faults: [ { at: 1ms, slowDisk: follower, factor: 20 } ]
            workload: { arrivals: { poisson: 20/s } }
            services:
              api:
                traffic: { arrivals: { poisson: 20/s } }
                work: 10ms
                servers: { count: 2 }
                balancer: { policy: random }
            """;

    @Test
    void groupsAndServicesSplitNoLatency() throws Refused {
        assertThat(run(BOTH, Combination.PROTOCOLS, false).records().getFirst().times())
                .extracting(time -> time.measure())
                .contains("all", "sojourn");
        assertThat(run(BOTH, Combination.PROTOCOLS, true).records().getFirst().times())
                .isEmpty();
    }

    /** Nobody waits for the busiest disk here, which only the split of latency shows. */
    @Test
    void theCriticalNodeIsStillFound() throws Refused {
        assertThat(judged(run(BOTH, Combination.PROTOCOLS, true)))
                .isEqualTo(judged(run(BOTH, Combination.PROTOCOLS, false)));
    }

    @Test
    void theMeasureOfAPlugInGetsWholeTrials() throws Refused {
        Protocols usual = Combination.PROTOCOLS;
        MeasureProvider own = () -> Measure.count("own", "Own", "May read causes.");
        Protocols with = new Protocols(
                usual.byName(),
                usual.policies(),
                usual.placements(),
                usual.orchestrators(),
                usual.parts(),
                List.of(own),
                usual.measures(),
                usual.sections(),
                usual.jars());
        assertThat(run(BOTH, with, true).records().getFirst().times()).isNotEmpty();
    }

    @Test
    @Tag("simulation")
    void resultsStayTheSame() throws IOException {
        search().run(1, 25);
    }

    @Test
    @Tag("long")
    void resultsStayTheSameInManyMoreScenarios() throws IOException {
        search().runFresh(FixedSeeds.ofLongSearch(300));
    }

    private static Search search() throws IOException {
        return new Search(Grammar.of("scenarios.grammar"), "scenario", (template, seed) -> {
            String text = new Combination(template).text();
            assertThat(judged(run(text, Combination.PROTOCOLS, true)))
                    .isEqualTo(judged(run(text, Combination.PROTOCOLS, false)));
            return Optional.empty();
        });
    }

    private static List<Object> judged(SlicedRunner runner) {
        VariantRecord variant = runner.records().getFirst();
        TrialRecord trial = variant.trials().getFirst();
        return List.of(
                trial.traceHash(),
                trial.events(),
                trial.measures(),
                trial.censored(),
                trial.verdicts(),
                variant.expectations(),
                variant.latencies(),
                runner.firstHistory());
    }

    private static SlicedRunner run(String text, Protocols protocols, boolean skips) throws Refused {
        try {
            SlicedRunner runner = new SlicedRunner(
                    new ScenarioLoader(protocols)
                            .load(new ScenarioText("combined.yaml", text), List.of())
                            .variants(),
                    protocols,
                    1);
            if (skips) {
                runner.skipCauses();
            }
            runner.advance(() -> false);
            return runner;
        } catch (InputException wrong) {
            throw new Refused(wrong.getMessage(), wrong);
        }
    }
}
