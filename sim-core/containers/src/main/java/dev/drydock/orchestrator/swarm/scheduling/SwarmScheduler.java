package dev.drydock.orchestrator.swarm.scheduling;

import dev.drydock.protocol.balance.Randomness;
import dev.drydock.protocol.text.ListText;
import dev.drydock.sim.orchestration.Decision.Look;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongConsumer;

/**
 * Swarm's scheduler: filters, then the spread over preferences, then the nodes with the fewest tasks (swarmkit, {@code
 * manager/scheduler/scheduler.go}).
 *
 * <p>Nodes that pass the filters are compared by recent failures of the service, if one of them has had {@value
 * #MAX_FAILURES} or more; then by active tasks of the service; then by all active tasks. Free resources matter only for
 * whether a task fits. Ties, whose order Swarm leaves open, are broken at random.
 *
 * <p>The tasks of a group level out the ordered nodes: a node receives tasks until the next one is better, and once all
 * are level they take turns.
 */
public final class SwarmScheduler {
    static final int MAX_FAILURES = 5;
    private static final int NOWHERE = -1;

    private final List<NodeInfo> nodes;
    private final Randomness random;

    /** Creates a scheduler for these nodes, which may be changed between calls. */
    public SwarmScheduler(List<NodeInfo> nodes, Randomness random) {
        this.nodes = nodes;
        this.random = random;
    }

    /**
     * Result of scheduling.
     *
     * @param nodes number of each task's node, or -1
     * @param explanation why a task has no node; empty if all have one
     */
    public record Placement(List<Integer> nodes, String explanation) {
        public Placement {
            nodes = List.copyOf(nodes);
        }
    }

    /** Assigns the tasks of one group and adds them to their nodes. */
    public Placement schedule(TaskGroup group, List<Long> tasks, long now) {
        return schedule(group, tasks, now, task -> {});
    }

    /**
     * Same as above, with a callback.
     *
     * @param before called with each task right before it is added to its node
     */
    public Placement schedule(TaskGroup group, List<Long> tasks, long now, LongConsumer before) {
        return new Filling(group, tasks, now, before).run();
    }

    /** Adds a task to the node that it is already bound to, if it fits there. The explanation is the bare reason. */
    public Placement confirm(TaskGroup group, long task, NodeInfo node) {
        Pipeline filters = new Pipeline(group);
        boolean fits = filters.passes(node);
        if (fits) {
            node.put(task, group, true);
        }
        return new Placement(List.of(fits ? node.number() : NOWHERE), filters.explain());
    }

    /** Explains why some of these nodes refuse a task, and what they lack; empty if all accept it. */
    public static Optional<String> refusal(TaskGroup group, List<NodeInfo> among) {
        Pipeline filters = new Pipeline(group);
        List<String> needs = among.stream()
                .filter(node -> !filters.passes(node))
                .flatMap(node -> filters.refusal(node).needs(group, node))
                .distinct()
                .toList();
        return Optional.of(filters.explain())
                .filter(why -> !why.isEmpty())
                .map(why -> needs.isEmpty() ? why : why + "; it needs " + ListText.of(needs, "and"));
    }

    /**
     * Returns the scheduler's view of each node for a task of this group. Counts are negated, because a higher score is
     * better.
     */
    public List<Look> looks(TaskGroup group, long now) {
        Pipeline filters = new Pipeline(group);
        List<Look> looks = new ArrayList<>();
        for (NodeInfo node : nodes) {
            Filter by = filters.refusal(node);
            looks.add(by == null ? look(node, group, now) : Look.refused(node.number(), by.explain(1)));
        }
        return looks;
    }

    private static Look look(NodeInfo node, TaskGroup group, long now) {
        Rank rank = Rank.of(node, group, now);
        SortedMap<String, Double> scores = new TreeMap<>();
        scores.put("recent failures", 0.0 - rank.failures());
        scores.put("tasks of the service", 0.0 - rank.ofService());
        scores.put("tasks", 0.0 - rank.tasks());
        double total = -(rank.failures() * 1e12 + rank.ofService() * 1e6 + rank.tasks());
        return new Look(node.number(), "", scores, total + 0.0);
    }

