package dev.drydock.player.services;

import java.util.Arrays;

/** One server: its queue, its speed and its faults over time. */
final class Lane {
    private static final int FIRST_CAPACITY = 64;

    private final int service;
    private final int number;
    private final int cores;
    private final long opened;

    private int count;
    private long[] changed = new long[FIRST_CAPACITY];
    private int[] requests = new int[FIRST_CAPACITY];
    private int[] busy = new int[FIRST_CAPACITY];

    private int states;
    private long[] stateSince = new long[4];
    private float[] speed = new float[4];
    private int[] fault = new int[4];

    /**
     * Creates a server without requests.
     *
     * @param service number of its service
     * @param number in its service, from 0
     * @param opened when it was added
     */
    Lane(int service, int number, int cores, long opened) {
        this.service = service;
        this.number = number;
        this.cores = cores;
        this.opened = opened;
        holds(opened, 0, 0);
    }

    /** Forgets its past, but not its present state. */
    void beginAgain(long now) {
        changed[0] = now;
        requests[0] = requests[count - 1];
        busy[0] = busy[count - 1];
        count = 1;
        if (states > 0) {
            stateSince[0] = now;
            speed[0] = speed[states - 1];
            fault[0] = fault[states - 1];
            states = 1;
        }
    }

    /** Notes its number of requests, waiting and in service, and its number of busy cores. */
    void holds(long now, int held, int working) {
        if (count > 0 && requests[count - 1] == held && busy[count - 1] == working) {
            return;
        }
        if (count > 0 && changed[count - 1] == now) {
            count--;
        } else if (count == changed.length) {
            changed = Arrays.copyOf(changed, 2 * count);
            requests = Arrays.copyOf(requests, 2 * count);
            busy = Arrays.copyOf(busy, 2 * count);
        }
        changed[count] = now;
        requests[count] = held;
        busy[count] = working;
        count++;
    }

    /** Notes its speed, and the number of the text for its faults. */
    void becomes(long now, double pace, int what) {
        if (states > 0 && speed[states - 1] == (float) pace && fault[states - 1] == what) {
            return;
        }
        if (states > 0 && stateSince[states - 1] == now) {
            states--;
        } else if (states == stateSince.length) {
            stateSince = Arrays.copyOf(stateSince, 2 * states);
            speed = Arrays.copyOf(speed, 2 * states);
            fault = Arrays.copyOf(fault, 2 * states);
        }
        stateSince[states] = now;
        speed[states] = (float) pace;
        fault[states] = what;
        states++;
    }

    int service() {
        return service;
    }

    /** Returns its name, which is unique in its service. */
    String name() {
        return "s" + (number + 1);
    }

    int cores() {
        return cores;
    }

    long opened() {
        return opened;
    }

    /** Returns how often its queue changed. */
    int count() {
        return count;
    }

    long changed(int row) {
        return changed[row];
    }

    int requests(int row) {
        return requests[row];
    }

    int busy(int row) {
        return busy[row];
    }

    /** Returns the last change of its queue at or before a time; -1 if there is none. */
    int at(long time) {
        return last(changed, count, time);
    }

    /** Returns how often its speed or its faults changed. */
    int states() {
        return states;
    }

    long stateSince(int state) {
        return stateSince[state];
    }

    /** Returns the work that a core does per unit of time. */
    float speed(int state) {
        return speed[state];
    }

    /** Returns the number of the text for its faults. */
    int fault(int state) {
        return fault[state];
    }

    /** Returns its state at a time; -1 before the first. */
    int stateAt(long time) {
        return last(stateSince, states, time);
    }

    private static int last(long[] times, int size, long time) {
        int low = 0;
        int high = size;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (times[middle] <= time) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low - 1;
    }
}
