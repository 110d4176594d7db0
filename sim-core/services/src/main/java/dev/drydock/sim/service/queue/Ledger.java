package dev.drydock.sim.service.queue;

import dev.drydock.engine.Boot;
import dev.drydock.engine.balance.QueueWitness;
import dev.drydock.engine.balance.QueueWitness.Notice;
import dev.drydock.engine.balance.QueueWitness.Step;
import dev.drydock.engine.balance.QueueWitness.Turn;
import dev.drydock.protocol.balance.Ended;
import dev.drydock.record.TimelineEvent;
import dev.drydock.record.course.QueueStats;
import dev.drydock.record.course.QueueStats.Event;
import dev.drydock.record.course.ServiceStats;
import dev.drydock.record.course.Window;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.service.queue.Messages.Extra;
import dev.drydock.sim.service.queue.cause.Exit;
import dev.drydock.sim.service.queue.cause.Loss;
import dev.drydock.sim.service.queue.cause.MessageCauses;
import dev.drydock.sim.service.queue.cause.Reason;
import dev.drydock.sim.service.queue.cause.TimeParts;
import dev.drydock.sim.service.spec.BrokerSpec;
import dev.drydock.sim.service.spec.ServiceSpec;
import dev.drydock.sim.service.traffic.RequestDraw;
import dev.drydock.sim.service.traffic.RequestOrigin;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/**
 * Follows each message of a queue from its publisher to its end. The broker and its consumers report every step here, and it passes them on
 * to the measures, the causes, the laws and its witnesses. A message is known by its row in {@link Messages}.
 */
public final class Ledger {
    private static final int MOST_REMARKS = 1_000;

    private final Simulation simulation;
    private final Messages messages;
    private final ServiceStats times;
    private final QueueStats stats;
    private final MessageCauses causes;
    private final QueueLaws laws;
    private final Publishers publishers;
    private final BrokerLatency latency;
    /** True if publishers wait for the confirmation, false if they wait until the message is done. */
    private final boolean confirms;
    /** Null if no message is poison. */
    private final Poisoning poisoning;

    private final List<TimelineEvent> timeline = new ArrayList<>();
    /** Whether a message that is stored waits for a delivery only once it is {@link #due}. */
    private final boolean delays;
    /** Null if they are discarded. */
    private DeadLetters deadLetters;
    /** Null unless messages are followed to or from other queues. */
    private Journeys journeys;
    /** Null if there is no witness. */
    private QueueWitness witness;
    /** Is asked once for each handler that succeeds, if there is a witness: does its server lose the acknowledgement? */
    private IntPredicate losesAcknowledgement = server -> false;
    /** Returns why the consumers of a server cannot work; null if they can. */
    private IntFunction<Reason> troubles = server -> null;

    /**
     * Creates the ledger of a service with a broker.
     *
     * @param awaited whether any publisher waits for an answer
     */
    Ledger(
            Simulation simulation,
            ServiceSpec spec,
            Window window,
            ServiceStats times,
            BrokerLatency latency,
            boolean awaited) {
        BrokerSpec broker = spec.broker().orElseThrow();
        int partitions = broker.allPartitions();
        this.simulation = simulation;
        this.messages = new Messages(spec.name(), extras(spec, broker, awaited));
        this.times = times;
        this.stats = new QueueStats(window, partitions);
        this.causes = new MessageCauses(simulation, spec, window, messages);
        this.laws = new QueueLaws(spec.name(), partitions);
        this.publishers = new Publishers(simulation);
        this.latency = latency;
        this.confirms = spec.queue().isPresent();
        this.delays = spec.routing().delayNanos().orElse(0) > 0;
        this.poisoning = spec.queue()
                .flatMap(queue -> queue.contents().poison())
                .map(poison -> new Poisoning(poison, simulation.stream("service/" + spec.streamName() + "/poison")))
                .orElse(null);
    }

    private static List<Extra> extras(ServiceSpec spec, BrokerSpec broker, boolean awaited) {
        return Stream.of(Extra.values())
                .filter(extra -> switch (extra) {
                    case ORIGIN -> awaited;
                    case KEY -> !spec.targets().isEmpty() || spec.calls().toGroup();
                    case SEED -> spec.drawsParts();
                    case EXPIRY -> broker.expiresIndividually();
                })
                .toList();
    }

