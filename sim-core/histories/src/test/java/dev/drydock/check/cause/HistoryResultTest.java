package dev.drydock.check.cause;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.Action;
import dev.drydock.record.Conflict;
import dev.drydock.record.History;
import dev.drydock.record.Operation;
import dev.drydock.record.Outcome;
import dev.drydock.record.Verdict;
import dev.drydock.record.Violation;
import dev.drydock.record.WrittenValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Explanations that are stored with a trial. */
class HistoryResultTest {
    private static final int SIZE = 5_000;

    @Test
    void aLinearizableHistoryHasNoConflict() {
        HistoryResult result = HistoryResult.of(new History(List.of(write(0, 1), read(1, 2, 0, 2))));

        assertThat(result.verdict().status()).isEqualTo(Verdict.Status.HELD);
        assertThat(result.conflict()).isEmpty();
    }

    @Test
    void aStaleReadIsNamedWithItsTimesAndShownAmongAFewOperations() {
        List<Operation> operations = new ArrayList<>();
        for (int second = 0; second < 300; second++) {
            operations.add(write(7, second));
        }
        operations.add(read(8, 301, 7, 2));

        HistoryResult result = HistoryResult.of(new History(operations));

        assertThat(result.verdict())
                .isEqualTo(Verdict.broken(
                        "linearizable",
                        "stale read on key k: client 8 read 7:2 (301.500 s), but write 7:300 (client 7, 299.500 s) had"
                                + " replaced it before the read began",
                        Violation.of("stale read", 301_500_000_000L)));
        Conflict conflict = result.conflict().orElseThrow();
        assertThat(conflict.operations())
                .hasSizeBetween(2, 10)
                .extracting(Operation::action)
                .contains(new Action.Write("k", "7:300"), new Action.Read("k", Optional.of("7:2")));
        assertThat(conflict.operations().get(conflict.culprit()).process()).isEqualTo(8);
        assertThat(conflict.toString()).as("without the filling of values").hasSizeLessThan(SIZE);
    }

    @Test
    void aValueOfAFailedWriteIsCalledSo() {
        Operation failed = new Operation(
                1, new Action.Write("k", value(1, 1)), 1_000_000_000, 1_000_000_000, 2_000_000_000, Outcome.FAIL);

        HistoryResult result = HistoryResult.of(new History(List.of(failed, read(2, 3, 1, 1))));

        assertThat(result.verdict().detail())
                .isEqualTo("aborted read on key k: client 2 read 1:1 (3.500 s), but write 1:1 (client 1, 2.000 s) had"
                        + " been reported as failed");
        assertThat(result.conflict().orElseThrow().operations()).hasSize(2);
    }

    private static Operation write(int client, int second) {
        return operation(client, second, new Action.Write("k", value(client, second + 1)));
    }

    private static Operation read(int client, int second, int writer, int number) {
        return operation(client, second, new Action.Read("k", Optional.of(value(writer, number))));
    }

    private static Operation operation(int client, int second, Action action) {
        long from = second * 1_000_000_000L;
        return new Operation(client, action, from, from, from + 500_000_000, Outcome.OK);
    }

    private static String value(int client, int number) {
        return WrittenValue.of(client, number, SIZE);
    }
}
