package dev.drydock.check;

import static dev.drydock.check.Histories.cas;
import static dev.drydock.check.Histories.failed;
import static dev.drydock.check.Histories.read;
import static dev.drydock.check.Histories.unknown;
import static dev.drydock.check.Histories.write;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.Operation;
import dev.drydock.record.Outcome;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

class QuickOrderTest {
    private static final CheckOptions OPTIONS = CheckOptions.of(Model.KV);

    @Test
    void findsValidOrdersOnlyAndMostOfThem() {
        Random random = new Random(1);
        int ordered = 0;
        int found = 0;
        for (int round = 0; round < 5_000; round++) {
            List<Operation> history = new UniqueStore(1 + random.nextInt(20), 1 + round % 4, 0.1, 0.1).history(random);
            CheckOptions options = OPTIONS.withFailedCas(round % 5 == 0 ? FailedCas.IGNORED : FailedCas.OBSERVED);
            boolean exists = new OrderFinder(options).find(history).isPresent();
            Optional<QuickOrder> quick = QuickOrder.of(history, options);
            ordered += exists ? 1 : 0;
            if (quick.isPresent()) {
                found++;
                assertThat(exists && isValid(quick.get().operations(), history, options))
                        .as("%s", history)
                        .isTrue();
            }
        }
        assertThat(ordered).isBetween(2_500, 4_800);
        assertThat(found).isGreaterThan(ordered * 3 / 4);
    }

    private static boolean isValid(List<Operation> order, List<Operation> history, CheckOptions options) {
        long latest = Long.MIN_VALUE;
        String value = "nil";
        for (Operation operation : order) {
            latest = Math.max(latest, operation.invokedNanos());
            String seen = OperationValues.seen(operation);
            boolean fits = seen == null || seen.equals(value) != (operation.outcome() == Outcome.FAIL);
            if (operation.completedNanos() <= latest || !fits) {
                return false;
            }
            value = UniqueValues.stored(operation) == null ? value : UniqueValues.stored(operation);
        }
        return history.stream()
                .filter(each -> each.outcome() != Outcome.INFO && KeyOperations.matters(each, options.failedCas()))
                .allMatch(order::contains);
    }

    @Test
    void aFailedCompareAndSetDecidesBetweenConcurrentWrites() {
        Operation first = write(0, 0, 20, "a");
        Operation second = write(1, 1, 10, "b");
        Operation failure = failed(cas(2, 30, 40, "a", "c"));
        assertThat(QuickOrder.of(List.of(first, second, failure), OPTIONS).map(QuickOrder::operations))
                .contains(List.of(first, second, failure));
    }

    @Test
    void findsNothingForRepeatedValuesCyclesAndAProcessThatOvertakesItself() {
        assertThat(QuickOrder.of(List.of(write(0, 0, 10, "a"), write(0, 20, 30, "a")), OPTIONS))
                .isEmpty();
        assertThat(QuickOrder.of(
                        List.of(unknown(cas(0, 0, 9, "a", "b")), unknown(cas(1, 0, 9, "b", "a")), read(2, 5, 9, "a")),
                        OPTIONS))
                .isEmpty();
        assertThat(QuickOrder.of(List.of(write(0, 0, 10, "a"), read(0, 10, 20, null)), OPTIONS))
                .isEmpty();
    }
}
