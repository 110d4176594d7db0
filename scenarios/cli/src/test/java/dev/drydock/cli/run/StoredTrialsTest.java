package dev.drydock.cli.run;

import static dev.drydock.cli.Done.drydock;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.cli.Done;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.RunRecord;
import dev.drydock.record.Traits;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.Verdict;
import dev.drydock.record.files.RunFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs that build on stored trials, shards, and the table of trials. */
class StoredTrialsTest {
    private static final String SCENARIO = """
            scenario: x
            duration: 1s
            nodes: { group: { protocol: raft } }
            workload: { arrivals: { poisson: 20/s } }
            sweep: { network.loss: [0%, 70%] }
            measure: { trials: 4 }
            """;

    @TempDir
    private Path folder;

    private Path file;

    @BeforeEach
    void writeScenario() throws IOException {
        file = Files.writeString(folder.resolve("x.yaml"), SCENARIO);
    }

    private Done run(String out, Object... options) {
        return drydock(
                Stream.concat(Stream.of("run", file, "--no-report", "--out", folder.resolve(out)), Stream.of(options))
                        .toArray());
    }

    private Done merge(Object... options) {
        return run(
                "study",
                Stream.concat(Stream.of("--merge", folder.resolve("study")), Stream.of(options))
                        .toArray());
    }

    private void shards(int count, int... numbers) {
        for (int number : numbers) {
            assertThat(run("study", "--shard", number + "/" + count).out()).contains("is complete", "--merge");
        }
    }

    @Test
    @Tag("simulation")
    void moreTrialsGoOnFromTheStoredOnesAndEndInTheSameFiles() throws IOException {
        assertThat(run("a").err()).doesNotContain("Reusing", "stored");
        assertThat(run("a").err()).contains("Reusing all 8 trials");
        assertThat(run("a", "--restart").err()).doesNotContain("Reusing", "stored");

        assertThat(run("a", "--trials", 6).err()).contains("Reusing 8 of 12 trials", "4 new and 8 stored");

        run("b", "--trials", 6);
        RunFiles.assertSame(folder.resolve("a"), folder.resolve("b"));
    }

    @Test
    @Tag("simulation")
    void aChangedPlugInIsNeverMixedWithStoredTrials() throws IOException {
        Path plugin = PlugIns.folder(folder, PlugIns.Idle.class);
        run("a", "--plugin", plugin);
        assertThat(run("a", "--plugin", plugin).err()).contains("Reusing");

        for (String changed : List.of("Helper.class", "settings.txt")) {
            Files.writeString(plugin.resolve(changed), "changed");
            assertThat(run("a", "--plugin", plugin).err())
                    .contains("contains extra trials")
                    .doesNotContain("Reusing", "stored", "out of date");
        }
    }

    @Test
    @Tag("simulation")
    void aSmallerRunKeepsTheTrialsOfTheLargerOneForLater() throws IOException {
        run("a");
        assertThat(run("a", "--trials", 1).err()).contains("contains extra trials that a later run can reuse");
        assertThat(run("a", "--seed", 2).err()).contains("contains extra trials");

        assertThat(run("a").err()).contains("Reusing all 8 trials");
        assertThat(folder.resolve("a/unfinished").toFile().list())
                .as("the trials of seed 2")
                .hasSize(1);

        run("b");
        RunFiles.assertSameRun(folder.resolve("a"), folder.resolve("b"));
    }

    @Test
    @Tag("simulation")
    void theTrialsOfAnotherRunAreKeptAlsoIfItHasNoVariantInCommon() {
        run("a");
        assertThat(run("a", "--trials", 1, "--set", "duration=2s").err())
                .contains("contains extra trials")
                .doesNotContain("deleted");

        assertThat(run("a").err()).contains("Reusing all 8 trials", "contains extra trials");
        assertThat(run("a", "--trials", 1, "--set", "duration=2s").err()).contains("Reusing all 2 trials");
    }

    @Test
    @Tag("simulation")
    void aMergeKeepsTheTrialsOfTheLargerRunThatItReplaces() {
        run("study", "--trials", 6);
        shards(1, 1);

        merge();

        assertThat(run("study", "--trials", 6).err()).contains("Reusing all 12 trials");
    }

    @Test
    void aShardKeepsTheTrialsOfAnotherRunThatItReplaces() {
        shards(2, 1);
        assertThat(run("study", "--shard", "1/2", "--seed", 2).err()).contains("contains extra trials");

        assertThat(run("study", "--shard", "1/2").err()).contains("Reusing all 4 trials");
    }

    @Test
    @Tag("simulation")
    void mergedShardsEqualOneRun() throws IOException {
        shards(3, 0, 1, 2);
        assertThat(folder.resolve("study/run.json")).doesNotExist();

        Done merged = merge();

        assertThat(merged.err()).contains("0 new and 8 stored");
        assertThat(merged.status()).isEqualTo(run("whole").status());
        RunFiles.assertSame(folder.resolve("study"), folder.resolve("whole"));
    }

    @Test
    @Tag("simulation")
    void aShardWithoutTrialsIsAShard() {
        for (int number = 1; number <= 3; number++) {
            assertThat(run("study", "--trials", 1, "--shard", number + "/3").status())
                    .isZero();
        }
        assertThat(merge("--trials", 1).err()).contains("0 new and 2 stored");
    }

