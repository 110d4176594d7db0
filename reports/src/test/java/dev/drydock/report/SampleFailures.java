package dev.drydock.report;

import dev.drydock.record.Action;
import dev.drydock.record.Conflict;
import dev.drydock.record.Expectation;
import dev.drydock.record.Operation;
import dev.drydock.record.Outcome;
import dev.drydock.record.RunRecord;
import dev.drydock.record.TimelineEvent;
import dev.drydock.record.TimelineEvent.Kind;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.Verdict;
import dev.drydock.record.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Made-up records of runs in which checks failed. */
public final class SampleFailures {
    private static final String TWO = "n4 was elected in term 2, in which n2 had been elected before";
    private static final String STALE = "stale read on key k1: client 78 read 57:42 (21.416 s), but write 124:10"
            + " (client 124, 21.329 s) had replaced it before the read began";

    private SampleFailures() {}

    /** Two leaders of one term in the second trial, and a stale read because of them. */
    public static RunRecord twoLeaders() {
        RunRecord run = SampleRuns.leaderCrash();
        VariantRecord variant = run.variants().getFirst();
        List<TrialRecord> trials = new ArrayList<>(variant.trials());
        trials.set(1, broken(trials.get(1)));
        RunRecord failed = new RunRecord(
                run.format(),
                run.version(),
                "/home/me/leaders.yaml",
                "Two leaders of one term",
                run.about(),
                run.scenario(),
                run.source(),
                run.digest(),
                run.seed(),
                "drydock run /home/me/leaders.yaml",
                run.durationNanos(),
                run.warmupNanos(),
                run.trialsPlanned(),
                false,
                run.machine(),
                List.of(new VariantRecord(
                        variant.settings(),
                        variant.traceHash(),
                        variant.trialsDone(),
                        variant.summary(),
                        List.of(
                                failed(
                                        "Election Safety",
                                        3,
                                        "failed in 3 of 20 trials, first in trial 2 (drydock run"
                                                + " /home/me/leaders.yaml --trial 2): at 20.900000 s, n4: two leaders"),
                                new Verdict("progress", Verdict.Status.HELD, "29,412 operations succeeded"),
                                failed(
                                        "linearizable",
                                        1,
                                        "failed in 1 of 20 trials, first in trial 2 (drydock run"
                                                + " /home/me/leaders.yaml --trial 2): " + STALE)),
                        List.of(
                                new Expectation("invariants", Verdict.Status.BROKEN, "Election Safety: 3 of 20 trials"),
                                new Expectation("linearizable", Verdict.Status.BROKEN, "1 of 20 trials: " + STALE),
                                new Expectation(
                                        "p99(write) < 200ms",
                                        Verdict.Status.BROKEN,
                                        "mean 245.4 ms",
                                        SampleRuns.bound("write.p99", "<", 2e8))),
                        trials,
                        variant.latencies())));
        return SampleRuns.ofRaft(failed, "dallas", "washington", "london", "frankfurt", "tokyo");
    }

    private static TrialRecord broken(TrialRecord trial) {
        List<TimelineEvent> timeline = new ArrayList<>(List.of(
                new TimelineEvent(1_000_000_000L, Kind.LEADER, "n1", 1, ""),
                new TimelineEvent(20_500_000_000L, Kind.LEADER, "n2", 2, ""),
                new TimelineEvent(20_900_000_000L, Kind.LEADER, "n4", 2, "")));
        return new TrialRecord(
                        trial.number(),
                        trial.seed(),
                        trial.traceHash(),
                        trial.events(),
                        trial.simulatedNanos(),
                        trial.measures(),
                        List.of(
                                Verdict.broken(
                                        "Election Safety",
                                        "at 20.900000 s, n4: " + TWO,
                                        Violation.ofLaw(20_900_000_000L, "n4", TWO)),
                                Verdict.broken("linearizable", STALE, Violation.of("stale read", 21_416_000_000L))),
                        timeline,
                        trial.faults(),
                        trial.series())
                .withConflict(new Conflict(
                        "k1",
                        List.of(
                                operation(57, new Action.Write("k1", "57:42"), 20_895, 20_969),
                                operation(124, new Action.Write("k1", "124:10"), 21_196, 21_329),
                                operation(78, new Action.Read("k1", Optional.of("57:42")), 21_376, 21_416)),
                        2,
                        List.of(0, 1)));
    }

    private static Verdict failed(String check, int trials, String detail) {
        return Verdict.broken(check, detail, Violation.PLAIN.firstOf(trials));
    }

    private static Operation operation(int client, Action action, long fromMillis, long toMillis) {
        long from = fromMillis * 1_000_000;
        return new Operation(client, action, from, from, toMillis * 1_000_000, Outcome.OK);
    }
}
