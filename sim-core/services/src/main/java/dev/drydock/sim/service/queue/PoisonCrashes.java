package dev.drydock.sim.service.queue;

import dev.drydock.record.TimelineEvent;
import dev.drydock.record.TimelineEvent.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** The crashes that poison causes and the starts after them, for the timeline. Faults and containers report their own. */
final class PoisonCrashes {
    /** Most crashes that are listed. */
    private static final int MOST = 1_000;

    private final List<TimelineEvent> events = new ArrayList<>();
    /** Servers whose last listed event is a crash. */
    private final Set<String> down = new TreeSet<>();

    private long crashes;

    void crashed(long now, String server) {
        if (++crashes <= MOST) {
            down.add(server);
            events.add(new TimelineEvent(now, Kind.CRASHED, server, 0, "on a poison message"));
        } else if (crashes == MOST + 1) {
            events.add(TimelineEvent.Mark.CRASHES_FULL.at(now, server));
        }
    }

    /** Notes that the time of a crash is over; if a fault keeps the server down, that reports the start. */
    void over(long now, String server, boolean starts) {
        if (down.remove(server) && starts) {
            events.add(new TimelineEvent(now, Kind.STARTED, server, 0, ""));
        }
    }

    /** Returns the events in order, with a prefix before the names of servers. */
    List<TimelineEvent> timeline(String prefix) {
        return events.stream()
                .map(event -> new TimelineEvent(
                        event.timeNanos(), event.kind(), prefix + event.node(), 0, event.text(), event.mark()))
                .toList();
    }
}
