package dev.drydock.verdict;

import dev.drydock.record.FaultBand;
import dev.drydock.record.Measures;
import dev.drydock.record.RunRecord;
import dev.drydock.record.SeriesPoint;
import dev.drydock.record.TimelineEvent.Kind;
import dev.drydock.record.TrialRecord;
import java.util.List;

/**
 * Decides whether a group recovers from a permanent fault. It does if, in the last third of the time after the fault,
 * clients reach at least half of their former rate and at most two leaders are elected.
 *
 * <p>A single success after the fault proves nothing: a group in a livelock has some, too.
 *
 * @param faultNanos when the fault began
 * @param share of their former rate that clients reach in the last third; at most 1
 * @param leaders elected in the last third
 */
public record Recovery(long faultNanos, double share, long leaders) {
    private static final double ENOUGH = 0.5;
    private static final int FEW_LEADERS = 2;

    /** Judges a trial of a run to which this {@linkplain #appliesTo applies}. */
    public static Recovery of(TrialRecord trial, long warmup, long end) {
        long fault = faults(trial).getFirst().fromNanos();
        long tail = end - (end - fault) / 3;
        double before = rate(trial, warmup, fault);
        return new Recovery(
                fault, before == 0 ? 0 : Math.min(1, rate(trial, tail, end) / before), count(trial, tail, Kind.LEADER));
    }

    /** Returns true if the group is back at work. */
    public boolean recovers() {
        return isEnough(share) && leadersLast();
    }

    /** Returns false if leaders keep being replaced. */
    public boolean leadersLast() {
        return leaders <= FEW_LEADERS;
    }

    /** Returns true if clients that reach this share of their former rate count as served. */
    public static boolean isEnough(double share) {
        return share >= ENOUGH;
    }

    /**
     * Returns true if the run has a group with clients and no services, and in every trial exactly one fault, which
     * follows successes that were measured and lasts until the end.
     */
    public static boolean appliesTo(RunRecord run) {
        return run.variants().stream()
                .allMatch(variant -> !variant.trials().isEmpty()
                        && variant.trials().stream()
                                .allMatch(trial ->
                                        hasOneLastingFault(trial, run.warmupNanos(), run.durationOf(variant))));
    }

    private static boolean hasOneLastingFault(TrialRecord trial, long warmup, long end) {
        List<FaultBand> faults = faults(trial);
        return trial.measures().containsKey(Measures.UNAVAILABILITY)
                && !trial.measures().containsKey(Measures.ARRIVALS)
                && faults.size() == 1
                && faults.get(0).untilNanos() >= end
                && rate(trial, warmup, faults.get(0).fromNanos()) > 0;
    }

    /** Returns the faults of a trial, without the actions of its operator. */
    public static List<FaultBand> faults(TrialRecord trial) {
        return trial.faults().stream().filter(band -> !band.isOfOperator()).toList();
    }

    /** Successful operations per second, over the intervals that lie completely within a time range. */
    private static double rate(TrialRecord trial, long from, long until) {
        List<SeriesPoint> series = trial.series();
        long interval = series.size() < 2
                ? trial.simulatedNanos()
                : series.get(1).fromNanos() - series.get(0).fromNanos();
        List<SeriesPoint> within = series.stream()
                .filter(point -> point.fromNanos() >= from && point.fromNanos() + interval <= until)
                .toList();
        long ok = within.stream().mapToLong(SeriesPoint::ok).sum();
        return within.isEmpty() ? 0 : ok * 1e9 / (within.size() * interval);
    }

    /** Returns the number of events of a kind since a time. */
    public static long count(TrialRecord trial, long since, Kind kind) {
        return trial.timeline().stream()
                .filter(event -> event.kind() == kind && event.timeNanos() >= since)
                .count();
    }
}
