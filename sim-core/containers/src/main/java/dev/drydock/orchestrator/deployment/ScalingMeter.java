package dev.drydock.orchestrator.deployment;

import dev.drydock.record.Cause;
import dev.drydock.record.CauseCount;
import dev.drydock.record.Fate;
import dev.drydock.record.Population;
import dev.drydock.record.cause.ScalingKind;
import dev.drydock.record.course.Recording;
import dev.drydock.record.course.Window;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.service.cause.OverloadedCallee;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Counts by cause the replicas that the autoscaler of one workload adds and removes, and the evaluations in which it is held back. */
final class ScalingMeter {
    private final Simulation simulation;
    private final Window window;
    private final List<Event> added = new ArrayList<>();
    private final List<Event> removed = new ArrayList<>();
    private final List<Event> obstacles = new ArrayList<>();
    private long evaluations;

    /** A cause with its latest values, which tell how things ended up; its count so far; and its first time. */
    private record Event(Cause cause, long count, long nanos) {
        Event as(Cause other) {
            return new Event(other, count, nanos);
        }
    }

    ScalingMeter(Simulation simulation, Window window) {
        this.simulation = simulation;
        this.window = window;
    }

    /** Like the mean number of replicas, the counts include the warm-up. */
    private boolean isMeasuring() {
        return !simulation.inPrelude() && simulation.now() < window.endNanos();
    }

    void scaled(int replicas, Cause why) {
        if (isMeasuring()) {
            add(replicas > 0 ? added : removed, why, Math.abs(replicas));
        }
    }

    void evaluated(Optional<Cause> obstacle) {
        if (isMeasuring()) {
            evaluations++;
            obstacle.ifPresent(why -> add(obstacles, why, 1));
        }
    }

    private void add(List<Event> events, Cause why, long count) {
        for (int at = 0; at < events.size(); at++) {
            Event first = events.get(at);
            if (first.cause().name().equals(why.name())) {
                events.set(at, new Event(why, first.count() + count, first.nanos()));
                return;
            }
        }
        events.add(new Event(why, count, simulation.now()));
    }

    /**
     * Adds the counts. Removals do not explain the measure: they mostly undo what was added.
     *
     * @param behind the overloaded service for which the replicas wait, so that there is no shortage of them
     */
    void record(String workload, String measure, Optional<OverloadedCallee> behind, Recording recording) {
        Population replicas = new Population(workload, "replica");
        for (Event each : added) {
            Event told = behind.map(callee -> each.as(inVain(callee, ScalingKind.ADDED_IN_VAIN)))
                    .orElse(each);
            recording.add(count(told, replicas, measure, 0));
        }
        removed.forEach(each -> recording.add(count(each, replicas, "", 0)));
        for (Event each : obstacles) {
            Event told = behind.filter(callee -> each.cause().shortage())
                    .map(callee -> each.as(inVain(callee, ScalingKind.HELD_IN_VAIN)))
                    .orElse(each);
            recording.add(count(told, new Population(workload, "evaluation"), measure, evaluations));
        }
    }

    private static Cause inVain(OverloadedCallee callee, ScalingKind kind) {
        return Cause.of(kind.of(callee.name(), callee.term()));
    }

    private static CauseCount count(Event event, Population of, String measure, long among) {
        return new CauseCount(of, Fate.HAPPENED, measure, event.cause(), event.count(), among, event.nanos());
    }
}
