package dev.drydock.manifest.lint;

import dev.drydock.orchestrator.kube.KubeRoom;
import dev.drydock.orchestrator.kube.scheduling.NodeDemands;
import dev.drydock.orchestrator.placement.UpdateRoom.PendingReason;
import dev.drydock.protocol.text.CountText;
import dev.drydock.record.CommandLineText;
import dev.drydock.sim.orchestration.KubeTerms;
import dev.drydock.sim.orchestration.WorkloadSpec;

/** Finds replicas that stay pending on the available machines. */
final class DoesNotFit implements LintRule {

    @Override
    public String name() {
        return "does-not-fit";
    }

    @Override
    public String source() {
        return "swarmkit, manager/scheduler/filter.go; kubernetes, pkg/scheduler/framework/plugins: the filters that"
                + " reject machines";
    }

    @Override
    public String advice() {
        return "Request no more than the machines have, and allow enough of them.";
    }

    @Override
    public Level level() {
        return Level.ERROR;
    }

    @Override
    public void check(Project project, Report report) {
        if (project.machines().isEmpty() || project.isForCompose()) {
            return;
        }
        for (WorkloadSpec workload : project.workloads()) {
            TrialPlacement.Result result = project.placement().result(workload);
            if (result.pending() > 0) {
                pending(workload, result, project, report);
            }
            workload.kube()
                    .flatMap(KubeTerms::autoscaler)
                    .ifPresent(scaler -> atMost(workload, scaler.max(), project, report));
        }
    }

    private static void pending(WorkloadSpec workload, TrialPlacement.Result result, Project project, Report report) {
        PendingReason why =
                project.room().pending(workload).orElse(new PendingReason("drydock place says why", false, false));
        if (!result.machines().isEmpty() || !why.isAssumed()) {
            report.add(
                    workload,
                    project.isKubernetes() ? "spec/replicas" : "deploy/replicas",
                    result.pending() + " of " + CountText.of(result.machines().size() + result.pending(), "replica")
                            + " stay pending on "
                            + CountText.of(project.machines().size(), "machine") + ": " + why.text(),
                    remedy(workload, project, why));
        }
    }

    private static String remedy(WorkloadSpec workload, Project project, PendingReason why) {
        return workload.kube()
                .flatMap(terms -> NodeDemands.missing(terms, project.machines()))
                .map(label -> "label the machines with " + label + " (kubectl label nodes --all "
                        + CommandLineText.quoted(label.assigned()) + "), or remove it from the manifest")
                .orElse(
                        why.lacksRoom()
                                ? "fewer replicas, smaller requests, or more machines"
                                : "looser rules, or machines that meet them");
    }

    private static void atMost(WorkloadSpec workload, int most, Project project, Report report) {
        // Pods that must run beside others cannot be tried alone.
        boolean alone = workload.kube().orElseThrow().affinity().requiredPods().isEmpty();
        if (most > workload.replicas() && project.room() instanceof KubeRoom room) {
            room.capacity(workload.name(), most, alone)
                    .ifPresent(full -> report.add(
                            workload,
                            "autoscaler/spec/maxReplicas",
                            "of the " + most + " replicas that its autoscaler can create, " + (most - full.pods())
                                    + " stay pending" + (alone ? " even when nothing else runs (" : " (")
                                    + full.reason() + ")",
                            "maxReplicas: " + Math.max(1, full.pods()) + ", or more machines"));
        }
    }
}
