package dev.drydock.sim.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.drydock.sim.Simulation;
import dev.drydock.sim.disk.DiskSpec;
import dev.drydock.sim.network.Bandwidth;
import dev.drydock.sim.network.LinkSpec;
import dev.drydock.sim.network.NetworkSpec;
import dev.drydock.sim.network.Port;
import dev.drydock.sim.processor.Processor;
import dev.drydock.sim.random.Distribution;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** Nodes of different groups on a machine with two cores. For each message, a node writes 100 bytes, and then sends one. */
class SharedMachineTest {
    private static final long MILLI = 1_000_000;
    private static final OptionalLong UNLIMITED = OptionalLong.empty();
    private static final OptionalLong BYTE_PER_MILLI = OptionalLong.of(8_000);

    private final Simulation simulation = new Simulation(1);
    private final Processor cores = new Processor(simulation, 2_000);
    private final List<Script> groups = new ArrayList<>();
    private CpuSpec cpu = CpuSpec.INSTANT;
    private DiskSpec disk = DiskSpec.INSTANT;
    private NetworkSpec network = Script.FREE;
    private SharedMachine machine;

    @Test
    void threadsShareTheCoresAndOneUsesAtMostOne() {
        cpu = new CpuSpec(time(10 * MILLI), Optional.empty());
        start(0, 0, 0, 0);
        give(0, 0, 0, 0, 1, 2, 3);

        assertThat(answers()).isEqualTo("[[20, 30, 40], [20], [20], [20]]");
        assertThat(machine.cpuNanos()).isEqualTo(60 * MILLI);
        assertThat(machine.cpuWaitNanos()).isEqualTo(40 * MILLI);
    }

    @Test
    void allNodesTogetherCompeteWithAContainer() {
        cpu = new CpuSpec(time(10 * MILLI), Optional.empty());
        start(0, 0, 0, 0);
        give(0, 0, 1, 2, 3);
        simulation.runUntil(10 * MILLI);
        Processor deployed = new Processor(simulation, 2_000);
        deployed.add(1024, Optional.empty()).steadyUse(2_000);
        machine.computeOn(deployed);

        assertThat(answers()).isEqualTo("[[30], [30], [30], [30]]");
        assertThat(machine.cpuNanos()).isEqualTo(40 * MILLI);
    }

    @Test
    void thousandsOfThreadsLoseNoTimeToRoundingAndNeedFewEvents() {
        cpu = new CpuSpec(time(10_000), Optional.empty());
        start(new int[3_000]);
        for (int i = 0; i < 3_000; i++) {
            give(500L * i, i);
        }
        simulation.run();

        assertThat(simulation.now()).isCloseTo(15 * MILLI, within(10_000L));
        assertThat(machine.cpuNanos()).isCloseTo(30 * MILLI, within(10_000L));
        assertThat(simulation.events()).as("the work and the answer of each").isEqualTo(2 * 3_000);
    }

    @Test
    void oneSyncCoversAllNodesThatWaited() {
        disk = disk(true, UNLIMITED);
        start(0, 0, 0);
        give(0, 0, 1, 2, 1, 0);

        assertThat(answers()).isEqualTo("[[11, 25], [25, 25], [25]]");
        assertThat(machine.diskSyncs()).isEqualTo(2);
        assertThat(machine.diskNanos()).isEqualTo(25 * MILLI);
        assertThat(machine.diskUsedNanos()).isCloseTo(5 * MILLI, within(2L));
    }

    @Test
    void withoutGroupCommitNodesTakeTurns() {
        disk = disk(false, UNLIMITED);
        start(0, 0, 0);
        give(0, 0, 0, 1, 2);

        assertThat(answers()).isEqualTo("[[11, 44], [22], [33]]");
        assertThat(machine.diskUsedNanos()).isEqualTo(44 * MILLI);
    }

    @Test
    void aCrashLosesOnlyTheWritesOfItsNode() {
        disk = disk(true, UNLIMITED);
        start(0, 0, 0, 0, 0);
        give(0, 0, 1, 2);
        give(12 * MILLI, 3, 3, 3, 3, 4);
        groups.get(1).node.crash(false);
        groups.get(3).node.crash(true);

        assertThat(answers()).isEqualTo("[[11], [], [23], [], [34]]");
        assertThat(groups.get(3).node.disk().read()).isEmpty();
        assertThat(groups.get(2).node.disk().read()).hasSize(1);
    }

