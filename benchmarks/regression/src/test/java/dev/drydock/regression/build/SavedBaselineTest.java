package dev.drydock.regression.build;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.record.files.FileTree;
import dev.drydock.regression.Benchmark;
import dev.drydock.regression.Build;
import dev.drydock.regression.BuildFiles;
import dev.drydock.regression.BuildVerdict;
import dev.drydock.regression.ComparedBenchmark;
import dev.drydock.regression.ComparedBenchmark.Count;
import dev.drydock.regression.history.ResultFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SavedBaselineTest {
    private static final String PAGE = "<!DOCTYPE html><title>saved.jsonl – Drydock</title>";

    @TempDir
    Path place;

    private Repository repository;

    @BeforeEach
    void create() throws IOException {
        repository = Repository.in(place);
        repository.commit("one");
    }

    /** Saves a result of each benchmark, as measured against an older build. */
    private void save(String build, double events, String... benchmarks) throws Exception {
        save(new Build(build, List.of()), events, benchmarks);
    }

    private void save(Build build, double events, String... benchmarks) throws Exception {
        ResultFile file = ResultFile.of(repository.folder().resolve("saved.jsonl"));
        for (String name : benchmarks) {
            file.add(new ComparedBenchmark(
                    new Benchmark(name, name.endsWith(".yaml") ? Benchmark.SCENARIO : "avgt", new TreeMap<>()),
                    BuildVerdict.NO_DIFFERENCE,
                    Optional.empty(),
                    Optional.empty(),
                    new TreeMap<>(Map.of("events", new Count(1, events))),
                    "older",
                    build.name(),
                    1,
                    "2026-01-01T00:00:00Z",
                    "a machine",
                    Optional.empty(),
                    new TreeMap<>(),
                    new BuildFiles(build).checksum(),
                    0,
                    new TreeMap<>(),
                    ""));
        }
    }

    private Baseline saved() throws IOException {
        return savedFor(repository.builds());
    }

    private static Baseline savedFor(Builds builds) throws IOException {
        return builds.baselineOf(
                new Build("now", List.of()), builds.baseline("saved.jsonl"), Optional.empty(), any -> true);
    }

    private Baseline named() {
        return repository.builds().baseline("saved.jsonl");
    }

    @Test
    void aManifestMakesAnotherBuildOnlyIfItChoosesOtherClasses() throws Exception {
        List<String> checksums = new ArrayList<>();
        for (String line : List.of("Build-Time: 1", "Build-Time: 2", "Multi-Release: true")) {
            Path jar = repository.folder().resolve("made.jar");
            try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar))) {
                out.putNextEntry(new ZipEntry("META-INF/MANIFEST.MF"));
                out.write((line + "\n").getBytes(StandardCharsets.UTF_8));
                out.putNextEntry(new ZipEntry("META-INF/versions/21/A.class"));
            }
            checksums.add(new BuildFiles(new Build("made", List.of(jar))).checksum());
        }

        assertThat(checksums.get(1)).isEqualTo(checksums.get(0)).isNotEqualTo(checksums.get(2));
    }

    @Test
    void aCommitIsMeasuredAgain() throws Exception {
        Build commit = repository.builds().baseline("HEAD").build().orElseThrow();
        save("0000000", 1, "Queue.add");
        save(commit.name(), 2, "Queue.add", "Queue.poll");
        save(commit.name(), 3, "Queue.add");

        Baseline baseline = saved();

        assertThat(baseline.build()).contains(commit);
        assertThat(baseline.saved())
                .extracting(result -> result.benchmark().name() + " "
                        + result.counts().get("events").after())
                .containsExactly("Queue.add 3.0", "Queue.poll 2.0");
    }

    @Test
    void changesThatWereNeverCommittedAreMeasuredFromTheirCopy() throws Exception {
        Repository.jar(repository.folder().resolve("bench.jar"), "tried out");
        Build changed = repository.builds().current();
        save(changed.name(), 1, "Queue.add");
        Repository.jar(repository.folder().resolve("bench.jar"), "tried again");

        assertThat(saved().build()).contains(changed);

        FileTree.remove(place.resolve("kept"));
        assertThat(saved().build()).isEmpty();
        assertThat(repository.notes())
                .anyMatch(note -> note.startsWith(
                        "Only exact counts are compared, because " + changed.name() + " cannot be measured again"));
    }

    @Test
    void aRetryThatSavesToItsBaselineIsNotComparedWithItself() throws Exception {
        Builds builds = repository.builds();
        Path file = repository.folder().resolve("saved.jsonl");
        Build parent = builds.baseline("HEAD").build().orElseThrow();
        Repository.jar(repository.folder().resolve("bench.jar"), "slower");
        Build current = builds.current();
        save(current.name(), 2, "Queue.add");
        assertThat(builds.baselineOf(current, named(), Optional.of(file), any -> true)
                        .build())
                .as("the only build")
                .contains(current);

        save(parent.name(), 1, "Queue.add", "Queue.poll");
        save(current.name(), 2, "Queue.add");
        Baseline retry = builds.baselineOf(current, named(), Optional.of(file), any -> true);

        assertThat(retry.build()).contains(parent);
        assertThat(retry.saved()).hasSize(2);
        assertThat(builds.baselineOf(current, named(), Optional.of(place.resolve("other.jsonl")), any -> true)
                        .build())
                .contains(current);
    }

    @Test
    void aBuildThatHasOnlyItselfToCompareWithGetsAWarning() throws Exception {
        Build current = repository.builds().current();
        save(current, 1, "Queue.add");

        repository
                .builds()
                .baselineOf(current, named(), Optional.of(repository.folder().resolve("saved.jsonl")), _ -> true);

        assertThat(repository.notes()).anyMatch(note -> note.contains("compared with itself"));
    }

    @Test
    void aRetryRecognisesItsBuildInAJarThatWasBuiltAgain() throws Exception {
        String first = repository.builds().current().name();
        save(first, 1, "Queue.add");
        Path jar = repository.folder().resolve("bench.jar");
        Path saved = repository.folder().resolve("saved.jsonl");
        Repository.jar(jar, "edited");
        String edited = repository.builds().current().name();
        save(repository.builds().current(), 2, "Queue.add");

        Repository.jar(jar, "edited", "META-INF/maven/pom.properties", "git.properties");
        Build again = repository.builds().current();
        assertThat(again.name()).isNotEqualTo(edited);
        assertThat(repository
                        .builds()
                        .baselineOf(again, named(), Optional.of(saved), any -> true)
                        .build()
                        .map(Build::name))
                .contains(first);

        Repository.jar(jar, "edited", "a/Resource.txt");
        Build other = repository.builds().current();
        assertThat(repository
                        .builds()
                        .baselineOf(other, named(), Optional.of(saved), any -> true)
                        .build()
                        .map(Build::name))
                .contains(edited);
    }

    @ParameterizedTest
    @CsvSource({
        "plug-in, true",
        "plug-in, false",
        "page, true",
        "page, false",
        "hash, true",
        "hash, false",
        "jar, true",
        "jar, false"
    })
    void everyRetryKeepsItsBaselineWhateverRenamesTheBuild(String renamed, boolean cached) throws Exception {
        Path folder = repository.folder();
        Path plugin = folder.resolve("bench.jar");
        Path application = place.resolve("drydock.jar");
        try (ZipOutputStream jar = new ZipOutputStream(Files.newOutputStream(application))) {
            jar.putNextEntry(new ZipEntry(ClassPath.DRYDOCK));
        }
        Builds builds = renamed.equals("plug-in")
                ? new Builds(
                        new BuildOptions(
                                folder,
                                Optional.empty(),
                                Optional.empty(),
                                true,
                                List.of(plugin),
                                List.of(),
                                any -> {}),
                        new BuildHost(repository.kept(), Optional.empty(), List.of(application), "", Optional.empty()))
                : repository.builds();
        String parent = builds.current().name();
        save(parent, 1, "Queue.add");
        Files.writeString(folder.resolve("saved.html"), PAGE);
        repository.commit("slower");
        save(builds.current(), 2, "Queue.add");

        for (int retry = 1; retry <= 2; retry++) {
            if (!cached) {
                FileTree.remove(place.resolve("kept"));
            }
            switch (renamed) {
                case "plug-in" -> Repository.jar(plugin, "slower", "META-INF/maven/" + retry);
                case "page" -> Files.writeString(folder.resolve("saved.html"), PAGE + retry);
                case "jar" -> builds = new Builds(repository.options(null), repository.machine());
                default -> repository.git("config", "core.abbrev", String.valueOf(7 + retry));
            }
            Build current = builds.current();
            Baseline baseline = builds.baselineOf(
                    current, builds.baseline("saved.jsonl"), Optional.of(folder.resolve("saved.jsonl")), any -> true);

            assertThat(baseline.name()).startsWith(parent);
            if (!renamed.equals("jar")) {
                assertThat(baseline.build().isPresent()).isEqualTo(cached || !renamed.equals("plug-in"));
            }
            assertThat(baseline.saved()).extracting(ComparedBenchmark::newBuild).containsExactly(parent);
            save(current, 2, "Queue.add");
        }
    }

    @Test
    void aBenchmarkThatOneBuildLeftOutKeepsItsCounts() throws Exception {
        save("0000001", 1, "Queue.add", "Queue.poll");
        save("0000002", 2, "Queue.add", "Queue.poll");
        save("0000003", 3, "Queue.add");

        assertThat(saved().saved())
                .extracting(result -> result.benchmark().name() + " " + result.newBuild())
                .containsExactlyInAnyOrder("Queue.add 0000003", "Queue.poll 0000002");
    }

    @Test
    void savingToACommittedFileDoesNotMakeAnotherBuild() throws Exception {
        save(repository.builds().current().name(), 1, "Queue.add");
        repository.commit("two");
        String commit = repository.builds().current().name();

        save(commit, 2, "Queue.add");
        assertThat(repository.builds().current().name()).isEqualTo(commit);
        repository.git("add", "--all");
        assertThat(repository.builds().current().name()).isEqualTo(commit);

        Repository.jar(repository.folder().resolve("bench.jar"), "edited");
        assertThat(repository.builds().current().name()).endsWith("+changes");
    }

    @Test
    void aJarIsMeasuredAgainWhileItIsTheSame() throws Exception {
        Path jar = repository.folder().resolve("lib/new.jar");
        Repository.jar(jar, "one");
        Build build = repository.builds().baseline("lib/new.jar").build().orElseThrow();
        save(build.name(), 1, "Queue.add");

        FileTree.remove(place.resolve("kept"));
        assertThat(saved().build()).contains(build);

        Repository.jar(jar, "two");
        FileTree.remove(place.resolve("kept"));
        assertThat(saved().build()).isEmpty();
        assertThat(saved().saved()).hasSize(1);
    }

    @Test
    void aCommitThatDoesNotBuildLeavesTheCounts() throws Exception {
        save(repository.git("rev-parse", "--short", "HEAD").strip(), 1, "Queue.add");
        Builds broken = new Builds(repository.options("echo no compiler; exit 1"), repository.machine());

        Baseline baseline = savedFor(broken);

        assertThat(baseline.build()).isEmpty();
        assertThat(baseline.saved()).hasSize(1);
        assertThat(repository.notes()).last().asString().contains("no compiler");
    }

    @Test
    void aFileWithoutResults() throws Exception {
        Files.writeString(repository.folder().resolve("saved.jsonl"), "{\"benchmark\": \"cut o");

        assertThatThrownBy(this::saved).hasMessageContaining("saved.jsonl must have results");

        Files.writeString(repository.folder().resolve("saved.jsonl"), "{\"name\": \"a package\"}");
        assertThatThrownBy(this::saved).hasMessageContaining("is not a results file");
    }

    @Test
    void aScenarioHasOneLastResultHoweverItsPathWasTyped() throws Exception {
        save("p.jar@00000001", 1, "s.yaml");
        save("p.jar@00000002", 2, "./s.yaml");
        save("p.jar@00000003", 3, "s.yaml");

        assertThat(saved().saved()).map(ComparedBenchmark::newBuild).containsExactly("p.jar@00000003");
    }

    @Test
    void jarsThatShareAFileEachHaveTheirOwnBaseline() throws Exception {
        Build current = repository.builds().current();
        save("0000001", 1, "A.m");
        save(current, 2, "B.m");
        assertThat(baselineOfB(current)).as("a retry of its first run").isEqualTo("0000001");

        save("0000002", 1, "B.m");
        save("0000003", 1, "A.m");
        save(current, 2, "B.m");
        assertThat(baselineOfB(current)).isEqualTo("0000002");
        assertThat(repository.notes()).anyMatch(note -> note.startsWith("The baseline is 0000002, because 0000003"));
    }

    private String baselineOfB(Build current) throws Exception {
        Optional<Path> file = Optional.of(repository.folder().resolve("saved.jsonl"));
        return repository
                .builds()
                .baselineOf(current, named(), file, each -> each.name().equals("B.m"))
                .name();
    }
}
