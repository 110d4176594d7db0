package dev.drydock.scenario.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.drydock.protocol.NodeId;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.Shards;
import dev.drydock.scenario.load.ScenarioLoader.Loaded;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.scenario.text.Setting;
import dev.drydock.sim.cluster.ClusterSpec;
import dev.drydock.sim.cluster.GroupSpec;
import dev.drydock.sim.cluster.ShardsSpec.Division;
import dev.drydock.sim.network.Place;
import dev.drydock.sim.random.RandomStream;
import dev.drydock.sim.workload.KeySpec;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How shards are written, placed and refused. */
class ShardKeysTest {
    private static final Protocols PROTOCOLS = Protocols.builtIn();
    private static final ScenarioLoader LOADER = new ScenarioLoader(PROTOCOLS);
    private static final String STORE = """
            scenario: shards
            machines: { count: 6, zones: [a, b, c] }
            nodes: { group: { protocol: raft, shards: 60 } }
            workload: {}
            """;

    private static Loaded load(String... settings) {
        return LOADER.load(
                new ScenarioText("test.yaml", STORE),
                Stream.of(settings).map(Setting::parse).toList());
    }

    private static ClusterSpec cluster(String... settings) {
        return load(settings).scenario().trial(PROTOCOLS).cluster().orElseThrow();
    }

    private static List<int[]> layout(String... settings) {
        GroupSpec group = cluster(settings).group();
        return List.of(group.shards().orElseThrow().layout(group.count(), new RandomStream(1)));
    }

    private static Map<String, Long> triples(List<int[]> layout) {
        return layout.stream()
                .collect(Collectors.groupingBy(
                        row -> Arrays.toString(IntStream.of(row).sorted().toArray()), Collectors.counting()));
    }

    @Test
    void aNumberAndTheKeysBelowItDoNotReplaceEachOther() {
        Loaded expected = load("nodes.group.shards={ count: 20, by: range }");

        assertThat(load("nodes.group.shards.by=range", "nodes.group.shards=20")).isEqualTo(expected);
        assertThat(load("shards=20", "by=range")).isEqualTo(expected);
        assertThat(load("shards.by=range", "shards={ count: 60 }")).isEqualTo(load());
    }

    @Test
    void aSweepOfTheNumberKeepsOtherKeysAndReadsBackWithItsDefaultKeys() {
        Loaded swept = load("shards.by=range", "sweep.nodes.group.shards=[1, 500]");

        assertThat(swept.remarks()).isEmpty();
        assertThat(swept.variants())
                .extracting(each -> Shards.of(each.scenario()).orElseThrow().by())
                .containsOnly(Division.RANGE);
        assertThat(swept.variants())
                .extracting(each -> each.scenario().workload().orElseThrow().keys())
                .containsExactly(new KeySpec.Zipf(1_000, 0.99), new KeySpec.Zipf(50_000, 0.99));
        assertThat(LOADER.load(new ScenarioText("printed.yaml", LOADER.print(swept)), List.of()))
                .isEqualTo(swept);
    }

    @Test
    void replicasAreEvenAndHaveAllPossiblePeers() {
        List<int[]> layout = layout();

        for (int machine : new int[] {0, 1, 2, 3, 4, 5}) {
            assertThat(layout)
                    .filteredOn(row -> IntStream.of(row).anyMatch(at -> at == machine))
                    .hasSize(30);
            assertThat(layout).filteredOn(row -> row[0] == machine).hasSizeBetween(9, 11);
        }
        assertThat(triples(layout)).hasSize(8);
        assertThat(triples(layout("shards.acrossZones=false"))).hasSizeGreaterThan(8);
    }

    @Test
    void everyPolicyKeepsReplicasInDifferentZones() {
        for (String policy : PROTOCOLS.placements().keySet()) {
            assertThat(layout("shards=400", "shards.placement=" + policy))
                    .as(policy)
                    .allMatch(row -> IntStream.of(row)
                                    .map(machine -> machine % 3)
                                    .distinct()
                                    .count()
                            == 3);
        }
        assertThat(triples(layout("shards.placement=first-fit"))).containsOnlyKeys("[0, 1, 2]");
    }

    @Test
    void regionsComeBeforeZones() {
        assertThat(layout("machines={ groups: [{ count: 4, region: eu, zones: [a, b, c, d] }, { region: us }] }"))
                .allMatch(
                        row -> IntStream.of(row).filter(machine -> machine == 4).count() == 1);
    }

    @Test
    void randomDrawsEveryTripleAlike() {
        assertThat(triples(layout("machines={ count: 6 }", "shards={ count: 10000, placement: random }"))
                        .values())
                .hasSize(20)
                .allSatisfy(count -> assertThat(count).isCloseTo(500, within(80L)));
    }

