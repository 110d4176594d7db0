package dev.drydock.scenario.placed;

import dev.drydock.live.orchestration.LiveChange;
import dev.drydock.live.orchestration.LiveWorkload;
import dev.drydock.live.orchestration.ServiceScript;
import dev.drydock.orchestrator.deployment.DeploymentSpec;
import dev.drydock.orchestrator.deployment.PlannedChange;
import dev.drydock.protocol.InputException;
import dev.drydock.scenario.IgnoredInFiles;
import dev.drydock.scenario.Nodes;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.Scenario;
import dev.drydock.sim.container.Behaviour;
import dev.drydock.sim.orchestration.Change;
import dev.drydock.sim.orchestration.WorkloadSpec;
import dev.drydock.sim.random.RandomStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A placement scenario for a real engine.
 *
 * @param spec the modelled deployment
 * @param swarm true for Swarm, false for Compose
 * @param workloads the services
 * @param notes differences between the scenario and the live run, in whole sentences
 */
public record LivePlacement(
        DeploymentSpec spec, boolean swarm, List<LiveWorkload> workloads, ServiceScript script, List<String> notes) {
    /** With more replicas on one machine, the run would measure the machine. */
    private static final int MOST_REPLICAS = 64;

    public LivePlacement {
        workloads = List.copyOf(workloads);
        notes = List.copyOf(notes);
    }

    /** True if the scenario has containers under an orchestrator, and none of them is the server of a balanced service. */
    public static boolean isPlacement(Scenario scenario) {
        return scenario.nodes().flatMap(Nodes::deployed).isPresent()
                && scenario.services().stream()
                        .noneMatch(service -> service.queue().isEmpty()
                                && service.servers().containers().isPresent());
    }

    /**
     * Converts a scenario.
     *
     * @throws InputException if live runs do not support a part of it; the message is for the user
     */
    public static LivePlacement of(Scenario scenario, Protocols protocols) {
        if (scenario.services().stream().anyMatch(service -> service.queue().isPresent())) {
            throw new InputException(
                    "queues: live runs do not support message queues: remove queues, or simulate them with drydock run");
        }
        if (!scenario.services().isEmpty()) {
            throw new InputException(
                    "services: live runs with containers need a service that runs in them: add servers.containers to"
                            + " one, or remove services");
        }
        if (scenario.nodes().flatMap(Nodes::group).isPresent()) {
            throw new InputException(
                    "nodes.group: live runs do not support groups in containers of an orchestrator: remove it");
        }
        DeploymentSpec spec = scenario.trial(protocols)
                .deployment()
                .orElseThrow(() -> new InputException("there is nothing to deploy"));
        return of(spec);
    }

    /**
     * Converts a deployment.
     *
     * @throws InputException if live runs do not support a part of it; the message is for the user
     */
    public static LivePlacement of(DeploymentSpec spec) {
        String orchestrator = spec.orchestrator().name();
        if (!orchestrator.equals("swarm") && !orchestrator.equals("compose")) {
            throw new InputException(
                    "nodes.orchestrator: live runs support swarm and compose, not " + orchestrator
                            + "; choose one with --set nodes.orchestrator=swarm, or give Kubernetes manifests to drydock rollout --live");
        }
        if (spec.orchestrator().needsGroup()) {
            throw new InputException(
                    "nodes.orchestrator.swarm.managers: live runs use the engine itself as manager: remove group");
        }
        if (!spec.machines().faults().isEmpty()) {
            throw new InputException("machines.faults: live runs do not crash your machine: remove them");
        }
        boolean swarm = orchestrator.equals("swarm");
        List<LiveWorkload> workloads =
                spec.workloads().stream().map(LiveWorkloads::of).toList();
        requireFew(spec);
        return new LivePlacement(spec, swarm, workloads, script(spec), notes(spec));
    }

    /** Adds notes on what both the model and the live run ignore in the files of a scenario. */
    public LivePlacement ignoring(Scenario scenario) {
        List<String> all = new ArrayList<>(IgnoredInFiles.warnings(List.of(scenario)));
        all.addAll(notes);
        return new LivePlacement(spec, swarm, workloads, script, all);
    }

    private static void requireFew(DeploymentSpec spec) {
        int replicas = spec.workloads().stream()
                .mapToInt(each -> each.kind() == WorkloadSpec.Kind.GLOBAL ? 1 : each.replicas())
                .sum();
        if (replicas > MOST_REPLICAS) {
            throw new InputException("a live run must have at most " + MOST_REPLICAS + " replicas, not " + replicas
                    + "; choose fewer with --set nodes.containers.NAME.replicas=N");
        }
    }

    private static ServiceScript script(DeploymentSpec spec) {
        if (!spec.upgrades().isEmpty()) {
            throw new InputException(
                    "nodes.changes: the only machine of a live run cannot be upgraded: remove upgrade");
        }
        Map<String, WorkloadSpec> current = new LinkedHashMap<>();
        spec.workloads().forEach(each -> current.put(each.name(), each));
        RandomStream random = new RandomStream(1);
        List<LiveChange.Planned> planned = new ArrayList<>();
        for (PlannedChange each : spec.changes()) {
            long at = each.at().sample(random);
            if (at < spec.measure().durationNanos()) {
                planned.add(new LiveChange.Planned(at, change(each.change(), current)));
            }
        }
        planned.sort(Comparator.comparingLong(LiveChange.Planned::atNanos));
        return new ServiceScript(planned, spec.measure().durationNanos(), isCalm(spec));
    }

    private static LiveChange change(Change change, Map<String, WorkloadSpec> current) {
        return switch (change) {
            case Change.Update update -> update(current.get(update.workload()).revised(update.containers()), current);
            case Change.Redeploy redeploy -> {
                WorkloadSpec to = redeploy.to();
                if (to.replicas() != current.get(to.name()).replicas()) {
                    throw new InputException("nodes.changes: in a live run, the update of " + to.name()
                            + " must keep its number of replicas; use scale to change it");
                }
                yield update(to, current);
            }
            case Change.Rollback rollback -> new LiveChange.Rollback(rollback.workload());
            case Change.Scale scale -> {
                current.computeIfPresent(scale.workload(), (name, running) -> running.scaled(scale.replicas()));
                yield new LiveChange.Scale(scale.workload(), scale.replicas());
            }
            case Change.Drain drain ->
                throw new InputException(
                        "nodes.changes: the only machine of a live run cannot be drained: remove drain");
            case Change.Activate activate ->
                throw new InputException(
                        "nodes.changes: the only machine of a live run is always active: remove activate");
        };
    }

    private static LiveChange update(WorkloadSpec to, Map<String, WorkloadSpec> current) {
        current.put(to.name(), to);
        return new LiveChange.Update(LiveWorkloads.of(to));
    }

    /** True if nothing happens by itself after the start, so that there is no reason to wait. */
    private static boolean isCalm(DeploymentSpec spec) {
        return spec.workloads().stream()
                .flatMap(each -> each.containers().stream())
                .allMatch(each -> isCalm(each.behaviour()));
    }

    private static boolean isCalm(Behaviour behaviour) {
        return behaviour.exits().isEmpty() && behaviour.sickens().isEmpty() && behaviour.leakBytesPerSecond() == 0;
    }

    private static List<String> notes(DeploymentSpec spec) {
        List<String> notes = new ArrayList<>();
        notes.add(
                "No images are pulled: a placeholder image of Drydock replaces every service and behaves as the scenario"
                        + " defines.");
        if (spec.machines().machines().size() > 1) {
            notes.add("Everything runs on the single machine of this engine, also in the model.");
        }
        spec.workloads().forEach(each -> LiveWorkloads.ignoredSettings(each).ifPresent(text -> notes.add(text + ".")));
        boolean startPeriod = spec.workloads().stream()
                .flatMap(each -> each.containers().getFirst().health().stream())
                .anyMatch(check -> check.startPeriodNanos() > 0 && check.startIntervalNanos() != check.intervalNanos());
        if (startPeriod) {
            notes.add("Health checks in the start period use the normal interval, also in the model: engines before"
                    + " version 25 have no other.");
        }
        return notes;
    }
}
