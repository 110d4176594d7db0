package dev.drydock.live.conduct;

import dev.drydock.sim.fault.NodeMeans;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Finds faults that fall entirely into a restart. A simulated process is back at once after a crash, so it has them, and a real
 * one never does. Thread-safe for different processes.
 *
 * @param <E> the effects of faults; each has a strength, which is 0 without a fault
 */
final class MissedFaults<E> {
    private final Processes processes;
    private final Map<String, Strengths<E>> byProcess = new ConcurrentHashMap<>();
    private volatile boolean closed;

    /**
     * The greatest strengths of the current faults.
     *
     * @param reached that the process has had
     * @param owed that it should have had while it was starting
     */
    private record Strengths<E>(Map<E, Double> reached, Map<E, Double> owed) {}

    MissedFaults(Processes processes) {
        this.processes = processes;
    }

    /**
     * Reports a fault that ends now, and never reached its process. To be called before each change, kill and pause.
     *
     * @param due the effects since the last call; none if the process was meant to be down
     * @param next the effects from now on
     */
    void change(String process, Map<E, Double> due, Map<E, Double> next) {
        if (closed) {
            return;
        }
        Strengths<E> known =
                byProcess.computeIfAbsent(process, any -> new Strengths<>(new HashMap<>(), new HashMap<>()));
        Map<E, Double> now = processes.state(process) == NodeMeans.State.STARTING ? known.owed() : known.reached();
        due.forEach((effect, strength) -> now.merge(effect, strength, Math::max));
        Set<E> effects = new HashSet<>(known.owed().keySet());
        effects.addAll(known.reached().keySet());
        for (E effect : effects) {
            double lasting = next.getOrDefault(effect, 0.0);
            double reached = known.reached().getOrDefault(effect, 0.0);
            double owed = known.owed().getOrDefault(effect, 0.0);
            if (owed > Math.max(reached, lasting)) {
                processes
                        .commands()
                        .missed(process + " had not restarted after a crash, so another fault had no effect");
            }
            known.reached().put(effect, Math.min(reached, lasting));
            known.owed().put(effect, Math.min(owed, lasting));
        }
    }

    /** Ignores all later changes, which come after the load. */
    void close() {
        closed = true;
    }
}
