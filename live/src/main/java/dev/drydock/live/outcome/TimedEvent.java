package dev.drydock.live.outcome;

import dev.drydock.live.process.LiveEvent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * An event of a trial with its time.
 *
 * @param time since the trial began; 0 for earlier events
 */
record TimedEvent(long time, Object what) {

    /** Returns all events of processes and the controller, and the end of every operation, in chronological order. */
    static List<TimedEvent> of(TrialData data) {
        List<TimedEvent> events = new ArrayList<>();
        // Events before the trial all get the time 0, so they must be in order already.
        for (LiveEvent event : data.events().stream()
                .sorted(Comparator.comparingLong(LiveEvent::nanos))
                .toList()) {
            events.add(new TimedEvent(Math.max(0, event.nanos() - data.beganNanos()), event));
        }
        for (ControllerAction action : data.actions()) {
            events.add(new TimedEvent(Math.max(0, action.nanos() - data.beganNanos()), action));
        }
        data.operations()
                .ifPresent(
                        all -> all.forEach(operation -> events.add(new TimedEvent(operation.endedNanos(), operation))));
        // The sort is stable, so events of one process at the same time keep their order.
        events.sort(Comparator.comparingLong(TimedEvent::time));
        return events;
    }
}
