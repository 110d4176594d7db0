package dev.drydock.sim.service.queue.rabbitmq;

import dev.drydock.engine.Timer;
import dev.drydock.protocol.balance.Ended;
import dev.drydock.sim.service.queue.Broker;
import dev.drydock.sim.service.queue.Consumer;
import dev.drydock.sim.service.queue.IntQueue;
import dev.drydock.sim.service.queue.Ledger;
import dev.drydock.sim.service.queue.Messages;
import dev.drydock.sim.service.queue.Messages.Extra;
import dev.drydock.sim.service.queue.QueueParts;
import dev.drydock.sim.service.queue.cause.MessageCauses;
import dev.drydock.sim.service.queue.cause.QueueRules;
import dev.drydock.sim.service.queue.cause.Reason;
import dev.drydock.sim.service.server.SimServer;
import java.util.ArrayDeque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/** The broker of one queue: its length, the time to live, dead letters, and whose turn it is. */
public final class RabbitMq extends Broker {
    /** Share of {@code max-length} at which a full quorum queue accepts messages again. */
    private static final double LOW_LIMIT = 0.8;

    final QueueParts parts;
    final RabbitMqSpec spec;
    /** Null unless the queue {@linkplain RabbitMqSpec#tracksDeliveries tracks them}. */
    final Deliveries deliveries;

    private final boolean classic;
    private final Ledger ledger;
    private final Messages messages;
    private final ReadyMessages ready;
    private final DelayedRetries delayed;
    /** Messages that reached the delivery limit when the broker went down. It gives them up when it is back. */
    private final IntQueue exhausted = new IntQueue();

    private final boolean countsRequeues;
    private final int maxLength;
    private final int redeliveries;
    private final long ttl;
    private final boolean expires;
    private final Timer expiry;
    /** Channels that hold messages or may get some, oldest first. */
    private final Set<Channel> channels = new LinkedHashSet<>();
    /** Channels in turn. In a classic queue, one without room keeps its place until its turn comes. */
    private final ArrayDeque<Channel> turns = new ArrayDeque<>();
    /** With a single active consumer: its channel; null if there is none. */
    private Channel active;
    /** Whether a quorum queue has told its publishers that it is full. */
    private boolean full;

    public RabbitMq(QueueParts parts, RabbitMqSpec spec) {
        this(parts, spec, new ReadyMessages(spec, parts.ledger().messages()::serial));
    }

    RabbitMq(QueueParts parts, RabbitMqSpec spec, ReadyMessages ready) {
        super(parts);
        this.parts = parts;
        this.spec = spec;
        this.classic = spec.type() == RabbitMqSpec.Type.CLASSIC;
        this.ledger = parts.ledger();
        this.messages = ledger.messages();
        this.ready = ready;
        this.deliveries = spec.tracksDeliveries() ? new Deliveries() : null;
        this.delayed = new DelayedRetries(parts.simulation(), ready::restore, this::resume);
        this.countsRequeues = spec.countsRequeues();
        this.maxLength = spec.maxLength().orElse(Integer.MAX_VALUE);
        this.redeliveries = spec.redeliveries().orElse(Integer.MAX_VALUE);
        this.ttl = spec.messageTtlNanos().orElse(Long.MAX_VALUE / 2);
        this.expires = spec.expires();
        this.expiry = parts.simulation().timer(this::dispatch);
    }

    @Override
    protected void publish(int row, long key) {
        if (isDown()) {
            ledger.refused(row, Ended.UNROUTED, "the broker was down");
        } else if (isFull() && spec.overflow() != RabbitMqSpec.Overflow.DROP_HEAD) {
            ledger.stats().limitReached(parts.simulation().now());
            boolean deadLetter = spec.overflow() == RabbitMqSpec.Overflow.REJECT_PUBLISH_DLX;
            if (deadLetter) {
                ledger.deadLetter(row, Ended.REJECTED, -1, "the queue was full (maxlen)");
            }
            ledger.refused(row, Ended.REJECTED, "the queue was full");
        } else {
            if (spec.expiration().isPresent()) {
                // A dead letter loses its expiration; only an application that publishes to a delay queue sets a new
                // one.
                long own = parts.spec().isConsumed() && ledger.hasReturned(row)
                        ? ttl
                        : Math.min(ttl, spec.expiration().get().sample(parts.random()));
                messages.set(row, Extra.EXPIRY, messages.published(row) + own);
            }
            if (deliveries != null) {
                deliveries.open(row);
            }
            ledger.stored(row, -1, 0, null);
            ready.add(row);
            dispatch();
            dropOverflow();
        }
    }

    /** A quorum queue refuses messages only once it is over its limit, and until it is well below it ({@code rabbit_fifo.erl}). */
    private boolean isFull() {
        return classic ? ready.size() >= maxLength : full;
    }

    private long expiryOf(int row) {
        return spec.expiration().isPresent() ? messages.get(row, Extra.EXPIRY) : messages.published(row) + ttl;
    }

    /** Delivers messages for as long as a consumer has room, and drops those at the head that have expired. */
    void dispatch() {
        long now = parts.simulation().now();
        while (ready.size() > 0 && !isDown()) {
            long left = expires ? expiryOf(ready.head()) - now : 1;
            // With a time to live of 0, a message is delivered only if a consumer can take it at once.
            if (left < 0 || (left == 0 && !hasTaker())) {
                dropHead(Ended.TIMED_OUT, "its time to live was over (expired)");
            } else if (hasTaker()) {
                Channel channel = turns.poll();
                channel.deliver(ready.take());
                if (classic || channel.hasRoom()) {
                    turns.add(channel);
                } else {
                    channel.inTurn = false;
                }
            } else {
                if (expires) {
                    expiry.arm(left);
                }
                break;
            }
        }
        full = length() > (full ? (int) (maxLength * LOW_LIMIT) : maxLength);
    }

