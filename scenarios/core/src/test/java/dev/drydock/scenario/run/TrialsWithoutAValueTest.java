package dev.drydock.scenario.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.Expectation;
import dev.drydock.record.Grounds;
import dev.drydock.record.History;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.StatedBound;
import dev.drydock.record.TrialOutcome;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.Verdict.Status;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.load.ScenarioLoader;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.trial.Trials;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** How trials count in which a measure has no value, or a time had not ended. */
class TrialsWithoutAValueTest {
    private static final Protocols PROTOCOLS = Protocols.builtIn();
    private static final double SECOND = 1e9;

    private static VariantRecord run(String text, int trials, TrialRunner runner) throws Mistakes {
        var variants = new ScenarioLoader(PROTOCOLS)
                .load(new ScenarioText("x.yaml", text), List.of())
                .variants();
        Runner all = new Runner(variants, PROTOCOLS, trials, runner, RunProgress.SILENT);
        all.run(2);
        return all.records().getFirst();
    }

    /** Ten trials with the measures {@code all}; the first {@code first} also have those in {@code some}. */
    private static VariantRecord made(String expect, Map<String, Double> all, Map<String, Double> some, int first)
            throws Mistakes {
        return run(
                "{ scenario: x, nodes: { group: { protocol: raft } }, expect: [" + expect + "] }",
                10,
                (s, seed, number) -> {
                    SortedMap<String, Double> measures = new TreeMap<>(all);
                    measures.putAll(number <= first ? some : Map.of());
                    return outcome(seed, number, measures, new TreeMap<>());
                });
    }

    /** Ten trials, of which the first {@code over} elect a leader after one second and the others none within 8 s. */
    private static Expectation elected(String expect, int over) throws Mistakes {
        return run(
                        "{ scenario: x, nodes: { group: { protocol: raft } }, expect: [" + expect + "] }",
                        10,
                        (s, seed, number) -> {
                            SortedMap<String, Double> time =
                                    new TreeMap<>(Map.of("firstLeader", number <= over ? SECOND : 8 * SECOND));
                            return number <= over
                                    ? outcome(seed, number, time, new TreeMap<>())
                                    : outcome(seed, number, new TreeMap<>(), time);
                        })
                .expectations()
                .getFirst();
    }

    private static TrialOutcome outcome(
            long seed, int number, SortedMap<String, Double> measures, SortedMap<String, Double> censored) {
        TrialRecord record = new TrialRecord(
                        number, seed, "ff", 1, 1, measures, List.of(), List.of(), List.of(), List.of())
                .withCensored(censored);
        return new TrialOutcome(record, new History(List.of()), new TreeMap<>());
    }

    @Test
    void aGroupThatHardlyEverElectsALeaderDoesNotElectOneSoon() throws Mistakes {
        VariantRecord variant = run("""
            scenario: x
            duration: 3s
            network: { latency: 7ms }
            nodes: { group: { protocol: raft, count: 5 }, raft: { electionTimeout: 200ms..201ms, heartbeat: 75ms } }
            expect: [firstLeader < 2s, firstLeader > 2s]
            """, 12, Trials::run);

        assertThat(variant.expectations()).extracting(Expectation::status).containsExactly(Status.BROKEN, Status.HELD);
        assertThat(variant.expectations().getFirst().detail())
                .matches("mean above [0-9.]+ s: in \\d+ of 12 trials a period was not over at the end");
    }

    @Test
    void aBoundOnAMeasureThatSomeTrialsLackIsNotMet() throws Mistakes {
        VariantRecord variant =
                made("p99(cas) < 1s, elections = 1", Map.of("elections", 1.0), Map.of("cas.p99", 5e6), 3);

        assertThat(variant.expectations())
                .extracting(Expectation::status)
                .containsExactly(Status.UNDECIDED, Status.HELD);
        assertThat(variant.expectations().getFirst().detail()).startsWith("3 of 10 trials had a value; mean 5.00 ms");
    }

    @Test
    void aBoundOnAMeasureThatNoTrialHasIsNotMet() throws Mistakes {
        VariantRecord variant = made("p99(cas) < 1s", Map.of("elections", 1.0), Map.of(), 0);

        assertThat(variant.expectations())
                .containsExactly(new Expectation(
                        "p99(cas) < 1s",
                        Status.UNDECIDED,
                        "none of 10 trials had a value",
                        new Grounds("cas.p99", Grounds.Cause.NO_VALUE, null, 0, new StatedBound("cas.p99", "<", 1e9))));
    }

    @Test
    void aLowerBoundDecidesOnlyWhatALargerValueWouldNotChange() throws Mistakes {
        // One of ten trials is open: the mean is at least 1.7 s.
        assertThat(elected("firstLeader < 4s", 9).status()).isEqualTo(Status.UNDECIDED);
        assertThat(elected("firstLeader < 1500ms", 9).status()).isEqualTo(Status.BROKEN);
        assertThat(elected("firstLeader > 1500ms", 9).status()).isEqualTo(Status.HELD);
        assertThat(elected("firstLeader > 2s", 9).status()).isEqualTo(Status.UNDECIDED);
        assertThat(elected("firstLeader = 2s", 9).status()).isEqualTo(Status.UNDECIDED);
        assertThat(elected("firstLeader != 1s", 9).status()).isEqualTo(Status.HELD);
        assertThat(elected("firstLeader < 4s", 10).status()).isEqualTo(Status.HELD);
    }

    @Test
    void messagesOfATypeThatATrialDoesNotHaveAreNone() throws Mistakes {
        VariantRecord variant = made("linearizable", Map.of(), Map.of("messages.InstallSnapshot", 4.0), 5);

        MeasureSummary snapshots = variant.summary().getFirst();
        assertThat(snapshots.samples()).containsExactly(4.0, 4.0, 4.0, 4.0, 4.0, 0.0, 0.0, 0.0, 0.0, 0.0);
        assertThat(snapshots.mean().value()).isEqualTo(2);
    }

    @Test
    void messagesThatComeInALaterTrialFirstWereNoneBefore() throws Mistakes {
        VariantRecord variant = run(
                "{ scenario: x, nodes: { group: { protocol: raft } } }",
                3,
                (s, seed, number) -> outcome(
                        seed,
                        number,
                        new TreeMap<>(number == 2 ? Map.of("bytes.TimeoutNow", 30.0) : Map.of()),
                        new TreeMap<>()));

        assertThat(variant.summary().getFirst().samples()).containsExactly(0.0, 30.0, 0.0);
    }
}
