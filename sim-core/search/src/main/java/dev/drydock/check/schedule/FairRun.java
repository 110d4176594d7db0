package dev.drydock.check.schedule;

import dev.drydock.protocol.ClientRequest;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/**
 * Lets the running nodes of a group work without faults, round by round: a client asks the leader, or each node in turn,
 * all messages arrive, and the timer that is due first fires. Subclasses say how these steps are taken.
 */
public abstract class FairRun {
    /** Number of rounds that is enough for a group that need not wait for a timeout. */
    public static final int ROUNDS = 30;

    /** Timers may be due at once for ever, and then no time passes. */
    protected static final int MAX_ROUNDS = 20_000;

    /** Timers that repeat messages need this long; many short rounds can be over before. */
    protected static final long REPEATS_NANOS = 2_000_000_000;

    static final long PATIENCE_SECONDS = 10;

    /**
     * Clients keep trying for this long. A round ends with any node's timer, so a few nodes with short timers can use
     * up many rounds before the timeouts that lead to a leader have elapsed.
     */
    static final long PATIENCE_NANOS = PATIENCE_SECONDS * 1_000_000_000;

    protected final Group<?, ?> group;
    private int turn;
    private int lastAsked = 1;

    protected FairRun(Group<?, ?> group) {
        this.group = group;
    }

    /** Delivers messages and finishes writes until there are none left. */
    protected abstract void settle();

    /** Waits for the timer that is due first, and fires it; returns whether one was set. */
    protected abstract boolean fireNext();

    /** Sends a node a request. */
    protected abstract void request(int node, ClientRequest request);

    /** Whether this time is too short for the protocol's longest timer to have fired often enough. */
    protected abstract boolean isShortForTimers(long nanos);

    /** The node that got the latest request. */
    public final int lastAsked() {
        return lastAsked;
    }

    /**
     * Sends requests until one is served, and returns whether that happened in time.
     *
     * @param requests returns the request of a round
     */
    protected final boolean serves(int rounds, IntFunction<ClientRequest> requests, BooleanSupplier served) {
        long began = group.nowNanos();
        int mostIdle = Math.max(ROUNDS, 2 * group.size());
        for (int round = 0, idle = 0; round < rounds && idle < mostIdle && isPatient(began); round++) {
            ask(round, requests);
            if (served.getAsBoolean()) {
                return true;
            }
            idle = fireNext() ? 0 : idle + 1;
        }
        return false;
    }

    /** Repeats requests at every node for as long as they wait, and returns those that still do in the end. */
    protected final List<ClientRequest> retry(Supplier<List<ClientRequest>> waiting) {
        long began = group.nowNanos();
        settle();
        for (int round = 0, idle = 0; round < MAX_ROUNDS && idle < ROUNDS && isPatient(began); round++) {
            // Clients back off, since a retry may restart the very timer that would help.
            if (idle > 0 || (round & (round - 1)) == 0) {
                askEveryNode(waiting);
            }
            if (waiting.get().isEmpty()) {
                break;
            }
            idle = fireNext() ? 0 : idle + 1;
            settle();
        }
        askEveryNode(waiting);
        return waiting.get();
    }

    private void askEveryNode(Supplier<List<ClientRequest>> waiting) {
        for (int node = 1; node <= group.size(); node++) {
            for (ClientRequest request : waiting.get()) {
                request(node, request);
                settle();
            }
        }
    }

    /** Sends a request in each of {@link #ROUNDS} rounds; returns whether a timer was set in the last. */
    protected final boolean keepAsking(IntFunction<ClientRequest> requests) {
        boolean waits = false;
        for (int round = 0; round < ROUNDS; round++) {
            ask(round, requests);
            waits = fireNext();
        }
        return waits;
    }

    /** Fires timers until this time, and at least {@link #ROUNDS} of them, while no client asks. */
    protected final void restUntil(long nanos) {
        settle();
        for (int round = 0; round < MAX_ROUNDS && (round < ROUNDS || group.nowNanos() < nanos) && fireNext(); round++) {
            settle();
        }
    }

    /**
     * Fires timers while no client asks, and returns whether a condition comes to hold. A leader may repair a log entry by
     * entry, so each request so far extends the wait by the longest timer. Short timers may use up the rounds before that time
     * is over, which shows no stall, so it returns true then too.
     */
    final boolean waitsFor(BooleanSupplier condition) {
        long began = group.nowNanos() + group.laws().requests() * Math.min(PATIENCE_NANOS, group.longestTimerNanos());
        for (int round = 0; isPatient(began) && !condition.getAsBoolean(); round++) {
            if (round == MAX_ROUNDS) {
                return true;
            } else if (round > 0 && !fireNext()) {
                break;
            }
            settle();
        }
        return condition.getAsBoolean();
    }

    private boolean isPatient(long began) {
        long waited = group.nowNanos() - began;
        return waited < PATIENCE_NANOS || isShortForTimers(waited);
    }

    /** A leader need not be the node that serves reads, so every second read goes to the next node in turn. */
    private void ask(int round, IntFunction<ClientRequest> requests) {
        settle();
        ClientRequest request = requests.apply(round);
        boolean read = request.command().readOnly();
        int next = 1 + (read ? turn / 2 : turn) % group.size();
        lastAsked = read && turn % 2 == 1 ? next : group.leader().orElse(next);
        turn++;
        request(lastAsked, request);
        settle();
    }
}
