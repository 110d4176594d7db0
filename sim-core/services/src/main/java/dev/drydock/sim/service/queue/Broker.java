package dev.drydock.sim.service.queue;

import dev.drydock.engine.Life;
import dev.drydock.engine.Life.Hold;
import dev.drydock.engine.balance.QueueWitness.Notice;
import dev.drydock.sim.service.queue.cause.MessageCauses;
import dev.drydock.sim.service.queue.cause.QueueRules;
import dev.drydock.sim.service.queue.cause.Reason;
import dev.drydock.sim.service.server.SimServer;
import dev.drydock.sim.service.traffic.RequestDraw;
import dev.drydock.sim.service.traffic.RequestOrigin;
import dev.drydock.sim.service.traffic.RequestTarget;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Holds the messages of one queue, and decides which consumer gets which. */
public abstract class Broker implements RequestTarget {
    private final QueueParts parts;
    private final Life life = new Life(this::follow);

    protected Broker(QueueParts parts) {
        this.parts = parts;
    }

    /** Stores or refuses a new message, and reports that to the ledger. */
    protected abstract void publish(int row, long key);

    /** Creates the consumer of one core of a server; it has not started. */
    protected abstract Consumer consumer(SimServer server, int core);

    protected abstract void goesDown();

    protected abstract void comesUp();

    /** Returns the rows of all messages that it holds, by looking where it keeps them. */
    protected abstract IntStream held();

    /** Returns the number of messages that it reports as waiting for a delivery. */
    public long ready() {
        return parts.ledger().stats().length();
    }

    /** Returns the offsets of each partition; empty if it has none. */
    public List<Offsets> offsets() {
        return List.of();
    }

    /** Counts the messages that are left when the trial is over. Unless this is overridden, all are in one lane. */
    protected void explainRest(MessageCauses causes) {
        Messages messages = parts.ledger().messages();
        causes.left(held(), causes.shared(), 1, row -> messages.is(row, Messages.OUT) ? Reason.PREFETCH : null);
    }

    /** Returns the rules for its causes. Unless this is overridden, they name none of its settings. */
    public QueueRules rules(QueueRules.Trial trial) {
        return new QueueRules(trial);
    }

    @Override
    public final void begin(RequestDraw draw, RequestOrigin origin, int tag) {
        publish(parts.ledger().publish(draw, origin, tag), draw.key);
    }

    public final boolean isDown() {
        return life.is(Hold.DOWN);
    }

    /** Begins or ends an outage; outages may overlap. */
    final void outage(Object reason, boolean begins) {
        life.set(Hold.DOWN, reason, begins);
    }

    private void follow() {
        parts.ledger().causes().outage(isDown());
        if (isDown()) {
            parts.remark(Notice.Kind.BROKER_DOWN, -1, "the broker is down");
            goesDown();
        } else {
            parts.remark(Notice.Kind.BROKER_BACK, -1, "the broker is back");
            comesUp();
        }
    }

    /** Returns when each message was published that has not ended. */
    public final LongStream open() {
        Messages messages = parts.ledger().messages();
        return held().filter(row -> !messages.is(row, Messages.SETTLED)).mapToLong(messages::published);
    }

    /** Takes stock when the trial is over. */
    public final void close(long now) {
        parts.ledger().stats().over(now);
        explainRest(parts.ledger().causes());
        Messages messages = parts.ledger().messages();
        held().forEach(row -> {
            laws().holds(messages.isSettled(row));
            if (!messages.isSettled(row)) {
                parts.ledger().noteAge(messages.published(row), now);
            }
        });
    }

    /** Returns the laws, after {@link #close}. */
    public final QueueLaws laws() {
        return parts.ledger().laws();
    }
}
