package dev.drydock.regression.comparison;

import dev.drydock.regression.AllocatedBytes;
import dev.drydock.regression.ComparedBenchmark.Count;
import dev.drydock.regression.ComparedForks;
import dev.drydock.regression.OldBytes;
import dev.drydock.regression.ProcessTurn;
import dev.drydock.regression.decision.DecisionRule;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/**
 * The bytes that an operation allocates in two builds. They have changed if the {@link ForkBytes} of the builds are clearly
 * separated. If those vary, or other turns allocate much more, their means are compared too. The
 * {@link ComparedForks} must confirm any change.
 */
final class ComparedBytes {
    private final ForkBytes before;
    private final ForkBytes after;

    /** Whether the old build is that of a saved result, and its bytes there. */
    private boolean isSaved;

    private Count saved = new Count(0, 0);
    private List<ProcessTurn> lastRound = List.of();

    /** Whether a group was measured as in its saved {@link OldBytes}, so that the result is of their kind too. */
    private boolean staysOld;

    /** @param margin the relative difference that may be chance */
    ComparedBytes(double margin) {
        before = new ForkBytes(margin);
        after = new ForkBytes(margin);
    }

    /** Takes the new build of a result that was saved at this time as the old build. */
    void addSaved(Count bytes, String at) {
        before.add(bytes.after(), bytes.withJmh() && OldBytes.lacksBursts(at) ? Double.NaN : bytes.after());
        isSaved = true;
        saved = bytes;
    }

    /** @param first the side that is side 0 of the round */
    void add(List<ProcessTurn> round, int first) {
        lastRound = round;
        ToDoubleFunction<ProcessTurn> bytesOf = saved.withJmh() ? ProcessTurn::bytesOfAllCalls : ProcessTurn::bytes;
        staysOld |= round.stream().anyMatch(turn -> Double.compare(bytesOf.applyAsDouble(turn), turn.bytes()) != 0);
        before.add(round, -first, bytesOf);
        after.add(round, 1 - first, bytesOf);
    }

    /** Returns the bytes of both builds; empty unless both have some. Means would hide an unclear rise of the lowest turns. */
    Optional<Count> count() {
        return estimate()
                .map(bytes -> !seemsStep(bytes) && isUnclear() ? lowest() : bytes)
                .map(bytes -> new Count(
                        bytes.before(),
                        bytes.after(),
                        bytes.mean(),
                        bytes.mean() ? 0 : scatter(),
                        seemsStep(bytes) && changed().isEmpty(),
                        toSave(bytes),
                        staysOld));
    }

    /** Takes the means if the lowest turns miss bursts, or would pass for exact although they differ between forks. */
    private Optional<Count> estimate() {
        if (before.isEmpty() || after.isEmpty()) {
            return Optional.empty();
        }
        boolean vague = (before.varies() || after.varies()) && (!lowestChanged() || seemsStep(means()));
        return Optional.of(hasMeans() && (vague || needsSavedMean() || hasBursts()) ? means() : lowest());
    }

    /** Returns the bytes if they differ by more than chance. */
    Optional<Count> changed() {
        return estimate().filter(this::hasChanged).filter(this::isConfirmed);
    }

    private Optional<Count> unconfirmed() {
        return estimate().filter(this::hasChanged).filter(bytes -> !isConfirmed(bytes));
    }

    private boolean isConfirmed(Count bytes) {
        // Means vary so much that those of a few forks are often apart by chance.
        boolean enough = !bytes.mean() || after.each(false).size() >= ForkBytes.LEAD;
        return (enough && forks(bytes.mean()).confirm(bytes))
                || (!isSaved && forks(false).confirm(bytes));
    }

    private ComparedForks forks(boolean mean) {
        return new ComparedForks(isSaved ? ComparedForks.of(saved) : before.each(mean), after.each(mean));
    }

    /** Returns true if the saved bytes differ only by how they were measured. */
    private boolean isDueToJmh(Count bytes) {
        double own = OldBytes.nearest(bytes.before(), bytes.after(), bytes.mean(), lastRound);
        return saved.withJmh() && seemsStep(bytes) && !seemsStep(new Count(own, bytes.after(), bytes.mean()));
    }

