package dev.drydock.regression.turns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.protocol.InputException;
import dev.drydock.regression.Benchmark;
import dev.drydock.regression.BrokenBenchmark;
import dev.drydock.regression.Build;
import dev.drydock.regression.ProcessTurn;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Real JMH with tiny iterations. What is measured is not looked at, only what it is. */
@Timeout(600)
@Tag("process")
class JmhRaceTest {
    /** Both builds have these; the old one has {@code gone} too, and the new one allocates more. */
    private static final String BODY = """
            final AtomicLong calls = new AtomicLong();
            @Param({"1", "2"}) public String size = "1";
            @AuxCounters(AuxCounters.Type.EVENTS) @State(Scope.Thread) public static class Events { public long events; }
            @AuxCounters @State(Scope.Thread) public static class Operations { public long hits; }
            @Benchmark public Object counted(Events events, Operations operations) {
                events.events += 7;
                operations.hits += 3;
                return new byte[ALLOCATED];
            }
            @AuxCounters @State(Scope.Thread) public static class Namesake { public long adds; }
            @Benchmark @Group("both") public long adds(Namesake counter) { counter.adds += 5; return calls.incrementAndGet(); }
            @Benchmark @Group("both") public long reads() { return calls.get(); }
            @Benchmark @Fork(jvmArgs = "-Dset=yes") public void options() {
                if (!"yes".equals(System.getProperty("set"))) throw new IllegalStateException("no option");
            }
            @State(Scope.Thread) public static class Inherited { public Object kept; @TearDown(Level.Iteration) public final void late() { kept = new byte[900_000]; } }
            @State(Scope.Thread) public static class Prepared extends Inherited {
                @Setup(Level.Iteration) public void early() { kept = new byte[900_000]; }
                @Setup(Level.Invocation) public void each() { kept = new byte[5_000]; }
                @TearDown public void last() { kept = new byte[900_000]; }
            }
            @Benchmark public void prepared(Prepared state) {}
            @Benchmark public void callingItsFixture(Prepared state) { state.each(); }
            @State(Scope.Benchmark) public static class Helped {
                volatile Object kept;
                @Setup(Level.Iteration) public void early() throws InterruptedException {
                    Thread helper = new Thread(() -> kept = new byte[900_000]);
                    helper.start();
                    helper.join();
                }
            }
            @Benchmark @Threads(2) public void helped(Helped state) {}
            volatile Object result;
            @Benchmark public void inAThread() throws InterruptedException {
                Thread worker = new Thread(() -> result = new byte[100 * ALLOCATED]);
                worker.start();
                worker.join();
            }
            @Benchmark public void throwing() { throw new IllegalStateException("the data is missing"); }
            @Benchmark public void exiting() { System.exit(4); }
            @Benchmark public void halting() { Runtime.getRuntime().halt(9); }
            """;

    private static final List<String> TINY = List.of("-wi", "1", "-w", "1ms", "-i", "3", "-r", "1ms", "-p", "size=1");

    @TempDir
    static Path folder;

    private static Build before;
    private static Build after;

    @BeforeAll
    static void compile() throws IOException {
        before = CompiledBenchmarks.build(
                "before", folder, BODY.replace("ALLOCATED", "1000") + "@Benchmark public void gone() {}");
        after = CompiledBenchmarks.build("after", folder, BODY.replace("ALLOCATED", "3000"));
    }

    private JmhRace start(List<Side> sides, String... words) {
        List<String> all = new ArrayList<>(List.of(words).contains("-wi") ? TINY.subList(2, TINY.size()) : TINY);
        all.addAll(List.of(words));
        return JmhRace.start(sides, new JmhCommand(BenchmarkJava.own(), all), folder.resolve("log"), new Random(1));
    }

    private static List<Side> both() {
        return List.of(Side.of(before), Side.of(after));
    }

    private static Benchmark benchmark(String name, String mode) {
        return new Benchmark("sample.Sample." + name, mode, new TreeMap<>(Map.of("size", "1")));
    }

