package dev.drydock.report.matrix;

import static j2html.TagCreator.div;
import static j2html.TagCreator.each;
import static j2html.TagCreator.h2;
import static j2html.TagCreator.p;
import static j2html.TagCreator.section;
import static j2html.TagCreator.span;
import static j2html.TagCreator.table;
import static j2html.TagCreator.tbody;
import static j2html.TagCreator.td;
import static j2html.TagCreator.th;
import static j2html.TagCreator.thead;
import static j2html.TagCreator.tr;

import dev.drydock.record.Measure;
import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.report.page.PageFrame;
import dev.drydock.report.sweep.SweepMeasures;
import dev.drydock.report.wording.Means;
import dev.drydock.report.wording.Quantities;
import dev.drydock.report.wording.RunOutcome;
import dev.drydock.verdict.Recovery;
import dev.drydock.verdict.Variants;
import j2html.tags.DomContent;
import j2html.tags.specialized.TdTag;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Section with tables of a run that sweeps two settings. */
public final class MatrixSection {
    private MatrixSection() {}

    public static DomContent of(RunRecord run) {
        Optional<Matrix> matrix = Matrix.of(run);
        if (matrix.isEmpty()) {
            return PageFrame.nothing();
        }
        return Recovery.appliesTo(run) ? liveness(run, matrix.get()) : measures(run, matrix.get());
    }

    private static DomContent liveness(RunRecord run, Matrix matrix) {
        return section(
                h2("Does the group recover?"),
                p("The fault is permanent. The group recovers if, in the last third of the time after it, clients"
                                + " reach at least half of their former rate and at most two leaders are elected. The time is the"
                                + " longest outage, as median and range over the trials.")
                        .withClass("note"),
                div(grid(
                                matrix,
                                variant ->
                                        verdict(Liveness.of(run, run.variants().get(variant)))))
                        .withClass("liveness"));
    }

    private static TdTag verdict(Liveness.Cell cell) {
        return td(span((cell.recovers() ? "✓ " : "✗ ") + cell.text()))
                .withClass(cell.recovers() ? "matrix good" : "matrix bad");
    }

    private static DomContent measures(RunRecord run, Matrix matrix) {
        List<Measure> measures = SweepMeasures.inMatrices(run);
        List<FailedCheck> failed = FailedCheck.of(run);
        return measures.isEmpty() && failed.isEmpty()
                ? PageFrame.nothing()
                : section(
                        h2("Side by side"),
                        each(
                                failed,
                                check -> div(
                                        p(check.title()).withClass("matrix-title"),
                                        grid(matrix, variant -> result(check.cell(run, variant))))),
                        p("Means over the trials with " + Quantities.percent(Variants.confidence(run)) + " intervals.")
                                .withClass("note"),
                        each(
                                measures,
                                measure -> div(
                                        p(measure.title())
                                                .withClass("matrix-title")
                                                .withTitle(measure.about()),
                                        grid(
                                                matrix,
                                                variant -> value(run.variants().get(variant), measure)))),
                        each(Means.notesOfAll(run, measures), note -> p(note).withClass("note")));
    }

    private static TdTag result(Optional<FailedCheck.Cell> result) {
        return result.map(cell -> td(RunOutcome.sign(cell.status()) + " " + cell.text())
                        .withClass(RunOutcome.styleClass(cell.status())))
                .orElseGet(() -> td("–"));
    }

    private static TdTag value(VariantRecord variant, Measure measure) {
        return Variants.summary(variant, measure.name())
                .map(summary -> td(
                        span(Means.value(variant, summary)),
                        span(Means.interval(summary)).withClass("interval")))
                .orElseGet(() -> td("–"));
    }

    private static DomContent grid(Matrix matrix, IntFunction<TdTag> cell) {
        return div(table(
                        thead(tr(
                                th(matrix.rowKey() + " \\ " + matrix.columnKey())
                                        .attr("scope", "col"),
                                each(matrix.columns(), name -> th(name).attr("scope", "col")))),
                        tbody(each(
                                IntStream.range(0, matrix.rows().size()).boxed().toList(),
                                row -> tr(
                                        th(matrix.rows().get(row)).attr("scope", "row"),
                                        each(matrix.cells().get(row), variant -> cell.apply(variant)))))))
                .withClass("scroll")
                .attr("tabindex", "0");
    }
}
