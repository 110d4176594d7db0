package dev.drydock.engine.client;

import dev.drydock.engine.Boot;
import dev.drydock.engine.Timer;
import dev.drydock.engine.World;
import dev.drydock.protocol.Reply;
import dev.drydock.protocol.Result;

/**
 * A client of a group, with one request at a time. If an attempt is not answered in time, the client repeats the
 * request with the same identity at the next node. It follows a redirection immediately, up to a few times in a row; if
 * there is no leader or the node refuses, it pauses first. A subclass may give up sooner: see {@link #resends} and {@link
 * #stays}.
 *
 * <p>Nodes are identified by numbers, as in {@link LeaderSearch}. Subclasses define the request and send it.
 */
public abstract class Client {
    private final World world;
    private final Timer timer;
    private final long attemptNanos;
    private int target;
    private boolean awaiting;
    private boolean exposed;
    private int turnedAway;
    /** Whether the next attempt waits at the gate of its process. */
    private boolean held;

    /** How an attempt ended that was not answered. */
    public enum Setback {
        TIMED_OUT,
        /** The node did not lead; it may or may not have known the leader. */
        REDIRECTED,
        REFUSED,
        /** The connection was refused or reset. */
        CLOSED
    }

    /**
     * Creates a client without a request.
     *
     * @param target the initial value of {@link #target()}
     * @param attemptNanos how long it waits for the answer to an attempt
     */
    protected Client(World world, int target, long attemptNanos) {
        this.world = world;
        this.target = target;
        this.attemptNanos = attemptNanos;
        this.timer = world.timer(this::wake);
    }

    /** Sends the request to a node. Its reply must be passed to {@link #receive}. */
    protected abstract void send(int node);

    /** Returns the next node to try after one that did not help. */
    protected abstract int after(int node);

    /** Handles the result of the request. */
    protected abstract void answered(int from, Result result);

    /** Ends the request without an answer, because there is no time for another attempt. */
    protected abstract void giveUp();

    /** Returns the time left for the request, in nanoseconds. */
    protected long left() {
        return Long.MAX_VALUE;
    }

    /** Returns the process in which it runs; null if nothing can stop that. */
    protected Boot sender() {
        return null;
    }

    /** Returns false if it gives up a request as soon as the outcome of an attempt is unknown. */
    protected boolean resends() {
        return true;
    }

    /** Returns true if it gives up a request that a node turns away, instead of trying another node. */
    protected boolean stays() {
        return false;
    }

    /** Notes the end of the attempt at the {@link #target()}, before the client goes on. */
    protected void setBack(Setback setback) {}

    /** Handles a node that timed out or closed the connection. */
    protected void silent(int node) {}

    /** Handles a refusal by a node. */
    protected void refused(String reason) {}

    /**
     * Returns true if a redirection leads to another node; {@link LeaderSearch#NOBODY} means that the node knows no
     * leader.
     */
    protected boolean isRedirected(int from, int to) {
        return to != LeaderSearch.NOBODY && to != from;
    }

    /**
     * Returns the length of a pause.
     *
     * @param times how often the client has been turned away for this request
     */
    protected abstract long pauseNanos(int times);

    /** Starts a new request. */
    protected final void ask(int node) {
        exposed = false;
        turnedAway = 0;
        attempt(node);
    }

    private void attempt(int node) {
        target = node;
        Boot sender = sender();
        held = sender != null && !sender.isHeard();
        awaiting = !held;
        if (held) {
            waitFor(sender);
        } else {
            arm(attemptNanos);
            send(node);
        }
    }

    private void waitFor(Boot sender) {
        if (left() == Long.MAX_VALUE) {
            timer.cancel();
        } else {
            arm(left());
        }
        sender.send(() -> {
            if (held) {
                arm(0);
            }
        });
    }

    private void arm(long nanos) {
        timer.arm(Math.max(0, Math.min(nanos, left())));
    }

    /** Handles a time-out of an attempt, or the end of a pause. */
    private void wake() {
        if (awaiting) {
            timeOut();
        }
        if (left() > 0 && mayResend()) {
            attempt(target);
        } else {
            giveUp();
        }
    }

    /** Ends the attempt under way, whose node has not answered in time. */
    protected final void timeOut() {
        awaiting = false;
        exposed = true;
        setBack(Setback.TIMED_OUT);
        silent(target);
        target = after(target);
    }

    /** Gives up the request before its time. An attempt that is under way may still take effect. */
    protected final void abandon() {
        exposed |= awaiting;
        giveUp();
    }

    private boolean mayResend() {
        return !exposed || resends();
    }

    /** Handles a node's reply to the current request. */
    protected final void receive(int from, Reply reply) {
        boolean expected = awaiting && target == from;
        switch (reply) {
            case Reply.Answered(Result result) -> answered(from, result);
            case Reply.NotLeader(var leader)
            when expected -> redirected(leader.isPresent() ? leader.get().number() - 1 : LeaderSearch.NOBODY);
            case Reply.Refused(String reason)
            when expected -> {
                setBack(Setback.REFUSED);
                refused(reason);
                // Guests refuse in place of redirecting, so the same node may never serve it.
                retryLater(resends() ? from : after(from));
            }
            default -> {
                // The answer to an attempt that has timed out.
            }
        }
    }

    /**
     * Handles a refused or reset connection of the current attempt: the client pauses, and tries the next node.
     *
     * @param delivered true if the node may have received the request
     */
    protected final void closed(boolean delivered) {
        if (awaiting) {
            exposed |= delivered;
            setBack(Setback.CLOSED);
            silent(target);
            retryLater(after(target));
        }
    }

    private void redirected(int leader) {
        setBack(Setback.REDIRECTED);
        if (stays()) {
            giveUp();
        } else if (!isRedirected(target, leader)) {
            retryLater(after(target));
        } else if (LeaderSearch.followsAtOnce(turnedAway)) {
            turnedAway++;
            attempt(leader);
        } else {
            retryLater(leader);
        }
    }

    private void retryLater(int node) {
        if (stays() || !mayResend()) {
            giveUp();
            return;
        }
        awaiting = false;
        target = node;
        arm(pauseNanos(turnedAway++));
    }

    /** Sets the node that {@link #target()} returns. */
    protected final void target(int node) {
        target = node;
    }

    /** Resets the count of refusals and redirections. */
    protected final void resetRefusals() {
        turnedAway = 0;
    }

    /** Cancels time-outs and pauses. */
    protected final void end() {
        held = false;
        awaiting = false;
        timer.cancel();
    }

    /** Returns the environment in which it runs. */
    protected final World world() {
        return world;
    }

    /** Returns the node to which the current or last attempt was sent. */
    protected final int target() {
        return target;
    }

    /** Returns true while an attempt is under way. */
    public final boolean isAwaiting() {
        return awaiting;
    }

    /** Returns true if the outcome of an attempt is unknown, so that the request may have taken effect. */
    protected final boolean isExposed() {
        return exposed;
    }
}
