package dev.drydock.scenario.limit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.Measure;
import dev.drydock.record.ModelLimit;
import dev.drydock.record.RunRecord;
import dev.drydock.record.files.RunFolder;
import dev.drydock.report.JsonReport;
import dev.drydock.report.answer.Answer;
import dev.drydock.report.text.TextStyle;
import dev.drydock.report.wording.LimitNotes;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.limit.LimitCases.Case;
import dev.drydock.scenario.run.ComparisonChoices;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.verdict.Stars;
import dev.drydock.verdict.Variants;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A limit of the model appears beside the answers that it could change, and nowhere else. */
class LimitsTest {
    private static final Protocols PROTOCOLS = Protocols.builtIn();

    /** The first service calls a store whose pods have a small limit; admin does not. */
    private static final String CHAIN = """
            duration: 3s
            machines: { count: 1, cpu: 4 }
            nodes: { orchestrator: kubernetes, containers: { db: { cpuLimit: 0.2 } } }
            services:
              api: { traffic: { arrivals: { constant: 2/s } }, work: 1ms, balancer: { policy: random }, calls: [ { service: store } ] }
              store: { work: 60ms, servers: { containers: db, cores: 8 } }
              admin: { traffic: { arrivals: { constant: 2/s } }, work: 1ms, balancer: { policy: random } }
            """;

    private static ScenarioRun read(String scenario) {
        String measure = scenario.contains("measure:") ? "" : "measure: { trials: 1, warmup: 0s }\n";
        return ScenarioRun.of(
                new ScenarioText("test.yaml", "scenario: a test\n" + measure + scenario), List.of(), PROTOCOLS);
    }

    private static RunRecord run(String scenario) {
        return read(scenario).run();
    }

    private static List<String> names(String scenario) {
        return run(scenario).limits().stream().map(ModelLimit::name).toList();
    }

    static List<Case> cases() {
        return LimitCases.ALL;
    }

    @ParameterizedTest
    @Tag("simulation")
    @MethodSource("cases")
    void appearsWhereItMattersAndNotNearby(Case each) {
        assertThat(names(each.scenario())).contains(each.limit().id());
        assertThat(each.edits()).isNotEmpty();
        for (int i = 0; i < each.edits().size(); i += 2) {
            String near =
                    each.scenario().replace(each.edits().get(i), each.edits().get(i + 1));
            assertThat(names(near)).as("%s", near).doesNotContain(each.limit().id());
        }
    }

    @Test
    void everyLimitHasACaseAndFitsTwoLines() {
        assertThat(cases()).extracting(Case::limit).contains(Limit.values());
        assertThat(Limit.values())
                .allSatisfy(limit -> assertThat(
                                TextStyle.wrap(LimitNotes.sentence(new ModelLimit("", "", limit.text(), "")), 80, ""))
                        .hasLineCount(2));
    }

    @Test
    void reachesTheCallersOfItsServiceOnly() {
        assertThat(run(CHAIN + "answer: sojourn.p50").limits())
                .extracting(ModelLimit::where)
                .containsExactly("store");
        assertThat(names(CHAIN + "answer: admin.sojourn.p50")).isEmpty();
    }

    @Test
    void aTimeoutOfACallerCounts() {
        String impatient = CHAIN.replace("calls:", "caller: { timeout: 100ms }, calls:") + "answer: errors";

        assertThat(names(impatient)).containsExactly("all-work-computes");
    }

    @Test
    void aLimitThatAnUpdateBringsCounts() {
        String updated = CHAIN.replace(
                "{ cpuLimit: 0.2 } }",
                "{ cpuLimit: 1 } }, changes: [ { at: 0s, update: db, with: { cpuLimit: 0.2 } } ]");

        assertThat(names(updated + "answer: sojourn.p50")).containsExactly("all-work-computes");
    }

    @Test
    void anExpectationCountsLikeTheAnswer() {
        assertThat(names(CHAIN + "answer: errors")).isEmpty();
        assertThat(names(CHAIN + "answer: errors\nexpect: [ p99(sojourn) < 1s ]"))
                .containsExactly("all-work-computes");
    }

    @Test
    void soDoesTheMeasureOfARanking() {
        ScenarioRun sweep = read(CHAIN + "answer: errors\nsweep: { nodes.containers.db.cpuLimit: [0.2, 1] }");
        ComparisonChoices choices =
                new ComparisonChoices("nodes.containers.db.cpuLimit", null, "sojourn.mean", null, false, 2);

        assertThat(sweep.run().limits()).isEmpty();
        assertThat(sweep.compared(choices).run().limits())
                .extracting(ModelLimit::where)
                .containsExactly("store, with `cpuLimit: 0.2`");
    }

