package dev.drydock.record.course;

import dev.drydock.record.Action;
import dev.drydock.record.Measures;
import dev.drydock.record.Operation;
import dev.drydock.record.Outcome;
import dev.drydock.record.PlaceMeasures;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The latencies and losses of operations by the place of their client. It keeps each time and ranks them at the end: a
 * histogram for each place and kind would take megabytes in every trial. Only a long trial changes to histograms.
 */
final class PlaceLatencies {
    private static final int READ = 0;
    private static final int WRITE = 1;
    private static final int CAS = 2;

    /** Number of operations up to which every time is kept. */
    private static final int MOST_KEPT = 1_000_000;

    private static final int SIGNIFICANT_DIGITS = 3;

    private final SortedMap<String, Tally[]> byPlace = new TreeMap<>();

    /** The tallies of each site of clients; sites at the same place share them. */
    private final Tally[][] bySite;

    private long recorded;

    /** A growing list of times, which a histogram may replace. */
    private static final class Times {
        private long[] nanos = new long[0];
        private int size;

        /** Null while the times are kept. */
        private QuickHistogram histogram;

        void summarize() {
            histogram = new QuickHistogram(SIGNIFICANT_DIGITS);
            for (int i = 0; i < size; i++) {
                histogram.record(nanos[i]);
            }
            nanos = null;
        }

        boolean isEmpty() {
            return histogram == null ? size == 0 : histogram.size() == 0;
        }

        void add(long time) {
            if (histogram != null) {
                histogram.record(time);
                return;
            }
            if (size == nanos.length) {
                nanos = Arrays.copyOf(nanos, 2 * size + 16);
            }
            nanos[size++] = time;
        }
    }

    /** The operations of one kind from one place. */
    private static final class Tally {
        private final Times succeeded = new Times();

        /** The ages at which operations without an answer were given up. */
        private final Times unanswered = new Times();

        private long ended;
        private long lost;
    }

    /** @param places as in {@link dev.drydock.record.History#places}; not empty */
    PlaceLatencies(List<String> places) {
        bySite = new Tally[places.size()][];
        for (int site = 0; site < bySite.length; site++) {
            bySite[site] = byPlace.computeIfAbsent(
                    places.get(site), place -> new Tally[] {new Tally(), new Tally(), new Tally()});
        }
    }

    /** Records the end of an operation that began after the warm-up. */
    void ended(long now, Operation operation) {
        if (recorded++ == MOST_KEPT) {
            byPlace.values().stream().flatMap(Arrays::stream).forEach(tally -> {
                tally.succeeded.summarize();
                tally.unanswered.summarize();
            });
        }
        int kind = operation.action() instanceof Action.Read
                ? READ
                : operation.action() instanceof Action.Write ? WRITE : CAS;
        Tally tally = bySite[operation.process() % bySite.length][kind];
        tally.ended++;
        if (operation.outcome() == Outcome.OK) {
            tally.succeeded.add(operation.latencyNanos());
        } else if (!OperationStats.isRefused(operation)) {
            tally.lost++;
            if (operation.outcome() == Outcome.INFO) {
                tally.unanswered.add(now - operation.intendedNanos());
            }
        }
    }

    /** Adds the measures of every place and kind that had an operation. */
    void measure(Map<String, Double> measures) {
        byPlace.forEach((place, all) -> PlaceMeasures.KINDS.forEach(kind -> {
            List<Tally> tallies = of(kind, all);
            long ended = tallies.stream().mapToLong(tally -> tally.ended).sum();
            long lost = tallies.stream().mapToLong(tally -> tally.lost).sum();
            if (ended > 0) {
                measures.put(PlaceMeasures.name(place, PlaceMeasures.lostOf(kind)), lost / (double) ended);
                figures(
                        PlaceMeasures.name(place, kind),
                        tallies.stream().map(tally -> tally.succeeded).toList(),
                        measures);
            }
        }));
    }

    /** Adds the latencies with unanswered operations at their ages, where there are any. */
    void measureWithUnanswered(Map<String, Double> measures) {
        byPlace.forEach((place, all) -> PlaceMeasures.KINDS.forEach(kind -> {
            List<Tally> tallies = of(kind, all);
            if (tallies.stream().anyMatch(tally -> !tally.unanswered.isEmpty())) {
                List<Times> times = tallies.stream()
                        .flatMap(tally -> Stream.of(tally.succeeded, tally.unanswered))
                        .toList();
                figures(PlaceMeasures.name(place, kind), times, measures);
            }
        }));
    }

    private static List<Tally> of(String kind, Tally[] all) {
        return kind.equals("all") ? List.of(all) : List.of(all[kind.equals("read") ? READ : WRITE]);
    }

    private static void figures(String name, List<Times> parts, Map<String, Double> measures) {
        if (parts.stream().allMatch(Times::isEmpty)) {
            return;
        }
        if (parts.getFirst().histogram != null) {
            List<QuickHistogram> all =
                    parts.stream().map(part -> part.histogram).toList();
            LatencyFigures.measure(name, PlaceMeasures.FIGURES, all, measures);
            return;
        }
        long[] times = new long[parts.stream().mapToInt(part -> part.size).sum()];
        int filled = 0;
        for (Times part : parts) {
            System.arraycopy(part.nanos, 0, times, filled, part.size);
            filled += part.size;
        }
        for (String figure : PlaceMeasures.FIGURES) {
            measures.put(
                    name + "." + figure, figure.equals("mean") ? Ranks.mean(times, filled) : percentile(times, figure));
        }
    }

    /** Returns the value at the nearest rank, as histograms do. */
    private static double percentile(long[] times, String figure) {
        long perMille = Math.round(10 * Measures.percentileOf(figure));
        return (double) Ranks.select(times, times.length, (int) ((perMille * times.length + 999) / 1000));
    }
}
