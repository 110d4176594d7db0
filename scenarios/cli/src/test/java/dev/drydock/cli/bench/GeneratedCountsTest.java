package dev.drydock.cli.bench;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.cli.terminal.Exit;
import dev.drydock.cli.terminal.Interruption;
import dev.drydock.regression.Benchmark;
import dev.drydock.regression.BrokenBenchmark;
import dev.drydock.regression.ComparedBenchmark;
import dev.drydock.regression.ProcessTurn;
import dev.drydock.regression.Race;
import dev.drydock.regression.comparison.BenchmarkOutcome.Compared;
import dev.drydock.regression.comparison.BuildComparison;
import dev.drydock.regression.comparison.ComparisonOrigin;
import dev.drydock.regression.comparison.ComparisonProgress;
import dev.drydock.regression.comparison.Shard;
import dev.drydock.regression.comparison.TimeBudget;
import dev.drydock.regression.counts.AcceptedCounts;
import dev.drydock.regression.counts.CountFinding;
import dev.drydock.regression.counts.CountsCheck;
import dev.drydock.regression.decision.DecisionRule;
import dev.drydock.regression.history.ResultJson;
import dev.drydock.regression.turns.BenchmarkJava;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Suites whose true counts are known, with accepted counts and saved results. The property {@code suites} sets their number. */
class GeneratedCountsTest {
    private static final int JDK = 21;
    private static final int NONE = -1;
    private static final int VARYING = -2;
    private static final AcceptedCounts EMPTY = new AcceptedCounts(0, List.of());

    private Random random;

    /** A benchmark in one build. Its bytes depend on the JDK. */
    private record Code(String name, int bytes, int events, boolean fails) {
        Benchmark benchmark() {
            return new Benchmark(name, "", new TreeMap<>());
        }

        ProcessTurn turn(int side, int number, int jdk) {
            if (fails) {
                throw new BrokenBenchmark("it threw");
            }
            double count = events == VARYING ? number : events;
            return new ProcessTurn(
                    side, number < 4, 100_000, 9, 9, bytes + jdk, events == NONE ? Map.of() : Map.of("events", count));
        }
    }

    /** Builds with the same benchmarks. */
    private record Builds(int jdk, List<List<Code>> sides) implements Race {
        @Override
        public List<Benchmark> benchmarks() {
            return sides.getFirst().stream().map(Code::benchmark).toList();
        }

        @Override
        public List<String> notes() {
            return List.of();
        }

        @Override
        public List<ProcessTurn> round(Benchmark benchmark) {
            int at = benchmarks().indexOf(benchmark);
            int count = sides.size();
            return IntStream.range(0, 7 * count)
                    .mapToObj(i -> sides.get(i % count).get(at).turn(i % count, i / count, jdk))
                    .toList();
        }

        @Override
        public void close() {}
    }

