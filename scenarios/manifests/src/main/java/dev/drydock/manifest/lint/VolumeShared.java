package dev.drydock.manifest.lint;

import dev.drydock.manifest.VolumeUse;
import dev.drydock.orchestrator.kube.KubeRoom;
import dev.drydock.sim.orchestration.Claim;
import dev.drydock.sim.orchestration.KubeTerms;
import dev.drydock.sim.orchestration.WorkloadSpec;
import java.util.List;
import java.util.Optional;

/** Finds pods that need a volume at the same time, although it attaches to one machine or one pod. */
final class VolumeShared implements LintRule {
    @Override
    public String name() {
        return "volume-shared";
    }

    @Override
    public String source() {
        return "kubernetes, pkg/scheduler/framework/plugins/volumerestrictions; the access modes of"
                + " PersistentVolumeClaims";
    }

    @Override
    public String advice() {
        return "Give each replica its own volume, or use one that several machines can mount.";
    }

    @Override
    public Level level() {
        return Level.ERROR;
    }

    @Override
    public void check(Project project, Report report) {
        VolumeUse use = new VolumeUse(project.workloads());
        for (WorkloadSpec workload : project.workloads()) {
            for (Claim claim : exclusive(workload, project)) {
                Optional<WorkloadSpec> other = use.other(workload, claim)
                        .filter(each -> exclusive(each, project).contains(claim));
                if (VolumeUse.hasSeveralPods(workload) || other.isPresent()) {
                    report.add(
                            workload,
                            "pod/volumes",
                            other.map(each -> "it and " + each.name()).orElse("all of its pods") + " use "
                                    + claim.described()
                                    + (claim.onePod()
                                            ? ": only one pod starts"
                                            : ", which attaches to one machine: pods on other machines never start"),
                            "a StatefulSet with volumeClaimTemplates, or accessModes: [ReadWriteMany]");
                }
            }
        }
    }

    /** Returns the claims of a workload that a second pod may be unable to use. */
    static List<Claim> exclusive(WorkloadSpec workload, Project project) {
        return project.kube(workload)
                .filter(terms -> workload.replicas() > 0)
                .map(terms -> terms.claims().stream()
                        .filter(Claim::attaches)
                        .filter(claim -> claim.onePod() || !staysOnOneMachine(workload, terms, project))
                        .toList())
                .orElse(List.of());
    }

    private static boolean staysOnOneMachine(WorkloadSpec workload, KubeTerms terms, Project project) {
        if (project.isSet(workload, "pod/nodeName")) {
            return true;
        }
        if (!project.machines().isEmpty() && project.room() instanceof KubeRoom room) {
            return room.nodesFor(workload) <= 1;
        }
        // Without machines, only what holds in any cluster counts.
        String host = "kubernetes.io/hostname";
        List<KubeTerms.NodeTerm> nodes = terms.affinity().requiredNodes();
        return terms.nodeSelector().containsKey(host)
                || terms.affinity().requiredPods().stream()
                        .anyMatch(term -> term.topologyKey().equals(host))
                || (nodes.size() == 1
                        && nodes.getFirst().requirements().stream()
                                .anyMatch(each -> each.key().equals(host)
                                        && each.operator() == KubeTerms.Operator.IN
                                        && each.values().size() == 1));
    }
}
