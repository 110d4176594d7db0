package dev.drydock.report.failure;

import static j2html.TagCreator.div;
import static j2html.TagCreator.span;

import dev.drydock.record.Estimate;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.RunRecord;
import dev.drydock.report.wording.Failure;
import dev.drydock.report.wording.Means;
import dev.drydock.report.wording.Quantities;
import dev.drydock.report.wording.WrittenBound;
import dev.drydock.verdict.Bound;
import dev.drydock.verdict.Variants;
import j2html.tags.DomContent;
import j2html.tags.specialized.DivTag;
import j2html.tags.specialized.SpanTag;
import java.util.Locale;
import java.util.Optional;

/** Draws a measured mean with its interval beside the bound that it does not satisfy, on a scale from 0. */
final class BoundFigure {
    /** Share of the width to the right of the largest value, in percent. */
    private static final double MARGIN = 4;

    private BoundFigure() {}

    /** Draws the failure of an expectation; empty if it is not about a measure, or its mean is not what broke it. */
    static Optional<DomContent> of(RunRecord run, Failure failure) {
        return Bound.of(failure.what(), run.variants().get(failure.variant()))
                .flatMap(bound -> Variants.summary(
                                run.variants().get(failure.variant()),
                                bound.measure().name())
                        .filter(summary -> !bound.isMetBy(summary.mean().value()))
                        .map(summary -> figure(bound, summary)));
    }

    private static DomContent figure(Bound bound, MeasureSummary summary) {
        Estimate mean = summary.mean();
        boolean ranged = mean.samples() > 1;
        double low = ranged ? Math.max(0, mean.low()) : mean.value();
        double high = ranged ? mean.high() : mean.value();
        double full = Math.max(high, bound.value()) * 100 / (100 - MARGIN);
        double scale = full > 0 ? 100 / full : 0;
        String value = (summary.hasLowerBounds() ? Means.AT_LEAST : "")
                + Quantities.value(mean, bound.measure().unit());
        return div(
                        label(bound.value() * scale, "expected " + WrittenBound.words(bound))
                                .withClass("expected"),
                        div(
                                        at("allowed", allowedFrom(bound) * scale, allowed(bound, full) * scale),
                                        at("interval", low * scale, (high - low) * scale),
                                        at("mean", mean.value() * scale, 0),
                                        at("limit", bound.value() * scale, 0))
                                .withClass("track"),
                        label(mean.value() * scale, value).withClass("measured"))
                .withClass("bound")
                .attr("role", "img")
                .attr("aria-label", "Expected " + WrittenBound.words(bound) + ", measured " + value);
    }

    private static double allowedFrom(Bound bound) {
        return bound.comparison().sign().startsWith(">") ? bound.value() : 0;
    }

    /** Length of the part of the scale that satisfies the bound; 0 if it is a point. */
    private static double allowed(Bound bound, double full) {
        return bound.comparison().sign().startsWith("<")
                ? bound.value()
                : bound.comparison().sign().startsWith(">") ? full - bound.value() : 0;
    }

    private static SpanTag at(String name, double left, double width) {
        return span().withClass(name).withStyle(String.format(Locale.ROOT, "left:%.2f%%;width:%.2f%%", left, width));
    }

    /** A text at a position of the scale, which stays within the page. */
    private static DivTag label(double left, String text) {
        return div(
                left <= 50
                        ? span(text).withStyle(String.format(Locale.ROOT, "margin-left:%.2f%%", left))
                        : span(text)
                                .withStyle(String.format(
                                        Locale.ROOT, "margin-left:auto;margin-right:%.2f%%", 100 - left)));
    }
}
