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
import java.util.stream.Stream;

/**
 * The bytes that an operation allocates in two builds. They have changed if the {@link ForkBytes} of the builds are clearly
 * separated. If those vary, or other turns allocate much more, the {@link TotalBytes} are compared too. The
 * {@link ComparedForks} must confirm any change.
 */
final class ComparedBytes {
    private final ForkBytes before;
    private final ForkBytes after;
    private final TotalBytes totals = new TotalBytes();
    private boolean saved;
    private boolean savedWithJmh;
    private boolean savedLowest;
    private boolean savedMean;
    private double savedScatter;
    private List<Double> savedForks = List.of();
    private List<Double> oldForks = List.of();
    private List<ProcessTurn> lastRound = List.of();

    /** @param margin the relative difference that may be chance */
    ComparedBytes(double margin) {
        before = new ForkBytes(margin);
        after = new ForkBytes(margin);
    }

    /** Takes the new build of a result that was saved at this time as the old build. */
    void addSaved(Count bytes, String at) {
        before.add(bytes.after());
        saved = true;
        savedWithJmh = bytes.withJmh();
        savedLowest = savedWithJmh && OldBytes.lacksBursts(at);
        savedMean = bytes.mean();
        savedScatter = bytes.scatter();
        savedForks = bytes.forks();
        oldForks = ComparedForks.of(bytes);
    }

    /** @param first the side that is side 0 of the round */
    void add(List<ProcessTurn> round, int first) {
        lastRound = round;
        if (first == 0) {
            totals.add(round);
        } else if (saved && !savedLowest) {
            totals.add(before.low(), round);
        }
        before.add(round.stream().filter(turn -> !turn.warmup() && turn.side() + first == 0));
        after.add(round.stream().filter(turn -> !turn.warmup() && turn.side() + first == 1));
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
                        false));
    }

    private Optional<Count> estimate() {
        return before.isEmpty() || after.isEmpty() ? Optional.empty() : means().or(() -> Optional.of(lowest()));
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
        boolean enough = !bytes.mean() || after.each().size() >= ForkBytes.LEAD;
        if (saved) {
            return enough && new ComparedForks(oldForks, newForks(bytes)).confirm(bytes);
        }
        return new ComparedForks(before.each(), after.each()).confirm(bytes)
                || (bytes.mean() && enough && totals.each().confirm(bytes));
    }

    private List<Double> newForks(Count bytes) {
        return bytes.mean() ? totals.each().after() : after.each();
    }

    /** Returns true if the saved bytes differ only by how they were measured. */
    private boolean isDueToJmh(Count bytes) {
        double own = OldBytes.nearest(bytes.before(), bytes.after(), bytes.mean(), lastRound);
        return savedWithJmh && seemsStep(bytes) && !seemsStep(new Count(own, bytes.after(), bytes.mean()));
    }

    /** Returns true if a history would take a difference for a step, unless it is marked. */
    private boolean seemsStep(Count bytes) {
        double less = Math.min(bytes.before(), bytes.after());
        double gap = Math.abs(bytes.after() - bytes.before());
        return after.isApart(gap, less) && (!bytes.mean() || gap > AllocatedBytes.MARGIN_OF_MEANS * less);
    }

    /** A few forks may miss a level, so the latest saved ones are kept until the bytes change. */
    private List<Double> toSave(Count bytes) {
        List<Double> kept = changed().isEmpty() ? savedForks : List.of();
        List<Double> all =
                Stream.concat(kept.stream(), newForks(bytes).stream()).toList();
        List<Double> latest = all.subList(Math.max(0, all.size() - DecisionRule.DEFAULT_MAX_PAIRS), all.size());
        double least = Collections.min(latest);
        boolean agree = (kept.isEmpty() && !bytes.mean() && after.allAgree())
                || !after.isApart(Collections.max(latest) - least, least);
        return agree ? List.of() : latest;
    }

    /**
     * Returns true if further forks may show that those so far were unusual. A few that all agree suffice for no change, unless the
     * saved ones differ.
     */
    boolean isUnsettled() {
        if (estimate().isEmpty()) {
            return false;
        }
        boolean doubt = lowestChanged() || !savedForks.isEmpty();
        // Bursts often differ by chance, so beside steady lowest turns only a rise is worth further pairs.
        boolean steady = !saved && after.allAgree() && !after.maySettle();
        return unconfirmed().filter(bytes -> !(bytes.mean() && steady)).isPresent()
                || Stream.of(before, after)
                        .skip(saved ? 1 : 0)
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
        return after.isApart(lowest.after() - lowest.before(), lowest.before())
                && !isDueToJmh(lowest)
                && new ComparedForks(saved ? oldForks : before.each(), after.each()).show(lowest);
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

    /** The few forks of one build may agree by chance, so a saved scatter fades only gradually. */
    private double scatter() {
        return savedScatter * after.low() >= AllocatedBytes.LEAST
                ? (savedScatter + after.scatter()) / 2
                : Math.max(before.scatter(), after.scatter());
    }

    /** A lowest turn shows nothing if it is below a mean or its forks, or differs between forks, so the means must decide. */
    private boolean needsSavedMean() {
        double highest = savedForks.stream().reduce(before.low(), Math::max);
        return savedMean && (after.varies() || (lowestChanged() && after.low() < highest));
    }

    private boolean lowestChanged() {
        return isAbove(after, before) || isAbove(before, after);
    }

    /** Returns true if the usual bytes of one build are clearly above those of the other. */
    private boolean isAbove(ForkBytes build, ForkBytes other) {
        double high = other.usual().high();
        return other.isApart(build.low() - high, high);
    }

    private boolean hasChanged(Count count) {
        if (isDueToJmh(count)) {
            return false;
        }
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
