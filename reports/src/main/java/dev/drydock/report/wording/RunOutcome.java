package dev.drydock.report.wording;

import dev.drydock.protocol.text.CountText;
import dev.drydock.protocol.text.ListText;
import dev.drydock.record.Bottleneck;
import dev.drydock.record.Expectation;
import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.Verdict;
import dev.drydock.verdict.Bottlenecks;
import dev.drydock.verdict.LeftOut;
import dev.drydock.verdict.Overload;
import dev.drydock.verdict.RunVerdict;
import dev.drydock.verdict.Variants;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Outcome of a run in words. */
public final class RunOutcome {
    private RunOutcome() {}

    /** Returns the checks of a variant that its expectations do not name; results list the others there. */
    public static List<Verdict> furtherChecks(VariantRecord variant) {
        List<String> expected =
                variant.expectations().stream().map(Expectation::text).toList();
        return variant.verdicts().stream()
                .filter(verdict -> !expected.contains(verdict.name()))
                .toList();
    }

    /**
     * Beginning of the sentence: {@code Passed.}, or {@code Interrupted}. A run without expectations is not called
     * passed.
     */
    public static String word(RunRecord run) {
        if (run.interrupted()) {
            return "Interrupted";
        }
        if (run.search() != null && RunVerdict.status(run) != Verdict.Status.BROKEN) {
            return !RunVerdict.lacksBoundary(run)
                    ? "Found."
                    : run.search().series().size() == 1 ? "Not found." : "Not all found.";
        }
        return RunVerdict.isOpen(run) ? "No expectations." : word(RunVerdict.status(run));
    }

    /**
     * Summary such as {@code 3 of 4 expectations were met; all 7 checks held.}, or {@code after 7 of 20 trials. So far
     * ...}. Unless it is alone, it leaves losses and a growing backlog to the answer above it.
     */
    public static String sentence(RunRecord run, boolean alone) {
        String judged = run.interrupted()
                ? Interrupted.when(run) + "; so far: " + judged(Variants.begun(run)) + "."
                : capital(judged(run)) + (alone ? despite(run) : "") + ".";
        return Stream.of(
                        Optional.of(judged),
                        EndingWords.sentence(Variants.begun(run)),
                        overload(run).filter(any -> alone),
                        CloseCall.of(run))
                .flatMap(Optional::stream)
                .collect(Collectors.joining(" "));
    }

    /** Keeps checks that held from reading as a pass beside many losses, which only expectations judge. */
    private static String despite(RunRecord run) {
        return run.variants().stream()
                .flatMap(variant -> LeftOut.lost(variant).stream())
                .max(Comparator.comparingDouble(LeftOut::share))
                .filter(most -> most.share() > LeftOut.MANY && RunVerdict.isOpen(run))
                .map(most -> ", but " + (run.variants().size() > 1 ? "at worst " : "") + LeftOutWords.clause(most))
                .orElse("");
    }

    /** Keeps a run without a sweep from ending on a plain pass while a part of it has no steady state. */
    private static Optional<String> overload(RunRecord run) {
        if (run.variants().size() > 1 || RunVerdict.status(run) == Verdict.Status.BROKEN) {
            return Optional.empty();
        }
        VariantRecord variant = run.variants().getFirst();
        List<String> tiers =
                Bottlenecks.of(variant).stream().map(Bottleneck::tier).toList();
        return Optional.of("No steady state was reached" + (tiers.isEmpty() ? "" : " in " + ListText.of(tiers, "and"))
                        + ".")
                .filter(any -> Overload.isAnywhere(variant));
    }

    private static String judged(RunRecord run) {
        if (Variants.trialsDone(run) == 0) {
            return "no trial finished";
        }
        List<Verdict.Status> expectations = RunVerdict.expectations(run);
        long expected =
                RunVerdict.verdicts(run).filter(Verdict::failedAsExpected).count();
        List<Verdict.Status> checks = RunVerdict.verdicts(run)
                .filter(verdict -> !verdict.failedAsExpected())
                .map(Verdict::status)
                .toList();
        List<String> parts = new ArrayList<>();
        if (run.search() != null) {
            parts.add(CountText.grouped(run.variants().size(), "point was", "points were") + " tried");
        } else if (!expectations.isEmpty()) {
            parts.add(part(expectations, "expectation", CountText.form(expectations.size(), "was met", "were met")));
        }
        if (expected > 0) {
            parts.add(CountText.grouped(expected, "check") + " failed as expected");
        }
        if (!checks.isEmpty()) {
            boolean wherever = run.search() == null || checks.contains(Verdict.Status.BROKEN);
            parts.add((wherever ? "" : "where the condition is met, ")
                    + part(checks, expected > 0 ? "other check" : "check", "held"));
        }
        return parts.isEmpty() ? "no checks" : String.join("; ", parts);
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
            return every(all) + nouns + " " + good;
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
}
