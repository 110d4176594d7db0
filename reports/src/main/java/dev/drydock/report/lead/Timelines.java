package dev.drydock.report.lead;

import dev.drydock.protocol.text.ListText;
import dev.drydock.record.Estimate;
import dev.drydock.record.FigureOptions;
import dev.drydock.record.Measure;
import dev.drydock.record.Measures;
import dev.drydock.record.ReplicaPoint;
import dev.drydock.record.RunRecord;
import dev.drydock.record.SeriesPoint;
import dev.drydock.record.Traits;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.report.chart.Lanes;
import dev.drydock.report.course.CourseFigure;
import dev.drydock.report.course.MeasureSources;
import dev.drydock.report.figure.Chart;
import dev.drydock.report.figure.Labels;
import dev.drydock.report.figure.Line;
import dev.drydock.report.figure.LineChart;
import dev.drydock.report.figure.LineChart.Plot;
import dev.drydock.report.figure.Look;
import dev.drydock.report.figure.Scale;
import dev.drydock.report.figure.Value;
import dev.drydock.report.wording.RunOutcome;
import dev.drydock.verdict.RunVerdict;
import dev.drydock.verdict.Variants;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.IntToDoubleFunction;
import java.util.stream.Stream;

/** What a measure counts, over the time of one trial of each variant, with the faults and on common axes. */
final class Timelines {
    /** Neighbouring intervals are averaged if there are more. */
    private static final int MOST_STEPS = 150;

    private static final int MOST_LANES = 7;

    /** First words of the measures, other than losses and periods, that show in the clients' results or the nodes' roles. */
    private static final List<String> OF_RESULTS =
            List.of("errors", "outage", "recovered", "recovery", "goodput", "throughput", "leaderless", "elections");

    /** The lines of one plot, before its axis is known. */
    private record Quantity(String title, Measure.Unit unit, List<Line> lines) {}

    private record Shown(VariantRecord variant, TrialRecord trial, List<Quantity> quantities) {}

    private Timelines() {}

    /**
     * Returns the timelines of the first few variants; empty if their trials do not record the measure over time.
     *
     * @param measure empty for the clients' results
     */
    static Optional<Panels> of(RunRecord run, Optional<Measure> measure) {
        Labels labels = new Labels(run);
        List<Shown> all = run.variants().stream()
                .limit(Panels.MOST)
                .flatMap(variant ->
                        trial(variant, measure)
                                .map(trial -> new Shown(variant, trial, quantities(run, trial, measure)))
                                .stream())
                .toList();
        long end = all.stream()
                .map(each -> Math.min(each.trial.simulatedNanos(), run.durationOf(each.variant)))
                .reduce(1L, Math::max);
        Scale time = Scale.upTo(labels.axis(FigureOptions.TIME, "Time"), Measure.Unit.NANOSECONDS, (double) end);
        List<Chart> charts = new ArrayList<>();
        for (Shown shown : all) {
            List<Plot> plots = new ArrayList<>();
            List<Lanes.Lane> lanes = Lanes.of(shown.trial).stream()
                    .filter(lane -> lane.segments().stream().anyMatch(segment -> segment.term() > 0))
                    .toList();
            if (measure.map(Timelines::isOfResults).orElse(true) && !lanes.isEmpty() && lanes.size() <= MOST_LANES) {
                plots.add(CourseFigure.lanes(lanes));
            }
            shown.quantities.forEach(each -> plots.add(new Plot("", axis(each, all, time), each.lines)));
            if (plots.isEmpty()) {
                return Optional.empty();
            }
            String name = labels.of(shown.variant.settings());
            plots.set(0, new Plot(name, plots.getFirst().y(), plots.getFirst().lines()));
            charts.add(new LineChart(time, plots, CourseFigure.spans(shown.trial)));
        }
        if (all.isEmpty()) {
            return Optional.empty();
        }
        Shown first = all.getFirst();
        String what = first.quantities.isEmpty() ? "Roles" : first.quantities.getFirst().title;
        Stream<String> numbers = all.stream().map(each -> "trial " + each.trial.number());
        String trials = ListText.of(numbers.distinct().toList(), "and");
        Stream<String> named = all.stream().map(each -> CourseFigure.faults(each.trial, ""));
        String heading = named.distinct().count() == 1 ? "Faults: " : "Faults in the first chart: ";
        String details = "From " + trials + ". " + CourseFigure.faults(first.trial, heading);
        return Optional.of(new Panels(
                what + " over time",
                details,
                charts,
                all.stream().map(Shown::variant).toList()));
    }

    /** Returns the first trial that failed a check, or else the first in which the measure is not 0, or else the first. */
    private static Optional<TrialRecord> trial(VariantRecord variant, Optional<Measure> measure) {
        String name = measure.map(Measure::name).orElse("");
        return variant.trials().stream()
                .sorted(Comparator.comparingInt(trial ->
                        RunVerdict.isBroken(trial) ? 0 : trial.measures().getOrDefault(name, 0.0) > 0 ? 1 : 2))
                .findFirst();
    }

