package dev.drydock.scenario.recount;

import dev.drydock.protocol.NodeId;
import dev.drydock.record.TimelineEvent;
import dev.drydock.record.TrialRecord;
import dev.drydock.scenario.recount.GroupTrial.Event;
import dev.drydock.sim.node.Membership;
import dev.drydock.sim.node.SimNode;
import dev.drydock.sim.trace.DetailListener;
import dev.drydock.trial.TrialSpec;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Counts snapshots, and how far members were behind after each event. */
final class ReplicationRecount implements Recount {

    @Override
    public List<String> measures() {
        return List.of("follower\\..*", "snapshots\\..*");
    }

    @Override
    public int scenarios() {
        return 16;
    }

    @Override
    public TrialRecord run(TrialSpec spec, long seed, Counted counted) {
        List<GroupTrial> shards = GroupTrial.ofShards(spec, seed);
        Map<String, Long> counts = new TreeMap<>();
        shards.forEach(trial -> new Logs(trial).count(counts));
        counts.forEach((name, count) -> counted.put(name, count.doubleValue()));
        return shards.getFirst().outcome.record();
    }

    private static final class Logs {
        private final GroupTrial trial;
        private final Membership members;
        private final GroupRoles roles = new GroupRoles();
        private final Map<Object, Long> snapshots = new HashMap<>();
        private final Set<Integer> booting = new HashSet<>();
        /** By node: the highest index that it ever applied and has not lost, and that of its state machine. */
        private final long[] applied;

        private final long[] position;
        private final long[] committed;
        private long highest;
        private long received;
        private long largest;
        private long lag = -1;

        Logs(GroupTrial trial) {
            this.trial = trial;
            members = GroupModel.read(trial.nodes.getFirst(), "membership");
            applied = new long[trial.nodes.size()];
            position = applied.clone();
            committed = applied.clone();
        }

        void count(Map<String, Long> counts) {
            trial.listener = this::take;
            trial.run(() -> trial.add("over", -1, null));
            if (roles.highestLed >= 0 && highest > 0) {
                counts.merge("follower.lag", Math.max(largest, lag), Math::max);
                if (lag >= 0) {
                    counts.merge("follower.lagAtEnd", lag, Math::max);
                }
            }
            if (!snapshots.isEmpty()) {
                counts.merge("snapshots.taken", trial.measured("took").count(), Long::sum);
                counts.merge("snapshots.sent", received, Long::sum);
            }
        }

        private void take(Event event) {
            if (event.time() > trial.spec.measure().durationNanos()) {
                return;
            }
            largest = trial.isMeasured(event) ? Math.max(largest, lag) : 0;
            roles.take(event);
            int node = event.node();
            switch (event.kind()) {
                case "START" -> booting.add(node);
                case "stepped" -> booting.remove(node);
                case "applying" -> {
                    position[node] = (Long) event.detail();
                    committed[node] = Math.max(committed[node], position[node]);
                }
                case "APPLY" -> reach(node, ((DetailListener.Applied) event.detail()).index());
                case "took" -> snapshots.put(event.detail(), position[node]);
                case "restored" -> {
                    received += trial.isMeasured(event) && !booting.contains(node) ? 1 : 0;
                    position[node] = snapshots.getOrDefault(event.detail(), 0L);
                    // Its own snapshot may have entries that it has yet to apply.
                    if (!booting.contains(node) || committed[node] <= applied[node]) {
                        reach(node, position[node]);
                    }
                }
                default -> {}
            }
            if (event.is("wiped")
                    || (event.is("REMARK")
                            && TimelineEvent.Mark.LOST_WRITES.text().equals(event.detail()))) {
                applied[node] = 0;
                committed[node] = 0;
            }
            lag = -1;
            for (SimNode<?, ?> each : trial.nodes) {
                NodeId id = new NodeId(each.index() + 1);
                if (each.isUp() && (members.includes(id) || members.isLearner(id))) {
                    lag = Math.max(lag, highest - applied[each.index()]);
                }
            }
        }

        private void reach(int node, long index) {

            applied[node] = Math.max(applied[node], index);
            highest = Math.max(highest, index);
        }
    }
}
