package dev.drydock.balance.caller;

import dev.drydock.balance.NumberQueue;
import dev.drydock.balance.limit.Limit;
import dev.drydock.protocol.balance.Randomness;
import java.util.Arrays;

/** Limits the number of requests in progress; a bounded number of others wait in a queue, first come first served. */
public final class Gate {
    /** Returned if no request is waiting. */
    public static final int NONE = -1;

    private final Limit limit;
    private final int room;
    private int inside;
    private final NumberQueue line = new NumberQueue();
    /** Requests that have had their turn, and so come before the others. */
    private final NumberQueue resuming = new NumberQueue();

    private boolean[] isInside = {};
    private int[] insideThen = {};
    private long[] enteredAt = {};

    public Gate(LimitOptions options) {
        this.limit = options.requests().create();
        this.room = options.queue();
    }

    /** True if another request may start. */
    public boolean isOpen() {
        return inside < limit.requests();
    }

    /** True if another request may wait. */
    public boolean hasRoom() {
        return waiting() < room;
    }

    /** Lets a request go on that has had its turn. Returns false if it gave its place up, and now waits at the front. */
    boolean resume(int request, long now) {
        if (!isInside[request] && isOpen()) {
            enter(request, now);
        } else if (!isInside[request]) {
            resuming.add(request);
        }
        return isInside[request];
    }

    /** Starts a request. */
    public void enter(int request, long now) {
        grow(request);
        inside++;
        isInside[request] = true;
        insideThen[request] = inside;
        enteredAt[request] = now;
    }

    /** Adds a request to the end of the queue. */
    public void queue(int request) {
        grow(request);
        line.add(request);
    }

    /** Removes and returns the first waiting request, or {@link #NONE}. */
    public int next() {
        NumberQueue from = resuming.size() > 0 ? resuming : line;
        int next = from.first();
        if (next != NONE) {
            from.remove(next);
        }
        return next;
    }

    /** Ends a request, whether it was in progress, waiting, or neither. */
    public void left(int request, boolean answered, boolean dropped, long now, Randomness random) {
        grow(request);
        if (isInside[request]) {
            inside--;
            isInside[request] = false;
            if (answered || dropped) {
                limit.ended(Math.max(1, now - enteredAt[request]), insideThen[request], dropped, random);
            }
        } else {
            line.remove(request);
            resuming.remove(request);
        }
    }

    private void grow(int request) {
        if (request >= isInside.length) {
            int length = Math.max(2 * isInside.length, request + 16);
            line.limit(length);
            resuming.limit(length);
            isInside = Arrays.copyOf(isInside, length);
            insideThen = Arrays.copyOf(insideThen, length);
            enteredAt = Arrays.copyOf(enteredAt, length);
        }
    }

    /** Returns the number of requests in progress. */
    public int inside() {
        return inside;
    }

    /** Returns the number of waiting requests. */
    public int waiting() {
        return resuming.size() + line.size();
    }
}
