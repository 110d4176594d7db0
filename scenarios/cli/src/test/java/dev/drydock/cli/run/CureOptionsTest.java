package dev.drydock.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.cli.Done;
import dev.drydock.cli.Drydock;
import dev.drydock.cli.PrintedJson;
import dev.drydock.cli.watch.Saves;
import dev.drydock.live.service.HangGuard;
import dev.drydock.record.Cures;
import dev.drydock.record.Measure;
import dev.drydock.record.MeasureProvider;
import dev.drydock.record.MeasuredTrial;
import dev.drydock.record.files.RunFolder;
import dev.drydock.report.text.TextStyle;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalDouble;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Goal: a failed run ends with a command that passes, and the search for it costs none of the results. */
class CureOptionsTest {
    private static final String SCENARIO = """
            scenario: Impatient callers
            duration: 4s
            measure: { trials: 3 }
            services:
              api:
                traffic: { arrivals: { poisson: 50/s } }
                work: 3ms
                servers: { count: 2 }
                balancer: { policy: round-robin }
                caller: { timeout: 2ms }
            expect: [ errors < 5% ]
            """;

    @TempDir
    Path folder;

    private Path file;
    private Path out;
    private final StringWriter screen = new StringWriter();

    /** Acts once, in the first rerun after the run was saved. */
    public static final class Meddling implements MeasureProvider {
        static final AtomicReference<Runnable> ACTION = new AtomicReference<>();
        static volatile Path out;

        @Override
        public Measure measure() {
            return Measure.count("meddling", "Meddling", "Always 1.");
        }

        @Override
        public OptionalDouble value(MeasuredTrial trial) {
            if (Files.exists(out.resolve(RunFolder.RUN))) {
                ACTION.getAndSet(() -> {}).run();
            }
            return OptionalDouble.of(1);
        }
    }

    @BeforeEach
    void write() throws IOException {
        file = Files.writeString(folder.resolve("it's mine.yaml"), SCENARIO);
        out = folder.resolve("out");
    }

    private Object[] words(Object... more) {
        return Stream.concat(Stream.of("run", file, "--out", out, "--no-report"), Stream.of(more))
                .toArray();
    }

    private Cures stored() {
        return RunFolder.open(out).read().cures();
    }

    private Path meddling(Runnable action) throws IOException {
        Meddling.out = out;
        Meddling.ACTION.set(action);
        return PlugIns.folder(folder, Meddling.class);
    }

    private int run(PrintWriter err, Object... more) {
        return Drydock.commandLine()
                .setOut(new PrintWriter(screen))
                .setErr(err)
                .execute(Stream.of(words(more)).map(Object::toString).toArray(String[]::new));
    }

    @ParameterizedTest
    @Tag("simulation")
    @ValueSource(strings = {"services.api.servers={count: 3}", "sweep={services.api.work: [1ms, 3ms, 1s]}"})
    @DisabledOnOs(OS.WINDOWS)
    void theCommandOnOneScreenPassesWhenPastedIntoAShell(String own) throws IOException {
        Done done = Done.inTerminal(80, 24, words("--seed", 5, "--set", own));

        assertThat(done.status()).as(done.out()).isEqualTo(1);
        assertThat(new TextStyle(false, true, 80).rows(done.out()))
                .as(done.out())
                .isLessThan(24);
        assertThat(done.out()).containsSubsequence("Failed.", "With `caller.timeout: ", "  drydock run", "Record: ");
        String pasted = done.out()
                .substring(done.out().lastIndexOf("  drydock run"), done.out().indexOf("Record: "));
        Process shell = new ProcessBuilder("sh", "-c", "drydock() { printf '%s\\n' \"$@\"; }\n" + pasted).start();
        List<String> typed = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                .lines()
                .toList();
        assertThat(typed)
                .startsWith("run", file.toString(), "--seed", "5", "--set", own)
                .doesNotContain("--out");
        Done cured = Done.drydock(Stream.concat(typed.stream(), Stream.of("--no-report", "--out", out))
                .toArray());
        assertThat(cured.status()).as(cured.out() + cured.err()).isZero();
        assertThat(stored()).isNull();
    }

    @Test
    void aVariantThatPassedIsNamedInOneSentence() {
        Done done = Done.inTerminal(80, 24, words("--set", "sweep={services.api.caller.timeout: [2ms, 1s]}"));

        assertThat(done.out())
                .contains(
                        "Impatient callers",
                        "\nThe variant with `caller.timeout: 1s` passed. Extra load was not tested.\nRecord: ");
        assertThat(stored().reruns()).isZero();
    }

