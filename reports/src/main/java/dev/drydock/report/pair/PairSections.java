package dev.drydock.report.pair;

import dev.drydock.protocol.text.CountText;
import dev.drydock.record.Block;
import dev.drydock.record.Cell;
import dev.drydock.record.Column;
import dev.drydock.record.Estimate;
import dev.drydock.record.Section;
import dev.drydock.record.Verdict;
import dev.drydock.report.wording.Quantities;
import dev.drydock.verdict.pair.MeasurePair;
import dev.drydock.verdict.pair.MeasurePair.Result;
import dev.drydock.verdict.pair.RunPair;
import dev.drydock.verdict.pair.VariantPair;
import dev.drydock.verdict.pair.VerdictPair;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The tables of two compared runs.
 *
 * @param shown accepts the names of the measures that are listed even if they do not differ
 * @param mostVariants how many variants get tables; those that differ come first
 */
public record PairSections(RunPair pair, List<Change> changes, Predicate<String> shown, int mostVariants) {
    private static final double ROUNDING = 1e-9;

    public List<Section> all() {
        return List.of(new Section("runs", "The runs", 1, runs()), new Section("results", "Results", 2, results()));
    }

    private List<Block> runs() {
        List<Block> blocks = new ArrayList<>(List.of(new Block.Sentence(
                "A is " + pair.a().folder() + ", and B is " + pair.b().folder() + ".")));
        blocks.add(
                changes.isEmpty()
                        ? new Block.Note("They have the same scenario, files and version.")
                        : new Block.Table(
                                List.of(Column.text("what differs"), Column.text("A"), Column.text("B")),
                                changes.stream()
                                        .map(change -> List.of(
                                                Cell.of(change.what()), Cell.of(change.a()), Cell.of(change.b())))
                                        .toList()));
        return blocks;
    }

    private List<Block> results() {
        List<VariantPair.Judged> variants = pair.variants().size() <= mostVariants
                ? pair.variants()
                : pair.variants().stream()
                        .sorted(Comparator.comparingInt(PairSections::rank))
                        .limit(mostVariants)
                        .toList();
        List<Block> blocks = new ArrayList<>();
        variants.forEach(variant -> add(variant, blocks));
        long hidden = pair.variants().stream()
                        .mapToLong(each -> each.measures().size())
                        .sum()
                - variants.stream().mapToLong(each -> rows(each).size()).sum();
        List<String> notes = new ArrayList<>();
        if (variants.stream()
                .flatMap(variant -> rows(variant).stream())
                .flatMap(row -> row.difference().stream())
                .anyMatch(difference -> difference.low() < difference.high())) {
            notes.add("± is the " + Quantities.percent(pair.confidence())
                    + " confidence interval, widened for the number of comparisons by Holm's method.");
        }
        if (hidden > 0) {
            notes.add("--json and the page of --out have " + CountText.grouped(hidden, "more comparison") + ".");
        }
        if (!notes.isEmpty()) {
            blocks.add(new Block.Sentence(String.join(" ", notes)));
        }
        return blocks;
    }

    private static int rank(VariantPair.Judged variant) {
        if (variant.loses().isPresent() || variant.verdicts().stream().anyMatch(VerdictPair::isWorse)) {
            return -1;
        }
        return variant.measures().stream()
                .mapToInt(measure -> switch (measure.result()) {
                    case WORSE -> 0;
                    case BETTER, DIFFERENT -> 1;
                    default -> 2;
                })
                .min()
                .orElse(2);
    }

    private List<MeasurePair.Judged> rows(VariantPair.Judged variant) {
        return variant.measures().stream()
                .filter(measure -> measure.result().isDifference() || shown.test(measure.measure()))
                .toList();
    }

    private void add(VariantPair.Judged variant, List<Block> blocks) {
        String trials = variant.trialsA() == variant.trialsB()
                ? CountText.grouped(variant.trialsA(), "trial") + " each"
                : variant.trialsA() + " and " + variant.trialsB() + " trials";
        blocks.add(new Block.Heading((variant.label().isEmpty() ? "" : variant.label() + ": ")
                + trials
                + (variant.identical() ? ", identical" : variant.sameSeeds() ? ", paired by seed" : ", not paired")));
        List<List<Cell>> verdicts = variant.verdicts().stream()
                .filter(each -> !each.a().equals(each.b()) || each.failsBoth())
                .map(each ->
                        List.of(Cell.of(each.name()), Cell.of(word(each.a())), marked(word(each.b()), each.isWorse())))
                .toList();
        if (!verdicts.isEmpty()) {
            blocks.add(new Block.Table(List.of(Column.text("check"), Column.text("A"), Column.text("B")), verdicts));
        }
        List<MeasurePair.Judged> rows = rows(variant);
        if (!rows.isEmpty()) {
            blocks.add(new Block.Table(
                    List.of(
                            Column.text("measure"),
                            Column.number("A"),
                            Column.number("B"),
                            Column.number("B − A"),
                            Column.text("B is")),
                    rows.stream().map(this::row).toList()));
        }
        Map<String, List<String>> caveats = new LinkedHashMap<>();
        for (MeasurePair.Judged row : rows) {
            Stream.of(
                            PairAnswer.caveat(row.caveat(), "A", "B"),
                            variant.sameSeeds() && !row.paired() ? "not paired, because some trials have no value" : "")
                    .filter(caveat -> !caveat.isEmpty())
                    .forEach(caveat -> caveats.computeIfAbsent(caveat, any -> new ArrayList<>())
                            .add(row.measure()));
        }
        caveats.forEach(
                (caveat, measures) -> blocks.add(new Block.Note(PairAnswer.some(measures) + ": " + caveat + ".")));
    }

    private List<Cell> row(MeasurePair.Judged measure) {
        return List.of(
                Cell.of(measure.measure()),
                Cell.of(measure.a(), measure.unit()),
                Cell.of(measure.b(), measure.unit()),
                Cell.of(difference(measure)),
                marked(word(measure, pair.margin()), measure.result() == Result.WORSE));
    }

    /** Returns words such as {@code +9.1 ±2.0 ms}. */
    public static String difference(MeasurePair.Judged measure) {
        return measure.difference()
                .map(each -> {
                    // Trials that all differ by the same amount leave an interval of rounding errors.
                    boolean point = each.high() - each.low() < ROUNDING * Math.abs(each.value());
                    Estimate estimate = new Estimate(
                            each.value(), each.low(), each.high(), each.confidence(), point ? 1 : measure.trials());
                    return Quantities.signed(estimate, measure.unit());
                })
                .orElse("–");
    }

    public static String word(MeasurePair.Judged measure, double margin) {
        return switch (measure.result()) {
            case WORSE -> "worse";
            case BETTER -> "better";
            case DIFFERENT -> measure.b() > measure.a() ? "higher" : "lower";
            case EQUAL -> "equal";
            case WITHIN_MARGIN -> "within " + Quantities.percent(margin);
            case UNDECIDED -> "undecided";
            case NOT_CHECKED -> "not checked";
        };
    }

    public static String word(Optional<Verdict.Status> status) {
        return status.map(known -> switch (known) {
                    case HELD -> "held";
                    case BROKEN -> "broken";
                    case UNDECIDED -> "not checked";
                })
                .orElse("absent");
    }

    private static Cell marked(String text, boolean mark) {
        return mark ? Cell.of(text).withMark() : Cell.of(text);
    }
}
