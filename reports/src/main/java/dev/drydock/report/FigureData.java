package dev.drydock.report;

import dev.drydock.record.Estimate;
import dev.drydock.report.figure.Chart;
import dev.drydock.report.figure.HeatMap;
import dev.drydock.report.figure.Line;
import dev.drydock.report.figure.LineChart;
import dev.drydock.report.figure.Look;
import dev.drydock.report.figure.Mark;
import dev.drydock.report.figure.Scale;
import dev.drydock.report.figure.TimeMap;
import dev.drydock.report.figure.Value;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** What a figure shows, as CSV with a row for each point. Numbers are in the units of the axes. */
final class FigureData {
    /** Enough for any figure, and few enough to hide the errors of a change of unit. */
    private static final MathContext DIGITS = new MathContext(12);

    private final StringBuilder csv = new StringBuilder();

    private FigureData() {}

    static String of(Chart chart) {
        FigureData data = new FigureData();
        if (chart instanceof HeatMap map) {
            data.add(map);
        } else if (chart instanceof TimeMap map) {
            data.add(map);
        } else {
            data.add((LineChart) chart);
        }
        return data.csv.toString();
    }

    private void add(LineChart chart) {
        csv.append("plot,series,kind,x,x.low,x.high,y,y.low,y.high,note,x.axis,y.axis\n");
        for (LineChart.Plot plot : chart.plots()) {
            for (Line line : plot.lines()) {
                for (Line.Point point : line.points()) {
                    add(chart, plot, line.name(), kind(line, point), point);
                }
                line.boundaries().forEach(boundary -> add(chart, plot, line.name(), "boundary", across(boundary)));
            }
            for (LineChart.Level level : plot.levels()) {
                Value height = new Value(Optional.of(Value.exact(level.y())), List.of());
                add(chart, plot, level.name(), "bound", new Line.Point(Optional.empty(), height));
            }
        }
        chart.spans().forEach(span -> add(chart, chart.plots().getFirst(), "", "fault", across(span)));
    }

    private static Line.Point across(Estimate span) {
        return new Line.Point(Optional.of(span), new Value(Optional.empty(), List.of()));
    }

    private static String kind(Line line, Line.Point point) {
        if (line.look().equals(Look.EXACT) || line.look().equals(Look.LIMIT)) {
            return line.look().equals(Look.EXACT) ? "theory" : "limit";
        }
        return switch (line.style()) {
            case MEANS, POINTS -> "mean";
            case CURVE -> point.y().mean().filter(y -> y.samples() > 0).isPresent() ? "mean" : "curve";
            case PERCENTILES -> "median-to-p99";
            case BARS -> "state";
        };
    }

    private void add(LineChart chart, LineChart.Plot plot, String series, String kind, Line.Point point) {
        List<String> cells = new ArrayList<>(List.of(plot.label(), series, kind));
        cells.addAll(cells(point.x(), chart.x()));
        cells.addAll(cells(point.y().mean(), plot.y()));
        cells.addAll(List.of(note(point.y()), chart.x().title(), plot.y().title()));
        row(cells);
    }

    private void add(HeatMap map) {
        csv.append("x,y,value,value.low,value.high,note,x.axis,y.axis,value.axis\n");
        int columns = map.x().values().size();
        for (int i = 0; i < map.cells().size(); i++) {
            Value cell = map.cells().get(i);
            List<String> cells = new ArrayList<>(List.of(
                    number(map.x().values().get(i % columns) / map.x().unit().divisor()),
                    number(map.y().values().get(i / columns) / map.y().unit().divisor())));
            cells.addAll(cells(cell.mean(), map.colour()));
            cells.addAll(List.of(
                    note(cell), map.x().title(), map.y().title(), map.colour().title()));
            row(cells);
        }
    }

    private void add(TimeMap map) {
        csv.append("series,kind,x.low,x.high,value,x.axis,value.axis\n");
        for (TimeMap.Row row : map.rows()) {
            row.cells()
                    .forEach(cell -> add(
                            map,
                            row.name(),
                            cell.down() ? "down" : "up",
                            cell.from(),
                            cell.until(),
                            cell.value(),
                            map.colour()));
        }
        map.faults()
                .forEach(fault ->
                        add(map, fault.what(), "fault", fault.from(), fault.until(), Double.NaN, map.colour()));
        for (LineChart.Plot plot : map.below()) {
            for (Line line : plot.lines()) {
                for (Line.Point point : line.points()) {
                    double at = point.x().orElseThrow().value();
                    add(
                            map,
                            line.name(),
                            "curve",
                            at,
                            at,
                            point.y().mean().orElseThrow().value(),
                            plot.y());
                }
            }
        }
    }

    private void add(TimeMap map, String series, String kind, double from, double until, double value, Scale scale) {
        double unit = map.time().divisor();
        row(List.of(
                series,
                kind,
                number(from / unit),
                number(until / unit),
                number(value / scale.divisor()),
                map.time().title(),
                scale.title()));
    }

    /** Returns a value and the ends of its interval, which are empty if it has none. */
    private static List<String> cells(Optional<Estimate> found, Scale scale) {
        if (found.isEmpty()) {
            return List.of("", "", "");
        }
        Estimate estimate = found.get();
        String value = scale.rows().isEmpty()
                ? number(estimate.value() / scale.divisor())
                : scale.rows().get((int) Math.round(estimate.value()));
        return estimate.samples() < 2 && estimate.low() == estimate.high()
                ? List.of(value, "", "")
                : List.of(value, number(estimate.low() / scale.divisor()), number(estimate.high() / scale.divisor()));
    }

    private static String number(double value) {
        return Double.isFinite(value)
                ? BigDecimal.valueOf(value).round(DIGITS).stripTrailingZeros().toPlainString()
                : "";
    }

    private static String note(Value value) {
        return value.marks().stream().map(Mark::meaning).collect(Collectors.joining("; "));
    }

    private void row(List<String> cells) {
        csv.append(cells.stream().map(CsvReport::quoted).collect(Collectors.joining(",", "", "\n")));
    }
}
