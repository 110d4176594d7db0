package dev.drydock.report;

import static j2html.TagCreator.div;
import static j2html.TagCreator.each;
import static j2html.TagCreator.h2;
import static j2html.TagCreator.p;
import static j2html.TagCreator.section;

import dev.drydock.record.Block;
import dev.drydock.record.Estimate;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.report.page.PageFrame;
import dev.drydock.report.sweep.TableMeasures;
import dev.drydock.report.wording.Means;
import dev.drydock.report.wording.Quantities;
import dev.drydock.verdict.MeasureOrder;
import dev.drydock.verdict.Variants;
import j2html.tags.DomContent;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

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
        List<MeasureSummary> chosen = MeasureOrder.answers(run).stream()
                .map(measure -> Variants.summary(variant, measure.name()))
                .flatMap(Optional::stream)
                .limit(MAX_TILES)
                .toList();
        return each(
                section(each(chosen, summary -> tile(variant, summary)))
                        .withClass("tiles")
                        .attr("aria-label", "Key figures"),
                each(Means.notes(run, chosen), PageFrame::note));
    }

    private static DomContent tile(VariantRecord variant, MeasureSummary summary) {
        Estimate mean = summary.mean();
        boolean one = mean.samples() < 2;
        return div(
                        p(summary.measure().title()).withClass("tile-name"),
                        p(Means.value(variant, summary)).withClass("tile-value"),
                        p(one ? "one trial" : Means.interval(summary)).withClass("tile-note"),
                        p(one ? "no interval" : intervalNote(mean)).withClass("tile-note"))
                .withClass("tile")
                .withTitle(summary.measure().about());
    }

    private static String intervalNote(Estimate mean) {
        return Quantities.percent(mean.confidence()) + " CI, " + Quantities.count((long) mean.samples()) + " trials";
    }

    private static DomContent comparison(RunRecord run) {
        TableMeasures measures = TableMeasures.of(run);
        List<Block> blocks = new ArrayList<>();
        if (!measures.shown().isEmpty()) {
            blocks.add(MeasureTables.ofVariants(run, measures.shown(), 0, Integer.MAX_VALUE));
            blocks.addAll(MeasureTables.notes(run, measures.shown()));
        }
        blocks.addAll(measures.note());
        return section(
                h2(run.comparing() == null ? "Comparison" : "Key figures"),
                Sections.html(run).of(blocks));
    }
}
