package dev.drydock.manifest.lint;

import dev.drydock.orchestrator.kube.scheduling.NodeDemands;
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
        TrialPlacement trial = TrialPlacement.of(project);
        for (WorkloadSpec workload : project.workloads()) {
            TrialPlacement.Result result = trial.result(workload);
            if (result.pending() > 0) {
                report.add(
                        workload,
                        project.isKubernetes() ? "spec/replicas" : "deploy/replicas",
                        result.pending() + " of "
                                + CountText.of(result.machines().size() + result.pending(), "replica")
                                + " stay pending on "
                                + CountText.of(project.machines().size(), "machine") + ": " + result.explained(),
                        remedy(workload, project, trial));
            }
            workload.kube()
                    .flatMap(KubeTerms::autoscaler)
                    .ifPresent(scaler -> atMost(workload, scaler.max(), project, report));
        }
    }

    private static String remedy(WorkloadSpec workload, Project project, TrialPlacement trial) {
        return workload.kube()
                .flatMap(terms -> NodeDemands.missing(terms, project.machines()))
                .map(label -> "label the machines with " + label + " (kubectl label nodes --all "
                        + CommandLineText.quoted(label.assigned()) + "), or remove it from the manifest")
                .orElse(
                        trial.lacksRoom(workload)
                                ? "fewer replicas, smaller requests, or more machines"
                                : "looser rules, or machines that meet them");
    }

    private static void atMost(WorkloadSpec workload, int most, Project project, Report report) {
        TrialPlacement.Result result = new TrialPlacement(project.machines()).place(workload, most);
        if (most > workload.replicas() && result.pending() > 0) {
            report.add(
                    workload,
                    "autoscaler/spec/maxReplicas",
                    "of the " + most + " replicas that its autoscaler can create, " + result.pending()
                            + " stay pending even when nothing else runs: " + result.explained(),
                    "maxReplicas: " + Math.max(1, result.machines().size()) + ", or more machines");
        }
    }
}
