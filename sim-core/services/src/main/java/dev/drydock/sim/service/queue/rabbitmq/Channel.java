package dev.drydock.sim.service.queue.rabbitmq;

import dev.drydock.engine.Timer;
import dev.drydock.engine.balance.QueueWitness.Notice;
import dev.drydock.sim.Entity;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.service.queue.BrokerLatency;
import dev.drydock.sim.service.queue.Consumer.Outcome;
import dev.drydock.sim.service.queue.IntQueue;
import dev.drydock.sim.service.queue.Ledger;
import dev.drydock.sim.service.queue.cause.Reason;
import dev.drydock.sim.service.server.SimServer;
import java.util.stream.IntStream;

/**
 * The channel and the connection of one consumer: its unacknowledged messages, what travels in each direction, and the two timeouts
 * by which the broker gives up on it. It can outlive its consumer, until the broker notices.
 */
final class Channel extends Entity {
    private static final int ARRIVAL = 0;
    private static final int ANSWER = 1;
    private static final int CLOSE = 2;
    private static final int MARK = 3;
    private static final int CHECK = 4;

    /** Time between two checks of {@code consumer_timeout} ({@code channel_tick_interval}). */
    static final long TICK = 60_000_000_000L;
    /** Time in which the broker notices that a process has ended; 11 to 78 ms were measured. */
    private static final long NOTICE = 20_000_000;

    private static final String NO_COPY = ", and with autoAck the broker had no copy";

    /** Whether it is in the broker's line. */
    boolean inTurn;

    private final RabbitMq broker;
    private final Simulation simulation;
    private final Ledger ledger;
    private final BrokerLatency latency;
    private final SimServer server;
    private final String name;
    private final int window;
    private final long opened;
    private final Timer silence;
    /** Null unless the queue checks {@code consumer_timeout} itself. */
    private final Timer deadline;
    /** In order of delivery: those whose answer is on its way, the one in the handler, those that have arrived, and those in flight. */
    private final IntQueue unanswered = new IntQueue();
    /** Messages that the consumer will never answer. */
    private final IntQueue forgotten = new IntQueue();

    /** Null once it has stopped or died. */
    private RabbitConsumer consumer;

    private boolean subscribed = true;
    private boolean open = true;
    /** Number of unanswered messages that the consumer has taken. */
    private int taken;
    /** Number of messages that wait at the consumer. */
    private int arrived;
    /** Number of messages after those, which wait for a cut to heal. */
    private int stranded;

    /** Number of unanswered messages, the oldest, that the queue has taken back. The consumer still handles them. */
    private int overdue;

    private long answered;
    /** Number of deliveries before the first forgotten one. */
    private long firstForgotten;

    private long lastAnswer;
    /** When the latest frame reaches the broker; none overtakes another. */
    private long atBroker;
    /** The latest deliveries; null without latency. */
    private Flight flight;
    /** Why it was or will be closed, and when its consumer had last started a handler by then; null while that is not known. */
    private Reason reason;

    private long worked;

    /** Messages that were sent at one instant. */
    private static final class Flight {
        private final long sent;
        private final long arrives;
        private int count;

        Flight(long sent, long arrives) {
            this.sent = sent;
            this.arrives = arrives;
        }
    }

    Channel(RabbitMq broker, RabbitConsumer consumer) {
        super(broker.parts.simulation());
        this.broker = broker;
        this.simulation = broker.parts.simulation();
        this.ledger = broker.parts.ledger();
        this.latency = broker.parts.latency();
        this.consumer = consumer;
        this.server = consumer.server();
        this.name = consumer.name();
        this.window = broker.spec.window();
        // Connections of the steady state at the start of a trial were opened at any time before.
        long age = simulation.now() == 0
                ? broker.parts.random().nextLong(Math.max(TICK, broker.spec.heartbeatNanos()))
                : 0;
        this.opened = simulation.now() - age;
        this.silence = simulation.timer(() -> giveUp("missed heartbeats"));
        this.deadline = broker.deliveries == null || broker.spec.autoAck() ? null : simulation.timer(this::timeOut);
        if (!broker.spec.autoAck() && broker.spec.channelsTimeOut()) {
            simulation.schedule(this, Math.floorMod(-age - broker.spec.consumerTimeoutNanos(), TICK), MARK, 0);
        }
    }

    boolean isSubscribed() {
        return subscribed;
    }

    boolean hasRoom() {
        return subscribed && unanswered.size() + forgotten.size() < window;
    }

    IntStream held() {
        return IntStream.concat(forgotten.stream(), awaited());
    }

    /** Returns the messages whose answer the queue still waits for. */
    private IntStream awaited() {
        return IntStream.range(overdue, unanswered.size()).map(unanswered::at);
    }

    /** Returns why it was closed. */
    Reason reason() {
        return reason;
    }

    private void endsFor(Reason why) {
        reason = why;
        worked = consumer.started();
    }

