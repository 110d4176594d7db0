package dev.drydock.manifest.lint;

import dev.drydock.orchestrator.placement.BlastRadius;
import dev.drydock.orchestrator.swarm.scheduling.Constraint;
import dev.drydock.protocol.placement.MachineSpec;
import dev.drydock.sim.orchestration.WorkloadSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Finds groups of which a majority may run in a single zone. */
final class QuorumInOneZone implements LintRule {
    @Override
    public String name() {
        return "quorum-in-one-zone";
    }

    @Override
    public String source() {
        return "Kubernetes documentation, Running in multiple zones; etcd documentation, FAQ: a majority must be up";
    }

    @Override
    public String advice() {
        return "Spread the members of a group that needs a majority over three zones: then one zone can fail.";
    }

    @Override
    public Level level() {
        return Level.WARNING;
    }

    @Override
    public void check(Project project, Report report) {
        if (project.isForCompose()) {
            return;
        }
        TrialPlacement trial = project.placement();
        new QuorumGroups(project.workloads(), project.places())
                .all()
                .forEach(group -> check(group, trial, project, report));
    }

    private static void check(List<WorkloadSpec> group, TrialPlacement trial, Project project, Report report) {
        int members = QuorumGroups.members(group);
        WorkloadSpec first = group.getFirst();
        Map<String, Integer> zones = new TreeMap<>();
        for (WorkloadSpec each : group) {
            for (MachineSpec machine : trial.result(each).machines()) {
                zones.merge(machine.zone(), 1, Integer::sum);
            }
        }
        String path = project.isKubernetes() ? "pod/affinity" : "deploy/placement";
        String instead = project.isKubernetes()
                ? "topologySpreadConstraints: [ { maxSkew: 1, topologyKey: " + Domains.ZONE
                        + ", whenUnsatisfiable: DoNotSchedule, labelSelector: ... } ]"
                : "deploy.placement.preferences: [ { spread: node.labels.zone } ]";
        boolean known = !zones.isEmpty() && !zones.containsKey("");
        Optional<String> lost = zones.keySet().stream()
                .filter(zone -> known && BlastRadius.losesMajority(members, members, zones.get(zone)))
                .findFirst();
        if (lost.isPresent()) {
            report.add(
                    first,
                    path,
                    zones.get(lost.get()) + " of " + named(group, members) + " would be in zone '" + lost.get()
                            + "': if it fails, the group loses its majority",
                    members % 2 == 0 ? "an odd number of members, and " + instead : instead);
        } else if (known
                ? hasRoom(members, project) && group.stream().noneMatch(QuorumInOneZone::isSpread)
                : group.stream().noneMatch(QuorumInOneZone::isApart)) {
            report.add(
                    first,
                    path,
                    "nothing keeps " + named(group, members) + " apart: after a failure or a drain they can all be "
                            + (known ? "" : "on one machine or ")
                            + "in one zone, whose failure stops the group",
                    instead);
        }
    }

    private static String named(List<WorkloadSpec> group, int members) {
        return group.size() == 1
                ? "its " + members + " members"
                : "the " + members + " members "
                        + String.join(
                                ", ", group.stream().map(WorkloadSpec::name).toList());
    }

    /** True if some zone has enough machines for half of the members, which may land there by chance. */
    private static boolean hasRoom(int members, Project project) {
        Map<String, Integer> machines = new TreeMap<>();
        project.machines().forEach(machine -> machines.merge(machine.zone(), 1, Integer::sum));
        return machines.values().stream().anyMatch(count -> BlastRadius.losesMajority(members, members, count));
    }

    private static boolean isSpread(WorkloadSpec workload) {
        boolean constrained = ReplicaSpread.constraints(workload)
                .anyMatch(
                        each -> each.equal() && (each.key().contains("hostname") || Domains.isPlace(each.toString())));
        return constrained || ReplicaSpread.spreadKeys(workload).stream().anyMatch(Domains::isPlace);
    }

    /** True if the settings restrict its machines, or keep its replicas on separate ones. */
    private static boolean isApart(WorkloadSpec workload) {
        boolean placed = workload.kube().isEmpty()
                && workload.swarm()
                        .filter(terms -> terms.maxReplicasPerNode() > 0
                                || ReplicaSpread.constraints(workload).anyMatch(Constraint::equal))
                        .isPresent();
        return placed
                || !ReplicaSpread.spreadKeys(workload).isEmpty()
                || !ReplicaSpread.hostPorts(workload).isEmpty();
    }
}