    @Test
    void missingShardsAreNamed() {
        assertThat(merge().err()).contains("does not exist");
        shards(6, 2, 6);

        Done merged = merge();

        assertThat(merged.status()).isEqualTo(2);
        assertThat(merged.err()).contains("shards 1,3-5 of 6 are missing", "--shard 1/6");
        assertThat(folder.resolve("study/run.json")).doesNotExist();
    }

    @Test
    void foreignShardsAreNamedAlsoIfNoneIsMissing() throws IOException {
        shards(2, 1, 2);
        assertThat(merge("--trials", 3).err())
                .contains("1-of-2.bin was made with another scenario, seed or number of trials");
        assertThat(merge("--plugin", PlugIns.folder(folder, PlugIns.Idle.class)).err())
                .contains("2-of-2.bin was made with other plug-ins");
        shards(3, 1);
        Files.writeString(folder.resolve("study/shards/9-of-9.bin"), "nothing");

        assertThat(merge().err()).contains("1-of-3.bin is one of 3 shards, not of 2", "9-of-9.bin is damaged");
    }

    @Test
    @Tag("simulation")
    void aShardThatWasCutOffIsNamedAndRunsOnlyWhatItLacks() throws IOException {
        shards(2, 1, 2);
        Path second = folder.resolve("study/shards/2-of-2.bin");
        Files.write(second, Arrays.copyOf(Files.readAllBytes(second), (int) Files.size(second) - 1));

        assertThat(merge().err()).contains("shard 2 of 2 is cut off or damaged");
        assertThat(run("study", "--shard", "2/2").err()).contains("Reusing 3 of 4 trials");
        assertThat(merge().err()).contains("0 new and 8 stored");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "--shard 0/0; such as 3/8",
                "--shard 5/4; not '5/4'",
                "--shard 1/10001; at most 10000",
                "--shard 1/2 --json; a shard has no results",
                "--shard 1/2 --merge x; --merge simulates nothing",
                "--shard 1/2 --trial 1; only applies to whole runs",
                "--shard 1/2 --set measure.precision={throughput:\u00a01%}; measure.precision",
                "--trials 2000000000; at most 100,000,000 trials"
            })
    void wrongOptionsAreRefused(String options, String message) {
        Done done = run(
                "a",
                Stream.of(options.split(" "))
                        .map(word -> word.replace('\u00a0', ' '))
                        .toArray());

        assertThat(done.err()).contains(message);
        assertThat(done.status()).isEqualTo(2);
        assertThat(folder.resolve("a")).doesNotExist();
    }

    @Test
    @Tag("simulation")
    void theTableHasEachTrialWithItsOwnValuesAndGaps() throws IOException {
        run("a", "--trials", 20, "--set", "sweep.network.loss=[0%, 60%]");
        RunRecord record = new RunFolder(folder.resolve("a")).read();
        List<String> lines = Files.readAllLines(folder.resolve("a/trials.csv"));
        List<String> headings = List.of(lines.getFirst().split(",", -1));

        assertThat(lines).hasSize(41);
        int gaps = 0;
        int bounds = 0;
        for (String line : lines.subList(1, lines.size())) {
            List<String> cells = List.of(line.split(",", -1));
            Function<String, String> cell = name -> cells.get(headings.indexOf(name));
            VariantRecord variant = record.variants().get(Integer.parseInt(cell.apply("variant")) - 1);
            TrialRecord trial = variant.trials().get(Integer.parseInt(cell.apply("trial")) - 1);
            assertThat(cell.apply("seed")).isEqualTo(Long.toString(trial.seed()));
            assertThat(cell.apply("traceHash")).isEqualTo(trial.traceHash());
            assertThat(cell.apply("checks").equals("held"))
                    .isEqualTo(trial.verdicts().stream().allMatch(verdict -> verdict.status() == Verdict.Status.HELD));
            for (MeasureSummary summary : variant.summary()) {
                String name = summary.measure().name();
                Double value =
                        trial.censored().getOrDefault(name, trial.measures().get(name));
                if (value != null) {
                    assertThat(Double.valueOf(cell.apply(name))).as(name).isEqualTo(value);
                } else if (!summary.measure().is(Traits.Kind.MESSAGES)) {
                    assertThat(cell.apply(name)).as(name).isEmpty();
                    gaps++;
                }
                assertThat(List.of(cell.apply("censored").split("; ")).contains(name))
                        .isEqualTo(trial.censored().containsKey(name));
            }
            bounds += trial.censored().size();
        }
        assertThat(gaps).isPositive();
        assertThat(bounds).isPositive();
    }

    @Test
    void aSweptSeedAndThatOfATrialAreTwoColumns() throws IOException {
        run("a", "--trials", 1, "--set", "sweep.seed=[1, 2]");

        assertThat(Files.readAllLines(folder.resolve("a/trials.csv")).getFirst().split(",", -1))
                .doesNotHaveDuplicates()
                .contains("sweep.seed", "seed");
    }

    @Test
    @Tag("simulation")
    void aTableOfTheUserWithTheSameNameIsNotReplaced() throws IOException {
        run("a");
        Path own = Files.writeString(folder.resolve("a/trials.csv"), "variant,trial\n");

        assertThat(run("a").err()).contains("trials.csv was not written by Drydock");
        assertThat(own).hasContent("variant,trial");
    }
}
