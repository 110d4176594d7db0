package dev.drydock.player.services;

import java.util.Arrays;

/** Which balancers could choose which servers, and when: one row for each change, in order. */
final class Uses {
    private int count;
    private long[] time = new long[64];
    private int[] balancer = new int[64];
    private int[] lane = new int[64];
    private boolean[] used = new boolean[64];

    void add(long now, int which, int server, boolean begins) {
        if (count == time.length) {
            time = Arrays.copyOf(time, 2 * count);
            balancer = Arrays.copyOf(balancer, 2 * count);
            lane = Arrays.copyOf(lane, 2 * count);
            used = Arrays.copyOf(used, 2 * count);
        }
        time[count] = now;
        balancer[count] = which;
        lane[count] = server;
        used[count] = begins;
        count++;
    }

    int count() {
        return count;
    }

    long time(int row) {
        return time[row];
    }

    /** Returns the balancer's number in its service, from 0. */
    int balancer(int row) {
        return balancer[row];
    }

    int lane(int row) {
        return lane[row];
    }

    /** Returns true if the balancer uses the server from then on. */
    boolean used(int row) {
        return used[row];
    }
}