    /** Returns the indexes of the nodes in random order. */
    private int[] shuffled() {
        int[] order = new int[nodes.size()];
        for (int i = 0; i < order.length; i++) {
            order[i] = i;
        }
        for (int last = order.length - 1; last > 0; last--) {
            int other = random.nextInt(last + 1);
            int swapped = order[last];
            order[last] = order[other];
            order[other] = swapped;
        }
        return order;
    }

    /** Schedules one group. */
    private final class Filling {
        private final TaskGroup group;
        private final List<Long> tasks;
        private final LongConsumer before;
        private final Pipeline filters;
        private final Function<NodeInfo, Rank> ranks;
        private final Comparator<NodeInfo> order;
        private final List<Integer> placed = new ArrayList<>();

        Filling(TaskGroup group, List<Long> tasks, long now, LongConsumer before) {
            this.group = group;
            this.tasks = tasks;
            this.before = before;
            this.filters = new Pipeline(group);
            this.ranks = node -> Rank.of(node, group, now);
            this.order = Comparator.comparing(ranks);
        }

        Placement run() {
            int[] shuffled = shuffled();
            if (!group.preferences().isEmpty()) {
                List<NodeInfo> all =
                        Arrays.stream(shuffled).mapToObj(nodes::get).toList();
                onSubtree(tasks.size(), DecisionTree.of(all, group, filters));
            } else if (!tasks.isEmpty()) {
                onNodes(
                        tasks.size(),
                        BestNodes.of(nodes.toArray(new NodeInfo[0]), shuffled, tasks.size(), ranks, filters));
            }
            if (placed.size() == tasks.size()) {
                return new Placement(placed, "");
            }
            while (placed.size() < tasks.size()) {
                placed.add(NOWHERE);
            }
            String why = filters.explain();
            return new Placement(placed, why.isEmpty() ? "no suitable node" : "no suitable node (" + why + ")");
        }

        /**
         * Levels out the branches until enough tasks are placed, all branches are full, or no branch needs another
         * task. A branch that was far behind takes more than its share, in which case the count is never reached
         * exactly.
         *
         * @return the number of tasks placed
         */
        private int onSubtree(int count, DecisionTree tree) {
            if (tree.isLeaf()) {
                return onNodes(count, tree.best(count, order, filters));
            }
            int scheduled = 0;
            int inUsableBranches = tree.tasks();
            List<DecisionTree> branches = tree.branches();
            Set<DecisionTree> noRoom = new LinkedHashSet<>();
            boolean converging = true;
            while (scheduled != count && noRoom.size() != branches.size() && converging) {
                converging = false;
                int usable = branches.size() - noRoom.size();
                int desired = (inUsableBranches + count - scheduled) / usable;
                int remainder = (inUsableBranches + count - scheduled) % usable;
                for (DecisionTree branch : branches) {
                    boolean wants = branch.tasks() < desired || (branch.tasks() == desired && remainder > 0);
                    if (noRoom.contains(branch) || !wants) {
                        continue;
                    }
                    converging = true;
                    int share = desired - branch.tasks() + (remainder > 0 ? 1 : 0);
                    int taken = onSubtree(share, branch);
                    if (taken < share) {
                        noRoom.add(branch);
                        inUsableBranches -= branch.tasks();
                    } else if (remainder > 0) {
                        remainder--;
                    }
                    scheduled += taken;
                }
            }
            return scheduled;
        }

        private int onNodes(int count, List<NodeInfo> best) {
            if (best.isEmpty()) {
                return 0;
            }
            int scheduled = 0;
            int at = 0;
            boolean[] full = new boolean[best.size()];
            while (placed.size() < tasks.size()) {
                NodeInfo node = best.get(at % best.size());
                put(node);
                scheduled++;
                if (scheduled == count) {
                    return scheduled;
                }
                boolean last = at + 1 >= best.size();
                if (last || order.compare(best.get(at + 1), node) < 0) {
                    at++;
                }
                int from = at;
                while (full[at % best.size()] || !filters.passes(best.get(at % best.size()))) {
                    full[at % best.size()] = true;
                    at++;
                    if (at - from == best.size()) {
                        return scheduled;
                    }
                }
            }
            return scheduled;
        }

        private void put(NodeInfo node) {
            long task = tasks.get(placed.size());
            before.accept(task);
            node.put(task, group, true);
            placed.add(node.number());
        }
    }
}
