package dev.drydock.manifest.lint;

import dev.drydock.orchestrator.kube.deployment.Fenceposts;
import dev.drydock.sim.orchestration.KubeTerms.Rollout;
import dev.drydock.sim.orchestration.KubeTerms.Strategy;
import dev.drydock.sim.orchestration.SwarmTerms.Order;
import dev.drydock.sim.orchestration.WorkloadSpec;

/**
 * Finds updates that stop a single replica before the new one is ready, so that requests fail. Replicas with data or a
 * port of the machine are ignored, because two of them cannot run at the same time.
 */
final class SingleReplicaWithoutSurge implements LintRule {
    @Override
    public String name() {
        return "single-replica-without-surge";
    }

    @Override
    public String source() {
        return "Kubernetes documentation, Deployments, \"Max Surge\"; Docker's Compose Deploy Specification,"
                + " update_config.order";
    }

    @Override
    public String advice() {
        return "Start the new replica before the only old one stops, or run two.";
    }

    @Override
    public Level level() {
        return Level.ADVICE;
    }

    @Override
    public void check(WorkloadSpec workload, Project project, Report report) {
        if (workload.kind() != WorkloadSpec.Kind.REPLICATED
                || workload.replicas() != 1
                || !project.isRouted(workload)
                || keepsData(workload, project)
                || !ReplicaSpread.hostPorts(workload).isEmpty()) {
            return;
        }
        project.kube(workload).ifPresent(terms -> {
            Rollout rollout = terms.rollout();
            if (rollout.strategy() == Strategy.ROLLING_UPDATE
                    && Fenceposts.of(rollout, 1).surge() == 0) {
                report.add(
                        workload,
                        "spec/strategy/rollingUpdate/maxSurge",
                        "its only replica is stopped before the new one starts: requests fail during an update",
                        "maxSurge: 1 and maxUnavailable: 0");
            }
        });
        project.stack(workload).ifPresent(terms -> {
            if (terms.update().order() == Order.STOP_FIRST) {
                report.add(
                        workload,
                        "deploy/update_config/order",
                        "its only replica is stopped before the new one starts: requests fail during an update",
                        "deploy.update_config.order: start-first");
            }
        });
    }

    private static boolean keepsData(WorkloadSpec workload, Project project) {
        return project.isKubernetes()
                ? project.places()
                        .textOf(workload, "pod/volumes")
                        .filter(volumes -> volumes.contains("persistentVolumeClaim") || volumes.contains("hostPath"))
                        .isPresent()
                : project.isSet(workload, "volumes");
    }
}
