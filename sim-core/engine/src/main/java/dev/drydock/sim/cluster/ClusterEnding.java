package dev.drydock.sim.cluster;

import dev.drydock.engine.Life.Hold;
import dev.drydock.record.Ending;
import dev.drydock.record.course.GroupEnding;
import dev.drydock.sim.node.SimNode;
import dev.drydock.sim.shard.ShardVerdicts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Finds out how a simulated group is left. */
final class ClusterEnding {
    private ClusterEnding() {}

    /** Returns the states of the groups now. Of shards that are left alike, the first stands for all; those without a majority come first. */
    static List<Ending> of(Store<?, ?> store) {
        List<Ending> all = new ArrayList<>();
        for (boolean quorum : List.of(false, true)) {
            List<Ending> some = IntStream.range(0, store.groups.size())
                    .filter(shard -> hasQuorum(store.groups.get(shard)) == quorum)
                    .mapToObj(shard -> of(store.groups.get(shard), shard))
                    .flatMap(Optional::stream)
                    .toList();
            for (Ending first : some) {
                if (all.stream().noneMatch(first::isLike)) {
                    String others = ShardVerdicts.others(
                            (int) some.stream().filter(first::isLike).count());
                    all.add(new Ending(
                            "", first.state(), first.fails(), first.text() + others, first.reason(), 1, first.cause()));
                }
            }
        }
        return all;
    }

    /** Returns the state of a group now; empty if all its members run and one of them reaches all others. */
    private static Optional<Ending> of(Cluster<?, ?> cluster, int shard) {
        String who = cluster.store.name(shard);
        List<SimNode<?, ?>> members = cluster.membership.known().stream()
                .filter(cluster.membership::includes)
                .<SimNode<?, ?>>map(member -> cluster.nodes.get(member.number() - 1))
                .toList();
        boolean passing = (cluster.store.faults != null && cluster.store.faults.open() > 0)
                || cluster.store.awaitsMachines.getAsBoolean()
                || members.stream().anyMatch(node -> node.isStarting() && !node.is(Hold.FROZEN));
        GroupEnding group = GroupEnding.of(
                cluster.links, members.stream().map(SimNode::index).toList(), answers(cluster.store, shard), passing);
        Optional<SimNode<?, ?>> halted =
                members.stream().filter(node -> node.ownHalt().isPresent()).findFirst();
        if (halted.isPresent()) {
            return group.afterHalt(
                    who,
                    cluster.store.name(shard, halted.get()),
                    halted.get().ownHalt().orElseThrow(),
                    cluster.haltedForNothing().isPresent());
        }
        return cluster.containers == null
                ? group.ending(who, "", false)
                : group.ending(who, cluster.containers.absence(), cluster.containers.isLost())
                        .map(ending -> ending.cause().isEmpty()
                                ? ending
                                : ending.advising("with volume: network the disk would follow it"));
    }

    /** True if some node exchanges messages with enough running members to make a majority. */
    static boolean hasQuorum(Cluster<?, ?> cluster) {
        return cluster.nodes.stream().anyMatch(node -> cluster.links.hasQuorum(node.index()));
    }

    private static boolean answers(Store<?, ?> store, int shard) {
        long now = store.simulation.now();
        if (store.recorder.answers != null) {
            return GroupEnding.answers(store.recorder.answers.lastAnswer(shard), store.lastDisturbance(), now);
        }
        return store.recorder.operations != null
                && GroupEnding.answers(store.recorder.operations, store.lastDisturbance(), now);
    }
}
