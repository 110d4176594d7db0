package dev.drydock.cli.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.cli.Done;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Histories as people keep them outside Jepsen. */
class HistoryFormsTest {
    private static final String PUT = """
        {"ClientId":0,"Input":{"Op":"put","Key":"x","Value":1},"Call":10,"Output":null,"Return":20}
        """;
    private static final String GET = """
        {"ClientId":1,"Input":{"Op":"get","Key":"x"},"Call":30,"Output":OUT,"Return":40}
        """;

    @TempDir
    Path folder;

    private Done check(String history, Object... options) {
        return new Checking(folder).of(history, options);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "1 | 0",
                "2 | 1",
                "null | 1",
                "{\"Value\":1} | 0",
                "{\"Value\":1,\"Exists\":false} | 1",
                "{\"Value\":0,\"Ok\":false} | 1",
                "{\"Value\":0,\"Unknown\":true} | 0",
                "{\"Value\":0,\"Err\":\"timeout\"} | 0",
                "{\"Value\":0,\"Err\":\"\"} | 1"
            })
    void aRecordMayBeAWholeOperation(String output, int status) {
        assertThat(check("[" + GET.replace("OUT", output) + "," + PUT + "]").status())
                .isEqualTo(status);
    }

    @Test
    void anOperationThatNeverReturnedMayTakeEffectLater() {
        String reads = GET.replace("OUT", "null")
                + GET.replace("OUT", "1").replace("30", "50").replace("40", "60");

        assertThat(check(PUT + reads).status()).isEqualTo(1);
        assertThat(List.of("null", "-1", "0", "9223372036854775807"))
                .allMatch(never -> check(PUT.replace("20", never) + reads).status() == 0);
        assertThat(check(PUT.replace("20", "9") + reads).err()).contains("must not end before it starts");
    }

    @Test
    void flatRecordsAndOneClientForAllAreUnderstood() {
        Done done = check("""
            {"client": 0, "op": "put", "key": "x", "value": 1, "start_ns": 10, "end_ns": 50, "status": "ok"}
            {"client": 0, "op": "get", "key": "x", "value": 1, "start_ns": 11, "end_ns": 20, "status": "ok"}
            {"client": 0, "op": "get", "key": "x", "result": null, "start_ns": 20, "end_ns": 30, "status": "ok"}
            """);

        assertThat(done.out()).contains(": linearizable (3 operations", "lines 1 and 2 overlap");
    }

    @Test
    void numbersForFunctionsAreRefused() {
        assertThat(check(PUT.replace("\"put\"", "1")).err()).contains("must name its function in words", "not as 1");
    }

    @Test
    void aCompareAndSetMayRecordItsOutcome() {
        String swap = """
            {"ClientId":0,"Input":{"Op":"cas","Key":"x","Old":5,"New":2},"Call":21,"Output":{"Ok":SWAPPED},"Return":22}
            """;

        assertThat(check(Checking.sequence("0 write 1 > ok 1; 0 cas [1 2] > ok false; 1 read nil > ok 1"))
                        .status())
                .isZero();
        assertThat(check(Checking.sequence("0 write 1 > ok 1; 0 cas [1 2] > ok true; 1 read nil > ok 1"))
                        .status())
                .isEqualTo(1);
        assertThat(check(Checking.sequence(
                                "0 write [:k 1] > ok [:k 1]; 0 cas [:k [1 2]] > ok [:k false]; 1 read [:k nil]"
                                        + " > ok [:k 2]"))
                        .out())
                .contains("Aborted read");
        assertThat(check(PUT + swap.replace("SWAPPED", "false") + GET.replace("OUT", "1"))
                        .status())
                .isZero();
        assertThat(check(PUT + swap.replace("SWAPPED", "true") + GET.replace("OUT", "2"))
                        .status())
                .isEqualTo(1);
        assertThat(check(Checking.sequence("0 write 1 > ok 1; 0 cas [1 2] > ok 0; 1 read nil > ok 1"))
                        .out())
                .contains("This ignores the answer 0 in line 4 and others like it: the cas counts as done.");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "0 write 1 > ok 1; 0 delete nil > ok nil; 1 read nil > ok SEEN",
                "0 write [:k 1] > ok [:k 1]; 0 delete [:k nil] > ok nil; 1 read [:k nil] > ok [:k SEEN]",
                "0 put [:k 1] > ok [:k 1]; 0 del :k > ok :k; 1 get [:k nil] > ok [:k SEEN]"
            })
    void aDeleteWritesNil(String operations) {
        assertThat(check(Checking.sequence(operations.replace("SEEN", "nil")), "--initial", 0)
                        .status())
                .isZero();
        assertThat(check(Checking.sequence(operations.replace("SEEN", "1"))).out())
                .contains("Stale read");
    }

    @ParameterizedTest
    @CsvSource({
        "cas-register, 0 write 1 > info nil; 1 read nil > fail nil",
        "mutex, 0 acquire nil > fail nil",
        "queue, 0 dequeue nil > info nil"
    })
    void aHistoryInWhichNothingSucceededDoesNotPass(String model, String operations) {
        Path page = folder.resolve("why.html");

        Done done = check(Checking.sequence(operations), "--model", model, "--html", page);

        assertThat(done.status()).isEqualTo(3);
        assertThat(done.out()).contains("undecided", "no operation succeeded");
        assertThat(page).content().contains("no operation succeeded");
        assertThat(check("{:process :nemesis, :type :info, :f :kill}", "--model", model, "--html", page)
                        .status())
                .isEqualTo(3);
    }

    @Test
    void littleEvidenceIsNamed() {
        assertThat(check(Checking.sequence("0 write 1 > ok 1; 1 read nil > fail nil; 1 read nil > fail nil"))
                        .out())
                .contains("Only 1 of the operations succeeded", "No read or compare-and-set succeeded");
    }

    @Test
    void anErrorThatIsAnAnswerIsReadOrNamed() {
        String missed = GET.replace("OUT", "null").replace("}\n", ",MORE}\n");

        assertThat(List.of("\"status\":404", "\"error\":\"key not found\"", "\"err\":\"ErrNoKey\"", "\"err\":\"OK\""))
                .allSatisfy(more -> assertThat(
                                check(PUT + missed.replace("MORE", more)).out())
                        .contains("Missed write"));
        assertThat(check(PUT + missed.replace("MORE", "\"error\":\"leader not found\""))
                        .out())
                .contains(": linearizable", "\"leader not found\" in line 2 counts as an unknown outcome");
        assertThat(check((PUT + missed.replace("MORE", "\"error\":\"busy\"") + "{}").replace('\n', ' '))
                        .out())
                .contains("\"busy\" in entry 2", "such as that of entry 3");
        assertThat(check(PUT + missed.replace("MORE", "\"error\":\"timed out\""))
                        .out())
                .doesNotContain("An error");
        assertThat(check(Checking.sequence("0 write 1 > ok 1; 1 read nil > fail nil, :error :not-found"))
                        .out())
                .contains("Missed write", "An operation whose key did not exist, as in line 4");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
    0 write 1 > ok 1; 0 write 2 > ok 2; 1 read nil > ok 1 | false | read 1 (entry 6)
    0 write 1 > ok 1; 0 write 2 > ok 2; 1 read nil > ok 1 | true  | read 1 (index 15)
    0 txn [[:r 1 nil]] > ok [[:r 1 [7]]]                  | true  | index 11
    """)
    void recordsThatShareALineAreNamedByTheirPlaces(String operations, boolean indexed, String place) {
        StringBuilder line = new StringBuilder();
        int index = 10;
        for (String event : Checking.sequence(operations).lines().toList()) {
            line.append(indexed ? event.replace("{", "{:index " + index++ + " ") : event);
        }
        assertThat(check("[" + line + "]").out()).contains(place).doesNotContain("line 1");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
    {:type :invoke :f :txn :value [[:w 1 2]]} {:type :invoke :f :txn :value [[:w 1 2]]} {:type :ok :f :txn :value [[:w 1 2]]} | those of entry 1 and entry 2
    {:process 0 :type :invoke :f :txn :value [[:w 1 2]]} {:process 1 :type :invoke :f :txn :value [[:append 1 3]]} | because entry 2 appends
    {:process 0 :f :write :value 1 :start 1 :end 2} {:process 0 :f :write :value 2 :start "09:15:00" :end "09:15:01"} | that of entry 1 is
    """)
    void anErrorNamesAnotherRecordOfItsLineByItsPlace(String records, String place) {
        assertThat(check("[" + records + "]").err().replaceAll("\\s+", " ")).contains(place);
    }
}
