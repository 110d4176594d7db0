package dev.drydock.report;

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

import dev.drydock.record.Estimate;
import dev.drydock.record.Measure;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantNames;
import dev.drydock.record.VariantRecord;
import dev.drydock.report.page.PageFrame;
import dev.drydock.report.sweep.SweepMeasures;
import dev.drydock.report.wording.Means;
import dev.drydock.report.wording.Quantities;
import dev.drydock.report.wording.ShownMeasures;
import dev.drydock.verdict.Stars;
import dev.drydock.verdict.Variants;
import j2html.tags.DomContent;
import j2html.tags.specialized.TdTag;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/** Section with the most important figures: tiles for one variant, a comparison table for several. */
final class KeyNumbersSection {
    private static final int MAX_TILES = 4;

    private KeyNumbersSection() {}

    static DomContent of(RunRecord run) {
        if (Variants.measures(run).isEmpty()) {
            return PageFrame.nothing();
        }
        return run.variants().size() == 1 ? tiles(run, run.variants().get(0)) : comparison(run);
    }

    private static DomContent tiles(RunRecord run, VariantRecord variant) {
        List<MeasureSummary> chosen = ShownMeasures.answers(run).stream()
                .map(measure -> Variants.summary(variant, measure.name()))
                .flatMap(Optional::stream)
                .limit(MAX_TILES)
                .toList();
        return section(each(chosen, summary -> tile(variant, summary)))
                .withClass("tiles")
                .attr("aria-label", "Key figures");
    }

    private static DomContent tile(VariantRecord variant, MeasureSummary summary) {
        Estimate mean = summary.mean();
        boolean one = mean.samples() < 2;
        return div(
                        p(summary.measure().title()).withClass("tile-name"),
                        p(Means.value(variant, summary)).withClass("tile-value"),
                        p(one ? "one trial" : Means.interval(summary)).withClass("tile-note"),
                        p(one ? "no interval" : intervalNote(mean)).withClass("tile-note"))
                .with(each(Means.reasons(variant, summary), note -> p(note).withClass("tile-note")))
                .withClass("tile")
                .withTitle(summary.measure().about());
    }

    private static String intervalNote(Estimate mean) {
        return Quantities.percent(mean.confidence()) + " confidence interval, "
                + Quantities.count((long) mean.samples()) + " trials";
    }

    private static DomContent comparison(RunRecord run) {
        List<Measure> measures = SweepMeasures.headlines(run);
        List<String> labels = VariantNames.labels(run);
        Map<Measure, OptionalInt> best = new LinkedHashMap<>();
        measures.forEach(measure -> best.put(measure, Stars.best(run, measure)));
        return section(
                h2(run.comparing() == null ? "Comparison" : "Key figures"),
                p("Means over the trials with " + Quantities.percent(Variants.confidence(run))
                                + " confidence intervals."
                                + (Variants.areRivals(run) ? " " + Means.STAR : ""))
                        .withClass("note"),
                div(table(
                                thead(tr(
                                        th("Variant").attr("scope", "col"),
                                        each(
                                                measures,
                                                measure -> th(measure.title())
                                                        .attr("scope", "col")
                                                        .withTitle(measure.about())))),
                                tbody(each(
                                        IntStream.range(0, labels.size())
                                                .boxed()
                                                .toList(),
                                        i -> tr(
                                                th(labels.get(i)).attr("scope", "row"),
                                                each(measures, measure -> cell(run, i, measure, best.get(measure))))))))
                        .withClass("scroll")
                        .attr("tabindex", "0"),
                each(Means.notesOfAll(run, measures), note -> p(note).withClass("note")));
    }

    private static TdTag cell(RunRecord run, int variant, Measure measure, OptionalInt best) {
        VariantRecord of = run.variants().get(variant);
        Optional<MeasureSummary> summary = Variants.summary(of, measure.name());
        if (summary.isEmpty()) {
            return td("–");
        }
        boolean isBest = best.isPresent() && best.getAsInt() == variant;
        return td(
                        span((isBest ? "★ " : "") + Means.value(of, summary.get())),
                        span(Means.interval(summary.get())).withClass("interval"))
                .withCondClass(isBest, "best");
    }
}
