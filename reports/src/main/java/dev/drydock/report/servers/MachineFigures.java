package dev.drydock.report.servers;

import dev.drydock.record.Estimate;
import dev.drydock.record.FigureOptions;
import dev.drydock.record.Measure;
import dev.drydock.record.RunRecord;
import dev.drydock.record.ShardMeasures.Quantity;
import dev.drydock.record.Track;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.course.MachineLoads;
import dev.drydock.report.figure.Labels;
import dev.drydock.report.figure.Line;
import dev.drydock.report.figure.LineChart;
import dev.drydock.report.figure.Look;
import dev.drydock.report.figure.PaperFigure;
import dev.drydock.report.figure.Scale;
import dev.drydock.report.figure.TimeMap;
import dev.drydock.report.figure.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Figures of the machines of a sharded group against time, coloured by load. Variants share their scale of colours. */
public final class MachineFigures {

    private static final int MOST_VARIANTS = 6;

    private final RunRecord run;
    private final Labels labels;
    final List<Shown> shown;

    /** The first trial of a variant. */
    record Shown(int number, VariantRecord variant, TrialRecord trial, MachineLoads loads) {}

    MachineFigures(RunRecord run) {
        this.run = run;
        this.labels = new Labels(run);
        this.shown = IntStream.range(0, run.variants().size())
                .boxed()
                .flatMap(i -> loads(run, run.variants().get(i))
                        .map(loads -> new Shown(
                                i + 1,
                                run.variants().get(i),
                                run.variants().get(i).trials().getFirst(),
                                loads))
                        .stream())
                .limit(MOST_VARIANTS)
                .toList();
    }

    /** Returns a figure for each of the first variants that have shards. */
    public static List<PaperFigure> of(RunRecord run) {
        MachineFigures figures = new MachineFigures(run);
        return figures.shown.stream().map(figures::figure).toList();
    }

    /** Returns the machines in the first trial of a variant; empty without shards. */
    static Optional<MachineLoads> loads(RunRecord run, VariantRecord variant) {
        return variant.trials().stream().findFirst().flatMap(trial -> MachineLoads.of(trial, run.warmupNanos()));
    }

    static String meaning(Quantity heat) {
        return switch (heat) {
            case BUSY ->
                "Colour shows the utilisation of each machine's busiest resource: CPU, disk or network interface.";
            case LOAD -> "The colour is the rate of operations that a machine answered.";
            default -> "The colour is the number of shards that a machine led.";
        };
    }

    PaperFigure figure(Shown one) {
        Quantity heat = one.loads.heat();
        double end = (double) one.loads.window().endNanos();
        double most = shown.stream()
                .filter(each -> each.loads.heat() == heat)
                .flatMap(each -> rows(each.loads).stream())
                .flatMap(row -> row.cells().stream())
                .map(TimeMap.Cell::value)
                .reduce(0.0, Math::max);
        return labels.figure(
                "machines" + (run.variants().size() == 1 ? "" : "-" + one.number),
                "Machines in trial " + one.trial.number(),
                labels.with(one.variant.settings()) + meaning(heat) + " Seed " + run.seed() + ", Drydock "
                        + run.version() + ".",
                new TimeMap(
                        Scale.upTo(labels.axis(FigureOptions.TIME, "Time"), Measure.Unit.NANOSECONDS, end),
                        Scale.measured(labels.axis(heat.max(), heat.title()), heat.unit(), upTo(most)),
                        rows(one.loads),
                        one.trial.faults().stream()
                                .filter(fault -> !fault.isOfOperator())
                                .map(fault -> new TimeMap.Fault(
                                        fault.what(),
                                        (double) fault.fromNanos(),
                                        (double) fault.untilNanos(),
                                        // A partition names all machines; its smallest side is what is cut off.
                                        fault.disruption().sides().stream()
                                                .reduce((side, other) -> other.size() < side.size() ? other : side)
                                                .orElse(List.of())))
                                .toList(),
                        outages(one.trial, end)));
    }

    private static List<Estimate> upTo(double most) {
        return List.of(Value.exact(0), Value.exact(most));
    }

    private static List<TimeMap.Row> rows(MachineLoads loads) {
        double length = (double) loads.window().intervalNanos();
        return IntStream.range(0, loads.names().size())
                .mapToObj(machine -> new TimeMap.Row(
                        loads.names().get(machine),
                        IntStream.range(0, loads.intervals())
                                .mapToObj(i -> new TimeMap.Cell(
                                        i * length,
                                        Math.min((double) loads.window().endNanos(), (i + 1) * length),
                                        loads.at(loads.heat(), machine, i),
                                        loads.at(Quantity.DOWN, machine, i) >= 0.5))
                                .toList()))
                .toList();
    }

    /** Returns the plot of what had no leader or no majority; none if that never happened. */
    private List<LineChart.Plot> outages(TrialRecord trial, double end) {
        List<Line> lines = outageTracks(trial).map(track -> steps(track, end)).toList();
        double most = shown.stream()
                .flatMap(each -> outageTracks(each.trial))
                .flatMap(track -> track.values().stream())
                .reduce(0.0, Math::max);
        Scale shares = Scale.measured(FigureOptions.Axis.FREE.orLabelled("Share"), Measure.Unit.SHARE, upTo(most));
        return lines.isEmpty() ? List.of() : List.of(new LineChart.Plot("", shares, lines));
    }

    private static Stream<Track> outageTracks(TrialRecord trial) {
        return trial.tracks().stream()
                .filter(track -> List.of(MachineLoads.LEADERLESS, MachineLoads.NO_MAJORITY)
                        .contains(track.name()))
                .filter(track -> track.values().stream().anyMatch(value -> value > 0));
    }

    private static Line steps(Track track, double end) {
        List<Line.Point> points = new ArrayList<>();
        double length = (double) track.intervalNanos();
        for (int i = 0; i < track.values().size(); i++) {
            points.add(Line.Point.at(i * length, track.values().get(i)));
            points.add(Line.Point.at(
                    Math.min(end, (i + 1) * length), track.values().get(i)));
        }
        Look look = track.name().equals(MachineLoads.LEADERLESS)
                ? Look.plain(Look.VERMILION, "", 1.4)
                : Look.plain(Look.BLUE, "4 2", 1.4);
        return new Line(track.title(), Line.Style.CURVE, look, points);
    }
}
