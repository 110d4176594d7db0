package dev.drydock.report.course;

import dev.drydock.record.Estimate;
import dev.drydock.record.FaultBand;
import dev.drydock.record.FigureOptions;
import dev.drydock.record.Measure;
import dev.drydock.record.Measures;
import dev.drydock.record.RunRecord;
import dev.drydock.record.SeriesPoint;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.report.chart.Lanes;
import dev.drydock.report.chart.Refusals;
import dev.drydock.report.figure.Labels;
import dev.drydock.report.figure.Line;
import dev.drydock.report.figure.LineChart;
import dev.drydock.report.figure.LineChart.Plot;
import dev.drydock.report.figure.Look;
import dev.drydock.report.figure.PaperFigure;
import dev.drydock.report.figure.Scale;
import dev.drydock.report.figure.Value;
import dev.drydock.report.wording.Quantities;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntToLongFunction;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/**
 * Figure of one trial over time: the states of the nodes, and below them rates and latencies seen by clients, with
 * faults in the background.
 */
public final class CourseFigure {
    /** Number of faults that a caption names. */
    private static final int MOST_FAULTS = 5;

    /** The bar of a state. Bars of a similar grey differ in thickness. */
    private record Bar(Lanes.State state, String name, String colour, double thickness) {}

    private static final List<Bar> BARS = List.of(
            new Bar(Lanes.State.UP, "Up", "#c5d6b8", 6),
            new Bar(Lanes.State.LEARNER, "Learner", Look.SKY, 3),
            new Bar(Lanes.State.FOLLOWER, "Follower", "#c9d3dc", 8),
            new Bar(Lanes.State.PRE_CANDIDATE, "Pre-candidate", "#f0e442", 13),
            new Bar(Lanes.State.CANDIDATE, "Candidate", Look.ORANGE, 10),
            new Bar(Lanes.State.LEADER, "Leader", Look.GREEN, 13),
            new Bar(Lanes.State.PAUSED, "Paused", Look.PURPLE, 6),
            new Bar(Lanes.State.STALE, "Dead, but listed", Look.VERMILION, 8),
            new Bar(Lanes.State.UNLISTED, "Up, but not listed", Look.BLUE, 3));

    private final TrialRecord trial;
    private final Labels labels;
    private final Scale time;

    private CourseFigure(RunRecord run, TrialRecord trial) {
        this.trial = trial;
        this.labels = new Labels(run);
        this.time = Scale.upTo(labels.axis(FigureOptions.TIME, "Time"), Measure.Unit.NANOSECONDS, (double)
                Math.max(1, trial.simulatedNanos()));
    }

    /** Returns the figure of a trial of a variant. */
    public static PaperFigure of(String name, RunRecord run, VariantRecord variant, TrialRecord trial) {
        CourseFigure figure = new CourseFigure(run, trial);
        List<Plot> plots = new ArrayList<>();
        Plot lanes = lanes(Lanes.of(trial));
        if (trial.series().isEmpty() || !lanes.lines().isEmpty()) {
            plots.add(lanes);
        }
        if (!trial.series().isEmpty()) {
            plots.add(figure.rates());
            plots.add(figure.latencies());
        }
        return figure.labels.figure(
                name,
                "Trial " + trial.number() + " over time",
                figure.labels.with(variant.settings()) + faults(trial, "Faults: ") + "Seed " + run.seed() + ", Drydock "
                        + run.version() + ".",
                new LineChart(figure.time, plots, spans(trial)));
    }

    /** Returns the stretches of a trial in which there was a fault. */
    public static List<Estimate> spans(TrialRecord trial) {
        return trial.faults().stream()
                .filter(fault -> !fault.isOfOperator())
                .map(fault -> span(fault.fromNanos(), fault.untilNanos()))
                .toList();
    }

    /** Names the faults of a trial after a heading, with a space at the end; empty if there were none. */
    public static String faults(TrialRecord trial, String heading) {
        List<FaultBand> faults =
                trial.faults().stream().filter(fault -> !fault.isOfOperator()).toList();
        return faults.isEmpty()
                ? ""
                : faults.stream()
                        .limit(MOST_FAULTS)
                        .map(fault -> fault.what() + " at " + Quantities.time((double) fault.fromNanos()))
                        .collect(Collectors.joining(
                                "; ",
                                heading,
                                faults.size() > MOST_FAULTS ? "; " + (faults.size() - MOST_FAULTS) + " more. " : ". "));
    }

