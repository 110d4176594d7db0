package dev.drydock.cli.bench;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.cli.Done;
import dev.drydock.cli.terminal.Exit;
import dev.drydock.cli.terminal.Interruption;
import dev.drydock.regression.Benchmark;
import dev.drydock.regression.BrokenBenchmark;
import dev.drydock.regression.ProcessTurn;
import dev.drydock.regression.Race;
import dev.drydock.regression.comparison.BuildComparison;
import dev.drydock.regression.comparison.ComparisonOrigin;
import dev.drydock.regression.comparison.Shard;
import dev.drydock.regression.comparison.TimeBudget;
import dev.drydock.regression.decision.DecisionRule;
import dev.drydock.regression.history.ResultFile;
import dev.drydock.regression.turns.BenchmarkJava;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the user reads of a whole comparison, in which each pair of processes differs by the same share. */
class BenchComparisonTest {
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    private TimeBudget budget = TimeBudget.NONE;
    private boolean strict;
    private Shard shard = Shard.ALL;
    private List<String> onlyNew = List.of();

    @TempDir
    private Path folder;

    /** Benchmarks by name, with the time of the new build as a share of the old one's; a broken one has none. */
    private record GivenRace(Map<String, Double> ratios, List<String> onlyNew) implements Race {
        @Override
        public List<Benchmark> benchmarks() {
            return named(ratios.keySet());
        }

        @Override
        public List<Benchmark> unmatched() {
            return named(onlyNew);
        }

        private static List<Benchmark> named(Collection<String> names) {
            return names.stream()
                    .map(name -> new Benchmark("org.example." + name, "avgt", new TreeMap<>()))
                    .toList();
        }

        @Override
        public List<String> notes() {
            return List.of("only in new: Other.other");
        }

        @Override
        public List<ProcessTurn> round(Benchmark benchmark) {
            double ratio = ratios.get(benchmark.name().replace("org.example.", ""));
            if (Double.isNaN(ratio)) {
                throw new BrokenBenchmark("new: it fell over");
            }
            List<ProcessTurn> turns = new ArrayList<>();
            for (int i = 0; i < 10; i++) {
                double nanos = 1000 * (i % 2 == 0 ? 1 : ratio);
                turns.add(new ProcessTurn(i % 2, false, 20, nanos, nanos, 16, Map.of()));
            }
            return turns;
        }

        @Override
        public void close() {
            // There is nothing to end.
        }
    }

    private int compare(Map<String, Double> ratios, boolean json, Optional<ResultFile> file) {
        BuildComparison comparison = new BuildComparison(
                new GivenRace(new TreeMap<>(ratios), onlyNew),
                shard,
                DecisionRule.of(0.03, 20),
                new ComparisonOrigin("old", "new", "a machine", "", ""),
                result -> List.of("its reason"));
        BenchComparison shown = new BenchComparison(
                20, (names, pairs) -> names, strict, json, file, new BenchmarkJava(Path.of("jdk"), "17.0.9", 17));
        try (Interruption interruption = new Interruption(new PrintWriter(err), "")) {
            return shown.run(comparison, budget, new PrintWriter(out), new PrintWriter(err), interruption)
                    .exitStatus();
        }
    }

    @Test
    void theLastLinesSayWhatFails() {
        int status = compare(Map.of("A.a", 1.0, "B.b", 1.1, "C.c", Double.NaN, "D.d", 0.9), false, Optional.empty());

        assertThat(status).isEqualTo(Exit.FAILED);
        assertThat(out.toString().replaceAll("\\d+ s\\b", "1 s")).isEqualTo("""
                A.a  no difference (within 3 %)                  6 pairs, 1 s
                B.b  slower by 10.00 % (10.00 to 10.00 %)        12 pairs, 1 s
                    its reason
                C.c  failed
                    new: it fell over
                D.d  faster by 10.00 % (10.00 to 10.00 %)        6 pairs, 1 s

                1 of 3 slower, 1 failed, 1 faster; 1 s on JDK 17.0.9
                Exit status 1: B.b slower; C.c failed
                """);
        assertThat(err.toString()).isEqualToIgnoringNewLines("only in new: Other.other");
    }

    @Test
    void aHugeSlowdownFailsAfterTwoPairs() {
        Path file = folder.resolve("results.jsonl");

        assertThat(compare(Map.of("A.a", 500.0), false, Optional.of(ResultFile.of(file))))
                .isEqualTo(Exit.FAILED);
        assertThat(out.toString())
                .containsPattern("A.a  slower by a factor of 500 +2 pairs")
                .contains("Exit status 1: A.a slower");
        assertThat(file).content().contains("\"verdict\":\"slower\",\"change\":499.0");
    }

