package dev.drydock.orchestrator.swarm.scheduling;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.protocol.placement.MachineSpec;
import dev.drydock.protocol.placement.Resources;
import dev.drydock.sim.random.RandomStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

/** Selecting the best nodes compared with sorting all of them. */
class BestNodesTest {
    private static final TaskGroup WEB =
            new Tasks("web", 1).reserving(Resources.of(1, 0)).group();

    @Property(tries = 300)
    void selectsWhatSortingWould(@ForAll long seed) {
        int count = 1 + new RandomStream(seed).nextInt(12);
        List<Long> tasks = LongStream.rangeClosed(1, count).boxed().toList();
        // A preference that names no label makes a tree of one leaf, which is sorted.
        TaskGroup sorted = new Tasks("web", 1)
                .reserving(WEB.reservations())
                .spread("node.id")
                .group();
        assertThat(new SwarmScheduler(nodes(seed), new RandomStream(seed)).schedule(WEB, tasks, 0))
                .isEqualTo(new SwarmScheduler(nodes(seed), new RandomStream(seed)).schedule(sorted, tasks, 0));
    }

    private static List<NodeInfo> nodes(long seed) {
        RandomStream random = new RandomStream(~seed);
        List<NodeInfo> nodes = new ArrayList<>();
        long task = 100;
        for (int left = random.nextInt(16); left > 0; left--) {
            NodeInfo node = new NodeInfo(nodes.size(), MachineSpec.of("m", Resources.of(random.nextInt(4), 0)), false);
            node.open(random.nextBoolean(0.9));
            for (int i = random.nextInt(4); i > 0; i--) {
                node.put(task++, random.nextBoolean(0.2) ? WEB : new Tasks("other", 1).group(), true);
            }
            for (int i = random.nextInt(8); i > 0; i--) {
                node.failed(WEB, 0);
            }
            nodes.add(node);
        }
        return nodes;
    }

    @Test
    void ranksNoNodeThatCannotBeAmongTheBest() {
        NodeInfo[] nodes = new NodeInfo[1000];
        Arrays.setAll(nodes, i -> new NodeInfo(i, MachineSpec.of("m" + i, Resources.of(1, 0)), false));
        List<Integer> ranked = new ArrayList<>();
        BestNodes.of(
                nodes,
                IntStream.range(0, nodes.length).toArray(),
                2,
                node -> {
                    ranked.add(node.number());
                    return Rank.of(node, WEB, 0);
                },
                new Pipeline(WEB));
        assertThat(ranked).containsExactly(0, 1);
    }
}
