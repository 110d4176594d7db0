package dev.drydock.orchestrator.kube;

import dev.drydock.orchestrator.kube.api.KubernetesOptions;
import dev.drydock.orchestrator.placement.ContainerLayout;
import dev.drydock.orchestrator.placement.OrchestratorScheduler;
import dev.drydock.protocol.hash.Shuffle;
import dev.drydock.protocol.placement.MachineSpec;
import dev.drydock.protocol.placement.Resources;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.orchestration.Course;
import dev.drydock.sim.orchestration.KubeTermsBuilder;
import dev.drydock.sim.orchestration.Orchestrator;
import dev.drydock.sim.orchestration.OrchestratorFactory;
import dev.drydock.sim.orchestration.WorkloadSpec;
import dev.drydock.sim.orchestration.WorkloadSpec.Kind;
import dev.drydock.sim.orchestration.World;
import dev.drydock.sim.random.RandomStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Placements of the same pods in other orders. Real controllers race, and the scheduler breaks ties at random, so one placement
 * does not show whether pods always fit. The tries are a sample, and their shares are not probabilities.
 *
 * @param races with the workloads applied in the given order; the first is the usual placement
 * @param reordered with the workloads applied in other orders
 */
public record Luck(List<ContainerLayout> races, List<Reordered> reordered) {
    private static final int MOST_TRIES = 32;

    /** Limit on the pods and machines of all tries together, so large clusters get fewer. */
    private static final int MOST_OBJECTS = 3_000;

    /** How much later than usual a controller may act: as long as it takes to apply about three workloads. */
    private static final long MOST_LAG_NANOS = 60_000_000L;

    /** The placement after applying the workloads with these names one after the other. */
    public record Reordered(List<String> order, ContainerLayout layout) {}

    /** Repeats the usual placement of workloads. */
    public static Luck of(KubernetesPlacement placement, List<WorkloadSpec> workloads, ContainerLayout usual) {
        List<MachineSpec> machines = usual.machines();
        int tries = Math.min(MOST_TRIES, MOST_OBJECTS / (usual.replicas().size() + machines.size()));
        RandomStream random = new Simulation(placement.seed()).stream("orchestrator/kubernetes/luck");
        List<Reordered> reordered = new ArrayList<>();
        for (List<WorkloadSpec> order : orders(workloads, machines, (tries + 2) / 4, random)) {
            reordered.add(new Reordered(
                    order.stream().map(WorkloadSpec::name).toList(), placement.place(machines, order, Course.SILENT)));
        }
        List<ContainerLayout> races = new ArrayList<>(List.of(usual));
        List<WorkloadSpec> hurried = workloads.stream().map(Luck::hurried).toList();
        KubernetesOptions options = placement.factory().options();
        // The pods of a single workload are alike, so only ties matter.
        int count = workloads.size() > 1 ? tries * 3 / 4 : Math.min(4, tries);
        for (int race = 1; race < count; race++) {
            // By turns: only other ties, some lag, and a kubectl that is much faster than the controllers.
            int kind = race % 3;
            List<Arrival> arrivals = new ArrayList<>();
            for (Arrival each : Arrival.inOrder(workloads, options)) {
                long lag = (long) (random.nextDouble() * MOST_LAG_NANOS);
                arrivals.add(
                        kind == 0 ? each : new Arrival(each.workload(), (each.nanos() + lag) / (kind == 1 ? 1 : 8)));
            }
            races.add(new OrchestratorScheduler(new Racing(placement.factory(), arrivals), random.nextLong())
                    .place(machines, race % 2 == 0 ? workloads : hurried, Course.SILENT));
        }
        return new Luck(List.copyOf(races), List.copyOf(reordered));
    }

    private record Racing(KubernetesFactory usual, List<Arrival> arrivals) implements OrchestratorFactory {
        @Override
        public String name() {
            return usual.name();
        }

        @Override
        public Orchestrator create(World world, List<WorkloadSpec> workloads) {
            return new Kubernetes(world, workloads, usual.options(), usual.budgets(), arrivals);
        }
    }

    /** Lets all pods of a StatefulSet arrive before later workloads, as they do if they start quickly or those are applied late. */
    private static WorkloadSpec hurried(WorkloadSpec workload) {
        return workload.kind() == Kind.STATEFUL
                ? workload.under(KubeTermsBuilder.builder(Derivation.terms(workload))
                        .parallel(true)
                        .build())
                : workload;
    }

    /** Returns other orders: the most promising one, with DaemonSets and then the largest pods first, its reverse, and random ones. */
    private static List<List<WorkloadSpec>> orders(
            List<WorkloadSpec> given, List<MachineSpec> machines, int most, RandomStream random) {
        Resources all = machines.stream().map(MachineSpec::capacity).reduce(Resources.NONE, Resources::plus);
        List<WorkloadSpec> largest = new ArrayList<>(given);
        largest.sort(Comparator.comparing((WorkloadSpec each) -> each.kind() != Kind.GLOBAL)
                .thenComparingDouble(each -> -share(each.requests(), all)));
        List<WorkloadSpec> smallest = new ArrayList<>(largest);
        Collections.reverse(smallest);
        List<List<WorkloadSpec>> orders = new ArrayList<>(List.of(largest, smallest));
        for (int i = 0; i < 2 * most; i++) {
            orders.add(Shuffle.of(given, random::nextInt));
        }
        return orders.stream()
                .filter(each -> !each.equals(given))
                .distinct()
                .limit(most)
                .toList();
    }

    private static double share(Resources part, Resources all) {
        return Math.max(
                (double) part.cpuMillis() / Math.max(1, all.cpuMillis()),
                (double) part.memoryBytes() / Math.max(1, all.memoryBytes()));
    }

    /** False if the cluster is too large for a second try. */
    public boolean wasTried() {
        return races.size() + reordered.size() > 1;
    }

    /** True if all pods fit in some tries, but not in all. */
    public boolean matters() {
        int fitting = racesFitting() + ordersFitting();
        return fitting > 0 && fitting < races.size() + reordered.size();
    }

    /** True if that is so even in the given order of the workloads. */
    public boolean isRace() {
        return racesFitting() > 0 && racesFitting() < races.size();
    }

    public int racesFitting() {
        return (int) races.stream().filter(each -> each.pending() == 0).count();
    }

    public int ordersFitting() {
        return (int)
                reordered.stream().filter(each -> each.layout().pending() == 0).count();
    }

    /** Returns another order of the workloads in which all pods fit; empty if none was found. */
    public List<String> fittingOrder() {
        return reordered.stream()
                .filter(each -> each.layout().pending() == 0)
                .map(Reordered::order)
                .findFirst()
                .orElse(List.of());
    }

    /** Returns the workloads with a pending pod in some try. */
    public List<String> atRisk() {
        return Stream.concat(races.stream(), reordered.stream().map(Reordered::layout))
                .flatMap(each -> each.on(ContainerLayout.NOWHERE).stream())
                .map(each -> each.demand().group())
                .distinct()
                .toList();
    }
}
