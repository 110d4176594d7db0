package dev.drydock.regression.turns;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.regression.Benchmark;
import dev.drydock.regression.Build;
import dev.drydock.regression.ProcessTurn;
import dev.drydock.regression.counts.CountsCheck;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Real JMH. Operations are so slow that a single byte of JMH in a turn would show. An array has a header of 16 bytes. */
@Timeout(600)
@Tag("process")
class LoopBytesTest {
    private static final String BODY = """
            static Object after(long millis, Object result) throws Exception {
                java.util.concurrent.locks.LockSupport.parkNanos(1_000_000 * millis);
                return result;
            }
            @Benchmark public Object nothing() throws Exception { return after(2, null); }
            @Benchmark public Object array() throws Exception { return after(2, new byte[8]); }
            @Benchmark public int local() { return new int[] {1, 2}[1]; }
            @Benchmark public Object slow() throws Exception { return after(400, new byte[8]); }
            @State(Scope.Thread) public static class Prepared {
                public Object kept;
                @Setup(Level.Iteration) public void early() { kept = new byte[900_000]; }
                @Setup(Level.Invocation) public void open() { kept = new byte[5_000]; }
                @TearDown(Level.Invocation) public void close() { kept = new byte[3_000]; }
            }
            @Benchmark public Object prepared(Prepared state) throws Exception { return array(); }
            @State(Scope.Thread) @AuxCounters(AuxCounters.Type.EVENTS) public static class Events { public long events; }
            @State(Scope.Thread) @AuxCounters public static class Calls { public long calls; }
            @Benchmark public Object counted(Events one, Calls other) throws Exception {
                one.events += 3;
                other.calls++;
                return array();
            }
            @State(Scope.Benchmark) public static class Helper {
                volatile Object kept;
                volatile boolean asked;
                @Setup public void start() {
                    Thread thread = new Thread(() -> {
                        for (; ; Thread.yield()) if (asked) { kept = new byte[1_000]; asked = false; }
                    });
                    thread.setDaemon(true);
                    thread.start();
                }
            }
            @Benchmark public Object helped(Helper helper) throws Exception {
                for (helper.asked = true; helper.asked; ) Thread.yield();
                return array();
            }
            @Benchmark @Group("mixed") public Object read() throws Exception { return after(1, null); }
            @Benchmark @Group("mixed") public Object write() throws Exception { return after(4, new byte[104]); }
            @Benchmark @Group("fixtures") public Object look(Prepared state) throws Exception { return read(); }
            @Benchmark @Group("fixtures") public Object change() throws Exception { return write(); }
            @Benchmark @Group("shared") public int idle() { return 1; }
            @Benchmark @Group("shared") public Object ask(Helper helper) throws Exception { return helped(helper); }
            @Benchmark @Group("partly") public Object silent() throws Exception { return read(); }
            @Benchmark @Group("partly") public Object tell(Events one, Calls other) throws Exception { return counted(one, other); }
            """;

    @TempDir
    static Path folder;

    private static Build build;

    @BeforeAll
    static void compile() throws IOException {
        // A sealed jar is the hardest case for the changed copies of its classes.
        Path classes =
                CompiledBenchmarks.build("build", folder, BODY).classPath().getFirst();
        Path jar = folder.resolve("sealed.jar");
        Path manifest = Files.writeString(folder.resolve("manifest"), "Sealed: true\n");
        ToolProvider.findFirst("jar")
                .orElseThrow()
                .run(System.out, System.err, "cfm", jar.toString(), manifest.toString(), "-C", classes.toString(), ".");
        build = new Build("build", CompiledBenchmarks.withJmh(jar));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0    | nothing -bm all
            24   | array -bm all
            24   | slow
            24   | prepared -bm all
            24   | prepared -bm all -t 4
            24   | array -t 2 -jvmArgs -Djmh.executor=FJP
            24   | array -wmb nothing
            1040 | helped
            60   | mixed -bm all
            60   | fixtures -bm all
            NaN  | shared
            30   | mixed -tg 3,1
            180  | mixed -bs 3 -wbs 3
            48   | array -bm all -bs 2 -wbs 2
            96   | array -bm all -bs 4
            2400 | array -bm thrpt,avgt -bs 100 -wbs 100
            2400 | prepared -t 2 -bs 100 -wbs 100
            12   | array -bm all -opi 4 -bs 2 -wbs 2
            """)
    void bytesAreThoseOfTheBenchmarkAlone(double bytes, String words) {
        try (JmhRace race = start(words)) {
            for (Benchmark benchmark : race.benchmarks()) {
                List<Double> turns =
                        race.round(benchmark).stream().map(ProcessTurn::bytes).toList();

                // The JVM allocates in a worker when it loads a class or asks for a compilation.
                assertThat(turns)
                        .as(benchmark.mode())
                        .contains(bytes)
                        .allMatch(each -> Double.compare(each, bytes) >= 0);
            }
        }
    }

    @Test
    void withoutTheOptimizingCompilerAnObjectCountsEvenIfItDoesNotEscape() {
        try (JmhRace race = start("local -jvmArgsAppend -XX:-TieredCompilation -jvmArgsPrepend -Xbatch")) {
            assertThat(race.round(race.benchmarks().getFirst(), List.of(CountsCheck.NOT_OPTIMIZED)))
                    .allMatch(turn -> turn.bytes() >= 24);
        }
    }

    /** A turn has time for a few calls, so it ends in the middle of a batch. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1  | counted
            2  | counted -wbs 2
            49 | counted -wbs 49
            3  | counted
            1  | counted -t 3
            2  | partly -tg 1,2
            """)
    void countersAreThoseOfAWholeBatch(int batch, String words) {
        try (JmhRace race = start(words + " -bm thrpt,avgt -bs " + batch)) {
            for (Benchmark benchmark : race.benchmarks()) {
                assertThat(race.round(benchmark))
                        .extracting(ProcessTurn::counts)
                        .hasSize(4)
                        .containsOnly(Map.of("events", 3.0 * batch, "calls", 1.0 * batch));
            }
        }
    }

    private static JmhRace start(String words) {
        JmhCommand command =
                new JmhCommand(BenchmarkJava.own(), List.of((words + " -wi 1 -w 5ms -i 3 -r 5ms").split(" ")));
        return JmhRace.start(List.of(Side.of(build)), command, folder.resolve("log"), new Random(1));
    }
}
