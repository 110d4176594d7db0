package dev.drydock.cli.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.cli.Done;
import dev.drydock.cli.given.ScenarioOptions;
import dev.drydock.cli.run.PlugIns;
import dev.drydock.regression.BrokenBenchmark;
import dev.drydock.regression.Build;
import dev.drydock.regression.ProcessTurn;
import dev.drydock.regression.Round;
import dev.drydock.regression.RoundWatch.Step;
import dev.drydock.regression.counts.AcceptedCounts;
import dev.drydock.regression.counts.Counted;
import dev.drydock.regression.counts.Counts;
import dev.drydock.regression.scenario.MeasuredScenario;
import dev.drydock.regression.scenario.ScenarioRace;
import dev.drydock.scenario.library.LocalRepository;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.turns.ScenarioPlan;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

@Tag("process")
class ScenarioBenchmarksTest {
    private static final List<Path> THIS_DRYDOCK = Arrays.stream(
                    System.getProperty("java.class.path").split(File.pathSeparator))
            .map(Path::of)
            .toList();

    /** Asks for more than one trial, for a warm-up that a pilot decides, and for what does not happen. */
    private static final String DEMANDING = """
            scenario: Demanding
            duration: 2s
            nodes: { group: { protocol: raft, count: 3 } }
            workload: { arrivals: { poisson: 20/s } }
            measure: { trials: 2, warmup: auto, precision: { write.mean: 1% } }
            expect: [ write.mean > 1h ]
            """;

    @TempDir
    Path folder;

    private ScenarioRace race(MeasuredScenario scenario) {
        return race(scenario, List.of(new Build("old", THIS_DRYDOCK), new Build("new", THIS_DRYDOCK)));
    }

    private ScenarioRace race(MeasuredScenario scenario, List<Build> builds) {
        ScenarioPlan plan = new ScenarioPlan(1, 2, Duration.ZERO, Duration.ofMinutes(5), Duration.ofMinutes(5));
        List<String> java = List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx256m");
        return new ScenarioRace(builds, List.of(scenario), plan, java, folder.resolve("log"), new Random(1));
    }

    @Test
    void aBenchmarksParametersFindItsModelAgain() throws Exception {
        Path file = Files.writeString(folder.resolve("demanding.yaml"), DEMANDING);
        Path model = Files.writeString(folder.resolve("model.yaml"), "network: { latency: 1ms }");
        for (String option : List.of("--set=model=model.yaml", "--model=" + model)) {
            ScenarioOptions given = CommandLine.populateCommand(new ScenarioOptions(), option);
            MeasuredScenario first = ScenarioBenchmarks.of(file.toString(), given);

            assertThat(ScenarioBenchmarks.of(
                            file.toString(),
                            new ScenarioOptions().with(first.benchmark().params())))
                    .isEqualTo(first);
        }
    }

    @Test
    void aBenchmarksParametersMeanTheSameInAnyOrder() {
        String[] settings = {"--set=network.loss=1%", "--set=network={ latency: 1ms }", "--set=network.jitter=1ms"};

        assertThat(CommandLine.populateCommand(new ScenarioOptions(), settings).changedKeys())
                .containsOnlyKeys("network", "network.jitter");
    }

    @Test
    void bothBuildsTakeTurnsAndSimulateTheSameEvents() throws Exception {
        Path file = Files.writeString(folder.resolve("demanding.yaml"), DEMANDING);
        MeasuredScenario scenario = ScenarioBenchmarks.of(file.toString(), new ScenarioOptions());
        try (ScenarioRace race = race(scenario)) {
            List<ProcessTurn> turns = race.round(scenario.benchmark());
            assertThat(turns).hasSize(6).allSatisfy(turn -> {
                assertThat(turn.operations()).isEqualTo(1);
                assertThat(turn.cpuNanos()).isPositive();
                assertThat(turn.bytes()).isPositive();
                assertThat(turn.counts()).isEqualTo(turns.getFirst().counts()).containsKey("events");
            });
            assertThat(turns).filteredOn(turn -> !turn.warmup()).hasSize(4);
            assertThat(race.notes()).isEmpty();
        }
    }

    @Test
    void aRoundThatIsCutShortStillHasItsEvents() throws Exception {
        Path file = Files.writeString(folder.resolve("demanding.yaml"), DEMANDING);
        MeasuredScenario scenario = ScenarioBenchmarks.of(file.toString(), new ScenarioOptions());
        try (ScenarioRace race = race(scenario)) {
            Round round =
                    race.round(scenario.benchmark(), state -> state.turns().isEmpty() ? Step.GO_ON : Step.END);

            assertThat(round.cut()).isPresent();
            assertThat(round.turns())
                    .singleElement()
                    .matches(turn -> turn.counts().get("events") > 0);
        }
    }

    @Test
    void aBuildThatCannotRunTheScenarioSaysWhy() throws Exception {
        Path file = Files.writeString(folder.resolve("wrong.yaml"), "scenario: Wrong\nduration: -1s\n");
        MeasuredScenario scenario =
                new MeasuredScenario(MeasuredScenario.benchmark("wrong", new TreeMap<>()), file, List.of(), true);
        try (ScenarioRace race = race(scenario)) {
            assertThatThrownBy(() -> race.round(scenario.benchmark()))
                    .isInstanceOf(BrokenBenchmark.class)
                    .hasMessageContainingAll("duration", "add --plugin");
        }
    }

    @Test
    void aScenarioWithMistakesIsRefusedBeforeAnythingStarts() throws IOException {
        Path file = Files.writeString(folder.resolve("wrong.yaml"), "scenario: Wrong\nduration: -1s\n");
        assertThatThrownBy(() -> ScenarioBenchmarks.of(file.toString(), new ScenarioOptions()))
                .isInstanceOf(Mistakes.class);
    }

