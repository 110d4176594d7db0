package dev.drydock.record.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.drydock.record.Measure;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.RunRecord;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.stats.Summaries;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RunFolderTest {
    @TempDir
    private Path temp;

    @Provide
    Arbitrary<RunRecord> runs() {
        return RunRecords.any();
    }

    @Property(tries = 60)
    @Tag("simulation")
    void aRecordReadBackIsTheRecordWritten(@ForAll("runs") RunRecord run) throws IOException {
        Path folder = Files.createTempDirectory("drydock");
        RunFolder.create(folder).write(run);
        String written = Files.readString(folder.resolve("run.json"));

        RunRecord read = RunFolder.open(folder.resolve("run.json")).read();

        assertThat(read).isEqualTo(run);
        RunFolder.create(folder).write(read);
        assertThat(folder.resolve("run.json")).hasContent(written);
        assertThat(names(folder)).containsExactly("latencies.hlog", "run.json");
        delete(folder);
    }

    /** A record can be read without any of the fields that later versions added to a trial. */
    @ParameterizedTest
    @ValueSource(strings = {"loads", "replicas", "machines", "censored"})
    void aTrialFromBeforeThereWasAFieldIsRead(String field) throws IOException {
        TrialRecord trial =
                new TrialRecord(1, 1, "ff", 1, 1, new TreeMap<>(), List.of(), List.of(), List.of(), List.of());
        RunRecord run = RunRecords.smallest()
                .withVariants(List.of(new VariantRecord(
                        new TreeMap<>(), "abc", 1, List.of(), List.of(), List.of(), List.of(trial), new TreeMap<>())));
        RunFolder.create(temp).write(run);
        Path file = temp.resolve("run.json");
        String older = Files.readString(file).replaceAll(",\\s*\"" + field + "\": ?(\\[\\s*\\]|\\{\\s*\\})", "");
        Files.writeString(file, older);

        assertThat(older).doesNotContain("\"" + field + "\"");
        assertThat(RunFolder.open(temp).read()).isEqualTo(run);
    }

    @Test
    void aRecordFromBeforeThereWereComparisonsIsRead() throws IOException {
        RunRecord run = RunRecords.smallest().comparing(null);
        RunFolder.create(temp).write(run);
        Path file = temp.resolve("run.json");
        String older = Files.readString(file).replaceFirst(",\\s*\"comparing\": null", "");
        Files.writeString(file, older);

        assertThat(older).doesNotContain("comparing");
        assertThat(RunFolder.open(temp).read()).isEqualTo(run);
    }

    @Test
    void aRecordFromBeforeThereWereCensoredTimesIsRead() throws IOException {
        MeasureSummary summary = Summaries.summarise(
                new Measure("m", Measure.Unit.COUNT, Measure.Better.LOWER, "about"), List.of(1.0, 2.0), 0.95);
        TrialRecord trial =
                new TrialRecord(1, 1, "ff", 1, 1, new TreeMap<>(), List.of(), List.of(), List.of(), List.of());
        RunRecord run = RunRecords.smallest()
                .withVariants(List.of(new VariantRecord(
                        new TreeMap<>(),
                        "abc",
                        2,
                        List.of(summary),
                        List.of(),
                        List.of(),
                        List.of(trial),
                        new TreeMap<>())));
        RunFolder.create(temp).write(run);
        Path file = temp.resolve("run.json");
        String older = Files.readString(file).replaceAll(",\\s*\"censored\": ?(\\[\\s*\\]|\\{\\s*\\})", "");
        Files.writeString(file, older);

        assertThat(older).doesNotContain("censored");
        assertThat(RunFolder.open(temp).read()).isEqualTo(run);
    }

    @Test
    void componentsStandUnderTheirNamesInTheirOrder() throws IOException {
        RunFolder.create(temp).write(RunRecords.smallest());

        assertThat(Files.readString(temp.resolve("run.json")))
                .startsWith("{\n  \"format\": 1,\n  \"version\": \"0.1.0\",\n  \"file\": \"a.yaml\",")
                .endsWith("}\n")
                .doesNotContain("latencies", "\r");
    }

    @Test
    void twentyThousandTrialsTakeAFewMegabytes() throws IOException {
        List<Double> samples = LongStream.range(0, 20_000)
                .mapToObj(i -> (double) (300_000_000 + i * 7_919 % 300_000_000))
                .toList();
        List<MeasureSummary> summaries = IntStream.range(0, 12)
                .mapToObj(i -> Summaries.summarise(
                        new Measure("m" + i, Measure.Unit.NANOSECONDS, Measure.Better.LOWER, "about"), samples, 0.95))
                .toList();
        RunFolder.create(temp)
                .write(RunRecords.smallest()
                        .withVariants(List.of(new VariantRecord(
                                new TreeMap<>(),
                                "abc",
                                20_000,
                                summaries,
                                List.of(),
                                List.of(),
                                List.of(),
                                new TreeMap<>()))));

        assertThat(Files.size(temp.resolve("run.json"))).isLessThan(3_000_000);
        assertThat(RunFolder.open(temp).read().variants().get(0).summary()).isEqualTo(summaries);
    }

    @Test
    void whatIsNoRunIsSaidInOneSentence() throws IOException {
        Path run = temp.resolve("run.json");
        Path nowhere = temp.resolve("nowhere");

        assertThatThrownBy(() -> RunFolder.open(nowhere).read())
                .isInstanceOf(RecordFileException.class)
                .hasMessage(nowhere + " is not the folder of a run: it contains no run.json");
        assertReadingSays("[]", run + " is not the record of a run: it has no format");
        assertReadingSays("{\"format\": 2}", run + " has format 2; this version of Drydock reads format 1");
        assertReadingSays("{\"format\": 1}", run + " is damaged: run the scenario again to renew it");
        assertReadingSays("{\"format\": 1,\n  \"ver", run + " is damaged at line 2, column ");
        assertReadingSays("\0\1\2", run + " is damaged at line 1, column ");
        assertReadingSays("", run + " is not the record of a run");
    }

    @Test
    void latenciesThatAreMissingDamagedOrOfAnotherRunAreFound() throws IOException {
        RunFolder folder = RunFolder.create(temp);
        RunRecord run = RunRecords.any()
                .filter(candidate -> !candidate.variants().get(0).latencies().isEmpty())
                .sample();
        folder.write(run);
        String log = Files.readString(temp.resolve("latencies.hlog"));

        for (String damaged : List.of("", log.substring(0, log.length() - 20), log.replace("hashes ", "hashes 0"))) {
            Files.writeString(temp.resolve("latencies.hlog"), damaged);
            assertThatThrownBy(() -> RunFolder.open(temp).read())
                    .isInstanceOf(RecordFileException.class)
                    .hasMessageContaining("latencies.hlog is damaged");
        }
        Files.delete(temp.resolve("latencies.hlog"));
        assertThatThrownBy(() -> RunFolder.open(temp).read())
                .isInstanceOf(RecordFileException.class)
                .hasMessageContaining(temp.resolve("latencies.hlog") + " does not exist");
    }

    @Test
    void aFolderThatCannotBeMadeIsSaidInOneSentence() throws IOException {
        Path file = Files.writeString(temp.resolve("file"), "");

        assertThatThrownBy(() -> RunFolder.create(file))
                .isInstanceOf(RecordFileException.class)
                .hasMessage("cannot write " + file + ": " + file + " is a file, not a folder");
        assertThatThrownBy(() -> RunFolder.create(file.resolve("below")))
                .isInstanceOf(RecordFileException.class)
                .hasMessageStartingWith("cannot write " + file.resolve("below") + ": ");
    }

    @Test
    void aFullDiskLeavesTheOldRecord() throws IOException, InterruptedException {
        assumeThat(mount(temp)).as("a small file system can be mounted").isTrue();
        try {
            RunFolder folder = RunFolder.create(temp);
            RunRecord old = RunRecords.smallest();
            folder.write(old);
            byte[] filler = new byte[1 << 20];

            assertThatThrownBy(() -> folder.write("history.edn", out -> out.write(filler)))
                    .isInstanceOf(RecordFileException.class)
                    .hasMessage("cannot write " + temp.resolve("history.edn") + ": no space left on device");

            assertThat(names(temp)).containsExactly("latencies.hlog", "run.json");
            assertThat(folder.read()).isEqualTo(old);
        } finally {
            command("umount", temp.toString());
        }
    }

    private void assertReadingSays(String json, String message) throws IOException {
        Files.writeString(temp.resolve("run.json"), json, StandardCharsets.UTF_8);
        assertThatThrownBy(() -> RunFolder.open(temp).read())
                .isInstanceOf(RecordFileException.class)
                .hasMessageStartingWith(message);
    }

    private static boolean mount(Path folder) throws IOException, InterruptedException {
        return command("mount", "-t", "tmpfs", "-o", "size=64k", "tmpfs", folder.toString());
    }

    private static boolean command(String... words) throws IOException, InterruptedException {
        try {
            Process process =
                    new ProcessBuilder(words).redirectErrorStream(true).start();
            return process.waitFor() == 0;
        } catch (IOException absent) {
            return false;
        }
    }

    private static List<String> names(Path folder) throws IOException {
        try (var files = Files.list(folder)) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        }
    }

    private static void delete(Path folder) throws IOException {
        for (String name : names(folder)) {
            Files.delete(folder.resolve(name));
        }
        Files.delete(folder);
    }
}
