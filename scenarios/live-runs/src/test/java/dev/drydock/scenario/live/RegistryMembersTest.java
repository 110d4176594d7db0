package dev.drydock.scenario.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.live.conduct.Member;
import dev.drydock.live.conduct.RunPlan;
import dev.drydock.live.fleet.ProcessAddress;
import dev.drydock.live.plan.Address;
import dev.drydock.live.plan.BalancerPart;
import dev.drydock.live.plan.Plans;
import dev.drydock.live.plan.ProcessPart;
import dev.drydock.live.plan.Security;
import dev.drydock.live.plan.ServerPart;
import dev.drydock.live.plan.ZooKeeperPlan;
import dev.drydock.protocol.InputException;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RegistryMembersTest {
    private static final LiveTrials.LiveOptions OPTIONS = new LiveTrials.LiveOptions(
            Security.Mode.PLAIN, false, true, ServerPart.Manner.SLEEP, Member.Limits.NONE, Optional.empty(), List.of());

    private static RunPlan planned(String discovery, String more) {
        LiveTrialPlan plan = new LiveTrialPlan(
                LiveTrialPlans.spec(
                        more,
                        "services: { api: { traffic: { arrivals: { poisson: 10/s } },",
                        "  servers: { count: 3, faults: [ { at: 0s, for: 5s, crash: s1 }, { at: 1s, crash: s2 } ] },",
                        "  balancer: { policy: random, count: 2, discovery: " + discovery + " } } }"),
                1,
                OPTIONS);
        return plan.plan(IntStream.range(1, 1 + plan.processes())
                .mapToObj(RegistryMembersTest::addresses)
                .toList());
    }

    private static ProcessAddress addresses(int host) {
        List<Address> at = IntStream.rangeClosed(1, 6)
                .mapToObj(port -> new Address("198.18.7." + host, port))
                .toList();
        return new ProcessAddress(at.get(0), at.get(1), at.get(2), at.get(3), at.get(4), at.get(5), "/" + host);
    }

    private static Member member(RunPlan plan, String name) {
        return plan.members().stream()
                .filter(member -> member.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void theGroupIsTheSystemAndAServerThatIsDownFromTheStartIsNotListed() {
        RunPlan plan =
                planned("{ zookeeper: { sessionTimeout: 5s, tickTime: 500ms } }", "network: { latency: 250us..750us }");

        assertThat(plan.members())
                .extracting(Member::name)
                .containsExactly("n1", "n2", "n3", "api-s1", "api-s2", "api-s3", "api-b1", "api-b2", "api-load");
        assertThat(plan.registry())
                .contains(new RunPlan.Registry(new ZooKeeperPlan(5_000, 500, 1_000, 10_000, 5, 10), List.of(1, 2)));
        assertThat(((ServerPart) member(plan, "api-s2").part())
                        .registry()
                        .orElseThrow()
                        .addresses())
                .hasToString("[198.18.7.1:3, 198.18.7.2:3, 198.18.7.3:3]");
    }

    @Test
    void withConsulEachServerAndBalancerSharesTheHostOfItsAgent() {
        RunPlan plan = planned("{ consul: { read: dns } }", "");

        Member server = member(plan, "api-s2");
        Member agent = member(plan, server.host().orElseThrow());
        assertThat(plan.members().indexOf(agent)).isLessThan(plan.members().indexOf(server));
        assertThat(server.at().client()).isEqualTo(agent.at().guestClient());
        assertThat(((ServerPart) server.part()).registry().orElseThrow().addresses())
                .containsExactly(agent.at().client());
        assertThat(((BalancerPart) member(plan, "api-b2").part())
                        .registry()
                        .orElseThrow()
                        .addresses())
                .containsExactly(member(plan, "api-b2-agent").at().other());
        assertThat(plan.members()).extracting(member -> member.at().folder()).doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @ValueSource(strings = {"{ zookeeper: {} }", "{ etcd: {} }", "{ consul: { check: { ttl: 3s } } }"})
    void processesCanReadTheirSystem(String discovery) {
        ProcessPart node = planned(discovery, "").members().getFirst().part();

        assertThat(Plans.json().readValue(Plans.json().writeValueAsString(node), ProcessPart.class))
                .isEqualTo(node);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {} | nodes: { group: { protocol: raft, count: 3 } } | the generic registry
            { etcd: {} } | workload: { arrivals: { poisson: 1/s } } | a workload on the nodes of a real etcd
            { etcd: {} } | faults: [ { at: 1s, isolate: leader } ] | isolation
            { etcd: {} } | faults: [ { at: 1s, crash: n1, torn: true } ] | torn writes
            { etcd: {} } | faults: [ { random: [crash, loss], every: 2s, until: 9s } ] | of the kind loss
            { etcd: {} } | network: { latency: 10ms } | remove network
            { etcd: {} } | network: { loss: 1% } | remove network
            { etcd: {} } | nodes: { group: { protocol: raft, count: 3, spares: [n3] } } | changes of members
            { etcd: { heartbeat-interval: 1500us } } | '' | whole milliseconds, not 1.5ms
            { etcd: { keepalive-time: 10s } } | '' | do not support keepalive-time
            { etcd: {} }, connections: {} | '' | do not support connections
            { consul: { read: dns, dns_config: { service_ttl: 5s } } } | '' | several balancers share
            """)
    void whatTheRealSystemCannotDoIsRefused(String discovery, String more, String reason) {
        assertThatThrownBy(() -> planned(discovery, more))
                .isInstanceOf(InputException.class)
                .hasMessageContaining(reason);
    }

    @Test
    void aColdStartIsIgnoredWithAWarning() {
        String service = "services: { api: { traffic: { arrivals: { poisson: 10/s } },"
                + " balancer: { policy: random, discovery: { etcd: {} } } } }";

        assertThat(new LiveTrialPlan(LiveTrialPlans.spec(service), 1, OPTIONS).warnings())
                .isEmpty();
        assertThat(new LiveTrialPlan(LiveTrialPlans.spec(service, "measure: { start: cold }"), 1, OPTIONS).warnings())
                .singleElement()
                .asString()
                .contains("measure.start");
    }
}
