package dev.drydock.report.live;

import dev.drydock.record.LiveComparison;
import dev.drydock.record.LiveComparison.Distribution;
import dev.drydock.record.LiveComparison.OfVariant;
import dev.drydock.record.LiveComparison.Point;
import dev.drydock.record.LiveRecord.Usage;
import dev.drydock.record.RunRecord;
import dev.drydock.report.text.JsonMap;
import dev.drydock.report.text.JsonText;
import dev.drydock.report.wording.Titles;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Data of a live run for the page's charts.
 *
 * @param curves distributions of latencies
 * @param usage resources used by processes over time
 */
public record LiveData(List<Curve> curves, List<Used> usage) {
    /** Maximum number of points per process, about the width of a screen. */
    private static final int MAX_POINTS = 600;

    /**
     * Measured and simulated distribution of one kind of operation.
     *
     * @param simulated pairs of nanoseconds and the share of operations that took at most this long
     */
    record Curve(String name, List<double[]> simulated, List<double[]> measured) {
        private Map<String, Object> json() {
            return JsonMap.of("name", name, "simulated", simulated, "measured", measured);
        }
    }

    /**
     * Resource usage of a process.
     *
     * @param points time in nanoseconds, processors used, share of the time that it was throttled, bytes of memory,
     *     bytes written per second, bytes sent per second
     * @param model for a server, the processors that its cores keep busy in the simulation on average, at the beginning and the end of the measured time
     */
    record Used(String name, List<double[]> points, List<double[]> model) {
        private Map<String, Object> json() {
            return JsonMap.of("name", name, "points", points, "model", model);
        }
    }

    public static LiveData of(RunRecord run, LiveResults beside) {
        return new LiveData(
                beside.comparison().map(LiveData::curves).orElse(List.of()),
                ProcessResources.of(run, beside).stream()
                        .map(process -> used(run, process))
                        .toList());
    }

    /**
     * Returns JSON that is safe inside a script element, because it contains no {@code <}.
     */
    public String toJson() {
        return JsonText.inScript(JsonMap.of(
                "curves", curves.stream().map(Curve::json).toList(),
                "usage", usage.stream().map(Used::json).toList()));
    }

    private static List<Curve> curves(LiveComparison comparison) {
        List<Curve> curves = new ArrayList<>();
        for (OfVariant variant : comparison.variants()) {
            for (Distribution kind : variant.kinds()) {
                String name =
                        Titles.ofTime(kind.kind()) + (variant.settings().isEmpty() ? "" : ", " + variant.settings());
                curves.add(new Curve(name, points(kind.simulated()), points(kind.measured())));
            }
        }
        return curves;
    }

    private static List<double[]> points(List<Point> points) {
        return points.stream()
                .map(point -> new double[] {(double) point.nanos(), point.share()})
                .toList();
    }

    /** Returns the end of the load in the first variant, whose first trial the usage is of. */
    static long endOfLoad(RunRecord run) {
        return run.variants().isEmpty()
                ? run.durationNanos()
                : run.durationOf(run.variants().getFirst());
    }

    private static Used used(RunRecord run, ProcessResources process) {
        List<double[]> model = process.modelledProcessors()
                .map(busy -> List.of(
                        new double[] {(double) run.warmupNanos(), busy}, new double[] {(double) endOfLoad(run), busy}))
                .orElse(List.of());
        // The start of Java, before the load begins, would set the scale.
        return new Used(process.name(), rates(process.between(0, Long.MAX_VALUE)), model);
    }

    private static List<double[]> rates(List<Usage> usage) {
        List<double[]> rates = new ArrayList<>();
        int step = Math.max(1, usage.size() / MAX_POINTS);
        for (int i = step; i < usage.size(); i += step) {
            Usage before = usage.get(i - step);
            Usage now = usage.get(i);
            double nanos = now.timeNanos() - before.timeNanos();
            if (nanos > 0 && now.processorNanos() >= before.processorNanos()) {
                rates.add(new double[] {
                    (double) now.timeNanos(),
                    ProcessResources.processors(before, now),
                    (now.throttledNanos() - before.throttledNanos()) / nanos,
                    (double) now.memoryBytes(),
                    (now.writtenBytes() - before.writtenBytes()) / (nanos / 1e9),
                    (now.sentBytes() - before.sentBytes()) / (nanos / 1e9)
                });
            }
        }
        return rates;
    }
}