    @Test
    void patternsAreNoScenarios() {
        assertThat(ScenarioBenchmarks.isScenario("my.yaml")).isTrue();
        assertThat(ScenarioBenchmarks.isScenario("PickBenchmark.pick")).isFalse();
    }

    @Test
    void aModelInAFileOfCountsIsFoundUnderAnyName() throws Exception {
        String file =
                Files.writeString(folder.resolve("demanding.yaml"), DEMANDING).toString();
        String model = Files.createFile(folder.resolve("model.yaml")).toString();
        Counted line = new Counted(
                MeasuredScenario.benchmark(file, new TreeMap<>(Map.of("model", model))),
                new Counts(new TreeMap<>(), new TreeSet<>()));
        BenchSelection selection = new BenchSelection(new AcceptedCounts(25, List.of(line)), false, null);

        assertThat(List.of("model.yaml", folder + "/./model.yaml", "other.yaml"))
                .map(typed -> selection.spelling(file, Map.of("model", typed)).get("model"))
                .containsExactly(model, model, "other.yaml");
    }

    @Test
    void onlySomeReadyMadeScenariosHaveNamesLikeMethods() {
        Done.setHome();

        assertThat(List.of("partition", ".partition", "compare/partition", "leader-partition", "parse", "a.yaml"))
                .filteredOn(ScenarioBenchmarks::mayNameMethod)
                .containsExactly("partition");
    }

    @Test
    void anExpectationThatFailsAddsNoWork() throws Exception {
        List<Double> bytes = new ArrayList<>();
        for (String bound : List.of("1h", "2ms")) {
            String file = Files.writeString(folder.resolve("s.yaml"), """
                    scenario: S
                    duration: 2s
                    services:
                      api:
                        traffic: { arrivals: { poisson: 500/s } }
                        work: { exponential: 4ms }
                        servers: { count: 3 }
                        balancer: { policy: random }
                    expect: [ latency.p99 < %s ]
                    """.formatted(bound))
                    .toString();
            MeasuredScenario scenario = ScenarioBenchmarks.of(file, new ScenarioOptions());
            try (ScenarioRace race = race(scenario, List.of(new Build("new", THIS_DRYDOCK)))) {
                bytes.add(race.round(scenario.benchmark()).getLast().bytes());
            }
        }

        assertThat(bytes.getLast() / bytes.getFirst()).isBetween(0.9, 1.1);
    }

    /** The balancer gives itself away by throwing, at once or after a whole run, which repeats its trial. */
    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void aBalancerOfGrpcIsMeasuredAsItIsRun(int good) throws Exception {
        Path plugin = Files.createDirectories(folder.resolve("own/META-INF/services"))
                .getParent()
                .getParent();
        Files.writeString(plugin.resolve("META-INF/services/io.grpc.LoadBalancerProvider"), "Own");
        Path source = Files.writeString(folder.resolve("Own.java"), """
                import io.grpc.*;
                public class Own extends LoadBalancerProvider {
                    public boolean isAvailable() { return true; }
                    public int getPriority() { return 9; }
                    public String getPolicyName() { return "round_robin"; }
                    public LoadBalancer newLoadBalancer(LoadBalancer.Helper helper) {
                        System.setProperty("made", "" + (Integer.getInteger("made", 0) + 1));
                        if (Integer.getInteger("made") > %d) throw new IllegalStateException("mine");
                        return LoadBalancerRegistry.getDefaultRegistry().getProvider("pick_first").newLoadBalancer(helper);
                    }
                }
                """.formatted(good));
        Path api = LocalRepository.here().folder().resolve("io/grpc/grpc-api/1.76.0/grpc-api-1.76.0.jar");
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(
                                null,
                                null,
                                null,
                                "-nowarn",
                                "-cp",
                                api.toString(),
                                "-d",
                                plugin.toString(),
                                source.toString()))
                .isZero();
        String file = Files.writeString(folder.resolve("s.yaml"), """
                scenario: S
                duration: 1s
                services:
                  api:
                    traffic: { arrivals: { poisson: 100/s } }
                    work: { exponential: 1ms }
                    servers: { count: 3 }
                    balancer: { policy: { grpc-java: { name: round_robin, version: 1.76.0 } } }
                """).toString();
        ScenarioOptions given = CommandLine.populateCommand(new ScenarioOptions(), "--plugin=" + plugin);
        MeasuredScenario scenario = ScenarioBenchmarks.of(file, given);

        assertThat(ScenarioBenchmarks.unusedPlugins(file, given)).isEmpty();
        try (ScenarioRace race = race(scenario, List.of(new Build("new", THIS_DRYDOCK, List.of(plugin))))) {
            assertThatThrownBy(() -> race.round(scenario.benchmark())).hasMessageContaining("mine");
        }
    }

    @Test
    void aScenarioThatNamesNothingOfAPlugInIgnoresIt() throws Exception {
        Path plugin = PlugIns.folder(folder, PlugIns.Idle.class);
        ScenarioOptions given = CommandLine.populateCommand(new ScenarioOptions(), "--plugin=" + plugin);
        for (String protocol : List.of("raft", "idle")) {
            Path file = Files.writeString(
                    folder.resolve("s.yaml"),
                    "scenario: S\nnodes: { group: { protocol: %s, count: 3 } }".formatted(protocol));

            assertThat(ScenarioBenchmarks.unusedPlugins(file.toString(), given).isPresent())
                    .isEqualTo(protocol.equals("raft"));
        }
    }
}
