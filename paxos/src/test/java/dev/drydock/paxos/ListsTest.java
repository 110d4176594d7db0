package dev.drydock.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.collection.NodeLists;
import java.util.ArrayList;
import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;

/** Checks the operations on lists against those of {@link ArrayList}. */
class ListsTest {

    @Property(tries = 100)
    void addsAndFindsLikeAnArrayList(@ForAll @Size(max = 8) List<@IntRange(min = 1, max = 6) Integer> numbers) {
        List<NodeId> nodes = List.of();
        List<NodeId> plain = new ArrayList<>();
        for (int number : numbers) {
            NodeId node = new NodeId(number);
            assertThat(NodeLists.has(nodes, node)).isEqualTo(plain.contains(node));
            nodes = Lists.plus(nodes, node);
            plain.add(node);
            assertThat(nodes).isEqualTo(plain);
            nodes = Lists.with(nodes, number % nodes.size(), node);
            plain.set(number % plain.size(), node);
            assertThat(nodes).isEqualTo(plain);
        }
    }
}
