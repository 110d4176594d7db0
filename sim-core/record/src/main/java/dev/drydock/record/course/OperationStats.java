package dev.drydock.record.course;

import dev.drydock.record.Action;
import dev.drydock.record.FaultBand;
import dev.drydock.record.Measures;
import dev.drydock.record.Operation;
import dev.drydock.record.Outcome;
import dev.drydock.record.PlaceMeasures;
import dev.drydock.record.SeriesPoint;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import org.HdrHistogram.Histogram;

/** Statistics of the clients' operations in one trial: counts, latencies, unavailability, and a series of intervals. */
public final class OperationStats {
    private static final int SIGNIFICANT_DIGITS = 3;

    private final long warmup;
    private final long end;
    private final OperationSeries series;
    private final Waiting waiting = new Waiting();
    private final Stall reads = new Stall("read");
    private final Stall writes = new Stall("write");
    private final Kind ofReads = new Kind("read");
    private final Kind ofWrites = new Kind("write");
    private final Kind ofCas = new Kind("cas");
    private final List<Kind> kinds = List.of(ofCas, ofReads, ofWrites);

    /** Null if places get no measures. */
    private final PlaceLatencies places;

    private long beforeWarmup;
    private long refused;
    private long ok;
    private long failed;
    private long unknown;
    private long retries;
    private long succeeded;
    private long lastSuccess = -1;
    private long lastInLoad = -1;
    private long longestGap;

    /** The first success after the load of an operation that began during it; 0 if there is none. */
    private long firstLate;

    private boolean rescued;
    private Outage outage = Outage.NONE;
    private final List<Long> disturbances = new ArrayList<>();
    private long recovered;
    private long recoveries;

    /** The measured operations of one kind. */
    private static final class Kind {
        private final String name;
        private final QuickHistogram latencies = new QuickHistogram(SIGNIFICANT_DIGITS);
        private final Unanswered unanswered = new Unanswered();
        private long lost;

        Kind(String name) {
            this.name = name;
        }
    }

    /**
     * Creates statistics that are also kept for each place of clients, unless there are too many.
     *
     * @param clientPlaces as in {@link dev.drydock.record.History#places}
     */
    public OperationStats(Window window, List<String> clientPlaces) {
        places = clientPlaces.isEmpty() || clientPlaces.stream().distinct().count() > PlaceMeasures.MOST_PLACES
                ? null
                : new PlaceLatencies(clientPlaces);
        warmup = window.warmupNanos();
        end = window.endNanos();
        series = new OperationSeries(window.intervalNanos(), end);
    }

    /**
     * Records the end of an operation.
     *
     * @param attempts number of times that it was sent
     */
    public void ended(long now, Operation operation, int attempts) {
        ended(now, operation, attempts, () -> "");
    }

    /**
     * Records the end of an operation.
     *
     * @param attempts number of times that it was sent
     * @param delay describes what held it up, see {@link SeriesPoint#delay}; only asked for the slowest operations
     */
    public void ended(long now, Operation operation, int attempts, Supplier<String> delay) {
        series.add(now, operation, delay);
        boolean isRefused = isRefused(operation);
        waiting.add(operation.intendedNanos(), now, isRefused || operation.outcome() == Outcome.OK);
        // A compare-and-set that is turned away has an unknown outcome too, so it cannot be told from one that hangs.
        if (!(operation.action() instanceof Action.Cas)) {
            (operation.action() instanceof Action.Read ? reads : writes)
                    .add(operation.intendedNanos(), now, operation.outcome());
        }
        if (operation.intendedNanos() >= warmup) {
            retries += attempts - 1;
            if (places != null) {
                places.ended(now, operation);
            }
            switch (operation.outcome()) {
                case OK -> {
                    ok++;
                    kindOf(operation).latencies.record(operation.latencyNanos());
                }
                case FAIL -> failed++;
                case INFO -> unknown++;
            }
            if (isRefused) {
                refused++;
            } else if (operation.outcome() != Outcome.OK) {
                lose(now, operation);
            }
        } else {
            beforeWarmup++;
        }
        if (operation.outcome() == Outcome.OK && !rescued) {
            firstLate = firstLate == 0 && now > end && operation.intendedNanos() < end ? now : firstLate;
            recover(now, operation.invokedNanos());
            succeed(now);
        }
    }

    /** Returns true for a compare-and-set that found another value, which is a correct answer. */
    static boolean isRefused(Operation operation) {
        return operation.outcome() == Outcome.FAIL && operation.action() instanceof Action.Cas;
    }

