package dev.drydock.live.server;

import dev.drydock.live.http.ProcessMeasures;
import dev.drydock.live.process.Timings;
import dev.drydock.protocol.balance.Ended;
import dev.drydock.record.LiveOverheads;
import dev.drydock.record.LiveRecord.Kind;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Statistics of a server since the run began. For the loop's thread. */
final class ServerMeasures {
    private final String service;
    private final Timings worked;
    private final Timings waited;
    private final Map<Ended, Long> ended = new EnumMap<>(Ended.class);
    private LiveOverheads.Tally overheads = new LiveOverheads.Tally();
    private long workNanos;
    private long withdrawn;
    private long turnedAway;
    private long wastedNanos;
    private long since;
    private double busyBefore;
    private double presentBefore;
    private long takenBefore;

    ServerMeasures(String service, String subject) {
        this.service = service;
        worked = new Timings(Kind.WORK, subject);
        waited = new Timings(Kind.WAIT, subject);
    }

    /** Resets everything at the beginning of the run. */
    void begin(JobQueue queue, long now) {
        forget();
        ended.clear();
        workNanos = 0;
        withdrawn = 0;
        wastedNanos = 0;
        since = now;
        busyBefore = queue.busyArea();
        presentBefore = queue.presentArea();
        takenBefore = queue.requestsTaken();
    }

    /** Discards the timings so far; counters continue. */
    void forget() {
        worked.forget();
        waited.forget();
        overheads = new LiveOverheads.Tally();
    }

    void left(Job job, Ended how) {
        ended.merge(how, 1L, Long::sum);
        if (how == Ended.OK) {
            workNanos += job.worked;
            if (!job.check) {
                waited.add(job.waited);
            }
            if (!job.check && job.calls == null) {
                worked(job);
            }
        }
    }

    /** Times the work of a job. Before its calls, as in a simulation, because long work leaves them less time to succeed. */
    void worked(Job job) {
        worked.add(job.worked);
        overheads.add(service, Math.round(job.size), Math.round(job.offered - job.size), 1);
    }

    /** Counts a request whose client stopped waiting. */
    void withdrawn() {
        withdrawn++;
    }

    /** Counts a connection beyond the limit. */
    void turnedAway() {
        turnedAway++;
    }

    /** Adds core time that was spent on an unused answer. */
    void wasted(long nanos) {
        wastedNanos += nanos;
    }

    /** Returns the number of requests with this outcome. */
    long count(Ended how) {
        return ended.getOrDefault(how, 0L);
    }

    /** @param metered its cores if they are; their service times include throttling, so they say nothing about the work */
    ProcessMeasures toProcessMeasures(JobQueue queue, int cores, Optional<SpinningCores> metered, long now) {
        wasted(queue.takeWasted());
        SortedMap<String, Long> counters = new TreeMap<>();
        counters.put("requests", queue.requestsTaken() - takenBefore);
        counters.put("requests.ok", count(Ended.OK));
        counters.put("requests.failed", count(Ended.FAILED));
        counters.put("requests.rejected", count(Ended.REJECTED));
        counters.put("requests.withdrawn", withdrawn);
        counters.put("connections.turnedAway", turnedAway);
        counters.put("requests.held", (long) queue.requests());
        counters.put("wasted.nanos", wastedNanos);
        counters.put("worked.nanos", workNanos);
        counters.put("busy.nanos", Math.round(queue.busyArea() - busyBefore));
        counters.put("present.nanos", Math.round(queue.presentArea() - presentBefore));
        counters.put("cores", (long) cores);
        counters.put("span.nanos", now - since);
        if (metered.isPresent()) {
            counters.put("computed.nanos", metered.get().computedNanos());
            ProcessHandle.current()
                    .info()
                    .totalCpuDuration()
                    .ifPresent(used -> counters.put("process.nanos", used.toNanos()));
            return new ProcessMeasures(List.of(waited.sampled()), counters);
        }
        return new ProcessMeasures(
                List.of(worked.sampled(), waited.sampled()),
                counters,
                overheads.overheads().overheads());
    }
}
