package dev.drydock.cli.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.cli.Done;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What orders the operations of a history is never dropped or guessed in silence. */
class HistoryOrderTest {
    /** The logs of three clients, joined: the read of 1 comes after the write of 2 only by its times. */
    private static final String JOINED = """
        {"process": 0, "type": "invoke", "f": "write", "value": 1, "time": @1}
        {"process": 0, "type": "ok", "f": "write", "value": 1, "time": @2}
        {"process": 1, "type": "invoke", "f": "read", "value": null, "time": @5}
        {"process": 1, "type": "ok", "f": "read", "value": 1, "time": @6}
        {"process": 2, "type": "invoke", "f": "write", "value": 2, "time": @3}
        {"process": 2, "type": "ok", "f": "write", "value": 2, "time": @4}
        """;

    private static final String WRITER = """
        {"process": 0, "type": "invoke", "f": "write", "value": 1, "time": 10}
        {"process": 0, "type": "ok", "f": "write", "value": 1, "time": 11}
        {"process": 0, "type": "invoke", "f": "write", "value": 2, "time": 12}
        {"process": 0, "type": "ok", "f": "write", "value": 2, "time": 13}
        """;
    private static final String READER = """
        {"process": 1, "type": "invoke", "f": "read", "value": null, "time": 13}
        {"process": 1, "type": "ok", "f": "read", "value": 1, "time": 14}
        """;

    @TempDir
    Path folder;

    private Done check(String history, Object... options) {
        return new Checking(folder).of(history, options);
    }

