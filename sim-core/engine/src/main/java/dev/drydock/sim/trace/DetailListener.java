package dev.drydock.sim.trace;

import dev.drydock.protocol.ClientRequest;
import dev.drydock.record.TraceEvent;
import java.util.function.Consumer;

/** A listener of a {@link Tracing} that also gets the value from which each event's text was made. */
public interface DetailListener extends Consumer<TraceEvent> {
    /** Receives an event with its message, journal record, request, reply or string. */
    void accept(TraceEvent event, Object detail);

    @Override
    default void accept(TraceEvent event) {
        accept(event, event.detail());
    }

    /** The detail of a node applying a log entry. */
    record Applied(long index, ClientRequest request) {
        @Override
        public String toString() {
            return "#" + index + " " + request;
        }
    }
}
