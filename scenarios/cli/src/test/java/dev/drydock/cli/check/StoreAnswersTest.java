package dev.drydock.cli.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.cli.Done;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a store answered counts, whether a client recorded it as an error or as a value. */
class StoreAnswersTest {
    private static final String MISSING = ", :error [:key-does-not-exist nil]";
    private static final String WRITE = "0 write 3 > ok 3; ";

    @TempDir
    Path folder;

    private Done check(String operations, Object... options) {
        return new Checking(folder).of(Checking.sequence(operations.replace(" MISSING", MISSING)), options);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"read nil > fail nil", "cas [1 2] > fail [1 2]", "cas [1 2] > ok [1 2]", "delete nil > fail nil"
            })
    void aKeyThatIsMissingAfterAWriteIsALostWrite(String operation) {
        String history = WRITE + "1 " + operation + " MISSING";
        Path page = folder.resolve("why.html");

        Done done = check(history, "--html", page);

        String sentence = "process 1 found no key (line 4), but write 3 (process 0, line 2) had completed before";
        assertThat(done.status()).isEqualTo(1);
        assertThat(done.out()).contains("Missed write: " + sentence);
        assertThat(page).content().contains(sentence, "key-does-not-exist");
        assertThat(check(history, "--ignore-missing-keys").status()).isZero();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "1 read nil > fail nil MISSING; 0 write 3 > ok 3 | --initial=nil | 0",
                "1 read nil > fail nil MISSING; 0 write 3 > ok 3 | --initial=0 | 0",
                "1 cas [0 1] > fail [0 1] MISSING; 0 write 3 > ok 3 | --initial=0 --failed-cas=observed | 0",
                "0 write 0 > ok 0; 1 read nil > fail nil MISSING | --initial=0 | 1",
                "0 write 3 > ok 3; 0 delete nil > ok nil; 1 read nil > fail nil MISSING | --initial=0 | 0",
                "0 write 3 > ok 3; 1 read nil > info nil MISSING | --initial=nil | 0",
                "0 write 3 > ok 3; 1 write 4 > fail 4 MISSING | --initial=nil | 0",
                "0 write 3 > ok 3; 1 cas [3 4] > fail [3 4] MISSING | --failed-cas=ignored | 0",
                "0 write 3 > info 3; 1 read nil > fail nil MISSING | --initial=nil | 3",
                "0 add 1 > ok 1; 1 read nil > fail nil MISSING | --model=counter | 1",
                "1 read nil > fail nil MISSING; 0 add 1 > ok 1 | --model=counter | 0",
                "1 read nil > fail nil MISSING; 0 add 1 > ok 1 | --model=counter --initial=5 | 0",
                "0 add 1 > ok 1; 1 read nil > fail nil MISSING | --model=set | 1",
                "0 add 1 > ok 1; 1 read nil > fail nil MISSING | --model=set --ignore-missing-keys | 0",
                "0 add 1 > ok 1; 1 contains 2 > fail 2 MISSING | --model=set | 0",
                "0 write {:x 1} > ok {:x 1}; 1 read {:x nil} > fail nil MISSING | --model=multi-register | 1",
                "0 write {:x 1} > ok {:x 1}; 1 txn [[:r :x nil]] > fail nil MISSING | --model=multi-register | 1",
                "0 write {:x 1} > ok {:x 1}; 1 read {:x nil :y nil} > fail nil MISSING | --model=multi-register | 0",
                "0 enqueue 1 > ok 1; 1 dequeue nil > fail nil MISSING | --model=queue | 0"
            })
    void aMissingKeyIsAViolationOnlyIfItMustExist(String history, String options, int status) {
        assertThat(check(history, (Object[]) options.split(" ", -1)).status()).isEqualTo(status);
    }

    @Test
    void aMissingKeyThatIsNotCheckedIsNamed() {
        assertThat(List.of(
                        check(WRITE + "1 read nil > info nil MISSING"),
                        check("1 read nil > fail nil MISSING; 0 write 3 > ok 3", "--initial=0"),
                        check("0 enqueue 1 > ok 1; 1 dequeue nil > fail nil MISSING", "--model=queue")))
                .allSatisfy(done -> assertThat(done.out()).contains("This ignores that a key did not exist"));
    }

    @Test
    void aFailedPreconditionSawAnotherValueButABareFailureMayNotHave() {
        String refused = WRITE + "1 cas [3 4] > fail [3 4]";
        String reason = ", :error [:precondition-failed \"was 2\"]";

        assertThat(check(refused + reason).out())
                .contains("not linearizable", "failed, although the value was 3 the whole time after write 3");
        assertThat(check(refused + reason, "--failed-cas=ignored").status()).isZero();
        assertThat(check(refused + "; 1 cas [2 4] > fail [2 4]" + reason).out())
                .contains(": linearizable (3 operations on 1 object", CheckText.OTHER_READING);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "cas | \"error\": {\"code\": 20}, \"end\": 4 | 1",
                "cas | \"error\": \"precondition-failed\", \"end\": 4 | 1",
                "cas | \"error\": \"precondition-failed\" | 0",
                "cas | \"error\": {\"code\": 13}, \"end\": 4 | 0",
                "read | \"output\": {\"type\": \"error\", \"code\": 20}, \"end\": 4 | 1",
                "read | \"output\": {\"type\": \"error\", \"code\": 11}, \"end\": 4 | 0",
                "read | \"status\": \"fail\", \"error\": 20, \"end\": 4 | 1",
                "read | \"status\": \"fail\", \"code\": 20, \"end\": 4 | 1",
                "read | \"status\": \"fail\", \"code\": 11, \"error\": \"no such key\", \"end\": 4 | 0",
                "read | \"error\": \"node-not-found\", \"end\": 4 | 0"
            })
    void recordsOfWholeOperationsHaveTheSameErrors(String function, String rest, int status) {
        String history = """
            {"client": 0, "op": "write", "key": "x", "value": 3, "start": 1, "end": 2}
            {"client": 1, "op": "%s", "key": "x", "value": %s, "start": 3, %s}
            """.formatted(function, function.equals("cas") ? "[3, 4]" : "null", rest);

        assertThat(new Checking(folder).of(history).status()).isEqualTo(status);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "[3 5 true] | [3 8 false]",
                "[[3 5] :ok] | [[3 8] :fail]",
                "{:swapped? true} | {:from 3, :to 8, :swapped? false}",
                "{:type \"cas_ok\"} | {:type \"error\", :code 22}",
                "{:ok true, :applied true} | {:ok true, :applied false}",
                "[3 5], :result :ok | [3 8], :result :fail",
                "[3 5], :result {:ok true, :value 0} | [3 8], :result {:applied false, :ok true}",
                "[3 5], :cas-ok? true | [3 8], :cas-ok? false",
                ":swapped | :precondition-failed",
                "[3 5], :applied true | [3 8], :applied false"
            })
    void theAnswerToACompareAndSetIsReadAsMeant(String yes, String no) {
        String history = WRITE + "1 cas [3 5] > ok " + yes + "; 0 cas [3 8] > ok " + no + "; 1 read nil > ok ";

        assertThat(check(history + 5).out()).contains(": linearizable").doesNotContain("ignores");
        assertThat(check(history + 8).out()).contains("Aborted read");
        assertThat(check(history + 3).status()).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"[:k [1 8 false]]", "[:k [1 8] false]", "[:k 1 8 false]", "{:key :k, :value [1 8], :ok false}"})
    void theAnswerMayFollowAKey(String no) {
        assertThat(check("0 write [:k 3] > ok [:k 3]; 0 cas [:k [1 8]] > ok " + no + "; 1 read [:k nil] > ok [:k 3]")
                        .out())
                .contains(": linearizable");
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "3", "[1 8 3]", "{:revision 20}", ":nope"})
    void anAnswerThatIsNotUnderstoodCausesNoAlarm(String answer) {
        String history = WRITE + "0 cas [1 8] > ok " + answer + "; 1 read nil > ok ";

        Done done = check(history + 3, "--html", folder.resolve("why.html"));

        assertThat(done.status()).isEqualTo(3);
        assertThat(done.out()).contains("undecided", "were not understood", "This ignores the answer " + answer);
        assertThat(check(history + 9, "--html", folder.resolve("why.html")).out())
                .contains("not linearizable", "nothing had written 9");
    }

    @Test
    void theAnswerFitsATerminal() throws IOException {
        Path run = Files.createDirectories(folder.resolve("a-run-with-a-long-name"));
        Files.writeString(run.resolve("history.edn"), Checking.sequence(WRITE + "1 read nil > fail nil" + MISSING));
        HistoryFile file = HistoryFile.open(folder.toString(), ModelChoice.of(null, List.of(), null, null));
        HistoryFile named = new HistoryFile("runs/a-run-with-a-long-name/history.edn", file.history(), file.notes());

        String text = new CheckText(Decision.of(named, Deadline.in(Duration.ofHours(1))), 80, true).verdict();

        assertThat(text.lines()).hasSize(3).allMatch(line -> line.length() <= 80);
    }
}
