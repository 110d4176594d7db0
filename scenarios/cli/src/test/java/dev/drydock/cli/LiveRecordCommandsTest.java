package dev.drydock.cli;

import static dev.drydock.cli.Done.drydock;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.cli.terminal.Exit;
import dev.drydock.record.LiveRecord;
import dev.drydock.record.LiveRecord.Kind;
import dev.drydock.record.LiveRecord.Sampled;
import dev.drydock.record.LiveRecord.Usage;
import dev.drydock.record.files.LiveFiles;
import dev.drydock.record.files.PendingFolder;
import dev.drydock.record.files.RunFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code drydock compare-live}, {@code calibrate} and {@code report} of a record that a live run could have left. */
class LiveRecordCommandsTest {
    /** A machine without fonts says that it drew no figures. */
    private static final String NOTHING_BUT_FIGURES = "(drydock: no figures were drawn as PDF or PNG, .*\\n)?";

    private static final String SCENARIO = """
            scenario: A leader is killed
            duration: 12s
            network: { latency: 5ms..15ms }
            nodes:
              group: { protocol: raft, count: 3 }
              disk: { sync: 1ms }
            workload: { arrivals: { poisson: 100/s } }
            faults: [{ at: 5s, crash: leader, for: 3s }]
            measure: { warmup: 1s, trials: 6 }
            """;

    @TempDir
    private Path folder;

    private Path scenario;
    private Path live;

    @BeforeEach
    void makeRecord() throws IOException {
        scenario = folder.resolve("killed.yaml");
        live = folder.resolve("live");
        Files.writeString(scenario, SCENARIO);
        try (PendingFolder pending = PendingFolder.in(new RunFolder(live), warning -> {})) {
            writeRecord(pending.files().path());
            pending.commit(name -> false);
        }
    }

    private void writeRecord(Path to) {
        assertThat(drydock("run", scenario, "--seed", 2, "--out", to, "--quiet", "--no-report")
                        .status())
                .isZero();
        assertThat(drydock("run", scenario, "--out", to.resolve(LiveFiles.SIMULATED), "--quiet", "--no-report")
                        .status())
                .isZero();
        new LiveFiles(new RunFolder(to))
                .write(new LiveRecord(
                        "Docker 27",
                        List.of("pause: works"),
                        List.of(
                                new Sampled(Kind.DISK_SYNC, "n1", 900, List.of(2_000_000L, 3_000_000L, 9_000_000L)),
                                new Sampled(Kind.START, "n1", 4, List.of(600_000_000L, 900_000_000L))),
                        List.of(
                                new Usage(0, "n1", 0, 0, 1 << 20, 0, 0),
                                new Usage(6_000_000_000L, "n1", 900_000_000L, 0, 2 << 20, 1 << 20, 1 << 20),
                                new Usage(12_000_000_000L, "n1", 2_000_000_000L, 0, 2 << 20, 2 << 20, 2 << 20)),
                        List.of("It was a test.")));
    }

    @Test
    @Tag("simulation")
    void theSameModelWithOtherLuckIsNotOutside() throws IOException {
        Done done = drydock("compare-live", live);
        assertThat(done.err()).matches(NOTHING_BUT_FIGURES);
        assertThat(done.out())
                .matches("(?s)The [a-z ]+ was \\d+ ms in the live run and \\d+ ms in the\\ssimulation.*")
                .contains("Simulated and measured", "Leaderless time, median", "1st fault: crash");
        assertThat(done.status()).as(done.out()).isZero();
        assertThat(Files.readString(live.resolve(RunFolder.REPORT)))
                .contains("Simulated and measured", "live-cdf", "live-usage", "It was a test.", "Docker 27");
        assertThat(drydock("report", live, "--out", folder.resolve("page"), "--quiet")
                        .status())
                .isZero();
        assertThat(folder.resolve("page").resolve(RunFolder.REPORT))
                .hasSameTextualContentAs(live.resolve(RunFolder.REPORT));
    }

