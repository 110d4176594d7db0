package dev.drydock.regression.comparison;

import dev.drydock.regression.AllocatedBytes;
import dev.drydock.regression.ComparedBenchmark.Count;
import dev.drydock.regression.ProcessTurn;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The bytes that an operation allocates in two builds. They have changed if the {@link ForkBytes} of the builds are clearly
 * separated. If those vary, or other turns allocate much more, the {@link TotalBytes} are compared too.
 */
final class ComparedBytes {
    /** Earlier releases saved only the lowest turn. Results have no version, so only their date shows that. */
    private static final String MEANS_SINCE = "2026-12-29";

    private final ForkBytes before;
    private final ForkBytes after;
    private final TotalBytes totals = new TotalBytes();
    private boolean saved;
    private boolean savedLowest;
    private boolean savedMean;
    private double savedScatter;

    /** @param margin the relative difference that may be chance */
    ComparedBytes(double margin) {
        before = new ForkBytes(margin);
        after = new ForkBytes(margin);
    }

    /** Takes the new build of a result that was saved at this time as the old build. */
    void addSaved(Count bytes, String at) {
        before.add(bytes.after(), 0);
        saved = true;
        savedLowest = !at.isEmpty() && at.compareTo(MEANS_SINCE) < 0;
        savedMean = bytes.mean();
        savedScatter = bytes.scatter();
    }

    /** @param first the side that is side 0 of the round */
    void add(List<ProcessTurn> round, int first) {
        if (first == 0) {
            totals.add(round);
        } else if (saved && !savedLowest) {
            totals.add(before.low(), round);
        }
        before.add(round.stream().filter(turn -> !turn.warmup() && turn.side() + first == 0));
        after.add(round.stream().filter(turn -> !turn.warmup() && turn.side() + first == 1));
    }

    /** Returns the bytes of both builds; empty unless both have some. */
    Optional<Count> count() {
        return before.isEmpty() || after.isEmpty() ? Optional.empty() : means().or(() -> Optional.of(marked(lowest())));
    }

    /** Returns the bytes if they differ by more than chance. */
    Optional<Count> changed() {
        return count().filter(this::hasChanged);
    }

    /** Returns true if the bytes of a single process would be a poor baseline for the next comparison. */
    boolean mayVary() {
        return count().filter(bytes -> savedMean || bytes.mean() || bytes.scatter() > 0)
                .isPresent();
    }

    /** Returns true if further forks may show that those so far were unusual. A few that all agree suffice for no change. */
    boolean isUnsettled() {
        return count().isPresent()
                && Stream.of(before, after)
                        .skip(saved ? 1 : 0)
                        .anyMatch(build -> build.maySettle() && (!build.allAgree() || lowestChanged()));
    }

    /** Returns true if the new build seems to allocate more, but further rounds are needed to rule out chance. */
    boolean isUnclear() {
        boolean byTotals = !saved || count().filter(Count::mean).isPresent();
        return ((byTotals && totals.seemHigher()) || seemsLucky())
                && changed().filter(bytes -> bytes.after() >= bytes.before()).isEmpty();
    }

    /** Returns the means if the lowest turns miss bursts, or would pass for exact although they differ between forks. */
    private Optional<Count> means() {
        boolean vague = (before.varies() || after.varies()) && (!lowestChanged() || totals.differ());
        return vague || needsSavedMean() ? totals.means() : totals.above(lowest(), lowestChanged());
    }

    /** Of two middle forks the lower is warm, but saved bytes may confirm the higher. */
    private Count lowest() {
        return new Count(before.withoutLuck(before.low()), after.withoutLuck(saved ? before.low() : after.low()));
    }

    /** Marks what JMH's own bytes or the scatter of forks explain, which a history could not tell from a step. */
    private Count marked(Count lowest) {
        double gap = Math.abs(lowest.after() - lowest.before());
        double less = Math.min(lowest.after(), lowest.before());
        double ofJmh = lowest.after() > lowest.before() ? moreOfJmh(after, before) : moreOfJmh(before, after);
        return new Count(
                lowest.before(),
                lowest.after(),
                false,
                after.isApart(gap, less) && !after.isApart(gap - ofJmh, less),
                scatter());
    }

    /** The few forks of one build may agree by chance, so a saved scatter fades only gradually. */
    private double scatter() {
        return savedScatter * after.low() >= AllocatedBytes.LEAST
                ? (savedScatter + after.scatter()) / 2
                : Math.max(before.scatter(), after.scatter());
    }

    /** A lowest turn shows nothing if it is below a mean or differs between forks, so the means must decide. */
    private boolean needsSavedMean() {
        return savedMean && (after.varies() || (lowestChanged() && after.low() < before.low()));
    }

    private boolean lowestChanged() {
        return isAbove(after, before) || isAbove(before, after);
    }

    /** Returns true if only forks that may be unusual hide a rise. */
    private boolean seemsLucky() {
        if (!isUnsettled() || !before.halfAgree() || !after.halfAgree()) {
            return false;
        }
        double old = before.median(0);
        return after.isApart(after.median(Double.MAX_VALUE) - old - moreOfJmh(after, before), old);
    }

    /** Returns true if the usual bytes of one build are clearly above those of the other. */
    private boolean isAbove(ForkBytes build, ForkBytes other) {
        double high = other.usual().high();
        return other.isApart(build.low() - high - moreOfJmh(build, other), high);
    }

    /**
     * Returns the bytes by which a build may be higher because it is slower, and so divides JMH's own among fewer operations. Saved
     * results lack that number, so they may differ by all of JMH's bytes.
     */
    private double moreOfJmh(ForkBytes build, ForkBytes other) {
        return saved ? after.ofJmh() : Math.max(0, build.ofJmh() - other.ofJmh());
    }

    private boolean hasChanged(Count count) {
        if (count.mean() && needsSavedMean()) {
            return totals.differ();
        }
        Count lowest = lowest();
        boolean inLowest = lowestChanged();
        if (totals.above(lowest, inLowest).isEmpty()) {
            return inLowest;
        }
        // Allocations may only have moved between all turns and a few.
        return totals.differ()
                || (inLowest && (count.after() - count.before()) / (lowest.after() - lowest.before()) > 0.5);
    }
}
