package dev.drydock.bench.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.check.transaction.TransactionChecker;
import dev.drydock.check.transaction.TransactionResult;
import dev.drydock.record.Anomaly;
import dev.drydock.record.IsolationLevel;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the histories of small databases whose level is known, with and without mistakes. */
class TransactionLoadTest {
    @ParameterizedTest
    @Tag("simulation")
    @CsvSource(delimiter = ';', textBlock = """
            SERIAL; strict-serializable; strict-serializable; none
            STALE_REPLICA; serializable; serializable; stale read
            SNAPSHOTS; snapshot-isolation; snapshot-isolation; write skew
            OLD_SNAPSHOTS; snapshot-isolation; snapshot-isolation; write skew
            LOCKS; read-committed; read-committed; read skew
            DIRTY_READS; read-uncommitted; read-uncommitted; intermediate read
            NO_CONFLICTS; read-uncommitted; read-committed; lost update
            NO_LOCKS; none; read-uncommitted; circular information flow
            FALSE_FAILURES; read-uncommitted; read-uncommitted; aborted read
            """)
    void eachStoreGetsItsLevel(TransactionStore.Design design, String ofLists, String ofRegisters, String anomaly) {
        for (boolean lists : List.of(true, false)) {
            TransactionLoad load = new TransactionLoad(3_000, design, lists, 10, 4, 32, 0.05, 1);
            TransactionResult result = TransactionChecker.check(load.history(), List.of(), String::valueOf);
            assertThat(result.strongest().map(IsolationLevel::word).orElse("none"))
                    .isEqualTo(lists ? ofLists : ofRegisters);
            assertThat(result.strongestHeld()).isEqualTo(result.strongest());
            List<String> names = result.anomalies().stream().map(Anomaly::name).toList();
            assertThat(names.isEmpty() ? List.of("none") : names).contains(anomaly);
        }
    }
}
