package dev.drydock.manifest.rollout;

import dev.drydock.orchestrator.deployment.DeploymentSpec;
import dev.drydock.orchestrator.kube.scheduling.Labels;
import dev.drydock.protocol.placement.MachineSpec;
import dev.drydock.record.MachineReplicas;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.Verdict;
import dev.drydock.sim.orchestration.KubeTerms;
import dev.drydock.sim.orchestration.KubeTerms.Operator;
import dev.drydock.sim.orchestration.KubeTerms.Spread;
import dev.drydock.sim.orchestration.WorkloadSpec;
import dev.drydock.verdict.UpdateVerdict;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Says so if the update of a Deployment ends beyond a required {@code maxSkew}, because old pods counted for new ones. */
final class Skew {
    private Skew() {}

    /** Returns whole sentences; empty if no trial ended so. */
    static Optional<String> after(VariantRecord variant, DeploymentSpec deployment, String name) {
        WorkloadSpec workload = MissingReplicas.updated(deployment, name).orElse(null);
        if (workload == null
                || workload.kind() != WorkloadSpec.Kind.REPLICATED
                || workload.kube().isEmpty()
                || new UpdateVerdict(variant, List.of(name)).status() != Verdict.Status.HELD) {
            return Optional.empty();
        }
        KubeTerms terms = workload.kube().get();
        for (Spread spread : terms.spreads()) {
            if (terms.rollout().strategy() == KubeTerms.Strategy.RECREATE
                    || !spread.required()
                    || !countsAllItsPods(spread, deployment, name)) {
                continue;
            }
            int skew = 0;
            for (TrialRecord trial : variant.trials()) {
                skew = Math.max(skew, skew(trial, deployment, workload, spread));
            }
            if (skew > spread.maxSkew()) {
                return Optional.of("Under Kubernetes, " + name + " can end with a skew of " + skew + " over "
                        + spread.topologyKey() + " although maxSkew is " + spread.maxSkew()
                        + ", because old pods count while new ones are placed: the constraint has no"
                        + " matchLabelKeys: [pod-template-hash].");
            }
        }
        return Optional.empty();
    }

    /** Returns true if the constraint counts the pods of all revisions of the workload, and no others. */
    private static boolean countsAllItsPods(Spread spread, DeploymentSpec deployment, String name) {
        return !spread.selector().isEmpty()
                && spread.selector().stream()
                        .noneMatch(each -> each.operator() == Operator.OWN || each.operator() == Operator.NOT_OWN)
                && deployment.workloads().stream()
                        .allMatch(each -> Labels.match(spread.selector(), each.labels())
                                == each.name().equals(name));
    }

    /** Only domains that had replicas before or after are known to count, so the real skew can be larger. */
    private static int skew(TrialRecord trial, DeploymentSpec deployment, WorkloadSpec workload, Spread spread) {
        KubeTerms terms = workload.kube().orElseThrow();
        Map<String, Integer> domains = new TreeMap<>();
        for (MachineSpec machine : deployment.machines().machines()) {
            for (MachineReplicas each : trial.machines()) {
                if (each.workload().equals(workload.name()) && each.machine().equals(machine.name())) {
                    SortedMap<String, String> labels = Labels.of(machine);
                    String domain = labels.get(spread.topologyKey());
                    if (domain != null
                            && Labels.select(terms, labels)
                            && Labels.tolerateAll(terms.tolerations(), machine.taints())) {
                        domains.put(domain, domains.getOrDefault(domain, 0) + each.after());
                    }
                }
            }
        }
        int most = 0;
        int fewest = Integer.MAX_VALUE;
        for (int count : domains.values()) {
            most = Math.max(most, count);
            fewest = Math.min(fewest, count);
        }
        return Math.max(0, most - fewest);
    }
}
