package dev.drydock.sim.service.information;

/** Earlier loads of one server: a ring buffer of changes that grows as needed. It starts empty. */
final class ServerHistory {
    private long[] time = new long[4];
    private int[] requests = new int[4];
    private long[] work = new long[4];
    /** Rate at which the work decreased after the change: the share of the usual capacity in use. */
    private double[] pace = new double[4];

    private int head;
    private int size;

    /** Records a change of the load; times must ascend. */
    void add(long now, int held, long busy, double share) {
        int last = at(size - 1);
        if (size > 0 && time[last] == now) {
            size--;
        } else if (size == time.length) {
            grow();
        }
        int row = at(size++);
        time[row] = now;
        requests[row] = held;
        work[row] = busy;
        pace[row] = share;
    }

    /** Discards what queries for this time or later do not need. */
    void forget(long before) {
        while (size > 1 && time[at(1)] <= before) {
            head = at(1);
            size--;
        }
    }

    int requestsAt(long then) {
        int index = latest(then);
        return index < 0 ? 0 : requests[at(index)];
    }

    long workAt(long then) {
        int index = latest(then);
        if (index < 0) {
            return 0;
        }
        int row = at(index);
        return Math.max(0, work[row] - Math.round((then - time[row]) * pace[row]));
    }

    /** Returns the last change at or before this time; -1 if there is none. */
    private int latest(long then) {
        int low = 0;
        int high = size;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (time[at(middle)] <= then) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low - 1;
    }

    private int at(int index) {
        return (head + index) & (time.length - 1);
    }

    private void grow() {
        int length = 2 * size;
        long[] times = new long[length];
        int[] held = new int[length];
        long[] busy = new long[length];
        double[] shares = new double[length];
        for (int i = 0; i < size; i++) {
            int row = at(i);
            times[i] = time[row];
            held[i] = requests[row];
            busy[i] = work[row];
            shares[i] = pace[row];
        }
        time = times;
        requests = held;
        work = busy;
        pace = shares;
        head = 0;
    }
}
