package dev.drydock.orchestrator.kube;

import static dev.drydock.orchestrator.kube.Cluster.alike;
import static dev.drydock.orchestrator.kube.Cluster.container;
import static dev.drydock.orchestrator.kube.Cluster.workload;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.orchestrator.kube.api.Pod;
import dev.drydock.protocol.placement.Resources;
import dev.drydock.sim.orchestration.Change;
import dev.drydock.sim.orchestration.KubeTerms;
import dev.drydock.sim.orchestration.KubeTerms.Affinity;
import dev.drydock.sim.orchestration.KubeTerms.Operator;
import dev.drydock.sim.orchestration.KubeTerms.PodTerm;
import dev.drydock.sim.orchestration.KubeTerms.Requirement;
import dev.drydock.sim.orchestration.KubeTerms.Spread;
import dev.drydock.sim.orchestration.KubeTermsBuilder;
import dev.drydock.sim.orchestration.WorkloadSpec;
import dev.drydock.sim.orchestration.WorkloadSpec.Kind;
import dev.drydock.sim.random.RandomStream;
import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;

/** Laws of pods and machines while workloads of all priorities are scaled, updated and drained at random. */
class SchedulingLawsTest {
    private static final int MACHINES = 4;
    private static final int WORKLOADS = 4;
    private static final String HOST = "kubernetes.io/hostname";

    private static WorkloadSpec random(int number, boolean isPicky, RandomStream random) {
        List<Requirement> other =
                List.of(new Requirement("app", Operator.IN, List.of("w" + random.nextInt(WORKLOADS))));
        List<PodTerm> near = isPicky && random.nextInt(4) == 0 ? List.of(new PodTerm(other, HOST, 0)) : List.of();
        List<PodTerm> apart = isPicky && random.nextInt(3) == 0 ? List.of(new PodTerm(other, HOST, 0)) : List.of();
        List<Spread> spreads =
                isPicky && random.nextInt(3) == 0 ? List.of(new Spread(1, HOST, true, other, 0)) : List.of();
        KubeTerms terms = KubeTermsBuilder.builder(KubeTerms.DEFAULT)
                .priority(random.nextInt(4))
                .preempts(random.nextInt(5) > 0)
                .affinity(new Affinity(List.of(), List.of(), near, List.of(), apart, List.of()))
                .spreads(spreads)
                .build();
        return workload(
                "w" + number,
                isPicky && random.nextInt(6) == 0 ? Kind.GLOBAL : Kind.REPLICATED,
                random.nextInt(6),
                terms,
                container("c", 200, 0, 3000).requesting(Resources.of(200 + random.nextInt(1500), 1 << 20)));
    }

    private static Change change(RandomStream random) {
        String workload = "w" + random.nextInt(WORKLOADS);
        return switch (random.nextInt(4)) {
            case 0 -> new Change.Scale(workload, random.nextInt(8));
            case 1 ->
                new Change.Update(
                        workload,
                        List.of(container("v" + random.nextInt(9), 200, 0, 3000)
                                .requesting(Resources.of(200 + random.nextInt(1500), 1 << 20))));
            case 2 -> new Change.Drain(random.nextInt(MACHINES));
            default -> new Change.Activate(random.nextInt(MACHINES));
        };
    }

    private static Cluster afterChanges(int seed, boolean isPicky) {
        RandomStream random = new RandomStream(seed);
        WorkloadSpec[] workloads = new WorkloadSpec[WORKLOADS];
        for (int i = 0; i < WORKLOADS; i++) {
            workloads[i] = random(i, isPicky, random);
        }
        Cluster cluster = new Cluster(seed, alike(MACHINES), workloads);
        for (int i = 0; i < 12; i++) {
            cluster.runFor(random.nextInt(9));
            cluster.kubernetes.change(change(random));
            assertNoneOverfull(cluster);
        }
        return cluster;
    }

    @Property(tries = 40, seed = "7")
    void noMachineIsEverOverfull(@ForAll @IntRange(min = 1, max = 100_000) int seed) {
        assertNoneOverfull(afterChanges(seed, true).runFor(60));
    }

    @Property(tries = 40, seed = "7")
    void nothingStaysPendingThatFits(@ForAll @IntRange(min = 1, max = 100_000) int seed) {
        Cluster cluster = afterChanges(seed, false);
        for (int machine = 0; machine < MACHINES; machine++) {
            cluster.kubernetes.change(new Change.Activate(machine));
        }
        cluster.runFor(60);
        long freest = freest(cluster);
        assertThat(pods(cluster))
                .allMatch(pod -> pod.isPlaced() || pod.template().requests().cpuMillis() > freest);
    }

    private static List<Pod> pods(Cluster cluster) {
        return List.of("w0", "w1", "w2", "w3").stream()
                .flatMap(name -> cluster.kubernetes.pods(name).stream())
                .toList();
    }

    private static long used(Cluster cluster, int machine) {
        return pods(cluster).stream()
                .filter(pod -> pod.machine() == machine)
                .mapToLong(pod -> pod.template().requests().cpuMillis())
                .sum();
    }

    private static long freest(Cluster cluster) {
        long freest = 0;
        for (int machine = 0; machine < MACHINES; machine++) {
            freest = Math.max(freest, 4000 - used(cluster, machine));
        }
        return freest;
    }

    private static void assertNoneOverfull(Cluster cluster) {
        for (int machine = 0; machine < MACHINES; machine++) {
            assertThat(used(cluster, machine)).isLessThanOrEqualTo(4000);
        }
    }
}
