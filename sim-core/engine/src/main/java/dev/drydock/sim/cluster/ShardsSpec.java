package dev.drydock.sim.cluster;

import dev.drydock.protocol.NodeId;
import dev.drydock.sim.network.Place;
import dev.drydock.sim.operator.LeadersSpec;
import dev.drydock.sim.random.RandomStream;
import dev.drydock.sim.workload.KeySpec;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * The division of a store's keys among many groups, whose replicas share machines.
 *
 * @param count number of shards
 * @param by how keys are divided
 * @param machines with distinct names
 * @param firstLeaders {@linkplain #named names} the machines whose replicas win the first election; empty to leave it to chance
 */
public record ShardsSpec(
        int count,
        Division by,
        List<Machine> machines,
        ReplicaPlacement placement,
        Optional<String> firstLeaders,
        LeadersSpec leaders) {
    public static final int MOST_SHARDS = 10_000;

    /** The limit on the replicas of all shards together. */
    public static final int MOST_REPLICAS = 50_000;

    public static final int MOST_MACHINES = 500;

    /** How keys are divided among shards. */
    public enum Division {
        /** By a hash of the key, which scatters neighbouring keys. */
        HASH,
        /** Into equally long ranges of neighbouring keys. */
        RANGE
    }

    /**
     * A machine that holds replicas.
     *
     * @param millicores thousandths of its cores
     * @param speed of its cores, relative to the usual 1
     */
    public record Machine(String name, Place place, long millicores, double speed) {
        /** Returns true if a word means this machine: its name, its place, or its zone, rack or region. */
        public boolean answersTo(String word) {
            return word.equals(name)
                    || word.equals("all")
                    || word.equals("region/" + place.region())
                    || word.equals("zone/" + place.zone())
                    || word.equals("rack/" + place.rack())
                    || (place + "/").startsWith(word + "/");
        }
    }

    /** @throws IllegalArgumentException with a sentence for the user */
    public ShardsSpec {
        machines = List.copyOf(machines);
        if (count < 1 || count > MOST_SHARDS) {
            throw new IllegalArgumentException("there must be 1 to " + MOST_SHARDS + " shards, not " + count);
        }
        if (machines.isEmpty() || machines.size() > MOST_MACHINES) {
            throw new GroupMistake(
                    "machines", "shards must have 1 to " + MOST_MACHINES + " machines, not " + machines.size());
        }
    }

    /** Returns the default keys of this many shards: 100 for each, and at least the 1,000 of a single group. */
    public static KeySpec.Zipf usualKeys(int shards) {
        return new KeySpec.Zipf(Math.max(1_000, 100 * shards), 0.99);
    }

    /** Places the replicas, and returns the machine of each by shard and replica; all three are numbered from 0. */
    public int[][] layout(int replicas, RandomStream random) {
        return placement.layout(machines.stream().map(Machine::place).toList(), count, replicas, random);
    }

    /** Returns the names of the machines, in order. */
    public List<String> names() {
        return machines.stream().map(Machine::name).toList();
    }

    /**
     * Returns the numbers, from 1, of the machines that a word means: a name, a place, {@code zone/NAME}, {@code
     * rack/NAME}, {@code region/NAME} or {@code all}. A machine's name wins over the others.
     *
     * @throws IllegalArgumentException with a sentence for the user if it means none
     */
    public SortedSet<Integer> named(String word) {
        SortedSet<Integer> found = new TreeSet<>();
        for (int i = 0; i < machines.size(); i++) {
            if (machines.get(i).name().equals(word)) {
                return new TreeSet<>(List.of(i + 1));
            } else if (machines.get(i).answersTo(word)) {
                found.add(i + 1);
            }
        }
        if (found.isEmpty()) {
            throw new IllegalArgumentException((word.matches("n[0-9]+")
                            ? "each shard has its own nodes, such as " + word
                            : "there is no machine '" + word + "'")
                    + "; name " + examples());
        }
        return found;
    }

    /** Returns true if the end of a link is named as machines are, and not as a place of the network. */
    boolean meansMachines(String end) {
        return end.matches("all|[mn][0-9]+|(zone|rack|region)/.*")
                || machines.stream().anyMatch(machine -> machine.name().equals(end));
    }

    /** Returns the end of a link as the shard on these machines names it. A zone or a region includes the clients there. */
    List<String> ends(String end, int[] ofShard) {
        if (end.startsWith("zone/") || end.startsWith("region/")) {
            return machines.stream()
                    .filter(machine -> machine.answersTo(end))
                    .map(Machine::place)
                    .map(place -> end.startsWith("zone/") ? place.region() + "/" + place.zone() : place.region())
                    .distinct()
                    .toList();
        }
        return meansMachines(end)
                ? nodesAt(end, ofShard).stream().map(NodeId::toString).toList()
                : List.of(end);
    }

    /** Returns the nodes of a shard that are on the machines which a word means, given the machines of all its nodes. */
    List<NodeId> nodesAt(String word, int[] ofShard) {

        return IntStream.range(0, ofShard.length)
                .filter(replica -> machines.get(ofShard[replica]).answersTo(word))
                .mapToObj(replica -> new NodeId(replica + 1))
                .toList();
    }

    /** Returns examples of how machines are named, for messages. */
    String examples() {
        Machine last = machines.getLast();
        String region = last.place().region();
        String zone = last.place().zone();
        return "a machine (" + (machines.size() == 1 ? "" : machines.getFirst().name() + " to ") + last.name() + ")"
                + (zone.isEmpty() ? "" : " or a zone (such as zone/" + zone + ")")
                + (region.equals(machines.getFirst().place().region()) ? "" : " or a region (such as " + region + ")");
    }
}