    /** Returns the number of messages that count towards {@code max-length}. */
    private int length() {
        return ready.size() + delayed.size();
    }

    /** Passes over the channels that have no room, and returns true if one is left. */
    private boolean hasTaker() {
        while (!turns.isEmpty() && !turns.peek().hasRoom()) {
            turns.poll().inTurn = false;
        }
        return !turns.isEmpty();
    }

    private void dropOverflow() {
        if (length() > maxLength && !isDown() && spec.overflow() == RabbitMqSpec.Overflow.DROP_HEAD) {
            while (length() > maxLength && ready.size() > 0) {
                dropHead(Ended.REJECTED, "it was the oldest message of a full queue (maxlen)");
            }
            dispatch();
        }
    }

    private void dropHead(Ended how, String why) {
        ledger.stats().limitReached(parts.simulation().now());
        deadLetter(ready.take(), how, why);
    }

    private void deadLetter(int row, Ended how, String why) {
        ledger.deadLetter(row, how, -1, why);
        ledger.removed(row, why);
    }

    /** Opens a channel for a consumer. It gets no message before the next {@link #dispatch}. */
    Channel subscribe(RabbitConsumer consumer) {
        Channel channel = new Channel(this, consumer);
        channels.add(channel);
        if (active == null) {
            active = channel;
        }
        offer(channel);
        return channel;
    }

    /** Puts a channel at the end of the line, if it has room and is not there yet. */
    void offer(Channel channel) {
        if (!channel.inTurn && channel.hasRoom() && (!spec.singleActiveConsumer() || channel.equals(active))) {
            channel.inTurn = true;
            turns.add(channel);
        }
    }

    /** Sends nothing more to a channel. */
    void unsubscribe(Channel channel) {
        if (channel.inTurn) {
            channel.inTurn = false;
            turns.remove(channel);
        }
        if (channel.equals(active)) {
            active = channels.stream().filter(Channel::isSubscribed).findFirst().orElse(null);
            if (active != null) {
                offer(active);
            }
        }
    }

    /** Forgets a closed channel that holds nothing. */
    void forget(Channel channel) {
        channels.remove(channel);
    }

    /** Handles a message that its consumer could not handle. */
    void reject(int row, int server) {
        if (!spec.requeue() || ledger.retriesElsewhere()) {
            String why = "its consumer rejected it without requeue (rejected)";
            ledger.rejected(row, -1, why);
            ledger.removed(row, why);
        } else if (isReadyAgain(row, server, countsRequeues, "its consumer rejected it with requeue")) {
            ready.requeue(row);
        }
    }

    /**
     * Takes back an unacknowledged message.
     *
     * @param failed true if its channel has closed, false if only the message has timed out
     */
    void restore(int row, int server, boolean failed, String why) {
        if (isReadyAgain(row, server, failed, why)) {
            ready.restore(row);
        }
    }

    /** Takes a message back, and returns false if it has become a dead letter or is delayed. */
    private boolean isReadyAgain(int row, int server, boolean failed, String why) {
        ledger.returned(row, server, why);
        int failures = deliveries == null ? messages.deliveries(row) : deliveries.returned(row, failed);
        if (failures > redeliveries) {
            exhausted.add(row);
            dropExhausted();
        } else if (spec.delays(failed)) {
            delayed.add(row, messages.serial(row), spec.retryDelayNanos(failures));
        } else {
            return true;
        }
        return false;
    }

    private void dropExhausted() {
        while (!exhausted.isEmpty() && !isDown()) {
            int row = exhausted.take();
            deadLetter(
                    row, Ended.FAILED, "it had been delivered " + messages.deliveries(row) + " times (delivery_limit)");
        }
    }

    /** Goes on after messages have come back, or a consumer has room again. Only a quorum queue delivers before it drops. */
    void resume() {
        if (!classic) {
            dispatch();
        }
        dropOverflow();
        dispatch();
    }

    /** Delayed retries wait at the broker, but RabbitMQ does not report them as ready. */
    @Override
    public long ready() {
        return super.ready() - delayed.size();
    }

    @Override
    protected Consumer consumer(SimServer server, int core) {
        return new RabbitConsumer(this, server, core);
    }

    @Override
    protected void goesDown() {
        String vanished = "the broker went down and the queue is not durable";
        for (Channel channel : List.copyOf(channels)) {
            channel.close("the broker went down");
        }
        while (!spec.durable() && ready.size() > 0) {
            ledger.removed(ready.take(), vanished);
        }
    }

    @Override
    protected void comesUp() {
        dropExhausted();
        resume();
    }

    @Override
    protected void explainRest(MessageCauses causes) {
        Reason crowding = spec.singleActiveConsumer() ? Reason.SINGLE_ACTIVE : null;
        delayed.stream().forEach(row -> causes.left(IntStream.of(row), causes.blamed(row)));
        causes.left(exhausted.stream(), Reason.OUTAGE);
        IntStream delivered = channels.stream().flatMapToInt(Channel::explainRest);
        causes.left(
                IntStream.concat(delivered, ready.stream()),
                causes.shared(),
                1,
                row -> crowding == null && spec.window() > 1 && messages.deliveries(row) > 0
                        ? Reason.PREFETCH
                        : crowding);
    }

    @Override
    public QueueRules rules(QueueRules.Trial trial) {
        return new RabbitMqRules(trial, spec);
    }

    @Override
    protected IntStream held() {
        return IntStream.concat(
                IntStream.concat(ready.stream(), delayed.stream()),
                IntStream.concat(exhausted.stream(), channels.stream().flatMapToInt(Channel::held)));
    }
}
