package dev.drydock.record.edn;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.record.Action;
import dev.drydock.record.Operation;
import dev.drydock.record.Outcome;
import java.io.IOException;
import java.io.StringReader;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One operation per line, in the formats of different versions of Jepsen: text files, logs and console output. */
class LoggedOperationsTest {
    private static final String OPERATIONS = """
        4	:invoke	:write	1
        :nemesis	:info	:start	["n1" "n2"]
        4	:ok	:write	1
        0	:invoke	:cas	[1 4]
        0	:info	:cas	[1 4]	:timed-out
        "n3"	:invoke	:read	nil
        "n3"	:ok	:read	4
        """;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "INFO  jepsen.util - ",
                "INFO [2018-02-04 22:13:53,085] jepsen worker 4 - jepsen.util ",
                "INFO [2026-03-01 00:02:11,247] jepsen worker 2 - jepsen.print ",
                "2022-07-28 10:02:11,300{GMT}\tINFO\t[jepsen worker 4] jepsen.util: ",
                "INFO\t[jepsen worker 4] jepsen.util: ",
                "[jepsen worker 4] jepsen.util: ",
                "control |  INFO [2026-03-01 00:02:11,247] jepsen worker 2 - jepsen.print "
            })
    void everyPrefixIsPassedOver(String prefix) throws Exception {
        RecordedHistory read = read(OPERATIONS.replaceAll("(?m)^", prefix));
        assertThat(read.history().operations())
                .extracting(Operation::action)
                .containsExactly(
                        new Action.Write("register", "1"),
                        new Action.Cas("register", "1", "4"),
                        new Action.Read("register", Optional.of("4")));
        assertThat(read.source().nemesis()).hasSize(1);
        assertThat(read.origin(read.history().operations().get(1)).error()).contains(":timed-out");
    }

    @Test
    void processesMayHaveNamesWithoutQuotes() throws Exception {
        RecordedHistory read = read(OPERATIONS.replace("\"", "").replace("[n1 n2]", "nil"));
        assertThat(read.history().operations()).hasSize(3);
        assertThat(read.source().nemesis()).hasSize(1);
    }

    @Test
    void linesMayEndInCarriageReturns() throws Exception {
        RecordedHistory read = read(OPERATIONS.replace('\n', '\r'));
        assertThat(read.history().operations()).hasSize(3);
        assertThat(read.source().nemesis()).extracting(NemesisEvent::line).containsExactly(2);
        assertThat(read(OPERATIONS.replace("\n", "\r\n")).source().nemesis())
                .extracting(NemesisEvent::line)
                .containsExactly(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {" ", "\t\t", "  \t", " \t ", ","})
    void columnsMayBeSetApartByAnyBlanks(String blanks) throws Exception {
        assertThat(read(OPERATIONS.replace("\t", blanks)).history().operations())
                .hasSize(3);
        assertThat(read(OPERATIONS.replace("\t", blanks).replace("\n", "\r\n"))
                        .history()
                        .operations())
                .hasSize(3);
    }

    @Test
    void otherLinesAreSkipped() throws Exception {
        assertThat(read("""
            Not linearizable. Linearizable prefix was:
            INFO [2018-02-04 22:13:53,085] jepsen worker 0 - jepsen.util 0	:invoke	:write	[3 1]
            WARN [2018-02-04 22:13:54,085] jepsen worker 0 - jepsen.core Process 0 crashed
            java.net.SocketTimeoutException: Read timed out
            	at java.net.SocketInputStream.socketRead0(Native Method)
            INFO [2018-02-04 22:13:55,085] jepsen worker 0 - jepsen.util 0	:info	:write	[3 1]	indeterminate: no answer
            INFO [2018-02-04 22:13:56,085] jepsen nemesis - jepsen.util :nemesis	:info	:stop	#<Foo a>
            {:valid? true, :last {:process 0 :type :ok :f :read}}
            """).history().operations())
                .extracting(Operation::outcome)
                .containsExactly(Outcome.INFO);
    }

    @ParameterizedTest
    @ValueSource(strings = {"# a history\n", "Here it is:\n\n```clj\n", "// made by hand\n"})
    void mapsMayFollowAHeading(String heading) throws Exception {
        String maps =
                "{:process 0, :type :invoke, :f :write, :value 1}\n{:process 0, :type :ok, :f :write, :value 1}\n";
        assertThat(read(heading + maps + "```\nthe end").history().operations()).hasSize(1);
        assertThat(read(heading + "[" + maps + "]\n").history().operations()).hasSize(1);
    }

    @Test
    void logMayBeInJson() throws Exception {
        String start = "{\"@timestamp\":\"2022-07-28T10:02:11.300Z\",\"message\":\"";
        String end = "\",\"logger_name\":\"jepsen.util\",\"level\":\"INFO\"}\n";
        RecordedHistory read = read(start + "Relative time begins now" + end
                + start + "3\\t:invoke\\t:write\\t[7 1]" + end
                + start + "3\\t:info\\t:write\\t[7 1]\\t:timeout" + end);
        assertThat(read.history().operations())
                .extracting(Operation::action)
                .containsExactly(new Action.Write("7", "1"));
        assertThat(read.origin(read.history().operations().getFirst()))
                .isEqualTo(new OperationLines(2, OptionalInt.of(3), OptionalLong.empty(), Optional.of(":timeout")));
        assertThatThrownBy(() -> read(start + "3\\t:ok\\t:write\\t[7 1" + end))
                .hasMessageStartingWith("line 1, column 1: ");
    }

    @Test
    void valuesThatCannotBeReadAreToldWithTheirPlace() {
        assertThatThrownBy(() -> read("0 :invoke :write 1\n0 :ok :write 1\n3 :invoke :write [1 2\n"))
                .isInstanceOf(HistoryFormatException.class)
                .hasMessageStartingWith("line 3, column ");
    }

    private static RecordedHistory read(String text) throws IOException, HistoryFormatException {
        return EdnHistory.recorded(new StringReader(text), Optional.empty());
    }
}
