package dev.drydock.scenario.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.drydock.live.conduct.Member;
import dev.drydock.live.conduct.Member.Limits;
import dev.drydock.live.conduct.RunPlan;
import dev.drydock.live.fleet.ProcessAddress;
import dev.drydock.live.plan.Address;
import dev.drydock.live.plan.BalancerPart;
import dev.drydock.live.plan.CpuAllowance;
import dev.drydock.live.plan.Security;
import dev.drydock.live.plan.ServerPart;
import dev.drydock.live.plan.ServerPart.Manner;
import dev.drydock.live.plan.Tenant;
import dev.drydock.protocol.InputException;
import dev.drydock.scenario.live.LiveTrials.LiveOptions;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ContainerMembersTest {
    private static final long MILLI = 1_000_000;
    private static final String API = service("api", "containers: web, cores: 4");

    private static String service(String name, String servers) {
        return name
                + ": { traffic: { arrivals: { poisson: 5/s } }, work: 10ms, balancer: { policy: random }, servers: { "
                + servers + " } }";
    }

    private static LiveOptions options(int cores, Manner manner, double limit) {
        return new LiveOptions(
                Security.Mode.PLAIN,
                false,
                false,
                manner,
                new Limits(limit, 0, 1),
                Optional.empty(),
                IntStream.range(0, cores).boxed().toList());
    }

    private static LiveTrialPlan trial(LiveOptions options, String machines, String nodes, String services) {
        return new LiveTrialPlan(
                LiveTrialPlans.spec(
                        "machines: { " + machines + " }", "nodes: { " + nodes + " }", "services: { " + services + " }"),
                1,
                options);
    }

    private static LiveTrialPlan pods(int cores, String machines, String containers, String services) {
        return trial(
                options(cores, Manner.SLEEP, 0),
                machines,
                "orchestrator: kubernetes, containers: { " + containers + " }",
                services);
    }

    private static RunPlan planned(LiveTrialPlan trial) {
        return trial.plan(IntStream.range(11, 11 + trial.processes())
                .mapToObj(host -> new Address("198.18.7." + host, 7_000))
                .map(at -> new ProcessAddress(at, at, at, "/data"))
                .toList());
    }

    private static List<CpuAllowance> allowances(LiveTrialPlan trial) {
        return planned(trial).tenancy().tenants().stream()
                .map(Tenant::allowance)
                .toList();
    }

    @Test
    void eachReplicaComputesWithinItsLimitOnTheCoresOfItsMachine() {
        LiveTrialPlan trial =
                pods(6, "count: 2, cpu: 2, speed: 2", "web: { replicas: 2, cpu: 1.5, cpuLimit: 1.75 }", API);
        RunPlan plan = planned(trial);

        assertThat(plan.members()).extracting(Member::name).containsExactly("api-s1", "api-s2", "api-b1", "api-load");
        assertThat((ServerPart) plan.members().get(1).part())
                .extracting(ServerPart::cores, ServerPart::speed, ServerPart::manner)
                .containsExactly(4, 2.0, Manner.METERED);
        assertThat(((BalancerPart) plan.members().get(2).part()).servers()).hasSize(2);
        assertThat(allowances(trial))
                .containsExactly(
                        new CpuAllowance(1.75, 100 * MILLI, 1_536, List.of(4, 5)),
                        new CpuAllowance(1.75, 100 * MILLI, 1_536, List.of(2, 3)));
        assertThat(plan.tenancy().spareCores()).containsExactly(0, 1);
        assertThat(trial.warnings()).isEmpty();
    }

    @Test
    void servicesAndNeighboursShareTheCoreOfTheirMachine() {
        RunPlan plan = planned(pods(
                2,
                "count: 1, cpu: 1",
                "web: { cpu: 0.5 }, shop: { cpu: 0.25, idleCpu: 0.1 }, batch: { idleCpu: 2 }, idle: {}",
                API + ", " + service("cart", "containers: shop")));

        assertThat(plan.members())
                .extracting(Member::name)
                .containsExactly("api-s1", "api-b1", "api-load", "cart-s1", "cart-b1", "cart-load", "neighbour-1");
        assertThat(plan.tenancy().tenants())
                .extracting(
                        Tenant::process,
                        Tenant::workload,
                        Tenant::steadyCores,
                        tenant -> tenant.allowance().shares(),
                        tenant -> tenant.allowance().cores())
                .containsExactly(
                        tuple("api-s1", "web", 0.0, 512, List.of(1)),
                        tuple("cart-s1", "shop", 0.1, 256, List.of(1)),
                        tuple("neighbour-1", "batch", 2.0, 2, List.of(1)));
    }

    @Test
    void composePassesOnShares() {
        LiveTrialPlan trial = trial(
                options(8, Manner.SLEEP, 0),
                "count: 1, cpu: 16",
                "orchestrator: compose, containers: { web: { cpuLimit: 0.5, cpuShares: 300 } }",
                API);

        assertThat(allowances(trial))
                .as("four threads need no more than four of the machine's cores")
                .containsExactly(new CpuAllowance(0.5, 100 * MILLI, 300, List.of(4, 5, 6, 7)));
    }

    @Test
    void withTooFewCoresMachinesOverlapAndTheAnswerSaysSo() {
        LiveTrialPlan trial = pods(2, "count: 3, cpu: 1", "web: { replicas: 3, cpu: 0.75 }", API);

        assertThat(allowances(trial))
                .extracting(CpuAllowance::cores)
                .containsExactly(List.of(1), List.of(0), List.of(1));
        assertThat(planned(trial).tenancy().spareCores()).isEmpty();
        assertThat(trial.warnings()).singleElement().asString().contains("can use 3 cores", "this computer has 2");
    }

    @Test
    void otherDifferencesFromTheSimulationAreNamed() {
        assertThat(pods(8, "count: 1, cpu: 1.5", "web: {}", API).warnings())
                .singleElement()
                .asString()
                .contains("cpu: 1.5 have 2 cores");
        assertThat(pods(2, "count: 1, cpu: 2", "web: {}", API).warnings())
                .singleElement()
                .asString()
                .contains("every core of this computer");
        assertThat(pods(8, "count: 1", "web: { probes: { liveness: { period: 5s } } }", API)
                        .warnings())
                .singleElement()
                .asString()
                .contains("health checks of web do not run live");
    }

    @Test
    void theLimitOfTheRunSparesReplicas() {
        LiveTrialPlan trial =
                trial(options(8, Manner.SPIN, 0.3), "count: 1", "orchestrator: swarm, containers: { web: {} }", API);

        assertThat(planned(trial).members())
                .extracting(member -> member.limits().processors())
                .containsExactly(0.0, 0.3, 0.3);
        assertThat(trial.warnings()).singleElement().asString().contains("does not apply");
    }

    @ParameterizedTest
    @CsvSource({"SPIN, 0.5, 1", "SPIN, 0, 0", "SLEEP, 0.5, 0"})
    void aLimitThatOnlyLiveServersHaveIsNamedIfTheyCompute(Manner manner, double limit, int warnings) {
        LiveTrialPlan trial = new LiveTrialPlan(
                LiveTrialPlans.spec("services: { " + service("api", "count: 2") + " }"), 1, options(2, manner, limit));

        assertThat(trial.warnings()).hasSize(warnings).allMatch(each -> each.contains("simulation does not have"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            count: 1                                      | web: { cpu: 1, autoscale: { min: 1, max: 3, cpu: 70% } } | the autoscaler of web
            count: 1                                      | web: { exits: { after: 5s } }                            | exits of web
            count: 1                                      | web: {}, db: { sickens: { after: 5s } }                  | sickens of db
            count: 1                                      | web: { leak: 1MiB }                                      | the leak of web
            count: 2, faults: [ { at: 5s, crash: m1 } ]   | web: {}                                                  | machines.faults
            count: 1, cpu: 2                              | web: { replicas: 3, cpu: 1 }                             | 2 of 3 start
            count: 1                                      | web: { replicas: 65 }                                    | at most 64
            """)
    void containersThatWouldNotStayAsTheyBeginAreRefused(String machines, String containers, String words) {
        assertThatThrownBy(() -> pods(2, machines, containers, API))
                .isInstanceOf(InputException.class)
                .hasMessageContaining(words);
    }

    @Test
    void whatElseCannotRunIsRefused() {
        LiveOptions docker = options(2, Manner.SLEEP, 0);
        String web = "orchestrator: swarm, containers: { web: {} }";
        assertThatThrownBy(() -> trial(options(0, Manner.SLEEP, 0), "count: 1", web, API))
                .hasMessageContaining("remove --fleet local");
        assertThatThrownBy(() -> trial(docker, "count: 1", web + ", changes: [ { at: 5s, update: web } ]", API))
                .hasMessageContaining("remove nodes.changes");
        assertThatThrownBy(() -> trial(docker, "count: 1", web, API + ", " + service("cart", "containers: web")))
                .hasMessageContaining("several services in one workload");

        assertThatThrownBy(() -> new LiveTrialPlan(
                        LiveTrialPlans.spec(
                                "measure: { start: cold }",
                                "machines: { count: 1 }",
                                "nodes: { " + web + " }",
                                "services: { " + API + " }"),
                        1,
                        docker))
                .hasMessageContaining("set measure.start to running");
    }
}