    @Test
    @Tag("simulation")
    void aGroupWithoutProgressGetsACureBesideItsCounterexample() throws IOException {
        Files.writeString(file, """
                scenario: Votes take longer than the election timeout
                duration: 5s
                measure: { trials: 1 }
                network: { latency: 400ms }
                nodes: { group: { protocol: raft, count: 3 }, raft: { electionTimeout: 300ms..400ms } }
                workload: { arrivals: { poisson: 2/s }, timeout: 10s }
                """);

        assertThat(Done.drydock(words()).err()).contains("Reducing the failure");
        assertThat(stored().cures().getFirst().set().getFirst()).startsWith("nodes.raft.electionTimeout=");
    }

    @Test
    void theSearchChangesNothingElse() throws IOException {
        Done plain = Done.drydock(words("--no-cure"));
        assertThat(stored()).isNull();
        Path first = out;
        out = folder.resolve("second");

        Done done = Done.drydock(words("--cure"));

        assertThat(done.status()).isEqualTo(plain.status()).isEqualTo(1);
        assertThat(done.out()).startsWith(plain.out().substring(0, plain.out().indexOf("Record: ")));
        assertThat(done.err()).contains("Trying cures: ");
        assertThat(stored().thorough()).isTrue();
        assertThat(out.toFile().list()).containsExactlyInAnyOrder(first.toFile().list());
        for (String name : List.of(RunFolder.MEASURES, RunFolder.TRIALS, RunFolder.STORED_TRIALS)) {
            assertThat(out.resolve(name)).hasSameBinaryContentAs(first.resolve(name));
        }
    }

    @Test
    @Tag("simulation")
    void jsonJunitAndLaterCommandsHaveTheCure() {
        Path tests = folder.resolve("tests.xml");
        Done done = Done.drydock(words("--json", "--junit", tests));

        PrintedJson.assertMatchesSchema("run", done.out());
        String setting = done.json().at("/cures/0/set/0").asString();
        assertThat(setting).startsWith("services.api.caller.timeout=");
        assertThat(tests).content().contains(setting);
        assertThat(Done.drydock("report", out).out()).contains(setting);
        assertThat(out.resolve(RunFolder.REPORT)).content().contains(setting);
        assertThat(Done.drydock("run", out, "--out", out, "--no-report").out()).contains(setting);
    }

    @ParameterizedTest
    @ValueSource(strings = {"--no-cure", "--trial=1", "--shard=1/2", "--find=errors<1%"})
    void optionsThatRuleOutASearchAreRefused(String option) {
        Done done = Done.drydock(words("--cure", option));

        assertThat(done.status()).isEqualTo(2);
        assertThat(done.err()).contains("--cure cannot be combined with " + option.split("=", 2)[0]);
    }

    @Test
    void aBugInTheSearchKeepsTheResults() {
        PrintWriter failing = new PrintWriter(screen) {
            @Override
            public void println(String line) {
                super.println(line);
                if (line.startsWith("Trying")) {
                    throw new IllegalStateException("planted");
                }
            }
        };

        int status = run(failing, "--cure");

        assertThat(status).isEqualTo(1);
        assertThat(screen.toString()).containsSubsequence("Failed.", "Trying", "cure failed", "planted", "Record: ");
        assertThat(stored()).isNull();
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void aSignalEndsOnlyTheSearch() throws IOException {
        Path plugin = meddling(() -> {
            try {
                new ProcessBuilder(
                                "sh",
                                "-c",
                                "kill -TERM " + ProcessHandle.current().pid())
                        .start();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            HangGuard.await(
                    "the signal to be handled",
                    () -> screen.toString().contains("Stopping the search")
                            && Thread.getAllStackTraces().keySet().stream()
                                    .noneMatch(thread -> thread.getName().startsWith("SIGTERM")));
        });

        assertThat(run(new PrintWriter(screen), "--plugin", plugin)).isEqualTo(1);
        assertThat(screen.toString()).containsSubsequence("Failed.", "was stopped", "--cure", "Record: ");
        assertThat(stored().end()).isEqualTo(Cures.End.STOPPED);
        assertThat(RunFolder.open(out).read().interrupted()).isFalse();
    }

    @Test
    @Tag("simulation")
    void aSaveEndsTheSearch() throws IOException {
        CompletableFuture<Void> begun = new CompletableFuture<>();
        CompletableFuture<Void> released = new CompletableFuture<>();
        Path plugin = meddling(() -> {
            begun.complete(null);
            released.join();
        });
        try (Saves saves = new Saves(file, words("--plugin", plugin))) {
            HangGuard.await("the search", begun::isDone);
            Saves.save(file, SCENARIO + "seed: 2");

            assertThat(saves.answer())
                    .containsSubsequence("Failed.", "changed", "Failed.", "With `caller.timeout")
                    .containsOnlyOnce("With `caller.timeout");
            assertThat(stored().cures()).isNotEmpty();
        } finally {
            released.complete(null);
        }
    }
}
