package dev.drydock.sim.service.queue.kafka;

import dev.drydock.sim.service.queue.IntQueue;
import dev.drydock.sim.service.queue.QueueParts;
import dev.drydock.sim.service.queue.cause.Lane;
import dev.drydock.sim.service.queue.cause.Reason;
import java.util.stream.IntStream;

/** One partition: its log from the committed offset on, and how far its consumer has got. */
class Partition {
    final int number;
    final Lane lane;
    /** Null while no member has it. */
    Member owner;
    /** Set only while a member changes over to partitions that include it. */
    boolean claimed;
    /** Whether it is in its owner's list of partitions with messages to fetch. */
    boolean fetchable;
    /** The one after it in that list; null for none. */
    Partition nextFetchable;
    /** Number of failures in a row of the next message, with the present owner. */
    int failures;
    /** Number of messages at the end of its log that are not due yet. */
    int early;

    private final QueueParts parts;
    private final IntQueue log = new IntQueue();
    private long committed;
    /** Number of messages after the committed offset that the owner has finished. */
    private int finished;
    /** Since when it has no working consumer; negative if it has one. */
    private long pausedSince = -1;
    /** Why it has no working consumer, and why its next message is tried again; null for no reason. */
    private Reason pausedFor;

    private Reason failing;
    /** What the time is charged to in which its owner waits for a fetch; null while it does not. */
    private Reason fetching;

    private boolean brokerDown;

    Partition(QueueParts parts, int number) {
        this.parts = parts;
        this.number = number;
        this.lane = new Lane(parts.simulation());
        pause(Reason.NO_CONSUMERS);
    }

    /** Adds a message to the log, and returns its offset. */
    long append(int row) {
        log.add(row);
        return committed + log.size() - 1;
    }

    final long committed() {
        return committed;
    }

    /** Returns the number of messages that it has ever got. */
    final long end() {
        return committed + log.size();
    }

    /** Lets its owner know that there is a further message to fetch. */
    final void received() {
        if (owner != null) {
            owner.received(this);
        }
    }

    /** Returns the number of messages that are due, and that the owner has not finished. */
    final int unread() {
        return log.size() - finished - early;
    }

    /** Returns one of the messages that the owner has not finished, from 0. */
    final int unread(int place) {
        return log.at(finished + place);
    }

    /** Returns true if its next message is poison, and has been tried more than once. */
    final boolean isBlockedByPoison() {
        return unread() > 0
                && parts.ledger().messages().isPoisoned(unread(0))
                && parts.ledger().messages().deliveries(unread(0)) > 1;
    }

    /** Moves the owner on by one message, and returns true if that is the first since the last commit. */
    final boolean advance() {
        failures = 0;
        if (failing != null) {
            fails(null);
        }
        lane.endsRetries();
        return finished++ == 0;
    }

    /** Commits the offset that the owner has reached. */
    void commit() {
        parts.ledger().removed(log, finished, "its offset was committed");
        committed += finished;
        finished = 0;
    }

    /** Takes it from its owner. The next one starts at the committed offset. */
    final void release(Reason reason, String why) {
        int server = owner.consumer.server().number();
        for (int at = 0; at <= finished && at < log.size() - early; at++) {
            parts.ledger().causes().blame(log.at(at), reason, 0);
            parts.ledger().returned(log.at(at), server, why);
        }
        finished = 0;
        failures = 0;
        fetchable = false;
        owner = null;
        failing = null;
        pause(reason);
        lane.endsRetries();
    }

    /** Notes why its next message is tried again; with null, that it no longer is. */
    final void fails(Reason why) {
        failing = why;
        stall();
    }

    final void awaitsFetch(Reason why) {
        fetching = why;
        stall();
    }

    final void brokerIsDown(boolean down) {
        brokerDown = down;
        stall();
    }

    private void stall() {
        lane.stall(brokerDown ? Reason.OUTAGE : pausedFor != null ? pausedFor : fetching != null ? fetching : failing);
    }

    /** Notes why it is without a working consumer; with null, that it has one. */
    final void pause(Reason why) {
        boolean paused = why != null;
        long now = parts.simulation().now();
        if (!paused && pausedFor == Reason.REBALANCE && pausedSince > 0 && owner != null) {
            owner.kafka.group.restarts.paused(pausedSince, now);
        }
        pausedFor = why;
        stall();
        if (paused && pausedSince < 0) {
            pausedSince = now;
            parts.ledger().stats().pauseBegins(number, now);
        } else if (!paused && pausedSince >= 0) {
            parts.ledger().stats().pauseEnds(number, now);
            pausedSince = -1;
        }
    }

    final IntStream held() {
        return log.stream();
    }

    /** Reads what a message needs of it; see {@link KafkaPrefetcher}. */
    final long prefetch() {
        return unread() + lane.prefetch();
    }

    /** Reads where the next message is put; see {@link KafkaPrefetcher}. */
    final long prefetchEnd() {
        return log.at(log.size());
    }
}
