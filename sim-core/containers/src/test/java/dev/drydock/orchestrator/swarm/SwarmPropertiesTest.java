package dev.drydock.orchestrator.swarm;

import static dev.drydock.orchestrator.swarm.SwarmHarness.MILLI;
import static dev.drydock.orchestrator.swarm.SwarmHarness.SECOND;
import static dev.drydock.orchestrator.swarm.SwarmHarness.container;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.orchestrator.swarm.scheduling.NodeInfo;
import dev.drydock.orchestrator.swarm.scheduling.SwarmScheduler;
import dev.drydock.orchestrator.swarm.scheduling.TaskGroup;
import dev.drydock.orchestrator.swarm.scheduling.Tasks;
import dev.drydock.protocol.placement.MachineSpec;
import dev.drydock.protocol.placement.Resources;
import dev.drydock.sim.container.ContainerSpec;
import dev.drydock.sim.orchestration.RolloutStatus;
import dev.drydock.sim.orchestration.SwarmTerms;
import dev.drydock.sim.orchestration.SwarmTerms.FailureAction;
import dev.drydock.sim.orchestration.SwarmTerms.Order;
import dev.drydock.sim.orchestration.SwarmTerms.Update;
import dev.drydock.sim.orchestration.WorkloadSpec;
import dev.drydock.sim.random.RandomStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.LongRange;
import net.jqwik.api.constraints.Size;

/** Laws that hold for all parameters. */
final class SwarmPropertiesTest {

    /** Managers without any delays, so that a task takes as long as its container. */
    private static final SwarmSpec AT_ONCE = new SwarmSpec(
            "1",
            Duration.ofSeconds(5),
            Duration.ofMillis(500),
            3,
            Duration.ZERO,
            Duration.ZERO,
            Duration.ofHours(24),
            5,
            Duration.ZERO,
            Duration.ZERO,
            Duration.ZERO,
            Duration.ZERO,
            Duration.ZERO,
            Duration.ofSeconds(2),
            Duration.ZERO);

    @Property(tries = 60)
    void anUpdateTakesWhatTheFormulaSays(
            @ForAll @IntRange(min = 1, max = 9) int n,
            @ForAll @IntRange(max = 5) int parallelism,
            @ForAll @IntRange(max = 9) int delay,
            @ForAll @IntRange(max = 9) int monitor,
            @ForAll boolean startFirst,
            @ForAll boolean bridged) {
        long start = 700 * MILLI;
        long stop = 900 * MILLI;
        Update update = new Update(
                parallelism,
                delay * SECOND,
                monitor * SECOND,
                FailureAction.PAUSE,
                0,
                startFirst ? Order.START_FIRST : Order.STOP_FIRST);
        SwarmTerms terms = SwarmHarness.updating(update);
        WorkloadSpec web =
                WorkloadSpec.of("web", n, container("web:1", start, stop)).under(bridged ? terms.onBridge() : terms);
        SwarmHarness harness = new SwarmHarness(n, SwarmHarness.alike(3), AT_ONCE, web).settled();
        long took = harness.update("web", container("web:2", start, stop), 300 * SECOND, RolloutStatus.COMPLETED);

        long leaving = bridged ? 0 : 2 * SECOND;
        long each = startFirst ? start : leaving + stop + start;
        long rounds = parallelism == 0 ? 1 : Math.ceilDiv(n, parallelism);
        long watched = delay >= monitor ? delay + 1 : monitor;
        assertThat(took).isEqualTo(rounds * (each + delay * SECOND) + watched * SECOND);
    }

