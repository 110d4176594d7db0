package dev.drydock.paxos.invariant;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.TreeMap;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;

/** Checks that the ring behaves like a {@link TreeMap} from which forgotten slots are removed. */
class SlotMemoryTest {

    @Property(tries = 100)
    void behavesAsATreeMap(@ForAll @Size(max = 60) List<@IntRange(min = -4, max = 70) Integer> distances) {
        SlotMemory<Integer> memory = new SlotMemory<>();
        TreeMap<Long, Integer> plain = new TreeMap<>();
        long forgotten = 0;
        for (int step = 0; step < distances.size(); step++) {
            long slot = forgotten + distances.get(step);
            switch (step % 6) {
                case 3 -> {
                    memory.remove(slot);
                    plain.remove(slot);
                }
                case 5 -> {
                    memory.forgetUpTo(slot);
                    forgotten = Math.max(forgotten, slot);
                }
                default -> {
                    memory.put(slot, step);
                    plain.put(slot, step);
                }
            }
            plain.headMap(forgotten, true).clear();
            TreeMap<Long, Integer> found = new TreeMap<>();
            for (long each = forgotten - 20; each < forgotten + 300; each++) {
                if (memory.find(each) != null) {
                    found.put(each, memory.find(each));
                }
            }
            assertThat(found).isEqualTo(plain);
        }
        assertThat(memory.limit() - forgotten).isLessThanOrEqualTo(128);
    }
}
