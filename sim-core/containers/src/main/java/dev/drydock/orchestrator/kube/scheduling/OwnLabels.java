package dev.drydock.orchestrator.kube.scheduling;

import dev.drydock.sim.orchestration.KubeTerms;
import dev.drydock.sim.orchestration.KubeTerms.Affinity;
import dev.drydock.sim.orchestration.KubeTerms.Operator;
import dev.drydock.sim.orchestration.KubeTerms.PodTerm;
import dev.drydock.sim.orchestration.KubeTerms.Requirement;
import dev.drydock.sim.orchestration.KubeTerms.Spread;
import dev.drydock.sim.orchestration.KubeTermsBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;

/**
 * Replaces references to a pod's own labels and namespace in selectors by the pod's values, as the API server does when
 * a pod is created (pkg/registry/core/pod/strategy.go, applyMatchLabelKeysAndMismatchLabelKeys).
 */
final class OwnLabels {
    private final SortedMap<String, String> labels;

    OwnLabels(SortedMap<String, String> labels) {
        this.labels = labels;
    }

    KubeTerms in(KubeTerms terms) {
        Affinity affinity = terms.affinity();
        Affinity replaced = new Affinity(
                affinity.requiredNodes(),
                affinity.preferredNodes(),
                in(affinity.requiredPods()),
                in(affinity.preferredPods()),
                in(affinity.requiredApart()),
                in(affinity.preferredApart()));
        List<Spread> spreads = terms.spreads().stream().map(this::in).toList();
        return KubeTermsBuilder.builder(terms)
                .affinity(replaced)
                .spreads(spreads)
                .build();
    }

    List<PodTerm> in(List<PodTerm> terms) {
        return terms.stream()
                .map(term -> new PodTerm(inNamespace(selector(term.selector())), term.topologyKey(), term.weight()))
                .toList();
    }

    private Spread in(Spread spread) {
        List<Requirement> selector = selector(spread.selector());
        return new Spread(
                spread.maxSkew(),
                spread.topologyKey(),
                spread.required(),
                // An empty selector counts no pods.
                selector.isEmpty() ? selector : inNamespace(selector),
                spread.minDomains(),
                spread.honoursAffinity(),
                spread.honoursTaints());
    }

    /** A selector without a namespace selects pods of the pod's own namespace. */
    private List<Requirement> inNamespace(List<Requirement> selector) {
        String own = labels.get(PodTerm.NAMESPACE);
        if (own == null || selector.stream().anyMatch(each -> each.key().equals(PodTerm.NAMESPACE))) {
            return selector;
        }
        List<Requirement> more = new ArrayList<>(selector);
        more.add(new Requirement(PodTerm.NAMESPACE, Operator.IN, List.of(own)));
        return more;
    }

    private List<Requirement> selector(List<Requirement> selector) {
        List<Requirement> replaced = new ArrayList<>();
        for (Requirement each : selector) {
            boolean own = each.operator() == Operator.OWN;
            if (!own && each.operator() != Operator.NOT_OWN) {
                replaced.add(each);
            } else if (labels.containsKey(each.key())) {
                Operator operator = own ? Operator.IN : Operator.NOT_IN;
                replaced.add(new Requirement(each.key(), operator, List.of(labels.get(each.key()))));
            }
        }
        return replaced;
    }
}
