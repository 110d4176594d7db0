package dev.drydock.scenario.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.scenario.text.Setting;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The keys that causes name can be pasted into {@code --set}. */
class ShortKeysTest {
    private static final ScenarioLoader LOADER = new ScenarioLoader(Protocols.builtIn());
    private static final ScenarioText TEXT = new ScenarioText("x.yaml", """
            scenario: x
            machines: { count: 3 }
            nodes: { orchestrator: kubernetes, containers: { web: { replicas: 2 } } }
            services:
              api: { traffic: { arrivals: { poisson: 9/s } }, work: 1ms, servers: { containers: web }, caller: { timeout: 1s }, calls: [ { service: db } ] }
              db: { work: 1ms, servers: { count: 2 }, balancer: { policy: random } }
            queues:
              jobs: { kafka: { partitions: 3 }, publish: { poisson: 9/s }, consumers: { count: 2, work: 5ms } }
            """);

    private static List<Setting> settings(String... texts) {
        return Stream.of(texts).map(Setting::parse).toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        nodes.containers.web.                | preStop=5s
        nodes.containers.web.                | probes.readiness.period=1s
        services.api.caller.                 | retries.most=2
        services.                            | db.servers.count=4
        queues.jobs.kafka.                   | maxPollInterval=10s
        queues.jobs.                         | consumers.count=3
        """)
    void aKeyThatFitsOnePlaceSetsIt(String beginning, String setting) {
        assertThat(LOADER.load(TEXT, settings(setting)))
                .isEqualTo(LOADER.load(TEXT, settings(beginning + setting)))
                .isNotEqualTo(LOADER.load(TEXT, List.of()));
    }

    @Test
    void aShortKeyCanBeSwept() {
        assertThat(LOADER.load(TEXT, settings("sweep.preStop=[1s, 2s]")).variants())
                .extracting(variant -> variant.settings().get("nodes.containers.web.preStop"))
                .containsExactly("1s", "2s");
    }

    @Test
    void aKeyThatFitsSeveralPlacesIsRefusedWithAllOfThem() {
        assertThatThrownBy(() -> LOADER.load(TEXT, settings("servers.count=4")))
                .isInstanceOf(Mistakes.class)
                .hasMessageEndingWith("write services.api.servers.count or services.db.servers.count");
    }

    @Test
    void aKeyThatFitsNowhereIsUnknown() {
        assertThatThrownBy(() -> LOADER.load(TEXT, settings("duraton=4s")))
                .hasMessageContaining("unknown key; did you mean 'duration'?");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        nodes.raft.            | electionTimeout=1s..2s | nodes: { group: { protocol: raft } }
        services.api.balancer.policy.zone-aware. | minimumServers=2 | services: { api: { balancer: { policy: zone-aware } } }
            nodes.raft.            | heartbeat=20ms         | nodes: { group: { protocol: raft }, raft: {}, multi-paxos: {} }
        nodes.multi-paxos.     | phase2Quorum=3         | nodes: { group: { protocol: multi-paxos } }
        services.api.caller.   | retries.most=2         | services: { api: { traffic: { load: 50% }, work: 1ms, balancer: { policy: random } } }
        queues.jobs.rabbitmq.  | prefetch=3             | queues: { jobs: { rabbitmq: {}, publish: { poisson: 9/s }, consumers: { work: 5ms } } }
        queues.jobs.consumers. | prefetch=3             | queues: { jobs: { rabbitmq: {}, publish: { poisson: 9/s }, consumers: { prefetch: 9 } } }
        """)
    void mapsThatAreLeftOutAndAliasesAreOnePlace(String beginning, String setting, String scenario) {
        ScenarioText text = new ScenarioText("x.yaml", "scenario: x\n" + scenario);

        assertThat(LOADER.completed(text, settings(setting)))
                .extracting(Setting::text)
                .containsExactly(beginning + setting);
    }
}
