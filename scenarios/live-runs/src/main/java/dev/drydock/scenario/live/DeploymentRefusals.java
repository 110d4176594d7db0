package dev.drydock.scenario.live;

import dev.drydock.orchestrator.deployment.Binding;
import dev.drydock.orchestrator.deployment.ContainerBindings;
import dev.drydock.orchestrator.deployment.DeploymentSpec;
import dev.drydock.protocol.InputException;
import dev.drydock.sim.container.Behaviour;
import dev.drydock.sim.container.ContainerSpec;
import dev.drydock.sim.orchestration.KubeTerms;
import dev.drydock.sim.orchestration.WorkloadSpec;
import dev.drydock.trial.TrialSpec;
import java.util.List;

/** Refuses what cannot run live beside servers in containers. There is no real orchestrator, so the containers must stay as they begin. */
final class DeploymentRefusals {
    private DeploymentRefusals() {}

    /** @throws InputException if live runs do not support a part of the trial's deployment */
    static void check(TrialSpec trial) {
        DeploymentSpec deployment = trial.deployment().orElseThrow();
        List<Binding> bindings =
                trial.services().map(ContainerBindings::bindings).orElse(List.of());
        if (bindings.isEmpty()) {
            throw new InputException("live runs with containers need a service that runs in them: add"
                    + " servers.containers to one, or remove the containers");
        }
        refuseIf(trial.cluster().isPresent(), "a group of nodes or a registry", "nodes.group and balancer.discovery");
        refuseIf(!deployment.changes().isEmpty() || !deployment.upgrades().isEmpty(), "changes", "nodes.changes");
        refuseIf(!deployment.machines().faults().isEmpty(), "faults of machines", "machines.faults");
        refuseIf(
                bindings.stream().map(Binding::workload).distinct().count() < bindings.size(),
                "several services in one workload",
                "all but one of them");
        deployment.workloads().forEach(DeploymentRefusals::check);
        if (!deployment.measure().startsRunning()) {
            throw new InputException("live runs begin with all containers at work, but this scenario begins with"
                    + " their start: set measure.start to running");
        }
    }

    private static void check(WorkloadSpec workload) {
        String of = " of " + workload.name();
        refuseIf(workload.kube().flatMap(KubeTerms::autoscaler).isPresent(), "autoscalers", "the autoscaler" + of);
        for (ContainerSpec container : workload.containers()) {
            Behaviour behaviour = container.behaviour();
            refuseIf(behaviour.exits().isPresent(), "processes that exit", "exits" + of);
            refuseIf(behaviour.sickens().isPresent(), "processes that hang", "sickens" + of);
            refuseIf(behaviour.leakBytesPerSecond() > 0, "memory leaks", "the leak" + of);
        }
    }

    private static void refuseIf(boolean present, String what, String remove) {
        if (present) {
            throw new InputException(
                    "live runs do not support " + what + " together with servers in containers: remove " + remove
                            + ", or simulate the scenario with drydock run");
        }
    }
}
