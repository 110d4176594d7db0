package dev.drydock.sim.service.queue;

import dev.drydock.protocol.balance.Ended;
import dev.drydock.record.course.QueueMeasures;
import dev.drydock.record.course.QueueStats;
import dev.drydock.record.course.ServiceStats;
import dev.drydock.record.course.Window;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.service.queue.Journey.Account;
import dev.drydock.sim.service.queue.Messages.Extra;
import dev.drydock.sim.service.queue.cause.Exit;
import dev.drydock.sim.service.queue.cause.Loss;
import dev.drydock.sim.service.queue.cause.MessageCauses;
import dev.drydock.sim.service.queue.cause.Reason;
import dev.drydock.sim.service.queue.cause.TimeParts;
import dev.drydock.sim.service.spec.MessageRoutes;
import dev.drydock.sim.service.spec.ServiceSpec;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;

/**
 * Measures the messages of a queue that exchanges some with others. Each counts once, from its first arrival here until it is done
 * or lost, in whichever queue that is. The {@link Ledger} itself measures single stays, which is what the load of a queue is made of.
 */
public final class Journeys {
    private final Simulation simulation;
    private final ServiceSpec spec;
    private final Ledger ledger;
    private final Messages messages;
    private final MessageCauses causes;
    private final Handovers handovers;
    private final ServiceStats stats;
    private final boolean handsOn;
    /** Whether it has no traffic of its own, and messages of other queues are followed into it. */
    private final boolean isFed;
    /** Null unless the queue keeps the order of each key. */
    private final KeyOrder order;
    /** By the name of a queue: the number of its messages that have come here. */
    private final Map<String, Long> visits = new TreeMap<>();

    /** By row: what a message has brought or taken along; null if it has not moved. */
    private Passage[] passages = {};
    /** By row: how a message had waited when it last failed here; null if it has not. */
    private TimeParts[] waits = {};

    private long latestArrival = -1;
    private long until;
    private long retries;
    private long handledLater;
    private long reordered;

    /** Follows the messages of a queue from now on. */
    public Journeys(QueueParts parts, Window window, MessageRoutes routes, Handovers handovers) {
        this.simulation = parts.simulation();
        this.spec = parts.spec();
        this.ledger = parts.ledger();
        this.messages = ledger.messages();
        this.causes = ledger.causes();
        this.handovers = handovers;
        this.stats = new ServiceStats(window);
        this.handsOn = !routes.next(spec).isEmpty();
        this.isFed = spec.traffic().isEmpty() && routes.sources(spec).size() > 1;
        this.order = handsOn && spec.broker().orElseThrow().hashesKeys() ? new KeyOrder() : null;
        stats.countsMessages();
        ledger.follow(this);
        causes.follow(this::left, routes.isDelayQueue(spec));
    }

    /** Returns the times and outcomes of its messages. */
    public ServiceStats stats() {
        return stats;
    }

    /** Returns when a message last arrived; -1 if none has. */
    public long latestArrival() {
        return latestArrival;
    }

    /** Returns the number of messages of another queue that have come here. */
    public long visitsFrom(String queue) {
        return visits.getOrDefault(queue, 0L);
    }

    /** Returns true if a message has been in a queue with consumers; its journey is null if it has not moved. */
    static boolean hasMetConsumers(Journey journey) {
        return journey != null && journey.accounts.stream().anyMatch(account -> account.queue.spec.isConsumed());
    }

    /** Returns what a message has brought or taken along; null if it has not moved. */
    Passage passage(int row) {
        return row < passages.length ? passages[row] : null;
    }

    /** Returns null for a message that has been nowhere else. */
    Journey journey(int row) {
        return passage(row) == null ? null : passages[row].journey();
    }

    private void makeRoom(int row) {
        if (row >= passages.length) {
            passages = Arrays.copyOf(passages, 2 * row + 1);
            waits = Arrays.copyOf(waits, passages.length);
        }
    }

    /** Notes a message that is published now; the passage is null if it is no dead letter. */
    void entered(int row, Passage passage) {
        latestArrival = simulation.now();
        if (passage != null || row < passages.length) {
            makeRoom(row);
            passages[row] = passage;
            waits[row] = null;
        }
        Journey journey = journey(row);
        if (journey == null) {
            begin();
        } else if (journey.in(this) != null) {
            journey.returns += spec.isConsumed() ? 1 : 0;
        } else if (journey.isOpen()) {
            journey.accounts.forEach(earlier -> visits.merge(earlier.queue.spec.name(), 1L, Long::sum));
            journey.accounts.add(account(row));
            begin();
        }
    }

    private void begin() {
        stats.began(simulation.now());
        causes.published();
        ledger.laws().followed++;
    }

    private Account account(int row) {
        return new Account(this, messages.published(row), messages.work(row), messages.get(row, Extra.SEED));
    }

    /** Counts a dead letter, unless it has been one of this queue before. Its journey is null if it has not moved. */
    void countDeadLetter(Journey journey) {
        if (journey == null || !journey.deadIn.contains(this)) {
            ledger.stats().count(QueueStats.Event.DEAD_LETTER, simulation.now());
            if (journey != null) {
                journey.deadIn.add(this);
            }
        }
    }

    /** Returns what takes the wait of a message whose handler has just failed; null if no message goes on from here. */
    TimeParts.Sink failed(int row) {
        if (!handsOn) {
            return null;
        }
        makeRoom(row);
        waits[row] = new TimeParts();
        return waits[row].in(causes);
    }

