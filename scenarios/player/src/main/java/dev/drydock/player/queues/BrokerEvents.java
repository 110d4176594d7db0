package dev.drydock.player.queues;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The landmarks of one queue: its outages, rebalances and closed channels, and the faults of its servers. */
final class BrokerEvents {
    /** Most events that are kept; later ones are only counted. */
    static final int MOST = 5_000;

    private static final Pattern SERVER = Pattern.compile(" s([0-9]+)");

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
        /** Whether the broker or a consumer reported it, so that its text is a clause. */
        final boolean isRemark;
        /** {@link Long#MAX_VALUE} if it lasts until the end. */
        long until;

        Event(long from, String what, int server, String text, boolean isRemark) {
            this.from = from;
            this.what = what;
            this.server = server;
            this.text = text;
            this.isRemark = isRemark;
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
            Event fault = add(new Event(now, "fault", server, text, false));
            fault.until = Long.MAX_VALUE;
            faults.put(server, fault);
        }
    }

    /** Notes a remark of the broker or of a consumer, whose kind follows from its first words. */
    void remark(long now, String text) {
        if (text.equals("the broker is down")) {
            outage = add(new Event(now, "outage", -1, text, true));
            outage.until = Long.MAX_VALUE;
        } else if (text.startsWith("a rebalance begins")) {
            // Only a rebalance of the classic protocol has an end.
            rebalance = add(new Event(now, "rebalance", -1, text, true));
        } else if (text.startsWith("the broker closes the channel")) {
            add(new Event(now, "channel", server(text), text, true));
        } else if (text.startsWith("a poison message crashes")) {
            add(new Event(now, "fault", server(text), text, true));
        } else {
            add(new Event(now, "other", -1, text, true));
            if (text.equals("the broker is back")) {
                end(outage, now);
            } else if (text.startsWith("the rebalance ends") || text.startsWith("the group is empty")) {
                end(rebalance, now);
                rebalance = null;
            }
        }
    }

    /** Returns the first server that a remark names; -1 if it names none. */
    static int server(String text) {
        Matcher name = SERVER.matcher(text);
        return name.find() ? Integer.parseInt(name.group(1)) - 1 : -1;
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
