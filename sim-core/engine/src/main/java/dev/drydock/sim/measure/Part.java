package dev.drydock.sim.measure;

import dev.drydock.record.FaultBand;
import dev.drydock.record.MachineReplicas;
import dev.drydock.record.Operation;
import dev.drydock.record.ReplicaPoint;
import dev.drydock.record.SeriesPoint;
import dev.drydock.record.ServerLoad;
import dev.drydock.record.TimelineEvent;
import dev.drydock.record.Verdict;
import dev.drydock.record.course.Miss;
import dev.drydock.record.course.Recording;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import org.HdrHistogram.Histogram;

/**
 * One of several parts of a simulation: a consensus group, services, a deployment. A {@link TrialRun} starts it,
 * notifies it when the warm-up and the load end, and then collects its results.
 */
public interface Part {

    /** Limits the history of its clients, if it has any, before the start. */
    default void limit(HistoryLimit limit) {}

    /** Starts at time 0. */
    void start();

    /**
     * Returns true while the trial should wait for this part to be at work. It is asked after each second of the
     * {@linkplain dev.drydock.sim.Simulation#prelude prelude}, if there is one, and must give up in bounded time.
     */
    default boolean isStarting() {
        return false;
    }

    /** Returns the time after which the trial runs no event for this part, although it {@link #isBusy}. */
    default long horizon() {
        return Long.MAX_VALUE;
    }

    /** Returns how much longer the prelude must last once all parts are at work, to give this part's timers a random phase. */
    default long lingerNanos() {
        return 0;
    }

    /**
     * Marks the end of the prelude, if there is one.
     *
     * @return what is not at work although the trial begins, each in a few words
     */
    default List<String> markRunning() {
        return List.of();
    }

    /** Marks the end of the warm-up. */
    default void markWarmup() {}

    /** Marks the end of the load. The trial goes on, and timers fire, as long as any part {@linkplain #isBusy is busy}. */
    void markEnd();

    /** True if a trial that lasts {@linkplain MeasureSpec#untilLeader until there is a leader} is over. */
    default boolean isOver() {
        return false;
    }

    /** True if something is in progress after the end of the load that will end by itself. */
    default boolean isBusy() {
        return false;
    }

    /** Adds all measures, after {@link #markEnd}. */
    void measure(Map<String, Double> measures);

    /**
     * Reports times that were still running at the end of the load, after {@link #measure}.
     *
     * @param measures all measures
     * @param times receives how long each had lasted, by the name of its measure
     */
    default void censored(Map<String, Double> measures, Map<String, Double> times) {}

    /** Adds its tracks and what became of its requests, after {@link #measure} and {@link #series}. */
    default void record(Recording recording) {}

    /** Returns what was planned but had not happened by the end of the load, each in a few words with the reason. */
    default List<String> missing() {
        return List.of();
    }

    /** Like {@link #missing}, for Drydock's own parts that also run live: a comparison needs the kinds. */
    default List<Miss> misses() {
        return missing().stream().map(Miss::other).toList();
    }

    /** Adds histograms in nanoseconds. */
    default void latencies(SortedMap<String, Histogram> latencies) {}

    /** Returns which properties held and which did not. */
    default List<Verdict> verdicts() {
        return List.of();
    }

    /** Returns the key events in order. */
    default List<TimelineEvent> timeline() {
        return List.of();
    }

    /** Returns faults and changes with their durations. */
    default List<FaultBand> bands() {
        return List.of();
    }

    /** Returns what clients or callers measured, interval by interval. */
    default List<SeriesPoint> series() {
        return List.of();
    }

    /** Returns the places of clients, as in {@link dev.drydock.record.History#places}. */
    default List<String> clientPlaces() {
        return List.of();
    }

    /** Returns the operations of clients in order of invocation. */
    default List<Operation> operations() {
        return List.of();
    }

    /** Returns how the load was spread over servers. */
    default List<ServerLoad> loads() {
        return List.of();
    }

    /** Returns the number of replicas, in order of time. */
    default List<ReplicaPoint> replicas() {
        return List.of();
    }

    /** Returns the machines on which replicas served. */
    default List<MachineReplicas> machines() {
        return List.of();
    }

    /** Releases what it holds outside the simulation, when the trial has ended in any way. It may be called again. */
    default void close() {}
}
