package dev.drydock.balance.leader;

import dev.drydock.balance.Draws;
import dev.drydock.protocol.leader.LeaderPolicy;
import dev.drydock.protocol.leader.LeaderRound;
import java.util.Arrays;
import java.util.function.ToDoubleBiFunction;
import java.util.stream.IntStream;

/** Shards with a replica at each of three places, Poisson arrivals, fresh reports, and transfers that succeed. Place 0 leads at first. */
final class Store implements LeaderRound {
    final double[] capacities;
    int silent = UNKNOWN;
    ToDoubleBiFunction<Integer, Integer> rate = (shard, place) -> 3;

    /** How often the policy has asked where a replica is, as a measure of its work. */
    long lookups;

    private final Draws random;
    private final int[][] layout;
    private final long[][] operations;
    private int[] leaders;
    private int[] next;
    private int transfers;

    /** @param machines a multiple of 3; machine m is at place m % 3 */
    Store(int shards, int machines, long seed) {
        random = new Draws(seed);
        capacities = new double[machines];
        Arrays.fill(capacities, 1);
        layout = new int[shards][3];
        operations = new long[shards][3];
        for (int[] replicas : layout) {
            Arrays.setAll(replicas, place -> 3 * random.nextInt(machines / 3) + place);
        }
        leaders = Arrays.stream(layout).mapToInt(replicas -> replicas[0]).toArray();
    }

    /** Returns the number of transfers in these rounds. */
    int run(LeaderPolicy policy, int rounds) {
        transfers = 0;
        for (int round = 0; round < rounds; round++) {
            IntStream.range(0, shards())
                    .forEach(shard ->
                            Arrays.setAll(operations[shard], place -> poisson(rate.applyAsDouble(shard, place))));
            next = leaders.clone();
            policy.balance(this, random);
            leaders = next;
        }
        return transfers;
    }

    private long poisson(double mean) {
        long count = 0;
        for (double time = random.nextExponential(); time < mean; time += random.nextExponential()) {
            count++;
        }
        return count;
    }

    int led(int machine) {
        return (int) Arrays.stream(leaders).filter(leader -> leader == machine).count();
    }

    @Override
    public long intervalNanos() {
        return 1_000_000_000;
    }

    @Override
    public long ageNanos() {
        return 0;
    }

    @Override
    public int machines() {
        return capacities.length;
    }

    @Override
    public String name(int machine) {
        return "m" + (machine + 1);
    }

    @Override
    public double capacity(int machine) {
        return capacities[machine];
    }

    @Override
    public boolean reported(int machine) {
        return machine != silent;
    }

    @Override
    public long cpuNanos(int machine) {
        return 0;
    }

    @Override
    public int shards() {
        return layout.length;
    }

    @Override
    public int replicas() {
        return 3;
    }

    @Override
    public int machine(int shard, int replica) {
        lookups++;
        return layout[shard][replica];
    }

    @Override
    public int leader(int shard) {
        return reported(leaders[shard]) ? leaders[shard] : UNKNOWN;
    }

    @Override
    public int places() {
        return 3;
    }

    @Override
    public double roundTripNanos(int place, int machine) {
        return machine % 3 == place ? 1e6 : 80e6;
    }

    @Override
    public long operations(int shard, int place) {
        return leader(shard) == UNKNOWN ? 0 : operations[shard][place];
    }

    @Override
    public void transfer(int shard, int machine) {
        if (layout[shard][machine % 3] != machine || next[shard] != leader(shard) || machine == leader(shard)) {
            throw new AssertionError("an impossible, second or needless transfer of shard " + shard);
        }
        next[shard] = machine;
        transfers++;
    }
}
