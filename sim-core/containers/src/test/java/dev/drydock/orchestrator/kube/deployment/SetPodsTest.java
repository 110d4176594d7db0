package dev.drydock.orchestrator.kube.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.orchestrator.kube.api.ApiServer;
import dev.drydock.orchestrator.kube.api.KubernetesOptions;
import dev.drydock.orchestrator.kube.api.Pod;
import dev.drydock.orchestrator.kube.api.PodTemplate;
import dev.drydock.protocol.placement.MachineSpec;
import dev.drydock.protocol.placement.Resources;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.container.ContainerSpec;
import dev.drydock.sim.container.Docker;
import dev.drydock.sim.container.RestartPolicy;
import dev.drydock.sim.machine.Machines;
import dev.drydock.sim.machine.RegistrySpec;
import dev.drydock.sim.orchestration.Course;
import dev.drydock.sim.orchestration.KubeTerms;
import dev.drydock.sim.orchestration.WorkloadSpec;
import dev.drydock.sim.orchestration.World;
import dev.drydock.sim.random.RandomStream;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** The counts of a ReplicaSet's pods, and the choice of those to delete, compared with visiting and sorting all pods. */
class SetPodsTest {
    private static final int MACHINES = 3;

    private static final PodTemplate TEMPLATE = new PodTemplate(
            List.of(ContainerSpec.of("web")),
            List.of(),
            new TreeMap<>(),
            KubeTerms.DEFAULT,
            RestartPolicy.Mode.ALWAYS,
            Resources.NONE);

    @Property(tries = 50)
    void agreeWithAllPodsAfterAnyWrites(@ForAll long seed) {
        RandomStream random = new RandomStream(seed);
        Simulation simulation = new Simulation(seed);
        ApiServer api = api(simulation);
        SetPods pods = new SetPods();
        api.index(pods::written);
        DeletionOrder deletions = new DeletionOrder(MACHINES);
        Set<Long> announced = new TreeSet<>();
        long minReady = 0;
        for (int round = 0; round < 50; round++) {
            for (int writes = random.nextInt(5); writes > 0; writes--) {
                write(api, random);
                simulation.runFor(random.nextInt(2));
            }
            minReady = random.nextBoolean(0.1) ? random.nextInt(12) : minReady;
            long now = api.now();
            List<Pod> active = api.pods("web").stream().filter(Pod::isActive).toList();
            int ready = 0;
            int available = 0;
            ReplicaSet.Status status = pods.status(minReady, now, due -> {
                assertThat(due).isGreaterThan(now);
                announced.add(due);
            });
            for (Pod pod : active) {
                ready += pod.isReady() ? 1 : 0;
                if (pod.isAvailable(minReady, now)) {
                    available++;
                } else if (pod.isReady()) {
                    assertThat(announced).contains(pod.status().readySince() + minReady);
                }
            }
            assertThat(status).isEqualTo(new ReplicaSet.Status(active.size(), ready, available));
            assertThat(pods.anyUnfinished()).isEqualTo(!api.pods("web").stream().allMatch(Pod::isFinished));
            int count = 1 + random.nextInt(4);
            assertThat(deletions.first(count, pods, List.of(pods), now))
                    .isEqualTo(active.stream()
                            .sorted(order(active, now))
                            .limit(count)
                            .toList());
        }
    }

    private static ApiServer api(Simulation simulation) {
        Machines machines = new Machines(IntStream.range(0, MACHINES)
                .mapToObj(i -> MachineSpec.of("m" + i, Resources.NONE))
                .toList());
        Docker engine = new Docker(simulation, machines, RegistrySpec.UNLIMITED);
        ApiServer api =
                new ApiServer(new World(simulation, machines, engine, Course.SILENT), KubernetesOptions.DEFAULT);
        api.add("web", WorkloadSpec.Kind.REPLICATED, 1, TEMPLATE);
        return api;
    }

    private static void write(ApiServer api, RandomStream random) {
        List<Pod> all = api.pods("web");
        if (all.isEmpty() || random.nextBoolean(0.2)) {
            api.create(new Pod.Identity("pod", "web", 1, -1), TEMPLATE, 0);
            return;
        }
        Pod pod = all.get(random.nextInt(all.size()));
        if (pod.isEnding()) {
            api.remove(pod);
        } else if (random.nextBoolean(0.1)) {
            api.delete(pod);
        } else if (!pod.isPlaced()) {
            api.place(pod, random.nextInt(MACHINES));
        } else {
            Pod.Phase phase = random.nextBoolean(0.8)
                    ? Pod.Phase.RUNNING
                    : List.of(Pod.Phase.values()).get(random.nextInt(3));
            long since = random.nextBoolean(0.5) ? api.now() : pod.status().readySince();
            api.report(pod, new Pod.Status(phase, random.nextBoolean(0.8), since, random.nextInt(2), List.of()));
        }
    }

    private static Comparator<Pod> order(List<Pod> active, long now) {
        return Comparator.comparing(Pod::isPlaced)
                .thenComparing(Pod::phase)
                .thenComparing(Pod::isReady)
                .thenComparingLong(pod -> -active.stream()
                        .filter(other -> other.machine() == pod.machine())
                        .count())
                .thenComparingInt(pod -> pod.isReady() ? bits(now - pod.status().readySince()) : 0)
                .thenComparingInt(pod -> -pod.status().restarts())
                .thenComparingInt(pod -> bits(now - pod.createdNanos()))
                .thenComparingLong(pod -> RandomStream.mix(pod.uid()));
    }

    private static int bits(long nanos) {
        return Long.SIZE - Long.numberOfLeadingZeros(nanos);
    }
}
