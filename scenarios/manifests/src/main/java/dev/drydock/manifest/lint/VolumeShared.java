package dev.drydock.manifest.lint;

import dev.drydock.manifest.VolumeUse;
import dev.drydock.orchestrator.kube.KubeRoom;
import dev.drydock.protocol.placement.MachineSpec;
import dev.drydock.sim.orchestration.Claim;
import dev.drydock.sim.orchestration.KubeTerms;
import dev.drydock.sim.orchestration.WorkloadSpec;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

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
            List<Claim> exclusive = exclusive(workload, project);
            for (Claim claim : attached(workload, project).toList()) {
                boolean roams = exclusive.contains(claim);
                Optional<WorkloadSpec> other = use.others(workload, claim)
                        .filter(each -> (roams && exclusive(each, project).contains(claim))
                                || areApart(workload, each, project))
                        .findFirst();
                if ((roams && VolumeUse.hasSeveralPods(workload)) || other.isPresent()) {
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
        return attached(workload, project)
                .filter(claim -> claim.onePod()
                        || !staysOnOneMachine(workload, workload.kube().orElseThrow(), project))
                .toList();
    }

    private static Stream<Claim> attached(WorkloadSpec workload, Project project) {
        return project.kube(workload).stream()
                .filter(terms -> workload.replicas() > 0)
                .flatMap(terms -> terms.claims().stream())
                .filter(Claim::attaches);
    }

    private static boolean areApart(WorkloadSpec one, WorkloadSpec other, Project project) {
        return hosts(one, project).anyMatch(host -> !hosts(other, project).allMatch(host::equals));
    }

    /** Leaves out where pods landed only because their {@code nodeName} is not simulated. */
    private static Stream<String> hosts(WorkloadSpec workload, Project project) {
        Optional<String> named = project.places().textOf(workload, "pod/nodeName");
        return project.placement().result(workload).machines().stream()
                .map(MachineSpec::name)
                .filter(name -> named.orElse(name).equals(name));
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
