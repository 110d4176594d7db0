package dev.drydock.scenario.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.record.CheckedTrial;
import dev.drydock.record.TrialId;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.Variant;
import dev.drydock.scenario.load.ScenarioLoader;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.trial.Trials;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that slices and helpers change nothing, and that a run can end between them. */
class SlicedRunnerTest {
    private static final Protocols PROTOCOLS = Protocols.builtIn();
    private static final String SCENARIO = """
            scenario: x
            duration: 3s
            nodes: { group: { protocol: raft } }
            workload: { arrivals: { poisson: 100/s } }
            faults: [{ at: 1s, crash: leader, for: 500ms }]
            """;
    private static final String SWEEP = SCENARIO + "sweep: { network.loss: [0%, 2%] }\n";

    private static List<Variant> variants(String text) {
        return new ScenarioLoader(PROTOCOLS)
                .load(new ScenarioText("x.yaml", text), List.of())
                .variants();
    }

    @ParameterizedTest
    @ValueSource(strings = {SWEEP, SCENARIO + "measure: { warmup: auto, trials: 3 }\n", SCENARIO + """
            measure: { precision: { write.p50: 5% }, trials: 3 }
            """})
    void theResultsAreThoseOfTheRunnerWithThreads(String text) {
        Runner runner = new Runner(variants(text), PROTOCOLS, 3, Trials::run, RunProgress.SILENT);
        runner.run(2);

        SlicedRunner sliced = new SlicedRunner(variants(text), PROTOCOLS, 3);
        double before = 0;
        int slices = 0;
        while (sliced.advance(() -> true)) {
            assertThat(sliced.share()).isBetween(before, 1.0);
            before = text.contains("precision") ? 0 : sliced.share();
            slices++;
        }

        assertThat(slices).isGreaterThan(5);
        assertThat(sliced.records()).isEqualTo(runner.records());
        assertThat(sliced.notes()).isEqualTo(runner.notes());
        assertThat(sliced.warmupNanos()).isEqualTo(runner.warmupNanos());
        assertThat(sliced.share()).isEqualTo(1);
        assertThat(sliced.isInterrupted()).isFalse();
    }

    /** Helpers answer late and in any order, fail, or never answer. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                SWEEP + "measure: { warmup: auto, trials: 2 }\n",
                SCENARIO + "measure: { precision: { throughput: 0.01% }, trials: 3, maxTrials: 8 }\n"
            })
    void helpersChangeNoResult(String text) {
        ScenarioRun run = read(text);
        SlicedRunner alone = run.slicedRunner();
        alone.advance(() -> false);

        LentTrials helper = new LentTrials(read(text));
        SlicedRunner helped = run.slicedRunner();
        Random random = new Random(1);
        List<TrialId> lent = new ArrayList<>();
        int accepted = 0;
        do {
            helped.lend(random.nextInt(2)).ifPresent(lent::add);
            if (!lent.isEmpty() && random.nextBoolean()) {
                TrialId id = lent.remove(random.nextInt(lent.size()));
                switch (random.nextInt(5)) {
                    case 0 -> helped.takeBack(id);
                    case 1 -> helped.progress(id, 0.5);
                    default -> accepted += helped.accept(id, resultOf(helper, id)) ? 1 : 0;
                }
            }
            assertThat(helped.share()).isBetween(0.0, 1.0);
        } while (helped.advance(() -> true));

        assertThat(accepted).isGreaterThan(1);
        assertThat(helped.records()).isEqualTo(alone.records());
        assertThat(helped.notes()).isEqualTo(alone.notes());
        assertThat(helped.share()).isEqualTo(1);
    }

    private static ScenarioRun read(String text) {
        return ScenarioRun.of(new ScenarioText("x.yaml", text), List.of(), PROTOCOLS);
    }

    private static CheckedTrial resultOf(LentTrials helper, TrialId id) {
        SlicedTrial trial = helper.start(id);
        Optional<CheckedTrial> result;
        do {
            result = trial.advance();
        } while (result.isEmpty());
        return result.get();
    }

    @Test
    void itKeepsATrialForItselfAndThoseThatAreToBeSpared() {
        SlicedRunner sliced = new SlicedRunner(variants(SCENARIO), PROTOCOLS, 3);

        assertThat(sliced.lend(1).map(TrialId::number)).contains(2);
        assertThat(sliced.lend(1)).isEmpty();
        assertThat(sliced.lend(0).map(TrialId::number)).contains(3);
        assertThat(sliced.lend(0)).isEmpty();
    }

    @Test
    void lentTrialsFinishWhenItStopsAfterThoseThatHaveStartedAndCountOnce() {
        ScenarioRun run = read(SCENARIO + "measure: { trials: 9 }\n");
        SlicedRunner sliced = run.slicedRunner();
        TrialId answered = sliced.lend(0).orElseThrow();
        assertThat(sliced.lend(0)).isPresent();
        CheckedTrial result = resultOf(new LentTrials(run), answered);

        sliced.stopAfterStarted();

        assertThat(sliced.lend(0)).isEmpty();
        assertThat(sliced.accept(answered, result)).isTrue();
        assertThat(sliced.accept(answered, result)).isFalse();
        assertThat(sliced.advance(() -> false)).isFalse();
        assertThat(sliced.done()).isEqualTo(3);
        assertThat(sliced.isInterrupted()).isTrue();
    }

    @Test
    void aRunThatIsToStopDuringItsPilotStillHasOneTrial() {
        SlicedRunner sliced = new SlicedRunner(variants(SCENARIO + "measure: { warmup: auto }\n"), PROTOCOLS, 9);

        sliced.stopAfterStarted();

        assertThat(sliced.advance(() -> false)).isFalse();
        assertThat(sliced.done()).isEqualTo(1);
    }

    @Test
    void finishedTrialsStayWhenItIsStopped() {
        SlicedRunner sliced = new SlicedRunner(variants(SWEEP), PROTOCOLS, 5);
        while (sliced.done() < 3) {
            sliced.advance(() -> true);
        }
        sliced.stop();

        assertThat(sliced.advance(() -> false)).isFalse();
        assertThat(sliced.isInterrupted()).isTrue();
        assertThat(sliced.done()).isEqualTo(3);
        assertThat(sliced.records()).hasSize(2);
    }

    @Test
    void aSeriesThatDoesNotFitIntoMemoryIsRefusedAtTheStart() {
        List<Variant> detailed = variants("""
                scenario: x
                duration: 10000s
                nodes: { group: { protocol: raft } }
                measure: { interval: 10ms }
                """);

        assertThatThrownBy(() -> new SlicedRunner(detailed, PROTOCOLS, 20)).isInstanceOf(TooLittleMemory.class);
    }
}
