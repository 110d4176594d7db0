package dev.drydock.protocol.collection;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.protocol.NodeId;
import java.util.List;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

class NodeMapTest {
    @Property(tries = 100)
    void findsEachNodeWhereItsListHasIt(@ForAll long seed) {
        Random random = new Random(seed);
        List<NodeId> nodes = random.ints(random.nextInt(8), 1, 30)
                .distinct()
                .mapToObj(NodeId::new)
                .toList();
        NodeMap<String> map = NodeMap.of(nodes, "").map((node, value) -> node.toString());
        for (int number = 1; number < 40; number++) {
            NodeId node = new NodeId(number);
            assertThat(map.placeOf(node)).isEqualTo(nodes.indexOf(node));
            assertThat(map.get(node).orElse("")).isEqualTo(nodes.contains(node) ? node.toString() : "");
        }
    }
}