    @Test
    void countsAreExactInAllModes() throws Exception {
        try (JmhRace race = start(both(), "counted", "-bm", "thrpt,avgt,sample,ss")) {
            assertThat(race.benchmarks()).extracting(Benchmark::mode).containsExactly("thrpt", "avgt", "sample", "ss");
            for (Benchmark benchmark : race.benchmarks()) {
                List<ProcessTurn> turns = race.round(benchmark);
                assertThat(turns).hasSize(8).allSatisfy(turn -> {
                    assertThat(turn.counts()).containsEntry("events", 7.0);
                    assertThat(turn.bytes()).isGreaterThan(turn.side() == 0 ? 1000 : 3000);
                    assertThat(turn.cpuNanos()).isPositive();
                    assertThat(turn.wallNanos()).isPositive();
                });
                // An array has a header of 16 bytes.
                assertThat(turns.subList(2, 8))
                        .as(benchmark.mode())
                        .anyMatch(turn -> turn.bytes() == (turn.side() == 0 ? 1016 : 3016));
                assertThat(turns).filteredOn(ProcessTurn::warmup).hasSize(2);
                assertThat(turns.getLast().parts().containsKey("p99"))
                        .isEqualTo(benchmark.mode().equals("sample"));
                if (List.of("thrpt", "avgt").contains(benchmark.mode())) {
                    assertThat(turns)
                            .allSatisfy(turn -> assertThat(turn.counts()).containsEntry("hits", 3.0));
                }
            }
        }
    }

    @Test
    void theValuesOfOneBenchmarkLeaveTheOthersAlone() {
        String name = "sample.Sample.prepared";
        JmhCommand command = new JmhCommand(
                BenchmarkJava.own(),
                TINY.subList(0, 8),
                new TreeMap<>(Map.of(name + ".size", new TreeSet<>(List.of("own")))));
        try (JmhRace race = JmhRace.start(List.of(Side.of(before)), command, folder.resolve("log"), new Random(1))) {
            assertThat(race.benchmarks())
                    .filteredOn(each -> each.params().containsValue("own"))
                    .extracting(Benchmark::name)
                    .containsOnly(name);
        }
    }

    @Test
    void bytesAreThoseOfTheScoreInAllThreadsWithoutFixtures() {
        JmhCommand command = new JmhCommand(
                BenchmarkJava.own(), TINY.subList(0, 8), new TreeMap<>(Map.of("size", new TreeSet<>(List.of("a,b")))));
        try (JmhRace race = JmhRace.start(List.of(Side.of(before)), command, folder.resolve("log"), new Random(1))) {
            Function<String, List<ProcessTurn>> measured = name -> race.round(
                            new Benchmark("sample.Sample." + name, "thrpt", new TreeMap<>(Map.of("size", "a,b"))))
                    .subList(2, 4);

            assertThat(measured.apply("prepared")).allMatch(turn -> turn.bytes() < 2_000 && turn.withFixtures());
            assertThat(measured.apply("callingItsFixture"))
                    .allMatch(turn -> turn.bytes() > 5_000 && turn.bytes() < 9_000);
            assertThat(measured.apply("inAThread")).allMatch(turn -> turn.bytes() > 100_000 && !turn.withFixtures());
            assertThat(measured.apply("helped")).allMatch(turn -> Double.isNaN(turn.bytes()) && turn.threads() == 2);
            assertThat(race.notes())
                    .satisfiesExactly(
                            reset -> assertThat(reset)
                                    .contains("Sample.prepared", "-r 2s")
                                    .doesNotContain("inAThread"),
                            bytes -> assertThat(bytes).contains("Not checked for Sample.helped {size=a,b}: bytes"));
        }
    }

