package dev.drydock.player.queues;

import dev.drydock.engine.balance.QueueWitness.Turn;
import java.util.ArrayList;
import java.util.List;

/** What happened to the processes of one queue's servers. They are kept apart from the landmarks, which frequent pauses would crowd out. */
final class ProcessEvents {
    /** Most freezes and resumptions that are kept, and also most other events. */
    static final int MOST = 50_000;

    private final List<Event> events = new ArrayList<>();
    private int freezes;

    /**
     * One event.
     *
     * @param landmarks the number of {@link BrokerEvents} before it
     * @param poison the message that caused a crash; 0 if none did
     */
    record Event(long time, int landmarks, int server, Turn turn, long poison) {

        boolean isFreeze() {
            return turn == Turn.FREEZES || turn == Turn.RESUMES;
        }
    }

    void add(Event event) {
        if ((event.isFreeze() ? freezes : events.size() - freezes) < MOST) {
            freezes += event.isFreeze() ? 1 : 0;
            events.add(event);
        }
    }

    /** Returns the events in order. */
    List<Event> all() {
        return events;
    }
}
