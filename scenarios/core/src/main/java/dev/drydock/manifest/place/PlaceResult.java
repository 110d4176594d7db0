package dev.drydock.manifest.place;

import dev.drydock.orchestrator.deployment.DeploymentSpec;
import dev.drydock.orchestrator.kube.KubernetesFactory;
import dev.drydock.orchestrator.kube.KubernetesPlacement;
import dev.drydock.orchestrator.kube.Luck;
import dev.drydock.orchestrator.kube.scheduling.PodLimit;
import dev.drydock.orchestrator.placement.ContainerLayout;
import dev.drydock.orchestrator.placement.MachinesNeeded;
import dev.drydock.orchestrator.placement.OrchestratorScheduler;
import dev.drydock.orchestrator.placement.Packing;
import dev.drydock.orchestrator.placement.PlacementSpec;
import dev.drydock.orchestrator.placement.PolicyScheduler;
import dev.drydock.orchestrator.placement.Scheduler;
import dev.drydock.orchestrator.swarm.SwarmFactory;
import dev.drydock.orchestrator.swarm.SwarmPlacement;
import dev.drydock.protocol.placement.MachineSpec;
import dev.drydock.protocol.placement.PlacementPolicyProvider;
import dev.drydock.protocol.text.ListText;
import dev.drydock.scenario.Deployed.Chosen;
import dev.drydock.scenario.Protocols;
import dev.drydock.sim.orchestration.Course;
import dev.drydock.sim.orchestration.Decision;
import dev.drydock.sim.orchestration.WorkloadSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Predicate;

/**
 * Placement of a deployment's replicas under one orchestrator or policy, and how well they are packed.
 *
 * @param isByKubernetes true for the whole orchestrator, false for its scheduler as a policy and for all others
 * @param needed number of machines at which nothing is pending; empty if even ten times the given number is too few
 * @param decisions empty unless requested
 * @param ignored the {@link HardRules} that it does not follow, so that the placement may be forbidden
 * @param refusal why an orchestrator leaves a replica pending, in its own words; empty if that is not known
 * @param luck the placements in other orders; only for Kubernetes
 */
record PlaceResult(
        String policy,
        boolean isByKubernetes,
        DeploymentSpec deployment,
        Scheduler scheduler,
        ContainerLayout layout,
        Packing packing,
        int lowerBound,
        OptionalInt needed,
        List<Decision> decisions,
        List<String> ignored,
        String refusal,
        Optional<Luck> luck) {
    private static final int TIMES = 10;

    /** Decisions list every machine for every replica; beyond this product they are only made when asked for. */
    private static final long MOST_LOOKS = 20_000;

    /**
     * Computes the placement.
     *
     * @throws IllegalArgumentException if the orchestrator cannot run the deployment; the message is for the user
     */
    static PlaceResult of(PlaceInput.Case input, Protocols protocols, long seed, boolean explain) {
        DeploymentSpec deployment = input.deployment();
        Scheduler scheduler = scheduler(input, protocols, seed);
        List<MachineSpec> machines = deployment.machines().machines();
        List<WorkloadSpec> workloads = scheduler instanceof SwarmPlacement
                ? deployment.workloads().stream().map(SwarmPlacement::reserved).toList()
                : deployment.workloads();
        List<Decision> decisions = new ArrayList<>();
        ContainerLayout layout = scheduler.place(machines, workloads, explain ? listening(decisions) : Course.SILENT);
        Packing packing = Packing.of(layout);
        List<Decision> reasons = explain ? decisions : new ArrayList<>();
        boolean refuses = layout.pending() > 0 && input.chosen().policy().isEmpty();
        if (refuses && !explain && (long) layout.replicas().size() * machines.size() <= MOST_LOOKS) {
            scheduler.place(machines, workloads, listening(reasons));
        }
        String refusal = reasons.stream()
                .filter(each ->
                        refuses && each.machine().isEmpty() && !each.text().isEmpty())
                .reduce((earlier, later) -> later)
                .map(each -> each.replica() + ": " + each.text())
                .orElse("");
        boolean byKubernetes = input.chosen().name().equals("kubernetes");
        int least = byKubernetes ? PodLimit.leastNodes(machines, workloads) : 1;
        return new PlaceResult(
                name(input.chosen()),
                byKubernetes,
                deployment,
                scheduler,
                layout,
                packing,
                MachinesNeeded.lowerBound(machines, workloads),
                isOverbooked(packing)
                        ? OptionalInt.empty()
                        : MachinesNeeded.of(
                                suffice(scheduler, workloads, layout),
                                machines,
                                workloads,
                                least,
                                TIMES * machines.size()),
                decisions,
                HardRules.ignoredBy(input.chosen(), deployment),
                refusal,
                scheduler instanceof KubernetesPlacement kubernetes
                        ? Optional.of(Luck.of(kubernetes, workloads, layout))
                        : Optional.empty());
    }

    /** Returns the scheduler's test of machines, which does not repeat the placement that is known. */
    private static Predicate<List<MachineSpec>> suffice(
            Scheduler scheduler, List<WorkloadSpec> workloads, ContainerLayout known) {
        Predicate<List<MachineSpec>> suffice = scheduler.suffice(workloads);
        return machines -> machines.equals(known.machines()) ? known.pending() == 0 : suffice.test(machines);
    }

    /** Returns the rules that it ignores, to follow that verb. */
    String ignoredRules() {
        return ListText.of(ignored, "and");
    }

    String machineName(int number) {
        return layout.machines().get(number).name();
    }

    /** Returns true if a machine has more than fits, which happens under Compose. */
    boolean isOverbooked() {
        return isOverbooked(packing);
    }

    private static boolean isOverbooked(Packing packing) {
        return packing.cpuUse() > 1 || packing.memoryUse() > 1;
    }

    /** Name of an orchestrator, or of the placement policy if only that was chosen. */
    static String name(Chosen chosen) {
        return chosen.policy().orElse(chosen.name());
    }

    private static Course listening(List<Decision> decisions) {
        return new Course() {
            @Override
            public boolean wantsDecisions() {
                return true;
            }

            @Override
            public void decided(Decision decision) {
                decisions.add(decision);
            }
        };
    }

    private static Scheduler scheduler(PlaceInput.Case input, Protocols protocols, long seed) {
        Chosen chosen = input.chosen();
        if (chosen.policy().isPresent()) {
            PlacementPolicyProvider<?> provider =
                    protocols.placements().get(chosen.policy().get());
            return new PolicyScheduler(spec(provider, chosen.options()), seed);
        }
        return switch (input.deployment().orchestrator()) {
            case SwarmFactory swarm -> new SwarmPlacement(swarm, seed);
            case KubernetesFactory kubernetes -> new KubernetesPlacement(kubernetes, seed);
            default -> new OrchestratorScheduler(chosen.factory(), seed);
        };
    }

    @SuppressWarnings("unchecked") // The options were parsed into the provider's own record type.
    private static <O extends Record> PlacementSpec<O> spec(PlacementPolicyProvider<O> provider, Record options) {
        return new PlacementSpec<>(provider, (O) options);
    }

    /** Returns the word for what it places. */
    String unit() {
        return isByKubernetes() ? "pod" : "container";
    }
}