    @Test
    @Tag("simulation")
    void toleranceThatNothingMeetsIsOutside() {
        Done done = drydock("compare-live", live, "--tolerance", "write.p50=0.01%", "--json");
        assertThat(done.out()).startsWith("{").contains("\"tolerance\": 1.0E-4");
        PrintedJson.assertMatchesSchema("compare-live", done.out());
        assertThat(drydock("compare-live", live, "--tolerance", "p50=often").status())
                .isEqualTo(Exit.WRONG_INPUT);
    }

    @Test
    @Tag("simulation")
    void aToleranceThatLacksItsPercentSignGetsAWarning() {
        Done done = drydock("compare-live", live, "--tolerance=p99=50", "--tolerance=p50=0.5", "--tolerance=p90=200%");
        assertThat(done.status()).isNotEqualTo(Exit.WRONG_INPUT);
        assertThat(done.err()).contains("p99=50 means 5000%; did you mean 50%?").doesNotContain("p50", "p90");
    }

    @Test
    @Tag("simulation")
    void aLiveRunIsNotItsOwnSimulation() {
        var done = drydock("compare-live", live, "--simulated", live);
        assertThat(done.status()).isEqualTo(2);
        assertThat(done.err()).contains("--simulated must be the folder of a simulated run");
    }

    @Test
    @Tag("simulation")
    void aLiveRunWithoutASimulationGetsOneAsAdvised() throws IOException {
        Path apart = Files.move(live.resolve(LiveFiles.SIMULATED), folder.resolve("apart"));
        Done done = drydock("compare-live", live);
        assertThat(done.status()).isEqualTo(3);
        assertThat(done.err()).containsIgnoringWhitespaces("name that run's folder with --simulated");
        assertThat(drydock("compare-live", live, "--simulated", apart).status()).isZero();
    }

    @Test
    @Tag("simulation")
    void everyCommandRepeatsTheWarningsOfTheRun() {
        RunFolder run = new RunFolder(live);
        run.write(run.read().warning("A server reached its limit."));
        for (String command : List.of("compare-live", "calibrate", "report")) {
            Done done = drydock(command, live);
            assertThat(done.out() + done.err()).as(command).contains("A server reached its limit.");
        }
    }

    @Test
    @Tag("simulation")
    void aToleranceMustNameAMeasure() {
        Done done = drydock("compare-live", live, "--tolerance", "p9=50%");
        assertThat(done.status()).isEqualTo(Exit.WRONG_INPUT);
        assertThat(done.err()).contains("unknown measure 'p9'; did you mean 'p90', 'p95' or 'p99'?");
        assertThat(drydock("compare-live", live, "--quiet", "--tolerance", "goodput=50%")
                        .err())
                .contains("--tolerance goodput has no effect: this run did not measure it");
    }

    @Test
    @Tag("simulation")
    void aModelFileIsUsedByTheNextRun() throws IOException {
        Path model = folder.resolve("model.yaml");
        Done done = drydock("calibrate", live, "--out", model);
        assertThat(done.status()).as(done.err()).isZero();
        assertThat(done.err())
                .contains(
                        "nodes.cpu.perMessage is not in the model. Fitting it needs at least 20 protocol steps for messages");
        assertThat(Files.readString(model)).contains("nodes:", "sync:", "start:");
        Path calibrated = folder.resolve("calibrated");
        assertThat(drydock("run", scenario, "--model", model, "--out", calibrated, "--quiet", "--no-report")
                        .status())
                .isZero();
        assertThat(new RunFolder(calibrated).read().command()).contains("--model");
        assertThat(new RunFolder(calibrated).read().scenario()).doesNotContain("sync: 1ms");
        assertThat(drydock("compare-live", live, "--simulated", calibrated, "--quiet")
                        .err())
                .matches(NOTHING_BUT_FIGURES);
    }

    @Test
    @Tag("simulation")
    void aRecordThatIsNoLiveOneIsRefusedInASentence() {
        Path simulated = live.resolve(LiveFiles.SIMULATED);
        assertThat(drydock("calibrate", simulated))
                .isEqualTo(new Done(
                        Exit.WRONG_INPUT,
                        "",
                        "drydock: " + simulated + " is not the folder of a live run: it contains no live.json\n"));
    }
}