    static IntStream seeds() {
        return IntStream.range(0, Integer.getInteger("suites", 40));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void acceptedCounts(int seed, @TempDir Path folder) {
        List<Code> old = suite(seed);
        List<Code> now = changed(old);
        int jdk = JDK + 4 * random.nextInt(2);
        AcceptedCounts file = accept(EMPTY, old, JDK);
        assertThat(check(file, now, jdk)).isEqualTo(expected(old, now, jdk));

        AcceptedCounts next = accept(file, now, jdk);
        assertThat(next).isEqualTo(accept(EMPTY, now.reversed(), jdk)).isEqualTo(accept(next, now, jdk));
        assertThat(check(next, now, jdk)).isEqualTo(Exit.OK);

        List<Code> failing = new ArrayList<>(now);
        Code failed = new Code(now.getFirst().name, 0, NONE, true);
        failing.set(0, failed);
        assertThat(check(file, failing, jdk)).isEqualTo(Exit.FAILED);
        AcceptedCounts partial = accept(file, failing, jdk);
        if (jdk == JDK) {
            assertThat(partial.of(failed.benchmark())).isEqualTo(file.of(failed.benchmark()));
        } else {
            assertThat(partial.of(failed.benchmark()).orElseThrow().exact()).doesNotContainKey("bytes");
            assertThat(check(partial, now, jdk))
                    .as("bytes that were never accepted")
                    .isEqualTo(Exit.FAILED);
        }
        assertThat(accept(partial, now, jdk)).isEqualTo(next);
        partial.write(folder.resolve("counts.json"));
        assertThat(AcceptedCounts.read(folder.resolve("counts.json"))).isEqualTo(partial);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void savedResults(int seed) {
        List<Code> older = suite(seed);
        List<Code> old = changed(older);
        List<Code> now = changed(old);
        int jdk = JDK + 4 * random.nextInt(2);
        List<ComparedBenchmark> saved = save(older, old);
        int status = expected(old, now, jdk);

        assertThat(against(saved, now, jdk, Shard.ALL, false)).isEqualTo(status);
        assertThat(against(saved.reversed(), now.reversed(), jdk, Shard.ALL, false))
                .isEqualTo(status);
        assertThat(against(saved, now, jdk, Shard.ALL, true))
                .as("no time was checked")
                .isEqualTo(Exit.FAILED);
        List<Code> added = List.of(new Code("New.a", 0, 1, false));
        List<Integer> shards = new ArrayList<>();
        for (Shard shard : List.of(new Shard(1, 2), new Shard(2, 2))) {
            shards.add(against(saved, now, jdk, shard, false));
            assertThat(against(saved, added, jdk, shard, false)).isEqualTo(Exit.ENVIRONMENT);
        }
        assertThat(shards).contains(status);
        assertThat(shards.contains(Exit.FAILED)).isEqualTo(status == Exit.FAILED);
    }

    /** A benchmark that is added before the others moves each of them to the next shard. */
    @ParameterizedTest
    @MethodSource("seeds")
    void shardsWithTheirOwnResults(int seed) {
        List<Code> old = suite(seed);
        List<Code> now = changed(old);
        List<Code> grown = new ArrayList<>(now);
        grown.addFirst(new Code("A.added", 0, 1, false));
        int count = Math.min(old.size(), 2);
        List<Integer> statuses = new ArrayList<>();
        for (int shard = 0; shard < count; shard++) {
            int number = shard;
            List<Code> own = old.stream()
                    .filter(code -> old.indexOf(code) % count == number)
                    .toList();
            statuses.add(against(save(own, own), grown, JDK, new Shard(shard + 1, count), false));
        }
        assertThat(statuses.stream().max(Integer::compare)).contains(expected(old, now, JDK));
    }

    private List<Code> suite(int seed) {
        random = new Random(seed);
        return IntStream.rangeClosed(0, random.nextInt(3))
                .mapToObj(i -> new Code("A.m" + i, 1000 * random.nextInt(3), random.nextInt(VARYING, 3), false))
                .toList();
    }

    private List<Code> changed(List<Code> suite) {
        return suite.stream()
                .map(code -> new Code(
                        code.name,
                        code.bytes + (random.nextInt(4) == 0 ? 64 : 0),
                        code.events + (code.events >= 0 && random.nextInt(4) == 0 ? 1 : 0),
                        false))
                .toList();
    }

    /** Any change of a comparable count fails, and a pass needs such a count. */
    private static int expected(List<Code> old, List<Code> now, int jdk) {
        if (jdk == JDK) {
            return old.equals(now) ? Exit.OK : Exit.FAILED;
        }
        if (IntStream.range(0, old.size()).anyMatch(i -> old.get(i).events != now.get(i).events)) {
            return Exit.FAILED;
        }
        return old.stream().anyMatch(code -> code.events >= 0) ? Exit.OK : Exit.ENVIRONMENT;
    }

    private static List<CountFinding> measure(AcceptedCounts file, List<Code> suite, int jdk, boolean accept) {
        Builds race = new Builds(jdk, List.of(suite));
        CountsCheck check = new CountsCheck(file, jdk, accept);
        return race.benchmarks().stream()
                .map(each -> check.check(each, race::round, race::round))
                .toList();
    }

    private static AcceptedCounts accept(AcceptedCounts file, List<Code> suite, int jdk) {
        return file.accepting(measure(file, suite, jdk, true), jdk);
    }

    private static int check(AcceptedCounts file, List<Code> suite, int jdk) {
        StringWriter out = new StringWriter();
        BenchCountsText text = new BenchCountsText(new PrintWriter(out), new PrintWriter(out), List.of());
        List<CountFinding> findings = measure(file, suite, jdk, false);
        findings.forEach(text::print);
        int status = text.summary(findings, Path.of("c.json"), false, java(jdk), file.jdk());
        assertThat(out.toString().matches("(?s).*(differ from|failed).*")).isEqualTo(status == Exit.FAILED);
        assertThat(out.toString().contains("bytes were not checked")).isEqualTo(jdk != file.jdk());
        assertThat(out.toString()).doesNotContain("bytes of A.");
        findings.stream()
                .filter(each -> each instanceof CountFinding.Same || each instanceof CountFinding.Changed)
                .map(CountFinding::benchmark)
                .forEach(each -> assertThat(out.toString().contains("events of " + each.name()))
                        .isEqualTo(suite.stream()
                                .anyMatch(code -> code.name.equals(each.name()) && code.events == VARYING)));
        return status;
    }

    private static List<ComparedBenchmark> save(List<Code> older, List<Code> old) {
        List<ComparedBenchmark> saved = new ArrayList<>();
        Builds race = new Builds(JDK, List.of(older, old));
        BuildComparison comparison =
                new BuildComparison(race, Shard.ALL, DecisionRule.of(0.03, 2), origin(JDK), any -> List.of());
        for (var outcome : comparison.run(new ComparisonProgress() {}, TimeBudget.NONE)) {
            ComparedBenchmark result = ((Compared) outcome).result();
            saved.add(ResultJson.read(ResultJson.write(result)));
            assertThat(saved.getLast().verdict()).isEqualTo(result.verdict());
            assertThat(saved.getLast().counts()).isEqualTo(result.counts());
            assertThat(saved.getLast().time().map(ComparedBenchmark.Change::verdict))
                    .isEqualTo(result.time().map(ComparedBenchmark.Change::verdict));
        }
        return saved;
    }

    private int against(List<ComparedBenchmark> saved, List<Code> suite, int jdk, Shard shard, boolean strict) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        boolean json = random.nextBoolean();
        BuildComparison comparison = new BuildComparison(new Builds(jdk, List.of(suite)), shard, saved, origin(jdk));
        try (Interruption interruption = new Interruption(new PrintWriter(err), "")) {
            int status = new BenchComparison(2, (names, pairs) -> names, strict, json, Optional.empty(), java(jdk))
                    .run(comparison, TimeBudget.NONE, new PrintWriter(out), new PrintWriter(err), interruption)
                    .exitStatus();
            String text = (json ? err : out).toString();
            assertThat(text.contains(status == Exit.OK ? "Exit status" : "Exit status " + status))
                    .isEqualTo(status != Exit.OK);
            assertThat(text.contains("bytes: not checked"))
                    .isEqualTo(jdk != JDK && !comparison.benchmarks().isEmpty());
            if (json) {
                List<ComparedBenchmark> lines =
                        out.toString().lines().map(ResultJson::read).toList();
                assertThat(lines).hasSameSizeAs(comparison.benchmarks());
                boolean worse = lines.stream()
                        .flatMap(line -> line.counts().values().stream())
                        .anyMatch(count -> count.after() > count.before());
                assertThat(worse || strict).isEqualTo(status == Exit.FAILED);
            }
            return status;
        }
    }

    private static ComparisonOrigin origin(int jdk) {
        return new ComparisonOrigin("old", "new", "EPYC, JDK " + jdk + ".0.1", "", "");
    }

    private static BenchmarkJava java(int jdk) {
        return new BenchmarkJava(Path.of("jdk"), jdk + ".0.1", jdk);
    }
}
