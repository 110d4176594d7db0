package dev.drydock.scenario.recount;

import dev.drydock.engine.balance.QueueWitness.Step;
import dev.drydock.scenario.recount.QueueLog.Event;
import dev.drydock.scenario.recount.QueueLog.Stay;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** One message, through all queues. */
final class QueueMessage {

    /** In its first queue. */
    final long serial;

    final List<Stay> stays = new ArrayList<>();
    final List<Event> events = new ArrayList<>();
    /** Null if it has not ended. */
    Event end;
    /** The place of the event in which it was first done. */
    int firstDone = Integer.MAX_VALUE;

    QueueMessage(long serial) {
        this.serial = serial;
    }

    /** It ends when it is first done, or when its last copy is given up. */
    void findEnd() {
        Set<Stay> copies = new HashSet<>(List.of(stays.getFirst()));
        for (Event event : events) {
            if (event.step() == Step.REFUSED || event.step() == Step.LOST || event.step() == Step.DEAD_LETTERED) {
                copies.remove(event.stay());
            }
            if (event.goesOn()) {
                copies.add(event.stay().next.get(event.place()));
            }
            if (event.step() == Step.DONE || copies.isEmpty()) {
                end = event;
                return;
            }
        }
    }

    boolean succeeded() {
        return end != null && end.step() == Step.DONE;
    }

    boolean isOpenAt(int place) {
        return end == null || place <= end.place();
    }

    /** Returns the events in which it, or a copy of it, went on to another queue. */
    Stream<Event> moves() {
        return events.stream().filter(Event::goesOn);
    }
}
