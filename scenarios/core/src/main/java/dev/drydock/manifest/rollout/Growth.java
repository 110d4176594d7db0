package dev.drydock.manifest.rollout;

import dev.drydock.orchestrator.placement.OrchestratorScheduler;
import dev.drydock.protocol.placement.MachineSpec;
import dev.drydock.protocol.text.CountText;
import dev.drydock.record.Json;
import dev.drydock.scenario.text.Visible;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.orchestration.Change;
import dev.drydock.sim.orchestration.Course;
import dev.drydock.sim.orchestration.KubeTerms;
import dev.drydock.sim.orchestration.Obstacle;
import dev.drydock.sim.orchestration.Orchestrator;
import dev.drydock.sim.orchestration.OrchestratorFactory;
import dev.drydock.sim.orchestration.WorkloadSpec;
import dev.drydock.sim.orchestration.Worlds;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Whether the replicas that changed files add can start beside those that already run.
 *
 * @param machines their number; 0 if nothing was simulated
 * @param crowded workloads that lack replicas even before any are added
 */
public record Growth(int machines, List<Shortfall> shortfalls, List<String> crowded) {
    static final Growth NONE = new Growth(0, List.of(), List.of());

    /** Longer than a scheduler's back-off, and than the usual grace period of a preempted pod. */
    private static final long CALM_NANOS = Duration.ofMinutes(2).toNanos();

    /** A workload that does not get all its replicas. */
    @Json("A workload that lacks replicas once the new ones are added.")
    public record Shortfall(
            @Json("Its name.") String workload,
            @Json("Replicas that it gets.") int ready,
            @Json("Replicas that it should have.") int wanted,
            @Json("May be empty.") String reason) {
        /** Returns a clause with the numbers and the reason. */
        public String text() {
            return Visible.of(workload + " gets " + ready + " of " + CountText.of(wanted, "replica")
                    + (reason.isEmpty() ? "" : ": " + reason.replaceFirst("\\.$", "")));
        }
    }

    /**
     * Deploys what runs before the change, and then adds the new replicas. Containers start at once, as in a placement.
     *
     * @param workloads all that exist after the change
     * @param from for each workload that grows, its replicas before
     */
    static Growth of(
            OrchestratorFactory factory,
            List<MachineSpec> specs,
            List<WorkloadSpec> workloads,
            Map<String, Integer> from,
            long seed) {
        Simulation simulation = new Simulation(seed);
        Predicate<WorkloadSpec> scales = each -> from.containsKey(each.name())
                && (each.kind() == WorkloadSpec.Kind.REPLICATED || each.kind() == WorkloadSpec.Kind.STATEFUL);
        // What cannot be scaled comes last instead.
        Orchestrator orchestrator = factory.create(
                Worlds.of(simulation, specs, Course.SILENT),
                workloads.stream()
                        .sorted(Comparator.comparing(each -> from.containsKey(each.name()) && !scales.test(each)))
                        .map(each -> OrchestratorScheduler.healthy(each)
                                .publishing(each.published())
                                .scaled(scales.test(each) ? from.get(each.name()) : each.replicas()))
                        .toList());
        List<String> names = workloads.stream().map(WorkloadSpec::name).toList();
        orchestrator.startAtOnce();
        settle(simulation, orchestrator, names);
        List<String> crowded = names.stream()
                .filter(each -> !from.containsKey(each) && orchestrator.available(each) < orchestrator.wanted(each))
                .toList();
        workloads.stream()
                .filter(scales)
                .forEach(each -> orchestrator.change(new Change.Scale(each.name(), each.replicas())));
        settle(simulation, orchestrator, names);
        return new Growth(
                specs.size(),
                workloads.stream()
                        .filter(each -> !crowded.contains(each.name()))
                        .map(each -> outcome(each, orchestrator, from))
                        .filter(each -> each.ready() < each.wanted())
                        .toList(),
                crowded);
    }

    private static void settle(Simulation simulation, Orchestrator orchestrator, List<String> names) {
        int most = -1;
        for (int ready = 0;
                ready > most;
                ready = names.stream().mapToInt(orchestrator::available).sum()) {
            most = ready;
            simulation.runFor(CALM_NANOS);
        }
    }

    private static Shortfall outcome(WorkloadSpec workload, Orchestrator orchestrator, Map<String, Integer> from) {
        String name = workload.name();
        int wanted = orchestrator.wanted(name);
        return workload.kube()
                .flatMap(KubeTerms.Defect::in)
                .filter(defect -> from.containsKey(name))
                .map(defect -> new Shortfall(name, from.get(name), wanted, defect.reason()))
                .orElseGet(() -> new Shortfall(
                        name,
                        orchestrator.available(name),
                        wanted,
                        orchestrator.obstacle(name).map(Obstacle::reason).orElse("")));
    }
}
