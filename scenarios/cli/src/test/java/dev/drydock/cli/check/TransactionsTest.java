package dev.drydock.cli.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.cli.Done;
import dev.drydock.record.Verdict;
import dev.drydock.record.edn.EdnHistory;
import dev.drydock.record.edn.HistoryFormatException;
import dev.drydock.record.edn.RecordedTransactions;
import java.io.IOException;
import java.io.OutputStream;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** {@code drydock check} with histories of transactions. */
class TransactionsTest {
    private static final String SKEW = """
            {:process 0, :type :invoke, :f :txn, :value [[:r :y nil] [:append :x 1]]}
            {:process 1, :type :invoke, :f :txn, :value [[:r :x nil] [:append :y 1]]}
            {:process 0, :type :ok, :f :txn, :value [[:r :y []] [:append :x 1]]}
            {:process 1, :type :ok, :f :txn, :value [[:r :x nil] [:append :y 1]]}
            """;
    private static final String STALE = "0 txn [[:w :x 1]] > ok [[:w :x 1]]; 1 txn [[:r :x nil]] > ok [[:r :x nil]]";

    @TempDir
    private Path folder;

    private Done check(String history, Object... options) {
        return new Checking(folder).of(history.contains(" > ") ? Checking.sequence(history) : history, options);
    }

    private static String words(String text) {
        return text.replaceAll("\\s+", " ");
    }

    @ParameterizedTest
    @CsvSource({
        "READ COMMITTED, 0, read-committed",
        "readUncommitted, 0, read-uncommitted",
        "SI, 0, snapshot-isolation",
        ":strong-session-si, 0, strong-session-snapshot-isolation",
        "serialisable, 1, not serializable",
        "strict_serializability, 1, not strict-serializable",
        "strong-serializable, 1, not strict-serializable"
    })
    void theStatusFollowsTheLevel(String level, int status, String answer) {
        Done done = check(SKEW, "--consistency", level);

        assertThat(words(done.out())).contains("h.edn: " + answer + " (2 transactions)");
        assertThat(done.status()).isEqualTo(status);
    }

    @Test
    void withoutALevelTheStrongestIsNamedAndOnlyTheStrictestPasses() {
        Done skew = check(SKEW);
        Done serial = check("0 txn [[:append 1 1]] > ok [[:append 1 1]]; 1 txn [[:r 1 nil]] > ok [[:r 1 [1]]]");

        assertThat(words(skew.out()))
                .contains(
                        "h.edn: snapshot-isolation, but not serializable",
                        "Write skew",
                        "line 3 (process 0)",
                        "--consistency snapshot-isolation");
        assertThat(skew.status()).isEqualTo(1);
        assertThat(serial.out()).contains("h.edn: strict-serializable");
        assertThat(serial.status()).isZero();
    }

    @Test
    void nothingHoldsIfNothingCommitted() {
        Done done = check("0 txn [[:append 1 1]] > info nil", "--consistency", "read-committed");

        assertThat(words(done.out())).contains("read-committed was not checked (1 transaction, 1 unknown)");
        assertThat(done.status()).isEqualTo(3);
    }

    @Test
    void singleOperationsAndSeveralRegistersAreStillCheckedForLinearizability() {
        for (Done done : List.of(check(STALE), check(STALE, "--model", "multi-register"))) {
            assertThat(words(done.out())).contains("not linearizable", "--consistency serializable");
            assertThat(done.status()).isEqualTo(1);
        }
        assertThat(check(STALE, "--consistency", "serializable").status()).isZero();
        assertThat(check(STALE, "--consistency", "strict-serializable").status())
                .isEqualTo(1);
        assertThat(check("0 write 1 > ok 1; 0 read nil > ok 2").out()).doesNotContain("--consistency");
    }

    @ParameterizedTest
    @ValueSource(strings = {"[\"a\" 1 2]", "[[\"set\" 1 2] [\"set\" 3 4]]"})
    void theValueOfAPlainWriteIsNoTransaction(String value) {
        Done done = check("0 write V > ok V; 1 read nil > ok V".replace("V", value));

        assertThat(done.out()).contains(": linearizable");
    }

    @Test
    void aLateLongTransactionMakesAllBeforeItTransactions() {
        Done done = check(STALE + "; 0 txn [[:r :x nil] [:r :y nil]] > ok [[:r :x 1] [:r :y nil]]");

        assertThat(words(done.out())).contains("serializable, but not strict-serializable (3 transactions)");
    }

