package dev.drydock.player.queues;

import dev.drydock.player.queues.Notables.Kind;
import dev.drydock.player.services.Figures;
import dev.drydock.protocol.InputException;
import dev.drydock.protocol.text.CountText;
import dev.drydock.report.text.JsonMap;
import dev.drydock.report.text.JsonText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Answers the questions of a page about the queues of a trial, as JSON. Queues and their servers have numbers from 0 in the order of
 * the overview, messages from 1 in the order in which they were published to their queue, and times are in nanoseconds.
 */
public final class MessagesDesk {
    private static final String ANY = "any";
    private static final String SLOWEST = "slowest";

    private final MessageTape tape;
    private final long end;

    /** Creates the desk for the tape of a trial that has ended at this time. */
    public MessagesDesk(MessageTape tape, long end) {
        this.tape = tape;
        this.end = end;
    }

    /** Describes the queues with their servers and landmarks, and names the message to show first. */
    public String overview() {
        return JsonText.inScript(JsonMap.of(
                "until", end,
                "grain", tape.levels.grain(),
                "queue", tape.queues.indexOf(tape.chosenQueue()),
                "message", tape.chosenMessage(),
                "queues", tape.queues.stream().map(this::queue).toList()));
    }

    private Map<String, Object> queue(QueueTape queue) {
        List<Object> servers = new ArrayList<>();
        for (QueueTape.Server server : queue.servers.subList(0, Math.min(queue.servers.size(), QueueTape.MOST_LANES))) {
            servers.add(JsonMap.of(
                    "name", queue.consumer(servers.size(), -1),
                    "cores", server.cores(),
                    "opened", server.opened,
                    "points", server.holds.count()));
        }
        Map<String, Object> counts = JsonMap.of(
                ANY,
                queue.notables.published(),
                SLOWEST,
                queue.notables.slowest().size());
        for (Kind kind : Kind.values()) {
            counts.put(kind.word(), queue.notables.count(kind));
        }
        List<Object> events = new ArrayList<>();
        queue.events
                .all()
                .forEach(event -> events.add(JsonMap.of(
                        "what", event.what,
                        "from", event.from,
                        "until", Math.min(event.until, end),
                        "server", event.server,
                        "text", event.text,
                        "remark", event.notice != null)));
        return JsonMap.of(
                "name", queue.described.name(),
                "broker", queue.described.broker(),
                "log", queue.isLog(),
                "points", queue.length.count(),
                "servers", servers,
                "first", queue.first(),
                "recorded", queue.ways.size(),
                "counts", counts,
                "firsts", neighbours(queue, 0, true),
                "events", events,
                "partial", partial(queue));
    }

    /** Says what is left out; empty if nothing is. */
    private static String partial(QueueTape queue) {
        List<String> sentences = new ArrayList<>();
        int published = queue.notables.published();
        if (queue.ways.size() < published && !queue.ways.isEmpty()) {
            sentences.add("The ways of messages " + CountText.grouped(queue.first()) + " to "
                    + CountText.grouped(queue.first() + queue.ways.size() - 1L) + " are loaded.");
        }
        if (published == MessageName.MOST) {
            sentences.add("Messages after the first " + CountText.grouped(published) + " are not counted.");
        }
        if (queue.servers.size() > QueueTape.MOST_LANES) {
            sentences.add("The picture has the first " + QueueTape.MOST_LANES + " of "
                    + CountText.grouped(queue.servers.size()) + " servers.");
        }
        if (queue.events.leftOut() > 0) {
            sentences.add("Faults and events of the broker after "
                    + Figures.time(queue.events.all().getLast().from) + " are left out, as there are more than "
                    + CountText.grouped(BrokerEvents.MOST) + ".");
        }
        return String.join(" ", sentences);
    }

    /** Returns the curves and the messages for drawing; see {@link MessageColumns} for the layout. */
    public byte[] columns() {
        return MessageColumns.of(tape, end);
    }

