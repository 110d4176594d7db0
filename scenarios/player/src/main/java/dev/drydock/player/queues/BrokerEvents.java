package dev.drydock.player.queues;

import dev.drydock.engine.balance.QueueWitness.Notice;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The landmarks of one queue: its outages, rebalances and closed channels, and the faults of its servers. */
final class BrokerEvents {
    /** Most events that are kept; later ones are only counted. */
    static final int MOST = 5_000;

    private final List<Event> events = new ArrayList<>();
    private final Map<Integer, Event> faults = new TreeMap<>();
    private Event outage;
    private Event rebalance;
    private long leftOut;

    /** A moment, or a stretch of time that begins with it. */
    static final class Event {
        final long from;
        /** One of {@code outage}, {@code rebalance}, {@code channel}, {@code fault} and {@code other}. */
        final String what;
        /** -1 if it concerns no single server. */
        final int server;

        final String text;
        /** What the broker or a consumer reported; null for the faults of a server, whose text is no clause. */
        final Notice notice;
        /** {@link Long#MAX_VALUE} if it lasts until the end. */
        long until;

        Event(long from, String what, int server, String text, Notice notice) {
            this.from = from;
            this.what = what;
            this.server = server;
            this.text = text;
            this.notice = notice;
            this.until = from;
        }
    }

    /** Notes the faults that a server has from now on; empty if it has none. */
    void fault(long now, int server, String text) {
        Event before = faults.get(server);
        if (before != null && before.text.equals(text)) {
            return;
        }
        end(faults.remove(server), now);
        if (!text.isEmpty()) {
            Event fault = add(new Event(now, "fault", server, text, null));
            fault.until = Long.MAX_VALUE;
            faults.put(server, fault);
        }
    }

    /** Notes a remark of the broker or of a consumer, in these words. */
    void remark(long now, Notice notice, String text) {
        Event event = add(
                switch (notice.kind()) {
                    case BROKER_DOWN -> new Event(now, "outage", -1, text, notice);
                    case REBALANCE_BEGINS -> new Event(now, "rebalance", -1, text, notice);
                    case CHANNEL_CLOSED -> new Event(now, "channel", notice.server(), text, notice);
                    case POISON_CRASH -> new Event(now, "fault", notice.server(), text, notice);
                    case BROKER_BACK, REBALANCE_ENDS, OTHER -> new Event(now, "other", -1, text, notice);
                });
        switch (notice.kind()) {
            case BROKER_DOWN -> {
                outage = event;
                outage.until = Long.MAX_VALUE;
            }
            case BROKER_BACK -> end(outage, now);
            // Only a rebalance of the classic protocol has an end.
            case REBALANCE_BEGINS -> rebalance = event;
            case REBALANCE_ENDS -> {
                end(rebalance, now);
                rebalance = null;
            }
            case CHANNEL_CLOSED, POISON_CRASH, OTHER -> {}
        }
    }

    private static void end(Event event, long now) {
        if (event != null) {
            event.until = now;
        }
    }

    private Event add(Event event) {
        if (events.size() < MOST) {
            events.add(event);
        } else {
            leftOut++;
        }
        return event;
    }

    /** Returns the events in the order of their beginning. */
    List<Event> all() {
        return events;
    }

    long leftOut() {
        return leftOut;
    }
}
