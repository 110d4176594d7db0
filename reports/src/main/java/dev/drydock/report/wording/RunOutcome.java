package dev.drydock.report.wording;

import dev.drydock.protocol.text.CountText;
import dev.drydock.record.Expectation;
import dev.drydock.record.RunRecord;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.Verdict;
import dev.drydock.record.course.ClientProgress;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Outcome of a run in words. */
public final class RunOutcome {
    private RunOutcome() {}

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
                && run.variants().stream().allMatch(RunOutcome::isFine);
    }

    private static boolean lacksBoundary(RunRecord run) {
        return run.search() != null && !run.search().foundAll();
    }

    /** An undecided expectation counts as failed; other checks may be undecided. */
    private static boolean isFine(VariantRecord variant) {
        return variant.verdicts().stream().noneMatch(verdict -> verdict.status() == Verdict.Status.BROKEN)
                && variant.expectations().stream().allMatch(expectation -> expectation.status() == Verdict.Status.HELD);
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

    /** Returns the checks of a variant that its expectations do not name; results list the others there. */
    public static List<Verdict> furtherChecks(VariantRecord variant) {
        List<String> expected =
                variant.expectations().stream().map(Expectation::text).toList();
        return variant.verdicts().stream()
                .filter(verdict -> !expected.contains(verdict.name()))
                .toList();
    }

    public static Verdict.Status worst(List<Verdict.Status> all) {
        if (all.contains(Verdict.Status.BROKEN)) {
            return Verdict.Status.BROKEN;
        }
        return all.contains(Verdict.Status.UNDECIDED) ? Verdict.Status.UNDECIDED : Verdict.Status.HELD;
    }

    /**
     * Beginning of the sentence: {@code Passed.}, or {@code Interrupted}. A run without expectations is not called
     * passed.
     */
    public static String word(RunRecord run) {
        if (run.interrupted()) {
            return "Interrupted";
        }
        if (run.search() != null && status(run) != Verdict.Status.BROKEN) {
            return !lacksBoundary(run) ? "Found." : run.search().series().size() == 1 ? "Not found." : "Not all found.";
        }
        return isOpen(run) ? "No expectations." : word(status(run));
    }

    /**
     * Summary such as {@code 3 of 4 expectations were met; all 7 checks held.}, or {@code after 7 of 20 trials. So far
     * ...}
     */
    public static String sentence(RunRecord run) {
        return run.interrupted()
                ? Interrupted.when(run) + "; so far: " + judged(Variants.begun(run))
                : capital(judged(run));
    }

    private static String judged(RunRecord run) {
        if (Variants.trialsDone(run) == 0) {
            return "no trial finished.";
        }
        List<Verdict.Status> expectations = expectations(run);
        long expected = verdicts(run).filter(Verdict::failedAsExpected).count();
        List<Verdict.Status> checks = verdicts(run)
                .filter(verdict -> !verdict.failedAsExpected())
                .map(Verdict::status)
                .toList();
        List<String> parts = new ArrayList<>();
        if (run.search() != null) {
            parts.add(CountText.grouped(run.variants().size(), "point was", "points were") + " tried");
        } else if (!expectations.isEmpty()) {
            parts.add(part(expectations, "expectation", "met"));
        }
        if (expected > 0) {
            parts.add(CountText.grouped(expected, "check") + " failed as expected");
        }
        if (!checks.isEmpty()) {
            boolean wherever = run.search() == null || checks.contains(Verdict.Status.BROKEN);
            parts.add((wherever ? "" : "where the condition is met, ")
                    + part(checks, expected > 0 ? "other check" : "check", "held"));
        }
        return parts.isEmpty() ? "no checks." : String.join("; ", parts) + ".";
    }

    /** Returns true if nothing failed and nothing was expected. */
    public static boolean isOpen(RunRecord run) {
        return status(run) == Verdict.Status.HELD && expectations(run).isEmpty() && run.search() == null;
    }

    private static String word(Verdict.Status status) {
        return switch (status) {
            case HELD -> "Passed.";
            case BROKEN -> "Failed.";
            case UNDECIDED -> "Undecided.";
        };
    }

    /** Style sheet class of a status. */
    public static String styleClass(Verdict.Status status) {
        return status.name().toLowerCase(Locale.ROOT);
    }

    /** Symbol of a verdict, so that it can be recognized without colours. */
    public static String sign(Verdict.Status status) {
        return switch (status) {
            case HELD -> "✓";
            case BROKEN -> "✗";
            case UNDECIDED -> "?";
        };
    }

    private static String part(List<Verdict.Status> statuses, String noun, String good) {
        int all = statuses.size();
        long held = statuses.stream().filter(Verdict.Status.HELD::equals).count();
        String nouns = CountText.noun(all, noun);
        if (held == all) {
            return (every(all) + nouns + " " + CountText.form(all, "was", "were") + " " + good)
                    .replace("was held", "held")
                    .replace("were held", "held");
        }
        long undecided =
                statuses.stream().filter(Verdict.Status.UNDECIDED::equals).count();
        long broken = all - held - undecided;
        String failed = broken < all ? broken + " of " + all + " " + nouns + " failed" : every(all) + nouns + " failed";
        return undecided == 0
                ? failed
                : broken == 0
                        ? (all == 1 ? "the " : undecided + " of " + all + " ") + nouns + " could not be decided"
                        : failed + ", " + undecided + " could not be decided";
    }

    private static String every(int count) {
        return count == 1 ? "the " : count == 2 ? "both " : "all " + count + " ";
    }

    /** Capitalises the first letter. */
    public static String capital(String text) {
        return text.substring(0, 1).toUpperCase(Locale.ROOT) + text.substring(1);
    }

    private static List<Verdict.Status> expectations(RunRecord run) {
        return run.variants().stream()
                .map(VariantRecord::expectations)
                .flatMap(List::stream)
                .map(Expectation::status)
                .toList();
    }

    private static List<Verdict.Status> checks(RunRecord run) {
        return verdicts(run).map(Verdict::status).toList();
    }

    private static Stream<Verdict> verdicts(RunRecord run) {
        return IntStream.range(0, run.variants().size())
                .filter(variant -> counts(run, variant))
                .mapToObj(variant -> run.variants().get(variant).verdicts())
                .flatMap(List::stream)
                .filter(RunOutcome::applies);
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