    private Kind kindOf(Operation operation) {
        return operation.action() instanceof Action.Read
                ? ofReads
                : operation.action() instanceof Action.Write ? ofWrites : ofCas;
    }

    private void lose(long now, Operation operation) {
        Kind ofKind = kindOf(operation);
        ofKind.lost++;
        if (operation.outcome() == Outcome.INFO) {
            ofKind.unanswered.add(now - operation.intendedNanos());
        }
    }

    /**
     * Summarizes early operations if many are kept, so that the memory of a long trial does not grow.
     *
     * @param settled all operations that began before this time have ended
     * @param lastDisturbance {@link Disturbances#lastOfLoad} as it is now
     */
    public void limitMemory(long settled, long lastDisturbance) {
        if (waiting.isFull()) {
            waiting.summarize(new Window(warmup, end, end), settled, lastDisturbance);
        }
    }

    /** Returns the number of measured operations that have ended. */
    long ended() {
        return ok + failed + unknown;
    }

    /** Returns the writes, or else the reads, if they have gone without replies since some time after this one. */
    Optional<Stall> stallAfter(long time) {
        return Optional.of(writes.lastsAfter(time) ? writes : reads).filter(stall -> stall.lastsAfter(time));
    }

    Waiting waiting() {
        return waiting;
    }

    /**
     * Records what became of the operations, after the trial.
     *
     * @param offered number of operations that clients were to begin, also during the warm-up
     * @param inFlight number of those that have not ended
     */
    public void record(long offered, long inFlight, Recording recording) {
        recording.add(
                new Accounting("the group", offered - beforeWarmup, ok, refused, failed - refused, unknown + inFlight));
        series.refused().ifPresent(recording::add);
        recording.outage(OperationCauses.OPERATIONS, Measures.OUTAGE, outage);
        recording.requests("all", ok, failed - refused + unknown);
        kinds.forEach(kind -> recording.requests(kind.name, kind.latencies.size(), kind.lost));
        if (unknown > 0) {
            List<QuickHistogram> all = new ArrayList<>();
            for (Kind kind : kinds) {
                all.addAll(kind.unanswered.with(kind.latencies));
                kind.unanswered.figures(
                        kind.name, Measures.LATENCY_FIGURES, kind.latencies, recording.withUnanswered());
            }
            LatencyFigures.measure("all", Measures.LATENCY_FIGURES, all, recording.withUnanswered());
            if (places != null) {
                places.measureWithUnanswered(recording.withUnanswered());
            }
        }
    }

    /** Notes that the group is at work at time 0, so that an outage can begin before its first answer. */
    public void markRunning() {
        waiting.markRunning();
    }

    /** Returns true if no operation that began after the last fault has succeeded yet. */
    public boolean isRecovering() {
        return !disturbances.isEmpty();
    }

    /** Notes that answers after the load end nothing, because the quiet ending has cut a fault short. */
    public void markRescued() {
        rescued = true;
        waiting.markRescued();
    }

    /** Records the start of a fault. */
    public void startFault(long now) {
        if (now >= warmup && now < end && (disturbances.isEmpty() || disturbances.getLast() < now)) {
            disturbances.add(now);
        }
    }

    /**
     * Records the success of an operation: the group has recovered from all faults that began before its invocation.
     */
    private void recover(long now, long invoked) {
        while (!disturbances.isEmpty() && disturbances.getFirst() <= invoked) {
            recovered += now - disturbances.removeFirst();
            recoveries++;
        }
    }

    /** Returns the number of operations that succeeded between the end of the warm-up and the end of the load. */
    public long succeeded() {
        return succeeded;
    }

    /** Returns the latencies of successful operations, in nanoseconds, by kind of operation. */
    public SortedMap<String, Histogram> latencies() {
        SortedMap<String, Histogram> latencies = new TreeMap<>();
        kinds.forEach(kind -> latencies.put(kind.name, kind.latencies.histogram()));
        return latencies;
    }

    /** Returns the series up to a time, after which nothing more may be recorded. */
    public List<SeriesPoint> series(long until) {
        return series.close(until);
    }

