package dev.drydock.jvm;

import static dev.drydock.jvm.GrpcRuns.VERSION;
import static dev.drydock.jvm.GrpcRuns.grpc;
import static dev.drydock.jvm.GrpcRuns.mean;
import static dev.drydock.jvm.GrpcRuns.small;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.protocol.guest.GuestFailure;
import dev.drydock.record.Checks;
import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.Verdict;
import dev.drydock.report.answer.Answer;
import dev.drydock.report.wording.LimitNotes;
import dev.drydock.scenario.run.RunProgress;
import dev.drydock.scenario.run.Runner;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.verdict.Variants;
import dev.example.balancer.OwnProvider;
import dev.example.balancer.OwnRoundRobin;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GrpcPolicyTest {
    private static final String CRASH = "services.api.servers.faults=[{ at: 2s, crash: s1, for: 2s }]";
    private static final String CONNECTIONS = "services.api.balancer.connections={ mode: client }";

    @TempDir
    static Path folder;

    private static List<Path> own;

    @BeforeAll
    static void makePlugin() throws IOException {
        own = List.of(Plugins.of(folder.resolve("own"), "io.grpc.LoadBalancerProvider", OwnProvider.class));
    }

    private static ScenarioRun own(String does) {
        return small("own.yaml", own, grpc("name: own, keyHeader: x-user, config: { does: " + does + " }"));
    }

    private static List<String> warnings(ScenarioRun run) {
        return run.loaded().remarks().stream().map(Object::toString).toList();
    }

    private static List<String> hashes(ScenarioRun run, int threads) {
        Runner runner = run.runner(RunProgress.SILENT);
        runner.run(threads);
        return run.record(runner).variants().stream()
                .map(VariantRecord::traceHash)
                .toList();
    }

    private static List<Long> shares(VariantRecord variant) {
        return variant.trials().getFirst().loads().stream()
                .map(load -> load.requests())
                .toList();
    }

    @Test
    @Tag("simulation")
    void trialsAreTheSameOnAnyNumberOfThreads() {
        List<String> policies = List.of(
                grpc("name: pick_first, config: { shuffleAddressList: true }"),
                grpc("name: round_robin"),
                grpc("name: least_request_experimental"),
                grpc("name: weighted_round_robin, config: { blackoutPeriod: 0.5s }"),
                grpc("name: ring_hash_experimental"),
                grpc("name: outlier_detection_experimental, config: { interval: 0.5s, baseEjectionTime: 1s,"
                        + " failurePercentageEjection: { minimumHosts: 2, requestVolume: 3, enforcementPercentage: 50 },"
                        + " childPolicy: [{ round_robin: {} }] }"),
                grpc("name: own"),
                grpc("name: outlier_detection_experimental, config: { childPolicy: [{ own: {} }] }"));
        ScenarioRun run = small(
                "all.yaml",
                own,
                policies.toString(),
                "duration=3s",
                "measure.trials=4",
                CONNECTIONS,
                "services.api.servers.faults=[{ at: 1s, crash: s1, for: 1s }, { at: 0s, errors: s2, share: 100% }]");

        assertThat(hashes(run, 4))
                .satisfies(all -> assertThat(all.subList(0, 7)).doesNotHaveDuplicates())
                .isEqualTo(hashes(run, 1))
                .isEqualTo(hashes(run, 3));
    }

    @Test
    void pickFirstMovesOnAfterACrashAsItsModelDoes() {
        RunRecord run = small(
                        "[{ pick-first: { shuffle: false } }, " + grpc("name: pick_first") + "]", CRASH, CONNECTIONS)
                .run();

        assertThat(shares(run.variants().get(1)))
                .isEqualTo(shares(run.variants().get(0)));
        assertThat(shares(run.variants().get(1))).satisfies(each -> {
            assertThat(each.get(1)).isGreaterThan(2 * each.get(0));
            assertThat(each.get(2)).isZero();
        });
        assertThat(run.systems()).containsEntry("grpc-java", VERSION);
    }

    @Test
    void roundRobinLeavesACrashedServerAndReturnsToIt() {
        VariantRecord variant = small(grpc("name: round_robin"), CRASH, CONNECTIONS)
                .run()
                .variants()
                .getFirst();

        assertThat(mean(variant, "errors").value()).isLessThan(0.01);
        assertThat((double) shares(variant).get(0) / shares(variant).get(1)).isBetween(0.4, 0.75);
        assertThat(warnings(small(grpc("name: round_robin"), CRASH)))
                .singleElement()
                .asString()
                .contains("add connections: { mode: client }");
    }

    @Test
    void itWorksWithRetriesHedgesAndHealthChecks() {
        VariantRecord variant = small(
                        grpc("name: least_request_experimental"),
                        CRASH,
                        CONNECTIONS,
                        "services.api.balancer.health={ active: {} }",
                        "services.api.caller={ timeout: 20ms, retries: { most: 2 }, hedge: { after: 3ms } }")
                .run()
                .variants()
                .getFirst();

        assertThat(mean(variant, "errors").value()).isLessThan(0.01);
        assertThat(variant.verdicts()).noneMatch(verdict -> verdict.status() == Verdict.Status.BROKEN);
    }

    @Test
    void oneKeyStaysWithOneServer() {
        for (String options :
                List.of("name: ring_hash_experimental", "name: own, keyHeader: x-user, config: { does: hash }")) {
            VariantRecord variant = small(
                            "keys.yaml",
                            own,
                            grpc(options),
                            "services.api.traffic.keys={ uniform: 1 }",
                            "services.api.balancer.count=1")
                    .run()
                    .variants()
                    .getFirst();
            assertThat(shares(variant)).filteredOn(count -> count > 0).hasSize(1);
        }
    }

    @Test
    void aFileIsReadIntoTheScenario() throws IOException {
        Files.writeString(folder.resolve("deployed.json"), """
                {
                \t"loadBalancingConfig": [{"future": {}}, {"weighted_round_robin": {"errorUtilizationPenalty": "1.5", "share": 0.25}}],
                \t"methodConfig": []
                }""");
        ScenarioRun run = small(folder.resolve("file.yaml").toString(), List.of(), grpc("file: deployed.json"));
        ScenarioRun again = ScenarioRun.of(new ScenarioText("resolved.yaml", run.resolved()));

        assertThat(again.loaded().scenario()).isEqualTo(run.loaded().scenario());
        assertThat(run.resolved()).contains("errorUtilizationPenalty: \"1.5\"", "share: 0.25");
        assertThat(String.join("\n", warnings(run)))
                .contains("methodConfig in deployed.json has no effect")
                .contains("uses weighted_round_robin, because grpc-java " + VERSION + " has no policy 'future'");
    }

    private static ScenarioRun withFile(String name, String text) throws IOException {
        Files.writeString(folder.resolve(name), text);
        return small(folder.resolve("file.yaml").toString(), own, grpc("file: " + name));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a.json | {"loadBalancingConfig": [{"round_robin": {}},]}                    | JSON of a.json: malformed JSON at line 1
            a.json | {loadBalancingPolicy: round_robin}                                 | rejects the JSON
            a.json | ''                                                                 | rejects the JSON
            a.json | null                                                               | must be a JSON object
            a.json | {"loadBalancingConfig": {"round_robin": {}}}                       | is not List
            a.json | {"loadBalancingConfig": [{"round_robin": {}}, {"a": {}, "b": {}}]} | Exactly one is expected
            a.json | {"loadBalancingConfig": [{"round_robin": null}, null]}             | rejects the service config
            a.json | {"loadBalancingPolicy": 3}                                         | is not String
            a.json | {"loadBalancingPolicy": "round-robin"}                             | write round_robin
            a.json | {"methodConfig": [{"name": [{}], "retryPolicy": {}}]}              | maxAttempts cannot be empty
            a.json | {"retryThrottling": {"maxTokens": 0, "tokenRatio": 1}}             | should be greater than zero
            a.yaml | methodConfig: [{ name: [{}], timeout: 1m }]                        | Invalid duration string: 1m
            a.yaml | loadBalancingConfig: [{ pick_first: { shuffleAddressList: ~ } }]   | is not Boolean
            """)
    void aFileThatGrpcRejectsIsRefusedWithItsReason(String name, String text, String reason) {
        assertThatThrownBy(() -> withFile(name, text)).hasMessageContaining(reason);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {}                                                                       | pick_first  | gRPC takes pick_first
            {"loadBalancingConfigs": [{"round_robin": {}}]}                          | pick_first  | in place of loadBalancingConfigs
            {"loadBalancingConfig": [], "loadBalancingPolicy": "Own", "more": null}  | own         | more in b.json has no effect
            {"loadBalancingConfig": [{"round_robin": {"a": null, "b": [3, null]}}]}  | round_robin | never reads
            {"loadBalancingConfig": [{"round_robin": {"childPolicy": [{"a": {}}]}}]} | round_robin | never reads
            """)
    void aFileThatGrpcAcceptsRuns(String text, String policy, String warning) throws IOException {
        ScenarioRun run = withFile("b.json", text);
        ScenarioRun again = ScenarioRun.of(new ScenarioText("resolved.yaml", run.resolved()), List.of(), own);

        assertThat(run.resolved()).contains("{ " + policy + ": {");
        assertThat(again.loaded().scenario()).isEqualTo(run.loaded().scenario());
        assertThat(String.join("\n", warnings(run))).contains(warning);
        assertThat(run.run().variants()).hasSize(1);
    }

    @Test
    void keysThatAreNeverReadGetWarnings() {
        String config = "maxEjectionPercent: 50, successRateEjection: { stdevFator: 1 },"
                + " childPolicy: [{ least_request_experimental: { choice_count: 3 } }, { round_robin: { unused: 1 } }]";

        assertThat(warnings(small(grpc("name: outlier_detection_experimental, config: { " + config + " }"))))
                .satisfiesExactlyInAnyOrder(
                        each -> assertThat(each)
                                .contains("maxEjectionPercent, which")
                                .endsWith("write maxEjectionPercentage."),
                        each -> assertThat(each)
                                .contains("successRateEjection.stdevFator")
                                .endsWith("write stdevFactor."),
                        each -> assertThat(each).contains("choice_count").endsWith("write choiceCount."));
    }

    @Test
    void variantsAreNamedByWhatSetsThemApart() {
        List<String> policies = List.of(
                grpc("name: round_robin"),
                grpc("name: least_request_experimental"),
                grpc("loadBalancingConfig: [{ least_request_experimental: { choiceCount: 3 } }]"),
                grpc("name: outlier_detection_experimental, config: { childPolicy: [{ round_robin: {} }] }"));

        assertThat(small(policies.toString()).loaded().variants())
                .map(variant -> variant.settings().firstEntry().getValue())
                .containsExactly(
                        "grpc-java round_robin",
                        "grpc-java least_request",
                        "grpc-java least_request choiceCount 3",
                        "grpc-java outlier_detection over round_robin");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            name: round-robin                                                  | has no policy 'round-robin'; write round_robin
            name: least_request_experimental, config: { choiceCount: 1 }       | rejects the configuration of least_request_experimental
            name: weighted_round_robin, config: { blackoutPeriod: 1m }         | rejects the configuration of weighted_round_robin
            name: weighted_round_robin, config: { enableOobLoadReport: true }  | remove enableOobLoadReport
            name: outlier_detection_experimental                               | rejects the configuration of outlier_detection_experimental
            name: pick_first, config: { shuffleAddressList: null }             | rejects the configuration of pick_first
            name: outlier_detection_experimental, config: { childPolicy: [{ round-robin: {} }] } | write round_robin
            name: mine                                                         | META-INF/services/io.grpc.LoadBalancerProvider
            name: cds_experimental                                             | needs a control plane
            name: round_robin, loadBalancingConfig: [{ round_robin: {} }]      | not name and loadBalancingConfig
            loadBalancingConfig: [round_robin]                                 | must be one policy with a map
            config: {}                                                         | add name
            file: none.json                                                    | none.json
            keyHeader: key-BIN                                                 | must be the name of a header
            keyHeader: a b                                                     | must be the name of a header
            """)
    void invalidOptionsAreRefusedWhenTheScenarioIsRead(String options, String message) {
        assertThatThrownBy(() -> small(grpc(options))).hasMessageContaining(message);
    }

    @Test
    void withoutTheJarsAScenarioCanBeReadButNotRun() {
        ScenarioRun run = small("{ grpc-java: { version: 1.0.99 } }");
        String remedy = "mvn dependency:get -Dartifact=io.grpc:grpc-xds:1.0.99";

        assertThat(warnings(run)).singleElement().asString().contains("is not checked", remedy);
        assertThatThrownBy(run::run).hasMessageContaining(remedy);
    }

    @Test
    void aFolderOfJarsMustHaveOneVersionAndAllParts() throws IOException {
        Path jars = Files.createDirectories(folder.resolve("jars"));
        jar(
                jars.resolve("api.jar"),
                "1.70.0",
                "io/grpc/LoadBalancer.class",
                "META-INF/services/io.grpc.LoadBalancerProvider");
        assertThatThrownBy(() -> small("jars.yaml", List.of(jars), "grpc-java"))
                .hasMessageContaining("but lack grpc-core");

        jar(jars.resolve("core.jar"), "1.71.0", "io/grpc/internal/GrpcUtil.class");
        assertThatThrownBy(() -> small("jars.yaml", List.of(jars), "grpc-java"))
                .hasMessageContaining("must have one version, not 1.70.0 and 1.71.0");
    }

    private static void jar(Path file, String version, String... entries) throws IOException {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().put(Attributes.Name.IMPLEMENTATION_VERSION, version);
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(file), manifest)) {
            for (String entry : entries) {
                out.putNextEntry(new JarEntry(entry));
            }
        }
    }

    @Test
    void aTimerRunsAtItsDueTimeAndWhatItThrowsEndsTheRun() {
        assertThatThrownBy(own("throw")::run)
                .hasMessageContaining(
                        "the balancer own threw IllegalStateException: rang after 1000001000 ns, at dev.example")
                .matches(thrown -> GuestFailure.in(thrown).isPresent());
    }

    @Test
    void aThreadIsRefusedEvenIfTheBalancerCatchesThat() {
        assertThatThrownBy(own("start a thread")::run)
                .hasMessageContaining("the balancer own starts a thread (Thread.start), at dev.example.balancer");
    }

    @Test
    void aBalancerThatNeverBecomesReadyEndsTheRun() {
        assertThatThrownBy(own("not connect")::run).hasMessageContaining("the balancer own never became ready");
    }

    @Test
    void stateThatLeaksIsSaidBesideTheAnswer() {
        assertThat(Answer.of(own("nothing").run()).orElseThrow()).endsWith("Trial 1 ran twice with the same events.");
        try {
            RunRecord leaking = own("leak").run();
            assertThat(Answer.of(leaking).orElseThrow()).contains("runs of one trial differed");
            assertThat(Variants.verdict(leaking.variants().getFirst(), Checks.REPEATABLE)
                            .orElseThrow()
                            .detail())
                    .contains("first differed in the choices of the balancer");
        } finally {
            System.clearProperty(OwnProvider.class.getName());
        }
    }

    @Test
    void aBalancerWithTheNameOfOneOfGrpcIsStillTheUsers() throws IOException {
        Path plugin = Plugins.of(
                folder.resolve("same name"), "io.grpc.LoadBalancerProvider", OwnProvider.class, OwnRoundRobin.class);
        RunRecord run =
                small("same.yaml", List.of(plugin), grpc("name: round_robin")).run();

        assertThat(Answer.of(run).orElseThrow()).endsWith("Trial 1 ran twice with the same events.");
    }

    @Test
    @Tag("simulation")
    void waitingForTheClockIsRefusedWithItsLine() {
        assertThatThrownBy(own("spin")::run)
                .hasMessageContainingAll("waits for the clock in a loop", "pick(OwnProvider.java:");
    }

    private static RunRecord busy(String options, String... more) {
        List<String> settings =
                new ArrayList<>(List.of(CONNECTIONS, "services.api.work={ exponential: 18ms }", "answer=sojourn.p99"));
        settings.addAll(List.of(more));
        return small("busy.yaml", own, grpc(options), settings.toArray(String[]::new))
                .run();
    }

    @Test
    void aServerThatIsNeverAskedForAgainIsNamed() {
        RunRecord wrong = busy("name: own, config: { does: not reconnect }", CRASH);
        RunRecord right = busy("name: own", CRASH);

        assertThat(Answer.of(wrong).orElseThrow()).contains("s1 stayed IDLE");
        assertThat(Answer.of(right).orElseThrow()).doesNotContain("IDLE");
        assertThat(mean(wrong.variants().getFirst(), "connections.serversWithout")
                        .value())
                .isGreaterThan(mean(right.variants().getFirst(), "connections.serversWithout")
                                .value()
                        + 0.2);
    }

    @Test
    void theOverloadOfPickFirstIsThatOfThePolicy() {
        RunRecord run = busy("name: pick_first", "services.api.work={ exponential: 9ms }", "duration=30s");

        assertThat(Answer.of(run).orElseThrow()).contains("(`balancer.policy`)").doesNotContain("connections.mode");
        assertThat(LimitNotes.versions(run).orElseThrow()).endsWith("for the connections.");
    }

    @Test
    void keysThatNoPolicyGetsHaveAWarning() {
        String keys = "services.api.traffic.keys={ uniform: 9 }";

        assertThat(warnings(small(grpc("name: round_robin"), keys)))
                .singleElement()
                .asString()
                .contains("no policy hashes keys");
        assertThat(warnings(small(grpc("name: ring_hash_experimental"), keys))).isEmpty();
    }
}
