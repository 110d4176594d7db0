package dev.drydock.player.queues;

import dev.drydock.engine.balance.QueueWitness.Notice;
import dev.drydock.protocol.text.CountText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Finds what happened to the broker and to the processes of consumers during the way of one message. */
final class Meanwhile {
    /** Most events of the broker in one way, and most freezes and resumptions. */
    private static final int MOST_EVENTS = 6;
    /** Most crashes, starts and stops in one way. */
    private static final int MOST_TURNS = 12;

    private final QueueTape queue;
    private final Way way;
    private final long end;
    /** The servers that had the message, or that a listed event of the broker names. */
    private final Set<Integer> servers = new TreeSet<>();

    private final List<Placed> found = new ArrayList<>();

    /** A line, with its place among the landmarks, which have the odd numbers. */
    private record Placed(int place, Line line) {}

    private Meanwhile(QueueTape queue, Way way, List<Line> own) {
        this.queue = queue;
        this.way = way;
        this.end = own.getLast().time();
        own.forEach(line -> servers.add(line.server()));
    }

    /** Returns the lines to add to the steps of a way, in order. */
    static List<Line> of(QueueTape queue, Way way, List<Line> own) {
        Meanwhile meanwhile = new Meanwhile(queue, way, own);
        meanwhile.addRemarks();
        meanwhile.addTurns(false, MOST_TURNS);
        meanwhile.addTurns(true, MOST_EVENTS);
        return meanwhile.found.stream()
                .sorted(Comparator.<Placed>comparingLong(placed -> placed.line().time())
                        .thenComparingInt(Placed::place))
                .map(Placed::line)
                .toList();
    }

    private boolean isDuring(long time) {
        return time > way.published && time <= end;
    }

    private void addRemarks() {
        List<BrokerEvents.Event> all = queue.events.all();
        List<Integer> places = new ArrayList<>();
        for (int place = 0; place < all.size(); place++) {
            BrokerEvents.Event event = all.get(place);
            // A crash by poison is listed with the other crashes.
            if (event.notice != null
                    && event.notice.kind() != Notice.Kind.POISON_CRASH
                    && isDuring(event.from)
                    && (event.server < 0 || servers.contains(event.server))) {
                places.add(place);
            }
        }
        for (int at = 0; at < Math.min(places.size(), MOST_EVENTS); at++) {
            BrokerEvents.Event event = all.get(places.get(at));
            String text = "Meanwhile, " + event.text + "."
                    + more(at == MOST_EVENTS - 1 ? places.size() - MOST_EVENTS : 0, "");
            servers.add(event.notice.server());
            found.add(new Placed(2 * places.get(at) + 1, new Line(event.from, "meanwhile", text)));
        }
    }

    private void addTurns(boolean freezes, int most) {
        List<ProcessEvents.Event> events = queue.processes.all().stream()
                .filter(event ->
                        event.isFreeze() == freezes && isDuring(event.time()) && servers.contains(event.server()))
                .toList();
        for (int at = 0; at < Math.min(events.size(), most); at++) {
            ProcessEvents.Event event = events.get(at);
            String more = more(at == most - 1 ? events.size() - most : 0, " of this kind");
            found.add(new Placed(2 * event.landmarks(), line(event, more)));
        }
    }

    private Line line(ProcessEvents.Event event, String more) {
        String server = queue.consumer(event.server(), -1);
        if (way.equals(queue.way(event.poison()))) {
            return new Line(event.time(), "crashed", event.server(), -1, "It crashes " + server + "." + more, null);
        }
        String text = event.poison() == 0
                ? server + " " + event.turn().words()
                : "poison message " + CountText.grouped(event.poison()) + " crashes " + server;
        return new Line(event.time(), "meanwhile", "Meanwhile, " + text + "." + more);
    }

    private static String more(int later, String kind) {
        return later == 0
                ? ""
                : " " + CountText.grouped(later, "later event") + kind + " " + CountText.form(later, "is", "are")
                        + " not listed here.";
    }
}