    /** Returns why its consumer does not answer; null if it does, or only takes long. */
    private Reason trouble() {
        if (consumer == null) {
            return reason;
        }
        return consumer.trouble() != null || forgotten.isEmpty()
                ? consumer.trouble()
                : ledger.causes().blamed(forgotten.at(0));
    }

    /** Counts its messages that are left when the trial is over, if its consumer is the cause. Returns the others. */
    IntStream explainRest() {
        if (consumer != null && consumer.trouble() == null) {
            forgotten.stream()
                    .forEach(row -> ledger.causes()
                            .left(IntStream.of(row), ledger.causes().blamed(row)));
            return awaited();
        }
        ledger.causes().left(held(), trouble());
        return IntStream.empty();
    }

    void deliver(int row) {
        unanswered.add(row);
        ledger.delivered(row, server.number());
        if (deadline != null) {
            broker.deliveries.deadline(row, simulation.now() + broker.spec.consumerTimeoutNanos());
            if (!deadline.isArmed()) {
                deadline.arm(broker.spec.consumerTimeoutNanos());
            }
        }
        if (latency.isNone()) {
            arrive(1);
            return;
        }
        long now = simulation.now();
        if (flight == null || flight.sent != now || flight.count == 0) {
            flight = new Flight(now, Math.max(now + latency.oneWay(), flight == null ? 0 : flight.arrives));
            simulation.schedule(this, flight.arrives - now, ARRIVAL, 0, flight);
        }
        flight.count++;
    }

    private void arrive(int count) {
        if (server.condition().cutOff() && open) {
            if (stranded == 0) {
                server.life().boot().send(this::healed);
            }
            stranded += count;
        } else if (consumer != null && (open || broker.spec.autoAck())) {
            arrived += count;
            server.prefetched(count);
            consumer.wake();
        }
    }

    private void healed() {
        int count = stranded;
        stranded = 0;
        arrive(count);
    }

    /** Loses the messages that never reached the consumer, and of which the broker has no copy. */
    private void loseStranded(String why) {
        int first = taken + arrived;
        int all = unanswered.size();
        for (int place = 0; place < all; place++) {
            int row = unanswered.take();
            if (place < first || place >= first + stranded) {
                unanswered.add(row);
            } else {
                ledger.causes().blame(row, reason, worked);
                ledger.removed(row, why + NO_COPY);
            }
        }
        stranded = 0;
    }

    /** Returns true if a message waits at the consumer. */
    boolean hasNext() {
        return arrived > 0;
    }

    /** Returns true if the consumer has nothing left to expect from it. */
    boolean isSpent() {
        return !open && unanswered.isEmpty();
    }

    /** Returns true if the queue has cancelled its consumer, which has taken all that it was sent. */
    boolean hasRunDry() {
        return open && !subscribed && taken == unanswered.size();
    }

    /** Gives the consumer its next message. */
    int next() {
        arrived--;
        server.prefetched(-1);
        return unanswered.at(taken++);
    }

    /** Sends the consumer's answer to the message that it took last. */
    void answer(Outcome how) {
        if (broker.spec.autoAck()) {
            taken--;
            ledger.removed(
                    unanswered.take(),
                    how == Outcome.DONE ? "autoAck" : "its handler failed, and with autoAck the broker had no copy");
            forgetIfSpent();
        } else if (latency.isNone()) {
            answered(how);
        } else {
            send(ANSWER, 0, how);
        }
    }

    private void send(int kind, long delay, Object content) {
        atBroker = Math.max(atBroker, simulation.now() + delay + latency.oneWay());
        simulation.schedule(this, atBroker - simulation.now(), kind, 0, content);
    }

    private void answered(Outcome how) {
        if (!open) {
            return;
        }
        taken--;
        int row = unanswered.take();
        if (overdue > 0) {
            overdue--;
            ledger.messages().release(row);
            return;
        }
        switch (how) {
            case DONE -> ledger.removed(row, "it was acknowledged");
            case FAILED -> broker.reject(row, server.number());
            case FORGOTTEN -> {
                firstForgotten = forgotten.isEmpty() ? answered : firstForgotten;
                forgotten.add(row);
                if (forgotten.size() >= window && consumer != null) {
                    consumer.hindered(ledger.causes().blamed(row));
                }
            }
        }
        answered++;
        lastAnswer = simulation.now();
        broker.offer(this);
        broker.resume();
    }

    /** Ends the subscription; messages that were delivered can still be answered. */
    void cancel() {
        subscribed = false;
        broker.unsubscribe(this);
    }

    /** Notes that the consumer has closed it, or that the consumer's process has ended and its socket is closed. */
    void hangUp(boolean orderly) {
        detach();
        send(CLOSE, orderly ? 0 : NOTICE, orderly ? "its consumer stopped" : "its consumer crashed");
    }

    /** Notes that the consumer is gone. */
    void detach() {
        endsFor(consumer.trouble() == null ? Reason.STOPPED : consumer.trouble());
        consumer = null;
        server.prefetched(-arrived);
        arrived = 0;
        if (!open) {
            empty("its consumer ended");
        }
    }

