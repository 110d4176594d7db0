package dev.drydock.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.drydock.check.cause.HistoryResult;
import dev.drydock.protocol.ForwardingProvider;
import dev.drydock.protocol.Protocol;
import dev.drydock.raft.RaftMessage;
import dev.drydock.raft.RaftOptions;
import dev.drydock.raft.RaftProvider;
import dev.drydock.raft.RaftState;
import dev.drydock.record.Checks;
import dev.drydock.record.Operation;
import dev.drydock.record.Outcome;
import dev.drydock.record.TrialOutcome;
import dev.drydock.record.Verdict;
import dev.drydock.scenario.load.ScenarioLoader;
import dev.drydock.scenario.remark.Remark;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.theory.Theory;
import dev.drydock.sim.cluster.ClusterSpec;
import dev.drydock.sim.cluster.GroupSpec;
import dev.drydock.sim.cluster.ProtocolSpec;
import dev.drydock.sim.workload.WorkloadSpec;
import dev.drydock.trial.TrialSpec;
import dev.drydock.trial.Trials;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Goal: a call to the group is an ordinary client's operation, under the timeouts and retries of a caller. */
class GroupCallsTest {
    private static final long SECOND = 1_000_000_000;
    private static final String RAFT = "nodes: { group: { protocol: raft, count: 3, leader: n1 } }\n";
    private static final String CRASH = "faults: [{ at: 1s, crash: n1 }]\n";
    private static final String NO_LEADER = "faults: [{ at: 1s, for: 1500ms, pause: all }]\n";
    private static final String WRITES = "operations: { write: 100% }, ";
    private static final String RETRIES = "caller: { timeout: 100ms, retries: { most: 20 } }";

    /** Returns four seconds of a service that gets a request every 10 ms, 399 in all. */
    private static String api(String call, String more) {
        return "duration: 4s\nservices:\n  api: { traffic: { arrivals: { constant: 100/s } }, work: 1ms,"
                + " balancer: { policy: round-robin }, calls: [{ service: group, " + call + " }], " + more + " }\n";
    }

    private static TrialSpec spec(String scenario) {
        return InlineTrials.variants(scenario).getFirst().scenario().trial(InlineTrials.PROTOCOLS);
    }

    /** Runs a trial, none of whose checks may fail. */
    private static TrialOutcome run(String scenario) {
        TrialOutcome trial = Trials.run(spec(scenario), 1, 1);
        assertThat(trial.record().verdicts()).noneMatch(verdict -> verdict.status() == Verdict.Status.BROKEN);
        assertThat(linearizable(trial)).isEqualTo(Verdict.Status.HELD);
        return trial;
    }

    private static Verdict.Status linearizable(TrialOutcome trial) {
        return HistoryResult.of(trial.history()).verdict().status();
    }

    private static List<Operation> operations(TrialOutcome trial) {
        return trial.history().operations();
    }

    private static long unknown(TrialOutcome trial) {
        return operations(trial).stream()
                .filter(each -> each.outcome() == Outcome.INFO)
                .count();
    }

    private static List<Operation> begun(TrialOutcome trial, double from, double until) {
        return operations(trial).stream()
                .filter(each -> each.invokedNanos() > from * SECOND && each.invokedNanos() < until * SECOND)
                .toList();
    }

    private static double measure(TrialOutcome trial, String name) {
        return trial.record().measures().get(name);
    }

    private static List<String> warnings(String scenario) {
        return new ScenarioLoader(InlineTrials.PROTOCOLS)
                .load(InlineTrials.text(scenario), List.of()).remarks().stream()
                        .map(Remark::key)
                        .toList();
    }

