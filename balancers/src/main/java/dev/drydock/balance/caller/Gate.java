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
        return line.size() < room;
    }

    /** True if a request has started and not left. */
    boolean has(int request) {
        return request < isInside.length && isInside[request];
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
        int next = line.first();
        if (next != NONE) {
            line.remove(next);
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
        }
    }

    private void grow(int request) {
        if (request >= isInside.length) {
            int length = Math.max(2 * isInside.length, request + 16);
            line.limit(length);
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
        return line.size();
    }
}
