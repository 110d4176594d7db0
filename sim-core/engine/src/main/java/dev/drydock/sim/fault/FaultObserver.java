package dev.drydock.sim.fault;

import dev.drydock.record.Disruption;
import dev.drydock.record.TraceEvent;

/** Receives reports of faults. */
public interface FaultObserver {

    /**
     * Called when a fault starts, except for crashes, pauses and halts, which the node itself reports.
     *
     * @param what a few words, such as {@code partition n1 n2 | n3 n4 n5}
     * @param cuts whether it cuts links between nodes
     * @return called when the fault ends
     */
    Runnable began(String what, Disruption disruption, boolean cuts);

    /** Receives another event for the timeline. */
    void remarked(String text);

    /** Receives an event for the trace only. */
    void traced(TraceEvent.What what, String text);
}
