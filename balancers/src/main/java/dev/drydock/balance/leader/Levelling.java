package dev.drydock.balance.leader;

import dev.drydock.protocol.leader.LeaderRound;
import java.util.Arrays;
import java.util.function.IntToDoubleFunction;

/**
 * Plans one round of transfers from fuller machines to emptier ones. A machine's level is the weight of the shards that it
 * leads, divided by its capacity. Each transfer leaves both machines below the former level of the fuller one, so on true
 * reports the transfers come to an end.
 */
final class Levelling {
    /** The share of a shard's weight that its transfer must gain. Without it, a hot shard would move for next to nothing. */
    private static final double LEAST_GAIN = 0.25;

    private final LeaderRound round;
    private final IntToDoubleFunction weight;
    private final double[] capacities;
    private final double[] loads;
    private final double tolerance;
    private final double deviations;
    private final double mean;

    /**
     * @param weight of each shard
     * @param capacity of each machine
     * @param tolerance the share of the mean level by which one of two machines must differ from it, and from the other
     * @param deviations if weights count random arrivals, by how many standard deviations two levels must differ; otherwise 0
     */
    Levelling(
            LeaderRound round,
            IntToDoubleFunction weight,
            IntToDoubleFunction capacity,
            double tolerance,
            double deviations) {
        this.round = round;
        this.weight = weight;
        this.tolerance = tolerance;
        this.deviations = deviations;
        capacities = new double[round.machines()];
        Arrays.setAll(capacities, capacity);
        loads = new double[round.machines()];

        for (int shard = 0; shard < round.shards(); shard++) {
            if (round.leader(shard) != LeaderRound.UNKNOWN) {
                loads[round.leader(shard)] += weight.applyAsDouble(shard);
            }
        }
        double allLoad = 0;
        double allCapacity = 0;
        for (int machine = 0; machine < loads.length; machine++) {
            if (round.reported(machine)) {
                allLoad += loads[machine];
                allCapacity += capacities[machine];
            }
        }
        mean = allLoad / allCapacity;
    }

    /**
     * Asks for transfers, trying the shards in this order. Those from above the mean to below it come first, since they help two
     * machines. The others pass load on between machines that have no shard in common.
     */
    void transfer(int[] shards) {
        double[] reported = loads.clone();
        boolean[] moved = new boolean[round.shards()];
        // Machines that differed go all the way to the mean: at the edge of the tolerance, noise would soon move more.
        for (int shard : shards) {
            moved[shard] = move(
                    shard, (from, to) -> level(from, 0) > mean && level(to, 0) < mean && differ(reported, from, to));
        }
        for (int shard : shards) {
            if (!moved[shard]) {
                move(shard, (from, to) -> differ(loads, from, to));
            }
        }
    }

    private interface Allowed {
        boolean between(int from, int to);
    }

    private boolean move(int shard, Allowed allowed) {
        int from = round.leader(shard);
        double load = weight.applyAsDouble(shard);
        if (from == LeaderRound.UNKNOWN || load == 0) {
            return false;
        }
        int to = from;
        for (int replica = 0; replica < round.replicas(); replica++) {
            int machine = round.machine(shard, replica);
            if (round.reported(machine) && level(machine, load) < level(to, load)) {
                to = machine;
            }
        }
        if (level(to, load) > level(from, -LEAST_GAIN * load) || !allowed.between(from, to)) {
            return false;
        }
        loads[from] -= load;
        loads[to] += load;
        round.transfer(shard, to);
        return true;
    }

    private boolean differ(double[] weights, int fuller, int emptier) {
        double high = weights[fuller] / capacities[fuller];
        double low = weights[emptier] / capacities[emptier];
        double variance = high / capacities[fuller] + low / capacities[emptier];
        return (high > mean * (1 + tolerance) || low < mean * (1 - tolerance))
                && high - low > Math.max(tolerance * mean, deviations * Math.sqrt(variance));
    }

    private double level(int machine, double added) {
        return (loads[machine] + added) / capacities[machine];
    }
}
