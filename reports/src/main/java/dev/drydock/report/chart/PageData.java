package dev.drydock.report.chart;

import dev.drydock.record.FaultBand;
import dev.drydock.record.Measure;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.ReplicaPoint;
import dev.drydock.record.RunRecord;
import dev.drydock.record.SeriesPoint;
import dev.drydock.record.TrialCommand;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.Verdict;
import dev.drydock.report.figure.Labels;
import dev.drydock.report.wording.Detailed;
import dev.drydock.report.wording.Places;
import dev.drydock.report.wording.RunOutcome;
import dev.drydock.verdict.Moment;
import dev.drydock.verdict.RunVerdict;
import dev.drydock.verdict.Variants;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Data for the page's charts.
 *
 * @param served what clients count: operations or requests
 * @param places the place of each node, by its name; empty if they are all in one place
 * @param choice a sentence if only some variants have data; otherwise empty
 */
public record PageData(
        String served,
        SortedMap<String, String> places,
        List<Variant> variants,
        List<Distribution> distributions,
        List<TrackChart> tracks,
        String choice) {

    /** Maximum number of rows of series and timelines on a page, which amounts to half a megabyte. */
    private static final int MAX_ROWS = 25_000;

    /** Points of all distributions together, which amounts to a megabyte, and of one at least. */
    private static final int MAX_STEPS = 60_000;

    private static final int FEWEST_STEPS = 20;

    /** Number of trials from which on their distribution is more informative than their mean. */
    public static final int TRIALS_FOR_DISTRIBUTION = 50;

    /** One variant: its trials with a recorded course, and latency curves by kind of operation. */
    public record Variant(
            String label,
            List<Trial> trials,
            SortedMap<String, List<Curves.PercentilePoint>> percentiles,
            SortedMap<String, List<Curves.Spread>> spreads) {}

    /**
     * Course of one trial.
     *
     * @param again the command that runs the trial again; empty for a live trial
     * @param broken the checks that failed, one sentence each
     * @param moments when each of them failed, in nanoseconds; 0 if that is unknown
     * @param refused for each interval, how many of its failed operations were refused compare-and-sets
     */
    public record Trial(
            int number,
            String again,
            String traceHash,
            long endNanos,
            List<String> broken,
            List<Long> moments,
            List<Lanes.Lane> lanes,
            List<Lanes.Remark> remarks,
            List<FaultBand> faults,
            List<SeriesPoint> series,
            List<Replicas> replicas,
            List<Long> refused) {}

    /**
     * Number of replicas of a workload over time.
     *
     * @param points time in nanoseconds, wanted, available, serving; each point is valid until the next
     */
    record Replicas(String workload, List<long[]> points) {}

    /** Distribution of a measure over the trials: one curve for each variant, empty if it was not measured. */
    public record Distribution(String measure, String title, Measure.Unit unit, List<List<Curves.CdfPoint>> curves) {}

    public static PageData of(RunRecord run) {
        List<String> labels = new Labels(run).variants();
        List<Integer> detailed = Detailed.of(run);
        int rows = MAX_ROWS / Math.max(1, detailed.size());
        SortedMap<String, String> places = Places.of(run);
        List<Variant> variants = new ArrayList<>();
        for (int i = 0; i < run.variants().size(); i++) {
            if (!detailed.contains(i)) {
                variants.add(new Variant(labels.get(i), List.of(), new TreeMap<>(), new TreeMap<>()));
                continue;
            }
            int number = i;
            List<Trial> trials = shown(run.variants().get(i).trials(), rows).stream()
                    .map(trial -> trial(trial, TrialCommand.of(run, number, trial.number()), places))
                    .toList();
            variants.add(variant(labels.get(i), run.variants().get(i), trials));
        }
        return new PageData(
                served(run),
                places,
                variants,
                distributions(run, detailed),
                TrackChart.of(run, detailed),
                Detailed.note(run));
    }

    private static String served(RunRecord run) {
        return RunOutcome.capital(Variants.noun(run)) + "s";
    }

    /**
     * Returns JSON that is safe inside a script element, because it contains no {@code <}.
     */
    public String toJson() {
        return PageJson.of(this);
    }

    private static Variant variant(String label, VariantRecord variant, List<Trial> trials) {
        SortedMap<String, List<Curves.PercentilePoint>> percentiles = new TreeMap<>();
        SortedMap<String, List<Curves.Spread>> spreads = new TreeMap<>();
        variant.latencies().forEach((operation, histogram) -> {
            if (histogram.getTotalCount() > 0) {
                percentiles.put(operation, Curves.percentiles(histogram));
                spreads.put(operation, Curves.spreads(variant, operation));
            }
        });
        return new Variant(label, trials, percentiles, spreads);
    }

    /** Returns the trials that fit, at least one, in their order; those that failed a check come before others. */
    private static List<TrialRecord> shown(List<TrialRecord> trials, int rows) {
        List<TrialRecord> shown = new ArrayList<>();
        int left = rows;
        for (TrialRecord trial : trials.stream()
                .sorted(Comparator.comparing(RunVerdict::isBroken).reversed())
                .toList()) {
            left -= trial.series().size() + trial.timeline().size();
            if (left >= 0 || shown.isEmpty()) {
                shown.add(trial);
            }
        }
        shown.sort(Comparator.comparingInt(TrialRecord::number));
        return shown;
    }

    private static Trial trial(TrialRecord trial, String again, SortedMap<String, String> places) {
        List<Verdict> broken = trial.verdicts().stream()
                .filter(verdict -> verdict.status() == Verdict.Status.BROKEN)
                .toList();
        return new Trial(
                trial.number(),
                again,
                trial.traceHash(),
                trial.simulatedNanos(),
                broken.stream()
                        .map(verdict -> verdict.name() + ": " + verdict.detail())
                        .toList(),
                broken.stream()
                        .map(verdict -> Moment.of(trial, verdict).orElse(0))
                        .toList(),
                Lanes.of(trial),
                Lanes.worldRemarks(trial),
                Places.named(places, trial.faults()),
                trial.series(),
                replicas(trial),
                Refusals.of(trial));
    }

    private static List<Replicas> replicas(TrialRecord trial) {
        SortedMap<String, List<long[]>> byWorkload = new TreeMap<>();
        for (ReplicaPoint point : trial.replicas()) {
            byWorkload
                    .computeIfAbsent(point.workload(), name -> new ArrayList<>())
                    .add(new long[] {point.timeNanos(), point.wanted(), point.available(), point.serving()});
        }
        List<Replicas> all = new ArrayList<>();
        byWorkload.forEach((workload, points) -> all.add(new Replicas(workload, points)));
        return all;
    }

    private static List<Distribution> distributions(RunRecord run, List<Integer> detailed) {
        List<Measure> measures = Variants.measures(run).stream()
                .filter(measure -> detailed.stream()
                        .flatMap(i -> Variants.summary(run.variants().get(i), measure.name()).stream())
                        .anyMatch(PageData::varies))
                .toList();
        int points =
                Math.clamp(MAX_STEPS / Math.max(1, measures.size() * detailed.size()), FEWEST_STEPS, Curves.CDF_POINTS);
        List<Distribution> distributions = new ArrayList<>();
        for (Measure measure : measures) {
            List<List<Curves.CdfPoint>> curves = IntStream.range(
                            0, run.variants().size())
                    .mapToObj(i -> Variants.summary(run.variants().get(i), measure.name())
                            .filter(summary -> detailed.contains(i))
                            .map(summary -> Curves.cdf(summary, points))
                            .orElse(List.of()))
                    .toList();
            distributions.add(new Distribution(measure.name(), measure.title(), measure.unit(), curves));
        }
        return distributions;
    }

    private static boolean varies(MeasureSummary summary) {
        return summary.samples().size() >= TRIALS_FOR_DISTRIBUTION && summary.min() < summary.max();
    }
}
