package dev.drydock.scenario.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.live.conduct.Member;
import dev.drydock.live.conduct.RunPlan;
import dev.drydock.live.fleet.ProcessAddress;
import dev.drydock.live.outcome.FailedAttempts;
import dev.drydock.live.outcome.TrialData.Attempted;
import dev.drydock.live.plan.Address;
import dev.drydock.live.plan.Plans;
import dev.drydock.live.plan.ProcessPart;
import dev.drydock.live.plan.Security;
import dev.drydock.live.plan.ServerPart;
import dev.drydock.live.plan.StoreLoadPart;
import dev.drydock.live.plan.StorePlan;
import dev.drydock.live.plan.SystemPart;
import dev.drydock.live.system.RealSystem;
import dev.drydock.live.system.StoreSystem;
import dev.drydock.live.system.Systems;
import dev.drydock.protocol.InputException;
import dev.drydock.record.Action;
import dev.drydock.record.Operation;
import dev.drydock.record.Outcome;
import dev.drydock.sim.random.RandomStream;
import dev.drydock.trial.TrialSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StoreMembersTest {
    private static final String NODES =
            "nodes: { group: { protocol: raft, count: 3 }, raft: { heartbeat: 50ms, electionTimeout: 600ms..900ms, preVote: false } }";
    private static final String WORKLOAD = "workload: { arrivals: { poisson: 5/s } }";

    @TempDir
    private Path folder;

    private LiveTrials.LiveOptions options(String system, Map<String, String> given, boolean docker) {
        SystemChoice choice =
                new SystemChoice(system, Optional.empty(), given, getClass().getClassLoader(), docker);
        return new LiveTrials.LiveOptions(
                Security.Mode.MAC,
                false,
                true,
                ServerPart.Manner.SLEEP,
                Member.Limits.NONE,
                Optional.of(choice),
                List.of());
    }

    private RunPlan planned(String system, Map<String, String> given, boolean docker, String... lines) {
        LiveTrialPlan plan = new LiveTrialPlan(LiveTrialPlans.spec(lines), 1, options(system, given, docker));
        return plan.plan(IntStream.rangeClosed(1, plan.processes())
                .mapToObj(this::addresses)
                .toList());
    }

    private ProcessAddress addresses(int host) {
        List<Address> at = IntStream.rangeClosed(1, 6)
                .mapToObj(port -> new Address("198.18.7." + host, port))
                .toList();
        return new ProcessAddress(at.get(0), at.get(1), at.get(2), at.get(3), at.get(4), at.get(5), folder.toString());
    }

    private static List<String> command(RunPlan plan) throws IOException {
        SystemPart part = (SystemPart) plan.members().get(1).part();
        return Systems.of(part.system()).command(part, Path.of("/programs"));
    }

    @ParameterizedTest
    @CsvSource({"QUEUED, 1", "TIMED_OUT, 0"})
    void warnsOfTimeoutsInTheGeneratorsQueue(FailedAttempts.How how, int warnings) {
        StoreMembers etcd = new StoreMembers(
                LiveTrialPlans.spec(NODES, WORKLOAD).cluster().orElseThrow(),
                Systems.store("etcd"),
                options("etcd", Map.of(), false));
        Operation write = new Operation(0, new Action.Write("k", "v"), 0, 0, Long.MAX_VALUE, Outcome.INFO);

        assertThat(etcd.warnings(List.of(new Attempted(write, 9, 1, List.of(new FailedAttempts(how, 0, 9, 0))))))
                .hasSize(warnings);
    }

    @ParameterizedTest
    @CsvSource({"80ms, pause, 1", "80ms, crash, 0", "80ms, isolate, 0", "10ms, pause, 0"})
    void messagesThatFreezeWithTheirSenderGetAWarning(String latency, String fault, int warnings) {
        TrialSpec spec = LiveTrialPlans.spec(
                NODES, WORKLOAD, "network: { latency: " + latency + " }", "faults: [{ at: 1s, " + fault + ": n1 }]");

        assertThat(new LiveTrialPlan(spec, 1, options("etcd", Map.of(), true)).warnings())
                .filteredOn(warning -> warning.contains("delays its own messages"))
                .hasSize(warnings);
        assertThat(new LiveTrialPlan(spec, 1, LiveTrialPlanTest.OPTIONS).warnings())
                .isEmpty();
    }

    @Test
    void aNoteNamesTheSystemAgainOnlyForItsImageOrOptions() {
        assertThat(new SystemChoice("etcd", Optional.empty(), Map.of(), SystemChoice.class.getClassLoader(), true)
                        .note())
                .isEmpty();
        assertThat(new SystemChoice(
                                "etcd",
                                Optional.of("own:1"),
                                Map.of("reads", "serializable"),
                                SystemChoice.class.getClassLoader(),
                                true)
                        .note())
                .contains("etcd ran from the image own:1, with reads=serializable.");
    }

    @Test
    void etcdGetsTheTimeoutsAndKnowsItsPeersOnlyByTheirProxies() throws IOException {
        RunPlan plan = planned("etcd", Map.of(), true, NODES, WORKLOAD, "network: { latency: 7ms }");

        assertThat(command(plan))
                .contains(
                        "--heartbeat-interval=50",
                        "--election-timeout=600",
                        "--pre-vote=false",
                        "--listen-client-urls=http://198.18.7.2:3",
                        "--initial-cluster=n1=http://127.0.1.1:2,n2=http://127.0.1.2:2,n3=http://127.0.1.3:2");
        assertThat(((SystemPart) plan.members().get(1).part())
                        .links()
                        .orElseThrow()
                        .to())
                .containsOnlyKeys(1, 3)
                .allSatisfy((node, link) ->
                        assertThat(link.delay().sample(() -> 0.5)).isEqualTo(7_000_000));
        for (Member member : plan.members()) {
            String json = Plans.json().writerFor(ProcessPart.class).writeValueAsString(member.part());
            assertThat(Plans.json().readValue(json, ProcessPart.class)).isEqualTo(member.part());
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        false | faults: [ { at: 1s, crash: leader }, { at: 2s, pause: n1, for: 1s } ]
        false | network: { latency: 100us }
        true  | network: { latency: 500us }
        true  | network: { links: [ { from: n1, to: n2, bandwidth: 1Mb/s } ] }
        true  | faults: [ { at: 1s, isolate: leader, for: 1s } ]
        true  | faults: [ { random: [crash, partition], every: 1s, until: 5s } ]
        """)
    void proxiesRunOnlyIfTheyHaveSomethingToDo(boolean proxied, String line) throws IOException {
        RunPlan plan = planned("etcd", Map.of(), true, NODES, WORKLOAD, line);
        StoreLoadPart load = (StoreLoadPart) plan.members().getLast().part();

        assertThat(load.sites().getFirst().links().get(2).there().delay().isNone())
                .isEqualTo(!proxied);
        assertThat(((SystemPart) plan.members().get(1).part()).links().isPresent())
                .isEqualTo(proxied);
        assertThat(command(plan)).contains("--listen-peer-urls=http://" + (proxied ? "127.0.1.2:2" : "198.18.7.2:2"));
    }

    @Test
    void onlyARealSystemCanCountTicks() {
        String like = "nodes: { like: etcd, group: { protocol: raft, count: 3 } }";
        GroupMembers own = new GroupMembers(
                LiveTrialPlans.spec(like).cluster().orElseThrow(), Member.Limits.NONE, false, new RandomStream(1));
        List<ProcessAddress> at =
                IntStream.rangeClosed(1, 3).mapToObj(this::addresses).toList();

        assertThatThrownBy(() -> own.at(at, null)).hasMessageContaining("neither count ticks");
        assertThat(planned("etcd", Map.of(), true, like).members()).hasSize(3);
    }

    @Test
    void anExampleIsRefusedBeforeAnyNodeStarts() {
        GroupMembers own = new GroupMembers(
                LiveTrialPlans.spec("nodes: { group: { protocol: abd } }")
                        .cluster()
                        .orElseThrow(),
                Member.Limits.NONE,
                false,
                new RandomStream(1));
        List<ProcessAddress> at =
                IntStream.rangeClosed(1, 3).mapToObj(this::addresses).toList();

        assertThatThrownBy(() -> own.at(at, null)).hasMessageContaining("abd lists none");
    }

    @Test
    void zooKeeperCountsInTicksAndWithoutContainersItsNodesMeetDirectly() throws IOException {
        List<String> command = command(planned("zookeeper", Map.of(), false, NODES));

        assertThat(Files.readAllLines(Path.of(command.getLast())))
                .contains("tickTime=100", "syncLimit=6", "server.3=198.18.7.3:2:4");
    }

    @ParameterizedTest
    @CsvSource({
        "etcd, linearizable, false",
        "etcd, serializable, true",
        "zookeeper, sync, false",
        "zookeeper, local, true"
    })
    void unsafeReadsGoToTheNearestNode(String system, String reads, boolean near) {
        RunPlan plan = planned(system, Map.of("reads", reads), true, NODES, WORKLOAD);

        assertThat(((StoreLoadPart) plan.members().getLast().part()).contact())
                .isEqualTo(new StoreLoadPart.Contact(near, false));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        true  | network: { latency: 1ms, loss: 1% }                              | they speak TCP
        true  | network: { links: [ { from: n1, to: n2, loss: 1% } ] }           | they speak TCP
        true  | faults: [ { at: 1s, network: { duplicate: 1% }, for: 1s } ]      | from the fault network
        true  | faults: [ { at: 1s, slowDisk: n1, factor: 2, for: 1s } ]         | the fault 'slow disk
        true  | faults: [ { at: 1s, crash: n1, torn: true } ]                    | remove torn
        true  | faults: [ { random: [partition, clock], every: 1s, until: 5s } ] | of the kind clock
        true  | operator: [ { at: 1s, transfer: n1 } ]                           | remove operator
        false | faults: [ { at: 1s, isolate: n1 } ]                              | leave out --fleet local
        false | network: { latency: 5ms }                                        | leave out --fleet local
        """)
    void whatIsImpossibleIsRefused(boolean docker, String line, String message) {
        assertThatThrownBy(() -> planned("etcd", Map.of(), docker, NODES, line))
                .isInstanceOf(InputException.class)
                .hasMessageContainingAll("a real etcd", message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        etcd      | protocol: raft, count: 3 }, raft: { heartbeat: 50ms, electionTimeout: 150ms..300ms | at least 5 heartbeats
        zookeeper | protocol: raft, count: 3 }, raft: { heartbeat: 50ms, electionTimeout: 150ms..300ms | a multiple of 100
        etcd      | protocol: multi-paxos, count: 3                                                    | must be raft, not multi-paxos
        """)
    void settingsThatASystemCannotHaveAreRefused(String system, String group, String message) {
        assertThatThrownBy(() -> planned(system, Map.of(), true, "nodes: { group: { " + group + " } }"))
                .isInstanceOf(InputException.class)
                .hasMessageContaining(message);
    }

    @Test
    void optionsAreChecked() {
        assertThatThrownBy(() -> planned("etcd", Map.of("read", "local"), true, NODES))
                .hasMessage("etcd has no option 'read': its options are reads");
        assertThatThrownBy(() -> planned("etcd", Map.of("reads", "local"), true, NODES))
                .hasMessage("the option reads of etcd must be linearizable or serializable, not 'local'");
    }

    @Test
    void aStoreOfAPluginNeedsNoOptions() {
        StoreSystem bare = new StoreSystem() {
            @Override
            public String id() {
                return "bare";
            }

            @Override
            public RealSystem nodes(StorePlan plan) {
                return Systems.store("etcd").nodes(plan);
            }

            @Override
            public Client client(StorePlan plan, Address node) {
                throw new UnsupportedOperationException();
            }
        };
        Function<String, StoreMembers> members = nodes -> new StoreMembers(
                LiveTrialPlans.spec(nodes).cluster().orElseThrow(), bare, options("etcd", Map.of(), false));

        assertThat(members.apply(NODES).plan().preVote()).isFalse();
        assertThatThrownBy(() -> members.apply(NODES.replace("preVote: false", "reads: stale")))
                .hasMessageContaining("remove the key")
                .hasMessageNotContaining("--system-option");
    }

    @ParameterizedTest
    @CsvSource({"cold, 1", "running, 0"})
    void aColdStartIsIgnoredWithAWarning(String start, int warnings) {
        LiveTrialPlan plan = new LiveTrialPlan(
                LiveTrialPlans.spec(NODES, WORKLOAD, "measure: { start: " + start + " }"),
                1,
                options("etcd", Map.of(), false));

        assertThat(plan.warnings()).hasSize(warnings).allMatch(each -> each.contains("measure.start"));
    }
}
