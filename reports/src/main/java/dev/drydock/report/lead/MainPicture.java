package dev.drydock.report.lead;

import static j2html.TagCreator.div;
import static j2html.TagCreator.each;
import static j2html.TagCreator.figcaption;
import static j2html.TagCreator.figure;
import static j2html.TagCreator.rawHtml;

import dev.drydock.record.LiveComparison;
import dev.drydock.record.Measure;
import dev.drydock.record.RunRecord;
import dev.drydock.record.Traits;
import dev.drydock.record.VariantRecord;
import dev.drydock.report.answer.Answer;
import dev.drydock.report.comparison.Contest;
import dev.drydock.report.curves.DistributionFigure;
import dev.drydock.report.curves.LatencyFigure;
import dev.drydock.report.figure.Chart;
import dev.drydock.report.figure.LineChart;
import dev.drydock.report.figure.PaperFigure;
import dev.drydock.report.figure.Picture;
import dev.drydock.report.live.LiveFigure;
import dev.drydock.report.page.PageFrame;
import dev.drydock.report.sweep.SweepFigures;
import dev.drydock.report.wording.LineBreaks;
import dev.drydock.report.wording.Places;
import dev.drydock.report.wording.PortableRun;
import dev.drydock.verdict.LoadCurves;
import dev.drydock.verdict.MeasureOrder;
import dev.drydock.verdict.SweptAxis;
import dev.drydock.verdict.Variants;
import j2html.tags.DomContent;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The one picture that shows the answer of a run. It is finished SVG, laid out once for wide and once for narrow pages. */
public final class MainPicture {
    /** Widths in millimetres: of all charts together on a wide page, and of each on a narrow one. */
    private static final double WIDE = 210;

    private static final double NARROW = 80;

    private MainPicture() {}

    /** Returns the styles that the picture needs. They use the page's {@code --card}, {@code --ink} and {@code --line}. */
    public static String styles() {
        return PageFrame.resource(MainPicture.class, "lead.css");
    }

    /**
     * Returns the picture of a run, which may still be going on, as HTML; empty if no trial has finished.
     *
     * @param before a run to draw faintly below it, if its picture has the same axes
     * @param first the variant whose chart is on top on a narrow page, where only one is in view
     */
    public static String html(RunRecord recorded, Optional<RunRecord> before, Predicate<VariantRecord> first) {
        RunRecord run = Places.in(PortableRun.of(recorded));
        // A bound that an edit breaks must not change the subject.
        Optional<Measure> measure = before.flatMap(
                        any -> MeasureOrder.stated(Variants.begun(run)).stream().findFirst())
                .or(() -> Answer.subject(run));
        return chosen(run, measure)
                .map(now -> before.flatMap(old -> chosen(Places.in(PortableRun.of(old)), measure))
                        .map(now::over)
                        .orElse(now))
                .map(panels -> html(panels, first).render())
                .orElse("");
    }

    /** Returns the picture for a report. A live run that asks for a latency is shown beside its simulation. */
    public static DomContent of(RunRecord run, Optional<LiveComparison> beside) {
        Optional<Measure> measure = Answer.subject(run);
        return beside.filter(live -> live.variants().size() == 1
                        && measure.filter(MainPicture::isLatency).isPresent())
                .flatMap(live -> LiveFigure.of(run, live))
                .map(figure -> Panels.of(run, figure))
                .or(() -> chosen(run, measure))
                .map(panels -> html(panels, any -> false))
                .orElse(PageFrame.nothing());
    }

    /**
     * Returns the first that applies: a ranking, the curve of a sweep, a timeline, a distribution, the variants' means.
     * Variants without a trial count, so that a run keeps its kind of picture while it goes on.
     *
     * @param asked empty if the run is only about checks
     */
    private static Optional<Panels> chosen(RunRecord whole, Optional<Measure> asked) {
        RunRecord run = Variants.begun(whole);
        if (Variants.trialsDone(run) == 0) {
            return Optional.empty();
        }
        int variants = whole.variants().size();
        Optional<Measure> measure =
                asked.or(() -> MeasureOrder.answers(run).stream().findFirst());
        Optional<MeanBars> bars = measure.map(some -> new MeanBars(run, some));
        return bars.filter(any -> run.comparing() != null
                        && (Contest.of(run).size() == 1 || SweptAxis.main(whole).isEmpty()))
                .flatMap(MeanBars::ranked)
                .or(() -> measure.flatMap(some -> curve(whole, some)))
                .or(() -> variants <= Panels.MOST ? Timelines.of(run, asked) : Optional.empty())
                .or(() -> measure.filter(any -> variants <= Panels.MOST + 1).flatMap(some -> distribution(run, some)))
                .or(() -> bars.filter(any -> variants > 1).flatMap(MeanBars::inOrder))
                .or(() -> Timelines.of(run, Optional.empty()))
                .or(() -> bars.flatMap(MeanBars::inOrder));
    }

    /** Returns true if a scenario marks one variant as failing and one as the cure. */
    public static boolean isIncident(RunRecord run) {
        return Stream.of("(failing)", "(cure)")
                .allMatch(mark -> run.variants().stream()
                        .flatMap(variant -> variant.settings().values().stream())
                        .anyMatch(name -> name.endsWith(mark)));
    }

    private static Optional<Panels> curve(RunRecord run, Measure measure) {
        return SweptAxis.main(run)
                .filter(any -> !isIncident(run))
                .map(any -> new SweepFigures(run))
                .flatMap(figures -> LoadCurves.inQuestion(run).isPresent()
                        ? figures.ofLoad()
                        : figures.of(measure).stream().findFirst().map(SweepFigures.Figure::paper))
                .map(figure -> Panels.of(run, figure));
    }

    private static Optional<Panels> distribution(RunRecord run, Measure measure) {
        return (isLatency(measure) ? new LatencyFigure(run).of(measure) : DistributionFigure.of(run, measure.name()))
                .map(figure -> Panels.of(run, figure));
    }

    private static boolean isLatency(Measure measure) {
        return measure.is(Traits.Kind.LATENCY);
    }

    private static DomContent html(Panels panels, Predicate<VariantRecord> first) {
        return figure(
                        drawing(panels, "wide", WIDE, WIDE / panels.charts().size()),
                        drawing(panels.startingWith(first), "narrow", NARROW, NARROW),
                        figcaption(LineBreaks.unbroken(
                                        panels.title() + ". " + panels.details().strip()))
                                .withClass("note"))
                .withClass("lead");
    }

    private static DomContent drawing(Panels panels, String layout, double whole, double millimetres) {
        List<Chart> charts = panels.charts();
        List<Picture> pictures = charts.size() == 1
                ? List.of(new PaperFigure("", panels.title(), "", charts.getFirst(), whole).picture())
                : LineChart.sharingLegend(
                        panels.title(),
                        charts.stream().map(LineChart.class::cast).toList(),
                        whole,
                        millimetres);
        return div(each(pictures, picture -> rawHtml(picture.svg()))).withClasses("drawing", layout);
    }
}
