package dev.drydock.report;

import static j2html.TagCreator.dd;
import static j2html.TagCreator.details;
import static j2html.TagCreator.div;
import static j2html.TagCreator.dl;
import static j2html.TagCreator.dt;
import static j2html.TagCreator.each;
import static j2html.TagCreator.h2;
import static j2html.TagCreator.section;
import static j2html.TagCreator.summary;
import static j2html.TagCreator.table;

import dev.drydock.record.Block;
import dev.drydock.record.Cell;
import dev.drydock.record.Column;
import dev.drydock.record.Measure;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.Measures;
import dev.drydock.record.PlaceMeasures;
import dev.drydock.record.RunRecord;
import dev.drydock.record.ShardMeasures;
import dev.drydock.record.Traits;
import dev.drydock.record.VariantRecord;
import dev.drydock.report.block.BlockHtml;
import dev.drydock.report.figure.Labels;
import dev.drydock.report.page.PageFrame;
import dev.drydock.report.wording.Detailed;
import dev.drydock.report.wording.Means;
import dev.drydock.verdict.Overload;
import dev.drydock.verdict.Variants;
import j2html.tags.DomContent;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Section with every measure of every variant. */
final class MeasureSection {
    private MeasureSection() {}

    static DomContent of(RunRecord run) {
        if (Variants.measures(run).isEmpty()) {
            return PageFrame.nothing();
        }
        List<String> labels = new Labels(run).variants();
        boolean swept = labels.size() > 1;
        return section(
                h2("Measures"),
                PageFrame.note("Each trial yields one value; the table summarizes all trials. The names in grey"
                        + " are those used in `expect` and `run.json`."),
                each(Means.notes(run, all(run)), PageFrame::note),
                meanings(run),
                PageFrame.note(Detailed.note(run)),
                each(Detailed.of(run), i -> {
                    DomContent table = measures(run.variants().get(i), run);
                    return swept ? details(summary(labels.get(i)), table) : table;
                }));
    }

    private static DomContent meanings(RunRecord run) {
        Set<String> shown =
                all(run).stream().map(summary -> summary.measure().name()).collect(Collectors.toSet());
        List<Measure> explained = Variants.measures(run).stream()
                .filter(measure -> shown.contains(measure.name()))
                .filter(MeasureSection::isExplained)
                .toList();
        return details(
                summary("What the measures mean"),
                dl(each(explained, measure -> div(dt(measure.title()), dd(measure.about()))))
                        .withClass("meanings"));
    }

    /** Returns false if the title of a measure says everything. */
    private static boolean isExplained(Measure measure) {
        return ShardMeasures.ofMachine(measure.name()).isEmpty()
                && !measure.is(Traits.Kind.LATENCY)
                && !measure.is(Traits.Kind.MESSAGES);
    }

    private static List<MeasureSummary> all(RunRecord run) {
        return run.variants().stream().flatMap(MeasureSection::listed).toList();
    }

    /** The measures of places have a section of their own. */
    private static Stream<MeasureSummary> listed(VariantRecord variant) {
        List<String> aliases = Variants.aliases(variant);
        return variant.summary().stream()
                .filter(summary -> !aliases.contains(summary.measure().name()))
                .filter(summary ->
                        PlaceMeasures.placeOf(summary.measure().name()).isEmpty());
    }

    private static DomContent measures(VariantRecord variant, RunRecord run) {
        List<Column> columns = new ArrayList<>(MeasureTables.columns(run, "measure"));
        columns.add(Column.number("trials"));
        List<List<Cell>> rows = new ArrayList<>();
        String group = "";
        for (MeasureSummary summary : listed(variant).toList()) {
            boolean ofGroup = summary.measure().name().equals(Measures.OVERLOADED) && Overload.isOfGroup(variant);
            String next = ofGroup ? "Steady state" : summary.measure().heading();
            if (!next.equals(group)) {
                group = next;
                List<Cell> heading = new ArrayList<>(Collections.nCopies(columns.size(), Cell.of("")));
                heading.set(0, Cell.of(group).withMark());
                rows.add(heading);
            }
            List<Cell> row = new ArrayList<>(MeasureTables.row(variant, summary));
            row.add(Cell.of(Means.trials(variant, summary)));
            rows.add(row);
        }
        return div(new BlockHtml().of(List.of(new Block.Table(columns, rows)))).withClass("measures");
    }
}
