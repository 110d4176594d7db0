package dev.drydock.report.theory;

import static j2html.TagCreator.code;
import static j2html.TagCreator.each;
import static j2html.TagCreator.h2;
import static j2html.TagCreator.p;
import static j2html.TagCreator.section;
import static j2html.TagCreator.span;
import static j2html.TagCreator.strong;
import static j2html.TagCreator.td;
import static j2html.TagCreator.th;
import static j2html.TagCreator.tr;

import dev.drydock.record.RunRecord;
import dev.drydock.report.page.PageFrame;
import dev.drydock.report.wording.Quantities;
import j2html.tags.DomContent;
import j2html.tags.specialized.TrTag;
import java.util.ArrayList;
import java.util.List;

/** Section that compares simulated measures with exact values, for scenarios that queueing theory can solve. */
public final class TheorySection {
    private TheorySection() {}

    public static DomContent of(RunRecord run) {
        List<Theories.Line> lines = Theories.lines(run);
        if (lines.isEmpty()) {
            return PageFrame.nothing();
        }
        boolean several = lines.stream().anyMatch(line -> !line.variant().isEmpty());
        List<String> heading = new ArrayList<>(List.of("Measure", "Simulated", "Exact", "z", "Model"));
        if (several) {
            heading.add(0, "Variant");
        }
        return section(
                h2("Theory"),
                p("This queue has an exact solution. z: how far the simulated mean lies above it, in standard"
                                + " errors; between -2 and 2 in nineteen of twenty cases.")
                        .withClass("note"),
                each(Theories.notes(run), note -> p(note).withClass("note")),
                PageFrame.table(
                        heading, lines.stream().map(line -> row(line, several)).toList()));
    }

    private static TrTag row(Theories.Line line, boolean several) {
        TrTag row = tr();
        if (several) {
            row.with(td(line.variant()));
        }
        return row.with(
                th(span(line.measure().title()), code(line.measure().name())).attr("scope", "row"),
                td(Quantities.value(line.simulated(), line.measure().unit())),
                td(line.exact()),
                td(line.known().contradicts() ? strong("! " + line.z()) : span(line.z())),
                td(line.known().model()).withTitle(line.known().source()));
    }
}