    private QueueTape queue(int number) {
        if (number < 0 || number >= tape.queues.size()) {
            throw new InputException("the queue must be from 0 to " + (tape.queues.size() - 1) + ", not " + number);
        }
        return tape.queues.get(number);
    }

    /**
     * Describes the way of a message, and names the next and the previous message of each kind. There are no lines if the way is not
     * recorded.
     *
     * @throws InputException if there is no such message
     */
    public String way(int queueNumber, int number) {
        QueueTape queue = queue(queueNumber);
        int published = queue.notables.published();
        if (number < 1 || number > published) {
            throw new InputException(
                    published == 0
                            ? "no message was published to " + queue.described.name() + " in this trial"
                            : "a message of " + queue.described.name() + " must be from 1 to "
                                    + CountText.grouped(published) + ", not " + CountText.grouped(number));
        }
        Way way = queue.way(number);
        List<Line> lines = way == null ? List.of() : WayText.of(queue, way, end);
        return JsonText.inScript(JsonMap.of(
                "queue",
                queueNumber,
                "number",
                number,
                "outcome",
                way == null ? "" : outcome(way),
                "ended",
                way == null || way.end == null ? -1 : way.end.time(),
                "kinds",
                Stream.of(Kind.values())
                        .filter(kind -> queue.notables.is(kind, number))
                        .map(Kind::word)
                        .toList(),
                "rank",
                queue.notables.slowest().indexOf(number) + 1,
                "lines",
                lines.stream().map(this::line).toList(),
                "next",
                neighbours(queue, number, true),
                "previous",
                neighbours(queue, number, false)));
    }

    private static String outcome(Way way) {
        if (way.end == null) {
            return Kind.UNFINISHED.word();
        }
        String how = switch (way.end.step()) {
            case DEAD_LETTERED -> Kind.DEAD_LETTER.word();
            case LOST -> Kind.LOST.word();
            case REFUSED -> Kind.REFUSED.word();
            default -> "done";
        };
        return how + (way.end.time() == way.published ? "" : " after " + Figures.time(way.end.time() - way.published));
    }

    private Map<String, Object> line(Line line) {
        MessageName link = line.link();
        return JsonMap.of(
                "time", line.time(),
                "what", line.what(),
                "server", line.server(),
                "since", line.since(),
                "text", line.text(),
                "link",
                        link == null
                                ? null
                                : JsonMap.of(
                                        "queue",
                                        tape.queues.indexOf(tape.named(link.queue())),
                                        "number",
                                        link.number()));
    }

    /** Returns the next or previous message of each kind, or 0. The slowest follow each other by rank. */
    private static Map<String, Object> neighbours(QueueTape queue, int number, boolean forward) {
        int step = forward ? 1 : -1;
        List<Integer> slowest = queue.notables.slowest();
        int rank = slowest.indexOf(number) + step;
        Map<String, Object> found = JsonMap.of(
                ANY, number + step > queue.notables.published() ? 0 : number + step,
                SLOWEST, rank < 0 || rank >= slowest.size() ? 0 : slowest.get(rank));
        for (Kind kind : Kind.values()) {
            found.put(kind.word(), queue.notables.find(kind, number, forward));
        }
        return found;
    }

    /**
     * Returns the recorded message that a server handled closest to a time; 0 if there is none within this many nanoseconds.
     *
     * @param server -1 for the message that was published closest to the time
     */
    public int near(int queueNumber, int server, double nanos, double within) {
        QueueTape queue = queue(queueNumber);
        long time = (long) nanos;
        long least = (long) within + 1;
        int found = 0;
        for (int place = 0; place < queue.ways.size(); place++) {
            Way way = queue.ways.get(place);
            long distance = server < 0 ? Math.abs(way.published - time) : way.distance(server, time);
            if (distance < least) {
                least = distance;
                found = queue.first() + place;
            }
        }
        return found;
    }
}