    @ParameterizedTest
    @ValueSource(strings = {"""
        0 :invoke :txn [[:r :y nil] [:append :x 1]]
        1 :invoke :txn [[:r :x nil] [:append :y 1]]
        0 :ok :txn [[:r :y nil] [:append :x 1]]
        :nemesis :info :start nil
        1 :ok :txn [[:r :x nil] [:append :y 1]]
        """, """
        [{"process": "a", "type": "invoke", "value": [["r", "y", null], ["w", "x", {"n": 1}]]},
         {"process": "b", "type": "invoke", "value": [["r", "x", null], ["w", "y", [1]]]},
         {"process": "a", "type": "ok", "value": [["r", "y", null], ["w", "x", {"n": 1}]]},
         {"process": "b", "type": "ok", "value": [["r", "x", null], ["w", "y", [1]]]}]
        """, """
        {"start": 2, "end": 4, "status": "ok", "value": [["read", [1, 2], []], ["append", 7, "a"]]}
        {"start": 1, "end": 3, "status": "ok", "value": [["read", 7, []], ["append", [1, 2], "a"]]}
        """, """
        {:process 0, :start 1, :end 3, :status :ok, :value [[:r 1 nil] [:w 2 1]]}
        {:process 1, :start 1, :end 3, :status :ok, :value [[:r 2 nil] [:w 1 1]]}
        """, """
        {"ClientId": 0, "Call": 1, "Return": 3, "Input": [["r", 1, null], ["w", 2, 1]], "Output": [["r", 1, null], ["w", 2, 1]]}
        {"ClientId": 1, "Call": 2, "Return": 4, "Input": [["r", 2, null], ["w", 1, 1]], "Output": [["r", 2, null], ["w", 1, 1]]}
        """})
    void everyFormIsRead(String history) {
        assertThat(words(check(history).out())).contains("snapshot-isolation, but not serializable (2 transactions)");
    }

