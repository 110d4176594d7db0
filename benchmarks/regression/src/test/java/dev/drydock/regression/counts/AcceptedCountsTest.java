package dev.drydock.regression.counts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.protocol.InputException;
import dev.drydock.record.files.Gzip;
import dev.drydock.regression.Benchmark;
import dev.drydock.regression.history.ResultFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AcceptedCountsTest {
    @TempDir
    Path folder;

    private static Counted counted(String name, String mode, Map<String, String> params, double bytes) {
        return new Counted(
                new Benchmark(name, mode, new TreeMap<>(params)),
                new Counts(new TreeMap<>(Map.of("bytes", bytes, "events", 2.5)), new TreeSet<>(List.of("commits"))));
    }

    @Test
    void aFileHasOneSortedLineForEachBenchmark() throws Exception {
        AcceptedCounts counts = new AcceptedCounts(
                25,
                List.of(
                        counted("a-scenario", "run", Map.of("seed", "7"), 3),
                        counted("org.example.B.b", "thrpt", Map.of(), 2),
                        counted("org.example.A.a", "avgt", Map.of("text", "\"<ü,\n"), 1)));
        Path file = folder.resolve("counts.json");
        counts.write(file);
        assertThat(Files.readAllLines(file))
                .hasSize(5)
                .contains("{\"benchmark\":\"org.example.B.b\",\"counts\":{\"bytes\":2,\"events\":2.5},"
                        + "\"varying\":[\"commits\"],\"withoutJmh\":true},");
        assertThatThrownBy(() -> ResultFile.of(file)).hasMessageContaining("is not a results file");
        assertThat(AcceptedCounts.read(file)).isEqualTo(counts);
        assertThat(counts.all().getLast().isScenario()).isTrue();
    }

    @Test
    void aCompressedFileStaysCompressed() throws IOException {
        Path file = folder.resolve("counts.json.gz");
        try (GZIPOutputStream out = new GZIPOutputStream(Files.newOutputStream(file))) {
            out.write("{\"jdk\": 25, \"counts\": []}".getBytes(StandardCharsets.UTF_8));
        }
        AcceptedCounts counts = new AcceptedCounts(25, List.of(counted("org.example.A.a", "", Map.of(), 1)));

        counts.write(file);

        assertThat(Gzip.isCompressed(file)).isTrue();
        assertThat(AcceptedCounts.read(file)).isEqualTo(counts);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "nothing",
                "[]",
                "{}",
                "{\"jdk\": 25, \"counts\": [\n<<<<<<< HEAD\n{}]}",
                "{\"jdk\": 25, \"counts\": [{\"benchmark\": \"a\"}]}"
            })
    void anythingElseIsRefused(String text) throws IOException {
        Path file = Files.writeString(folder.resolve("counts.json"), text);
        assertThatThrownBy(() -> AcceptedCounts.read(file))
                .isInstanceOf(InputException.class)
                .hasMessageContaining("must be a file written by --accept");
    }

    @Test
    void onAnotherJavaBytesAreNotCompared() {
        AcceptedCounts counts = new AcceptedCounts(25, List.of(counted("org.example.A.a", "", Map.of(), 1)));
        assertThat(counts.on(25, true)).isEqualTo(counts);
        assertThat(counts.on(21, true).all().getFirst().counts().exact()).containsOnlyKeys("events");
    }

    @Test
    void whatIsGoneLeavesTheFileAndWhatIsTheSameStays() {
        Counted same = counted("org.example.A.a", "", Map.of(), 1);
        Counted gone = counted("org.example.B.b", "", Map.of(), 1);
        AcceptedCounts now = new AcceptedCounts(25, List.of(same, gone))
                .accepting(
                        List.of(
                                new CountFinding.Same(same.benchmark(), same.counts()),
                                new CountFinding.Gone(gone.benchmark(), gone.counts())),
                        26);
        assertThat(now).isEqualTo(new AcceptedCounts(26, List.of(same)));
    }

    @Test
    void aRunThatAcceptsNothingCreatesNoFile() throws IOException {
        CountFinding failed =
                new CountFinding.Broken(counted("A.a", "", Map.of(), 1).benchmark(), "");

        new AcceptedCounts(0, List.of()).accept(folder.resolve("counts.json"), List.of(failed), 25);

        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void runsThatAcceptAtTheSameTimeKeepEachOthersCounts() {
        Path file = folder.resolve("counts.json");

        IntStream.range(0, 20).parallel().forEach(run -> {
            Counted own = counted("A.a" + run, "", Map.of(), run);
            assertThatCode(() -> new AcceptedCounts(0, List.of())
                            .accept(file, List.of(new CountFinding.New(own.benchmark(), own.counts())), 25))
                    .doesNotThrowAnyException();
        });

        assertThat(AcceptedCounts.read(file).all()).hasSize(20);
        assertThat(folder.toFile().list()).containsExactly("counts.json");
    }

    @Test
    void aSlowerRunUndoesNothingThatAnotherAccepted() throws IOException {
        Path file = folder.resolve("counts.json");
        Counted old = counted("A.a", "", Map.of(), 1);
        AcceptedCounts atStart = new AcceptedCounts(25, List.of(old));
        List<CountFinding> same = List.of(new CountFinding.Same(old.benchmark(), old.counts()));
        AcceptedCounts meanwhile = new AcceptedCounts(25, List.of(counted("A.a", "", Map.of(), 2)));
        meanwhile.write(file);

        atStart.accept(file, same, 25);
        assertThatThrownBy(() -> new AcceptedCounts(0, List.of()).accept(file, same, 21))
                .hasMessageContaining("use a separate file for each JDK");

        assertThat(AcceptedCounts.read(file)).isEqualTo(meanwhile);
    }

    @Test
    void pathsStartAtTheRealFolderOfTheFile() throws IOException {
        Path real = Files.createDirectories(folder.resolve("real/ci")).getParent();
        Path here = Path.of("").toRealPath();
        String scenario = here.relativize(
                        Files.createFile(real.resolve("s.yaml")).toRealPath())
                .toString();
        String model = here.relativize(Files.createFile(real.resolve("m.yaml")).toRealPath())
                .toString();
        AcceptedCounts counts =
                new AcceptedCounts(25, List.of(counted(scenario, Benchmark.SCENARIO, Map.of("model", model), 1)));

        counts.write(Files.createSymbolicLink(folder.resolve("link"), real).resolve("ci/counts.json"));

        Path file = real.resolve("ci/counts.json");
        assertThat(file).content().contains("\"../s.yaml\"", "\"../m.yaml\"");
        assertThat(AcceptedCounts.read(Files.createSymbolicLink(folder.resolve("counts.json"), file)))
                .isEqualTo(counts);
    }
}
