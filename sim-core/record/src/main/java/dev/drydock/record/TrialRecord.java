package dev.drydock.record;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * One trial of a run.
 *
 * @param number from 1
 * @param seed the root seed of this trial
 * @param traceHash hash of all events in order, as 16 hexadecimal digits
 * @param events number of events dispatched by the simulator
 * @param measures values by {@link Measure} name; a measure without a value in this trial is missing
 * @param series the clients' results in intervals of equal length; empty without clients
 * @param loads the load of each server of the services; empty without services, or if there are very many servers
 * @param replicas numbers of replicas of workloads whenever they changed, in order of time; empty without containers
 * @param censored times that had not ended with the trial, by measure name: their length up to that point, which is a
 *     lower bound. Such a time is either missing in {@code measures} or has the same value there
 * @param machines number of serving replicas on each machine, before the first change and at the end; empty without
 *     containers
 * @param conflict why the history is not linearizable; null if it is, and in all but the first such trials of a variant
 * @param tracks further quantities over time
 * @param bottlenecks the services and queues that could not keep up; empty if all had a steady state
 * @param beginning what preceded time 0; null if everything started then
 * @param causes why requests were lost or repeated
 * @param times where the time of successful requests went
 */
@RecordBuilder
@RecordBuilder.Options(enableWither = false)
public record TrialRecord(
        int number,
        long seed,
        String traceHash,
        long events,
        long simulatedNanos,
        SortedMap<String, Double> measures,
        List<Verdict> verdicts,
        List<TimelineEvent> timeline,
        List<FaultBand> faults,
        List<SeriesPoint> series,
        List<ServerLoad> loads,
        List<ReplicaPoint> replicas,
        SortedMap<String, Double> censored,
        List<MachineReplicas> machines,
        Conflict conflict,
        List<Track> tracks,
        List<Bottleneck> bottlenecks,
        Beginning beginning,
        List<CauseCount> causes,
        List<TimeSpent> times) {
    public TrialRecord {
        causes = causes == null ? List.of() : List.copyOf(causes);
        times = times == null ? List.of() : List.copyOf(times);
        bottlenecks = bottlenecks == null ? List.of() : List.copyOf(bottlenecks);
        tracks = tracks == null ? List.of() : List.copyOf(tracks);
        verdicts = List.copyOf(verdicts);
        timeline = List.copyOf(timeline);
        faults = List.copyOf(faults);
        series = List.copyOf(series);
        loads = loads == null ? List.of() : List.copyOf(loads);
        replicas = replicas == null ? List.of() : List.copyOf(replicas);
        censored = censored == null
                ? Collections.emptySortedMap()
                : Collections.unmodifiableSortedMap(new TreeMap<>(censored));
        machines = machines == null ? List.of() : List.copyOf(machines);
    }

    /** Creates a trial without bottlenecks and causes. */
    public TrialRecord(
            int number,
            long seed,
            String traceHash,
            long events,
            long simulatedNanos,
            SortedMap<String, Double> measures,
            List<Verdict> verdicts,
            List<TimelineEvent> timeline,
            List<FaultBand> faults,
            List<SeriesPoint> series,
            List<ServerLoad> loads,
            List<ReplicaPoint> replicas,
            SortedMap<String, Double> censored,
            List<MachineReplicas> machines,
            Conflict conflict,
            List<Track> tracks) {
        this(
                number,
                seed,
                traceHash,
                events,
                simulatedNanos,
                measures,
                verdicts,
                timeline,
                faults,
                series,
                loads,
                replicas,
                censored,
                machines,
                conflict,
                tracks,
                null,
                null,
                null,
                null);
    }

    /** Creates a trial without tracks. */
    public TrialRecord(
            int number,
            long seed,
            String traceHash,
            long events,
            long simulatedNanos,
            SortedMap<String, Double> measures,
            List<Verdict> verdicts,
            List<TimelineEvent> timeline,
            List<FaultBand> faults,
            List<SeriesPoint> series,
            List<ServerLoad> loads,
            List<ReplicaPoint> replicas,
            SortedMap<String, Double> censored,
            List<MachineReplicas> machines,
            Conflict conflict) {
        this(
                number,
                seed,
                traceHash,
                events,
                simulatedNanos,
                measures,
                verdicts,
                timeline,
                faults,
                series,
                loads,
                replicas,
                censored,
                machines,
                conflict,
                null);
    }

    /** Creates a trial without a conflict. */
    public TrialRecord(
            int number,
            long seed,
            String traceHash,
            long events,
            long simulatedNanos,
            SortedMap<String, Double> measures,
            List<Verdict> verdicts,
            List<TimelineEvent> timeline,
            List<FaultBand> faults,
            List<SeriesPoint> series,
            List<ServerLoad> loads,
            List<ReplicaPoint> replicas,
            SortedMap<String, Double> censored,
            List<MachineReplicas> machines) {
        this(
                number,
                seed,
                traceHash,
                events,
                simulatedNanos,
                measures,
                verdicts,
                timeline,
                faults,
                series,
                loads,
                replicas,
                censored,
                machines,
                null);
    }

    /** Creates a trial without the distribution of replicas over machines. */
    public TrialRecord(
            int number,
            long seed,
            String traceHash,
            long events,
            long simulatedNanos,
            SortedMap<String, Double> measures,
            List<Verdict> verdicts,
            List<TimelineEvent> timeline,
            List<FaultBand> faults,
            List<SeriesPoint> series,
            List<ServerLoad> loads,
            List<ReplicaPoint> replicas,
            SortedMap<String, Double> censored) {
        this(
                number,
                seed,
                traceHash,
                events,
                simulatedNanos,
                measures,
                verdicts,
                timeline,
                faults,
                series,
                loads,
                replicas,
                censored,
                null);
    }

    /** Creates a trial in which all measured times had ended. */
    public TrialRecord(
            int number,
            long seed,
            String traceHash,
            long events,
            long simulatedNanos,
            SortedMap<String, Double> measures,
            List<Verdict> verdicts,
            List<TimelineEvent> timeline,
            List<FaultBand> faults,
            List<SeriesPoint> series,
            List<ServerLoad> loads,
            List<ReplicaPoint> replicas) {
        this(
                number,
                seed,
                traceHash,
                events,
                simulatedNanos,
                measures,
                verdicts,
                timeline,
                faults,
                series,
                loads,
                replicas,
                null);
    }

    /** Creates a trial without containers. */
    public TrialRecord(
            int number,
            long seed,
            String traceHash,
            long events,
            long simulatedNanos,
            SortedMap<String, Double> measures,
            List<Verdict> verdicts,
            List<TimelineEvent> timeline,
            List<FaultBand> faults,
            List<SeriesPoint> series,
            List<ServerLoad> loads) {
        this(
                number,
                seed,
                traceHash,
                events,
                simulatedNanos,
                measures,
                verdicts,
                timeline,
                faults,
                series,
                loads,
                List.of());
    }

    /** Creates a trial without services. */
    public TrialRecord(
            int number,
            long seed,
            String traceHash,
            long events,
            long simulatedNanos,
            SortedMap<String, Double> measures,
            List<Verdict> verdicts,
            List<TimelineEvent> timeline,
            List<FaultBand> faults,
            List<SeriesPoint> series) {
        this(number, seed, traceHash, events, simulatedNanos, measures, verdicts, timeline, faults, series, List.of());
    }

    /** Returns this trial with other verdicts. */
    public TrialRecord withVerdicts(List<Verdict> others) {
        return TrialRecordBuilder.builder(this).verdicts(others).build();
    }

    /** Returns this trial with the reason why its history is not linearizable; null for none. */
    public TrialRecord withConflict(Conflict reason) {
        return TrialRecordBuilder.builder(this).conflict(reason).build();
    }

    /** Returns this trial with the times that had not ended with it. */
    public TrialRecord withCensored(SortedMap<String, Double> times) {
        return TrialRecordBuilder.builder(this).censored(times).build();
    }

    /** Returns this trial without its timeline, faults, series, loads, replicas, machines and tracks. */
    public TrialRecord withoutCourse() {
        return TrialRecordBuilder.builder(this)
                .timeline(List.of())
                .faults(List.of())
                .series(List.of())
                .loads(List.of())
                .replicas(List.of())
                .machines(List.of())
                .tracks(List.of())
                .build();
    }
}
