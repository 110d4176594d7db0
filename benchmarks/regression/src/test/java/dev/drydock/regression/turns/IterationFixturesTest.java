package dev.drydock.regression.turns;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.regression.Benchmark;
import dev.drydock.regression.Build;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Real JMH. The benchmarks report as their only count how often a fixture of an iteration has run. */
@Timeout(600)
@Tag("process")
class IterationFixturesTest {
    private static final String BODY = """
            @State(Scope.Benchmark) public static class Buffer {
                volatile int opened, closed;
                @Setup(Level.Iteration) public void open(BenchmarkParams any) { if (opened++ != closed) throw new Error("open"); }
                @TearDown(Level.Iteration) public void close() { if (++closed != opened) throw new Error("closed"); }
                @TearDown public void end() { if (closed != opened) throw new Error("left open"); }
            }
            @State(Scope.Thread) public static class Tied { @Setup(Level.Iteration) public void watch(Control control) {} }
            @AuxCounters(AuxCounters.Type.EVENTS) @State(Scope.Thread) public static class Seen {
                long sum;
                public long setups() { return sum; }
                @Setup(Level.Iteration) public void reset() { sum = 0; }
            }
            @Benchmark @Measurement(time = 3600) public void seldom(Buffer buffer, Seen seen) { seen.sum += buffer.opened; }
            @Benchmark @Measurement(time = 1, timeUnit = TimeUnit.MILLISECONDS)
            public void often(Buffer buffer, Seen seen) { seen.sum += buffer.opened; }
            @Benchmark @Measurement(time = 3600) public void tied(Buffer buffer, Tied tied, Seen seen) { seen.sum += buffer.opened; }
            @Benchmark @Group("both") @Measurement(time = 3600) public void one(Buffer buffer, Seen seen) { seen.sum += buffer.opened; }
            @Benchmark @Group("both") @Measurement(time = 3600) public void two(Buffer buffer, Seen seen) { seen.sum += buffer.opened; }
            """;

    @TempDir
    static Path folder;

    private static Build build;

    @BeforeAll
    static void compile() throws IOException {
        build = CompiledBenchmarks.build("build", folder, BODY);
    }

    private static JmhRace start(String words) {
        JmhCommand command = new JmhCommand(BenchmarkJava.own(), List.of(words.split(" ")));
        return JmhRace.start(List.of(Side.of(build)), command, folder.resolve("log"), new Random(1));
    }

    private static List<Double> setups(JmhRace race, String name) {
        return race.round(new Benchmark("sample.Sample." + name, "thrpt", new TreeMap<>())).stream()
                .map(turn -> turn.counts().get("setups"))
                .toList();
    }

    @Test
    void theyRunAsOftenAsTheBenchmarksOwnIterations() {
        try (JmhRace race = start("-wi 2 -w 5ms -i 3")) {
            assertThat(setups(race, "seldom")).containsExactly(1.0, 1.0, 2.0, 2.0, 2.0);
            assertThat(setups(race, "both")).containsExactly(1.0, 1.0, 2.0, 2.0, 2.0);
            assertThat(setups(race, "often")).containsExactly(1.0, 2.0, 3.0, 4.0, 5.0);
            assertThat(setups(race, "tied")).containsExactly(1.0, 2.0, 3.0, 4.0, 5.0);
        }
    }

    @Test
    void aGivenLengthMakesEachTurnAnIteration() {
        try (JmhRace race = start("-wi 1 -w 5ms -i 2 -r 5ms")) {
            assertThat(setups(race, "seldom")).containsExactly(1.0, 2.0, 3.0);
        }
    }
}
