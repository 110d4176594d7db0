package dev.drydock.program.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.NodeNaming;
import java.util.List;
import org.junit.jupiter.api.Test;

class NodeNamesTest {
    @Test
    void findsANodeOnlyByItsExactId() {
        for (NodeNaming naming : List.of(NodeNaming.FROM_ONE, new NodeNaming(12))) {
            NodeNames names = new NodeNames(12, naming);
            assertThat(names.nodes())
                    .allSatisfy(node -> assertThat(names.node(names.id(node))).contains(node));
            assertThat(List.of(
                            naming.zero() > 0 ? "n12" : "n0", "", "n", "n01", "n13", "n:", "n-1", "c1", "n4294967297"))
                    .allSatisfy(id -> assertThat(names.node(id)).isEmpty());
        }
    }
}