    private static Estimate span(long from, long until) {
        return new Estimate((double) from, (double) from, (double) until, 1, 0);
    }

    /** Returns the states of nodes, with a row for each node. */
    public static Plot lanes(List<Lanes.Lane> lanes) {
        List<Line> lines = new ArrayList<>();
        for (Bar bar : BARS) {
            List<Line.Point> points = new ArrayList<>();
            for (int row = 0; row < lanes.size(); row++) {
                Value place = new Value(Optional.of(Value.exact(row)), List.of());
                lanes.get(row).segments().stream()
                        .filter(segment -> segment.state() == bar.state)
                        .forEach(segment -> points.add(
                                new Line.Point(Optional.of(span(segment.fromNanos(), segment.untilNanos())), place)));
            }
            if (!points.isEmpty()) {
                lines.add(new Line(bar.name, Line.Style.BARS, Look.plain(bar.colour, "", bar.thickness), points));
            }
        }
        List<String> names = lanes.stream().map(Lanes.Lane::node).toList();
        return new Plot("", Scale.rows(names.isEmpty() ? List.of("") : names), lines);
    }

    private Plot rates() {
        List<SeriesPoint> series = trial.series();
        List<Long> refused = Refusals.of(trial);
        List<Line> lines = new ArrayList<>();
        lines.add(steps("Successful", Look.BLUE, "", i -> series.get(i).ok()));
        lines.add(steps("Failed", Look.VERMILION, "5 2", i -> series.get(i).failed() - refused.get(i)));
        lines.add(steps("Unknown", Look.PURPLE, "1.5 1.5", i -> series.get(i).unknown()));
        lines.add(steps("Refused CAS", Look.GREY, "6 2 1.5 2", refused::get));
        lines.subList(1, lines.size())
                .removeIf(line -> Line.heights(List.of(line), time).stream().allMatch(rate -> rate.value() == 0));
        List<Estimate> rates = new ArrayList<>(Line.heights(lines, time));
        rates.add(Value.exact(0));
        String what = trial.measures().containsKey(Measures.ARRIVALS) ? "Requests" : "Operations";
        return new Plot(
                "", Scale.measured(labels.axis(FigureOptions.RATE, what), Measure.Unit.PER_SECOND, rates), lines);
    }

    private Line steps(String name, String colour, String dashes, IntToLongFunction count) {
        List<Line.Point> points = new ArrayList<>();
        for (int i = 0; i < trial.series().size(); i++) {
            double from = (double) trial.series().get(i).fromNanos();
            double rate = count.applyAsLong(i) * 1e9 / interval();
            points.add(Line.Point.at(from, rate));
            points.add(Line.Point.at(Math.min((double) trial.simulatedNanos(), from + interval()), rate));
        }
        return new Line(name, Line.Style.CURVE, Look.plain(colour, dashes, 1.3), points);
    }

    private Plot latencies() {
        List<Line> lines = List.of(
                latency("Maximum", Look.plain(Look.GREY, "", 0.7), SeriesPoint::maxNanos),
                latency("p99", Look.plain(Look.BLUE, "4 1.5", 1.3), SeriesPoint::p99Nanos),
                latency("Median", Look.plain(Look.SKY, "", 1.5), SeriesPoint::p50Nanos));
        FigureOptions.Axis axis = labels.axis(FigureOptions.LATENCY, "Latency");
        return new Plot("", Scale.distributed(axis, Measure.Unit.NANOSECONDS, Line.heights(lines, time)), lines);
    }

    private Line latency(String name, Look look, ToDoubleFunction<SeriesPoint> value) {
        return new Line(
                name,
                Line.Style.CURVE,
                look,
                trial.series().stream()
                        .map(point -> Line.Point.at(
                                Math.min((double) trial.simulatedNanos(), point.fromNanos() + interval() / 2),
                                point.ok() > 0 ? value.applyAsDouble(point) : Double.NaN))
                        .toList());
    }

    private double interval() {
        return (double) Math.max(
                1,
                trial.series().size() < 2
                        ? trial.simulatedNanos()
                        : trial.series().get(1).fromNanos()
                                - trial.series().get(0).fromNanos());
    }
}
