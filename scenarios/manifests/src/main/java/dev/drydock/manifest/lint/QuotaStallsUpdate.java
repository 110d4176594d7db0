package dev.drydock.manifest.lint;

import dev.drydock.manifest.QuotaUse;
import dev.drydock.orchestrator.kube.deployment.Fenceposts;
import dev.drydock.protocol.text.CountText;
import dev.drydock.sim.orchestration.KubeTerms;
import dev.drydock.sim.orchestration.KubeTerms.Rollout;
import dev.drydock.sim.orchestration.WorkloadSpec;

/** Finds Deployments whose new ReplicaSet always wants more pods than a quota admits, so that its back-off only grows. */
final class QuotaStallsUpdate implements LintRule {
    @Override
    public String name() {
        return "quota-stalls-update";
    }

    @Override
    public String source() {
        return "kubernetes, pkg/controller/replicaset/replica_set.go: a round with a refused pod counts as failed";
    }

    @Override
    public String advice() {
        return "Leave room in the quota for maxSurge, because Kubernetes waits longer after each refused pod.";
    }

    @Override
    public Level level() {
        return Level.WARNING;
    }

    @Override
    public void check(Project project, Report report) {
        QuotaUse quotas = project.quotaUse();
        for (WorkloadSpec workload : project.workloads()) {
            project.kube(workload)
                    .map(KubeTerms::rollout)
                    .filter(rollout -> workload.kind() == WorkloadSpec.Kind.REPLICATED)
                    .ifPresent(rollout -> checkSurge(workload, rollout, quotas, report));
        }
    }

    private static void checkSurge(WorkloadSpec workload, Rollout rollout, QuotaUse quotas, Report report) {
        int replicas = workload.replicas();
        Fenceposts limits = Fenceposts.of(rollout, replicas);
        int unavailable = limits.unavailable();
        int surge = Math.min(limits.surge(), replicas - unavailable);
        if (surge <= 0 || quotas.refusal(workload, surge).isEmpty()) {
            return;
        }
        int room = 0;
        while (quotas.refusal(workload, room + 1).isEmpty()) {
            room++;
        }
        // An update that cannot even begin is found by UpdateCannotProceed.
        if (room + unavailable > 0) {
            report.add(
                    workload,
                    "spec/strategy/rollingUpdate/maxSurge",
                    "an update adds " + CountText.of(surge, "pod") + " (maxSurge), but the quota has room for "
                            + (room == 0 ? "none" : room)
                            + ": each refusal doubles the wait before the next try, so the update can stall for up to 1,000 s at a time",
                    (room == 0 ? "maxSurge: 0 and maxUnavailable: 1" : "maxSurge: 1 and maxUnavailable: 0")
                            + ", or a quota with room for " + CountText.of(surge - room, "more pod")
                            + " and for those that terminate");
        }
    }
}
