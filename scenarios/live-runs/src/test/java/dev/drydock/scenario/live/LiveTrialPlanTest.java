package dev.drydock.scenario.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.live.conduct.Member;
import dev.drydock.live.conduct.Member.Limits;
import dev.drydock.live.conduct.RunPlan;
import dev.drydock.live.conduct.RunResults;
import dev.drydock.live.fleet.ProcessAddress;
import dev.drydock.live.plan.Address;
import dev.drydock.live.plan.BalancerPart;
import dev.drydock.live.plan.BalancerPart.BoardPlan;
import dev.drydock.live.plan.CallsPlan;
import dev.drydock.live.plan.NodePart;
import dev.drydock.live.plan.Plans;
import dev.drydock.live.plan.ProcessPlan;
import dev.drydock.live.plan.Security;
import dev.drydock.live.plan.ServerPart;
import dev.drydock.live.plan.StoreLoadPart;
import dev.drydock.protocol.InputException;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.live.LiveTrials.LiveOptions;
import dev.drydock.scenario.load.ScenarioLoader;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.trial.TrialSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class LiveTrialPlanTest {
    static final LiveOptions OPTIONS = new LiveOptions(
            Security.Mode.PLAIN, false, true, ServerPart.Manner.SLEEP, Limits.NONE, Optional.empty(), List.of());

    static RunPlan planned(TrialSpec spec) {
        return planned(new LiveTrialPlan(spec, 1, OPTIONS));
    }

    static RunPlan planned(LiveTrialPlan plan) {
        return plan.plan(IntStream.range(11, 11 + plan.processes())
                .mapToObj(host -> new Address("198.18.7." + host, 7_000))
                .map(at -> new ProcessAddress(at, at, at, "/data"))
                .toList());
    }

    @Test
    void aGroupBecomesNodesAndALoad() {
        RunPlan plan = planned(LiveTrialPlans.spec(
                "network: { latency: 10ms, loss: 1%, links: [ { from: n1, to: n2, latency: 50ms } ] }",
                "nodes: { group: { protocol: raft, count: 4, spares: [n4] }, raft: { electionTimeout: 1s..2s } }",
                "workload: { arrivals: { poisson: 20/s }, valueSize: 100KiB }"));

        assertThat(plan.members()).extracting(Member::name).containsExactly("n1", "n2", "n3", "n4", "load");
        assertThat(plan.group().orElseThrow().members()).hasSize(3);
        NodePart first = (NodePart) plan.members().getFirst().part();
        assertThat(first.members()).containsExactly(1, 2, 3);
        assertThat(first.peers()).hasSize(4);
        assertThat(first.valueBytes()).isEqualTo(100 << 10);
        assertThat(first.links().get(2).delay().quantiles()).containsExactly(50_000_000L);
        assertThat(first.links().get(3).delay().quantiles()).containsExactly(10_000_000L);
        assertThat(first.links().get(3).loss()).isEqualTo(0.01);
        assertThat(first.options().at("/electionTimeout/minNanos").asLong()).isEqualTo(1_000_000_000L);
    }

    @Test
    void aServiceBecomesServersBalancersAndALoad() {
        RunPlan plan = planned(LiveTrialPlans.spec(
                "services:",
                "  api:",
                "    traffic: { arrivals: { poisson: 50/s } }",
                "    work: 10ms",
                "    servers: { groups: [ { count: 2, speed: 2 }, { count: 1, cores: 4 } ], queue: 10 }",
                "    balancer: { policy: two-choices, count: 2 }"));

        assertThat(plan.members())
                .extracting(Member::name)
                .containsExactly("api-s1", "api-s2", "api-s3", "api-b1", "api-b2", "api-load");
        assertThat(((ServerPart) plan.members().get(2).part()).cores()).isEqualTo(4);
        BalancerPart balancer = (BalancerPart) plan.members().get(4).part();
        assertThat(balancer.policy()).isEqualTo("two-choices");
        assertThat(balancer.number()).isEqualTo(1);
        assertThat(balancer.servers()).hasSize(3);
    }

    @ParameterizedTest
    @CsvSource({"19, false", "21, true"})
    void aTrialIsCompleteOnlyIfItWasNotStoppedDuringItsLoad(long stoppedAtSecond, boolean complete) {
        LiveTrialPlan plan = new LiveTrialPlan(LiveTrialPlans.spec("nodes: { group: { protocol: raft } }"), 1, OPTIONS);
        RunResults results = new RunResults(
                0,
                List.of(),
                List.of(),
                Map.of(),
                Map.of(),
                List.of(),
                null,
                null,
                null,
                List.of(),
                OptionalLong.of(stoppedAtSecond * 1_000_000_000L),
                List.of(),
                "",
                List.of());

        assertThat(plan.material(1, results, plan.reports(results)).missing().isEmpty())
                .isEqualTo(complete);
    }

    @Test
    void everyPolicyButTheOracleGetsTheBoardOfTheScenario() {
        assertThat(board("random")).map(BoardPlan::refreshNanos).contains(100_000_000L);
        assertThat(board("clairvoyant")).map(BoardPlan::refreshNanos).contains(BoardPlan.CURRENT.refreshNanos());
    }

    @Test
    void theBalancersOfAServiceHaveOneBoard() {
        TrialSpec spec = LiveTrialPlans.spec(
                "services: { api: { traffic: { arrivals: { poisson: 10/s } }, servers: { count: 3 },",
                "  balancer: { policy: jsq, count: 3, information: { refresh: 100ms } } } }");

        assertThat(planned(spec).members().stream()
                        .filter(member -> member.part() instanceof BalancerPart)
                        .map(member -> ((BalancerPart) member.part()).board().orElseThrow())
                        .distinct())
                .hasSize(1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            policy: jsq |
            policy: jsq, latency: 5ms | in transit
            policy: jsq, count: 2 | every 5 ms
            policy: least-work | every 5 ms
            policy: clairvoyant, information: { refresh: 1s } | every 5 ms
            policy: least-work, count: 2, latency: 5ms, information: { refresh: 1s } |
            policy: random, count: 2, latency: 5ms |
            """)
    void aStandInForTheCurrentLoadGetsAWarning(String balancer, String warning) {
        TrialSpec spec = LiveTrialPlans.spec(
                "services: { api: { traffic: { arrivals: { poisson: 10/s } }, servers: { count: 3 },",
                "  balancer: { " + balancer + " } } }");

        assertThat(new LiveTrialPlan(spec, 1, OPTIONS).warnings())
                .hasSize(warning == null ? 0 : 1)
                .allMatch(each -> each.contains(warning));
    }

    private static Optional<BoardPlan> board(String policy) {
        TrialSpec spec = LiveTrialPlans.spec(
                "services: { api: { traffic: { arrivals: { poisson: 10/s } }, servers: { count: 3 },",
                "  balancer: { policy: " + policy + ", information: { refresh: 100ms } } } }");
        return ((BalancerPart) planned(spec).members().get(3).part()).board();
    }

    static Stream<Path> library() throws IOException {
        try (Stream<Path> files = Files.walk(Path.of("../library"))) {
            return files.filter(file -> file.toString().endsWith(".yaml")).sorted().toList().stream();
        }
    }

    /** Every ready-made scenario either has plans that processes can read, or is rejected with a sentence. */
    @ParameterizedTest
    @MethodSource("library")
    @Tag("simulation")
    void everyReadyMadeScenarioGoesToSeaOrIsRefused(Path file) throws Mistakes {
        Protocols protocols = Protocols.builtIn();
        TrialSpec spec = new ScenarioLoader(protocols)
                .load(ScenarioText.read(file), List.of())
                .variants()
                .getFirst()
                .scenario()
                .trial(protocols);
        try {
            Set<Class<?>> kinds = new HashSet<>();
            for (Member member : planned(spec).members()) {
                if (!kinds.add(member.part().getClass())) {
                    continue;
                }
                ProcessPlan plan = new ProcessPlan(
                        "d-1", member.name(), "0123456789abcdef", new Address("127.0.0.1", 7_000), 1, member.part());
                byte[] written = Plans.write(plan);
                assertThat(Plans.json()
                                .readValue(written, ProcessPlan.class)
                                .part()
                                .getClass())
                        .isEqualTo(member.part().getClass());
            }
        } catch (InputException e) {
            assertThat(e.getMessage()).hasSizeGreaterThan(30).contains("live");
            assertThat(file.toString()).as(e.getMessage()).doesNotContain("library/live/");
        }
    }

    @Test
    void whatCannotBeMadeLiveIsRefusedWithASentence() {
        assertThatThrownBy(() -> planned(LiveTrialPlans.spec(
                        "network: { latency: 10ms, bandwidth: 1Gb/s }",
                        "nodes: { group: { protocol: raft, count: 3 } }")))
                .isInstanceOf(InputException.class)
                .hasMessageContaining("network.bandwidth");
        assertThatThrownBy(() ->
                        planned(LiveTrialPlans.spec("nodes: { group: { protocol: raft }, cpu: { perApply: 1ms } }")))
                .hasMessageContaining("remove perApply");
        assertThatThrownBy(() -> planned(LiveTrialPlans.spec(
                        "nodes: { group: { protocol: raft } }",
                        "faults: [{ at: 1s, lyingDisk: n1 }, { at: 1s, restart: n1 }]")))
                .hasMessageContaining("remove lyingDisk");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "services: { api: { traffic: {}, balancer: { policy: random }, servers: { discipline: srpt } } } | srpt",
                "services: { api: { traffic: {}, balancer: { policy: random }, servers: { cores: 1000 } } } | 256 cores",
                "services: { api: { traffic: {}, balancer: { policy: random }, servers: { count: 1025 } } } | 1024 servers",
                "services: { api: { traffic: { arrivals: { constant: 99000/s } }, balancer: { policy: random } } } | arrivals"
            })
    void whatALiveProcessCannotDoIsAnErrorOfTheInput(String scenario, String named) {
        TrialSpec spec = LiveTrialPlans.spec(scenario);
        assertThatThrownBy(() -> new LiveTrialPlan(spec, 1, OPTIONS).requirePlannable())
                .isInstanceOf(InputException.class)
                .hasMessageContainingAll("live", named);
    }

    @ParameterizedTest
    @CsvSource({"'like: etcd, ', 1", "'', 0"})
    void clientsThatMissTheResetsOfAPresetGetAWarning(String like, int warnings) {
        TrialSpec spec = LiveTrialPlans.spec(
                "nodes: { " + like + "raft: { ticks: false }, group: { protocol: raft } }", "workload: {}");

        assertThat(new LiveTrialPlan(spec, 1, OPTIONS).warnings()).hasSize(warnings);
    }

    @Test
    void aDiskCapacityIsIgnoredWithAWarning() {
        String group = "nodes: { group: { protocol: raft }, disk: { %s } }";
        assertThat(new LiveTrialPlan(LiveTrialPlans.spec(group.formatted("capacity: 1MiB")), 1, OPTIONS).warnings())
                .singleElement()
                .asString()
                .contains("nodes.disk.capacity");
        assertThat(new LiveTrialPlan(LiveTrialPlans.spec(group.formatted("")), 1, OPTIONS).warnings())
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"'silent: true, for: 1s', 1", "'silent: true', 0", "'for: 1s', 0"})
    void theEndOfASilentCrashGetsAWarning(String crash, int warnings) {
        TrialSpec spec = LiveTrialPlans.spec(
                "services: { api: { traffic: {}, balancer: { policy: random },",
                "  servers: { count: 2, faults: [{ at: 1s, crash: s1, " + crash + " }] } } }");

        assertThat(new LiveTrialPlan(spec, 1, OPTIONS).warnings()).hasSize(warnings);
    }

    @ParameterizedTest
    @CsvSource({
        "jsq, leak, 1",
        "jsq, blackHole, 1",
        "jsq, slow, 0",
        "random, leak, 0",
        "'jsq, information: { refresh: 10ms }', leak, 0"
    })
    void aBalancerThatCannotKnowTheRequestsAtServersGetsAWarning(String balancer, String fault, int warnings) {
        TrialSpec spec = LiveTrialPlans.spec(
                "services: { api: { traffic: {}, balancer: { policy: " + balancer + " },",
                "  servers: { count: 2, faults: [{ " + fault + ": s1 }] } } }");

        assertThat(new LiveTrialPlan(spec, 1, OPTIONS).warnings()).hasSize(warnings);
    }

    @Test
    void aClientHasTheLinksOfANodeAtItsPlace() {
        List<Member> members = planned(LiveTrialPlans.spec(
                        "network: { regions: { oneWay: { eu us: 5ms } }, jitter: 1ms..2ms, reorder: 10%, ordered: true,",
                        "  links: [ { from: eu, to: us, bandwidth: 1Mb/s }, { from: us, to: eu, loss: 50% } ] }",
                        "nodes: { group: { protocol: raft, count: 2, place: [eu, us] } }",
                        "workload: { clients: { place: [eu] } }"))
                .members();

        assertThat(((StoreLoadPart) members.get(2).part())
                        .sites()
                        .getFirst()
                        .links()
                        .get(2))
                .isEqualTo(new StoreLoadPart.ClientLink(
                        ((NodePart) members.get(0).part()).links().get(2),
                        ((NodePart) members.get(1).part()).links().get(1)));
    }

    private static RunPlan system(String group, String call) {
        return planned(LiveTrialPlans.spec(
                "nodes: { group: { protocol: raft, count: 3" + group + " } }",
                "services:",
                "  db: { work: 3ms, servers: { count: 1 }, balancer: { policy: random }, calls: [ { service: group } ] }",
                "  api: { traffic: { arrivals: { poisson: 5/s } }, work: 1ms, servers: { count: 1 },",
                "    balancer: { policy: random }, calls: [ { service: db" + call + " } ] }"));
    }

    /** Equal seeds would make two services fail the same requests, and send them to the same servers. */
    @Test
    void noTwoProcessesDrawTheSameNumbers() {
        assertThat(system("", "").members().stream()
                        .map(member -> Plans.json().valueToTree(member.part()).path("seed"))
                        .filter(seed -> !seed.isMissingNode()))
                .hasSize(5)
                .doesNotHaveDuplicates();
    }

    @Test
    void callsGoToTheBalancersOfAServiceAndToTheNodes() {
        List<Member> members = system("", "").members();

        assertThat(members)
                .extracting(Member::name)
                .containsExactly("n1", "n2", "n3", "load", "api-s1", "api-b1", "api-load", "db-s1", "db-b1");
        CallsPlan.Call toDb =
                ((ServerPart) members.get(4).part()).calls().calls().getFirst();
        assertThat(toDb.draw(5)).isEqualTo(3_000_000);
        assertThat(((CallsPlan.ToService) toDb.target()).balancers())
                .containsExactly(members.getLast().at().client());
        assertThat(((ServerPart) members.get(7).part())
                        .calls()
                        .store()
                        .orElseThrow()
                        .nodes())
                .containsEntry(1, members.getFirst().at().client());
    }

    @Test
    void shardsAndHugeCallsAreRefused() {
        assertThatThrownBy(() -> system(", shards: 4", "")).hasMessageContaining("remove nodes.group.shards");
        assertThatThrownBy(() -> system("", ", fanOut: 600")).hasMessageContaining("at most 512, not 600");
    }

    @Test
    void faultsMeetALeadersTimersAtAnyPhase() {
        String nodes = "nodes: { group: { protocol: raft }, raft: { electionTimeout: 1s..2s } }";
        TrialSpec spec = LiveTrialPlans.spec(nodes, "faults: [{ at: 1s, crash: leader }]");

        assertThat(IntStream.range(0, 40)
                        .mapToObj(seed -> planned(new LiveTrialPlan(spec, seed, OPTIONS)))
                        .map(plan -> plan.group().orElseThrow().lingerNanos() / 500_000_000))
                .containsOnly(0L, 1L, 2L, 3L);
        assertThat(planned(LiveTrialPlans.spec(nodes)).group().orElseThrow().lingerNanos())
                .isZero();
    }
}
