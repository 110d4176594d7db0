package dev.drydock.sim.registry;

import java.util.Arrays;
import java.util.BitSet;

/** Measures how long each balancer of a service listed other servers than those that were up. */
public final class Staleness {
    private final BitSet up = new BitSet();
    private final int[][] lists;
    /** By balancer: the number of servers about which its list is wrong. */
    private final int[] wrong;

    private int upCount;
    private int stale;
    private long changed;
    private double area;

    /** Starts with empty lists and no server up. */
    public Staleness(int balancers) {
        lists = new int[balancers][0];
        wrong = new int[balancers];
    }

    /** Records that a server has come up or gone down. */
    public void up(int server, boolean is, long now) {
        if (up.get(server) != is) {
            account(now);
            up.set(server, is);
            upCount += is ? 1 : -1;
            for (int balancer = 0; balancer < lists.length; balancer++) {
                boolean listed = Arrays.binarySearch(lists[balancer], server) >= 0;
                wrong(balancer, wrong[balancer] + (listed == is ? -1 : 1));
            }
        }
    }

    /** Records the list of a balancer, in ascending order. */
    public void listed(int balancer, int[] servers, long now) {
        account(now);
        lists[balancer] = servers;
        int right = 0;
        for (int server : servers) {
            right += up.get(server) ? 1 : 0;
        }
        wrong(balancer, servers.length + upCount - 2 * right);
    }

    private void wrong(int balancer, int servers) {
        stale += Integer.signum(servers) - Integer.signum(wrong[balancer]);
        wrong[balancer] = servers;
    }

    private void account(long now) {
        area += (double) stale * (now - changed);
        changed = now;
    }

    /** Returns the time so far during which lists were wrong: the mean over the balancers, in nanoseconds. */
    public double meanNanos(long now) {
        account(now);
        return area / lists.length;
    }
}
