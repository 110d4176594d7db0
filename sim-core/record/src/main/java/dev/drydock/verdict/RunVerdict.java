package dev.drydock.verdict;

import dev.drydock.record.Expectation;
import dev.drydock.record.RunRecord;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.Verdict;
import dev.drydock.record.course.ClientProgress;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Decides whether a whole run passes. The last line, the page, JUnit and the exit status all follow from it. */
public final class RunVerdict {
    private RunVerdict() {}

    /** Broken if anything failed; otherwise undecided if anything is undecided or missing; otherwise held. */
    public static Verdict.Status status(RunRecord run) {
        if (Variants.trialsDone(run) == 0) {
            return Verdict.Status.UNDECIDED;
        }
        Verdict.Status judged = worst(
                Stream.concat(expectations(run).stream(), checks(run).stream()).toList());
        return (run.interrupted() || lacksBoundary(run)) && judged == Verdict.Status.HELD
                ? Verdict.Status.UNDECIDED
                : judged;
    }

    /** Returns true if every expectation was met and no check failed; false for an interrupted run, and for a search without a boundary. */
    public static boolean isAsExpected(RunRecord run) {
        return !run.interrupted()
                && !lacksBoundary(run)
                && run.variants().stream().allMatch(RunVerdict::isFine);
    }

    /** Returns true if the run is a search that has not found every boundary. */
    public static boolean lacksBoundary(RunRecord run) {
        return run.search() != null && !run.search().foundAll();
    }

    /** Returns true if a variant met every expectation and no check failed. Checks may be undecided, expectations not. */
    public static boolean isFine(VariantRecord variant) {
        return variant.verdicts().stream().noneMatch(verdict -> verdict.status() == Verdict.Status.BROKEN)
                && variant.expectations().stream().allMatch(expectation -> expectation.status() == Verdict.Status.HELD);
    }

    /** Returns true if more trials could turn the result: a bound held narrowly, or nothing failed but narrowly. */
    public static boolean isClose(RunRecord run) {
        List<Expectation> all = run.variants().stream()
                .flatMap(variant -> variant.expectations().stream())
                .toList();
        return status(run) == Verdict.Status.BROKEN
                ? !checks(run).contains(Verdict.Status.BROKEN)
                        && all.stream()
                                .filter(each -> each.status() == Verdict.Status.BROKEN)
                                .allMatch(RunVerdict::isClose)
                : all.stream().anyMatch(RunVerdict::isClose);
    }

    /** Returns true if more trials could turn an expectation. */
    public static boolean isClose(Expectation expectation) {
        return expectation.grounds() != null && expectation.grounds().couldChange();
    }

    /** Returns true if a check failed in this trial. */
    public static boolean isBroken(TrialRecord trial) {
        return trial.verdicts().stream().anyMatch(verdict -> verdict.status() == Verdict.Status.BROKEN);
    }

    /** Returns true if a variant met every expectation and every check held. */
    public static boolean isAllWell(VariantRecord variant) {
        return variant.expectations().stream().allMatch(each -> each.status() == Verdict.Status.HELD)
                && variant.verdicts().stream().allMatch(each -> each.status() == Verdict.Status.HELD);
    }

    /** Returns broken if any status is, or else undecided if any is, or else held. */
    public static Verdict.Status worst(List<Verdict.Status> all) {
        if (all.contains(Verdict.Status.BROKEN)) {
            return Verdict.Status.BROKEN;
        }
        return all.contains(Verdict.Status.UNDECIDED) ? Verdict.Status.UNDECIDED : Verdict.Status.HELD;
    }

    /** Returns true if nothing failed and nothing was expected. */
    public static boolean isOpen(RunRecord run) {
        return status(run) == Verdict.Status.HELD && expectations(run).isEmpty() && run.search() == null;
    }

    /** Returns the status of every expectation of every variant. */
    public static List<Verdict.Status> expectations(RunRecord run) {
        return run.variants().stream()
                .map(VariantRecord::expectations)
                .flatMap(List::stream)
                .map(Expectation::status)
                .toList();
    }

    private static List<Verdict.Status> checks(RunRecord run) {
        return verdicts(run).map(Verdict::status).toList();
    }

    /** Returns the checks of all variants, without those that do not {@linkplain #counts count} or {@linkplain #applies apply}. */
    public static Stream<Verdict> verdicts(RunRecord run) {
        return IntStream.range(0, run.variants().size())
                .filter(variant -> counts(run, variant))
                .mapToObj(variant -> run.variants().get(variant).verdicts())
                .flatMap(List::stream)
                .filter(RunVerdict::applies);
    }

    /**
     * Returns false for a point of a search that does not meet the conditions, unless a check fails the run there. What its
     * checks say is of no interest: they may have had nothing to check, or have failed as expected.
     *
     * @param variant from 0
     */
    public static boolean counts(RunRecord run, int variant) {
        return run.search() == null
                || run.search().meets(variant)
                || !isFine(run.variants().get(variant));
    }

    /** Returns false if nothing could have failed the check: no progress is required while a fault lasts to the end. */
    public static boolean applies(Verdict verdict) {
        return !(verdict.status() == Verdict.Status.UNDECIDED && verdict.name().equals(ClientProgress.NAME));
    }
}
