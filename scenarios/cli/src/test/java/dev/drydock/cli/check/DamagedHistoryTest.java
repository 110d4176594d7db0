package dev.drydock.cli.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.protocol.InputException;
import dev.drydock.record.IsolationLevel;
import dev.drydock.record.edn.HistoryFormatException;
import dev.drydock.report.json.JsonTree;
import dev.drydock.report.text.TextStyle;
import java.io.IOException;
import java.io.StringReader;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Whatever is wrong with a history, the answer is a verdict or a refusal, never an internal error. */
class DamagedHistoryTest {
    private static final List<String> WORDS = List.of(
            "nil",
            "null",
            "true",
            "false",
            "0",
            "-1",
            "1.5",
            "1e99",
            "9223372036854775807",
            "8999999999999999999",
            "\"\"",
            "[]",
            "{}",
            "#{}",
            "[1 nil]",
            "[nil nil]",
            "{\"ok\": false}",
            ":x",
            ":info",
            ":fail",
            ":ok",
            ":invoke",
            ":delete",
            "\"2024-02-30T00:00:00Z\"",
            "\"12:00:00+99\"",
            "\"Return\"",
            "\"status\"",
            "\"Output\"",
            "\"Input\"",
            ":index",
            ":time",
            ":key",
            ":start",
            ":result",
            "1x",
            "");

    @ParameterizedTest
    @Tag("simulation")
    @CsvSource(
            delimiter = '|',
            value = {
                "cas-register | write | 1 | cas | [1 2] | true",
                "kv | put | [:k 1] | get | [:k nil] | [:k 1]",
                "mutex | acquire | nil | release | nil | nil",
                "queue | enqueue | 1 | drain | nil | [1]",
                "set | add | 1 | read | nil | #{1}",
                "counter | add | 1 | add-and-get | 2 | 3",
                "multi-register | txn | [[:w :x 1]] | txn | [[:r :x nil]] | [[:r :x 1]]"
            })
    void endsWithAVerdictOrARefusal(
            String model, String first, String value, String second, String input, String output) {
        String events = Checking.sequence("0 " + first + " " + value + " > ok " + value + "; 1 " + second + " " + input
                        + " > ok " + output)
                .replace("}\n", ", :time 7}\n");
        String whole = "{\"ClientId\": 0, \"Input\": {\"op\": \"" + first + "\", \"value\": " + value
                + "}, \"Call\": 1, \"Return\": 2}\n{\"ClientId\": 1, \"Input\": {\"op\": \"" + second
                + "\", \"value\": "
                + input + "}, \"Call\": 2, \"Output\": {\"value\": " + output + "}, \"Return\": 4}\n";
        SplittableRandom random = new SplittableRandom(1);
        int verdicts = 0;
        for (int i = 0; i < Integer.getInteger("drydock.tries", 400); i++) {
            String text = damaged(i % 2 == 0 ? events : whole, random);
            try {
                Checked history =
                        (Checked) ModelChoice.of(model, List.of(), null, null).read("h", new StringReader(text));
                Deadline deadline = Deadline.in(Duration.ofMinutes(5));
                Decision decision = Decision.of(new HistoryFile("h", history, List.of()), deadline);
                Optional<Explained> why = decision.explain(deadline);
                assertThat(new CheckText(decision, 80, true).verdict() + JsonTree.text(CheckJson.of(decision, why)))
                        .contains("h");
                why.ifPresent(new CheckText(decision, 80, true)::explanation);
                verdicts++;
            } catch (HistoryFormatException | InputException refused) {
                assertThat(refused).hasMessageContaining("line ");
            } catch (IOException | RuntimeException e) {
                throw new AssertionError(text, e);
            }
        }
        assertThat(verdicts).isGreaterThan(20);
    }

    @ParameterizedTest
    @Tag("simulation")
    @ValueSource(strings = {"[[:r :x [1]] [:append :x 2] [:append :y 1]]", "[[:r :x 1] [:w :x 2] [:w :y 1]]"})
    void transactionsEndWithAVerdictOrARefusal(String value) {
        String first = value.replace("[1]", "nil")
                .replace(":x 1", ":x nil")
                .replace('2', '1')
                .replace(":y", ":z");
        String events = Checking.sequence("0 txn " + first + " > ok " + first + "; 1 txn " + value + " > ok " + value)
                .replace("}\n", ", :time 7}\n");
        String whole = "{:process 0, :start 1, :end 3, :status :ok, :value " + first + "}\n{:start 2, :end 4, :input "
                + value + ", :output " + value + "}\n";
        SplittableRandom random = new SplittableRandom(1);
        int verdicts = 0;
        for (int i = 0; i < Integer.getInteger("drydock.tries", 600); i++) {
            String text = damaged(i % 2 == 0 ? events : whole, random);
            ModelChoice any = ModelChoice.of(null, List.of(), null, null);
            ModelChoice choice = i % 3 == 0 ? any : any.at(IsolationLevel.STRONG_SESSION_SERIALIZABLE);
            try {
                if (choice.read("h", new StringReader(text)) instanceof HistoryContent.OfTransactions found) {
                    TransactionDecision decision = TransactionDecision.of(
                            new HistoryFile("h", found, List.of()),
                            found.transactions(),
                            choice,
                            Deadline.in(Duration.ofMinutes(5)));
                    assertThat(List.of(
                                    new TransactionText(decision, TextStyle.PLAIN, true).text(""),
                                    JsonTree.text(TransactionJson.of(decision)),
                                    decision.page().render()))
                            .allMatch(output -> output.contains("read-committed"));
                    verdicts++;
                }
            } catch (HistoryFormatException refused) {
                assertThat(refused).hasMessageStartingWith("line ");
            } catch (IOException | RuntimeException e) {
                throw new AssertionError(text, e);
            }
        }
        assertThat(verdicts).isGreaterThan(20);
    }

    private static String damaged(String text, SplittableRandom random) {
        String damaged = text;
        for (int changes = random.nextInt(1, 3); changes > 0; changes--) {
            List<MatchResult> words = Pattern.compile("[^\\s,{}\\[\\]]*[^\\s,{}\\[\\]:]")
                    .matcher(damaged)
                    .results()
                    .toList();
            MatchResult word = words.get(random.nextInt(words.size()));
            damaged = damaged.substring(0, word.start())
                    + WORDS.get(random.nextInt(WORDS.size()))
                    + damaged.substring(word.end());
        }
        return damaged;
    }
}