    @Test
    void aBrokenBenchmarkLeavesTheOthersAlone() throws Exception {
        try (JmhRace race = start(both())) {
            assertThat(race.notes()).containsExactly("only in before: Sample.gone {size=1}");
            assertThatThrownBy(() -> race.round(benchmark("throwing", "thrpt")))
                    .isInstanceOf(BrokenBenchmark.class)
                    .hasMessageContaining(": java.lang.IllegalStateException: the data is missing");
            assertThatThrownBy(() -> race.round(benchmark("exiting", "thrpt")))
                    .isInstanceOf(BrokenBenchmark.class)
                    .hasMessageContaining("the benchmark ended its own process");
            assertThatThrownBy(() -> race.round(benchmark("halting", "thrpt")))
                    .isInstanceOf(BrokenBenchmark.class)
                    .hasMessageContaining("Forked VM failed with exit code 9");
            assertThat(race.round(benchmark("options", "thrpt"))).hasSize(8);
            List<ProcessTurn> group = race.round(benchmark("both", "thrpt"));
            assertThat(group)
                    .hasSize(8)
                    .allSatisfy(turn -> assertThat(turn.counts()).containsOnlyKeys("adds"))
                    .allSatisfy(turn -> assertThat(turn.parts()).containsOnlyKeys("adds", "reads"));
        }
        assertThat(folder.resolve("log")).content().contains("before | # Benchmark: sample.Sample.options");
    }

    @Test
    void jmhWritesOneEntryForAllForks() throws Exception {
        Path asked = folder.resolve("result.json");
        Path output = folder.resolve("output");
        try (JmhRace race =
                start(both(), "options", "-rf", "json", "-rff", asked.toString(), "-o", output.toString())) {
            Benchmark benchmark = race.benchmarks().get(0);
            race.round(benchmark);
            race.round(benchmark, List.of(List.of("-Dmore=1"), List.of()));
            race.round(benchmark);
            assertThat(race.writeResults())
                    .containsExactly(folder.resolve("result-before.json"), folder.resolve("result-after.json"), asked)
                    .allSatisfy(file -> assertThat(file)
                            .content()
                            .containsOnlyOnce("\"benchmark\" : \"sample.Sample.options\"")
                            .contains("\"forks\" : 2", "\"-Dset=yes\"")
                            .doesNotContain("-Dmore"));
        }
        assertThat(output).content().containsOnlyOnce("before | REMEMBER").contains("after | Sample.options");
    }

    @Test
    void closingEndsARound() throws Exception {
        Path output = folder.resolve("endless");
        JmhRace race = start(both(), "options", "-wi", "1000000", "-o", output.toString());
        Thread other = Thread.ofVirtual().start(() -> {
            while (!contains(output, "Warmup Iteration   2")) {
                LockSupport.parkNanos(10_000_000);
            }
            race.close();
        });
        assertThatThrownBy(() -> race.round(race.benchmarks().get(0))).isInstanceOf(BrokenBenchmark.class);
        other.join();
    }

    private static boolean contains(Path file, String text) {
        try {
            return Files.readString(file).contains(text);
        } catch (IOException e) {
            return false;
        }
    }

    @Test
    void valuesOfAParameterCanBeSides() throws Exception {
        List<Side> sides =
                List.of(Side.with(before, "size", "1"), Side.with(before, "size", "2"), Side.with(before, "size", "3"));
        try (JmhRace race = start(sides, "gone")) {
            assertThat(race.benchmarks())
                    .containsExactly(new Benchmark("sample.Sample.gone", "thrpt", new TreeMap<>()));
            assertThat(race.round(race.benchmarks().get(0))).hasSize(12);
        }
    }

    @Test
    void wrongInputIsSaidInASentence() throws Exception {
        assertThatThrownBy(() -> start(both(), "nothing"))
                .isInstanceOf(InputException.class)
                .hasMessage("no benchmark has a name that matches nothing");
        assertThatThrownBy(() -> start(both(), "-zz"))
                .isInstanceOf(InputException.class)
                .hasMessage("JMH does not understand its options: z is not a recognized option");
        Build withoutJmh = new Build("bare", before.classPath().subList(0, 1));
        assertThatThrownBy(() -> start(List.of(Side.of(before), Side.of(withoutJmh))))
                .isInstanceOf(InputException.class)
                .hasMessageStartingWith("bare: there is no JMH on the class path");
        Build withoutBenchmarks =
                new Build("empty", CompiledBenchmarks.withJmh(Files.createDirectories(folder.resolve("empty"))));
        assertThatThrownBy(() -> start(List.of(Side.of(before), Side.of(withoutBenchmarks))))
                .isInstanceOf(InputException.class)
                .hasMessageStartingWith("empty: there are no JMH benchmarks on the class path");
    }
}
