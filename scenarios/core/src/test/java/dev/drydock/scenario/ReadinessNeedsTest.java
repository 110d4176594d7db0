package dev.drydock.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.scenario.text.ScenarioText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Readiness that depends on a quorum or on other workloads. */
class ReadinessNeedsTest {
    private static final String STORE = """
            scenario: a test
            duration: 40s
            machines: { count: 3 }
            nodes:
              orchestrator: kubernetes
              group: { protocol: raft, count: 3, containers: store }
              containers:
                store: { kind: stateful, replicas: 3, ready: quorum, probes: { readiness: { period: 1s }, liveness: { period: 2s } } }
            measure: { trials: 1 }
            """;

    private static final String SHOP = """
            scenario: a test
            duration: 40s
            machines: { count: 1 }
            nodes:
              orchestrator: kubernetes
              containers:
                db: { start: 8s }
                web: { ready: { after: 1s, needs: db }, probes: { readiness: { period: 1s }, liveness: { period: 2s } } }
            measure: { trials: 1 }
            """;

    private static final String PARALLEL = "nodes.containers.store.podManagementPolicy=Parallel";
    private static final String SERVICE =
            "services.data={ traffic: { arrivals: { poisson: 1/s } }, work: 1ms, balancer: { policy: random }, servers: { %s } }";