    @Test
    void theDiskIsFreeAfterAllNodesHaveCrashed() {
        disk = disk(true, UNLIMITED);
        start(0, 0);
        give(0, 0, 1);
        simulation.runUntil(5 * MILLI);
        machine.nodes().forEach(node -> node.crash(false));
        machine.nodes().forEach(SimNode::start);
        give(6 * MILLI, 1);

        assertThat(answers()).isEqualTo("[[], [17]]");
        assertThat(machine.diskNanos()).isEqualTo(16 * MILLI);
    }

    @Test
    void theDiskIsSlowAndFullForAll() {
        disk = disk(true, OptionalLong.of(250));
        start(0, 0, 0);
        give(0, 0, 1, 2);
        machine.nodes().forEach(node -> node.disk().slow(2));

        assertThat(answers()).isEqualTo("[[22], [44], []]");
        assertThat(groups.get(2).node.isHalted()).isTrue();
    }

    @Test
    void theCardIsDividedAmongOtherMachines() {
        network = network(BYTE_PER_MILLI, UNLIMITED);
        start(0, 0, 0, 1);
        give(0, 0, 1, 2, 3);

        assertThat(Bandwidth.of(groups.get(2).node.network).cardWait(0, 1)).isEqualTo(4 * MILLI);
        assertThat(answers()).isEqualTo("[[2], [3], [4], [2]]");
        assertThat(machine.cardNanos()).isEqualTo(4 * MILLI);
        assertThat(machine.sentBytes()).isEqualTo(4);
    }

    @Test
    void aCrashTakesOnlyTheMessagesOfItsNodeFromTheCard() {
        network = network(BYTE_PER_MILLI, UNLIMITED);
        start(0, 0);
        give(0, 0, 1, 0, 1, 0);
        groups.get(0).node.crash(false);
        groups.get(0).node.start();
        give(0, 0);

        assertThat(groups.get(1).node.network.cardBacklog(0)).isEqualTo(3 * MILLI);
        assertThat(answers()).isEqualTo("[[3], [1, 2]]");
    }

    @Test
    void groupsShareALimitedLinkBetweenTwoMachines() {
        network = network(UNLIMITED, BYTE_PER_MILLI);
        start(0, 0, 0, 1);
        give(0, 0, 1, 2, 3);

        assertThat(answers()).isEqualTo("[[1], [2], [3], [1]]");
    }

    @Test
    void aBusyNodeAmongManyRemembersItsRecentMessages() {
        SentWaits sent = new SentWaits(1_000);
        List<Object> messages = new ArrayList<>();
        for (int i = 0; i < 111; i++) {
            messages.add(new Object());
            sent.add(messages.get(i), 1, new Wait(), i, Math.min(i, 11) * 1_000L * MILLI + i);
        }

        for (int i = 11; i < 111; i++) {
            assertThat(sent.before(messages.get(i), 1, MILLI, 11_001 * MILLI).unsent())
                    .isEqualTo(i);
        }
        assertThat(sent.before(messages.get(0), 1, 11_001 * MILLI, 11_001 * MILLI))
                .isNull();
    }

    /** Starts one group for each number, which says on which of two other machines its peer is. */
    private void start(int... peers) {
        machine = new SharedMachine(simulation, "m1", cores, 1, disk, network);
        List<Port> others = List.of(new Port(simulation, network), new Port(simulation, network));
        for (int peer : peers) {
            Script group = new Script(simulation, network, disk, cpu, ClockSpec.TRUE);
            group.onInput = (input, effects) -> {
                effects.persist(new Script.Line("x"));
                effects.awaitPersisted();
                effects.send(Script.OTHER, new Script.Text("done"));
            };
            machine.add(group.node);
            Bandwidth.of(group.node.network).share(1, others.get(peer));
            group.node.start();
            groups.add(group);
        }
    }

    private void give(long at, int... receivers) {
        for (int group : receivers) {
            groups.get(group).receive(at, "work");
        }
    }

    /** Returns for each group after how many milliseconds its peer got messages. */
    private String answers() {
        simulation.run();
        return groups.stream().map(group -> group.heard).toList().toString().replace("000 us: done", "");
    }

    /** A sync takes 10 ms, and each record 1 ms more. */
    private static DiskSpec disk(boolean groupCommit, OptionalLong capacity) {
        return new DiskSpec(Optional.empty(), time(10 * MILLI), OptionalLong.of(100_000), capacity, false, groupCommit);
    }

    private static NetworkSpec network(OptionalLong card, OptionalLong link) {
        List<LinkSpec> links = List.of(new LinkSpec("here", "here", Optional.empty(), OptionalDouble.empty(), link));
        return new NetworkSpec(Script.FREE.topology(), links, Optional.empty(), card, 0, 0, 0, true, false);
    }

    private static Optional<Distribution> time(long nanos) {
        return Optional.of(Distribution.constant(nanos));
    }
}