    public Messages messages() {
        return messages;
    }

    public QueueStats stats() {
        return stats;
    }

    public MessageCauses causes() {
        return causes;
    }

    /** Sets where dead letters go. */
    public void forwardDeadLetters(DeadLetters ways) {
        deadLetters = ways;
    }

    void follow(Journeys following) {
        journeys = following;
    }

    /** Returns true if a consumer must not return a message that fails, but {@linkplain #rejected reject} it. */
    public boolean retriesElsewhere() {
        return deadLetters != null && deadLetters.retries();
    }

    /** Returns null for a message that has been in no other queue. */
    Journey journey(int row) {
        return journeys == null ? null : journeys.journey(row);
    }

    /** Returns true if a message has been in this queue before. */
    public boolean hasReturned(int row) {
        return journey(row) != null && journey(row).returns > 0;
    }

    /** Returns what takes the wait of a message whose handler has just failed; null if nothing needs it. */
    TimeParts.Sink failed(int row) {
        return journeys == null || messages.isSettled(row) ? null : journeys.failed(row);
    }

    void learnOfLostAcknowledgements(IntPredicate byServer) {
        losesAcknowledgement = byServer;
    }

    void learnOfTroubles(IntFunction<Reason> byServer) {
        troubles = byServer;
    }

    /** Reports every step to a witness as well. */
    public void watch(QueueWitness watching) {
        witness = witness == null ? watching : new BothWitnesses(witness, watching);
    }

    /** Returns true if there is a witness. */
    public boolean isWatched() {
        return witness != null;
    }

    /** Adds a message that is published now, and returns its row. The broker must store it or refuse it. */
    int publish(RequestDraw draw, RequestOrigin origin, int tag) {
        long now = simulation.now();
        DeadLetters.Route route = origin instanceof DeadLetters.Route from ? from : null;
        Passage passage = route == null ? null : route.passage;
        Journey journey = passage == null ? null : passage.journey();
        boolean drawn = poisoning != null && (journey == null || journey.in(journeys) == null) && poisoning.next(now);
        boolean poisoned = drawn || (passage != null && passage.poisoned());
        int row = messages.open(now, draw.work, poisoned);
        if (messages.has(Extra.ORIGIN)) {
            messages.set(row, Extra.ORIGIN, publishers.ticket(origin, tag));
        }
        messages.set(row, Extra.KEY, draw.key);
        messages.set(row, Extra.SEED, draw.seed);
        times.began(now);
        if (journeys == null) {
            causes.published();
        } else {
            journeys.entered(row, passage);
        }
        laws.published++;
        if (witness != null && route != null) {
            long since = journey == null ? -1 : journey.accounts.getFirst().since;
            witness.comesFrom(route.from(), route.serial, since, passage.failures());
        }
        if (witness != null) {
            witness.published(now, row, messages.serial(row), poisoned);
        }
        return row;
    }

    /** The broker has stored and confirmed a message; the arguments are as in {@link QueueWitness#stored}. */
    public void stored(int row, int partition, long offset, String key) {
        laws.confirmed++;
        stats.held(1, simulation.now());
        waits(row, !delays);
        if (confirms) {
            answer(row, Ended.OK);
        }
        if (witness != null) {
            witness.stored(simulation.now(), row, partition, offset, key);
        }
    }

    /** Returns the server that published a message that is not confirmed yet; null if it came from outside. */
    public Boot producer(int row) {
        return messages.has(Extra.ORIGIN) ? publishers.sender(messages.get(row, Extra.ORIGIN)) : null;
    }

    /** A message leaves a producer that was frozen or cut off, after those of other producers have overtaken it. */
    public void sentLate(int row) {
        laws.delayed.add(messages.serial(row));
        causes.sentLate(row);
    }

    /** A message of a retry topic has waited out its delay. */
    public void due(int row) {
        waits(row, true);
        if (witness != null) {
            witness.due(simulation.now(), row);
        }
    }

