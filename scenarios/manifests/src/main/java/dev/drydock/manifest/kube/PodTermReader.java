package dev.drydock.manifest.kube;

import dev.drydock.manifest.Concern;
import dev.drydock.manifest.Omission;
import dev.drydock.sim.orchestration.KubeTerms.Operator;
import dev.drydock.sim.orchestration.KubeTerms.PodTerm;
import dev.drydock.sim.orchestration.KubeTerms.Requirement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads pod affinity and anti-affinity. */
final class PodTermReader {
    private static final Omission OF_NAMESPACES =
            new Omission("the namespaces in the pod affinity", "change whether and where pods run", Concern.PODS);

    private PodTermReader() {}

    /**
     * Reads terms that must hold.
     *
     * @param near true for affinity, where a term that selects no pods never holds
     */
    static List<PodTerm> required(Part list, boolean near) {
        List<PodTerm> terms = new ArrayList<>();
        for (Part each : list.each()) {
            read(each, 0, near).ifPresent(terms::add);
        }
        return terms;
    }

    /** Reads terms with weights. */
    static List<PodTerm> preferred(Part list) {
        List<PodTerm> terms = new ArrayList<>();
        for (Part each : list.each()) {
            read(each.at("podAffinityTerm"), SchedulingReader.weight(each), false)
                    .ifPresent(terms::add);
        }
        return terms;
    }

    private static Optional<PodTerm> read(Part part, int weight, boolean near) {
        String key = part.at("topologyKey").text("");
        Part selector = part.at("labelSelector");
        if (!selector.isPresent()) {
            part.warn("a term without a labelSelector matches no pods", Concern.PODS);
            return near ? Optional.of(new PodTerm(List.of(Selector.NOTHING), key, weight)) : Optional.empty();
        }
        List<Requirement> requirements = new ArrayList<>(Selector.of(selector).requirements());
        requirements.addAll(Selector.own(part.at("matchLabelKeys"), Operator.OWN));
        requirements.addAll(Selector.own(part.at("mismatchLabelKeys"), Operator.NOT_OWN));
        requirements.addAll(namespaces(part));
        return Optional.of(new PodTerm(requirements, key, weight));
    }

    /** The namespaces of the other pods; by default that of the pod itself. Only the names of namespaces are known. */
    private static List<Requirement> namespaces(Part term) {
        List<String> names = term.at("namespaces").texts();
        Part selector = term.at("namespaceSelector");
        if (!selector.isPresent()) {
            return names.isEmpty() ? List.of() : List.of(new Requirement(PodTerm.NAMESPACE, Operator.IN, names));
        }
        if (!names.isEmpty()) {
            term.at("namespaces").ignored("not simulated together with a namespaceSelector", OF_NAMESPACES);
        }
        List<Requirement> chosen = new ArrayList<>();
        chosen.add(new Requirement(PodTerm.NAMESPACE, Operator.EXISTS, List.of()));
        for (Requirement each : Selector.of(selector).requirements()) {
            if (each.key().equals(PodTerm.NAMESPACE)) {
                chosen.add(each);
            } else {
                selector.ignored(
                        "the only known label of namespaces is " + PodTerm.NAMESPACE + ", not '" + each.key()
                                + "': all namespaces are assumed to match",
                        OF_NAMESPACES);
            }
        }
        return chosen;
    }
}
