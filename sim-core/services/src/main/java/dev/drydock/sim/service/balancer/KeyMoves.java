package dev.drydock.sim.service.balancer;

import dev.drydock.protocol.balance.Policy.Weights;
import dev.drydock.record.Measure;
import dev.drydock.record.Measures;
import dev.drydock.sim.service.spec.ServiceSpec;
import dev.drydock.sim.service.spec.TrafficSpec;
import java.util.List;
import java.util.Map;

/**
 * Counts how often keys changed their server between the end of the warm-up and the end of the load. Measured if the
 * policy hashes keys and keys repeat.
 */
public final class KeyMoves {
    final boolean measured;
    /** A hash table with linear probing. Keys are already hashes. */
    private long[] keys = new long[1 << 10];

    /** Last server of each key, from 1 and negative until the key is measured; 0 if there is no key. */
    private int[] servers = new int[keys.length];

    private int count;
    private int measuredKeys;
    private long moves;
    private boolean running;

    KeyMoves(ServiceSpec spec) {
        this.measured = spec.traffic().flatMap(TrafficSpec::keys).isPresent()
                && spec.balancer().policy().weights() == Weights.CONFIGURED;
    }

    /** Records the server of a request's first attempt. */
    void sent(long key, int server) {
        if (measured) {
            int place = place(key);
            if (servers[place] == 0) {
                keys[place] = key;
                count++;
            } else if (running && Math.abs(servers[place]) != server + 1) {
                moves++;
            }
            measuredKeys += running && servers[place] <= 0 ? 1 : 0;
            servers[place] = running ? server + 1 : -server - 1;
            if (2 * count > keys.length) {
                grow();
            }
        }
    }

    /** Returns the position of a key, or the position at which to insert it. */
    private int place(long key) {
        int place = (int) key & (keys.length - 1);
        while (servers[place] != 0 && keys[place] != key) {
            place = (place + 1) & (keys.length - 1);
        }
        return place;
    }

    private void grow() {
        long[] known = keys;
        int[] last = servers;
        keys = new long[2 * known.length];
        servers = new int[keys.length];
        for (int i = 0; i < known.length; i++) {
            if (last[i] != 0) {
                int place = place(known[i]);
                keys[place] = known[i];
                servers[place] = last[i];
            }
        }
    }

    public void markWarmup() {
        running = true;
    }

    public void markEnd() {
        running = false;
    }

    public void measure(String prefix, Map<String, Double> measures) {
        if (measuredKeys > 0) {
            measures.put(prefix + Measures.KEYS_MOVED, moves / (double) measuredKeys);
        }
    }

    /** Declares what this measures. */
    public static List<Measure> measures() {
        return Measure.group(
                "Balancers",
                Measure.count(
                                Measures.KEYS_MOVED,
                                "Moves per key",
                                "Number of times that a key was sent to another server than before, per key that"
                                        + " was sent. Retries and hedges do not count.")
                        .phrased("number of moves per key")
                        .ranked(150));
    }
}
