package dev.drydock.raft.invariant;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.protocol.NodeId;
import dev.drydock.raft.membership.Configuration;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

/** Compares the ways of counting majorities with their definitions. */
class QuorumsTest {
    private static final int NODES = 7;

    @Property(tries = 300)
    void quorumsOverlapUnlessSomePartitionGivesBothOne(@ForAll long seed) {
        Random random = new Random(seed);
        Configuration one = configuration(random);
        Configuration other = random.nextBoolean() ? configuration(random) : one.promoted(new NodeId(NODES));
        boolean split = IntStream.range(0, 1 << NODES)
                .anyMatch(side -> one.isQuorum(node -> has(side, node)) && other.isQuorum(node -> !has(side, node)));
        assertThat(QuorumOverlap.overlap(one, other)).isEqualTo(!split);
    }

    @Test
    void oneChangeOfALargeGroupKeepsTheOverlap() {
        Configuration large = Configuration.of(
                IntStream.rangeClosed(1, 71).mapToObj(NodeId::new).toList());
        Configuration smaller = large.without(new NodeId(1));
        assertThat(QuorumOverlap.overlap(large, smaller)).isTrue();
        assertThat(QuorumOverlap.overlap(large, smaller.without(new NodeId(2)))).isFalse();
    }

    @Property(tries = 300)
    void theAgreedIndexIsTheHighestThatAQuorumHas(@ForAll long seed) {
        Random random = new Random(seed);
        Configuration configuration = configuration(random);
        long[] matches = random.longs(NODES + 1, 0, 10).toArray();
        int atLeast = random.nextInt(6);
        int highest = IntStream.range(atLeast, 10)
                .filter(index -> configuration.isQuorum(node -> matches[node.number()] >= index))
                .max()
                .orElse(atLeast);
        assertThat(configuration.agreedIndex(node -> matches[node.number()], atLeast))
                .isEqualTo(highest);
    }

    private static Configuration configuration(Random random) {
        return new Configuration(
                nodes(random), random.nextBoolean() ? nodes(random) : List.of(), List.of(), List.of(), List.of());
    }

    private static List<NodeId> nodes(Random random) {
        int set = 1 + random.nextInt((1 << NODES) - 1);
        return IntStream.rangeClosed(1, NODES)
                .mapToObj(NodeId::new)
                .filter(node -> has(set, node))
                .toList();
    }

    private static boolean has(int set, NodeId node) {
        return ((set >> (node.number() - 1)) & 1) == 1;
    }
}