    /** Adds all measures of a load that ended at this time. */
    public void measure(long until, Map<String, Double> measures) {
        measures.put(Measures.THROUGHPUT, succeeded * 1e9 / Math.max(1, until - warmup));
        measures.put(Measures.OPERATIONS_OK, (double) ok);
        measures.put(Measures.OPERATIONS_FAILED, (double) failed);
        measures.put(Measures.OPERATIONS_UNKNOWN, (double) unknown);
        measures.put(Measures.RETRIES, (double) retries);

        measures.put(Measures.OPERATIONS_REFUSED, (double) refused);
        outage = waiting.longest(warmup, until);
        long gapUntil = outage.open() ? until : Math.max(until, firstLate);
        measures.put(Measures.UNAVAILABILITY, (double) Math.max(longestGap, gapUntil - gapFrom()));
        if (ended() > 0 || outage.nanos() > 0) {
            measures.put(Measures.OUTAGE, (double) outage.nanos());
        }
        if (ended() > 0) {
            measures.put(Measures.LOST_OPERATIONS, (failed - refused + unknown) / (double) (ok + failed + unknown));
        }
        for (Kind kind : kinds) {
            long begun = kind.lost + kind.latencies.size() + (kind.name.equals("cas") ? refused : 0);
            if (begun > 0) {
                measures.put(OperationMeasures.lostOf(kind.name), kind.lost / (double) begun);
            }
        }
        long waited = recovered;
        for (long disturbance : disturbances) {
            waited += Math.max(0, until - disturbance);
        }
        if (recoveries + disturbances.size() > 0) {
            measures.put(Measures.RECOVERY, (double) waited / (recoveries + disturbances.size()));
        }
        kinds.forEach(kind -> figures(kind.name, List.of(kind.latencies), measures));
        figures("all", kinds.stream().map(kind -> kind.latencies).toList(), measures);
        if (places != null) {
            places.measure(measures);
        }
    }

    /**
     * Adds whether the backlog of an open loop kept growing, after {@link #measure}. If a fault or a spike reaches into
     * the second half of the load, the backlog must have been growing before or after it too.
     *
     * @param starts the times from which the load is looked at: 0, and those at which the capacity changed for good
     */
    void measureOverload(List<Long> starts, List<FaultBand> faults, Map<String, Double> measures) {
        if (ok + failed + unknown == 0) {
            return;
        }
        LongPredicate grewUntil =
                time -> starts.stream().anyMatch(start -> start < time && Backlog.grows(waiting, start, time));
        boolean grows = grewUntil.test(end)
                && !Backlog.isExplainedBy(faults, end, grewUntil, until -> Backlog.rises(waiting, until, end));
        measures.put(Measures.OVERLOADED, grows ? 1.0 : 0.0);
    }

    /** Returns true if the throughput stayed clearly below this rate from a time on, although operations waited. */
    boolean fallsShortOf(double perSecond, long since) {
        return Backlog.fallsShortOf(waiting, perSecond, since, end);
    }

    /**
     * Adds the times that had not ended with the load, after {@link #measure}: a fault from which the group had not
     * recovered, or an outage.
     *
     * @param until as for {@link #measure}
     * @param measures the measures added by {@link #measure}
     * @param times receives the length of each time up to the end, by the name of its measure
     */
    public void censored(long until, Map<String, Double> measures, Map<String, Double> times) {
        if (!disturbances.isEmpty()) {
            times.put(Measures.RECOVERY, measures.get(Measures.RECOVERY));
        }
        if (outage.open()) {
            times.put(Measures.OUTAGE, measures.get(Measures.OUTAGE));
        }
        if (outage.open() || lastSuccess < 0 || (!disturbances.isEmpty() && until - gapFrom() >= longestGap)) {
            times.put(Measures.UNAVAILABILITY, measures.get(Measures.UNAVAILABILITY));
        }
    }

    private void succeed(long now) {
        if (now > warmup && now <= end) {
            succeeded++;
            if (lastInLoad >= 0 || waiting.countsFirstWait(warmup)) {
                longestGap = Math.max(longestGap, now - gapFrom());
            }
        }
        if (now <= end) {
            lastInLoad = now;
        }
        lastSuccess = now;
    }

    /**
     * Returns the start of the current period without a success: the end of the warm-up, or the last success after it.
     */
    private long gapFrom() {
        return Math.max(lastInLoad, warmup);
    }

    private static void figures(String kind, List<QuickHistogram> parts, Map<String, Double> measures) {
        if (parts.stream().anyMatch(part -> part.size() > 0)) {
            LatencyFigures.measure(kind, Measures.LATENCY_FIGURES, parts, measures);
        }
    }

    static String kind(Action action) {
        return action instanceof Action.Read ? "read" : action instanceof Action.Write ? "write" : "cas";
    }
}
