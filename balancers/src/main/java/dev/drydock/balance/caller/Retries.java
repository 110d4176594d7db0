package dev.drydock.balance.caller;

import dev.drydock.protocol.balance.Ended;
import dev.drydock.protocol.balance.Randomness;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Set;

/** Decides whether and when a request is retried. */
public final class Retries {
    /** Returned if there is no retry. */
    public static final long NO = -1;

    private final RetryOptions options;
    private final RetryBudget budget;
    private final Set<Ended> on;
    private final int atOnceLimit;
    private int atOnce;
    private int[] made = new int[16];
    private long[] lastNanos = new long[16];
    private boolean[] retrying = new boolean[16];
    private boolean[] backingOff = new boolean[16];

    public Retries(RetryOptions options) {
        this.options = options;
        this.budget = options.budget().map(RetryBudget.Options::create).orElse(RetryBudget.UNLIMITED);
        this.atOnceLimit = options.atOnce().orElse(Integer.MAX_VALUE);
        this.on = EnumSet.copyOf(options.on());
    }

    /** Records the arrival of a request. */
    public void requested(int request, long now) {
        if (request >= made.length) {
            int length = Math.max(2 * made.length, request + 1);
            made = Arrays.copyOf(made, length);
            lastNanos = Arrays.copyOf(lastNanos, length);
            retrying = Arrays.copyOf(retrying, length);
            backingOff = Arrays.copyOf(backingOff, length);
        }
        made[request] = 0;
        budget.requested(now);
    }

    /** Records an attempt that was answered or timed out. As in gRPC, a failure only costs budget if such failures are retried. */
    public void ended(Ended how, long now) {
        if (how.isOk() || covers(how)) {
            budget.ended(how.isOk(), now);
        }
    }

    /**
     * Returns the delay before the next try in nanoseconds, or {@link #NO}, after all attempts of a request have ended.
     * The retry has been taken out of the budget.
     *
     * @param last how the last attempt ended
     */
    public long next(int request, Ended last, long now, Randomness random) {
        settled(request);
        if (!covers(last) || !hasLeft(request) || isFull() || !budget.withdraw(now)) {
            return NO;
        }
        retrying[request] = true;
        atOnce++;
        lastNanos[request] = options.backoff().nanos(made[request], lastNanos[request], random);
        made[request]++;
        if (lastNanos[request] > 0) {
            backingOff[request] = true;
            budget.backsOff(true);
        }
        return lastNanos[request];
    }

    /** Ends the wait of a request for its retry, if it was in one. */
    void resumed(int request) {
        if (backingOff[request]) {
            backingOff[request] = false;
            budget.backsOff(false);
        }
    }

    /** Ends the retry of a request, if it was in one. */
    public void settled(int request) {
        if (retrying[request]) {
            retrying[request] = false;
            atOnce--;
            budget.returned();
        }
    }

    /** Resumes a retry that was {@linkplain #settled settled} before it was sent, if there is one. Returns false if it has no room. */
    boolean retake(int request, long now) {
        if (made[request] > 0 && !retrying[request]) {
            if (isFull() || !budget.retake(now)) {
                return false;
            }
            retrying[request] = true;
            atOnce++;
        }
        return true;
    }

    /** Records the end of a request. */
    void over(int request) {
        resumed(request);
        settled(request);
        budget.over();
    }

    /** Returns the number of requests in a retry, including those waiting for it to start. */
    public int atOnce() {
        return atOnce;
    }

    /** Returns true if attempts that end in this way are retried. */
    boolean covers(Ended ended) {
        return on.contains(ended);
    }

    /** Returns true if a request has not had all its retries. */
    boolean hasLeft(int request) {
        return made[request] < options.most();
    }

    /** Returns true if as many requests are in a retry as may be. */
    boolean isFull() {
        return atOnce >= atOnceLimit;
    }

    boolean elsewhere() {
        return options.elsewhere();
    }
}
