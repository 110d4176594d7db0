package dev.drydock.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.Operation;
import dev.drydock.testing.FixedSeeds;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;

/** A stretch without an order implies that the whole history has none. */
@Tag("simulation")
@Tag(FixedSeeds.COSTLY)
class StretchesTest {

    @Property(tries = 1_000)
    void everyStretchOfALinearizableHistoryHasAnOrder(@ForAll long seed, @ForAll FailedCas reading) {
        Random random = new Random(seed);
        List<Operation> operations = new AtomicRegister(random).operations(150, 1 + random.nextInt(12));
        for (int size : new int[] {4, 8, 16, 48}) {
            assertThat(find(operations, reading, size)).isFalse();
        }
    }

    @Example
    void staleReadIsFoundInAShortStretch() {
        List<Operation> operations = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            operations.add(Histories.write(0, 10L * i, 10L * i + 5, "v" + i));
            operations.add(Histories.read(1, 10L * i + 6, 10L * i + 8, i == 70 ? "v3" : "v" + i));
        }
        assertThat(find(operations, FailedCas.OBSERVED, 8)).isTrue();
    }

    private static boolean find(List<Operation> operations, FailedCas reading, int size) {
        CheckOptions options = CheckOptions.of(Model.CAS_REGISTER).withFailedCas(reading);
        PartChecker checker = new PartChecker(Long.MAX_VALUE, () -> false);
        return new Stretches(new KeyOperations(operations, options), checker)
                .find(size)
                .isPresent();
    }
}
