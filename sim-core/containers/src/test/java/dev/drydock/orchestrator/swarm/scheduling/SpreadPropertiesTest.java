package dev.drydock.orchestrator.swarm.scheduling;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import dev.drydock.protocol.placement.MachineSpec;
import dev.drydock.protocol.placement.Resources;
import dev.drydock.sim.random.RandomStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Laws of the spread over preferences, for any tree of labels, any existing tasks, and any limits. */
final class SpreadPropertiesTest {
    /** Far more than necessary; makes the test fail if the scheduler does not terminate. */
    private static final Duration HANGS = Duration.ofMinutes(5);

    private static final String[] LEVELS = {"node.labels.zone", "node.labels.row", "node.labels.shelf"};

    private final List<NodeInfo> nodes = new ArrayList<>();
    private long lastTask;

    /** Creates machines in up to three levels of branches; some lack a label. */
    private void build(RandomStream random, int room) {
        nodes.clear();
        int size = 1 + random.nextInt(12);
        for (int i = 0; i < size; i++) {
            MachineSpec spec = MachineSpec.of("m" + i, Resources.of(1 + random.nextInt(room), 0));
            for (String level : LEVELS) {
                int value = random.nextInt(4);
                spec = value == 0 ? spec : spec.labelled(level.substring("node.labels.".length()), "v" + value);
            }
            nodes.add(new NodeInfo(i, spec, false));
        }
    }

    private void put(NodeInfo node, TaskGroup group, int count) {
        for (int i = 0; i < count; i++) {
            node.put(++lastTask, group, true);
        }
    }

    private SwarmScheduler.Placement schedule(TaskGroup group, int count, RandomStream random) {
        List<Long> tasks =
                LongStream.rangeClosed(lastTask + 1, lastTask + count).boxed().toList();
        lastTask += count;
        return new SwarmScheduler(nodes, random).schedule(group, tasks, 0);
    }

    private static void forSeeds(int count, LongConsumer law) {
        assertTimeoutPreemptively(HANGS, () -> LongStream.rangeClosed(1, count).forEach(law));
    }

    @Test
    void schedulingEndsWithinLimitsAndLeavesNothingThatFits() {
        forSeeds(1000, this::endsWithinLimits);
    }

    private void endsWithinLimits(long seed) {
        RandomStream random = new RandomStream(seed);
        build(random, 12);
        int levels = random.nextInt(4);
        Tasks tasks = new Tasks("s", 1)
                .reserving(Resources.of(1, 0))
                .spread(List.of(LEVELS).subList(0, levels).toArray(String[]::new));
        if (random.nextInt(3) == 0) {
            tasks.atMost(1 + random.nextInt(4));
        }
        if (random.nextInt(3) == 0) {
            tasks.constrained("node.labels.zone != v1");
        }
        if (random.nextInt(5) == 0) {
            tasks.publishing(80);
        }
        TaskGroup group = tasks.group();
        TaskGroup before = new Tasks("s", 0).group();
        for (NodeInfo node : nodes) {
            node.open(random.nextInt(8) > 0);
            put(node, before, random.nextInt(3) == 0 ? random.nextInt(10) : 0);
        }
        int count = 1 + random.nextInt(40);

        List<Integer> there = nodes.stream().map(node -> node.active("s")).toList();
        SwarmScheduler.Placement placed = schedule(group, count, random);

        Pipeline filters = new Pipeline(group);
        assertThat(placed.nodes()).hasSize(count);
        if (placed.nodes().contains(-1)) {
            assertThat(nodes).noneMatch(filters::passes);
        }
        for (NodeInfo node : nodes) {
            int taken = node.active("s") - there.get(node.number());
            assertThat(node.freeCpuMillis()).isNotNegative();
            assertThat(taken == 0 || node.isOpen()).isTrue();
            assertThat(taken == 0 || group.maxReplicas() == 0 || node.active("s") <= group.maxReplicas())
                    .isTrue();
            assertThat(taken == 0 || group.constraints().stream().allMatch(each -> each.holds(node)))
                    .isTrue();
            assertThat(group.hostPorts().isEmpty() || taken <= 1).isTrue();
        }
    }

    @Test
    void fromNothingAndWithRoomAllBranchesAreLevel() {
        forSeeds(300, seed -> {
            RandomStream random = new RandomStream(seed);
            build(random, 1);
            schedule(new Tasks("s", 1).spread(LEVELS).group(), 1 + random.nextInt(60), random);
            level(nodes, 0);
        });
    }

    private static void level(Collection<NodeInfo> below, int depth) {
        Function<NodeInfo, String> branch = depth < LEVELS.length
                ? node -> node.label(LEVELS[depth].substring("node.labels.".length()))
                : NodeInfo::id;
        TreeMap<String, List<NodeInfo>> branches =
                below.stream().collect(Collectors.groupingBy(branch, TreeMap::new, Collectors.toList()));
        IntSummaryStatistics tasks = branches.values().stream()
                .mapToInt(each -> each.stream().mapToInt(NodeInfo::active).sum())
                .summaryStatistics();
        assertThat(tasks.getMax() - tasks.getMin()).isBetween(0, 1);
        if (depth < LEVELS.length) {
            branches.values().forEach(each -> level(each, depth + 1));
        }
    }
}