    /** Returns true if a history would take a difference for a step, unless it is marked. */
    private boolean seemsStep(Count bytes) {
        double less = Math.min(bytes.before(), bytes.after());
        double gap = Math.abs(bytes.after() - bytes.before());
        return after.isApart(gap, less) && (!bytes.mean() || gap > AllocatedBytes.MARGIN_OF_MEANS * less);
    }

    /** A few forks may miss a level, so the latest saved ones are kept until the bytes change. */
    private List<Double> toSave(Count bytes) {
        List<Double> kept = changed().isEmpty() ? saved.forks() : List.of();
        List<Double> all =
                Stream.concat(kept.stream(), after.each(bytes.mean()).stream()).toList();
        List<Double> latest = all.subList(Math.max(0, all.size() - DecisionRule.DEFAULT_MAX_PAIRS), all.size());
        double least = Collections.min(latest);
        return after.isApart(Collections.max(latest) - least, least) ? latest : List.of();
    }

    /**
     * Returns true if further forks may show that those so far were unusual. A few that all agree suffice for no change, unless the
     * saved ones differ.
     */
    boolean isUnsettled() {
        if (estimate().isEmpty()) {
            return false;
        }
        boolean doubt = lowestChanged() || !saved.forks().isEmpty();
        // Bursts often differ by chance, so beside steady lowest turns only a rise is worth further pairs.
        boolean steady = !isSaved && after.allAgree() && !after.maySettle();
        return unconfirmed().filter(bytes -> !(bytes.mean() && steady)).isPresent()
                || Stream.of(before, after)
                        .skip(isSaved ? 1 : 0)
                        .anyMatch(build -> build.maySettle() && (!build.allAgree() || doubt));
    }

    /** Returns true if the new build seems to allocate more, but further rounds are needed to rule out chance. */
    boolean isUnclear() {
        return unconfirmed().filter(bytes -> bytes.after() > bytes.before()).isPresent()
                || (isUnsettled() && changed().isEmpty() && mostForksRose());
    }

    /** Until the forks have settled, a single unusual one closes the gap between the builds. */
    private boolean mostForksRose() {
        Count lowest = lowest();
        return lowest.after() > lowest.before()
                && seemsStep(lowest)
                && !isDueToJmh(lowest)
                && forks(false).show(lowest);
    }

    private Count means() {
        return new Count(before.mean(), after.mean(), true);
    }

    private boolean hasMeans() {
        return !Double.isNaN(before.mean() + after.mean());
    }

    /**
     * Returns true if the mean of either build is clearly above its lowest turn, or if only the means show a change. Saved bytes
     * may be either figure, so those that agree with the lowest turn are taken for it.
     */
    private boolean hasBursts() {
        Count lowest = lowest();
        boolean above = isFarAbove(before.mean(), lowest.before()) || isFarAbove(after.mean(), lowest.after());
        return hasMeans() && (lowestChanged() ? above : !isSaved && (above || seemsStep(means())));
    }

    private boolean isFarAbove(double mean, double lowest) {
        return mean > lowest && seemsStep(new Count(lowest, mean, true));
    }

    /** Of two middle forks the lower is warm, but saved bytes may confirm the higher. */
    private Count lowest() {
        return new Count(before.withoutLuck(before.low()), after.withoutLuck(isSaved ? before.low() : after.low()));
    }

    /** The few forks of one build may agree by chance, so a saved scatter fades only gradually. */
    private double scatter() {
        return saved.scatter() * after.low() >= AllocatedBytes.LEAST
                ? (saved.scatter() + after.scatter()) / 2
                : Math.max(before.scatter(), after.scatter());
    }

    /** A lowest turn shows nothing if it is below a mean or its forks, or differs between forks, so the means must decide. */
    private boolean needsSavedMean() {
        double highest = saved.forks().stream().reduce(before.low(), Math::max);
        return saved.mean() && (after.varies() || (lowestChanged() && after.low() < highest));
    }

    private boolean lowestChanged() {
        return before.isBelow(after.low()) || after.isBelow(before.low());
    }

    private boolean hasChanged(Count count) {
        if (isDueToJmh(count)) {
            return false;
        }
        if (count.mean() && needsSavedMean()) {
            return seemsStep(count);
        }
        if (!hasBursts()) {
            return lowestChanged();
        }
        // Allocations may only have moved between all turns and a few.
        Count lowest = lowest();
        return seemsStep(count)
                || (lowestChanged() && (count.after() - count.before()) / (lowest.after() - lowest.before()) > 0.5);
    }
}