    @Test
    void anExampleIsNamedInTheAnswerAndNotRanked() {
        ScenarioRun sweep = read("""
                duration: 1s
                measure: { trials: 2 }
                nodes: { group: { protocol: [raft, synod, chain-replication] } }
                workload: { operations: { write: 100% }, arrivals: { constant: 20/s } }
                """);
        RunRecord run = sweep.run();
        Measure messages = Variants.summary(run.variants().getFirst(), "messages")
                .orElseThrow()
                .measure();
        ComparisonChoices choices = new ComparisonChoices("nodes.group.protocol", null, "messages", null, false, 2);

        assertThat(Answer.to(run, Optional.empty()).notices()).anyMatch(each -> each.contains("only an example"));
        assertThat(Stars.best(run.modelled(List.of(), run.systems()), messages)).hasValue(2);
        assertThat(Stars.best(run, messages)).isEmpty();
        assertThat(sweep.compared(choices).run().comparing().references()).containsExactly("chain-replication");
    }

    @Test
    void isStoredAndInJson(@TempDir Path folder) {
        RunRecord run = run(CHAIN + "answer: sojourn.p50");
        RunFolder.create(folder).write(run);
        RunRecord stored = RunFolder.open(folder).read();

        assertThat(stored.limits()).isEqualTo(run.limits()).hasSize(1);
        assertThat(stored.systems()).isEqualTo(Map.of("Kubernetes", "1.34"));
        assertThat(JsonReport.of(stored, null)).contains("all-work-computes", "limits.md#processors", "1.34");
    }

    @Test
    void aStoredRunKeepsALimitThatTheModelNoLongerHas(@TempDir Path folder) {
        List<ModelLimit> former = List.of(new ModelLimit("shared-cores", "", "Cores are not shared.", "limits.md"));
        RunRecord run = run(CHAIN + "answer: errors");
        RunFolder.create(folder).write(run.modelled(former, run.systems()));

        assertThat(JsonReport.of(RunFolder.open(folder).read(), null))
                .contains("shared-cores", "Cores are not shared.");
    }

    @Test
    void recordsTheSystemsOfAllVariants() {
        String sweep = """
                duration: 1s
                services: { api: { traffic: { arrivals: { constant: 5/s } }, balancer: { policy: random } } }
                sweep:
                  services.api.balancer:
                    a: { policy: kafka }
                    b: { policy: rabbitmq }
                    c: { policy: nginx-least-conn, discovery: { consul: {} } }
                    d: { policy: haproxy-leastconn, discovery: { etcd: {} } }
                    e: { policy: random, connections: {}, discovery: { zookeeper: {} } }
                """;

        assertThat(LimitNotes.systems(run(sweep)))
                .contains(
                        "Consul 1.7.3, HAProxy 2.6.12, Kafka 4.1.1, RabbitMQ 4.2.5, ZooKeeper 3.8.0, etcd 3.4.23, grpc-go 1.81.1 and nginx 1.22.1");
        assertThat(run("duration: 1s\nnodes: { like: etcd, group: { protocol: raft } }")
                        .systems())
                .containsOnlyKeys("etcd");
        assertThat(run("duration: 1s\nmachines: {}\nnodes: { orchestrator: swarm, containers: { web: {} } }")
                        .systems())
                .containsOnlyKeys("Docker Swarm");
        assertThat(
                        run("duration: 1s\nmachines: {}\nnodes: { orchestrator: compose, containers: { web: { health: { startPeriod: 1m } } } }")
                                .systems())
                .isEqualTo(Map.of("Docker Compose", "5.5.0", "Docker Engine", "28.5.2"));
        assertThat(run("""
                duration: 1s
                machines: {}
                nodes: { orchestrator: kubernetes, containers: { worker: { autoscale: { max: 2, queueLength: 5 } } } }
                queues: { jobs: { rabbitmq: { prefetch: 1 }, backlog: 1, consumers: { containers: worker } } }
                """).systems()).containsEntry("KEDA", "2.20.2");
        assertThat(run("duration: 1s\nnodes: { group: { protocol: raft } }").systems())
                .isEmpty();
    }

    /** The messages are old because they wait in the queue, and a crash brings one back. */
    @Test
    void oldMessagesAloneAreNoConsumerTimeout() {
        assertThat(names("""
                duration: 5m
                queues:
                  jobs:
                    rabbitmq: { type: quorum, prefetch: 1, consumer_timeout: 1m }
                    backlog: 40
                    consumers: { work: 5s, faults: [ { at: 12s, for: 1s, crash: s1 } ] }
                answer: age.max
                """)).doesNotContain(Limit.CHANNEL_REOPENS.id(), Limit.CONSUMER_TIMEOUT_ONCE_A_MINUTE.id());
    }
}