    /** The broker has not accepted a message, and does not keep it. */
    public void refused(int row, Ended how, String why) {
        stats.count(Event.REFUSAL, simulation.now());
        step(row, Step.REFUSED, -1, why);
        if (confirms) {
            answer(row, how);
        }
        fail(
                row,
                how == Ended.REJECTED ? Loss.OVERFLOW : how == Ended.FAILED ? Loss.UNSENT : Loss.REFUSED,
                how,
                -1,
                Exit.PLAIN);
        laws.gone++;
        messages.release(row);
    }

    /** A message goes to a consumer on this server. */
    public void delivered(int row, int server) {
        if (messages.deliver(row, simulation.now()) > 0) {
            causes.redelivered(row);
            stats.count(Event.REDELIVERY, simulation.now());
        }
        waits(row, false);
        step(row, Step.DELIVERED, server, "");
    }

    /** A message waits for a delivery again, if it had been delivered. */
    public void returned(int row, int server, String why) {
        if (waits(row, true)) {
            causes.takenBack(row, troubles.apply(server));
            step(row, Step.RETURNED, server, why);
        }
    }

    private boolean waits(int row, boolean now) {
        boolean changes = messages.mark(row, Messages.OUT, !now);
        if (changes) {
            stats.length(now ? 1 : -1, simulation.now());
            reportLength();
        }
        return changes;
    }

    private void reportLength() {
        if (witness != null) {
            witness.holds(simulation.now(), stats.length(), stats.held());
        }
    }

    /** The consumer on this core of a server is free and looks for work. */
    void asks(int server, int core) {
        if (witness != null) {
            witness.asks(server, core);
        }
    }

    /**
     * A handler has finished a message successfully.
     *
     * @param started when the handler started
     * @param partition -1 in a queue without partitions
     * @return true if that is its first end in this queue
     */
    boolean done(int row, int server, long started, int partition) {
        simulation.progressed();
        String but = witness != null && losesAcknowledgement.test(server) ? "its acknowledgement is lost" : "";
        Journey journey = journey(row);
        if (messages.mark(row, Messages.DONE, true) && (journey == null || !journey.handled)) {
            step(row, Step.DONE, server, but);
        } else {
            stats.count(Event.DUPLICATE, simulation.now());
            causes.handledAgain(row);
            step(row, Step.DONE_AGAIN, server, but);
        }
        boolean first = settle(row, Ended.OK, started - messages.published(row), partition);
        if (journeys != null) {
            journeys.done(row, first, started);
        }
        return first;
    }

    /** The broker gives a message up by a rule of the queue. It holds the message until that is {@linkplain #removed removed}. */
    public void deadLetter(int row, Ended how, int partition, String why) {
        giveUp(row, how, partition, why, false);
    }

    /** A consumer gives up a message that has failed. Otherwise this is as {@link #deadLetter}. */
    public void rejected(int row, int partition, String why) {
        giveUp(row, Ended.FAILED, partition, why, true);
    }

    private void giveUp(int row, Ended how, int partition, String why, boolean rejected) {
        simulation.progressed();
        laws.deadLetters++;
        Loss loss = how == Ended.TIMED_OUT ? Loss.EXPIRED : how == Ended.REJECTED ? Loss.OVERFLOW : Loss.GIVEN_UP;
        if (deadLetters == null) {
            countDeadLetter(row, rejected, true);
            step(row, Step.DEAD_LETTERED, -1, why);
            fail(row, loss, how, partition, Exit.PLAIN);
            return;
        }
        Passage brought = journeys == null ? null : journeys.passage(row);
        Passage came = brought == null ? Passage.first(messages.get(row, Extra.KEY)) : brought;
        boolean poisoned = messages.isPoisoned(row);
        DeadLetters.Move move = rejected ? deadLetters.rejected(came, poisoned) : deadLetters.died(came, poisoned);
        if (witness != null) {
            witness.goesTo(
                    move.route() == null ? null : move.route().to(),
                    move.exit() == null ? "" : move.exit().why());
        }
        step(row, Step.DEAD_LETTERED, -1, why);
        Passage passage = move.passage();
        if (move.exit() == null) {
            Reason root = settle(row, how, 0, partition) ? causes.root(row, loss) : null;
            passage = passage.on(journeys.leaves(row, came, root, rejected), poisoned);
        } else {
            fail(row, loss, how, partition, move.exit());
        }
        countDeadLetter(row, rejected, move.exit() != null);
        if (move.route() != null) {
            move.route().send(passage, messages.serial(row));
        }
    }