    @Test
    void whatWasNotMeasuredIsNotChecked() {
        budget = TimeBudget.of(Duration.ofSeconds(-1));
        Map<String, Double> same = Map.of("A.a", 1.0, "B.b", 1.0);

        assertThat(compare(same, false, Optional.empty())).isEqualTo(Exit.ENVIRONMENT);
        assertThat(out.toString().replaceAll("\\d+ s\\b", "1 s")).isEqualTo("""
                A.a  not checked: the budget was used up
                B.b  not checked: the budget was used up

                2 not checked; 1 s on JDK 17.0.9
                Exit status 3: nothing was compared
                This compares what is left:
                  '^org.example.A.a$' '^org.example.B.b$'
                """);
        strict = true;
        assertThat(compare(same, true, Optional.empty())).isEqualTo(Exit.FAILED);
        assertThat(out.toString()).contains("\"verdict\":\"not checked\"");
    }

    @Test
    void aShardWithoutBenchmarksPasses() {
        shard = new Shard(2, 2);

        assertThat(compare(Map.of("A.a", 1.1), false, Optional.empty())).isEqualTo(Exit.OK);
        assertThat(out.toString()).isEqualToIgnoringNewLines("This shard has no benchmarks.");
    }

    @Test
    void aShardWithOnlyANewBenchmarkPassesAsTheWholeSuiteDoes() {
        onlyNew = List.of("B.b", "C.c");
        shard = new Shard(2, 2);

        assertThat(compare(Map.of("A.a", 1.0), false, Optional.empty())).isEqualTo(Exit.OK);
        assertThat(out.toString()).isEqualToIgnoringNewLines("This shard has no benchmarks that both builds have.");

        shard = Shard.ALL;
        assertThat(compare(Map.of("A.a", 1.0), false, Optional.empty())).isEqualTo(Exit.OK);
    }

    @Test
    void aSuiteWithOnlyNewBenchmarksComparesNothing() {
        onlyNew = List.of("B.b", "C.c");
        shard = new Shard(2, 2);

        assertThat(compare(Map.of(), false, Optional.empty())).isEqualTo(Exit.ENVIRONMENT);
        assertThat(out.toString()).contains("Exit status 3: nothing was compared");
    }

    @Test
    void resultsAreSavedAndPrintedAsJson() throws Exception {
        Path file = folder.resolve("results.jsonl");

        int status = compare(Map.of("A.a", 1.0, "B.b", 0.9), true, Optional.of(ResultFile.of(file)));

        assertThat(status).isEqualTo(Exit.OK);
        assertThat(out.toString().lines())
                .hasSize(2)
                .allMatch(line -> line.startsWith("{\"benchmark\":\"org.example."))
                .isEqualTo(Files.readAllLines(file));
        assertThat(err.toString()).contains("none of 2 slower, 1 faster");
    }

    @Test
    void aFailedBenchmarkHasItsLineOfJson() {
        assertThat(compare(Map.of("A.a", 1.0, "B.b", Double.NaN), true, Optional.empty()))
                .isEqualTo(Exit.FAILED);
        assertThat(out.toString().lines()).hasSize(2).last().asString().contains("B.b", "not checked");
        assertThat(err.toString()).contains("it fell over");
    }

    @Test
    void aWrongCommandLineIsASentence() {
        Stream.of(
                        "--against x --margin 3 | did you mean 3%?",
                        "--against x --shard 0/4 | counted from 1",
                        "--against x --shard 5/4 | such as 2/4",
                        "--against x --budget 20 | must be a duration",
                        "--budget 20m | --budget only applies to comparisons",
                        "--peers --counts x no-such-peer | --counts is not checked with --peers",
                        "--peers --model x no-such-peer | --model and --set have no effect",
                        "--counts x --set seed=2 | --model and --set have no effect",
                        "--counts x --json | --json does not apply to --counts",
                        "--against | --against needs a value",
                        "--strict | --strict only applies to comparisons",
                        "new.jar --against old.jar | drydock bench --jar new.jar --against old.jar",
                        "--against x --save h -o ./h | -o would overwrite the file of --save",
                        "--against x --save h -rff h | -rff would overwrite the file of --save",
                        "--against x --save jmh-result.json -rf JSON | choose another name for -rff",
                        "--against h -o h | -o would overwrite the file of --against",
                        "--counts h -o h | -o would overwrite the file of --counts",
                        "--jar h -o h | -o would overwrite the file of --jar",
                        "--against x -f 0 | -f must be at least 1",
                        "--against x -wii 3 | did you mean '-wi'?",
                        "--against x --threshold 5% | did you mean '--margin'?",
                        "--tolerance=5% | did you mean '--margin'?",
                        "--wi 3 | did you mean JMH's '-wi'?",
                        "leader-partition | drydock run leader-partition",
                        "leader-partition Pick --against x | remove Pick")
                .forEach(line -> {
                    List<String> words = new ArrayList<>(List.of("bench"));
                    words.addAll(List.of(line.substring(0, line.indexOf(" | ")).split(" ", -1)));

                    Done done = Done.drydock(words.toArray());

                    assertThat(done.err()).contains(line.substring(line.indexOf(" | ") + 3));
                    assertThat(done.status()).isEqualTo(Exit.WRONG_INPUT);
                    assertThat(done.out()).isEmpty();
                });
    }
}
