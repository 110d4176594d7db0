package dev.drydock.record.edn;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.drydock.record.Action;
import dev.drydock.record.Operation;
import dev.drydock.record.Outcome;
import java.io.IOException;
import java.io.StringReader;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Histories in JSON, with Jepsen's field names or similar ones. */
class JsonHistoryTest {

    @Test
    void readsOneObjectALineAfterAHeading() throws Exception {
        RecordedHistory read = read("""
            {"model": "register"}
            {"process": 0, "type": "invoke", "f": "write", "value": 1}
            {"process": 0, "type": "ok", "f": "write", "value": 1}
            {"process": "nemesis", "type": "info", "f": "kill", "value": null}
            {"process": 1, "type" : "invoke", "f" :"read", "value" : null, "node":{"name":"n\\/1"}}
            {"process": 1, "type" : "fail", "f" :"read", "value" : null, "error":"timeout"}
            """);
        assertThat(read.history().operations())
                .extracting(Operation::action, Operation::outcome)
                .containsExactly(
                        tuple(new Action.Write("register", "1"), Outcome.OK),
                        tuple(new Action.Read("register", Optional.empty()), Outcome.FAIL));
        assertThat(read.source().nemesis()).hasSize(1);
        assertThat(read.origin(read.failed().getFirst()).error()).contains("\"timeout\"");
    }

    @Test
    void readsAnArrayOfTransactions() throws Exception {
        assertThat(read("""
            [{"type":"invoke","f":"txn","value":[["w","x",2]],"process":0,"index":1},
            {"type":"ok","f":"txn","value":[["w","x",2]],"process":0,"index":2},
            {"type":"invoke","value":[["r","x",null]],"process":0,"index":3},
            {"type":"ok","value":[["r","x",3]],"process":0,"index":4}]
            """).history().operations())
                .extracting(Operation::action)
                .containsExactly(new Action.Write("x", "2"), new Action.Read("x", Optional.of("3")));
    }

    @Test
    void readsShortNamesAndObjectsOfACas() throws Exception {
        assertThat(read("""
            {"p":3,"type":"invoke","op":"compare_and_swap","k":"k2","v":{"from":4,"to":7},"t":18273645}
            {"p":3,"type":"OK","op":"Compare_And_Swap","k":"k2","v":{"from":4,"to":7},"t":18291002,"node":2}
            """).history().operations())
                .containsExactly(
                        new Operation(3, new Action.Cas("k2", "4", "7"), 18273645, 18273645, 18291002, Outcome.OK));
    }

    @Test
    void timesWithFractionsAreSeconds() throws Exception {
        assertThat(read("""
            {"time": 1, "process": "c1", "type": "invoke", "f": "write", "value": 1}
            {"time": 1.5, "process": "c1", "type": "ok", "f": "write", "value": 1}
            {"time": 2, "process": "c1", "type": "invoke", "f": "write", "value": 2}
            """).history().operations())
                .extracting(Operation::invokedNanos, Operation::completedNanos)
                .containsExactly(tuple(1_000_000_000L, 1_500_000_000L), tuple(2_000_000_000L, Long.MAX_VALUE));
    }

    @Test
    void stringsAreNoNumbers() throws Exception {
        assertThat(read("""
            {"process":0,"type":"invoke","f":"write","value":"1"}
            {"process":0,"type":"ok","f":"write","value":"1"}
            {"process":0,"type":"invoke","f":"write","value":1}
            """).history().operations())
                .extracting(Operation::action)
                .doesNotHaveDuplicates();
    }

    @Test
    void mistakesHaveAPlace() {
        assertThatThrownBy(() -> read("{\"process\":0,\"type\":\"invoke\",\"value\":1}"))
                .isInstanceOf(HistoryFormatException.class)
                .hasMessageStartingWith("line 1, column 1: this operation has no \"f\"");
        assertThatThrownBy(() -> read("{\"model\":\"register\"}"))
                .hasMessageStartingWith("line 1, column 1: no operation found");
    }

    private static RecordedHistory read(String text) throws IOException, HistoryFormatException {
        return EdnHistory.recorded(new StringReader(text), Optional.empty());
    }
}
