package dev.drydock.report.sweep;

import static j2html.TagCreator.button;
import static j2html.TagCreator.div;
import static j2html.TagCreator.each;
import static j2html.TagCreator.h2;
import static j2html.TagCreator.iff;
import static j2html.TagCreator.label;
import static j2html.TagCreator.option;
import static j2html.TagCreator.p;
import static j2html.TagCreator.rawHtml;
import static j2html.TagCreator.section;
import static j2html.TagCreator.select;
import static j2html.TagCreator.text;

import dev.drydock.protocol.text.CountText;
import dev.drydock.record.Measure;
import dev.drydock.record.RunRecord;
import dev.drydock.report.figure.PaperFigure;
import dev.drydock.report.page.PageFrame;
import dev.drydock.report.text.JsonMap;
import dev.drydock.report.text.JsonText;
import dev.drydock.report.wording.LineBreaks;
import dev.drydock.verdict.MeasureOrder;
import dev.drydock.verdict.SweptAxis;
import dev.drydock.verdict.Variants;
import j2html.tags.DomContent;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Section with the figures of a sweep. It shows the first; {@code sweep.js} shows and saves the others. */
public final class SweepSection {
    /** Id of the element that holds {@link #json}. */
    public static final String DATA = "sweep-data";

    /** Characters of all figures together, after which no further measure is drawn. */
    private static final int MOST_CHARACTERS = 4_000_000;

    private final Map<Measure, List<Drawn>> figures = new LinkedHashMap<>();
    private int leftOut;

    private record Drawn(String view, String file, String svg, String caption) {}

    private SweepSection() {}

    /** Returns the section of a run, including its variants without a trial; empty if it has no figure. */
    public static Optional<SweepSection> of(RunRecord whole) {
        if (SweptAxis.of(whole).isEmpty()) {
            return Optional.empty();
        }
        RunRecord run = Variants.begun(whole);
        SweepFigures all = new SweepFigures(whole);
        SweepSection section = new SweepSection();
        long characters = 0;
        for (Measure measure : Stream.of(
                        MeasureOrder.inFiles(run), MeasureOrder.acrossVariants(run), Variants.measures(run))
                .flatMap(List::stream)
                .distinct()
                .toList()) {
            if (characters > MOST_CHARACTERS) {
                section.leftOut++;
                continue;
            }
            for (SweepFigures.Figure figure : all.of(measure)) {
                PaperFigure paper = figure.paper();
                Drawn drawn = new Drawn(
                        figure.view(),
                        paper.name() + ".svg",
                        paper.picture().svg(),
                        LineBreaks.unbroken(paper.caption()));
                section.figures
                        .computeIfAbsent(measure, some -> new ArrayList<>())
                        .add(drawn);
                characters += drawn.svg().length();
            }
        }
        return section.figures.isEmpty() ? Optional.empty() : Optional.of(section);
    }

    /** Returns the figures of each measure, as JSON that is safe inside a script element. */
    public String json() {
        return JsonText.inScript(figures.values().stream()
                .map(some -> some.stream()
                        .map(figure -> JsonMap.of(
                                "view",
                                figure.view(),
                                "file",
                                figure.file(),
                                "svg",
                                figure.svg(),
                                "caption",
                                figure.caption()))
                        .toList())
                .toList());
    }

    /** Returns the section with its heading. */
    public DomContent html() {
        List<Measure> measures = List.copyOf(figures.keySet());
        return section(
                h2("Curves"),
                div(
                                label(
                                        text("Measure "),
                                        select(each(measures, measure -> option(measure.title())))
                                                .withId("sweep-measure")),
                                label(text("Show "), select().withId("sweep-view")),
                                button("Save as SVG").withType("button").withId("sweep-save"))
                        .withClass("controls needs-script"),
                div(rawHtml(figures.get(measures.getFirst()).getFirst().svg()))
                        .withId("sweep")
                        .withClass("drawing")
                        .attr("tabindex", "0"),
                p(figures.get(measures.getFirst()).getFirst().caption())
                        .withId("sweep-caption")
                        .withClass("note"),
                iff(
                        leftOut > 0,
                        PageFrame.note("To keep this page small, it omits the charts of "
                                + CountText.grouped(leftOut, "further measure")
                                + ". List one under `answer` to chart it; `measures.csv` has all the numbers.")));
    }
}
