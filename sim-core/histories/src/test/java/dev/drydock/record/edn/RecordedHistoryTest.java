package dev.drydock.record.edn;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.record.Action;
import dev.drydock.record.Operation;
import dev.drydock.record.Outcome;
import java.io.IOException;
import java.io.StringReader;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class RecordedHistoryTest {

    @Test
    void operationsKnowTheirPlaceAndError() throws Exception {
        RecordedHistory read = read("""
            {:index 0, :time 10, :process 0, :type :invoke, :f :write, :value 3}
            {:index 1, :time 20, :process 1, :type :invoke, :f :read, :value nil}

            {:index 2, :time 30, :process 0, :type :fail, :f :write, :value 3, :error [:unavailable
               "no leader"]}
            {:index 3, :time 40, :process 1, :type :ok, :f :read, :value 3, :error nil}
            {:index 4, :time 50, :process 1, :type :invoke, :f :write, :value 4}
            """);
        List<Operation> operations = read.history().operations();
        assertThat(operations)
                .extracting(read::origin)
                .containsExactly(
                        new OperationLines(
                                1, OptionalInt.of(4), OptionalLong.of(0), Optional.of("[:unavailable \"no leader\"]")),
                        new OperationLines(2, OptionalInt.of(6), OptionalLong.of(1), Optional.empty()),
                        new OperationLines(7, OptionalInt.empty(), OptionalLong.of(4), Optional.empty()));
        assertThat(read.failed()).containsExactly(operations.getFirst());
    }

    @Test
    void swapsThatFailedForAnotherReasonAreAmongTheFailedOnly() throws Exception {
        RecordedHistory read = read("""
            {:process 0, :type :invoke, :f :cas, :value [1 2]}
            {:process 0, :type :fail, :f :cas, :value [1 2], :error :connection-refused}
            {:process 0, :type :invoke, :f :cas, :value [1 3]}
            {:process 0, :type :fail, :f :cas, :value [1 3], :error [:precondition-failed "was 7"]}
            """);
        assertThat(read.history().operations())
                .extracting(Operation::action)
                .containsExactly(new Action.Cas("register", "1", "3"));
        assertThat(read.failed()).extracting(Operation::outcome).containsExactly(Outcome.FAIL, Outcome.FAIL);
        assertThat(read.origin(read.failed().getFirst()).error()).contains(":connection-refused");
    }

    @Test
    void nemesisEventsHaveTimeAndLine() throws Exception {
        RecordedHistory read = read("""
            {:time 10, :process 0, :type :invoke, :f :write, :value 3}
            {:time 15, :process :nemesis, :type :info, :f :start-partition, :value [:isolated {"n1" #{"n2"}}]}
            {:time 20, :process 0, :type :ok, :f :write, :value 3}
            """);
        assertThat(read.source().nemesis())
                .containsExactly(new NemesisEvent(
                        "nemesis", "info", "start-partition", "[:isolated {\"n1\" #{\"n2\"}}]", 15, 2));
    }

    @Test
    void nemesisEventsWithoutTimesComeAfterTheOperationBefore() throws Exception {
        RecordedHistory read = read("""
            0	:invoke	:write	3
            0	:ok	:write	3
            :nemesis	:info	:start	nil
            0	:invoke	:read	nil
            """);
        assertThat(read.source().nemesis()).extracting(NemesisEvent::nanos).containsExactly(1L);
        assertThat(read.history().operations())
                .extracting(Operation::invokedNanos)
                .containsExactly(0L, 2L);
    }

    @Test
    void historyOfTheNemesisAloneIsEmpty() throws Exception {
        RecordedHistory read = read("{:process :nemesis, :type :info, :f :start, :value nil, :time 5}");
        assertThat(read.history().operations()).isEmpty();
        assertThat(read.source().nemesis()).hasSize(1);
    }

    @Test
    void entriesThatAreNotNeededMayHoldAnything() throws Exception {
        assertThat(read("""
            {:process 0, :type :invoke, :f :read, :value nil, :node n1, :clock 1x, :at #<DateTime 2014 a>}
            {:process 0, :type :fail, :f :read, :value nil,
             :error #object[java.net.SocketTimeoutException 0x5d2a3f12 "\u001b[31mno answer\\x"], :x #'a/b}
            """).failed()).hasSize(1);
    }

    @Test
    void operationOfAnotherHistoryHasNoOrigin() throws Exception {
        RecordedHistory read = read("{:process 0, :type :invoke, :f :read, :value nil}");
        Operation other = new Operation(0, new Action.Write("x", "1"), 5, 5, 6, Outcome.OK);
        assertThatThrownBy(() -> read.origin(other)).hasMessageContaining("another history");
    }

    private static RecordedHistory read(String text) throws IOException, HistoryFormatException {
        return EdnHistory.recorded(new StringReader(text), Optional.empty());
    }
}
