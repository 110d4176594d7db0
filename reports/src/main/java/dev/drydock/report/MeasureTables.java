package dev.drydock.report;

import dev.drydock.protocol.text.CountText;
import dev.drydock.record.Block;
import dev.drydock.record.Cell;
import dev.drydock.record.Column;
import dev.drydock.record.Measure;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantNames;
import dev.drydock.record.VariantRecord;
import dev.drydock.report.block.Cells;
import dev.drydock.report.wording.Means;
import dev.drydock.report.wording.Quantities;
import dev.drydock.verdict.Stars;
import dev.drydock.verdict.Variants;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Tables of measures, for terminal and page. */
final class MeasureTables {
    private MeasureTables() {}

    /** Returns the columns of a table with a row for each measure of one variant. */
    static List<Column> columns(RunRecord run, String heading) {
        return List.of(
                Column.text(heading),
                Column.number("average"),
                Column.number(Quantities.percent(Variants.confidence(run)) + " CI"),
                Column.number("median").ifItFits(),
                Column.number("lowest – highest").ifItFits());
    }

    /** Returns the cells below {@link #columns}. */
    static List<Cell> row(VariantRecord variant, MeasureSummary summary) {
        Measure measure = summary.measure();
        return List.of(
                Cell.of(measure.title()).withDetail(measure.name()),
                Cell.of(Means.value(variant, summary)).withMark(),
                Cell.of(Means.interval(summary)),
                Cell.of(Quantities.format(summary.median().value(), measure.unit())),
                Cell.of(Quantities.range(summary.min(), summary.max(), measure.unit())));
    }

    /**
     * Returns measures of the only variant; of a single trial only their values.
     *
     * @param owner the service that measures without a prefix are about; may be empty
     */
    static Block.Table ofOne(RunRecord run, List<Measure> measures, String owner) {
        VariantRecord variant = run.variants().getFirst();
        String trials = CountText.grouped(variant.trialsDone(), "trial");
        List<Column> all = columns(run, owner.isEmpty() ? "over " + trials : owner + ", over " + trials);
        List<Column> columns = variant.trialsDone() == 1 ? List.of(Column.text(owner), Column.number("1 trial")) : all;
        return new Block.Table(
                columns,
                measures.stream()
                        .flatMap(measure -> Variants.summary(variant, measure.name()).stream())
                        .map(summary -> row(variant, summary).subList(0, columns.size()))
                        .toList());
    }

    /**
     * Returns a row for each variant and a column for each measure.
     *
     * @param withMargins the number of first measures whose text has half their interval; a page shows it below the value
     * @param room for a name; if one is longer, the keys move to the heading
     */
    static Block.Table ofVariants(RunRecord run, List<Measure> measures, int withMargins, int room) {
        List<String> labels = VariantNames.labels(run);
        boolean fit = labels.stream().allMatch(label -> label.length() <= room);
        List<String> keys = new ArrayList<>(VariantNames.keys(run));
        keys.removeAll(VariantNames.impliedByPoint(run));
        List<Column> columns = new ArrayList<>(List.of(
                Column.text(fit ? "variant" : joined(keys, key -> VariantNames.shortKey(run, key)))));
        measures.forEach(measure -> columns.add(Column.number(measure.title())));
        List<List<Cell>> byMeasure = IntStream.range(0, measures.size())
                .mapToObj(at -> means(run, measures.get(at), at < withMargins))
                .toList();
        List<List<Cell>> rows = new ArrayList<>();
        for (int i = 0; i < labels.size(); i++) {
            VariantRecord variant = run.variants().get(i);
            List<Cell> row =
                    new ArrayList<>(List.of(Cell.of(fit ? labels.get(i) : joined(keys, key -> setting(variant, key)))));
            for (List<Cell> means : byMeasure) {
                row.add(means.get(i));
            }
            rows.add(row);
        }
        return new Block.Table(columns, rows);
    }

    /** Returns only the means. */
    static Block.Table withoutIntervals(RunRecord run, List<Measure> measures, int room) {
        if (run.variants().size() > 1) {
            return ofVariants(run, measures, 0, room);
        }
        Block.Table all = ofOne(run, measures, "");
        return new Block.Table(
                all.columns().subList(0, 2),
                all.rows().stream().map(row -> row.subList(0, 2)).toList());
    }

    /** Returns a column for each variant, and two rows for each measure: the means and their intervals. */
    static Block.Table sideBySide(RunRecord run, List<Measure> measures) {
        List<List<Cell>> rows = new ArrayList<>();
        for (String key : VariantNames.keys(run)) {
            rows.add(named(
                    VariantNames.shortKey(run, key),
                    run.variants().stream()
                            .map(variant -> Cell.of(setting(variant, key)))
                            .toList()));
        }
        for (Measure measure : measures) {
            List<Cell> means = means(run, measure, false);
            rows.add(named(measure.title(), means));
            if (means.stream().anyMatch(mean -> !mean.detail().isEmpty())) {
                rows.add(named(
                        "", means.stream().map(mean -> Cell.of(mean.detail())).toList()));
            }
        }
        List<Cell> first = rows.removeFirst();
        return new Block.Table(
                IntStream.range(0, first.size())
                        .mapToObj(at -> at == 0
                                ? Column.text(first.get(at).text())
                                : Column.numberOf(first.get(at).text()))
                        .toList(),
                rows);
    }

    /** Returns the notes below a table of several variants. */
    static List<Block> notes(RunRecord run, List<Measure> measures) {
        List<Block> notes = new ArrayList<>();
        if (run.variants().stream().anyMatch(variant -> variant.trialsDone() > 1)) {
            notes.add(new Block.Note("Means with " + Quantities.percent(Variants.confidence(run))
                    + " confidence intervals." + (Variants.areRivals(run) ? " " + Means.STAR : "")));
        } else {
            notes.add(new Block.Note("Each value is from one trial, so a difference may be chance."));
        }
        notes.addAll(Cells.notes(Means.notesOfAll(run, measures)));
        return notes;
    }

    /** Returns a cell for each variant; the best has a star. */
    private static List<Cell> means(RunRecord run, Measure measure, boolean withMargin) {
        OptionalInt best = Stars.best(run, measure);
        return IntStream.range(0, run.variants().size())
                .mapToObj(i -> {
                    Cell cell = Cells.mean(run.variants().get(i), measure.name(), withMargin);
                    return best.orElse(-1) == i ? Cells.best(cell) : cell;
                })
                .toList();
    }

    private static List<Cell> named(String name, List<Cell> cells) {
        List<Cell> row = new ArrayList<>(cells);
        row.addFirst(Cell.of(name));
        return row;
    }

    private static String setting(VariantRecord variant, String key) {
        return VariantNames.shown(variant.settings().getOrDefault(key, "–"));
    }

    private static String joined(List<String> keys, UnaryOperator<String> text) {
        return keys.stream().map(text).collect(Collectors.joining(", "));
    }
}
