package dev.drydock.report.matrix;

import dev.drydock.protocol.text.CountText;
import dev.drydock.record.Measure;
import dev.drydock.record.Measures;
import dev.drydock.record.RunRecord;
import dev.drydock.record.TimelineEvent;
import dev.drydock.record.TimelineEvent.Kind;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.report.chart.Lanes;
import dev.drydock.report.wording.Quantities;
import dev.drydock.verdict.Delay;
import dev.drydock.verdict.Recovery;
import dev.drydock.verdict.Variants;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Describes the {@link Recovery} of a group from a permanent fault. The recovery time is the longest outage. If a group
 * does not recover, the course of the trial shows why.
 */
final class Liveness {
    private final RunRecord run;
    private final long end;

    /**
     * Result over all trials.
     *
     * @param text short description: {@code recovers in 0.45 s}, or why it does not
     */
    record Cell(boolean recovers, String text) {}

    /** Result of one trial; the reason is only meaningful if it does not recover. */
    private record TrialResult(boolean recovers, double nanos, Why why, int elections, double share) {}

    /** Reason why a group does not recover. */
    enum Why {
        /** Leaders are elected, but soon replaced. */
        NO_LEADER_LASTS,
        /** Elections take place, but no candidate wins. */
        NO_WINNER,
        /** Nodes without contact to the leader ask for votes, and nodes that still hear it refuse. */
        CANDIDATES_REJECTED,
        /** All nodes still hear the old leader, which makes no progress. */
        NO_CANDIDATE,
        /** Two nodes consider themselves the leader, and clients keep asking the wrong one. */
        OLD_LEADER_STAYS,
        /** There is one stable leader, but operations still fail. */
        LEADER_WITHOUT_EFFECT,
        /** None of these. */
        UNCLEAR
    }

    private Liveness(RunRecord run, long end) {
        this.end = end;
        this.run = run;
    }

    /** Combines the trials of a variant that have a recorded course. */
    static Cell of(RunRecord run, VariantRecord variant) {
        Liveness liveness = new Liveness(run, run.durationOf(variant));
        List<TrialResult> results =
                variant.trials().stream().map(liveness::result).toList();
        List<TrialResult> good = results.stream().filter(TrialResult::recovers).toList();
        List<TrialResult> bad =
                results.stream().filter(result -> !result.recovers()).toList();
        String basis = isOneOfMany(variant) ? " (judged by one trial)" : "";
        if (bad.isEmpty()) {
            return new Cell(true, recovery(good) + basis + causes(variant));
        }
        String livelock = reason(bad);
        if (good.isEmpty()) {
            return new Cell(false, livelock + basis);
        }
        return new Cell(
                false,
                livelock + " (in " + bad.size() + " of " + results.size() + " trials; else " + recovery(good) + ")");
    }

    /** Returns true if the record has the course of only one of a variant's trials, as in a large sweep. */
    static boolean isOneOfMany(VariantRecord variant) {
        return variant.trials().size() == 1 && variant.trialsDone() > 1;
    }

    private static String recovery(List<TrialResult> good) {
        double[] nanos = good.stream().mapToDouble(TrialResult::nanos).sorted().toArray();
        double median = (nanos[(nanos.length - 1) / 2] + nanos[nanos.length / 2]) / 2;
        boolean undisturbed = good.stream().allMatch(result -> result.elections() == 0);
        String text = (undisturbed ? "continues, longest gap " : "recovers in ") + Quantities.time(median);
        return nanos.length == 1
                ? text
                : text + " (" + Quantities.range(nanos[0], nanos[nanos.length - 1], Measure.Unit.NANOSECONDS) + ")";
    }

