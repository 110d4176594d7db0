package dev.drydock.engine.client;

import dev.drydock.engine.World;
import dev.drydock.protocol.KeyValueResult;
import dev.drydock.protocol.Result;
import dev.drydock.protocol.UnknownOutcome;
import dev.drydock.protocol.balance.Randomness;
import dev.drydock.record.Outcome;
import java.util.Optional;

/**
 * A client of a replicated key-value store, with one operation at a time and one session with the group. All clients of
 * a group share one {@link LeaderSearch}. An operation that is given up has failed only if every attempt was turned
 * away; otherwise its outcome is unknown. (A compare-and-set never fails in this way, see {@link
 * dev.drydock.record.Action.Cas}.)
 */
public abstract class StoreClient extends Client {
    private final int number;
    private final Randomness random;
    private LeaderSearch search;
    private long lastWrite;
    private long lastRead;
    private boolean near;
    private boolean compares;
    private long giveUpAt;

    /**
     * Creates a client without an operation.
     *
     * @param number unique among the clients
     * @param random determines its pauses
     */
    protected StoreClient(World world, int number, long attemptNanos, LeaderSearch search, Randomness random) {
        super(world, LeaderSearch.NOBODY, attemptNanos);
        this.number = number;
        this.search = search;
        this.random = random;
    }

    /**
     * Handles the answer to an operation. A compare-and-set that did not change the value has failed; {@code found} is
     * the value that a read returned.
     */
    protected abstract void completed(Outcome outcome, Optional<String> found);

    /** Handles the end of an operation without an answer: it has failed, or its outcome is unknown. */
    protected abstract void givenUp(Outcome outcome);

    /** Notes that a node has replied that it cannot tell the outcome, before the operation is given up. */
    protected void toldUnknown(String reason) {}

    /** Returns the number by which {@link LeaderSearch#home} finds the node of a client that {@link #stays}. */
    protected int seat() {
        return number;
    }

    /** Returns its number, which is unique among the clients. */
    public final int number() {
        return number;
    }

    /**
     * Returns the next sequence number in its session: 1, 2, 3 ... for writes, -1, -2, -3 ... for reads, which change
     * nothing.
     */
    protected final long nextSequence(boolean read) {
        return read ? --lastRead : ++lastWrite;
    }

    /**
     * Turns to another group between two operations. It has a session with each.
     *
     * @param writes number of writes in its session with that group
     * @return the number of writes in the session that it leaves
     */
    protected final long turnTo(LeaderSearch other, long writes) {
        long left = lastWrite;
        search = other;
        lastWrite = writes;
        return left;
    }

    /**
     * Sends an operation.
     *
     * @param nearest true to send it to the nearest node rather than the leader
     * @param compare true for a compare-and-set
     * @param until when it is given up, on the environment's clock
     */
    protected final void ask(boolean nearest, boolean compare, long until) {
        near = nearest;
        compares = compare;
        giveUpAt = until;
        if (left() > 0) {
            ask(first());
        } else {
            givenUp(compares ? Outcome.INFO : Outcome.FAIL);
        }
    }

    /** Returns the node that an operation goes to first. */
    protected int first() {
        if (stays()) {
            return search.home(seat());
        }
        // A client that does not resend would otherwise ask the same silent node for ever.
        return search.first(number, near || !(resends() || search.knowsLeader()), world().now());
    }

    /** Returns the first node for an operation that may be abandoned before it gets to try another. */
    protected final int firstThatAnswers() {
        return search.firstThatAnswers(number, near, world().now());
    }

    /**
     * Gives up an operation whose caller's time is over.
     *
     * @param began when the operation began
     * @param sentAt when its last attempt was sent
     */
    protected final void expire(long began, long sentAt) {
        long now = world().now();
        if (isAwaiting() && 2 * (now - sentAt) >= now - began) {
            timeOut();
        } else if (isAwaiting()) {
            // The node has had too little of the time to count as silent.
            setBack(Setback.TIMED_OUT);
        }
        abandon();
    }

    @Override
    protected final long left() {
        return giveUpAt - world().now();
    }

    @Override
    protected final void silent(int node) {
        search.silent(node, world().now());
    }

    @Override
    protected final int after(int node) {
        return stays() ? node : search.after(number, near && resends(), node, world().now());
    }

    @Override
    protected final boolean isRedirected(int from, int to) {
        return search.redirected(from, to);
    }

    @Override
    protected final long pauseNanos(int times) {
        return LeaderSearch.pause(times, random);
    }

    @Override
    protected final void answered(int from, Result result) {
        end();
        if (result instanceof UnknownOutcome(String reason)) {
            toldUnknown(reason);
            givenUp(Outcome.INFO);
            return;
        }
        search.answered(from, near);
        interpret(result);
    }

    /** Ends the operation with a node's result. One that a store does not give leaves the outcome unknown. */
    protected void interpret(Result result) {
        switch (result) {
            case KeyValueResult.Found(Optional<String> value) -> completed(Outcome.OK, value);
            case KeyValueResult.Stored stored -> completed(Outcome.OK, Optional.empty());
            case KeyValueResult.Compared(boolean swapped) ->
                completed(swapped ? Outcome.OK : Outcome.FAIL, Optional.empty());
            default -> givenUp(Outcome.INFO);
        }
    }

    @Override
    protected final void giveUp() {
        end();
        // A failed compare-and-set would mean that the key held another value, but this one was never compared.
        givenUp(isExposed() || compares ? Outcome.INFO : Outcome.FAIL);
    }
}
