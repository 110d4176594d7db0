package dev.drydock.cli;

import static dev.drydock.cli.Done.drydock;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.cli.terminal.Exit;
import dev.drydock.protocol.InputException;
import dev.drydock.record.RunRecord;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.files.RunFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The command line from end to end, in one process. */
class CommandLineTest {
    private static final String SCENARIO = """
            scenario: A small one
            duration: 4s
            nodes: { group: { protocol: raft } }
            workload: { arrivals: { poisson: 50/s } }
            faults: [{ at: 1s, crash: leader, for: 1s }]
            measure: { trials: 3 }
            expect: [linearizable, throughput > 10/s]
            """;

    @TempDir
    private Path folder;

    private Path scenario;
    private Path record;

    /** What a command did. */
    @BeforeEach
    void writeScenario() throws IOException {
        scenario = folder.resolve("small.yaml");
        record = folder.resolve("record");
        Files.writeString(scenario, SCENARIO);
    }

    private Done run(Object... more) {
        List<Object> arguments = new ArrayList<>(List.of("run", scenario, "--out", record));
        arguments.addAll(List.of(more));
        return drydock(arguments.toArray());
    }

    private List<String> files() throws IOException {
        try (Stream<Path> files = Files.list(record)) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        }
    }

    @Test
    void runPrintsATableAndLeavesARecord() throws IOException {
        Done done = run();

        assertThat(done.status()).isZero();
        assertThat(done.out()).contains("A small one", "Throughput", "Report: " + record.resolve("report.html"));
        assertThat(files()).contains("history.edn", "latencies.hlog", "report.html", "run.json");
    }

    @Test
    void aSwitchContradictsItsOpposite() {
        Done done = drydock("explore", "raft", "--no-lossless", "--lossless");

        assertThat(done.status()).isEqualTo(2);
        assertThat(done.err()).contains("--lossless and --no-lossless contradict each other; give only one of them");
        assertThat(drydock("explore", "raft", "--no-lossless", "--no-lossless").err())
                .contains("only once");
    }

    @Test
    void runPrintsJson() {
        Done done = run("--json", "--no-report", "--seed", 9);

        JsonNode json = JsonMapper.builder().build().readTree(done.out());
        assertThat(json.path("seed").asLong()).isEqualTo(9);
        assertThat(json.path("asExpected").asBoolean()).isTrue();
        JsonNode variant = json.path("variants").path(0);
        assertThat(variant.path("trials").asInt()).isEqualTo(3);
        assertThat(variant.path("traceHash").asString()).matches("[0-9a-f]{16}");
        assertThat(variant.path("measures")
                        .path("throughput")
                        .path("mean")
                        .path("value")
                        .asDouble())
                .isGreaterThan(10);
        assertThat(variant.path("expectations")).hasSize(2);
        JsonNode throughput = variant.path("measures").path("throughput");
        assertThat(throughput.path("quantiles").path("0.5").asDouble())
                .isEqualTo(throughput.path("median").path("value").asDouble());
        assertThat(throughput.path("quantiles").path("0.99").asDouble())
                .isBetween(
                        throughput.path("median").path("value").asDouble(),
                        throughput.path("max").asDouble());
    }

    @Test
    void theSameSeedGivesTheSameJsonSerialOrParallel() {
        String first = run("--json", "--no-report", "--jobs", 1).out();

        assertThat(run("--json", "--no-report", "--restart", "--jobs", 4).out()).isEqualTo(first);
    }

    @Test
    void quietPrintsNothing() {
        Done done = run("--quiet");

        assertThat(done).isEqualTo(new Done(0, "", ""));
    }

    @Test
    @Tag("simulation")
    void anExpectationThatDoesNotComeAboutIsStatusOne() {
        Done done = run("--set", "expect=[throughput > 1000/s]");

        assertThat(done.status()).isEqualTo(1);
        assertThat(done.out()).contains("throughput > 1000/s");
    }

    @Test
    void aWrongScenarioIsStatusTwoAndLeavesNothing() {
        Done done = run("--set", "nodes.raft.heartbeat=50");

        assertThat(done.status()).isEqualTo(2);
        assertThat(done.out()).isEmpty();
        assertThat(done.err())
                .contains("a duration needs a unit; did you mean 50ms or 50s?")
                .doesNotContain("\tat ");
        assertThat(record).doesNotExist();
    }

    @Test
    void aFileInTheWayIsToldBeforeAnythingRuns() throws IOException {
        Files.writeString(record, "mine");

        Done done = run();

        assertThat(done.status()).isEqualTo(2);
        assertThat(done.err()).contains("is a file, not a folder", "--out");
        assertThat(record).hasContent("mine");
    }

    @Test
    void replayRepeatsATrialOfARecord() throws IOException {
        run("--no-report");

        Done done = drydock("replay", record, "--trial", 2);

        assertThat(done.status()).isZero();
        assertThat(done.out()).contains("as recorded", "leader in term", "crash");
        assertThat(Files.readAllLines(record.resolve("trace.jsonl")).size()).isGreaterThan(500);
    }

    @Test
    void theCommandOfATrialRepeatsIt() {
        Done done = run("--set", "nodes.raft.preVote=false", "--set", "expect=[]", "--json", "--seed", 1L << 60);
        String command = done.json().path("command").asString();
        assertThat(done.json().path("seedText").asString()).isEqualTo("1152921504606846976");
        List<Object> words = new ArrayList<>(List.of(command.split(" ")));
        words.removeFirst();
        words.addAll(List.of("--trial", 2, "--out", record));

        Done again = drydock(
                words.stream().map(word -> word.toString().replace("'", "")).toArray());

        assertThat(again.out()).contains("Trial 2, ", "as recorded");
    }

    @Test
    void theSeedOfATrialIsNoSeedOfARun() {
        run("--no-report");
        TrialRecord third =
                new RunFolder(record).read().variants().getFirst().trials().get(2);

        Done replayed = drydock("replay", scenario, "--seed", third.seed(), "--out", record);
        assertThat(replayed.err()).contains("is the seed of trial 3", "--trial 3");
        assertThat(replayed.out()).contains("Trial 3, ", third.traceHash());
        assertThat(run("--seed", third.seed()).err()).contains("is that of its trial 3", "--trial 3 runs that trial");
    }

    @Test
    @Tag("simulation")
    void aRunIsRepeatedFromItsRecord() throws IOException {
        run("--trials", 2, "--set", "nodes.raft.preVote=false");
        RunRecord first = new RunFolder(record).read();
        Path other = folder.resolve("other");

        assertThat(drydock("run", record, "--out", other, "--quiet")).isEqualTo(new Done(0, "", ""));

        RunRecord second = new RunFolder(other).read();
        assertThat(second.variants()).isEqualTo(first.variants());
        assertThat(second.notes()).isEqualTo(first.notes());
        assertThat(second.source()).isEqualTo(Files.readString(scenario));
        assertThat(second.command()).isEqualTo(first.command());
        assertThat(drydock("validate", record).out()).contains("2 trials");
    }

    @Test
    void replayPrintsAStretchOfTheTrace() {
        Done done = drydock(
                "replay", scenario, "--seed", 4, "--out", record, "--from", "2s", "--until", "2500ms", "--node", "n2");

        assertThat(done.status()).isZero();
        assertThat(done.out().lines().filter(line -> line.contains(" n2 "))).hasSizeGreaterThan(5);
        assertThat(done.out()).doesNotContain("    1.9", "[term=").contains("AppendEntries #");
    }

    @Test
    void replayOfATrialThatIsNotThereIsStatusTwo() {
        assertThat(drydock("replay", scenario, "--variant", 3, "--out", record).err())
                .contains("--variant must be 1, not 3");
        assertThat(drydock("replay", folder).err()).contains("is not the folder of a run");
        run("--no-report");
        assertThat(drydock("replay", record, "--trial", 9))
                .isEqualTo(
                        new Done(2, "", "drydock: the run has 3 trials, so --trial must be between 1 and 3, not 9\n"));
        assertThat(drydock("replay", record, "--node", "n7").err()).contains("'n7'; this trial has n1, n2, n3");
    }

    @Test
    @Tag("simulation")
    void reportRendersARecordAgain() throws IOException {
        run();
        String page = Files.readString(record.resolve("report.html"));
        Files.delete(record.resolve("report.html"));

        Done done = drydock("report", record);

        assertThat(done.status()).isZero();
        assertThat(record.resolve("report.html")).hasContent(page);
    }

    @Test
    void validateTellsOfEveryFile() throws IOException {
        Path wrong = folder.resolve("wrong.yaml");
        Files.writeString(wrong, "scenari: x\n");

        Done done = drydock("validate", scenario, wrong);

        assertThat(done.status()).isEqualTo(2);
        assertThat(done.out()).contains("small.yaml: valid (3 nodes, 3 trials)");
        assertThat(done.err()).contains("wrong.yaml:1:1: scenari: unknown key; did you mean 'scenario'?");
    }

    @Test
    void validatePrintsTheCostsOfAPreset() throws IOException {
        Path file = Files.writeString(
                folder.resolve("like.yaml"),
                "scenario: x\nduration: 5s\nnodes: { like: etcd, group: { protocol: raft } }");
        String printed = drydock("validate", "--print", file).out();

        assertThat(printed)
                .contains("# nodes.like: etcd adds")
                .containsPattern("#.* perRequest: ")
                .containsPattern("#.* sync: ");
        assertThat(drydock("validate", "--print", Files.writeString(file, printed))
                        .out())
                .isEqualTo(printed);
        assertThat(drydock("validate", "--print", file, "--set", "nodes.disk.sync=1ms")
                        .out())
                .contains("sync: 1ms")
                .doesNotContain("#");
    }

    @Test
    void whatValidatePrintsIsAScenario() throws IOException {
        Path printed = folder.resolve("printed.yaml");
        Files.writeString(printed, drydock("validate", "--print", scenario).out());

        assertThat(drydock("validate", "--print", printed).out()).isEqualTo(Files.readString(printed));
    }

    @Test
    void listNamesWhatThereIs() {
        assertThat(drydock("list").out()).contains("raft", "ibm-cloud-2024", "dallas");
        assertThat(drydock("list", "topologies").out())
                .contains("VPC documentation", "Between zones: 2.1;")
                .containsPattern("dallas +34 +31 +123 +113 +120.5 ");
        assertThat(drydock("list", "measures").out()).contains("write.p99", "unavailability");
    }

    @Test
    void schemaIsJson() {
        JsonNode schema =
                JsonMapper.builder().build().readTree(drydock("schema").out());

        assertThat(schema.path("properties").has("faults")).isTrue();
    }

    @Test
    void completionNamesCommandsOptionsAndNames() {
        for (String shell : List.of("bash", "zsh", "fish")) {
            assertThat(drydock("completion", shell).out())
                    .as(shell)
                    .contains("replay", "trials", "two-choices", "write.p99");
        }
        assertThat(drydock("completion", "csh").status()).isEqualTo(2);
        CommandLine alone = Drydock.commandLine(Commands.neededFor("completion", "bash"));
        assertThat(Done.of(alone, "completion", "bash")).isEqualTo(drydock("completion", "bash"));
    }

    @Test
    void saysWhatWasProbablyMeant() {
        assertThat(drydock("rnu")).isEqualTo(new Done(2, "", """
                drydock: unknown command 'rnu'; did you mean 'run'?
                Try 'drydock --help'.
                """));
        assertThat(drydock("run", "x.yaml", "--sede", 3).err()).contains("did you mean '--seed'?");
        assertThat(drydock("run", "x.yaml", "--jobs", "many").err())
                .startsWith("drydock: --jobs must be a whole number, not 'many'\n");
        assertThat(drydock("run", "x.yaml", "--jobs", "3000000000").err())
                .startsWith("drydock: --jobs must be at most 2147483647, not '3000000000'\n");
        assertThat(drydock("completion", "fsh").err())
                .startsWith("drydock: SHELL must be bash, zsh or fish, not 'fsh'; did you mean 'zsh' or 'fish'?\n");
        assertThat(drydock("x.yaml").err()).contains("did you mean 'drydock run x.yaml'?");
        assertThat(drydock("run", folder.resolve("small")).err()).contains("did you mean '" + scenario + "'?");
        assertThat(drydock("run", folder.resolve("other.yaml")).err())
                .contains("scenarios in this folder are small.yaml");
        assertThat(drydock("run", scenario, "--set", "nodes.group.protocol=rafd")
                        .err())
                .contains("did you mean 'raft'? (--plugin JAR adds your own)", "1 error on the command line");
        assertThat(drydock("run", "leader-crush").status()).isEqualTo(2);
        assertThat(drydock("run", scenario, "--trials", "many").err())
                .contains("--trials")
                .doesNotContain("\tat ");
        assertThat(drydock("run", scenario, "--trials", 0, "--out", record).err())
                .contains("--trials must be at least 1, not 0");
    }

    @Test
    void aPluginMustBeAJarWithAProtocol() {
        assertThat(drydock("list", "--plugin", folder.resolve("none.jar")).err())
                .contains("no such jar");
        assertThat(drydock("list", "--plugin", folder).err())
                .contains("contains no plugin", "META-INF/services/io.grpc.LoadBalancerProvider");
    }

    @Test
    void aBugIsNotTheUsersMistake() {
        Done done = broken(() -> List.of(1, 2).subList(2, 1));

        assertThat(done.status()).isEqualTo(Exit.FAULT);
        assertThat(done.err()).contains("internal error in Drydock", "IllegalArgumentException", "DRYDOCK_DEBUG=1");
        assertThat(drydock("--help").out()).contains(Exit.FAULT + "    an internal error");
        assertThat(broken(() -> {
                    throw new InputException("--size must be at least 1, not 0");
                }))
                .isEqualTo(new Done(Exit.WRONG_INPUT, "", "drydock: --size must be at least 1, not 0\n"));
    }

    private static Done broken(Callable<Object> bug) {
        CommandLine commandLine = Drydock.commandLine();
        commandLine.addSubcommand("broken", new Broken(bug));
        commandLine.setExecutionExceptionHandler(commandLine.getExecutionExceptionHandler());
        return Done.of(commandLine, "broken");
    }

    @Command
    private record Broken(Callable<Object> bug) implements Callable<Object> {
        @Override
        public Object call() throws Exception {
            return bug.call();
        }
    }

    @Test
    void tellsItsVersion() {
        assertThat(drydock("--version").out()).contains("drydock ", "java ");
    }
}
