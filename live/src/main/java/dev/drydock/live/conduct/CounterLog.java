package dev.drydock.live.conduct;

import dev.drydock.live.conduct.Control.ControlException;
import dev.drydock.live.outcome.CounterReading;
import dev.drydock.live.plan.Plans;
import dev.drydock.record.LiveOverheads;
import dev.drydock.record.LiveRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * Readings of what the processes count and time. After a restart a process starts from zero, so each of its lives is
 * recorded separately.
 *
 * Only what was timed between the end of the warm-up ({@link #forgetTimings}) and the end of the load ({@link #close})
 * is kept: a cold Java machine and the durability test are not part of what the model describes. Counters keep running,
 * because they are evaluated by differences.
 */
final class CounterLog {
    private static final Duration PATIENCE = Duration.ofSeconds(1);
    private static final String FORGET = "/control/forget";

    private final Processes processes;
    private final List<CounterReading> counted = new ArrayList<>();
    private final Map<Life, Timed> timed = new LinkedHashMap<>();
    private final Set<String> loads = new TreeSet<>();
    /** One reading of a life at a time: if answers overtook each other, counters would seem to fall, as in a restart. */
    private final Map<Life, Object> turns = new ConcurrentHashMap<>();

    private boolean closed;

    private record Life(String process, int number) {}

    private record Timed(List<LiveRecord.Sampled> sampled, LiveOverheads overheads) {}

    /**
     * @param members of the run; the counters of load generators come with their results
     */
    CounterLog(Processes processes, List<Member> members) {
        this.processes = processes;
        members.stream()
                .filter(member -> member.kind() == Member.Kind.LOAD)
                .map(Member::name)
                .forEach(loads::add);
    }

    /** Reads the counters of all running processes in parallel. Does not wait for slow ones. */
    void read() {
        readAll(processes.names());
    }

    /**
     * Reads the counters before a fault hits these processes. It waits only for them, and leaves out the others' timings,
     * because the fault is late by as long as this takes.
     */
    void readBeforeFault(Collection<String> hit) {
        readAll(hit);
        processes.names().stream()
                .filter(name -> !hit.contains(name) && !loads.contains(name))
                .forEach(name -> processes.beside(() -> read(name, false)));
    }

    private void readAll(Collection<String> names) {
        List<Thread> threads = names.stream()
                .map(name -> processes.beside(() -> read(name, true)))
                .toList();
        try {
            for (Thread thread : threads) {
                thread.join(PATIENCE);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Reads the counters of a process if it is running. Every request on the control port also resets the process's
     * watchdog.
     *
     * @param timings false if it may leave out its timings
     * @return true if the process answered
     */
    boolean read(String name, boolean timings) {
        if (!processes.isRunning(name)) {
            return false;
        }
        Life life = new Life(name, processes.lives(name));
        try {
            if (loads.contains(name)) {
                processes.commands().call(name, "/control/progress", null);
            } else {
                synchronized (turns.computeIfAbsent(life, any -> new Object())) {
                    take(life, processes.commands().call(name, "/control/measured", Map.of("timings", timings)));
                }
            }
            return true;
        } catch (ControlException | JacksonException e) {
            // The process is starting or ending; the next reading may succeed.
            return false;
        }
    }

    private synchronized void take(Life life, JsonNode answer) {
        if (closed) {
            return;
        }
        SortedMap<String, Long> counters = new TreeMap<>();
        answer.path("counters")
                .properties()
                .forEach(each -> counters.put(each.getKey(), each.getValue().asLong()));
        counted.add(new CounterReading(System.nanoTime(), life.process(), counters));
        if (answer.has("sampled")) {
            timed.put(
                    life,
                    new Timed(
                            listOf(answer.path("sampled"), LiveRecord.Sampled.class),
                            new LiveOverheads(listOf(answer.path("overheads"), LiveOverheads.OfWork.class))));
        }
    }

    private static <T> List<T> listOf(JsonNode array, Class<T> type) {
        return array.valueStream()
                .map(each -> Plans.json().treeToValue(each, type))
                .toList();
    }

    /** Drops what was timed so far, also by processes that are paused or dead now. */
    void forgetTimings() {
        processes.inParallel(processes.names(), name -> {
            if (processes.isRunning(name)) {
                processes.commands().send(name, FORGET, Map.of());
            } else {
                processes.commands().once(name, FORGET, Map.of());
            }
        });
        synchronized (this) {
            timed.clear();
        }
    }

    /** Ignores all later readings. */
    synchronized void close() {
        closed = true;
    }

    synchronized List<CounterReading> counted() {
        return List.copyOf(counted);
    }

    /** Returns the timings from the last reading of each life of a process. */
    synchronized List<LiveRecord.Sampled> sampled() {
        return timed.values().stream().flatMap(each -> each.sampled().stream()).toList();
    }

    /** Returns the overheads in the same readings. */
    synchronized LiveOverheads overheads() {
        return LiveOverheads.sum(timed.values().stream().map(Timed::overheads).toList());
    }
}
