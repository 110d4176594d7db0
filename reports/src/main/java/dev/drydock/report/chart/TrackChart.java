package dev.drydock.report.chart;

import dev.drydock.record.Measure;
import dev.drydock.record.Measures;
import dev.drydock.record.RunRecord;
import dev.drydock.record.Track;
import dev.drydock.record.course.MachineLoads;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * One track in the first trial of each variant.
 *
 * @param curves for each variant, points of a time in nanoseconds and a value; none if it has no such track
 */
public record TrackChart(String title, Measure.Unit unit, List<List<double[]>> curves) {
    private static final int MOST_POINTS = 240;
    private static final int FEWEST_POINTS = 20;

    /** Of all charts together. */
    private static final int ALL_POINTS = 6_000;

    /** Returns a chart for each track of these variants, except those for the course of a trial and for Prometheus. */
    static List<TrackChart> of(RunRecord run, List<Integer> variants) {
        Map<String, Map<Integer, Track>> byTitle = new LinkedHashMap<>();
        for (int variant : variants) {
            run.variants().get(variant).trials().stream()
                    .limit(1)
                    .flatMap(trial -> trial.tracks().stream())
                    .filter(track -> !track.name().equals(Measures.OPERATIONS_REFUSED)
                            && !track.name().equals(Measures.CPU_PERIODS)
                            && !MachineLoads.owns(track)
                            && !track.values().isEmpty())
                    .forEach(track -> byTitle.computeIfAbsent(
                                    (track.owner().isEmpty() ? "" : track.owner() + ": ") + track.title(),
                                    some -> new TreeMap<>())
                            .put(variant, track));
        }
        int curves = byTitle.values().stream().mapToInt(Map::size).sum();
        int points = Math.clamp(ALL_POINTS / Math.max(1, curves), FEWEST_POINTS, MOST_POINTS);
        List<TrackChart> charts = new ArrayList<>();
        byTitle.forEach((title, tracks) -> charts.add(new TrackChart(
                title,
                tracks.values().iterator().next().unit(),
                IntStream.range(0, run.variants().size())
                        .mapToObj(i -> tracks.containsKey(i) ? curve(tracks.get(i), points) : List.<double[]>of())
                        .toList())));
        return charts;
    }

    /** Averages neighbouring intervals if there are too many. */
    private static List<double[]> curve(Track track, int points) {
        List<Double> values = track.values();
        int step = (values.size() + points - 1) / points;
        List<double[]> curve = new ArrayList<>();
        for (int from = 0; from < values.size(); from += step) {
            int until = Math.min(values.size(), from + step);
            double sum = 0;
            for (double value : values.subList(from, until)) {
                sum += value;
            }
            curve.add(new double[] {(from + until) / 2.0 * track.intervalNanos(), sum / (until - from)});
        }
        return curve;
    }
}
