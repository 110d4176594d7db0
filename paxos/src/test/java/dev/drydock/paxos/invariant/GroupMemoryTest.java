package dev.drydock.paxos.invariant;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.memory.Reach;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import org.junit.jupiter.api.Test;

/** Checks which slots are remembered, and which are forgotten. */
class GroupMemoryTest {
    private static final NodeId UP = new NodeId(1);
    private static final NodeId DOWN = new NodeId(3);

    @Property(tries = 50)
    void remembersAllThatSomeSnapshotLacks(@ForAll @Size(max = 60) List<@IntRange(min = 1, max = 300) Integer> slots) {
        GroupMemory<Integer> memory = new GroupMemory<>();
        TreeMap<Long, Integer> plain = new TreeMap<>();
        long[] snapshots = new long[3];
        for (int node = 0; node < snapshots.length; node++) {
            memory.snapshot(new NodeId(node + 1), 0);
        }
        for (int step = 0; step < slots.size(); step++) {
            long slot = slots.get(step);
            if (step % 4 == 3) {
                int node = step % snapshots.length;
                snapshots[node] = Math.max(snapshots[node], slot);
                memory.snapshot(new NodeId(node + 1), snapshots[node]);
            } else {
                memory.put(slot, step);
                plain.put(slot, step);
            }
            plain.headMap(Arrays.stream(snapshots).min().orElseThrow(), true).clear();
            assertThat(slots.stream().map(memory::find).toList())
                    .isEqualTo(
                            slots.stream().map(each -> plain.get((long) each)).toList());
        }
    }

    @Test
    void aNodeThatStillTakesStepsHoldsAllAfterItsSnapshot() {
        GroupMemory<String> memory = new GroupMemory<>();
        long far = 2 * Reach.ON_THE_WAY;
        memory.snapshot(DOWN, 0);
        memory.put(far, "x");
        memory.seen(DOWN);
        memory.snapshot(UP, 2 * far);
        assertThat(memory.find(far)).isNotNull();
    }

    @Test
    void aNodeThatStaysDownHoldsOnlyWhatMayBeOnItsWay() {
        GroupMemory<String> memory = new GroupMemory<>();
        memory.snapshot(DOWN, 0);
        long last = 3 * Reach.ON_THE_WAY;
        for (long slot = 1; slot <= last; slot++) {
            memory.put(slot, "x");
            memory.snapshot(UP, (slot - 1) / 10_000 * 10_000);
        }
        assertThat(memory.capacity()).isLessThan(Reach.ON_THE_WAY + 10_200);
        assertThat(memory.find(1)).isNotNull();
        assertThat(memory.find(Reach.ON_THE_WAY)).isNotNull();
        assertThat(memory.find(2 * Reach.ON_THE_WAY)).isNull();
        assertThat(memory.find(last)).isNotNull();
        memory.snapshot(DOWN, last);
        assertThat(memory.capacity()).isLessThan(10_200);
    }
}
