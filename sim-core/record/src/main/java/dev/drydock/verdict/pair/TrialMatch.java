package dev.drydock.verdict.pair;

import dev.drydock.record.Measure;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.Verdict;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/** Finds the trials of a variant that did not come out the same in two runs: in their events, measures or checks. */
public final class TrialMatch {
    /** Something that did not come out the same, in one trial or over all. */
    public sealed interface Difference {}

    /** The trace hashes differ. */
    public record InEvents() implements Difference {}

    /** The checks of one trial differ. */
    public record InChecks(VariantTrials.Checks before, VariantTrials.Checks now) implements Difference {}

    /** A value of one trial differs; NaN means that it has none. */
    public record InValue(Measure measure, double before, double now) implements Difference {}

    /** The values of a measure differ, in a trial that the record does not show. */
    public record InSamples(Measure measure) implements Difference {}

    /** A verdict on all trials differs. */
    public record InVerdict(VerdictPair verdict) implements Difference {}

    private final VariantTrials was;
    private final VariantTrials is;
    private final BitSet differing = new BitSet();
    private final List<Difference> inFirst = new ArrayList<>();
    private final List<Difference> unplaced = new ArrayList<>();
    private final boolean sameTrials;
    private int compared;
    private boolean proven = true;
    private boolean sameResults = true;

    /** Compares what the first has; the second may have more trials, measures and checks. */
    public TrialMatch(VariantTrials was, VariantTrials is) {
        this.was = was;
        this.is = is;
        this.sameTrials =
                was.size() == is.size() && IntStream.range(0, was.size()).allMatch(at -> inOther(at) == at);
        compareTraces();
        was.record().summary().forEach(this::compare);
        if (sameTrials) {
            compareVerdicts();
        }
    }

    private int inOther(int at) {
        return is.positionOf(was.number(at));
    }

    private void compareTraces() {
        List<String> checks =
                was.record().verdicts().stream().map(Verdict::name).toList();
        boolean allKnown = true;
        for (int at = 0; at < was.size(); at++) {
            int other = inOther(at);
            if (other < 0) {
                continue;
            }
            compared++;
            if (!was.knows(at) || !is.knows(other)) {
                allKnown = false;
                continue;
            }
            if (was.hash(at) != is.hash(other)) {
                note(at, new InEvents());
            }
            VariantTrials.Checks before = was.checks(at);
            VariantTrials.Checks after = is.checks(other);
            List<String> open =
                    after.notHeld().stream().filter(checks::contains).toList();
            if (!before.equals(after)
                    && (before.broken() != after.broken() || !before.notHeld().equals(open))) {
                differs(at, new InChecks(before, after));
            }
        }
        if (!allKnown) {
            Optional<String> hash = is.hashOfFirst(compared);
            proven = hash.isPresent() && was.hashOfFirst(compared).isPresent();
            if (proven && !hash.equals(was.hashOfFirst(compared))) {
                unplaced.add(new InEvents());
            }
        }
    }

    private void compare(MeasureSummary summary) {
        Measure measure = summary.measure();
        double[] before = was.values(measure.name());
        double[] after = is.values(measure.name());
        boolean allKnown = before.length == was.size() && after.length == is.size();
        for (int at = 0; at < before.length; at++) {
            int other = inOther(at);
            if (other >= 0 && other < after.length && Double.compare(before[at], after[other]) != 0) {
                differs(at, new InValue(measure, before[at], after[other]));
            }
        }
        if (!allKnown) {
            double[] one = was.samples(measure.name());
            double[] other = is.samples(measure.name());
            // A run with more trials begins with the samples of the other.
            int shorter = Math.min(one.length, other.length);
            if (!Arrays.equals(one, 0, shorter, other, 0, shorter) || (sameTrials && one.length != other.length)) {
                unplaced.add(new InSamples(measure));
            }
        }
    }

    private void compareVerdicts() {
        for (VerdictPair pair : VerdictPair.of(was.record(), is.record())) {
            if (pair.a().isPresent() && !pair.a().equals(pair.b())) {
                unplaced.add(new InVerdict(pair));
            }
        }
    }

    private void differs(int at, Difference what) {
        sameResults = false;
        note(at, what);
    }

    private void note(int at, Difference what) {
        int first = differing.nextSetBit(0);
        if (first < 0 || at <= first) {
            if (at < first) {
                inFirst.clear();
            }
            inFirst.add(what);
        }
        differing.set(at);
    }

    /** Returns the number of trials that both runs have. */
    public int compared() {
        return compared;
    }

    /** Returns the number of trials that are known to differ; 1 if only the results over all trials show a difference. */
    public int differing() {
        return Math.max(differing.cardinality(), unplaced.isEmpty() ? 0 : 1);
    }

    /** Returns false if more trials may differ than {@link #differing} says, because a record has too little about them. */
    public boolean isExact() {
        return proven
                && (unplaced.isEmpty()
                        || differing.cardinality() == compared
                        || (!differing.isEmpty()
                                && IntStream.range(0, was.size()).allMatch(was::knows)));
    }

    /** Returns true if trials were compared, and each of them is the same. */
    boolean isSame() {
        return compared > 0 && proven && differing() == 0;
    }

    /** Returns true if nothing differs but trace hashes. */
    public boolean hasSameResults() {
        return sameResults && unplaced.stream().allMatch(InEvents.class::isInstance);
    }

    /** Returns the number of the first trial that is known to differ. */
    public OptionalInt first() {
        return differing.isEmpty() ? OptionalInt.empty() : OptionalInt.of(was.number(differing.nextSetBit(0)));
    }

    /** Returns what differs in that trial, or else over all trials. */
    public List<Difference> what() {
        return differing.isEmpty() ? unplaced : inFirst;
    }
}
