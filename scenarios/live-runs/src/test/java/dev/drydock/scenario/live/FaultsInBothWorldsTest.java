package dev.drydock.scenario.live;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.engine.Timer;
import dev.drydock.engine.World;
import dev.drydock.live.conduct.InjectedFaults;
import dev.drydock.live.conduct.Member.Limits;
import dev.drydock.live.outcome.ControllerAction.What;
import dev.drydock.protocol.balance.Randomness;
import dev.drydock.record.FaultBand;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.cluster.ClusterSpec;
import dev.drydock.sim.cluster.Trial;
import dev.drydock.sim.random.RandomStream;
import dev.drydock.sim.random.RandomStreams;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the faults of a simulated trial with those of a live run of the same scenario and seed. */
@Tag("simulation")
class FaultsInBothWorldsTest {
    private static final long SEED = 3;
    private static final long SECOND = 1_000_000_000L;

    private static ClusterSpec spec(String... lines) {
        return LiveTrialPlans.spec(lines).cluster().orElseThrow();
    }

    private static List<String> simulated(ClusterSpec spec) {
        return Trial.run(spec, SEED, 1).record().faults().stream()
                .map(FaultBand::what)
                .toList();
    }

    private static List<String> live(ClusterSpec spec) throws Exception {
        return live(spec, 0, EnumSet.of(What.CUT, What.FAULT));
    }

    private static List<String> live(ClusterSpec spec, long lateNanos, Set<What> kinds) throws Exception {
        GroupMembers members = new GroupMembers(spec, Limits.NONE, false, new RandomStream(SEED));
        try (InjectedFaults faults = new InjectedFaults(members.plan(new RandomStreams(SEED)))) {
            Simulation clock = new Simulation(SEED);
            faults.start(new LateWorld(clock, lateNanos));
            clock.runUntil(SECOND);
            return faults.actions().stream()
                    .filter(each -> kinds.contains(each.what()))
                    .map(each -> (each.what() == What.OVER ? "over: " : "") + each.text())
                    .toList();
        }
    }

    @Test
    void theSameGoesWrong() throws Exception {
        ClusterSpec spec = spec(
                "nodes: { group: { protocol: raft, count: 5, spares: [n5] } }",
                "faults:",
                "  - random: [partition, oneWay, slowDisk, clock, loss, duplicate, reorder, corrupt]",
                "    every: { exponential: 20ms }",
                "    lasting: 10ms..200ms",
                "    until: 900ms",
                "  - { every: 300ms, from: 100ms, until: 800ms, isolate: n2, for: 100ms }");

        assertThat(live(spec)).hasSizeGreaterThan(20).isEqualTo(simulated(spec));
    }

