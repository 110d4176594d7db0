package dev.drydock.scenario.cure;

import dev.drydock.record.Cures;
import dev.drydock.record.Measure;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.Measures;
import dev.drydock.record.Traits;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.course.QueueMeasures;
import dev.drydock.record.course.Staleness;
import dev.drydock.stats.MeanDifference;
import dev.drydock.stats.Resolution;
import dev.drydock.verdict.Losses;
import dev.drydock.verdict.Variants;
import java.util.List;

/** Finds what a change makes worse. */
final class SideEffects {
    /** The measures that users feel, the most important first. Only the first that is worse counts in each group. */
    private static final List<List<String>> MAIN = List.of(
            List.of(
                    Measures.ERRORS,
                    Measures.LOST,
                    Measures.LOST_OPERATIONS,
                    QueueMeasures.DEAD_LETTERS,
                    Measures.GOODPUT,
                    Measures.THROUGHPUT),
            List.of(Staleness.STALE_READS),
            List.of(Measures.OUTAGE),
            List.of("sojourn.p99", "sojourn.p50", "write.p99", "read.p99", "write.p50", "read.p50"),
            List.of(QueueMeasures.DUPLICATES));

    /** A measure is worse from this factor on. */
    private static final double FACTOR = 1.3;

    /** A share must also rise by this much. */
    private static final double NOTABLE = 0.001;

    /** A change that loses this much more of the requests avoids the work. */
    private static final double MANY = 0.05;

    /** A change that makes a time this many times as long mostly moves the damage. */
    private static final double SEVERE = 10;

    private static final double SIGNIFICANCE = 0.05;

    private SideEffects() {}

    /** Returns the main measures that are clearly worse, each in the first service where it is. */
    static List<Cures.Shift> of(Failure failure, Rerun changed) {
        return MAIN.stream()
                .flatMap(group -> group.stream()
                        .flatMap(name -> changed.record().summary().stream()
                                .filter(after -> after.measure().plainName().equals(name)))
                        .flatMap(after -> Variants.summary(
                                failure.record(), after.measure().name())
                                .filter(before -> isWorse(before, after) && differ(failure.record(), before, after))
                                .map(before -> shift(before, after))
                                .stream())
                        .limit(1))
                .toList();
    }

    /**
     * Ranks a change, from 0 for the best: settings before capacity, unless they mostly move the damage, and rewrites last. Among
     * equals, a margin comes first. Removing the mechanism is worth any side effect; correcting the named key, a mild one or a higher limit.
     */
    static int rank(Approach approach, boolean capacity, boolean tight, List<Cures.Shift> worse) {
        boolean severe = worse.stream()
                .anyMatch(shift ->
                        shift.measure().unit() == Measure.Unit.NANOSECONDS && shift.after() > SEVERE * shift.before());
        return (approach == Approach.REWRITES ? 16 : 0)
                + (severe && approach != Approach.REMOVES ? 8 : 0)
                + (capacity && !approach.undoes() ? 4 : 0)
                + (tight ? 2 : 0)
                + (worse.isEmpty() || approach.undoes() ? 0 : 1);
    }

    private static boolean isWorse(MeasureSummary before, MeasureSummary after) {
        boolean rises = after.measure().better() != Measure.Better.HIGHER;
        double low = (rises ? before : after).mean().value();
        double high = (rises ? after : before).mean().value();
        return high > FACTOR * low && (after.measure().unit() != Measure.Unit.SHARE || high - low > NOTABLE);
    }

    /** Returns true if two means differ by more than chance. A single trial must be well outside the range of the others. */
    static boolean differ(VariantRecord variant, MeasureSummary one, MeasureSummary other) {
        if (one.samples().size() > 1 && other.samples().size() > 1) {
            return MeanDifference.of(
                                    one.measure(),
                                    Rerun.samples(one),
                                    Rerun.samples(other),
                                    false,
                                    Resolution.of(one.measure(), variant, variant))
                            .pValue()
                    < SIGNIFICANCE;
        }
        double range = one.max() - one.min() + other.max() - other.min();
        return Math.max(one.min() - other.max(), other.min() - one.max()) > range;
    }

    /** Returns true if many more requests are lost where the bound failed, and no bound says how many may. */
    static boolean losesMany(Failure failure, Rerun changed) {
        String owner = failure.measure().map(Measure::owner).orElse("");
        boolean bounded = changed.rulings().stream()
                .anyMatch(each -> Losses.areCountedBy(each.bound().measure(), owner));
        return !bounded
                && changed.record().summary().stream()
                        .filter(after ->
                                after.measure().is(Traits.Kind.LOSS) && Losses.areCountedBy(after.measure(), owner))
                        .anyMatch(after -> after.mean().value()
                                > MANY
                                        + Variants.summary(
                                                        failure.record(),
                                                        after.measure().name())
                                                .map(before -> before.mean().value())
                                                .orElse(0.0));
    }

    static Cures.Shift shift(MeasureSummary before, MeasureSummary after) {
        return new Cures.Shift(
                before.measure(), before.mean().value(), after.mean().value());
    }
}
