package dev.drydock.manifest.kube;

import dev.drydock.manifest.Concern;
import dev.drydock.manifest.Omission;
import dev.drydock.protocol.placement.MachineSpec;
import dev.drydock.protocol.placement.Taint;
import dev.drydock.sim.orchestration.KubeTerms;
import dev.drydock.sim.orchestration.KubeTerms.Affinity;
import dev.drydock.sim.orchestration.KubeTerms.NodeTerm;
import dev.drydock.sim.orchestration.KubeTerms.Operator;
import dev.drydock.sim.orchestration.KubeTerms.Requirement;
import dev.drydock.sim.orchestration.KubeTerms.Toleration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Keeps pods with a {@code nodeName} on that Node, except exported pods of controllers, which got it from the scheduler. */
final class NamedNodes {
    private final Map<String, Part> byWorkload = new HashMap<>();

    void add(Manifest manifest) {
        byWorkload.remove(manifest.key());
        if (manifest.is("Pod") && Owner.of(manifest).isPresent()) {
            return;
        }
        Part pod = manifest.is("Pod")
                ? manifest.spec()
                : manifest.spec().at("template").at("spec");
        Part name = pod.at("nodeName");
        if (!name.text("").isEmpty()) {
            byWorkload.put(manifest.key(), name);
        }
    }

    void bind(Workloads workloads, Map<String, MachineSpec> nodes) {
        workloads.change((running, terms) -> {
            Part name = byWorkload.get(running.manifest().key());
            if (name != null && nodes.containsKey(name.text(""))) {
                byWorkload.remove(running.manifest().key());
                KubeTerms was = running.workload().kube().orElseThrow();
                List<Toleration> tolerations = new ArrayList<>(was.tolerations());
                // Such pods bypass the scheduler, and the kubelet only checks NoExecute.
                for (Taint taint : nodes.get(name.text("")).taints()) {
                    tolerations.add(new Toleration(
                            taint.key(), true, "", Optional.of(Taint.Effect.NO_SCHEDULE), Optional.empty()));
                }
                if (!running.manifest().is("Pod")) {
                    name.ignored(
                            "new pods wait while their Node is drained, although real ones start on it",
                            new Omission(
                                    "the scheduler bypass by the 'nodeName'",
                                    "start pods on a drained machine",
                                    Concern.MACHINES));
                }
                terms.affinity(only(name.text(""), was.affinity()))
                        .tolerations(tolerations)
                        .spreads(List.of());
            }
        });
        byWorkload
                .values()
                .forEach(name -> name.ignored(
                        "'nodeName' is only simulated if that Node is in the files",
                        new Omission("'nodeName'", "change whether and where pods run", Concern.PODS)));
    }

    private static Affinity only(String node, Affinity was) {
        List<NodeTerm> terms = new ArrayList<>();
        for (NodeTerm term :
                was.requiredNodes().isEmpty() ? List.of(new NodeTerm(List.of(), 0)) : was.requiredNodes()) {
            List<Requirement> all = new ArrayList<>(term.requirements());
            all.add(new Requirement("metadata.name", Operator.IN, List.of(node)));
            terms.add(new NodeTerm(all, 0));
        }
        return new Affinity(
                terms, List.of(), List.of(), was.preferredPods(), was.requiredApart(), was.preferredApart());
    }
}
