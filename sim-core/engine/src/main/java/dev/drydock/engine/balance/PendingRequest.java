package dev.drydock.engine.balance;

import dev.drydock.engine.Boot;
import dev.drydock.engine.Timer;
import dev.drydock.protocol.balance.Policy;
import dev.drydock.protocol.balance.Request;
import dev.drydock.protocol.balance.Servers;
import dev.drydock.protocol.balance.TriedServers;

/**
 * A request under way, as policies see it, with its current attempts and the timers of its caller. The object can be
 * reused for another request.
 */
public abstract class PendingRequest implements Request {
    /** Number of timers that a caller may use for a request. */
    private static final int TIMERS = 16;

    private final int number;
    private long key;
    private int priority;
    /**
     * The latest attempt under way, which links to the previous one. The last of them stays here once it has ended: the next
     * request mostly gets the same object, and a read is cheaper than writing a reference.
     */
    private Attempt latest;

    private int underWay;

    private int attempts;
    private int avoid = Policy.NOBODY;
    /** True if the next attempt avoids all servers at which one is under way, and another server is left. */
    private boolean avoidsCopies;
    /** Servers to which it was sent; null without a caller. */
    private TriedServers tried;

    /** Timers, created on first use; null before. */
    private Timer[] timers;
    /** One bit for each running timer. */
    private int armed;
    /** For how long the gate of its sender has held it, and since when it does so now; negative if it does not. */
    private long held;

    private long heldSince = -1;
    private int heldTimer;

    private CallerDriver<?, ?> driver;

    /**
     * @param number unique among the requests under way
     */
    protected PendingRequest(int number) {
        this.number = number;
    }

    /** Returns its number, a small one from 0 that is unique among the requests under way. */
    public final int number() {
        return number;
    }

    /** Sets its key and priority. */
    protected final void about(long what, int urgency) {
        key = what;
        priority = urgency;
    }

    @Override
    public final long key() {
        return key;
    }

    @Override
    public final int priority() {
        return priority;
    }

    /** Returns the number of attempts so far. */
    public final int attempts() {
        return attempts;
    }

    /** Returns the server that made the request; null if it came from outside, or that is not known. */
    public Boot sender() {
        return null;
    }

    @Override
    public final int avoid() {
        return avoid;
    }

    @Override
    public final boolean avoids(int server) {
        return avoid != Policy.NOBODY && (server == avoid || avoidsCopyAt(server));
    }

    /** Returns true if the next attempt must not go to this server, because one is under way there. */
    boolean avoidsCopyAt(int server) {
        return avoidsCopies && hasCopyAt(server);
    }

    private boolean hasCopyAt(int server) {
        for (Attempt attempt = latest(); attempt != null; attempt = attempt.before) {
            if (attempt.server() == server) {
                return true;
            }
        }
        return false;
    }

    @Override
    public final boolean wasTriedAt(int server) {
        return avoid != Policy.NOBODY && tried.contains(server);
    }

    /** Starts a request at a balancer without a caller. */
    void reset() {
        attempts = 0;
    }

    /** Starts a request at a balancer with a caller. */
    void reset(CallerDriver<?, ?> at) {
        driver = at;
        held = 0;
        heldSince = -1;
        attempts = 0;
        if (tried == null) {
            tried = new TriedServers();
        }
        tried.clear();
    }

    /**
     * Sets what the next attempt avoids: a server, and then also those at which an attempt is under way, as far as another is
     * left.
     *
     * @param server {@link Policy#NOBODY} to avoid none
     */
    void avoid(int server, Servers among) {
        avoid = server;
        avoidsCopies = false;
        if (server != Policy.NOBODY && underWay > 0) {
            avoidCopies(among);
        }
    }

    private void avoidCopies(Servers among) {
        for (int i = 0; i < among.count(); i++) {
            if (among.at(i) != avoid && !hasCopyAt(among.at(i))) {
                avoidsCopies = true;
                return;
            }
        }
        if (among.count() > 1 && among.contains(avoid) && !hasCopyAt(avoid)) {
            // Only the server that was tried last has no copy.
            avoid = among.at(among.at(0) == avoid ? 1 : 0);
            avoidsCopies = true;
        }
    }

    /** Returns the server that was tried last; {@link Policy#NOBODY} if there is none. */
    int lastTried() {
        return tried.last();
    }

    void tried(int server) {
        tried.add(server);
    }

    /** Counts an attempt that was not sent, because there was no server. */
    void unsent() {
        attempts++;
    }

    /** Adds an attempt that is now under way. */
    @SuppressWarnings("ReferenceEquality") // Attempts are compared by identity.
    void add(Attempt attempt) {
        attempts++;
        if (underWay++ > 0) {
            attempt.before = latest;
        }
        if (latest != attempt) {
            latest = attempt;
        }
    }

    /** Removes an attempt that has ended or was given up. */
    void remove(Attempt attempt) {
        if (--underWay > 0) {
            unlink(attempt);
        }
    }

    @SuppressWarnings("ReferenceEquality") // Attempts are compared by identity.
    private void unlink(Attempt attempt) {
        if (latest == attempt) {
            latest = attempt.before;
        } else {
            Attempt after = latest;
            while (after.before != attempt) {
                after = after.before;
            }
            after.before = attempt.before;
        }
        attempt.before = null;
    }

    /** Returns the latest attempt under way; null if there is none. */
    public final Attempt latest() {
        return underWay > 0 ? latest : null;
    }

    /** Returns the attempt of this number, which must be under way. */
    Attempt awaited(int which) {
        Attempt attempt = latest();
        while (attempt.number() != which) {
            attempt = attempt.before;
        }
        return attempt;
    }

    void set(int timer, long delayNanos) {
        if (timers == null) {
            timers = new Timer[TIMERS];
        }
        if (timers[timer] == null) {
            timers[timer] = driver.world().timer(() -> fired(timer));
        }
        timers[timer].arm(delayNanos);
        armed |= 1 << timer;
    }

    /** See {@link dev.drydock.protocol.balance.Caller.Steps#postpones}. */
    boolean postpone(int timer) {
        Boot sender = sender();
        if (sender == null || sender.isHeard() || sender.isOver()) {
            return false;
        }
        // It counts as set while it waits, so that it can be cleared.
        set(timer, 0);
        timers[timer].cancel();
        heldTimer = timer;
        heldSince = heldSince < 0 ? driver.world().now() : heldSince;
        sender.await(() -> {
            if ((armed & 1 << timer) != 0 && !timers[timer].isArmed()) {
                endHold();
                timers[timer].arm(0);
            }
        });
        return true;
    }

    /** Returns for how long its attempts have been {@linkplain #postpone postponed}. */
    public final long heldNanos() {
        return held + (heldSince < 0 ? 0 : driver.world().now() - heldSince);
    }

    private void fired(int timer) {
        armed &= ~(1 << timer);
        driver.fired(number, timer);
    }

    private void endHold() {
        held = heldNanos();
        heldSince = -1;
    }

    void clear(int timer) {
        if (heldSince >= 0 && timer == heldTimer) {
            endHold();
        }
        if ((armed & 1 << timer) != 0) {
            timers[timer].cancel();
            armed &= ~(1 << timer);
        }
    }

    void clearTimers() {
        for (int timer = 0; armed != 0; timer++) {
            clear(timer);
        }
    }
}
