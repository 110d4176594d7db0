package dev.drydock.sim.shard;

import dev.drydock.protocol.leader.LeaderRound;
import dev.drydock.sim.network.Place;
import java.util.List;

/**
 * Takes the machines' reports, interval by interval. A shard is in the report of the machine that leads it. A machine counts as
 * cut off if none of its replicas reaches the majority of its shard.
 */
final class MachineReports {
    private final ShardView view;
    private final int places;
    private final int[] placeOfSite;
    private long[] operationsBefore;
    private final long[] cpuBefore;

    /** The reports on one interval, by machine or by shard. */
    final class Interval {
        final boolean[] reported = new boolean[view.machines()];
        final long[] cpuNanos = new long[view.machines()];
        final int[] leaders = new int[view.shards()];
        private final long[] before = operationsBefore;
        private final long[] after = new long[before.length];

        long operations(int shard, int place) {
            int at = shard * places + place;
            return leaders[shard] == LeaderRound.UNKNOWN ? 0 : after[at] - before[at];
        }
    }

    /** Begins the first interval now. */
    MachineReports(ShardView view, List<Place> places) {
        this.view = view;
        this.places = places.size();
        placeOfSite = view.sites().stream().mapToInt(places::indexOf).toArray();
        operationsBefore = new long[view.shards() * places.size()];
        cpuBefore = new long[view.machines()];
        take();
    }

    /** Ends an interval, and begins the next. */
    Interval take() {
        Interval interval = new Interval();
        for (int shard = 0; shard < view.shards(); shard++) {
            for (int replica = 0; replica < view.replicas(); replica++) {
                int machine = view.machineOf(shard, replica);
                interval.reported[machine] =
                        interval.reported[machine] || (view.isUp(machine) && view.hasQuorum(shard, replica));
            }
        }
        for (int machine = 0; machine < view.machines(); machine++) {

            long cpu = view.busyNanos(machine);
            interval.cpuNanos[machine] = interval.reported[machine] ? cpu - cpuBefore[machine] : 0;
            cpuBefore[machine] = cpu;
        }
        for (int shard = 0; shard < view.shards(); shard++) {
            int leader = view.leader(shard);
            boolean known = leader != ShardView.NOBODY && interval.reported[view.machineOf(shard, leader)];
            interval.leaders[shard] = known ? view.machineOf(shard, leader) : LeaderRound.UNKNOWN;
            for (int site = 0; site < placeOfSite.length; site++) {
                interval.after[shard * places + placeOfSite[site]] += view.operations(shard, site);
            }
        }
        operationsBefore = interval.after;
        return interval;
    }
}