    @Test
    void latenessChangesNoOrder() throws Exception {
        ClusterSpec spec = spec(
                "nodes: { group: { protocol: raft, count: 5 } }",
                "faults:",
                "  - { every: 100ms, from: 100ms, until: 850ms, isolate: n1, for: 100ms }",
                "  - { every: 200ms, from: 100ms, until: 850ms, isolate: n2, for: 300ms }",
                "  - { at: 400ms, isolate: n3, for: 200ms }");
        Set<What> kinds = EnumSet.of(What.CUT, What.OVER);

        assertThat(live(spec, SECOND / 200, kinds)).hasSizeGreaterThan(20).isEqualTo(live(spec, 0, kinds));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "pause: all",
                "slow: n2",
                "slowDisk: n2",
                "isolate: n2",
                "partition: [[n2]]",
                "oneWay: { from: n2, to: others }",
                "network: { slower: 60 }",
                "network: { loss: 100% }"
            })
    void faultsInARowLeaveNoGap(String fault) throws Exception {
        assertThat(changes("from: 100ms, every: 100ms, until: 400ms, for: 100ms, " + fault))
                .isNotEmpty()
                .isEqualTo(changes("at: 100ms, for: 300ms, " + fault))
                .isEqualTo(changes("at: 100ms, for: 100ms, " + fault + " }, { at: 200ms, for: 200ms, " + fault));
        assertThat(changes("from: 100ms, every: 100ms, until: 400ms, for: 99ms, " + fault)
                        .values())
                .isNotEmpty()
                .allMatch(values -> timesHealed(values) == 3);
    }

    /** Draws the order of two series, two single faults in a row, and a fault of another kind at their joint. */
    @ParameterizedTest
    @ValueSource(strings = {"pause", "slow", "slowDisk"})
    void otherFaultsAtAJointChangeNothing(String kind) throws Exception {
        String bystander = "at: 200ms, for: 50ms, network: { slower: 2 }";
        Map<String, List<Object>> whole = changes("at: 100ms, for: 300ms, " + kind + ": all }, { " + bystander);
        List<String> faults = new ArrayList<>(List.of(
                "from: 100ms, every: 100ms, until: 400ms, for: 100ms, " + kind + ": n1",
                "from: 100ms, every: 100ms, until: 400ms, for: 100ms, " + kind + ": n2",
                "at: 100ms, for: 100ms, " + kind + ": n3",
                "at: 200ms, for: 200ms, " + kind + ": n3",
                bystander));
        for (int seed = 0; seed < 8; seed++) {
            Collections.shuffle(faults, new Random(seed));

            assertThat(changes(String.join(" }, { ", faults))).as("%s", faults).isEqualTo(whole);
        }
    }

    private static int timesHealed(List<Object> values) {
        return Collections.frequency(values, values.getLast());
    }

    @ParameterizedTest
    @ValueSource(strings = {"ROLE", "ROLE, SPARE", "SPARE, ROLE"})
    void aPauseByRoleChoosesAmongAllNodes(String faults) throws Exception {
        String times = "from: 100ms, every: 100ms, until: 500ms, ";
        ClusterSpec spec = spec(
                "nodes: { group: { protocol: raft, count: 2, spares: [n2] } }",
                "faults: [%s]"
                        .formatted(faults.replace("ROLE", "{ " + times + "for: 100ms, pause: any }")
                                .replace("SPARE", "{ " + times + "for: 1ms, pause: n2 }")));

        assertThat(simulated(spec)).filteredOn("pause n1"::equals).hasSize(4);
        assertThat(live(spec, SECOND / 200, EnumSet.of(What.PAUSED))).hasSize(faults.contains("SPARE") ? 8 : 4);
    }

    private static Map<String, List<Object>> changes(String fault) throws Exception {
        ClusterSpec spec = spec("nodes: { group: { protocol: raft, count: 3 } }", "faults: [{ " + fault + " }]");
        GroupMembers members = new GroupMembers(spec, Limits.NONE, false, new RandomStream(SEED));
        try (InjectedFaults faults = new InjectedFaults(members.plan(new RandomStreams(SEED)))) {
            Simulation clock = new Simulation(SEED);
            faults.start(new LateWorld(clock, SECOND / 200));
            clock.runUntil(SECOND);
            return faults.changes();
        }
    }

    /** Five of seven nodes are members, and three after the operator has changed that: one may lose its journal. */
    @Test
    void aMajorityOfTheSmallestMembershipKeepsItsJournals() throws Exception {
        ClusterSpec spec = spec(
                "nodes: { group: { protocol: raft, count: 7, spares: [n6, n7] } }",
                "operator: [ { at: 15s, members: [n1, n2, n3] } ]",
                "faults: [ { random: [corrupt], every: 20ms, until: 900ms } ]");

        Set<String> live = new TreeSet<>(live(spec));

        assertThat(live).hasSize(1);
        assertThat(live)
                .isEqualTo(new TreeSet<>(simulated(spec).stream()
                        .filter(what -> what.startsWith("corrupt"))
                        .toList()));
    }

    /** A conductor that is delayed by other faults skips those whose time has passed. */
    @Test
    void whatIsTooLateDoesNotHappen() throws Exception {
        ClusterSpec spec = spec(
                "nodes: { group: { protocol: raft, count: 5 } }",
                "faults:",
                "  - { random: [partition], every: 20ms, until: 900ms }",
                "  - { every: 300ms, from: 100ms, until: 800ms, isolate: n2, for: 100ms }");
        Simulation clock = new Simulation(SEED);
        World busy = new World() {
            @Override
            public long now() {
                return clock.now() == 0 ? 0 : clock.now() + SECOND;
            }

            @Override
            public Timer timer(Runnable action) {
                return clock.timer(action);
            }

            @Override
            public Randomness stream(String name) {
                return clock.stream(name);
            }
        };
        GroupMembers members = new GroupMembers(spec, Limits.NONE, false, new RandomStream(SEED));
        try (InjectedFaults faults = new InjectedFaults(members.plan(new RandomStreams(SEED)))) {
            faults.start(busy);
            clock.runUntil(SECOND);
            assertThat(faults.actions()).isEmpty();
        }
    }
}
