package dev.drydock.sim.node;

import dev.drydock.protocol.Hold;
import dev.drydock.record.cause.GroupKind;
import dev.drydock.record.cause.Term;
import dev.drydock.sim.Simulation;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;

/** For how long the nodes of a group have {@linkplain Hold held back} writes. */
public final class Holds {
    private final Simulation simulation;

    /** By node; null while it holds nothing back. */
    private final Hold[] present;

    private final Hold[] beforeStop;
    private final boolean[] watched;
    private final long[] since;
    private final long[] held;
    private final long[] full;
    private final long[] delayed;
    private final Map<Hold, long[]> byHold = new LinkedHashMap<>();

    /** Starts with this number of nodes, which hold nothing back. */
    public Holds(Simulation simulation, int nodes) {
        this.simulation = simulation;
        present = new Hold[nodes];
        beforeStop = new Hold[nodes];
        watched = new boolean[nodes];
        since = new long[nodes];
        held = new long[nodes];
        full = new long[nodes];
        delayed = new long[nodes];
    }

    /** Notes that a node handles a request, with which every hold begins. */
    public void requested(int node) {
        watched[node] = true;
    }

    /** True if a node holds back writes, or may have begun to since it was last {@linkplain #set set}. */
    public boolean mayHold(int node) {
        return watched[node];
    }

    /** Notes why a node holds back writes from now on; null if it does not. */
    public void set(int node, Hold hold) {
        watched[node] = hold != null;
        if (!Objects.equals(hold, present[node])) {
            settle(node);
            present[node] = hold;
            since[node] = simulation.now();
        }
    }

    /** Ends the hold of a node that starts or stops. One that resumes has the hold with which it was paused. */
    public void startsOrStops(int node, boolean resumes) {
        Hold last = present[node];
        set(node, resumes ? beforeStop[node] : null);
        beforeStop[node] = last;
    }

    /** Returns for how long a node has held back writes so far. */
    public long held(int node) {
        settle(node);
        return held[node];
    }

    /** Returns the part of that with a {@linkplain Hold.Kind#FULL_WINDOW full window}. */
    public long full(int node) {
        settle(node);
        return full[node];
    }

    /** Returns the part of that in which it waited to fill a batch. */
    public long delayed(int node) {
        settle(node);
        return delayed[node];
    }

    /** Returns the options behind the longest delay for a batch, or else behind the longest other hold, as a detail of a cause. */
    public Term detail(boolean ofDelay) {
        return byHold.keySet().stream()
                .filter(hold -> ofDelay == (hold.kind() == Hold.Kind.BATCH_DELAY))
                .max(Comparator.comparingLong(hold -> byHold.get(hold)[0]))
                .map(hold -> (hold.batchKey().isEmpty() ? Term.NOTHING : GroupKind.SMALL_BATCHES.of(hold.batchKey()))
                        .keyed(hold.key()))
                .orElse(Term.NOTHING);
    }

    private void settle(int node) {
        Hold hold = present[node];
        if (hold != null && since[node] < simulation.now()) {
            long nanos = simulation.now() - since[node];
            since[node] += nanos;
            held[node] += nanos;
            full[node] += hold.kind() == Hold.Kind.FULL_WINDOW ? nanos : 0;
            delayed[node] += hold.kind() == Hold.Kind.BATCH_DELAY ? nanos : 0;
            byHold.computeIfAbsent(hold, any -> new long[1])[0] += nanos;
        }
    }
}
