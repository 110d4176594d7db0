package dev.drydock.orchestrator.kube;

import dev.drydock.orchestrator.kube.api.KubernetesOptions;
import dev.drydock.sim.container.Cgroups;
import dev.drydock.sim.orchestration.DisruptionBudget;
import dev.drydock.sim.orchestration.Orchestrator;
import dev.drydock.sim.orchestration.OrchestratorFactory;
import dev.drydock.sim.orchestration.WorkloadSpec;
import dev.drydock.sim.orchestration.World;
import java.util.List;

/**
 * Creates Kubernetes: {@code kubernetes}.
 *
 * @param budgets those of the manifests
 */
public record KubernetesFactory(KubernetesOptions options, List<DisruptionBudget> budgets)
        implements OrchestratorFactory {
    public KubernetesFactory(KubernetesOptions options) {
        this(options, List.of());
    }

    /** Returns an orchestrator with the budgets of manifests; only Kubernetes changes. */
    public static OrchestratorFactory given(OrchestratorFactory factory, List<DisruptionBudget> budgets) {
        return factory instanceof KubernetesFactory kubernetes
                ? new KubernetesFactory(kubernetes.options(), budgets)
                : factory;
    }

    @Override
    public String name() {
        return "kubernetes";
    }

    @Override
    public Cgroups cgroups() {
        return Cgroups.KUBERNETES;
    }

    @Override
    public Orchestrator create(World world, List<WorkloadSpec> workloads) {
        return new Kubernetes(world, workloads, options, budgets, Arrival.inOrder(workloads, options));
    }
}
