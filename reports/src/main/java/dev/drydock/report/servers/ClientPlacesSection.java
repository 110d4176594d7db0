package dev.drydock.report.servers;

import static j2html.TagCreator.details;
import static j2html.TagCreator.div;
import static j2html.TagCreator.each;
import static j2html.TagCreator.h2;
import static j2html.TagCreator.p;
import static j2html.TagCreator.rawHtml;
import static j2html.TagCreator.section;

import dev.drydock.record.Block;
import dev.drydock.record.Cell;
import dev.drydock.record.Column;
import dev.drydock.record.Measure;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.Measures;
import dev.drydock.record.PlaceMeasures;
import dev.drydock.record.RunRecord;
import dev.drydock.record.Section;
import dev.drydock.record.VariantNames;
import dev.drydock.record.VariantRecord;
import dev.drydock.report.block.BlockHtml;
import dev.drydock.report.block.PageSection;
import dev.drydock.report.wording.Means;
import dev.drydock.report.wording.Words;
import dev.drydock.verdict.Harmless;
import dev.drydock.verdict.MeasureOrder;
import dev.drydock.verdict.Variants;
import j2html.TagCreator;
import j2html.tags.DomContent;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The latency of a group's operations by the place of their clients, with the share that it leaves out. */
public final class ClientPlacesSection implements PageSection {
    private static final int BEFORE_TABLES = 140;

    static final int MAX_VARIANTS = 24;
    private static final String USUAL = "all.mean";

    @Override
    public String name() {
        return "places";
    }

    @Override
    public String title() {
        return "Latency by place";
    }

    @Override
    public int rankOnPage(RunRecord run) {
        return Harmless.isCalm(run) ? BEFORE_TABLES : rank();
    }

    @Override
    public List<Block> blocks(RunRecord run) {
        List<String> places = places(run);
        if (places.isEmpty()) {
            return List.of();
        }
        List<Block> blocks = new ArrayList<>(run.variants().size() == 1 ? List.of() : sideBySide(run, places));
        blocks.addAll(ByVariant.of(run, variant -> table(variant, places)));
        blocks.add(new Block.Note("Latencies count only successful operations, and are means over all trials."
                + " Their confidence intervals are in measures.csv, under names such as "
                + Words.code(PlaceMeasures.name(places.getFirst(), USUAL)) + "."));
        return blocks;
    }

    static List<String> places(RunRecord run) {
        return Variants.measures(run).stream()
                .flatMap(measure -> PlaceMeasures.placeOf(measure.name()).stream())
                .distinct()
                .sorted()
                .toList();
    }

    /** Returns the name of the latency that a run is about, without a place. */
    static String shown(RunRecord run) {
        return MeasureOrder.asked(run).stream()
                .map(Measure::name)
                .map(PlaceMeasures::plainName)
                .filter(name -> PlaceMeasures.plainNames().contains(name) && !name.startsWith("lost."))
                .findFirst()
                .orElse(USUAL);
    }

    /** Returns the section of a page: the figures, and below them the tables, which are folded. */
    @Override
    public DomContent html(RunRecord run, Section tables, BlockHtml html) {
        return section(
                h2(tables.title()),
                each(
                        PlaceFigures.of(run),
                        figure -> each(
                                div(rawHtml(figure.picture().svg()))
                                        .withClass("drawing")
                                        .attr("tabindex", "0"),
                                p(figure.caption()).withClass("note"))),
                details(TagCreator.summary("Tables"), html.of(tables.blocks())));
    }

    /** Returns a row for each variant and a column for each place, with the latency that the run is about. */
    private static List<Block> sideBySide(RunRecord run, List<String> places) {
        Measure measure = Measures.named(shown(run)).orElseThrow();
        List<Column> columns = new ArrayList<>(List.of(Column.text("variant")));
        places.forEach(place -> columns.add(Column.numberOf(place)));
        List<String> labels = VariantNames.labels(run);
        List<List<Cell>> rows = new ArrayList<>();
        for (int i = 0; i < Math.min(MAX_VARIANTS, labels.size()); i++) {
            VariantRecord variant = run.variants().get(i);
            List<Cell> row = new ArrayList<>(List.of(Cell.of(labels.get(i))));
            places.forEach(place -> row.add(withLosses(variant, place, measure)));
            rows.add(row);
        }
        String some = rows.size() < labels.size()
                ? ", in the first " + rows.size() + " of " + labels.size() + " variants"
                : "";
        return List.of(new Block.Sentence(measure.title() + some + ":"), new Block.Table(columns, rows));
    }

    private static Cell withLosses(VariantRecord variant, String place, Measure latency) {
        Cell cell = cell(variant, place, latency.name());
        return summary(variant, place, latency.traits().leavesOut())
                .filter(lost -> lost.max() > 0)
                .map(lost -> cell.shownAs((cell.value().isPresent() ? cell.text() + ", " : "")
                                + Means.value(variant, lost) + " given up")
                        .withMark())
                .orElse(cell);
    }

    /** Returns all figures of a variant. All operations together have a row only if some are neither reads nor writes. */
    private static List<Block> table(VariantRecord variant, List<String> places) {
        boolean others = Variants.summary(variant, "lost.cas").isPresent();
        List<List<Cell>> rows = new ArrayList<>();
        for (String kind : others ? List.of("read", "write", "all") : List.of("read", "write")) {
            for (String place : places) {
                summary(variant, place, PlaceMeasures.lostOf(kind)).ifPresent(lost -> {
                    List<Cell> row = new ArrayList<>(List.of(Cell.of(kind + " from " + place)));
                    PlaceMeasures.FIGURES.forEach(figure -> row.add(cell(variant, place, kind + "." + figure)));
                    row.add(lost.max() > 0 ? cell(variant, lost).withMark() : cell(variant, lost));
                    rows.add(row);
                });
            }
        }
        List<Column> columns = new ArrayList<>(List.of(Column.text("operations")));
        for (String figure : PlaceMeasures.FIGURES) {
            Column column = Column.numberOf(figure.replace("p999", "p99.9"));
            columns.add(figure.equals("p90") || figure.equals("p999") ? column.ifItFits() : column);
        }
        columns.add(Column.number("given up"));
        return rows.isEmpty() ? List.of() : List.of(new Block.Table(columns, rows));
    }

    private static Cell cell(VariantRecord variant, String place, String plainName) {
        return summary(variant, place, plainName)
                .map(summary -> cell(variant, summary))
                .orElse(Cell.of("–"));
    }

    private static Cell cell(VariantRecord variant, MeasureSummary summary) {
        return Cell.of(summary.mean().value(), summary.measure().unit()).shownAs(Means.value(variant, summary));
    }

    private static Optional<MeasureSummary> summary(VariantRecord variant, String place, String plainName) {
        return Variants.summary(variant, PlaceMeasures.name(place, plainName));
    }
}