    @ParameterizedTest
    @ValueSource(ints = {20, 80})
    void withoutALeaderTheThreadsAreFullAfterTheirNumberDividedByTheRate(int threads) {
        TrialOutcome trial =
                run(RAFT + NO_LEADER + api("", "holdsCore: true, servers: { count: 1, cores: " + threads + " }"));

        List<Operation> held = begun(trial, 1, 2.5);
        assertThat(held).hasSize(threads);
        assertThat(held.getLast().invokedNanos() / 1e9 - 1).isCloseTo(threads / 100.0, within(0.01));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "raft }",
                "multi-paxos }",
                "epaxos }",
                "fast-paxos }",
                "synod }",
                "abd }",
                "chain-replication }",
                "raft, shards: 5 }",
                "raft }, like: etcd",
                "raft }, like: zookeeper"
            })
    void everyProtocolAnswersEachRequestWithOneOperation(String protocol) {
        TrialOutcome trial = run(
                "nodes: { group: { protocol: " + protocol + " }\n" + api("operations: { read: 50%, write: 50% }", ""));

        assertThat(operations(trial)).hasSize(399).allMatch(each -> each.outcome() == Outcome.OK);
        assertThat(measure(trial, "errors")).isZero();
    }

    @Test
    void withoutACallerTheClientRidesOutAnElection() {
        TrialOutcome usual = run(RAFT + CRASH + api("", ""));
        TrialOutcome quick = run(RAFT + CRASH + api("", "") + "workload: { timeout: 500ms }");

        assertThat(measure(usual, "errors"))
                .as("a compare-and-set that finds another value is no error")
                .isZero();
        assertThat(measure(usual, "sojourn.p99") / SECOND).isCloseTo(2, within(0.05));
        assertThat(measure(quick, "sojourn.p99") / SECOND).isCloseTo(0.5, within(0.05));
        assertThat(operations(quick)).hasSize(399);
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft, leader: n1", "epaxos"})
    void aRetryIsANewOperationThatAvoidsTheSilentNode(String protocol) {
        TrialOutcome trial = run("nodes: { group: { count: 3, protocol: " + protocol + " } }\n" + CRASH
                + api(WRITES + RETRIES, "servers: { count: 1 }"));

        assertThat(unknown(trial)).isPositive();
        assertThat(operations(trial).stream().filter(each -> each.outcome() == Outcome.OK))
                .hasSize(399);
        assertThat(operations(trial)).extracting(Operation::action).doesNotHaveDuplicates();
        assertThat(measure(trial, "sojourn.p99")).isLessThan(0.7 * SECOND);
    }

    @Test
    void aBudgetLimitsTheRetries() {
        String budget = "caller: { timeout: 100ms, retries: { most: 20, budget: { throttling: { tokens: 10 } } } }";

        assertThat(operations(run(RAFT + NO_LEADER + api(budget, "servers: { count: 1 }"))))
                .hasSizeBetween(400, 405);
    }

    @Test
    void anOperationThatIsNotToldEndsLater() {
        TrialOutcome trial = run(RAFT + CRASH + api(WRITES + "caller: { timeout: 100ms, tell: false }", ""));

        assertThat(measure(trial, "errors")).isPositive();
        assertThat(operations(trial)).hasSize(399).allMatch(each -> each.outcome() == Outcome.OK);
    }

    @Test
    void bothCopiesOfAHedgedCallAreAnswered() {
        assertThat(operations(run(RAFT + api(WRITES + "caller: { hedge: { after: 10us } }", ""))))
                .hasSize(2 * 399)
                .allMatch(each -> each.outcome() == Outcome.OK);
    }

    @Test
    void aStormOfUnknownWritesIsStillChecked() {
        String storm = "keys: { uniform: 2 }, caller: { timeout: 20ms, retries: { most: 100 } }";

        assertThat(unknown(run(RAFT + NO_LEADER + api(storm, "")))).isGreaterThan(4000);
    }

    @Test
    void aBreakerThatStaysOpenIsNoStallOfTheGroup() {
        String breaker = "caller: { timeout: 100ms, breaker: { calls: 4, minimum: 4, wait: 60s } }";
        TrialOutcome trial =
                run(RAFT + CRASH + api(breaker, "servers: { count: 1 }").replace("4s", "15s"));

        assertThat(begun(trial, 2, 15)).isEmpty();
    }

    @Test
    void progressIsJudgedByOperationsThatHadTheirTime() {
        TrialOutcome trial = Trials.run(spec(RAFT + "network: { loss: 100% }\n" + api("", "")), 1, 1);

        assertThat(trial.record().verdicts())
                .anyMatch(each -> each.name().equals(Checks.PROGRESS) && each.status() == Verdict.Status.BROKEN);
    }

    @Test
    void aRequestThatItsUserRetriesKeepsItsKey() {
        TrialOutcome trial = run(RAFT
                + NO_LEADER
                + api("keys: { uniform: 1000000000 }", "caller: { timeout: 500ms, retries: { most: 2 } }"));

        assertThat(operations(trial)).hasSizeGreaterThan(500);
        assertThat(operations(trial).stream().map(each -> each.action().key()).distinct())
                .hasSize(399);
    }

    @Test
    void servicesConsumersAndDirectClientsShareOneHistory() {
        String scenario = RAFT + """
                duration: 2s
                workload: { arrivals: { closed: { clients: 2, think: 50ms } }, operations: { cas: 100% }, keys: { uniform: 1 } }
                services:
                  api: { traffic: { keys: { uniform: 2 } }, work: 1ms, balancer: { policy: random }, calls: [{ service: group, operations: { read: 100% } }] }
                queues:
                  jobs: { rabbitmq: {}, publish: { poisson: 50/s }, keys: { uniform: 3 }, consumers: { calls: [{ service: group, operations: { write: 100% } }] } }
                """;

        assertThat(operations(run(scenario)))
                .extracting(each -> each.action().getClass().getSimpleName() + " "
                        + each.action().key())
                .containsOnly("Cas k0", "Read k0", "Read k1", "Write k0", "Write k1", "Write k2");
        assertThat(warnings(scenario)).isEmpty();
    }

    @Test
    void clientsAreAtThePlacesOfTheirServers() {
        TrialOutcome trial = run("""
                network: { regions: { roundTrip: { eu us: 80ms, eu asia: 200ms, us asia: 200ms } } }
                nodes: { group: { protocol: raft, place: [eu/a, eu/b, eu/c] } }
                workload: { arrivals: { poisson: 20/s }, clients: { place: [asia] } }
                """ + api("", "servers: { groups: [{ count: 1, zone: b }, { count: 1, zone: us }] }"));

        assertThat(trial.history().places()).containsExactly("asia", "eu/b", "us");
        assertThat(operations(trial))
                .allSatisfy(each -> assertThat(each.latencyNanos() / 1e6)
                        .isCloseTo(List.of(200.0, 0.0, 80.0).get(each.process() % 3), within(10.0)));
        assertThat(operations(trial).stream()
                        .filter(each -> each.process() % 3 == 2)
                        .count())
                .isBetween(199L, 200L);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aServerThatCrashesTakesItsOperationsAlong(boolean holdsCore) {
        TrialOutcome trial = run(
                RAFT
                        + NO_LEADER
                        + api(
                                WRITES + "caller: { retries: { most: 3 } }",
                                "holdsCore: " + holdsCore
                                        + ", servers: { count: 1, cores: 99, faults: [{ at: 1495ms, for: 1500ms, crash: s1 }] }"));

        assertThat(begun(trial, 1, 3)).hasSize(50).allMatch(each -> each.outcome() == Outcome.INFO);
        assertThat(measure(trial, "errors") * 399).isCloseTo(200, within(0.5));
    }

    @ParameterizedTest
    @ValueSource(strings = {"crash", "cut"})
    void containersOfBothShareTheFateOfTheirMachine(String fault) {
        TrialOutcome trial = run("""
                network: { latency: 20ms }
                machines: { groups: [{ zone: a }, { zone: b }, { zone: c }], faults: [{ at: 1s, for: 2s, FAULT: m3 }] }
                nodes:
                  group: { protocol: raft, count: 3, containers: store }
                  orchestrator: swarm
                  containers: { store: { replicas: 3 }, web: { replicas: 3 } }
                """.replace("FAULT", fault)
                + api(WRITES + "caller: { timeout: 300ms, retries: { most: 9 } }", "servers: { containers: web }"));

        assertThat(trial.history().places()).containsExactly("a", "b", "c");
        assertThat(begun(trial, 0, 1)).anyMatch(each -> each.process() % 3 == 2 && each.outcome() == Outcome.INFO);
        assertThat(begun(trial, 1, 3))
                .noneMatch(each -> each.process() % 3 == 2)
                .anyMatch(each -> each.outcome() == Outcome.OK);
    }

    @Test
    void aRegistryOrTheManagersCanBeCalledToo() {
        String registry = api("", "").replace("round-robin", "round-robin, discovery: { etcd: {} }");
        String managers =
                "machines: { count: 3 }\nnodes: { group: { protocol: raft }, orchestrator: { swarm: { managers: group } },"
                        + " containers: { web: { replicas: 2 } } }\n" + api("", "servers: { containers: web }");

        assertThat(operations(run(registry))).hasSize(399);
        assertThat(operations(run(managers))).hasSize(399);
    }

    @Test
    void aSeededMistakeIsFoundThroughCalls() {
        String scenario =
                RAFT + "network: { loss: 10% }\nworkload: { timeout: 100ms }\n" + api("keys: { uniform: 1 }", "");
        TrialSpec sound = spec(scenario);
        RaftProvider raft = new RaftProvider();
        var mistaken = new ForwardingProvider<>(raft) {
            @Override
            public Protocol<RaftState, RaftMessage> create(RaftOptions options) {
                return raft.mistakes().stream()
                        .filter(each -> each.name().equals("applies-duplicates"))
                        .findFirst()
                        .orElseThrow()
                        .protocol()
                        .apply(options);
            }
        };
        ClusterSpec cluster = sound.cluster().orElseThrow().with(GroupSpec.of(ProtocolSpec.of(mistaken), 3));

        run(scenario);
        assertThat(linearizable(Trials.run(new TrialSpec(Optional.of(cluster), sound.services()), 1, 1)))
                .isEqualTo(Verdict.Status.BROKEN);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "  group: { work: 1ms, balancer: { policy: random } }\n",
                "queues: { group: { rabbitmq: {}, consumers: { work: 1ms } } }\n"
            })
    void aServiceOrQueueNamedGroupKeepsItsMeaning(String callee) {
        TrialOutcome trial = Trials.run(spec(RAFT + api("", "") + callee), 1, 1);

        assertThat(operations(trial)).isEmpty();
        assertThat(measure(trial, "group.goodput")).isPositive();
        assertThat(spec(RAFT + api("", "") + callee + "workload: {}").cluster().flatMap(ClusterSpec::workload))
                .get()
                .matches(WorkloadSpec::hasArrivals);
    }

    @Test
    void anEmptyWorkloadChangesNothingAndIsPrintedSo() {
        String scenario = RAFT + api(RETRIES, "");
        String printed =
                ScenarioRun.of(InlineTrials.text(scenario + "workload: {}")).resolved();
        TrialSpec again = spec(printed.replaceFirst("scenario: .*", ""));

        assertThat(again.cluster().flatMap(ClusterSpec::workload)).contains(WorkloadSpec.ONLY_CALLS);
        assertThat(again.services()).isEqualTo(spec(scenario).services());
    }

    @Test
    void keysWithoutEffectGetAWarning() {
        assertThat(warnings(RAFT + "workload: { keys: { uniform: 2 }, valueSize: 1KiB }\n"
                        + api("caller: { timeout: 11s, retries: { elsewhere: false } }", "")))
                .containsExactly(
                        "services.api.calls[0].caller.retries.elsewhere",
                        "services.api.calls[0].caller.timeout",
                        "workload.keys");
    }

    @Test
    void wrongCallsAreRefused() {
        String service = "  group: { balancer: { policy: random } }\n";
        String regions =
                "network: { regions: { roundTrip: { eu us: 80ms } } }\nnodes: { group: { protocol: raft, place: [eu, eu, us] } }\n";

        assertRefused(api("", ""), "api calls the group, but there is none");
        assertRefused(RAFT + api(WRITES, "") + service, "operations and keys are only for the consensus group");
        assertRefused(RAFT + api(RETRIES, "") + service, "move it to services.group.caller");
        assertRefused(RAFT + api("timeout: 1s", ""), "it belongs under 'caller'");
        assertRefused(RAFT + api("operations: { read: 50% }", ""), "must add up to 100%");
        assertRefused(regions + api("", "servers: { zone: mars }"), "from the zone 'mars', which must be a place");
        assertRefused(
                "nodes: { group: { protocol: program }, program: { run: ./node } }\nworkload: { kind: echo }\n"
                        + api("", ""),
                "workload.kind must be lin-kv, not echo");
    }

    private static void assertRefused(String scenario, String why) {
        assertThatThrownBy(() -> spec(scenario)).hasMessageContaining(why);
    }

    @Test
    void queueingTheoryIsSilentOnAServiceThatCallsTheGroup() {
        String plain =
                "duration: 1s\nmeasure: { trials: 1 }\nservices:\n  api: { traffic: { arrivals: { poisson: 50/s } }, work: 1ms,"
                        + " servers: { count: 1 }, balancer: { policy: random }";

        assertThat(theory(plain + " }")).isNotEmpty();
        assertThat(theory(RAFT + plain + ", calls: [{ service: group }] }")).isEmpty();
    }

    private static List<?> theory(String scenario) {
        ScenarioRun run = ScenarioRun.of(InlineTrials.text(scenario));
        return Theory.of(
                run.loaded().scenario(), run.run().variants().getFirst().summary());
    }
}