    /**
     * Notes that the consumer has gone silent. The client sends a heartbeat every half timeout. The broker looks once per
     * timeout, and closes the connection when it has seen no new bytes twice in a row ({@code rabbit_heartbeat.erl}).
     */
    void fallsSilent() {
        long timeout = broker.spec.heartbeatNanos();
        if (timeout > 0 && open && !silence.isArmed()) {
            long now = simulation.now();
            long heard = Math.max(lastAnswer, now - broker.parts.random().nextLong(timeout / 2));
            silence.arm(heard + 3 * timeout - Math.floorMod(heard - opened, timeout) - now);
        }
    }

    /** Notes that the consumer's heartbeats go on. */
    void resumes() {
        silence.cancel();
    }

    /** Notes that the dead consumer's machine is back, and resets the connection at the broker's next heartbeat. */
    void reset() {
        if (broker.spec.heartbeatNanos() > 0 && open) {
            send(CLOSE, broker.parts.random().nextLong(broker.spec.heartbeatNanos() / 2), "its consumer crashed");
        }
    }

    private void giveUp(String why) {
        if (consumer != null) {
            endsFor(trouble() == null ? Reason.ACK_TIMEOUT : trouble());
        }
        broker.parts.remark(
                Notice.Kind.CHANNEL_CLOSED, server.number(), "the broker closes the channel of " + name + ": " + why);
        close("the broker closed its consumer's channel: " + why);
    }

    /** Closes it at the broker, which takes its messages back. With autoAck, a living consumer still handles those that it got. */
    void close(String why) {
        if (open) {
            open = false;
            if (reason == null) {
                endsFor(Reason.OUTAGE);
            }
            silence.cancel();
            for (; overdue > 0; overdue--) {
                ledger.messages().release(unanswered.take());
            }
            cancel();
            if (consumer == null || !broker.spec.autoAck()) {
                server.prefetched(-arrived);
                arrived = 0;
                empty(why);
            } else {
                loseStranded(why);
            }
            forgetIfSpent();
            broker.resume();
            if (consumer != null) {
                consumer.wake();
            }
        }
    }

    private void empty(String why) {
        while (!forgotten.isEmpty() || !unanswered.isEmpty()) {
            if (forgotten.isEmpty()) {
                ledger.causes().blame(unanswered.at(0), reason, worked);
            }
            int row = forgotten.isEmpty() ? unanswered.take() : forgotten.take();
            if (broker.spec.autoAck()) {
                ledger.removed(row, why + NO_COPY);
            } else {
                broker.restore(row, server.number(), true, why);
            }
        }
        forgetIfSpent();
    }

    private void forgetIfSpent() {
        if (isSpent()) {
            broker.forget(this);
        }
    }

    @Override
    protected void handle(int kind, long argument, Object payload) {
        switch (kind) {
            case ARRIVAL -> {
                Flight landed = (Flight) payload;
                int count = landed.count;
                landed.count = 0;
                arrive(count);
            }
            case ANSWER -> answered((Outcome) payload);
            case CLOSE -> close((String) payload);
            case MARK -> mark();
            default -> check(argument);
        }
    }

    /** Notes how many messages were delivered one timeout before a tick, so that no message needs a time of delivery. */
    private void mark() {
        if (open) {
            simulation.schedule(this, TICK, MARK, 0);
            if (!unanswered.isEmpty() || !forgotten.isEmpty()) {
                simulation.schedule(this, broker.spec.consumerTimeoutNanos(), CHECK, answered + unanswered.size());
            }
        }
    }

    private void check(long delivered) {
        if (open && (forgotten.isEmpty() ? answered : firstForgotten) < delivered) {
            giveUp("no acknowledgement within consumer_timeout");
        }
    }

    /** Returns the oldest message whose answer the queue waits for; -1 for none. */
    private int oldest() {
        return !forgotten.isEmpty() ? forgotten.at(0) : overdue < unanswered.size() ? unanswered.at(overdue) : -1;
    }

    /** Takes back each message that has reached its deadline, and cancels the consumer. The channel stays open. */
    private void timeOut() {
        int row = oldest();
        for (; row >= 0 && broker.deliveries.deadline(row) <= simulation.now(); row = oldest()) {
            if (subscribed) {
                broker.parts.remark(
                        Notice.Kind.OTHER,
                        server.number(),
                        "the broker cancels " + name + ": no acknowledgement within consumer_timeout");
                cancel();
            }
            if (forgotten.isEmpty()) {
                Reason why = trouble() == null ? Reason.ACK_TIMEOUT : trouble();
                ledger.causes().blame(row, why, consumer == null ? worked : consumer.started());
                ledger.messages().hold(row);
                overdue++;
            } else {
                forgotten.take();
            }
            broker.restore(row, server.number(), false, "it was not acknowledged within consumer_timeout");
        }
        if (row >= 0) {
            deadline.arm(broker.deliveries.deadline(row) - simulation.now());
        }
        broker.resume();
        if (consumer != null && hasRunDry()) {
            consumer.wake();
        }
    }
}
