package dev.drydock.cli.maelstrom;

import static dev.drydock.cli.Done.drydock;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.cli.Done;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** What becomes of Maelstrom's options; no program is started. */
final class MaelstromOptionsTest {
    @TempDir
    private Path folder;

    @Command
    private static final class Typed {
        @Mixin
        TestOptions test;

        List<String> sentences;

        static Typed of(String line) {
            Typed typed = new Typed();
            CommandLine.ParseResult result = new CommandLine(typed)
                    .addMixin("idle", new IdleOptions())
                    .setCaseInsensitiveEnumValuesAllowed(true)
                    .parseArgs(("--bin node " + line).split(" ", -1));
            typed.test.check();
            typed.sentences = IdleOptions.sentences(result, typed.test);
            return typed;
        }

        String scenario() {
            return TestScenario.of(test, List.of("./a node", "#1", "true"), Path.of("."));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "-w echo --node-count 1 --time-limit 10",
                "-w echo --nodes n1 --time-limit 10",
                "-w unique-ids --time-limit 30 --rate 1000 --node-count 3 --availability total --nemesis partition",
                "-w broadcast --node-count 25 --time-limit 20 --rate 100 --latency 100",
                "-w broadcast --time-limit 5 --topology tree4 --latency 100 --latency-dist exponential",
                "-w g-counter --node-count 3 --rate 100 --time-limit 20 --nemesis partition",
                "-w pn-counter --latency 10 --latency-dist uniform --availability 0.95 --rate 0.3",
                "-w g-set --nemesis kill,pause,partition --nemesis-interval 0.5",
                "-w kafka --node-count 2 --concurrency 2n --time-limit 20 --rate 1000",
                "-w txn-rw-register --node-count 2 --concurrency 2n --time-limit 20 --rate 1000"
                        + " --consistency-models read-committed --availability total --nemesis partition",
                "-w lin-kv --node-count 3 --rate 0",
                "--node-count 3 --concurrency 10n --nemesis partition --nemesis-interval 3 --test-count 5",
                "--latency 2000 --key-count 1"
            })
    void commandsOfHandoutsBecomeScenariosWithoutWarnings(String line) throws IOException {
        Typed typed = Typed.of(line);
        Done done = drydock("validate", Files.writeString(folder.resolve("test.yaml"), typed.scenario()));

        assertThat(done.status()).as(done.err()).isZero();
        assertThat(done.out() + done.err()).doesNotContainIgnoringCase("warning");
        assertThat(typed.sentences).isEmpty();
    }

    @Test
    void theDefaultsAreMaelstroms() {
        assertThat(Typed.of("-w broadcast").scenario())
                .contains("duration: 60s", "count: 5", "firstId: n1", "topology: grid", "timeout: 5s")
                .contains("clients: 5, rate: 5/s")
                .doesNotContain("faults", "successShare");
        assertThat(Typed.of("--node-count 3 --concurrency 4n --rate 30 --latency 200 --availability total")
                        .scenario())
                .contains("kind: lin-kv", "firstId: n0", "latency: 200ms", "timeout: 2s", "successShare >= 100%")
                .contains("clients: 12, rate: 30/s");
    }

    @Test
    void theOptionsOfTransactionsBecomeKeys() {
        assertThat(Typed.of("-w txn-list-append").scenario())
                .contains("activeKeys: 10", "writesPerKey: 16", "transactionLength: 4", "strict-serializable");
        assertThat(Typed.of("-w txn-list-append --key-count 2 --max-writes-per-key 3 --max-txn-length 5"
                                + " --consistency-models serializable,read-committed")
                        .scenario())
                .contains("activeKeys: 2", "writesPerKey: 3", "transactionLength: 5", "consistency: serializable");
    }

    @Test
    void aLongDashIsNamed() {
        assertThat(Typed.of("-w txn-rw-register \u2013-nemesis partition").sentences)
                .singleElement()
                .asString()
                .endsWith("Type --nemesis instead.");
    }

    @Test
    void realTimeIsAnOption() {
        assertThat(Typed.of("--real-time").scenario()).contains("time: real");
        assertThat(Typed.of("--real-time --run-once").sentences).hasSize(1);
    }

    @Test
    void errorsFitTheTerminal() {
        Done done = Done.inTerminal(80, 24, "maelstrom", "test", "-w", "kafak", "--bin", "x");

        assertThat((done.out() + done.err()).replaceAll("\u001b\\[[0-9;]*m", "").lines())
                .hasSizeGreaterThan(1)
                .allMatch(line -> line.length() <= 80);
    }

    @Test
    void optionsWithoutEffectAreNamed() {
        assertThat(Typed.of("-w echo --topology line --max-writes-per-key 3 --nemesis partition --nodes a").sentences)
                .containsExactly(
                        "--max-writes-per-key has no effect: it is for transactions and kafka.",
                        "--topology has no effect: only broadcast has one.",
                        "--nemesis has no effect: a single node cannot be partitioned.",
                        "--nodes gives only their number: the program gets n1.");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            test -w kafka --max-writes-per-key 0 --bin x | --max-writes-per-key must be at least 1
            test -w txn-rw-register --consistency-models causal --bin x | --consistency-models must be
            test -w txn-list-append --consistency-models serializable,strong-snapshot-isolation --bin x | run a test for each
            test -w brodcast --bin x         | did you mean 'broadcast'
            test -w echo                     | --bin is required
            test -w echo --bin echo          | there is no file
            test --bin src                   | src is a folder
            test --bin x --concurrency 2m    | --concurrency must be
            test --bin x --availability 99   | --availability must be total or a number from 0 to 1
            test --bin x --nemesis clock     | --nemesis must be partition, kill or pause
            test --bin x --rate fast         | --rate must be a number
            test --bin x --time-limt 3       | did you mean '--time-limit'
            tset                             | did you mean 'test'
            serve --port 8080                | runs/latest/report.html
            """)
    void mistakesEndWithMaelstromsStatus(String line, String message) {
        Done done = drydock((Object[]) ("maelstrom " + line).split(" ", -1));

        assertThat(done.status()).isEqualTo(254);
        assertThat(done.err()).contains(message);
    }

    @Test
    void anEditedScenarioIsNotOverwritten() throws IOException {
        Path first = ScenarioFile.save(folder, "echo", "a");
        assertThat(ScenarioFile.save(folder, "echo", "a")).isEqualTo(first);
        Files.writeString(first, "edited");

        assertThat(ScenarioFile.save(folder, "echo", "a")).hasContent("a");
        assertThat(first).hasContent("edited");
    }
}
