package dev.drydock.cli.bench;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.cli.given.ScenarioOptions;
import dev.drydock.regression.Benchmark;
import dev.drydock.regression.Build;
import dev.drydock.regression.counts.AcceptedCounts;
import dev.drydock.regression.counts.CountFinding;
import dev.drydock.regression.counts.Counted;
import dev.drydock.regression.counts.Counts;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BenchCountsTest {
    @Test
    void aBenchmarkStaysGuardedWhenItsParametersChange(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("counts.json"), """
                {"jdk": 25, "counts": [{"benchmark": "A.a", "params": {"n": "1"}, "counts": {"bytes": 16}}]}
                """);
        BenchFlags flags = new BenchFlags();
        assertThat(wanted(file, false, flags)).containsExactly(true, false, true);
        assertThat(wanted(file, true, flags)).containsExactly(true, false, true);

        flags.addPattern("A.a");
        assertThat(wanted(file, false, flags)).as("a part of the whole check").containsExactly(true, false, true);
        assertThat(wanted(file, true, flags)).containsOnly(true);

        flags.add("-p", () -> Optional.of("n=2"));
        assertThat(wanted(file, false, flags)).containsOnly(true);
    }

    @Test
    void theSuggestedCommandsAcceptWhatWasChecked(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("counts.json"), """
                {"jdk": 25, "counts": [
                {"benchmark": "A.a", "params": {"n": "1"}, "counts": {"bytes": 16}},
                {"benchmark": "A.a", "params": {"n": "2"}, "counts": {"bytes": 16}},
                {"benchmark": "A.b", "params": {"n": "3"}, "counts": {"bytes": 16}},
                {"benchmark": "A.c", "counts": {"bytes": 16}},
                {"benchmark": "A.d", "params": {"n": "4"}, "counts": {"bytes": 16}},
                {"scenario": "t.yaml", "counts": {"bytes": 16}}]}
                """);
        List<Counted> all = AcceptedCounts.read(file).all();
        Counts any = all.getFirst().counts();
        List<CountFinding> findings = List.of(
                new CountFinding.Changed(all.get(0).benchmark(), any, any, new TreeSet<>()),
                new CountFinding.Same(all.get(1).benchmark(), any),
                new CountFinding.Same(all.get(2).benchmark(), any),
                new CountFinding.Changed(all.get(3).benchmark(), any, any, new TreeSet<>()),
                new CountFinding.Gone(all.get(4).benchmark(), any));
        BenchFlags flags = new BenchFlags();
        flags.add("-t", () -> Optional.of("2"));
        BenchSelection counts = new BenchSelection(AcceptedCounts.read(file), false, flags);
        assertThat(counts.accepting(findings, 25)).containsExactly(flags.words());

        flags.addPattern("A");
        assertThat(counts.accepting(findings, 25))
                .containsExactly(List.of("^A.a$", "-p", "n=1,2", "-t", "2"), List.of("^A.c$", "^A.d$", "-t", "2"));
        assertThat(counts.accepting(findings.subList(3, 4), 25)).containsExactly(flags.words());
        assertThat(counts.accepting(findings, 21)).as("another JDK").containsExactly(List.of("-t", "2"));
        CountFinding scenario = new CountFinding.Changed(all.get(5).benchmark(), any, any, new TreeSet<>());
        assertThat(counts.accepting(List.of(findings.get(2), scenario), 25))
                .containsExactly(List.of("^A.b$", "t.yaml", "-p", "n=3", "-t", "2"));

        flags.add("-p", () -> Optional.of("n=1"));
        assertThat(counts.accepting(findings, 25)).containsExactly(flags.words());
    }

    @Test
    void theSuggestedCommandKeepsTheValuesOfTheFileWhenAParameterIsAdded(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("counts.json"), """
                {"jdk": 25, "counts": [
                {"benchmark": "A.a", "params": {"n": "1"}, "counts": {"bytes": 16}},
                {"benchmark": "A.a", "params": {"n": "2"}, "counts": {"bytes": 16}}]}
                """);
        List<Counted> all = AcceptedCounts.read(file).all();
        List<Benchmark> now = Stream.of("1", "2")
                .map(n -> new Benchmark("A.a", "", new TreeMap<>(Map.of("n", n, "m", "9"))))
                .toList();
        List<CountFinding> findings = Stream.<CountFinding>concat(
                        now.stream()
                                .map(each -> new CountFinding.New(
                                        each, all.getFirst().counts())),
                        all.stream().map(each -> new CountFinding.Gone(each.benchmark(), each.counts())))
                .toList();
        BenchFlags flags = new BenchFlags();
        flags.addPattern("A");
        assertThat(new BenchSelection(AcceptedCounts.read(file), false, flags).accepting(findings, 25))
                .containsExactly(List.of("^A.a$", "-p", "n=1,2"));

        flags.add("-p", () -> Optional.of("n=1,2"));
        BenchSelection accepting = new BenchSelection(AcceptedCounts.read(file), true, flags);
        assertThat(accepting.removed(now)).isEqualTo(all);
        assertThat(accepting.removed(now.subList(0, 1))).containsExactly(all.getFirst());
        assertThat(accepting.removed(List.of(all.getFirst().benchmark()))).isEmpty();
        assertThat(new BenchSelection(AcceptedCounts.read(file), false, flags).removed(List.of()))
                .isEqualTo(all);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "-e", "-f", "-i", "-r", "-w", "-wi", "-p", "-l", "-lp", "-rf", "-rff", "-wf", "-wmb", "-jvm", "-t"
            })
    void aFlagThatIsNotFollowedIsNamed(String flag, @TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("counts.json"), """
                {"jdk": 25, "counts": [{"scenario": "removed.yaml", "counts": {"events": 1}}]}
                """);
        BenchFlags flags = new BenchFlags();
        flags.add(flag, () -> Optional.of("1"));
        StringWriter err = new StringWriter();
        BenchCountsText text =
                new BenchCountsText(new PrintWriter(new StringWriter()), new PrintWriter(err), List.of());

        new BenchCounts(file, false, flags, new ScenarioOptions(), null, text, () -> false).run();

        assertThat(err.toString().split("\\s")).contains("warning:", flag);
    }

    @Test
    void aPatternThatMatchesNothingIsNamed(@TempDir Path folder) throws IOException {
        Files.createDirectory(folder.resolve("META-INF"));
        Files.writeString(folder.resolve(Build.BENCHMARK_LIST), "JMH S 8 a.Parser S 3 a.b S 6 fields S 3 All\n");
        List<Build> builds = List.of(new Build("new", List.of(folder)));

        assertThat(BenchPatterns.unused(List.of("Parser", "fields"), builds)).isEmpty();
        assertThat(BenchPatterns.unused(List.of("Parser", "feilds"), builds))
                .singleElement()
                .asString()
                .contains("warning", "matches feilds", "'fields'");
        assertThat(BenchPatterns.unused(List.of("Pasrer", "feilds"), builds))
                .as("an error instead")
                .isEmpty();
    }

    @Test
    void aScenarioKeepsItsNameHoweverItsPathIsTyped(@TempDir Path folder) throws IOException {
        String name = Files.createFile(folder.resolve("t.yaml")).toString();
        String other = Files.createFile(folder.resolve("u.yaml")).toString();
        Path file = Files.writeString(folder.resolve("counts.json"), """
                {"jdk": 25, "counts": [{"scenario": "%s", "counts": {"events": 1}}]}
                """.formatted(name.replace("\\", "\\\\")));
        BenchSelection counts = new BenchSelection(AcceptedCounts.read(file), false, new BenchFlags());

        assertThat(counts.spelling(folder.resolve("./t.yaml").toString())).isEqualTo(name);
        assertThat(counts.spelling(other)).isEqualTo(other);
    }

    @Test
    void ofConflictingLinesTheFirstCountsAndTheOthersAreNamed(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(
                folder.resolve("counts.json"), """
                {"jdk": %d, "counts": [
                {"scenario": "merged.yaml", "counts": {"events": 1}},
                {"scenario": "merged.yaml", "counts": {"events": 2}},
                {"scenario": "twice.yaml", "counts": {"events": 3}},
                {"scenario": "twice.yaml", "counts": {"events": 3}}]}
                """.formatted(Runtime.version().feature()));
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        BenchCountsText text = new BenchCountsText(new PrintWriter(out), new PrintWriter(err), List.of());
        AcceptedCounts read = AcceptedCounts.read(file);

        BenchFlags flags = new BenchFlags();
        flags.add("-t4", Optional::empty);

        new BenchCounts(file, false, flags, new ScenarioOptions(), null, text, () -> false).run();

        assertThat(err.toString())
                .contains("conflicting lines for merged.yaml", "does not record flags")
                .doesNotContain("twice");
        assertThat(out.toString()).contains("2 of 2 differ");
        assertThat(read.accepting(List.of(), read.jdk()).all())
                .extracting(each -> each.counts().exact().get("events"))
                .containsExactly(1.0, 3.0);
    }

    private static List<Boolean> wanted(Path file, boolean accept, BenchFlags flags) {
        BenchSelection counts = new BenchSelection(AcceptedCounts.read(file), accept, flags);
        return Stream.of(Map.of("n", "1"), Map.of("n", "2"), Map.of("n", "1", "m", "1"))
                .map(params -> counts.isWanted(new Benchmark("A.a", "", new TreeMap<>(params))))
                .toList();
    }

    @Test
    void anExcludedBenchmarkIsNotRemoved(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("counts.json"), """
                {"jdk": 25, "counts": [{"benchmark": "A.a", "counts": {"bytes": 16}}]}
                """);
        BenchFlags flags = new BenchFlags();
        assertThat(new BenchSelection(AcceptedCounts.read(file), false, flags).removed(List.of()))
                .hasSize(1);

        flags.add("-e", () -> Optional.of("B.b"));
        assertThat(new BenchSelection(AcceptedCounts.read(file), false, flags).removed(List.of()))
                .hasSize(1);
        flags.add("-e", () -> Optional.of("C.c,A.a"));
        assertThat(new BenchSelection(AcceptedCounts.read(file), false, flags).removed(List.of()))
                .isEmpty();
    }

    @Test
    void aParameterThatNoBenchmarkHasIsNamed() {
        Benchmark sized = new Benchmark("A.a", "avgt", new TreeMap<>(Map.of("size", "8")));
        BenchFlags flags = new BenchFlags();
        flags.add("-p", () -> Optional.of("size=1,2"));
        flags.add("-p", () -> Optional.of("sise=3"));

        assertThat(BenchPatterns.unusedParams(flags, List.of(sized)))
                .singleElement()
                .asString()
                .startsWith("warning: -p sise has no effect")
                .contains("size");
    }
}
