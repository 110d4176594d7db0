package dev.drydock.record.edn;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.drydock.record.Action;
import dev.drydock.record.History;
import dev.drydock.record.Operation;
import dev.drydock.record.Outcome;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class EdnHistoryTest {

    @Test
    void readsOneOperationALine() throws Exception {
        assertThat(read("""
            {:process 0, :type :invoke, :f :write, :value 3}
            {:process 1, :type :invoke, :f :read, :value nil}
            {:process 0, :type :ok, :f :write, :value 3}
            {:process 1, :type :ok, :f :read, :value 3}
            """))
                .containsExactly(
                        operation(0, new Action.Write("register", "3"), 0, 2, Outcome.OK),
                        operation(1, new Action.Read("register", Optional.of("3")), 1, 3, Outcome.OK));
    }

    @Test
    void readsAVectorOfTaggedMapsWithEveryKindOfClutter() throws Exception {
        assertThat(read("""
            ; a history
            [#jepsen.history.Op{:index 0 :time 10 :type :invoke :process 0 :f :cas :value (1 -3)
               :extra {:set #{1 2} :char \\a :text "a \\"b\\" \\u0041\\n" :ratio 1/2 :big 12N :float 1.5e3 :when #inst "2026"}}
             #_ {:this (is discarded)}
             #jepsen.history.Op{:index 1, :time 20, :type :info, :process :nemesis, :f :start, :value nil}
             #:jepsen{:index 2, :time 30, :type :ok, :process 0, :f :cas, :value [1 -3]}]
            """)).containsExactly(operation(0, new Action.Cas("register", "1", "-3"), 10, 30, Outcome.OK));
    }

    @Test
    void readsNamespacedKeywords() throws Exception {
        assertThat(read("""
            {:op/process 0 :op/type :t/invoke :op/f :f/read}
            {:op/process 0 :op/type :t/ok :op/f :f/read :op/value nil}
            """))
                .containsExactly(operation(0, new Action.Read("register", Optional.empty()), 0, 1, Outcome.OK));
    }

    @Test
    void openAndUnknownOperationsMayHaveHappened() throws Exception {
        assertThat(read("""
            {:process 0, :type :invoke, :f :write, :value 3}
            {:process 1, :type :invoke, :f :write, :value 4}
            {:process 0, :type :info, :f :write, :value :timed-out}
            """))
                .extracting(Operation::outcome, Operation::completedNanos)
                .containsOnly(tuple(Outcome.INFO, Long.MAX_VALUE));
    }

    @Test
    void failedCasIsKeptUnlessItFailedForAnotherReason() throws Exception {
        String invoke = "{:process 0, :type :invoke, :f :cas, :value [1 2]}\n{:process 0, :type :fail, :f :cas, ";
        assertThat(read(invoke + ":value [1 2]}"))
                .extracting(Operation::outcome)
                .containsExactly(Outcome.FAIL);
        assertThat(read(invoke + ":value [1 2], :error :did-not-succeed}")).hasSize(1);
        assertThat(read(invoke + ":value [1 2], :error [:not-found \"no key\"]}"))
                .hasSize(1);
        assertThat(read(invoke + ":value :timed-out}")).isEmpty();
        assertThat(read(invoke + ":value [1 2], :error :connection-refused}")).isEmpty();
    }

    @Test
    void keysComeAsTuplesOrByName() throws Exception {
        assertThat(read(HistoryForm.KV, """
            {:process 0, :type :invoke, :f :write, :value ["a" 3]}
            {:process 0, :type :ok, :f :write, :value ["a" 3]}
            {:process 0, :type :invoke, :f :cas, :key "b", :value [1 2]}
            {:process 0, :type :info, :f :cas, :key "b", :value [1 2]}
            {:process 1, :type :invoke, :f :read, :value #jepsen.independent.Tuple{:key :c, :value nil}}
            {:process 1, :type :ok, :f :read, :value #jepsen.independent.Tuple{:key :c, :value 7}}
            """))
                .extracting(Operation::action)
                .containsExactly(
                        new Action.Write("a", "3"),
                        new Action.Cas("b", "1", "2"),
                        new Action.Read(":c", Optional.of("7")));
    }

    @Test
    void linesOutOfOrderAreOrderedByIndexOrElseByTime() throws Exception {
        String byTime = """
            {:process 0, :type :ok, :f :write, :value 1 :time 20}
            {:process 0, :type :invoke, :f :write, :value 1 :time 10}
            """;
        assertThat(read(byTime)).containsExactly(operation(0, new Action.Write("register", "1"), 10, 20, Outcome.OK));
        assertThat(read(byTime.replace(":time 20", ":index 1 :time 5").replace(":time 10", ":index 0 :time 9")))
                .containsExactly(operation(0, new Action.Write("register", "1"), 9, 10, Outcome.OK));
    }

    @Test
    void equalTimesKeepTheOrderOfLines() throws Exception {
        assertThat(read("""
            {:process 0, :type :invoke, :f :write, :value 1 :time 7}
            {:process 0, :type :ok, :f :write, :value 1 :time 7}
            {:process 1, :type :invoke, :f :write, :value 2 :time 7}
            {:process 1, :type :ok, :f :write, :value 2 :time 7}
            """))
                .extracting(Operation::invokedNanos, Operation::completedNanos)
                .containsExactly(tuple(7L, 8L), tuple(9L, 10L));
    }

    @Test
    void differentValuesHaveDifferentTexts() throws Exception {
        assertThat(texts("1 \"1\" 1.0 2/3 :1  \\1 a \"a\" \"'a\" \"[1]\" [\"1\"] [a] [\"a\"] \"\" \"\\\"1\\\"\""
                        + " \"nil\" true \"true\" [1] #{1} {1 1} #x 1"))
                .doesNotHaveDuplicates();
        assertThat(texts("+1 1 1N 01 0x1 2r1 1/1 4/4")).containsOnly("1");
        assertThat(texts("31 0x1F 037 31N 62/2 36rV")).containsOnly("31");
        assertThat(texts("-1/2 -2/4")).containsOnly("-1/2");
        assertThat(texts("5M 5.00M 5.0M")).containsOnly("5M");
        assertThat(texts("0.0 -0.0")).containsOnly("0.0");
        assertThat(texts("\\A \\u0041")).containsOnly("\\A");
        assertThat(texts("[1 2] ^{:line 3} [1 2] ^:private (1 2)")).containsOnly("[1 2]");
        assertThat(texts("#\"a+\" #inst \"2026\" #object[Foo 0x5d2a \"x\"] #<Foo a -> b> ##Inf"))
                .hasSize(5);
        assertThat(texts("(1 2) [1 2] [1, 2]")).containsOnly("[1 2]");
        assertThat(texts("#{1 2} #{2 1}")).containsOnly("#{1 2}");
        assertThat(texts("{:a 1 :b 2} {:b 2, :a 1}")).containsOnly("{:a 1, :b 2}");
        assertThat(texts("1.0 1.00 10e-1")).containsOnly("1.0");
    }

    @Test
    void readsJepsensLog() throws Exception {
        assertThat(read("""
            INFO  jepsen.util - 4\t:invoke\t:write\t1
            INFO  jepsen.core - starting
            INFO  jepsen.util - :nemesis\t:info\t:start\tnil
            INFO  jepsen.util - 4\t:ok\t:write\t1
            INFO  jepsen.util - 0\t:invoke\t:cas\t[1 4]
            INFO  jepsen.util - 1\t:invoke\t:read\tnil
            INFO  jepsen.util - 1\t:fail\t:read\t:timed-out
            INFO  jepsen.util - 0\t:info\t:cas\t:timed-out
            """))
                .containsExactly(
                        operation(4, new Action.Write("register", "1"), 0, 1, Outcome.OK),
                        operation(0, new Action.Cas("register", "1", "4"), 2, Long.MAX_VALUE, Outcome.INFO),
                        operation(1, new Action.Read("register", Optional.empty()), 3, 4, Outcome.FAIL));
    }

    @Test
    void valuesOfPeopleMeetThoseOfHistories() {
        assertThat(EdnHistory.value("0x10")).isEqualTo("16");
        assertThat(EdnHistory.value("nil")).isEqualTo("nil");
        assertThat(EdnHistory.value("[1, 2]")).isEqualTo("[1 2]");
        assertThat(EdnHistory.value("\"a b\"")).isEqualTo("a b").isEqualTo(EdnHistory.value("a b"));
        assertThat(EdnHistory.value("\"1\"")).isEqualTo("\"1\"");
        assertThat(EdnHistory.value("a")).isEqualTo("a");
        assertThat(EdnHistory.value("[")).isEqualTo("[");
    }

    @Test
    void mistakesAreToldWithTheirPlace() {
        String invoke = "{:process 0, :type :invoke, :f :write, :value 1}\n";
        fails("", "line 1, column 1: this text is empty");
        fails("  ; nothing\n\n", "line 3, column 1: this text is empty");
        fails("[]", "line 1, column 1: no operation found");
        fails("{:process 0, :type :ok, :f :read, :value 1}", "line 1, column 1: process 0 completes an operation that");
        fails(invoke + invoke, "line 2, column 1: process 0 starts an operation before that of line 1 is completed");
        fails(invoke + "{:process 0, :type :ok, :f :read}", "line 2, column 1: this does not match the operation");
        fails(invoke.replace(":write", ":swim"), "line 1, column 32: unknown function :swim; the model has");
        fails(
                invoke.replace(":write", ":acquire"),
                "unknown function :acquire; the model has :read, :write, :cas; this needs --model mutex");
        fails(
                invoke.replace(":invoke", ":began"),
                "line 1, column 1: the :type of this operation must be :invoke, :ok, :fail or :info, not :began");
        fails(invoke.replace(":process 0, ", ""), "line 1, column 1: this operation has no :process; example: {");
        fails(invoke.replace(" :value 1", ""), "line 1, column 1: a write must have a :value");
        fails(invoke + "{:process 0, :type", "line 2, column 1: what starts here is not closed");
        fails("[" + invoke, "line 1, column 1: what starts here is not closed");
        fails("[" + invoke + "] 3", "line 2, column 3: nothing may follow after the history's closing bracket");
        fails(invoke + "}", "line 2, column 1: unmatched }");
        fails("{:process 0 :process 1}", "line 1, column 13: duplicate key :process in a map");
        fails("{:process}", "line 1, column 1: the map that starts here has a key without a value");
        fails("{:value \"abc", "line 1, column 9: the string that starts here is not closed");
        fails("{:value \"a\\q\"}", "line 1, column 12: unknown escape in a string");
        fails(invoke.replace(" 1}", " 1x}"), "line 1, column 47: 1x is not a valid value");
        fails("3", "line 1, column 1: not a history, which is a sequence of maps such as");
        fails("hello world", "line 1, column 1: not a history, which is a sequence of maps such as");
        fails(
                "{:process 0, :type :invoke, :f :cas, :value 3}",
                "line 1, column 1: a cas must have a :value [expected new]");
        fails("{\u0000}", "line 1, column 2: a control character: this is not a text file");
        fails("{:value " + "[".repeat(100_000), "values must be nested at most 64 deep");
        fails("{:value " + "#a ".repeat(100_000) + "1", "values must be nested at most 64 deep");
        fails("[".repeat(100_000), "line 1, column 2: an operation must be a map such as");
        fails("#a ".repeat(100_000) + "1", "an operation must be a map such as");
    }

    @Test
    void keysAreNeededInAMapOfRegisters() {
        assertThatThrownBy(() -> read(HistoryForm.KV, "{:process 0, :type :invoke, :f :write, :value 1}"))
                .hasMessageContaining("this operation has no key");
    }

    @Test
    void registersHaveNoCas() {
        assertThatThrownBy(() -> read(HistoryForm.REGISTER, "{:process 0, :type :invoke, :f :cas, :value [1 2]}"))
                .hasMessage("line 1, column 32: unknown function :cas; the model has :read, :write; this needs --model"
                        + " cas-register");
    }

    @Test
    void binaryFilesAreNoHistories() {
        byte[] bytes = {(byte) 0xCA, (byte) 0xFE, (byte) 0xBA, (byte) 0xBE, 0, 0};
        assertThatThrownBy(() -> EdnHistory.recorded(new ByteArrayInputStream(bytes), Optional.of(HistoryForm.KV))
                        .history())
                .isInstanceOf(HistoryFormatException.class)
                .hasMessage("line 1, column 1: invalid UTF-8: this is not a text file");
    }

    private static void fails(String text, String message) {
        assertThatThrownBy(() -> read(text))
                .isInstanceOf(HistoryFormatException.class)
                .hasMessageContaining(message);
    }

    private static List<String> texts(String values) throws IOException, HistoryFormatException {
        EdnReader reader = new EdnReader(new Characters(new StringReader(values), 10_000));
        List<String> texts = new ArrayList<>();
        for (EdnValue value = reader.next(); value != null; value = reader.next()) {
            texts.add(value.text());
        }
        return texts;
    }

    private static List<Operation> read(String text) throws IOException, HistoryFormatException {
        return read(HistoryForm.CAS_REGISTER, text);
    }

    private static List<Operation> read(HistoryForm form, String text) throws IOException, HistoryFormatException {
        History history =
                EdnHistory.recorded(new StringReader(text), Optional.of(form)).history();
        return history.operations();
    }

    private static Operation operation(int process, Action action, long from, long to, Outcome outcome) {
        return new Operation(process, action, from, from, to, outcome);
    }
}
