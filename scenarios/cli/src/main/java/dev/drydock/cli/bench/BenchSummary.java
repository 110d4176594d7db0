package dev.drydock.cli.bench;

import dev.drydock.cli.terminal.Exit;
import dev.drydock.record.CommandLineText;
import dev.drydock.regression.Benchmark;
import dev.drydock.regression.BuildVerdict;
import dev.drydock.regression.ComparedBenchmark;
import dev.drydock.regression.comparison.BenchmarkOutcome;
import dev.drydock.regression.comparison.BenchmarkOutcome.Broken;
import dev.drydock.regression.comparison.BenchmarkOutcome.Compared;
import dev.drydock.regression.comparison.BenchmarkOutcome.NotChecked;
import dev.drydock.regression.decision.DecisionRule;
import dev.drydock.regression.turns.BenchmarkJava;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Summary of all answers of a comparison.
 *
 * @param unmatched number of benchmarks that only one build has
 * @param leftToOtherShards whether other shards have all benchmarks that can be compared
 * @param strict whether unclear answers fail too
 */
record BenchSummary(
        List<BenchmarkOutcome> outcomes, int unmatched, boolean leftToOtherShards, BenchLabels labels, boolean strict) {
    /** Above this number of pairs, measuring longer is not worth suggesting. */
    private static final int MAX_SENSIBLE_PAIRS = 100;

    BenchSummary {
        outcomes = List.copyOf(outcomes);
    }

    int exitStatus() {
        if (!faults().isEmpty()) {
            return Exit.FAILED;
        }
        return isNothingCompared() ? Exit.ENVIRONMENT : Exit.OK;
    }

    /** A shard that was given nothing to compare leaves nothing out. */
    private boolean isNothingCompared() {
        return !leftToOtherShards && compared().stream().allMatch(Compared::isEmpty);
    }

    boolean anyFailed() {
        return outcomes.stream().anyMatch(Broken.class::isInstance);
    }

    /**
     * Last lines of a comparison: totals, reasons for a failure, and what to do next.
     *
     * @param all number of benchmarks to compare
     * @param stopped true if the user stopped the comparison; the exit status then reflects only that
     */
    List<String> lines(int all, double seconds, BenchmarkJava java, boolean stopped, Again again) {
        List<String> lines = new ArrayList<>();
        if (all + unmatched == 0) {
            lines.add("This shard has no benchmarks.");
        } else if (leftToOtherShards) {
            lines.add("This shard has no benchmarks that both builds have.");
        } else if (all + unmatched > 1) {
            lines.add("");
            lines.add(sum(all) + "; " + BenchWords.time(seconds) + " on JDK " + java.version());
        } else {
            lines.add("Measured on JDK " + java.version() + ".");
        }
        if (stopped) {
            return lines;
        }
        List<String> faults = faults();
        if (!faults.isEmpty()) {
            lines.add("Exit status 1: " + String.join("; ", faults));
        } else if (isNothingCompared()) {
            lines.add("Exit status 3: nothing was compared");
        }
        advice(again).ifPresent(lines::add);
        return lines;
    }

    /** Totals, such as {@code 1 of 12 slower, 2 unclear}. */
    private String sum(int all) {
        List<String> parts = new ArrayList<>();
        long slower = verdicts(BuildVerdict.SLOWER);
        long unchecked = verdicts(BuildVerdict.NOT_CHECKED) + unmeasured().size();
        long failed = outcomes.stream().filter(Broken.class::isInstance).count();
        long judged = outcomes.size() - unchecked - failed - verdicts(BuildVerdict.OTHER_WORK);
        if (judged > 0) {
            parts.add((slower == 0 ? "none" : slower) + " of " + judged + " slower");
        }
        add(parts, verdicts(BuildVerdict.OTHER_WORK), "with different work");
        add(parts, compared().stream().filter(BenchSummary::allocatesMore).count(), "with more allocation");
        add(parts, failed, "failed");
        add(parts, verdicts(BuildVerdict.UNCLEAR), "unclear");
        add(parts, verdicts(BuildVerdict.FASTER), "faster");
        add(parts, unchecked + unmatched + all - outcomes.size(), "not checked");
        return String.join(", ", parts);
    }

    private static void add(List<String> parts, long number, String what) {
        if (number > 0) {
            parts.add(number + " " + what);
        }
    }

    private List<Compared> compared() {
        return outcomes.stream()
                .filter(Compared.class::isInstance)
                .map(Compared.class::cast)
                .toList();
    }

    private List<Benchmark> unmeasured() {
        return outcomes.stream()
                .filter(NotChecked.class::isInstance)
                .map(BenchmarkOutcome::benchmark)
                .toList();
    }

    private long verdicts(BuildVerdict verdict) {
        return compared().stream()
                .filter(each -> each.result().verdict() == verdict)
                .count();
    }

    private static boolean allocatesMore(Compared compared) {
        return compared.result().verdict() != BuildVerdict.OTHER_WORK && compared.hasWorseCounts();
    }

    /** Reasons for a nonzero exit status, such as {@code MapStep.steps is slower}; empty if there are none. */
    private List<String> faults() {
        Map<String, List<String>> faults = new LinkedHashMap<>();
        for (BenchmarkOutcome outcome : outcomes) {
            for (String fault : faults(outcome)) {
                faults.computeIfAbsent(fault, any -> new ArrayList<>()).add(labels.of(outcome.benchmark()));
            }
        }
        return faults.entrySet().stream()
                .map(each -> String.join(", ", each.getValue()) + " " + each.getKey())
                .toList();
    }

    private List<String> faults(BenchmarkOutcome outcome) {
        if (!(outcome instanceof Compared compared)) {
            return outcome instanceof Broken ? List.of("failed") : strictly("not checked");
        }
        List<String> faults = new ArrayList<>();
        switch (compared.result().verdict()) {
            case SLOWER -> faults.add("slower");
            case OTHER_WORK -> faults.add("different work");
            case UNCLEAR -> faults.addAll(strictly("unclear"));
            case NOT_CHECKED -> faults.addAll(strictly("not checked"));
            case NO_DIFFERENCE, FASTER -> {
                if (compared.lacksCounts()
                        || compared.result().changes().anyMatch(part -> part.verdict() == BuildVerdict.NOT_CHECKED)) {
                    faults.addAll(strictly("partly not checked"));
                }
            }
        }
        if (allocatesMore(compared)) {
            faults.add("allocates more");
        }
        return faults;
    }

    private List<String> strictly(String answer) {
        return strict ? List.of(answer + ", which --strict counts as a failure") : List.of();
    }

    /** Advice on answers that are unclear or missing; empty if there are none. */
    private Optional<String> advice(Again again) {
        List<ComparedBenchmark> unclear = compared().stream()
                .map(Compared::result)
                .filter(result -> result.verdict() == BuildVerdict.UNCLEAR)
                .toList();
        List<ComparedBenchmark> near =
                unclear.stream().filter(BenchSummary::isWorthMore).toList();
        List<String> names = Stream.concat(unmeasured().stream(), near.stream().map(ComparedBenchmark::benchmark))
                .map(BenchPatterns::exactly)
                .distinct()
                .toList();
        if (names.isEmpty()) {
            return unclear.isEmpty()
                    ? Optional.empty()
                    : Optional.of("Unclear results need a quieter machine or a larger --margin; more pairs would"
                            + " hardly help.");
        }
        int most = near.stream()
                .mapToInt(BenchSummary::pairs)
                .filter(pairs -> pairs <= MAX_SENSIBLE_PAIRS)
                .max()
                .orElse(DecisionRule.DEFAULT_MAX_PAIRS);
        // The estimate is too low in one case out of four.
        int allowed = most <= DecisionRule.DEFAULT_MAX_PAIRS
                ? DecisionRule.DEFAULT_MAX_PAIRS
                : 10 * (int) Math.ceil(1.25 * most / 10);
        return Optional.of((unmeasured().isEmpty()
                        ? "More pairs should resolve the unclear results"
                        : "This compares what is left")
                + ":\n  "
                + again.words(names, allowed).stream()
                        .map(CommandLineText::quoted)
                        .collect(Collectors.joining(" ")));
    }

    /** Returns true if more pairs are worth suggesting; an estimate from very few pairs is meaningless. */
    private static boolean isWorthMore(ComparedBenchmark result) {
        return pairs(result) <= MAX_SENSIBLE_PAIRS
                || result.time().orElseThrow().pairs().size() < DecisionRule.DEFAULT_MIN_PAIRS;
    }

    private static int pairs(ComparedBenchmark result) {
        return result.changes()
                .mapToInt(time -> time.pairs().size() + time.morePairs())
                .max()
                .orElseThrow();
    }

    /** Builds a command line that compares some of the benchmarks again. */
    @FunctionalInterface
    interface Again {
        List<String> words(List<String> benchmarks, int mostPairs);
    }
}