    @Property(tries = 40)
    void whatFitsRunsInTheEndAndReservationsHold(
            @ForAll @LongRange(min = 1, max = 1_000_000) long seed,
            @ForAll @IntRange(min = 1, max = 6) int machines,
            @ForAll @IntRange(min = 1, max = 12) int replicas) {
        ContainerSpec each = container("web:1", 300 * MILLI, 200 * MILLI).requesting(Resources.of(1000, 1L << 30));
        SwarmHarness harness = new SwarmHarness(
                        seed, SwarmHarness.alike(machines), SwarmSpec.DEFAULTS, WorkloadSpec.of("web", replicas, each))
                .settled();
        int room = 4 * machines;
        assertThat(harness.swarm.available("web")).isEqualTo(Math.min(room, replicas));
        assertThat(harness.spread("web")).allMatch(count -> count <= 4);
        if (machines > 1 && replicas <= room - 4) {
            harness.machines.crash(0);
            harness.simulation.runFor(40 * SECOND);
            assertThat(harness.swarm.available("web")).isEqualTo(replicas);
            assertThat(harness.spread("web")).allMatch(count -> count <= 4);
        }
    }

    /** Brute force: each task goes to the best node that has room, starting with equal nodes. */
    @Property(tries = 500)
    void aGroupFillsNodesAsWaterDoes(
            @ForAll @IntRange(min = 1, max = 6) int size,
            @ForAll @IntRange(max = 5) int each,
            @ForAll @Size(min = 6, max = 6) List<@IntRange(max = 5) Integer> others,
            @ForAll @Size(min = 6, max = 6) List<@IntRange(max = 9) Integer> rooms,
            @ForAll @IntRange(min = 1, max = 25) int count,
            @ForAll @LongRange(min = 1, max = 1000) long seed) {
        List<Integer> there = Collections.nCopies(size, each);
        TaskGroup group = new Tasks("s", 1).reserving(Resources.of(1, 0)).group();
        List<NodeInfo> nodes = new ArrayList<>();
        long task = 1_000;
        for (int i = 0; i < there.size(); i++) {
            NodeInfo node =
                    new NodeInfo(i, MachineSpec.of("m" + i, Resources.of(there.get(i) + rooms.get(i), 0)), false);
            for (int k = 0; k < there.get(i); k++) {
                node.put(task++, group, true);
            }
            for (int k = 0; k < others.get(i); k++) {
                node.put(task++, new Tasks("other", 1).group(), true);
            }
            nodes.add(node);
        }
        int[] expected = oneByOne(there, others, rooms, count);
        List<Long> tasks = LongStream.rangeClosed(1, count).boxed().toList();
        new SwarmScheduler(nodes, new RandomStream(seed)).schedule(group, tasks, 0);

        int[] got = nodes.stream().mapToInt(node -> node.active("s")).toArray();
        assertThat(Arrays.stream(got).sum()).isEqualTo(Arrays.stream(expected).sum());
        for (int i = 0; i < got.length; i++) {
            assertThat(got[i] - there.get(i)).isBetween(0, rooms.get(i));
        }
        assertThat(level(got, rooms)).isEqualTo(level(expected, rooms));
    }

    private static int[] oneByOne(List<Integer> there, List<Integer> others, List<Integer> rooms, int count) {
        int[] tasks = there.stream().mapToInt(n -> n).toArray();
        for (int placed = 0; placed < count; placed++) {
            int best = IntStream.range(0, tasks.length)
                    .filter(i -> tasks[i] - there.get(i) < rooms.get(i))
                    .boxed()
                    .min((a, b) -> tasks[a] != tasks[b]
                            ? Integer.compare(tasks[a], tasks[b])
                            : Integer.compare(
                                    tasks[a] - there.get(a) + others.get(a), tasks[b] - there.get(b) + others.get(b)))
                    .orElse(-1);
            if (best < 0) {
                break;
            }
            tasks[best]++;
        }
        return tasks;
    }

    /** Returns the sorted task counts of the nodes that received a task. */
    private static List<Integer> level(int[] tasks, List<Integer> rooms) {
        return IntStream.range(0, tasks.length)
                .filter(i -> rooms.get(i) > 0)
                .map(i -> tasks[i])
                .sorted()
                .boxed()
                .toList();
    }
}