    /** Tells the group's part of an outage from the clients'. */
    private static String causes(VariantRecord variant) {
        return Variants.summary(variant, Measures.LEADERLESS_LONGEST)
                        .filter(summary -> summary.median().value() > 0 && !summary.hasLowerBounds())
                        .map(summary -> "; no leader for "
                                + Quantities.time(summary.median().value()))
                        .orElse("")
                + Variants.summary(variant, Measures.OUTAGE)
                        .flatMap(outage -> Delay.of(outage.measure(), List.of(variant)))
                        .filter(delay -> delay.share() > 0.5
                                && delay.part().cause().key().equals("workload.timeout"))
                        .map(delay -> "; clients waited for their timeout")
                        .orElse("");
    }

    /** The most frequent reason, with the median number of elections. */
    private static String reason(List<TrialResult> bad) {
        Map<Why, List<TrialResult>> byReason = new LinkedHashMap<>();
        bad.forEach(result ->
                byReason.computeIfAbsent(result.why(), why -> new ArrayList<>()).add(result));
        List<TrialResult> most = byReason.values().stream()
                .reduce((a, b) -> b.size() > a.size() ? b : a)
                .orElseThrow();
        int[] elections =
                most.stream().mapToInt(TrialResult::elections).sorted().toArray();
        double share = most.stream().mapToDouble(TrialResult::share).average().orElse(0);
        int count = elections[elections.length / 2];
        String done = String.format(Locale.ROOT, "%.0f %% of the operations succeed", 100 * share);
        String verb = Recovery.isEnough(share) ? "limps, because " : "livelocks, because ";
        return verb
                + switch (most.get(0).why()) {
                    case NO_LEADER_LASTS -> "in " + count + " elections no leader lasts; " + done;
                    case NO_WINNER -> "no candidate wins in " + CountText.of(count, "election");
                    case CANDIDATES_REJECTED ->
                        "nodes that still hear the old leader reject candidates that do not; " + done;
                    case NO_CANDIDATE ->
                        "no node starts an election: all still hear the old leader, which" + " has lost its majority";
                    case OLD_LEADER_STAYS ->
                        "a leader without a majority does not step down, and clients keep asking it; " + done;
                    case LEADER_WITHOUT_EFFECT -> "the only leader makes too little progress; " + done;
                    case UNCLEAR -> "too few operations succeed; " + done;
                };
    }

    private TrialResult result(TrialRecord trial) {
        Recovery recovery = Recovery.of(trial, run.warmupNanos(), end);
        double nanos =
                trial.measures().getOrDefault(Measures.OUTAGE, trial.measures().get(Measures.UNAVAILABILITY));
        return new TrialResult(
                recovery.recovers(),
                nanos,
                recovery.recovers() ? Why.UNCLEAR : why(trial, recovery),
                elections(trial, recovery.faultNanos()),
                recovery.share());
    }

    private static Why why(TrialRecord trial, Recovery recovery) {
        long fault = recovery.faultNanos();
        int elections = elections(trial, fault);
        long leading = Lanes.of(trial).stream().filter(Liveness::leadsAtTheEnd).count();
        if (elections == 0) {
            boolean asked = Recovery.count(trial, fault, Kind.PRE_CANDIDATE) > 0;
            return leading == 0 ? Why.UNCLEAR : asked ? Why.CANDIDATES_REJECTED : Why.NO_CANDIDATE;
        }
        if (!recovery.leadersLast()) {
            return Why.NO_LEADER_LASTS;
        }
        if (leading == 0) {
            return Why.NO_WINNER;
        }
        return leading > 1 ? Why.OLD_LEADER_STAYS : Why.LEADER_WITHOUT_EFFECT;
    }

    private static boolean leadsAtTheEnd(Lanes.Lane lane) {
        return !lane.segments().isEmpty()
                && lane.segments().get(lane.segments().size() - 1).state() == Lanes.State.LEADER;
    }

    /** Number of terms with a candidate since a time. */
    private static int elections(TrialRecord trial, long since) {
        return (int) trial.timeline().stream()
                .filter(event -> event.kind() == Kind.CANDIDATE && event.timeNanos() >= since)
                .mapToLong(TimelineEvent::term)
                .distinct()
                .count();
    }
}