    private static String joined(String time) {
        return JOINED.replaceAll("@(\\d)", time);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "$1",
                "$1.5e-2",
                "\"$1\"",
                "170980290010000000$1",
                "1709802900.00000000$1",
                "1709802900100.$1",
                "\"2024-03-07T09:15:00.$10Z\"",
                "\"2024-03-07 09:15:00,00$1\"",
                "\"2024/03/07 09:15:0$1\"",
                "\"2024-03-07 09:15:00.$1 +0100 CET m=+0.$1\"",
                "\"2024-03-07T09:00:00-0$1:00\"",
                "#inst \"2024-03-07T09:15:00.$1-00:00\"",
                "\"09:15:0$1\""
            })
    void timesOrderOperationsHoweverTheyAreWritten(String time) {
        Done done = check(joined(time));

        assertThat(done.status()).as(done.err()).isEqualTo(1);
        assertThat(done.out()).contains("Stale read: process 1 read 1 (line 4)").doesNotContain("tie");
    }

    @Test
    void timesThatCannotBeComparedAreRefused() {
        assertThat(check(joined("\"March 7, 9:15:0$1\"")).err())
                .contains("line 1, column 1: a time must be a number, or a date such as", "not \"March 7, 9:15:01\"");
        assertThat(check(joined("\"2024-03-07T09:15:0$1\"").replace(":05\"", ":05Z\""))
                        .err())
                .contains("line 3", "with a time zone and that of line 1 is a date without");
        assertThat(check(joined("\"23:59:5$1\"").replace("23:59:56", "00:00:01"))
                        .err())
                .contains("add the dates");
        assertThat(check(joined("$1").replace(", \"time\": 1}", "}")).err())
                .contains("line 1, column 1: this must have a time, because the lines are not in order");
    }

    @Test
    void fieldsThatMayMatterAreNamedAndOthersAreNot() {
        Done unknown = check(joined("$1").replace("\"time\"", "\"node\": \"n1\", \"wall_clock\""), "--json");

        assertThat(unknown.json().path("notes"))
                .singleElement()
                .satisfies(note -> assertThat(note.asString()).startsWith("This ignores the field wall_clock;"));
    }

    @Test
    void anIndexDecidesOnlyIfEachEventHasItsOwn() {
        String repeated = joined("$1")
                .replace("\"invoke\"", "\"invoke\", \"index\": 0")
                .replace("\"ok\"", "\"ok\", \"index\": 1");
        String contrary = JOINED.replace("@1", "1, \"index\": 1")
                .replace("@2", "2, \"index\": 2")
                .replace("@5", "5, \"index\": 3")
                .replace("@6", "6, \"index\": 4")
                .replace("@3", "3, \"index\": 5")
                .replace("@4", "4, \"index\": 6");

        assertThat(check(repeated).out())
                .contains("not linearizable", "This ignores \"index\", because lines 1 and 3", "had been \"info\"");
        assertThat(check(contrary).out())
                .contains(": linearizable", "although by their times, line 6 comes before line 3");
    }

    @Test
    void equalTimesAreConcurrentUnlessTheLinesAreInOrderAndThenATieIsNamed() {
        Done inOrder = check(WRITER + READER);
        Done joined = check(READER + WRITER);

        assertThat(inOrder.out()).contains("not linearizable", "A tie decided");
        assertThat(joined.out()).contains(": linearizable", "count as concurrent, such as those of lines 6 and 1");
        assertThat(check(WRITER + READER.replace("13", "14")).out())
                .contains("not linearizable")
                .doesNotContain("tie");
    }

    @Test
    void aProcessKeepsItsOrderAtEqualTimes() {
        String other = "{\"process\": 5, \"type\": \"invoke\", \"f\": \"read\", \"time\": 99}\n";

        Done done = check(other
                + (WRITER + READER).replace("\"process\": 1", "\"process\": 0").replaceAll("1\\d}", "7}"));

        assertThat(done.out()).contains("not linearizable", "each process keeps its own");
    }

    /** Two processes each miss what the other has just done, on two elements of a set or on two keys. */
    @Test
    void aProcessKeepsItsOrderAcrossElementsAndKeys() {
        String set = """
                {"process":0,"op":"add","value":1,"start":0,"end":5}
                {"process":1,"op":"add","value":2,"start":0,"end":5}
                {"process":0,"op":"contains","value":2,"result":false,"start":5,"end":9}
                {"process":1,"op":"contains","value":1,"result":false,"start":5,"end":9}
                """;
        String keys = set.replace("value", "key")
                .replace("\"add\"", "\"put\",\"value\":7")
                .replace("contains", "get")
                .replace("false", "null");
        String many = IntStream.range(10, 20_010)
                .mapToObj(time -> "{:process 2 :f :put :key 1 :value 8 :start " + time + " :end " + time + "}\n")
                .collect(Collectors.joining());

        assertThat(check(set, "--model", "set").out()).contains("not linearizable", "No common order:");
        assertThat(check(keys, "--html", folder.resolve("why.html")).out())
                .contains("not linearizable", "No common order on key");
        assertThat(check(keys + many).out()).contains("checked only within each key");
        assertThat(check(keys + many.replace(":key 1", ":key 3")).out()).contains("No common order");
    }

    @Test
    void equalOperationsAtEqualTimesKeepTheirOwnErrors() {
        String history = """
                {"process":0,"op":"get","start":1,"end":1,"status":"fail","error":"not-found"}
                {"process":0,"op":"put","value":1,"start":1,"end":1}
                {"process":0,"op":"get","start":1,"end":1,"status":"fail","error":"timeout"}
                """;

        assertThat(check(history).status()).isZero();
        assertThat(check(history, "--model", "string").status()).isZero();
    }

    @Test
    void aWriteWithAnUnknownOutcomeFollowsTheReadBeforeIt() {
        String history = """
                {"process":0,"op":"get","result":2,"start":1,"end":1}
                {"process":0,"op":"put","value":2,"start":1}
                {"process":0,"op":"put","value":3,"start":1,"end":1}
                """;

        assertThat(check(history).out()).contains("not linearizable");
    }

    @Test
    void clientsMayBeNamedByKeywords() {
        assertThat(check(Checking.sequence("0 write 1 > ok 1; 1 read nil > ok 2")
                                .replace(":process 1", ":process :b"))
                        .status())
                .isEqualTo(1);
    }
}
