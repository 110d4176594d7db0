package dev.drydock.report.sweep;

import dev.drydock.protocol.text.ListText;
import dev.drydock.record.KnownValue;
import dev.drydock.record.Measure;
import dev.drydock.record.VariantRecord;
import dev.drydock.report.figure.Line;
import dev.drydock.report.figure.Look;
import dev.drydock.report.figure.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Adds to the lines of a figure what queueing theory knows about them. */
public final class TheoryLines {
    private TheoryLines() {}

    /** Returns what theory knows of a variant's measure. */
    public static Optional<KnownValue> known(VariantRecord variant, Measure measure) {
        return variant.known().stream()
                .filter(known -> known.measure().equals(measure.name()))
                .findFirst();
    }

    /**
     * Returns a simulated line and its theory. Where theory is exact for all of its sound points, these are only markers,
     * so that the one line is the theory's.
     *
     * @param variants one for each point
     */
    static List<Line> with(Line simulated, List<VariantRecord> variants, Measure measure) {
        List<Line> lines = new ArrayList<>();
        boolean covered = false;
        for (boolean limit : List.of(false, true)) {
            List<Line.Point> points = new ArrayList<>();
            boolean whole = true;
            for (int i = 0; i < variants.size(); i++) {
                Line.Point point = simulated.points().get(i);
                Optional<Double> exact = known(variants.get(i), measure)
                        .filter(known -> known.limit() == limit && Double.isFinite(known.exact()))
                        .map(KnownValue::exact);
                whole &= exact.isPresent() || !point.y().isSound();
                points.add(new Line.Point(
                        point.x().map(x -> Value.exact(x.value())), new Value(exact.map(Value::exact), List.of())));
            }
            long count = points.stream().filter(point -> point.y().isSound()).count();
            if (count > 1) {
                lines.add(new Line(simulated.name(), Line.Style.CURVE, limit ? Look.LIMIT : Look.EXACT, points));
                covered |= whole && !limit;
            } else if (count == 1) {
                lines.add(new Line(
                        simulated.name(),
                        Line.Style.POINTS,
                        limit ? Look.LIMIT : Look.EXACT,
                        points.stream().filter(point -> point.y().isSound()).toList()));
            }
        }
        lines.addFirst(new Line(
                simulated.name().isEmpty() && !lines.isEmpty() ? "Simulation" : simulated.name(),
                covered ? Line.Style.POINTS : simulated.style(),
                simulated.look(),
                simulated.points(),
                simulated.boundaries()));
        return lines;
    }

    /**
     * Returns sentences that name the models of some curves and say how they are drawn, with a space after them; empty if
     * there are none.
     *
     * @param lines as they are drawn of those curves
     */
    static String models(Map<String, List<VariantRecord>> curves, Measure measure, List<Line> lines) {
        List<String> covered = curves.entrySet().stream()
                .filter(curve -> curve.getValue().stream()
                        .anyMatch(variant -> known(variant, measure).isPresent()))
                .map(Map.Entry::getKey)
                .toList();
        boolean bare = lines.stream()
                .anyMatch(line -> line.style() == Line.Style.POINTS
                        && line.look().legend().isEmpty());
        List<String> models = curves.values().stream()
                .flatMap(List::stream)
                .flatMap(variant -> known(variant, measure).stream())
                .map(KnownValue::model)
                .distinct()
                .toList();
        return models.isEmpty()
                ? ""
                : "The theoretical model is " + ListText.of(models, "and")
                        + (covered.size() < curves.size() ? ", for " + ListText.of(covered, "and") + " only" : "")
                        + ", computed at the simulated points. "
                        + (bare
                                ? "Where it is exact, the line is the theory, and markers with error bars are the simulation. "
                                : "");
    }
}
