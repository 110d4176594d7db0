package dev.drydock.manifest.lint;

import dev.drydock.orchestrator.kube.scheduling.NodeDemands;
import dev.drydock.protocol.text.CountText;
import dev.drydock.record.CommandLineText;
import dev.drydock.sim.orchestration.KubeTerms;
import dev.drydock.sim.orchestration.KubeTermsBuilder;
import dev.drydock.sim.orchestration.WorkloadSpec;
import dev.drydock.sim.orchestration.WorkloadSpecBuilder;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds replicas that stay pending on the available machines. */
final class DoesNotFit implements LintRule {
    /** An autoscaler's max is often a large number that means no limit. */
    private static final int MOST_TRIED = 5_000;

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
        TrialPlacement trial = new TrialPlacement(project.layout(), project);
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
        KubeTerms terms = workload.kube().orElseThrow();
        WorkloadSpec largest = WorkloadSpecBuilder.builder(workload)
                .replicas(Math.min(most, MOST_TRIED))
                .kube(Optional.of(KubeTermsBuilder.builder(terms)
                        .autoscaler(Optional.empty())
                        .build()))
                .build();
        // Pods that must run beside others cannot be tried alone.
        boolean alone = terms.affinity().requiredPods().isEmpty();
        List<WorkloadSpec> tried = Stream.concat(
                        project.workloads().stream().filter(each -> !alone && !each.equals(workload)),
                        Stream.of(largest))
                .toList();
        TrialPlacement.Result result = new TrialPlacement(project.layout(tried), project).result(workload);
        if (most > workload.replicas() && result.pending() > 0) {
            report.add(
                    workload,
                    "autoscaler/spec/maxReplicas",
                    "of the " + most + " replicas that its autoscaler can create, "
                            + (most - result.machines().size()) + " stay pending"
                            + (alone ? " even when nothing else runs: " : ": ") + result.explained(),
                    "maxReplicas: " + Math.max(1, result.machines().size()) + ", or more machines");
        }
    }
}
