package dev.drydock.report.live;

import dev.drydock.record.LiveComparison;
import dev.drydock.record.LiveComparison.Basis;
import dev.drydock.record.LiveComparison.Compared;
import dev.drydock.record.LiveComparison.OfVariant;
import dev.drydock.record.LiveComparison.Status;
import dev.drydock.record.RunRecord;
import dev.drydock.verdict.LiveMeasure;
import dev.drydock.verdict.Variants;
import java.util.List;

/**
 * The size of a live run that is likely to decide what this one left undecided.
 *
 * @param live trials of each variant
 * @param simulated trials of each variant
 * @param enough false if more would be needed than are worth proposing, or if no interval shows how many
 */
record MoreTrials(int live, int simulated, boolean enough) {
    /** With fewer, a run cannot check that the machine was steady. */
    private static final int FEWEST = 6;

    /** A difference that needs more is so close to its tolerance that a verdict would not matter. */
    private static final int MOST = 30;

    /** Simulated trials are cheap, so that they should add little to the width of an interval. */
    private static final int SIMULATED_PER_LIVE = 5;

    /** Share of the tolerance that the interval may take on each side: the next estimate will be off by chance too. */
    private static final double ROOM = 0.45;

    /** Estimates it from the intervals, whose squared width is proportional to 1/live + 1/simulated trials. */
    static MoreTrials toDecide(List<LiveMeasure> measures, LiveComparison comparison) {
        OfVariant first = comparison.variants().getFirst();
        List<Compared> open = measures.stream()
                .flatMap(measure -> measure.judged().stream())
                .filter(each -> each.status() == Status.UNDECIDED)
                .toList();
        double narrower = open.stream()
                .filter(LiveWords::hasInterval)
                .mapToDouble(MoreTrials::narrower)
                .max()
                .orElse(1);
        double now = 1.0 / first.measuredTrials() + 1.0 / first.simulatedTrials();
        double needed = narrower * narrower * (1 + 1.0 / SIMULATED_PER_LIVE) / now;
        int fewest = Math.max(FEWEST, 2 * first.measuredTrials());
        int live = (int) Math.max(fewest, Math.min(MOST, Math.ceil(needed)));
        return new MoreTrials(
                live,
                Math.max(first.simulatedTrials(), SIMULATED_PER_LIVE * live),
                live >= needed
                        && !ModelVerdict.isRankingOpen(comparison)
                        && open.stream().allMatch(LiveWords::hasInterval));
    }

    /** Returns by which factor an interval must shrink. */
    private static double narrower(Compared compared) {
        double half = (compared.apart().high() - compared.apart().low()) / 2;
        double offset = Math.abs(compared.apart().value() - (compared.basis() == Basis.RATIO ? 1 : 0));
        // An interval that is wider than the tolerance says little about where the real difference is.
        double room = half > compared.tolerance()
                ? ROOM * compared.tolerance()
                : Math.min(ROOM * compared.tolerance(), Math.abs(compared.tolerance() - offset));
        return half / Math.max(room, Double.MIN_NORMAL);
    }

    /** Returns the command of this run with these numbers of trials. */
    String command(RunRecord run) {
        return run.command().replaceAll(" --(simulated-)?trials \\d+", "") + " --trials " + live
                + " --simulated-trials " + simulated;
    }

    /** Returns about how many minutes that takes, at the pace of this run. */
    long minutes(RunRecord run) {
        double trial = (double) run.machine().wallMillis() / Math.max(1, Variants.trialsDone(run));
        return Math.max(1, Math.round(trial * live * run.variants().size() / 60_000));
    }
}
