package dev.drydock.sim.service.queue;

import dev.drydock.engine.balance.QueueWitness;
import dev.drydock.protocol.Described;
import dev.drydock.record.TraceEvent.What;
import dev.drydock.sim.service.spec.ServerSpec;
import dev.drydock.sim.trace.Tracing;
import java.util.Locale;

/** Traces every step of the messages of one queue. Messages have the numbers that the player and the laws use. */
public final class MessageTrace implements QueueWitness {
    private static final String NONE = "-";
    private static final double MILLISECOND = 1e6;

    private final Tracing tracing;
    private Described queue;
    private Facts facts;
    /** Where the next message comes from, and where the next dead letter goes. */
    private String from = "";

    private String to = "";

    private MessageTrace(Tracing tracing) {
        this.tracing = tracing;
    }

    /** Traces a queue from now on. */
    public static void start(QueueParts parts, Tracing tracing) {
        Introduction.of(parts, new MessageTrace(tracing));
    }

    @Override
    public void begin(Described what, Facts known) {
        queue = what;
        facts = known;
    }

    @Override
    public void comesFrom(String source, long serial, long since, int failures) {
        from = ", was message " + serial + " of " + source;
    }

    @Override
    public void goesTo(String target, String why) {
        to = why.isEmpty() ? "" : (target == null ? "; dropped: " : "; parked: ") + why;
    }

    @Override
    public void due(long now, int message) {
        add(What.REMARK, queue.name(), NONE, message, "due");
    }

    @Override
    public void published(long now, int message, long serial, boolean poisoned) {
        add(What.REQUEST, queue.name(), NONE, message, (poisoned ? "published, poison" : "published") + from);
        from = "";
    }

    @Override
    public void stored(long now, int message, int partition, long offset, String key) {
        String place = partition < 0 ? "" : " in " + queue.partition(partition) + " at offset " + offset;
        add(What.PERSISTED, queue.name(), NONE, message, "stored" + place + (key == null ? "" : ", key " + key));
    }

    @Override
    public void step(long now, int message, Step step, int server, String why) {
        String consumer = server < 0 ? NONE : ServerSpec.name(server);
        String broker = queue.name();
        switch (step) {
            case DELIVERED ->
                add(What.SEND, broker, consumer, message, facts.isRedelivered(message) ? "redelivered" : "delivered");
            case STARTED -> add(What.DELIVER, consumer, broker, message, "started");
            case DONE -> add(What.APPLY, consumer, broker, message, "done " + age(now, message) + but(why));
            case DONE_AGAIN ->
                add(What.DUPLICATE, consumer, broker, message, "done again " + age(now, message) + but(why));
            case FAILED -> add(What.REMARK, consumer, broker, message, "failed: " + why);
            case INTERRUPTED -> add(What.REMARK, consumer, broker, message, "interrupted: " + why);
            case RETURNED -> add(What.REPLY, broker, consumer, message, "returned: " + why);
            case ACKNOWLEDGED ->
                add(
                        What.REPLY,
                        broker,
                        NONE,
                        message,
                        (queue.partitions() > 0 ? "out of the lag: " : "removed: ") + why);
            case REFUSED -> add(What.DROP, broker, NONE, message, "refused: " + why);
            case DEAD_LETTERED -> add(What.DROP, broker, NONE, message, "dead letter: " + why + to);
            case LOST -> add(What.DROP, broker, NONE, message, "lost: " + why);
        }
    }

    private static String but(String clause) {
        return clause.isEmpty() ? "" : ", but " + clause;
    }

    @Override
    public void turned(long now, int server, Turn turn) {
        What what = switch (turn) {
            case STARTS, RESTARTS -> What.START;
            case CRASHES -> What.CRASH;
            case FREEZES -> What.PAUSE;
            case RESUMES -> What.RESUME;
            case EXITS -> What.HALT;
            case CUT_OFF, REACHABLE, STOPS, CONTINUES -> What.REMARK;
        };
        tracing.tell(what, ServerSpec.name(server), queue.name(), "its process " + turn.words());
    }

    private String age(long now, int message) {
        return String.format(Locale.ROOT, "%.3f ms after publishing", (now - facts.published(message)) / MILLISECOND);
    }

    private void add(What what, String node, String peer, int message, String detail) {
        tracing.tell(what, node, peer, "message " + facts.serial(message) + ": " + detail);
    }

    @Override
    public void remark(long now, Notice notice) {
        tracing.tell(What.REMARK, queue.name(), NONE, notice.text());
    }
}