    /**
     * Notes that a message goes on to another queue, and returns its journey.
     *
     * @param root why it does; null if it had ended here before, so that a copy goes
     * @param rejected whether a consumer gave it up
     */
    Journey leaves(int row, Passage came, Reason root, boolean rejected) {
        Journey journey = journey(row) == null ? depart(row, came, root != null) : journey(row);
        for (Account account : journey.accounts) {
            account.queue.retries += rejected && account.queue.causes.isMeasured(account.since) ? 1 : 0;
        }
        if (root == null) {
            journey.copies++;
        } else if (journey.isOpen()) {
            journey.in(this).hasLeft = true;
            TimeParts stay = causes.stay(row, root, waits[row]);
            for (Account account : journey.accounts) {
                account.time.add(stay);
            }
            if (rejected) {
                journey.failedIn = causes;
                journey.failedFor = root;
            }
        }
        return journey;
    }

    private Journey depart(int row, Passage came, boolean open) {
        Journey journey = new Journey(messages.serial(row), came.key());
        journey.accounts.add(account(row));
        makeRoom(row);
        passages[row] = came.on(journey, false);
        if (open) {
            handovers.journeyBegins();
            if (order != null) {
                order.leaves(journey.key, journey.serial);
            }
        } else {
            journey.ended = true;
            journey.handled = messages.is(row, Messages.DONE);
        }
        return journey;
    }

    /**
     * Notes that a handler has finished a message.
     *
     * @param first whether that ends its stay here
     */
    void done(int row, boolean first, long started) {
        Journey journey = journey(row);
        if (journey != null) {
            journey.handled = true;
        }
        if (journey == null && first) {
            end(messages.published(row), started, Ended.OK);
            if (order != null) {
                order.done(messages.get(row, Extra.KEY), messages.serial(row));
            }
        } else if (journey != null && journey.isOpen()) {
            Account home = journey.accounts.getFirst();
            if (home.queue.order != null) {
                boolean late = !home.queue.order.done(journey.key, journey.serial);
                home.queue.reordered += late && home.queue.causes.isMeasured(home.since) ? 1 : 0;
                home.queue.ledger.laws().detoured++;
            }
            for (Account account : journey.accounts) {
                Journeys queue = account.queue;
                queue.end(account.since, Math.max(started, account.since), Ended.OK);
                queue.handledLater += account.hasLeft && queue.causes.isMeasured(account.since) ? 1 : 0;
            }
            close(journey);
        }
    }

    /** Divides up the time of a journey that has just ended well, given that of its last stay. */
    static void split(Journey journey, TimeParts last) {
        for (Account account : journey.accounts) {
            account.time.add(last);
            account.queue.causes.split(account.since, account.time);
        }
    }

    /** Notes that a message ends here without success. It is lost unless a copy of it is still under way. */
    void lost(int row, Ended how, Loss loss, Reason root, Exit exit) {
        Journey journey = journey(row);
        if (journey == null) {
            end(messages.published(row), 0, how);
            causes.lost(messages.published(row), causes, loss, root, exit);
        } else if (--journey.copies == 0 && journey.isOpen()) {
            for (Account account : journey.accounts) {
                account.queue.end(account.since, 0, how);
                account.queue.causes.lost(account.since, causes, loss, root, exit);
            }
            close(journey);
        }
    }

    private void end(long since, long started, Ended how) {
        stats.ended(simulation.now(), since, started - since, how);
        ledger.stats().ended(since, simulation.now());
        ledger.laws().found++;
    }

    private void close(Journey journey) {
        journey.ended = true;
        handovers.journeyEnds();
        KeyOrder ofHome = journey.accounts.getFirst().queue.order;
        if (ofHome != null) {
            ofHome.ended(journey.key, journey.serial);
        }
    }

    /** Notes, before any queue takes stock, that the trial is over, and until when messages are known not to have been handled. */
    public void over(long knownUntil) {
        until = knownUntil;
        ledger.stats().over(simulation.now());
    }

    private void left(int row, Reason why) {
        Journey journey = journey(row);
        if (journey == null) {
            left(messages.published(row), causes, why, Exit.PLAIN);
        } else if (journey.isOpen()) {
            boolean endless = passages[row].retriedBy().isEmpty()
                    && journey.failedIn != null
                    && (messages.isPoisoned(row) ? journey.returns > 0 : journey.returns > 1 && why == Reason.DELAY);
            for (Account account : journey.accounts) {
                if (endless) {
                    account.queue.left(account.since, journey.failedIn, journey.failedFor, Exit.ENDLESS);
                } else {
                    account.queue.left(account.since, causes, why, Exit.PLAIN);
                }
            }
            close(journey);
        }
    }

    private void left(long since, MessageCauses where, Reason why, Exit exit) {
        if (why == Reason.DELAY) {
            stats.delayed(since, until - since);
        } else {
            stats.unanswered(since, until - since);
        }
        causes.left(since, where, why, exit);
        ledger.stats().ended(since, simulation.now());
        ledger.laws().found++;
    }

    /**
     * Adds the measures that only such a queue has.
     *
     * @param called whether services publish to it
     */
    public void measure(String prefix, boolean called, Map<String, Double> measures) {
        if (handsOn) {
            measures.put(prefix + QueueMeasures.HANDLED_LATER, (double) handledLater);
            measures.put(prefix + QueueMeasures.DELAYED_RETRIES, (double) retries);
        }
        if (order != null) {
            measures.put(prefix + QueueMeasures.REORDERED, (double) reordered);
        }
        if (isFed && !called) {
            measures.put(prefix + QueueMeasures.FORWARDED, (double) stats.measured());
        }
    }
}
