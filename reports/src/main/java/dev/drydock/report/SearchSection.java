package dev.drydock.report;

import dev.drydock.record.Block;
import dev.drydock.record.Cell;
import dev.drydock.record.Column;
import dev.drydock.record.Measure;
import dev.drydock.record.Measures;
import dev.drydock.record.RunRecord;
import dev.drydock.record.SearchRecord;
import dev.drydock.record.SearchRecord.Boundary;
import dev.drydock.record.SearchRecord.Point;
import dev.drydock.record.SearchRecord.Series;
import dev.drydock.record.SectionProvider;
import dev.drydock.record.VariantNames;
import dev.drydock.record.VariantRecord;
import dev.drydock.report.block.Cells;
import dev.drydock.report.wording.Means;
import dev.drydock.report.wording.Quantities;
import dev.drydock.report.wording.SearchWords;
import dev.drydock.verdict.MeasureOrder;
import dev.drydock.verdict.Variants;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * A section of a search for a boundary.
 *
 * @param ofPoints true for the points of several series, which come after the curves; false for their boundaries, or the
 *     points of the only series
 */
record SearchSection(boolean ofPoints, UnaryOperator<String> heading) implements SectionProvider {
    SearchSection(boolean ofPoints) {
        this(ofPoints, Measures::suggested);
    }

    /** JSON keeps the released names of measures. */
    SearchSection forJson() {
        return new SearchSection(ofPoints, name -> name);
    }

    @Override
    public String name() {
        return ofPoints ? "search-points" : "search";
    }

    @Override
    public String title() {
        return ofPoints ? "Values tried" : "Search";
    }

    @Override
    public int rank() {
        return ofPoints ? 140 : 90;
    }

    @Override
    public List<Block> blocks(RunRecord run) {
        List<Series> all = run.search() == null ? List.of() : run.search().series();
        if (all.size() < (ofPoints ? 2 : 1)) {
            return List.of();
        }
        SearchWords words = new SearchWords(run);
        if (!ofPoints && all.size() > 1) {
            return List.of(boundaries(words));
        }
        List<Block> blocks = new ArrayList<>();
        for (Series series : all) {
            if (ofPoints) {
                blocks.add(new Block.Heading("With " + words.label(series)));
            }
            blocks.add(points(words, series));
        }
        blocks.addAll(notes(words));
        return blocks;
    }

    private static Block boundaries(SearchWords words) {
        List<List<Cell>> rows = new ArrayList<>();
        for (Series series : words.run().search().series()) {
            Cell label = Cell.of(words.label(series));
            if (series.result() == SearchRecord.Result.BOUNDARY) {
                Boundary boundary = series.boundaries().getFirst();
                String estimate = boundary.estimate().text();
                rows.add(List.of(
                        label,
                        Cell.of(boundary.limitsFromAbove() ? "up to " + estimate : estimate + " and above")
                                .withMark(),
                        Cell.of("met at " + boundary.meets().text() + ", broken at "
                                + boundary.breaks().text())));
            } else {
                rows.add(List.of(label, Cell.of(instead(series)), Cell.of(SearchWords.sides(series))));
            }
        }
        return new Block.Table(List.of(Column.text(""), Column.text("holds"), Column.text("evidence")), rows);
    }

    private static String instead(Series series) {
        return switch (series.result()) {
            case SEVERAL_BOUNDARIES -> "not monotonic";
            case MET_EVERYWHERE -> "wherever tried";
            case MET_NOWHERE -> "nowhere tried";
            case NOT_CHECKED -> "not checked";
            case BOUNDARY, UNDECIDED -> "undecided";
        };
    }

    private Block points(SearchWords words, Series series) {
        List<Measure> measures = MeasureOrder.searched(words.run());
        List<Column> columns = new ArrayList<>(List.of(Column.numberOf(
                VariantNames.shortKey(words.run(), words.run().search().key()))));
        measures.forEach(measure -> columns.add(Column.numberOf(heading.apply(measure.name()))));
        columns.addAll(List.of(Column.number("trials"), Column.text("condition")));
        List<List<Cell>> rows = new ArrayList<>();
        for (Point point : series.points()) {
            VariantRecord variant = words.variant(point);
            List<Cell> cells = new ArrayList<>(List.of(Cell.of(point.value().text())));
            measures.forEach(measure ->
                    cells.add(Cells.mean(variant, measure.name(), true).withDetail("")));
            cells.add(Cell.of(variant.trialsDone(), Measure.Unit.COUNT));
            Cell side =
                    Cell.of(SearchWords.word(point.side()) + (point.reason().isEmpty() ? "" : ": " + point.reason()));
            boolean isEnd = series.boundaries().stream()
                    .anyMatch(each -> List.of(each.meets(), each.breaks()).contains(point.value()));
            cells.add(isEnd ? side.withMark() : side);
            rows.add(cells);
        }
        return new Block.Table(columns, rows);
    }

    private static List<Block> notes(SearchWords words) {
        RunRecord run = words.run();
        List<String> notes = new ArrayList<>();
        if (!MeasureOrder.searched(words.run()).isEmpty()) {
            notes.add("Means with " + Quantities.percent(run.search().confidence())
                    + " confidence intervals. The verdicts use wider intervals, to correct for repeated"
                    + " testing, and at most "
                    + Quantities.count((long) run.search().maxTrials()) + " trials.");
        }
        if (words.needsAllTrials()) {
            notes.add(
                    "A check or an equality is met if it held in all trials of a point; more trials may find rarer failures.");
        }
        notes.addAll(Means.notes(
                run,
                run.variants().stream()
                        .flatMap(variant -> MeasureOrder.searched(words.run()).stream()
                                .flatMap(measure -> Variants.summary(variant, measure.name()).stream()))
                        .toList()));
        return notes.stream().<Block>map(Block.Note::new).toList();
    }
}