    private static Scale axis(Quantity quantity, List<Shown> all, Scale time) {
        List<Estimate> values = new ArrayList<>(List.of(Value.exact(0)));
        all.stream()
                .flatMap(shown -> shown.quantities.stream())
                .filter(each -> each.title.equals(quantity.title))
                .forEach(each -> values.addAll(Line.heights(each.lines, time)));
        return Scale.measured(FigureOptions.Axis.FREE.orLabelled(quantity.title), quantity.unit, values);
    }

    private static boolean isOfResults(Measure measure) {
        return measure.owner().isEmpty()
                && (measure.is(Traits.Kind.PERIOD)
                        || measure.is(Traits.Kind.LOSS)
                        || OF_RESULTS.stream().anyMatch(name -> MeasureSources.isAbout(measure, name)));
    }

    private static List<Quantity> quantities(RunRecord run, TrialRecord trial, Optional<Measure> measure) {
        Optional<Quantity> own = measure.flatMap(some -> track(trial, some).or(() -> replicas(trial, some)));
        boolean errors =
                measure.filter(some -> some.name().equals(Measures.ERRORS)).isPresent();
        List<SeriesPoint> series = trial.series();
        if (own.isPresent()
                || series.size() < 2
                || !measure.map(Timelines::isOfResults).orElse(true)) {
            return own.stream().toList();
        }
        long interval = series.get(1).fromNanos() - series.get(0).fromNanos();
        IntToDoubleFunction good = perSecond(MeasureSources.answered(trial), interval);
        IntToDoubleFunction bad = perSecond(MeasureSources.failed(trial), interval);
        Line ok = line(errors ? "" : "Successful", Look.BLUE, "", steps(interval, series.size(), good));
        Line failed = line(
                errors ? "" : "Failed or unknown",
                Look.VERMILION,
                errors ? "" : "5 2",
                steps(interval, series.size(), bad));
        String things = Variants.noun(run) + "s";
        // A few errors would not show on the axis of the successes.
        return errors
                ? List.of(
                        new Quantity("Failed " + things, Measure.Unit.PER_SECOND, List.of(failed)),
                        new Quantity("Successful " + things, Measure.Unit.PER_SECOND, List.of(ok)))
                : List.of(new Quantity(RunOutcome.capital(things), Measure.Unit.PER_SECOND, List.of(ok, failed)));
    }

    private static IntToDoubleFunction perSecond(IntToDoubleFunction count, long intervalNanos) {
        return i -> count.applyAsDouble(i) * 1e9 / intervalNanos;
    }

    private static Optional<Quantity> track(TrialRecord trial, Measure measure) {
        return MeasureSources.track(measure, trial).map(track -> {
            List<Line.Point> points =
                    steps(track.intervalNanos(), track.values().size(), track.values()::get);
            return new Quantity(track.title(), track.unit(), List.of(line(track.owner(), Look.BLUE, "", points)));
        });
    }

    private static Optional<Quantity> replicas(TrialRecord trial, Measure measure) {
        List<ReplicaPoint> points = trial.replicas().stream()
                .filter(point -> point.workload().equals(measure.owner()))
                .toList();
        List<Line.Point> wanted = new ArrayList<>();
        List<Line.Point> serving = new ArrayList<>();
        for (int i = 0; i < points.size(); i++) {
            long until = i + 1 < points.size() ? points.get(i + 1).timeNanos() : trial.simulatedNanos();
            step(wanted, points.get(i).timeNanos(), until, points.get(i).wanted());
            step(serving, points.get(i).timeNanos(), until, points.get(i).serving());
        }
        return Optional.of(new Quantity(
                        "Replicas of " + measure.owner(),
                        Measure.Unit.COUNT,
                        List.of(line("Wanted", Look.GREY, "5 2", wanted), line("Serving", Look.BLUE, "", serving))))
                .filter(any -> !points.isEmpty() && MeasureSources.isAboutReplicas(measure));
    }

    private static Line line(String name, String colour, String dashes, List<Line.Point> points) {
        return new Line(name, Line.Style.CURVE, Look.plain(colour, dashes, 1.6), points);
    }

    private static List<Line.Point> steps(long interval, int count, IntToDoubleFunction value) {
        int together = (count + MOST_STEPS - 1) / MOST_STEPS;
        List<Line.Point> points = new ArrayList<>();
        for (int from = 0; from < count; from += together) {
            int until = Math.min(count, from + together);
            double sum = 0;
            for (int i = from; i < until; i++) {
                sum += value.applyAsDouble(i);
            }
            step(points, from * interval, until * interval, sum / (until - from));
        }
        return points;
    }

    /** Adds a level stretch; one at the height of the last only lengthens that. */
    private static void step(List<Line.Point> points, long from, long until, double value) {
        Line.Point start = Line.Point.at((double) from, value);
        if (!points.isEmpty() && points.getLast().equals(start)) {
            points.removeLast();
        } else {
            points.add(start);
        }
        points.add(Line.Point.at((double) until, value));
    }
}