    @Test
    void aShardGetsThePlacesLinksAndFirstLeaderOfItsMachines() {
        ClusterSpec all = cluster("leader=m5", "network.links=[{ from: m5, to: zone/a, loss: 1% }]");
        ClusterSpec with = all.ofShard(new int[] {2, 4, 0});
        ClusterSpec without = all.ofShard(new int[] {0, 1, 2});

        assertThat(all.clientSites()).extracting(Place::zone).containsExactly("a", "b", "c");
        assertThat(all.clientPlaces()).hasSize(3);
        assertThat(cluster().clientPlaces()).isEmpty();
        assertThat(with.group().places()).extracting(Place::zone).containsExactly("c", "b", "a");
        assertThat(with.group().leaders()).containsExactly(new NodeId(2));
        assertThat(with.network().links())
                .extracting(link -> link.from() + link.to())
                .containsExactly("n2here/a");
        assertThat(without.group().leaders()).isEmpty();
        assertThat(without.network().links()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            answer=machine.m9.load                        | answer                  | no machine 'm9'
            machines.count=33;answer=machine.m9.load      | answer                  | at most 32 machines
            nodes.orchestrator={ swarm: { managers: group } };nodes.containers.web={} | nodes.group.shards | one group
            workload.requests=[{ at: 1s, to: n1, send: read k1 }] | workload.requests | one group
            nodes.group.protocol=program;nodes.program.run=[python3, store.py] | nodes.group.shards | not a library or a program
            shards=0                                      | nodes.group.shards      | at least 1
            shards=10001                                  | nodes.group.shards      | at most 10000
            shards=10000;group.count=6                    | nodes.group.shards      | at most 8333 shards
            shards.replicas=3                             | nodes.group.shards      | nodes.group.count
            group.count=7                                 | machines                | need 7 machines, not 6
            machines.count=501                            | machines                | 1 to 500 machines
            machines.cpu=0                                | machines                | above 0
            machines.zones=3                              | machines                | list of names
            machines.zone=a                               | machines                | either zone or zones
            network.topology=ibm-cloud-2024               | machines                | each machine needs one
            group.place=[x, y, z]                         | nodes.group.place       | where their machines are
            leader=n1                                     | nodes.group.leader      | m1 to m6
            spares=n3                                     | nodes.group.spares      | never move
            learners=n3                                   | nodes.group.learners    | must vote
            down=n3                                       | nodes.group.down        | crash: m1
            initialLog=[1, 2, 3]                          | nodes.group.initialLog  | empty logs
            group.containers=db                           | nodes.group.containers  | directly
            nodes.cpu.sharedCores=1                       | nodes.cpu.sharedCores   | machines.cpu
            measure.until=leader                          | measure.until           | its own leader
            operator=[{ at: 1s, transfer: n1 }]           | operator                | shards.leaders
            faults=[{ at: 1s, crash: leader }]            | faults[0]               | must name machines
            faults=[{ at: 1s, pause: n2 }]                | faults[0]               | its own nodes
            faults=[{ at: 1s, crash: a }]                 | faults[0]               | zone/c
            faults=[{ at: 1s, crash: 3 of zone/a }]       | faults[0]               | the 2 that exist
            faults=[{ at: 1s, topology: ring }]           | faults[0]               | use partition
            network.links=[{ from: n1, to: m2, loss: 1% }] | network.links[0].from  | its own nodes
            services.api={ traffic: {}, balancer: { policy: random, discovery: {} } } | nodes.group.shards | one group
            """)
    void refuses(String settings, String key, String words) {
        assertThatThrownBy(() -> load(settings.split(";", -1)))
                .isInstanceOfSatisfying(
                        Mistakes.class,
                        mistakes -> assertThat(mistakes.all()).singleElement().satisfies(mistake -> {
                            assertThat(mistake.path()).startsWith(key);
                            assertThat(mistake.message()).contains(words);
                        }));
    }

    @Test
    void warnsOfFewerKeysThanShards() {
        String api =
                "services.api={ traffic: { keys: { uniform: 40 } }, balancer: { policy: random }, calls: [{ service: group }] }";

        assertThat(load("workload.keys={ uniform: 10 }").remarks())
                .singleElement()
                .asString()
                .contains("10 keys for 60 shards, so most");
        assertThat(load(api).remarks())
                .anyMatch(remark -> remark.toString().startsWith("services.api.calls[0] has only 40 keys"));
        assertThat(load(
                                "workload.keys={ uniform: 600 }",
                                "faults=[{ at: 1s, partition: [3 of all] }, { at: 1s, partition: [[m1, m2, m3]] }]")
                        .remarks())
                .isEmpty();
    }
}
