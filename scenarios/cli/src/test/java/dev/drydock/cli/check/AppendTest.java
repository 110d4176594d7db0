package dev.drydock.cli.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.cli.Done;
import dev.drydock.cli.PrintedJson;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Histories with get, put and append, as kvModel in Porcupine's porcupine_test.go (commit 55508eb) defines them. */
class AppendTest {
    @TempDir
    Path folder;

    private Done check(String operations, Object... options) {
        return new Checking(folder).of(Checking.sequence(operations.replace('`', '"')), options);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "0 get nil > ok ``; 0 put `a` > ok `a`; 1 append `b` > ok `b`; 0 get nil > ok `ab`",
                "0 read nil > ok nil; 0 append `a` > info nil; 1 append `b` > fail nil; 1 read nil > ok `a`",
                "0 append [1 `a`] > ok [1 `a`]; 0 append [2 `b`] > ok [2 `b`]; 1 get [1 nil] > ok [1 `a`]",
                "0 append `a` > ok nil; 0 delete nil > ok nil; 0 Append 7 > ok 7; 1 get nil > ok `7`",
                "0 get-and-append `a` > ok ``; 1 get-and-append `b` > ok `a`"
            })
    void anAppendChoosesTheModel(String operations) {
        for (Done done :
                new Done[] {check(operations), check(operations, "--model=kv"), check(operations, "--model=string")}) {
            assertThat(done.status()).as(done.out() + done.err()).isZero();
            assertThat(done.out()).contains("model string").doesNotContain("ignores");
        }
    }

    @ParameterizedTest
    @Tag("simulation")
    @CsvSource(delimiter = '|', textBlock = """
            0 append `a` > ok nil; 0 append `b` > ok nil; 1 get nil > ok `b`    | Missed append: get -> `b` (process 1, line 6) missed append `a` (process 0, line 2), which had completed before it began.
            0 append `a` > ok nil; 0 append `b` > ok nil; 1 get nil > ok `ba`   | Out of order: get -> `ba` (process 1, line 6) saw append `a` (process 0, line 2) after append `b`
            0 put `` > ok nil; 0 append `a` > ok nil; 0 append `b` > ok nil; 1 get nil > ok `b` | Missed append:
            0 append `a` > ok nil; 1 get nil > ok `aa`                          | Duplicate: get -> `aa` (process 1, line 4) saw append `a` (process 0, line 2) twice.
            0 append `a` > ok nil; 0 put `b` > ok nil; 1 get nil > ok `a`       | Stale read: get -> `a` (process 1, line 6) missed put `b`
            0 append `a` > ok nil; 0 put `b` > ok nil; 1 get nil > ok `ab`      | Put did not replace:
            0 append `a` > fail nil; 1 get nil > ok `a`                         | Aborted read:
            1 get nil > ok `a`; 0 append `a` > ok nil                           | Seen too early:
            0 append `a` > ok nil; 1 get nil > ok `az`                          | saw `z` after `a`, but no append fits there.
            1 get nil > ok `z`; 0 append `a` > ok nil                           | With --initial `z`, the history would be linearizable.
            0 append `a` > info nil; 1 get nil > ok `a`; 1 get nil > ok ``      | which get -> `a` (process 1, line 4) had seen before it began.
            0 append `a` > info nil; 1 append `b` > info nil; 2 get nil > ok `ab`; 2 get nil > ok `ba` | Conflicting reads:
            0 append `a` > ok nil; 0 append `a` > ok nil; 1 get nil > ok `a`    | the string could only be `aa`
            """)
    void aWrongHistoryIsExplained(String operations, String sentence) {
        Path page = folder.resolve("why.html");

        Done done = check(operations, "--html", page);

        assertThat(done.status()).as(done.err()).isEqualTo(1);
        assertThat(done.out().replaceAll("\\s+", " ")).contains(sentence.replace('`', '"'));
        assertThat(page).content().contains("Not linearizable", "fits nowhere");
        PrintedJson.assertMatchesSchema("check", check(operations, "--json").out());
    }

    @Test
    void numbersForFunctionsNeedTheModel() {
        String history = """
            {"ClientId": 0, "Input": {"Op": 1, "Key": "k", "Value": "a"}, "Call": 1, "Output": {"Value": ""}, "Return": 2}
            {"ClientId": 1, "Input": {"Op": 2, "Key": "k", "Value": "b"}, "Call": 3, "Output": {"Value": ""}, "Return": 4}
            {"ClientId": 1, "Input": {"Op": 3, "Key": "k", "Value": "c"}, "Call": 5, "Output": {"Value": "ab"}, "Return": 6}
            {"ClientId": 0, "Input": {"Op": 0, "Key": "k", "Value": ""}, "Call": 7, "Output": {"Value": "abc"}, "Return": 8}
            """;
        Checking checking = new Checking(folder);

        assertThat(checking.of(history).err()).contains("use --model string");
        assertThat(checking.of(history, "--model=string").status()).isZero();
        assertThat(checking.of(history.replace("\"ab\"", "\"a\""), "--model=string")
                        .status())
                .isOne();
    }

    @Test
    void answersOfAppendsAreNamed() {
        assertThat(check("0 append `a` > ok 1; 0 get nil > ok `a`").out()).contains("ignores the answers of append");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0 txn [[:r 1 nil] [:append 1 2]] > ok [[:r 1 []] [:append 1 2]] | kv             | --consistency
            0 txn [[:r 1 nil] [:append 1 2]] > ok [[:r 1 []] [:append 1 2]] | multi-register | --consistency
            0 txn [[:append 1 2]] > ok [[:append 1 2]]                      | string         | --consistency
            0 append 1 > ok 1; 0 read nil > ok [1]                          | kv             | --consistency
            0 append `a` > ok nil; 0 cas [`a` `b`] > ok nil                 | kv             | but not cas
            0 append `a` > ok nil                                           | register       | this needs --model string
            """)
    void otherAppendsGetNoVerdict(String operations, String model, String reason) {
        Done done = check(operations, "--model", model);

        assertThat(done.status()).isEqualTo(2);
        assertThat(done.err()).contains(reason);
    }
}
