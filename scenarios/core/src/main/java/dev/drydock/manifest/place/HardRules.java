package dev.drydock.manifest.place;

import dev.drydock.orchestrator.deployment.DeploymentSpec;
import dev.drydock.orchestrator.kube.Derivation;
import dev.drydock.orchestrator.kube.scheduling.Labels;
import dev.drydock.orchestrator.swarm.SwarmPlacement;
import dev.drydock.protocol.placement.MachineSpec;
import dev.drydock.protocol.placement.Taint;
import dev.drydock.scenario.Deployed.Chosen;
import dev.drydock.scenario.WorkloadNames;
import dev.drydock.sim.orchestration.HostPorts;
import dev.drydock.sim.orchestration.KubeTerms;
import dev.drydock.sim.orchestration.KubeTerms.NodeTerm;
import dev.drydock.sim.orchestration.KubeTerms.PodTerm;
import dev.drydock.sim.orchestration.SwarmTerms;
import dev.drydock.sim.orchestration.WorkloadSpec;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Finds the rules of a deployment that forbid some placements, and that a policy or an orchestrator does not follow. */
final class HardRules {
    private static final String HOST = "kubernetes.io/hostname";

    private final DeploymentSpec deployment;
    private final boolean byResources;
    private final boolean byCompose;
    private final boolean bySwarm;
    private final boolean byKubernetes;
    private final Map<String, List<String>> ignored = new LinkedHashMap<>();

    private HardRules(Chosen chosen, DeploymentSpec deployment) {
        this.deployment = deployment;
        byResources = chosen.policy().isPresent();
        byCompose = chosen.name().equals("compose");
        bySwarm = chosen.name().equals("swarm");
        byKubernetes = chosen.name().equals("kubernetes");
    }

    /** Returns phrases such as {@code the required anti-affinity of web}; none if every rule is followed. */
    static List<String> ignoredBy(Chosen chosen, DeploymentSpec deployment) {
        return new HardRules(chosen, deployment).find();
    }

    private List<String> find() {
        for (WorkloadSpec workload : deployment.workloads()) {
            workload.kube().ifPresent(terms -> ofManifest(workload, terms));
            workload.swarm().ifPresent(terms -> ofStack(workload, terms));
            add(byResources && hasClashingPorts(workload), "the host ports", workload);
            add(
                    bySwarm && !SwarmPlacement.reserved(workload).requests().equals(workload.requests()),
                    "requests beyond the first container",
                    workload);
        }
        List<String> phrases = new ArrayList<>();
        ignored.forEach((rule, workloads) -> phrases.add(rule + " of " + WorkloadNames.of(workloads)));
        boolean tainted = machines().stream()
                .flatMap(machine -> machine.taints().stream())
                .anyMatch(taint -> taint.effect() != Taint.Effect.PREFER_NO_SCHEDULE);
        if (tainted && (byResources || byCompose || bySwarm)) {
            phrases.add("the taints of machines");
        }
        return phrases;
    }

    private void ofManifest(WorkloadSpec workload, KubeTerms terms) {
        boolean blind = byResources || byCompose;
        List<PodTerm> apart = terms.affinity().requiredApart();
        boolean limitedPerHost = bySwarm
                && apart.stream()
                        .allMatch(term -> term.topologyKey().equals(HOST) && selectsOnlyItself(workload, term));
        boolean hasOthers = hasSeveral(workload) || deployment.workloads().size() > 1;
        add(
                (blind || bySwarm) && !apart.isEmpty() && hasOthers && !limitedPerHost,
                "the required anti-affinity",
                workload);
        add((blind || bySwarm) && !terms.affinity().requiredPods().isEmpty(), "the required pod affinity", workload);
        add(
                (blind || bySwarm)
                        && hasSeveral(workload)
                        && terms.spreads().stream().anyMatch(KubeTerms.Spread::required),
                "the topology spread",
                workload);
        List<NodeTerm> nodes = terms.affinity().requiredNodes();

        add(
                Labels.selectsNodes(terms)
                        && (blind || (bySwarm && !SwarmPlacement.follows(nodes)))
                        && excludesAMachine(terms),
                nodes.isEmpty() ? "the nodeSelector" : "the required node affinity",
                workload);
    }

    private void ofStack(WorkloadSpec workload, SwarmTerms terms) {
        int translated = Derivation.terms(workload).affinity().requiredNodes().stream()
                .mapToInt(term -> term.requirements().size())
                .sum();
        int constraints = terms.constraints().size();
        add(
                byResources ? constraints > 0 : byKubernetes && translated < constraints,
                "the placement constraints",
                workload);
        int most = terms.maxReplicasPerNode();
        add(
                most > 0 && workload.replicas() > most && (byResources || (byKubernetes && most > 1)),
                "max_replicas_per_node",
                workload);
    }

    private boolean selectsOnlyItself(WorkloadSpec workload, PodTerm term) {
        return deployment.workloads().stream()
                .noneMatch(other -> !other.equals(workload) && Labels.select(term, workload, other));
    }

    private boolean excludesAMachine(KubeTerms terms) {
        return machines().stream().anyMatch(machine -> !Labels.select(terms, Labels.of(machine)));
    }

    private boolean hasClashingPorts(WorkloadSpec workload) {
        HostPorts ports = ports(workload);
        return !ports.isEmpty()
                && (hasSeveral(workload)
                        || deployment.workloads().stream()
                                .anyMatch(other -> !other.equals(workload)
                                        && ports.clashWith(ports(other)).isPresent()));
    }

    private static HostPorts ports(WorkloadSpec workload) {
        return Derivation.terms(workload).ports();
    }

    /** Every policy puts the replicas of a global workload on different machines. */
    private static boolean hasSeveral(WorkloadSpec workload) {
        return workload.kind() != WorkloadSpec.Kind.GLOBAL && workload.replicas() > 1;
    }

    private List<MachineSpec> machines() {
        return deployment.machines().machines();
    }

    private void add(boolean isIgnored, String rule, WorkloadSpec workload) {
        if (isIgnored) {
            ignored.computeIfAbsent(rule, any -> new ArrayList<>()).add(workload.name());
        }
    }
}