    @Test
    void aCompressedFileInAFolderIsRead() throws IOException {
        Path run = Files.createDirectories(folder.resolve("store/test/1"));
        try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(run.resolve("history.edn.gz")))) {
            out.write(SKEW.getBytes(StandardCharsets.UTF_8));
        }

        assertThat(Done.drydock("check", folder.resolve("store")).out()).contains("Write skew");
    }

    @Test
    void aListInARegisterIsOneValue() {
        String written = "0 txn [[:w 1 [1 2]] [:w 2 1]] > ok [[:w 1 [1 2]] [:w 2 1]]; 0 txn [[:r 1 nil]] > ok ";

        assertThat(check(written + "[[:r 1 [1 2]]]").status()).isZero();
        assertThat(check(written + "[[:r 1 [1]]]").out()).contains("not ");
    }

    @Test
    void registersMayStartWithAValue() {
        String history = "0 txn [[:r 1 nil] [:w 1 5]] > ok [[:r 1 0] [:w 1 5]]";

        assertThat(check(history).status()).isEqualTo(1);
        assertThat(check(history, "--initial", "0").status()).isZero();
        assertThat(check(history.replace("[:r 1 0]", "[:r 1 nil]"), "--initial", "0")
                        .status())
                .isEqualTo(1);
        assertThat(check(history, "--initial", "5").err()).contains("no transaction writes");
    }

    @Test
    void whatIsIgnoredOrDoubtfulIsNamed() {
        String timedOut = Checking.sequence("0 txn [[:append 1 1]] > fail nil, :error :timeout, :snapshot 7;"
                + " 1 txn [[:r 1 nil]] > ok [[:r 1 [1]]]");
        String tied = Checking.sequence(STALE).replace("}\n", ", :time 7}\n");

        assertThat(words(check(timedOut, "--ignore-missing-keys").out()))
                .contains("recorded as :fail with :timeout", "the field :snapshot", "ignores --ignore-missing-keys");
        assertThat(check(tied, "--consistency", "strict-serializable").out()).contains("A tie may have decided");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0 write 1 > ok 1                                        | 1 | checked without --consistency
            0 txn [[:r 1 nil] [:cas 1 2]] > info nil                | 1 | must be [:r key value]
            0 txn [[:r 1 nil] [:w 1]] > info nil                    | 1 | not [:w 1]
            0 txn [[:w 1 nil]] > info nil                           | 1 | a write must have a value
            0 txn [[:r 1 nil]] > ok [[:r 1 [1x]]]                   | 2 | 1x is not a valid value
            0 txn [[:r 1 nil]] > ok nil                             | 2 | must be a list such as
            0 txn [[:w 1 1] [:w 2 1]] > ok [[:w 1 1]]               | 2 | it has 1 operation, not 2
            0 txn [[:w 1 1]] > ok [[:w 1 2]]                        | 2 | operation 1 differs
            0 txn [[:append 1 1] [:w 1 2]] > info nil               | 1 | must not be written with :w
            0 txn [[:append 1 1] [:r 1 nil]] > ok [[:append 1 1] [:r 1 #{1}]] | 2 | all elements in order
            """)
    void badInputIsRefusedWithItsLine(String history, int line, String advice) {
        Done done = check(history, "--consistency", "serializable");

        assertThat(words(done.err())).contains("line " + line + ", ", advice);
        assertThat(done.status()).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --consistency repeatable-read                   | use snapshot-isolation for PostgreSQL's
            --consistency causal                            | must be one of read-uncommitted, read-committed
            --consistency si --model multi-register         | give only one of them
            --consistency si --failed-cas ignored           | --failed-cas is for registers
            --consistency si --ignore-missing-keys          | --ignore-missing-keys is for registers
            --consistency si --initial 0                    | appends to a list
            --model list-append                             | such as --consistency serializable
            --model rw-register                             | such as --consistency serializable
            --model kv                                      | --consistency LEVEL instead of --model
            """)
    void optionsThatDoNotApplyAreRefused(String options, String advice) {
        Done done = check(SKEW, (Object[]) options.split(" ", -1));

        assertThat(words(done.err())).contains(advice);
        assertThat(done.status()).isEqualTo(2);
    }

    @Test
    void jsonAndJunitHaveTheVerdict() throws IOException {
        Path xml = folder.resolve("results.xml");

        JsonNode json = check(SKEW, "--consistency", "serializable", "--json", "--junit", xml)
                .json();

        assertThat(json.get("verdict").asString()).isEqualTo("contradicted");
        assertThat(json.get("strongest").asString()).isEqualTo("snapshot-isolation");
        assertThat(json.at("/anomalies/0/transactions").findValues("line"))
                .map(JsonNode::asInt)
                .containsExactlyInAnyOrder(3, 4);
        assertThat(json.at("/anomalies/0/edges/0/kind").asString()).isEqualTo("read-write");
        assertThat(Files.readString(xml)).contains("<failure", "is serializable", "Write skew");
    }

    @Test
    void aSearchThatRunsOutOfTimeHasNoVerdict() throws IOException, HistoryFormatException {
        RecordedTransactions read = EdnHistory.transactions(new StringReader("""
                {:start 1, :end 9, :value [[:w :x 1]]}
                {:start 1, :end 9, :value [[:w :x 2]]}
                {:start 1, :end 9, :value [[:r :x 1]]}
                {:start 1, :end 9, :value [[:r :x 2]]}
                """));

        TransactionDecision late = TransactionDecision.of(
                new HistoryFile("h", new HistoryContent.OfTransactions(read), List.of()),
                read,
                ModelChoice.of(null, List.of(), null, null),
                Deadline.in(Duration.ofSeconds(-1)));

        assertThat(late.verdict().status()).isEqualTo(Verdict.Status.UNDECIDED);
        assertThat(late.verdict().detail()).contains("time");
    }

    @Test
    void noLevelIsNamedWithoutEvidence() {
        JsonNode json = check("0 txn [[:append 1 1]] > fail nil", "--json").json();

        assertThat(json.hasNonNull("strongest")).isFalse();
        assertThat(words(check(SKEW + Checking.sequence("2 txn [[:w 1 1] [:w 1 1]] > ok [[:w 1 1] [:w 1 1]]"))
                        .out()))
                .contains("not serializable; no weaker level was checked");
    }

    @ParameterizedTest
    @ValueSource(strings = {SKEW, "0 write 1 > ok 1; 0 read nil > ok 2"})
    void aPageGetsItsFolderAndNeverHidesTheVerdict(String history) {
        Path page = folder.resolve("new/folder/a.html");

        assertThat(check(history, "--html", page).status()).isEqualTo(1);
        assertThat(page).exists();
        Done blocked = check(history, "--html", page.resolve("b.html"));
        assertThat(blocked.status()).isEqualTo(1);
        assertThat(blocked.out()).contains("not ").doesNotContain("b.html");
        assertThat(blocked.err()).contains("cannot write", "b.html").doesNotContain(".part");
    }

    @Test
    void thePageCitesOnlyLevelsOfItsTable() throws IOException {
        Path page = folder.resolve("why.html");

        check("0 txn [[:append 1 1]] > ok [[:append 1 1]]; 1 txn [[:r 1 nil]] > ok [[:r 1 []]]", "--html", page);

        assertThat(Files.readString(page))
                .contains("This contradicts strict-serializable.")
                .doesNotContain("strong-snapshot");
    }

    @Test
    void aValueThatWasNeverWrittenGetsAHint() {
        String zeros =
                "0 txn [[:r 1 nil] [:w 1 5]] > ok [[:r 1 0] [:w 1 5]]; 1 txn [[:r 1 nil] [:w 1 6]] > ok [[:r 1 0] [:w 1 6]]";

        assertThat(words(check(zeros).out())).contains("add --initial 0.");
        assertThat(words(check(zeros, "--initial", "0").out()))
                .contains("read key 1 = 0")
                .doesNotContain("nil");
        for (String read : List.of(":x 1.0", ":x \"1\"", "\"x\" 1")) {
            String history = "0 txn [[:w :x 1]] > ok [[:w :x 1]]; 1 txn [[:r R]] > ok [[:r R]]".replace("R", read);
            assertThat(words(check(history, "--consistency", "si").out()))
                    .contains("another type")
                    .doesNotContain("--initial");
        }
    }

    @Test
    void jsonMayHaveKeywordsAndIsQuotedAsJson() {
        String history = """
                {":process": 0, "type": ":invoke", "f": ":txn", "value": [[":append", "x", 1], [":r", "x", null]]}
                {":process": 0, "type": ":ok", "f": ":txn", "value": [[":append", "x", 1], [":r", "x", [1]]]}
                """;

        assertThat(check(history).status()).isZero();
        assertThat(words(check(history.replace(":r", "red")).err()))
                .contains("[\"r\", key, value]", "not [\"red\", \"x\", null]");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            "txn", "value": [["r", 1, null], ["x", 1, 2]] | must be ["r", key, value]
            "write"                                       | a write must have a "value"
            "cas", "value": 1                             | a cas must have a "value" [expected, new]
            """)
    void errorsAboutJsonAreInJson(String rest, String error) {
        Done done = check("{\"process\": 0, \"type\": \"invoke\", \"f\": " + rest + "}");

        assertThat(words(done.err())).contains(error);
    }

    @Test
    void notesAndAnomaliesOfJsonAreInJson() {
        Done done = check("""
                {"start": 1, "end": 2, "status": "fail", "value": [["w", 1, 1]], "snapshot": 7}
                {"start": 3, "end": 4, "status": "ok", "value": [["r", 1, 1], ["r", 2, null]]}
                """);

        assertThat(words(done.out())).contains("read key 2 = null", "recorded as \"fail\"", "must be in \"time\"");
    }

    @Test
    void eventsWithoutAProcessArePairedIfThatIsUnambiguous() {
        String unnamed = SKEW.replaceAll(":process \\d, ", "");

        assertThat(words(check(unnamed).out()))
                .contains("Write skew", "sessions are unknown")
                .doesNotContain("(process");
        assertThat(check(unnamed, "--consistency", "strong-session-si").status())
                .isEqualTo(3);
        assertThat(words(check(unnamed.replace(":y", ":x")).err())).contains("fits those of line 1 and line 2");
    }

    @Test
    void theTextOfUsersStaysText() throws IOException {
        Path page = folder.resolve("why.html");

        Done done = check(SKEW.replace(":x", "\"<b>\\u001b\\u202e\""), "--html", page);

        assertThat(done.out()).doesNotContain("\u001b", "\u202e");
        assertThat(Files.readString(page)).contains("<svg", "&lt;b&gt;").doesNotContain("<b>\\", "<script");
    }
}
