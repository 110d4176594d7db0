package dev.drydock.report.pair;

import dev.drydock.protocol.text.CountText;
import dev.drydock.protocol.text.ListText;
import dev.drydock.record.Measure;
import dev.drydock.report.wording.MoreTrialsWords;
import dev.drydock.report.wording.Quantities;
import dev.drydock.verdict.pair.MeasurePair;
import dev.drydock.verdict.pair.MeasurePair.Caveat;
import dev.drydock.verdict.pair.MeasurePair.Result;
import dev.drydock.verdict.pair.PairOutcome;
import dev.drydock.verdict.pair.RunPair;
import dev.drydock.verdict.pair.VariantPair;
import dev.drydock.verdict.pair.VerdictPair;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Puts the comparison of two runs into sentences: the outcome, then verdicts, losses, measures, and what was left out. */
public record PairAnswer(List<VariantPair.Judged> variants, RunPair.Side a, RunPair.Side b, double margin) {
    private static final int MOST_NAMED = 3;

    /** Returns the sentences, the most important first. */
    public static List<String> of(RunPair pair) {
        return new PairAnswer(pair.variants(), pair.a(), pair.b(), pair.margin()).sentences(pair.outcome());
    }

    private List<String> sentences(PairOutcome outcome) {
        List<String> all = new ArrayList<>(List.of(headline(outcome)));
        verdicts(all, "Fails only in B: ", VerdictPair::isWorse);
        add(
                all,
                "B loses more requests: ",
                variant -> variant.loses().stream()
                        .map(loss -> loss.measure() + " is " + Quantities.format(loss.b(), Measure.Unit.SHARE)
                                + ", against " + Quantities.format(loss.a(), Measure.Unit.SHARE)));
        verdicts(all, "Fails only in A: ", VerdictPair::isBetter);
        verdicts(all, "Fails in both: ", VerdictPair::failsBoth);
        verdicts(all, "Fails in A, and was not checked in B: ", VerdictPair::isDropped);
        measures(all, "Worse in B: ", Result.WORSE);
        measures(all, "Better in B: ", Result.BETTER);
        measures(all, "Different in B: ", Result.DIFFERENT);
        replaced(variants).ifPresent(all::add);
        long unpaired =
                variants.stream().filter(variant -> !variant.sameSeeds()).count();
        if (unpaired > 0) {
            all.add("The seeds differ"
                    + (unpaired < variants.size() ? " in " + CountText.grouped(unpaired, "variant") : "")
                    + ", so the trials are not paired and the intervals are wider.");
        }
        leftOut(all, "A", a);
        leftOut(all, "B", b);
        return all;
    }

    private String headline(PairOutcome outcome) {
        long trials = variants.stream()
                .mapToLong(each -> Math.min(each.trialsA(), each.trialsB()))
                .sum();
        long all = count(result -> true);
        String within = "within " + Quantities.percent(margin) + " of A";
        return switch (outcome) {
            case WORSE ->
                count(Result.BETTER::equals) > 0
                        ? "B is worse than A in some results, and better in others."
                        : "B is worse than A.";
            case BETTER -> "B is better than A in some results, and not shown to be worse in any.";
            case DIFFERENT -> "B differs from A.";
            case NO_DIFFERENCE -> "No difference: " + sameness(trials, all, within);
            case UNDECIDED -> {
                long open = count(result -> result == Result.UNDECIDED || result == Result.NOT_CHECKED);
                int own = a.ownVariants().size() + b.ownVariants().size();
                if (own > 0 && a.ownMeasures().isEmpty() && variants.stream().allMatch(VariantPair.Judged::isSame)) {
                    yield "Undecided: " + CountText.grouped(own, "variant") + " " + CountText.form(own, "was", "were")
                            + " not compared. The others show no difference: " + sameness(trials, all, within);
                }
                yield open == 0
                        ? "Undecided: the measures that both runs have are " + within + ", but B lacks some."
                        : "Undecided: no difference is significant, but " + Quantities.count(open) + " of "
                                + CountText.grouped(all, "comparison") + " " + CountText.form(open, "is", "are")
                                + " not shown to be "
                                + within + ". " + advice();
            }
            case NOT_CHECKED ->
                "Not checked: "
                        + (variants.isEmpty()
                                ? "the runs have no variant in common."
                                : variants.stream().allMatch(each -> Math.min(each.trialsA(), each.trialsB()) < 2)
                                        ? "one trial does not show how much the results vary; run both with --trials 10."
                                        : "no compared measure has values from two trials in both runs.");
        };
    }