    private void countDeadLetter(int row, boolean rejected, boolean last) {
        if (!messages.mark(row, Messages.GIVEN_UP, true)) {
            return;
        }
        if (journeys == null) {
            stats.count(Event.DEAD_LETTER, simulation.now());
        } else if (!rejected || deadLetters == null || deadLetters.owner() == null) {
            journeys.countDeadLetter(journey(row));
        } else if (last) {
            deadLetters.owner().countDeadLetter(journey(row));
        }
    }

    /**
     * The broker no longer has a message that it had confirmed. Unless the message has ended, that is a loss.
     *
     * @param why a clause, such as {@code it was acknowledged}
     */
    public void removed(int row, String why) {
        long now = simulation.now();
        if (!messages.is(row, Messages.SETTLED)) {
            stats.count(Event.LOSS, now);
            laws.lost(messages.serial(row), now, why);
            step(row, Step.LOST, -1, why);
            fail(row, Loss.VANISHED, Ended.FAILED, -1, Exit.PLAIN);
        } else if (witness != null && messages.is(row, Messages.DONE)) {
            step(row, Step.ACKNOWLEDGED, -1, why);
        }
        waits(row, false);
        stats.held(-1, now);
        reportLength();
        laws.gone++;
        messages.release(row);
    }

    /** Takes this many messages from the front of a log, which are {@linkplain #removed(int, String) removed}. */
    public void removed(IntQueue log, int count, String why) {
        // Most need only be counted. In so short a loop, the processor waits for their rows together.
        int ended = 0;
        for (int left = count; left > 0; left--) {
            int row = log.take();
            if (witness == null && messages.is(row, Messages.SETTLED) && messages.is(row, Messages.OUT)) {
                messages.release(row);
                ended++;
            } else {
                removed(row, why);
            }
        }
        if (ended > 0) {
            stats.held(-ended, simulation.now());
            laws.gone += ended;
        }
    }

    private void fail(int row, Loss loss, Ended how, int partition, Exit exit) {
        if (!settle(row, how, 0, partition)) {
            return;
        }
        Reason root = causes.root(row, loss);
        if (journeys == null) {
            causes.lost(messages.published(row), causes, loss, root, exit);
        } else {
            journeys.lost(row, how, loss, root, exit);
        }
    }

    /** Ends the stay of a message, and returns false if it has ended before. */
    private boolean settle(int row, Ended how, long waited, int partition) {
        boolean first = messages.mark(row, Messages.SETTLED, true);
        if (first) {
            long now = simulation.now();
            long published = messages.published(row);
            times.ended(now, published, waited, how);
            noteAge(published, now);
            laws.settled++;
            if (partition >= 0) {
                laws.ended(partition, messages.serial(row));
            }
            if (!confirms) {
                answer(row, how);
            }
        }
        return first;
    }

    /** Notes the end of a stay, which is that of its message unless {@link Journeys} follows it. */
    void noteAge(long published, long now) {
        if (journeys == null) {
            stats.ended(published, now);
        }
    }

    private void answer(int row, Ended how) {
        if (messages.has(Extra.ORIGIN)) {
            publishers.answer(messages.get(row, Extra.ORIGIN), how, confirms ? latency.roundTrip() : latency.oneWay());
        }
    }

    void step(int row, Step step, int server, String why) {
        if (witness != null) {
            witness.step(simulation.now(), row, step, server, why);
        }
    }

    void turned(int server, Turn turn) {
        if (witness != null) {
            witness.turned(simulation.now(), server, turn);
        }
    }

    void poisons(int row, int server) {
        if (witness != null) {
            witness.poisons(row, server);
        }
    }

    /** Notes an event of the broker or of a consumer for the timeline. */
    void remark(String queue, Notice notice) {
        if (timeline.size() < MOST_REMARKS) {
            timeline.add(new TimelineEvent(
                    simulation.now(), TimelineEvent.Kind.REMARK, "-", 0, queue + ": " + notice.text()));
        }
        if (witness != null) {
            witness.remark(simulation.now(), notice);
        }
    }

    /** Returns the remarks in order. */
    public List<TimelineEvent> timeline() {
        return timeline;
    }

    QueueLaws laws() {
        return laws;
    }
}
