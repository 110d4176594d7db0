package dev.drydock.cli.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.cli.Drydock;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class CheckCommandTest {
    private static final String RIGHT = """
        {:process 0, :type :invoke, :f :write, :value 1}
        {:process 0, :type :ok, :f :write, :value 1}
        {:process 1, :type :invoke, :f :read, :value nil}
        {:process 1, :type :ok, :f :read, :value 1}
        """;
    private static final String STALE = RIGHT + """
        {:process 0, :type :invoke, :f :write, :value 2}
        {:process 0, :type :ok, :f :write, :value 2}
        {:process 2, :type :invoke, :f :write, :value 3}
        {:process 1, :type :invoke, :f :read, :value nil}
        {:process 1, :type :ok, :f :read, :value 1}
        """;
    private static final String FAILED_CAS = RIGHT + """
        {:process 0, :type :invoke, :f :cas, :value [1 2]}
        {:process 0, :type :fail, :f :cas, :value [1 2]}
        """;

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @TempDir
    private Path folder;

    @Test
    void linearizableHistoryIsStatus0() throws IOException {
        assertThat(check(RIGHT, "--model", "register")).isZero();
        assertThat(out.toString()).contains("history.edn: linearizable (2 operations on 1 object, model register)");
    }

    @Test
    void wrongHistoryIsStatus1AndShown() throws IOException {
        assertThat(check(STALE)).isEqualTo(1);
        assertThat(out.toString()).endsWith("""
            history.edn: not linearizable (5 operations, model cas-register)

            Stale read: process 1 read 1 (line 9), but write 2 (process 0, line 6) had replaced it before the read began.
            If write 2 had been :info, the history would be linearizable.

              line  process  operation  time ->
                 2        0  write 1    |---|
                 6        0  write 2            |---|
            >    9        1  read -> 1                  |---|

            All operations: drydock check %s --html why.html
            """.formatted(folder.resolve("history.edn")));
    }

    @Test
    void failedWriteThatWasReadIsShown() throws IOException {
        assertThat(check("""
            {:process 1, :type :invoke, :f :write, :value 638}
            {:process 1, :type :fail, :f :write, :value 638, :error :timeout}
            {:process 2, :type :invoke, :f :read, :value nil}
            {:process 2, :type :ok, :f :read, :value 638}
            """)).isEqualTo(1);
        assertThat(out.toString())
                .contains("Aborted read: process 2 read 638 (line 4), but write 638 (process 1, line 2) is recorded as"
                        + " :fail (:timeout).")
                .contains("record it as :info; then the history would be linearizable.")
                .contains("     2        1  write 638, failed  |---|\n");
    }

    @Test
    void valuesOfOtherTypesGetAWord() throws IOException {
        String read = """
            {:process 0, :type :invoke, :f :read, :value nil}
            {:process 0, :type :ok, :f :read, :value 42.0}
            """;
        check(read, "--initial", "42");
        assertThat(out.toString()).contains("the value before the first write has a different type");
    }

    @Test
    void longValuesAndControlCharactersKeepTheChartInOrder() throws IOException {
        String one = "\"" + "x ".repeat(300) + "1\u009b31m\"";
        check(RIGHT.replace(":value 1}", ":value " + one + "}") + """
            {:process 0, :type :invoke, :f :write, :value 2}
            {:process 0, :type :ok, :f :write, :value 2}
            {:process 1, :type :invoke, :f :read, :value nil}
            {:process 1, :type :ok, :f :read, :value 1}
            """.replace(":value 1}", ":value " + one + "}"));
        List<String> chart = out.toString()
                .lines()
                .dropWhile(line -> !line.startsWith("  line"))
                .takeWhile(line -> !line.isEmpty())
                .toList();
        assertThat(chart).hasSize(4).allMatch(line -> line.length() <= 100);
        assertThat(chart.stream().skip(1).map(line -> line.indexOf('|') - line.indexOf("x ")))
                .hasSize(3);
        assertThat(out.toString()).doesNotContain("\u009b");
    }

    @Test
    void failedCasHasTwoReadings() throws IOException {
        assertThat(check(FAILED_CAS, "--failed-cas", "observed")).isEqualTo(1);
        assertThat(out.toString())
                .contains("Unexplained failure: cas 1 -> 2 (process 0, line 6) failed, although the value was 1"
                        + " the whole time after write 1 (process 0, line 2).");
        out.getBuffer().setLength(0);
        assertThat(check(FAILED_CAS, "--failed-cas", "ignored")).isZero();
        assertThat(out.toString()).hasLineCount(1);
        assertThat(check(FAILED_CAS)).isZero();
        assertThat(out.toString())
                .contains("It would not be if a failed cas means that the object held another value (--failed-cas"
                        + " observed):")
                .contains("Unexplained failure: cas 1 -> 2");
    }

    @Test
    void initialValueCanBeGiven() throws IOException {
        String zero = """
            {:process 1, :type :invoke, :f :read, :value nil}
            {:process 1, :type :ok, :f :read, :value 0}
            """;
        assertThat(check(zero)).isEqualTo(1);
        assertThat(out.toString()).contains("If 0 was there before the first write, set it with --initial.");
        assertThat(check(zero, "--initial", "0")).isZero();
    }

    @Test
    void undecidedInTimeIsStatus3() throws IOException {
        assertThat(check(hard(), "--timeout", "20ms")).isEqualTo(3);
        assertThat(out.toString()).contains("undecided").contains("the time limit was reached");
    }

    @Test
    void answersInJson() throws IOException {
        check(STALE, "--json");
        JsonNode answer = JsonMapper.builder().build().readTree(out.toString());
        assertThat(answer.get("verdict").asString()).isEqualTo("not-linearizable");
        assertThat(answer.get("core")).hasSize(3);
        assertThat(answer.get("culprit").get("operation").asString()).isEqualTo("read -> 1");
        assertThat(answer.get("culprit").get("invokedLine").asInt()).isEqualTo(8);
        assertThat(answer.get("culprit").get("completedLine").asInt()).isEqualTo(9);
        JsonNode cause = answer.get("cause");
        assertThat(cause.get("kind").asString()).isEqualTo("stale-read");
        assertThat(cause.get("sentence").asString()).startsWith("process 1 read 1 (line 9), but write 2");
        assertThat(cause.get("operations")).hasSize(2);
        assertThat(answer.get("explanationFinished").asBoolean()).isTrue();
    }

    @Test
    void writesAPage() throws IOException {
        Path page = folder.resolve("why.html");
        assertThat(check(STALE, "--html", page.toString())).isEqualTo(1);
        assertThat(out.toString()).endsWith("\nAll operations: " + page + "\n");
        assertThat(page).content().contains("<h1>history.edn</h1>", "Stale read: process 1 read 1 (line 9)", "8–9");
        assertThat(check(RIGHT, "--html", page.toString())).isZero();
        assertThat(page).content().contains("<strong>Linearizable</strong>");
        assertThat(check(RIGHT, "--html", folder.resolve("history.edn").toString()))
                .isEqualTo(2);
        assertThat(err.toString()).contains("--html must name a file of its own");
    }

    @Test
    void badInputIsStatus2AndOneSentence() throws IOException {
        assertThat(check(RIGHT + "{:process 7")).isEqualTo(2);
        assertThat(err.toString()).contains("history.edn: line 5, column 1: what starts here is not closed");
        assertThat(run("no-such-file.edn")).isEqualTo(2);
        assertThat(err.toString()).contains("no-such-file.edn: no such file");
        assertThat(run(Files.createDirectory(folder.resolve("empty")).toString()))
                .isEqualTo(2);
        assertThat(err.toString()).contains("this folder must contain history.edn");
        assertThat(check(RIGHT, "--model", "stack")).isEqualTo(2);
        assertThat(err.toString()).contains("--model must be one of register, cas-register, kv, mutex, queue");
        assertThat(check(RIGHT, "--timeout", "5")).isEqualTo(2);
        assertThat(err.toString()).doesNotContain("\tat ");
    }

    @Test
    void helpHasExamplesAndSaysHowFailedCasAreRead() {
        String help = new CommandLine(new CheckCommand()).getUsageMessage();
        assertThat(help).contains("drydock check history.edn --initial 0", "--failed-cas", "Knossos", "undecided");
    }

    /**
     * Concurrent swaps between each two of seven values, which go through in very many orders, and three swaps in a circle
     * of values that nobody else writes, which never do.
     */
    private static String hard() {
        StringBuilder invocations = new StringBuilder(RIGHT);
        StringBuilder completions = new StringBuilder();
        for (int i = 0; i < 52; i++) {
            int from = i < 49 ? i / 7 : 7 + i % 3;
            int to = i < 49 ? i % 7 : 7 + (i + 1) % 3;
            if (from != to) {
                invocations.append("{:process %d, :type :invoke, :f :cas, :value [%d %d]}\n".formatted(i, from, to));
                completions.append("{:process %d, :type :ok, :f :cas, :value [%d %d]}\n".formatted(i, from, to));
            }
        }
        return invocations.append(completions).toString();
    }

    private int check(String history, String... options) throws IOException {
        Path file = folder.resolve("history.edn");
        Files.writeString(file, history);
        String[] arguments = new String[options.length + 1];
        arguments[0] = file.toString();
        System.arraycopy(options, 0, arguments, 1, options.length);
        return run(arguments);
    }

    private int run(String... arguments) {
        String[] command =
                Stream.concat(Stream.of("check"), Stream.of(arguments)).toArray(String[]::new);
        return Drydock.commandLine()
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true))
                .execute(command);
    }
}