    @Test
    void orderedPodsWaitForEachOther() {
        assertThat(ProbedTrial.of(STORE).broken())
                .singleElement()
                .asString()
                .startsWith("store is stuck: pod store-0 is only ready with a quorum")
                .contains("Parallel");
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "epaxos"})
    void parallelPodsFindAQuorumAndSurviveAnUpdate(String protocol) {
        ProbedTrial trial = ProbedTrial.of(
                STORE,
                PARALLEL,
                "nodes.group.protocol=" + protocol,
                "nodes.group.volume=network",
                "nodes.changes=[{ at: 10s, update: store }]");

        assertThat(trial.broken()).isEmpty();
        assertThat(trial.measure("store.deployed")).isLessThan(4e9);
        assertThat(trial.measure("store.serving.min")).isGreaterThan(0.6);
    }

    @Test
    void aGroupOfOneIsItsOwnQuorum() {
        assertThat(ProbedTrial.of(STORE, "nodes.group.count=1", "nodes.containers.store.replicas=1")
                        .broken())
                .isEmpty();
    }

    @Test
    void swarmStartsMembersAtOnce() {
        assertThat(ProbedTrial.of(STORE, "nodes.orchestrator=swarm").broken()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"'crash: m1', 0", "'crash: [m1, m2]', 1", "'cut: m1', 1", "'cut: [m1, m2]', 3"})
    void membersWithoutAQuorumBecomeUnreadyAndAreNotRestarted(String fault, int unready) {
        ProbedTrial trial = ProbedTrial.of(STORE, PARALLEL, "machines.faults=[{ at: 10s, for: 10s, " + fault + " }]");

        assertThat(trial.measure("store.probes.unready")).isEqualTo(unready);
        assertThat(trial.measure("store.probes.restarts")).isZero();
        assertThat(trial.record().replicas().getLast().serving()).isEqualTo(3);
    }

    @Test
    void clientsOfTheGroupOnlyNeedSomeQuorum() {
        String web =
                "nodes.containers.web={ constraints: [node.hostname==m1], ready: quorum, probes: { readiness: { period: 1s } } }";

        assertThat(ProbedTrial.of(STORE, PARALLEL, web, "machines.faults=[{ at: 10s, crash: m3 }]")
                        .measure("web.probes.unready"))
                .isZero();
        assertThat(ProbedTrial.of(STORE, PARALLEL, web, "machines.faults=[{ at: 10s, crash: [m2, m3] }]")
                        .measure("web.probes.unready"))
                .isOne();
    }

    @ParameterizedTest
    @ValueSource(strings = {"db", "data"})
    void aWorkloadIsReadyOnceAnotherServes(String need) {
        ProbedTrial trial = ProbedTrial.of(
                SHOP,
                SERVICE.formatted("containers: db"),
                "nodes.containers.web.ready.needs=" + need,
                "measure.start=cold");

        assertThat(trial.measure("web.deployed") - trial.measure("db.deployed")).isBetween(0.0, 2.1e9);
        assertThat(trial.remarks()).contains("a container on m1 waits for " + need + ": no replica of db serves");
    }

    @ParameterizedTest
    @ValueSource(strings = {"kubernetes", "swarm"})
    void aNeedThatIsNeverMetIsNamedFirst(String orchestrator) {
        assertThat(ProbedTrial.of(SHOP, "nodes.orchestrator=" + orchestrator, "nodes.containers.db.replicas=0")
                        .broken())
                .singleElement()
                .asString()
                .startsWith("web waits for db: no replica of db serves (");
    }

    @ParameterizedTest
    @CsvSource({"/ready, true", "/alive, false"})
    void livenessFailsTooIfItAsksWhatReadinessAsks(String path, boolean restarts, @TempDir Path folder)
            throws IOException {
        Files.writeString(folder.resolve("web.yaml"), """
                apiVersion: v1
                kind: Pod
                metadata: { name: web }
                spec:
                  containers:
                    - name: app
                      image: web
                      readinessProbe: { httpGet: { path: /ready, port: 80 } }
                      livenessProbe: { httpGet: { port: 80, path: %s } }
                """.formatted(path));
        ProbedTrial trial = ProbedTrial.of(
                ScenarioText.read(Files.writeString(folder.resolve("test.yaml"), SHOP)),
                "nodes.kubernetes=" + folder.resolve("web.yaml"),
                "nodes.containers.db.start=0s",
                "nodes.changes=[{ at: 15s, scale: db, to: 0 }]");

        assertThat(trial.measure("web.probes.unready")).isOne();
        assertThat(trial.measure("web.probes.restarts") > 0).isEqualTo(restarts);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "web.ready={ needs: dc } | not for 'dc'; did you mean 'db'?",
                "web.ready={ needs: web } | web needs web",
                "db.ready={ needs: web } | db needs web needs db",
                "web.ready=quorum | add nodes.group with containers: web",
                "web.ready=quorom | did you mean 'quorum'?",
                "web.ready=db | write { needs: db }",
                "web.ready={ need: db } | did you mean 'needs'?",
                "web.ready={ needs: data } | data has servers of its own",
                "web.probes.liveness.successThreshold=2 | liveness.successThreshold must be 1"
            })
    void wrongSettingsAreRefused(String setting, String message) {
        assertThatThrownBy(() -> ScenarioRun.of(
                        new ScenarioText("test", SHOP), SERVICE.formatted("count: 1"), "nodes.containers." + setting))
                .isInstanceOf(Mistakes.class)
                .hasMessageContaining(message);
    }

    @Test
    void aWrongNeedInOneVariantIsRefusedToo() {
        assertThatThrownBy(() -> ProbedTrial.of(SHOP + "sweep: { nodes.containers.web.ready.needs: [db, dc] }"))
                .hasMessageContaining("not for 'dc'");
    }

    @Test
    void needsThatNothingChecksAreWarnedOf() {
        ScenarioRun run = ScenarioRun.of(new ScenarioText("test", SHOP), "nodes.containers.web.probes.readiness=none");

        assertThat(run.loaded().remarks()).singleElement().asString().contains("names needs that nothing checks");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"quorum", "2s", "{ exponential: 1s }", "{ after: 1s..2s, needs: [quorum] }", "{ needs: [] }"})
    void everyFormIsPrintedAndReadBack(String ready) {
        ScenarioRun run = ScenarioRun.of(new ScenarioText("test", STORE), "nodes.containers.store.ready=" + ready);

        assertThat(ScenarioRun.of(new ScenarioText("printed", run.resolved()))
                        .loaded()
                        .scenario())
                .isEqualTo(run.loaded().scenario());
    }
}
