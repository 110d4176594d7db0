package dev.drydock.sim.cluster;

import dev.drydock.sim.network.Place;
import dev.drydock.sim.random.RandomStream;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Places the replicas of shards on machines, one after the other. No two replicas of a shard share a machine.
 *
 * @param policy chooses among the machines that a replica may take; if empty, it takes one with the fewest replicas
 * @param acrossZones true if a replica may only take the machines whose region, then zone, then rack has the fewest
 *     replicas of its shard
 */
public record ReplicaPlacement(Optional<Policy> policy, boolean acrossZones) {
    /** As even as the zones allow. */
    public static final ReplicaPlacement EVEN = new ReplicaPlacement(Optional.empty(), true);

    /** A way to choose machines. Immutable. */
    public interface Policy {
        /** Begins to place this many shards on empty machines. */
        Chooser begin(int shards, RandomStream random);
    }

    /** Chooses the machines of one layout. */
    public interface Chooser {
        /** Returns one of the allowed machines, of which there is at least one. Replica 0 begins the next shard. */
        int choose(int replica, boolean[] allowed);
    }

    int[][] layout(List<Place> machines, int shards, int replicas, RandomStream random) {
        int size = machines.size();
        Chooser chooser = policy.map(own -> own.begin(shards, random)).orElseGet(() -> fewest(size, random));
        int[] regions = domains(machines, Place::region);
        int[] zones = domains(machines, place -> new Place(place.region(), place.zone(), ""));
        int[] racks = domains(machines, place -> place);
        // The replicas of the shard on each machine, in its region, its zone and its rack: one byte each.
        int[] crowding = new int[size];
        boolean[] allowed = new boolean[size];
        int[] firsts = new int[size];
        int[][] layout = new int[shards][];
        for (int shard = 0; shard < shards; shard++) {
            Arrays.fill(crowding, 0);
            int[] chosen = new int[replicas];
            for (int replica = 0; replica < replicas; replica++) {
                markLeast(crowding, allowed);
                int taken = chooser.choose(replica, allowed);
                chosen[replica] = taken;
                crowding[taken] += 1 << 24;
                for (int other = 0; acrossZones && other < size; other++) {
                    crowding[other] += (regions[other] == regions[taken] ? 1 << 16 : 0)
                            + (zones[other] == zones[taken] ? 1 << 8 : 0)
                            + (racks[other] == racks[taken] ? 1 : 0);
                }
            }
            layout[shard] = numbered(chosen, firsts);
        }
        return layout;
    }

    /** Returns for each machine the first one in the same region, zone or rack. */
    private static int[] domains(List<Place> machines, Function<Place, Object> domain) {
        List<Object> all = machines.stream().map(domain).toList();
        return all.stream().mapToInt(all::indexOf).toArray();
    }

    private static void markLeast(int[] values, boolean[] marks) {
        int least = Integer.MAX_VALUE;
        for (int value : values) {
            least = Math.min(least, value);
        }
        for (int i = 0; i < values.length; i++) {
            marks[i] = values[i] == least;
        }
    }

    /** Orders a shard's machines so that all hold n1 about equally often, because some protocols favour that node. */
    private static int[] numbered(int[] machines, int[] firsts) {
        Arrays.sort(machines);
        int first = 0;
        for (int i = 1; i < machines.length; i++) {
            first = firsts[machines[i]] < firsts[machines[first]] ? i : first;
        }
        firsts[machines[first]]++;
        int[] ordered = new int[machines.length];
        for (int i = 0; i < ordered.length; i++) {
            ordered[i] = machines[(first + i) % ordered.length];
        }
        return ordered;
    }

    /** Draws among equals, since the same few machines would otherwise share all their shards. */
    private static Chooser fewest(int machines, RandomStream random) {
        int[] held = new int[machines];
        int[] equals = new int[machines];
        return (replica, allowed) -> {
            int count = 0;
            for (int machine = 0; machine < machines; machine++) {
                if (allowed[machine] && (count == 0 || held[machine] <= held[equals[0]])) {
                    count = held[machine] < held[equals[0]] ? 0 : count;
                    equals[count++] = machine;
                }
            }
            int drawn = equals[random.nextInt(count)];
            held[drawn]++;
            return drawn;
        };
    }
}
