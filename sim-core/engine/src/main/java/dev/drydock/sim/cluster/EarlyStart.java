package dev.drydock.sim.cluster;

import dev.drydock.engine.Phase;
import dev.drydock.protocol.TimeRange;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.shard.ShardVerdicts;
import java.util.ArrayList;
import java.util.List;

/** Brings the groups of a {@link Store} into their running state, in the prelude. */
final class EarlyStart {
    /** Shards boot at random times within an election timeout, so that their heartbeats are out of phase. These bound that time. */
    private static final long SHORTEST_SPREAD_NANOS = 1_000_000_000;

    private static final long LONGEST_SPREAD_NANOS = 60_000_000_000L;

    private final Store<?, ?> store;
    private final Simulation prelude;

    /** By group; null for a shard that has had its leader. One of many may lose it again at any time. */
    private final List<FirstLeaderWait> waits = new ArrayList<>();

    /** Null unless the nodes are programs. */
    private final ProgramSetUp programs;

    private long lastBoot;

    EarlyStart(Store<?, ?> store) {
        this.store = store;
        this.prelude = store.simulation.prelude();
        this.programs = store.protocol.runsPrograms() ? new ProgramSetUp(store.shown, prelude) : null;
        if (programs == null && (store.shards == null || store.protocol.electsLeader())) {
            store.groups.forEach(
                    group -> waits.add(new FirstLeaderWait(prelude, group.recorder.leadership, group::majorityRuns)));
        }
    }

    /** Boots the first group now, and the others later. */
    void boot() {
        if (programs != null) {
            programs.start();
            return;
        }
        store.groups.getFirst().start();

        for (Cluster<?, ?> group : store.groups.subList(1, store.groups.size())) {
            long at = prelude.stream("shards/boot").nextLong(spread());
            lastBoot = Math.max(lastBoot, at);
            prelude.timer(group::start).arm(at);
        }
    }

    private long spread() {
        long timeout =
                store.protocol.tuning().timeout().map(TimeRange::minNanos).orElse(0L);
        return Math.min(LONGEST_SPREAD_NANOS, Math.max(SHORTEST_SPREAD_NANOS, timeout));
    }

    /** Returns a random time if a fault would meet the heartbeats at the same phase in every trial; otherwise 0. */
    long lingerNanos() {
        boolean mayHaveFaults = store.shards != null || !store.spec.faults().isEmpty();
        return programs == null && mayHaveFaults && hasFixedPhase()
                ? Phase.draw(prelude.stream("phases/heartbeats"), spread())
                : 0;
    }

    /** Returns true if the first election comes at about the same time in every trial: its winner is chosen, or timeouts hardly vary. */
    private boolean hasFixedPhase() {
        return !store.groups.getFirst().spec.group().leaders().isEmpty()
                || store.protocol
                        .tuning()
                        .timeout()
                        .filter(range -> range.maxNanos() - range.minNanos() < range.minNanos() / 2)
                        .isPresent();
    }

    /** Returns true while a group has not booted, or lacks a leader that may still come. */
    boolean goesOn() {
        boolean goesOn = prelude.now() < lastBoot || (programs != null && programs.goesOn());
        for (int shard = 0; shard < waits.size(); shard++) {
            if (waits.size() > 1 && store.groups.get(shard).recorder.leadership.hasLastingLeader(prelude.now())) {
                waits.set(shard, null);
            }
            goesOn |= waits.get(shard) != null && waits.get(shard).goesOn();
        }
        return goesOn;
    }

    /** Lets the clients know the leaders at the end of the prelude, and returns what is not at work. */
    List<String> finish() {
        for (Cluster<?, ?> group : store.groups) {
            group.recorder.markRunning();
            int leader = group.recorder.leadership.leader();
            if (group.destination != null && leader >= 0) {
                group.destination.knowLeader(leader);
            }
        }
        List<String> lacks = new ArrayList<>();
        for (int shard = 0; shard < waits.size(); shard++) {
            if (waits.get(shard) != null) {
                lacks.addAll(waits.get(shard).inVain(store.name(shard)));
            }
        }
        return lacks.isEmpty() ? lacks : List.of(lacks.getFirst() + ShardVerdicts.others(lacks.size()));
    }
}