    private String sameness(long trials, long comparisons, String within) {
        if (variants.stream().allMatch(VariantPair.Judged::identical)) {
            return trials == 1
                    ? "the only pair of trials is identical."
                    : "all " + Quantities.count(trials) + " pairs of trials are identical.";
        }
        return "in " + CountText.grouped(trials, "trial") + ", each of " + CountText.grouped(comparisons, "comparison")
                + " is equal or " + within + ".";
    }

    /** Returns a sentence on the variants that are compared with one of another name. */
    static Optional<String> replaced(List<VariantPair.Judged> variants) {
        List<VariantPair.Judged> all =
                variants.stream().filter(each -> !each.replaces().isEmpty()).toList();
        return all.stream()
                .findFirst()
                .map(first -> all.size() == 1
                        ? "The new variant (" + first.label() + ") is compared with the one it replaces ("
                                + first.replaces() + ")."
                        : CountText.grouped(all.size(), "new variant")
                                + " are compared with those they replace, such as (" + first.label() + ") with ("
                                + first.replaces() + ").");
    }

    /** Returns a caveat as a clause, with these names for the runs; empty for none. */
    static String caveat(Caveat caveat, String a, String b) {
        return switch (caveat) {
            case NONE -> "";
            case A_LOSES_MORE -> a + " lost more requests in these trials";
            case B_LOSES_MORE -> b + " lost more requests in these trials";
            case A_FAILED_CHECK -> a + " failed a check";
            case B_FAILED_CHECK -> b + " failed a check";
            case B_NO_STEADY_STATE -> "the backlog of " + b + " kept growing";
            case B_LEAVES_UNFINISHED -> b + " left that work unfinished instead";
            case B_REFUSED -> "the real system refuses a setting of " + b;
            case UNEVEN -> "some trials have a value in only one run";
            case LOWER_BOUNDS -> "some values are only lower bounds";
        };
    }

    private String advice() {
        long trials = variants.stream()
                .flatMap(variant -> variant.measures().stream())
                .mapToLong(measure -> measure.trialsToDecide(margin))
                .max()
                .orElse(0);
        return trials == 0
                ? "Some values are missing or may mislead; choose other measures with --measure."
                : "To decide, run both with " + MoreTrialsWords.option(trials) + ", or choose measures with --measure.";
    }

    private long count(Predicate<Result> wanted) {
        return variants.stream()
                .flatMap(variant -> variant.measures().stream())
                .filter(measure -> wanted.test(measure.result()))
                .count();
    }

    private void verdicts(List<String> all, String begin, Predicate<VerdictPair> wanted) {
        add(all, begin, variant -> variant.verdicts().stream().filter(wanted).map(VerdictPair::name));
    }

    private void measures(List<String> all, String begin, Result result) {
        add(
                all,
                begin,
                variant -> variant.measures().stream()
                        .filter(measure -> measure.result() == result)
                        .map(MeasurePair.Judged::measure));
    }

    /** Adds a sentence that lists each item once, with its variant or the number of its variants. */
    private void add(List<String> all, String begin, Function<VariantPair.Judged, Stream<String>> items) {
        Map<String, List<String>> places = new LinkedHashMap<>();
        variants.forEach(variant -> items.apply(variant)
                .forEach(item ->
                        places.computeIfAbsent(item, any -> new ArrayList<>()).add(variant.label())));
        List<String> named = new ArrayList<>();
        places.forEach((item, labels) -> named.add(placed(item, labels)));
        if (!named.isEmpty()) {
            all.add(begin + some(named) + ".");
        }
    }

    /** Returns an item with its variant, or with the number of its variants. */
    static String placed(String item, List<String> labels) {
        return labels.getFirst().isEmpty()
                ? item
                : item + " (" + (labels.size() == 1 ? labels.getFirst() : labels.size() + " variants") + ")";
    }

    private static void leftOut(List<String> all, String name, RunPair.Side side) {
        if (side.interrupted()) {
            all.add(name + " was interrupted.");
        }
        if (!side.ownVariants().isEmpty()) {
            all.add("Variants that only " + name + " has: " + someVariants(side.ownVariants()) + ".");
        }
        if (!side.ownMeasures().isEmpty()) {
            all.add("Measures that only " + name + " has: " + some(side.ownMeasures()) + ".");
        }
    }

    /** Lists the first few variants in brackets, because their names may have commas. */
    static String someVariants(List<String> labels) {
        return some(labels.stream().map(each -> "(" + each + ")").toList());
    }

    /** Lists the first few items, and the number of the others. */
    public static String some(List<String> items) {
        return ListText.some(items, MOST_NAMED);
    }
}
