package dev.drydock.manifest.kube;

import dev.drydock.manifest.Concern;
import dev.drydock.protocol.placement.Taint;
import dev.drydock.sim.orchestration.KubeTerms.Affinity;
import dev.drydock.sim.orchestration.KubeTerms.NodeTerm;
import dev.drydock.sim.orchestration.KubeTerms.Operator;
import dev.drydock.sim.orchestration.KubeTerms.Requirement;
import dev.drydock.sim.orchestration.KubeTerms.Spread;
import dev.drydock.sim.orchestration.KubeTerms.Toleration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Reads which nodes a pod can run on, and which it prefers. */
final class SchedulingReader {
    private static final String REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution";
    private static final String PREFERRED = "preferredDuringSchedulingIgnoredDuringExecution";
    static final Map<String, Optional<Taint.Effect>> EFFECTS = new TreeMap<>(Map.of(
            "", Optional.empty(),
            "NoSchedule", Optional.of(Taint.Effect.NO_SCHEDULE),
            "PreferNoSchedule", Optional.of(Taint.Effect.PREFER_NO_SCHEDULE),
            "NoExecute", Optional.of(Taint.Effect.NO_EXECUTE)));

    private static final Map<String, Boolean> OPERATORS = new TreeMap<>(Map.of("Exists", true, "Equal", false));
    private static final Map<String, Boolean> UNSATISFIABLE =
            new TreeMap<>(Map.of("DoNotSchedule", true, "ScheduleAnyway", false));
    private static final Map<String, Boolean> POLICIES = new TreeMap<>(Map.of("Honor", true, "Ignore", false));

    private SchedulingReader() {}

    static Affinity affinity(Part part) {
        Part nodes = part.at("nodeAffinity");
        List<NodeTerm> required = new ArrayList<>();
        for (Part term : nodes.at(REQUIRED).at("nodeSelectorTerms").each()) {
            required.add(nodeTerm(term, 0));
        }
        List<NodeTerm> preferred = new ArrayList<>();
        for (Part each : nodes.at(PREFERRED).each()) {
            preferred.add(nodeTerm(each.at("preference"), weight(each)));
        }
        Part together = part.at("podAffinity");
        Part apart = part.at("podAntiAffinity");
        return new Affinity(
                required,
                preferred,
                PodTermReader.required(together.at(REQUIRED), true),
                PodTermReader.preferred(together.at(PREFERRED)),
                PodTermReader.required(apart.at(REQUIRED), false),
                PodTermReader.preferred(apart.at(PREFERRED)));
    }

    static NodeTerm nodeTerm(Part term, int weight) {
        List<Requirement> requirements = new ArrayList<>(Selector.expressions(term.at("matchExpressions")));
        requirements.addAll(Selector.expressions(term.at("matchFields")));
        return new NodeTerm(requirements, weight);
    }

    static int weight(Part part) {
        int weight = part.at("weight").whole(1, 1);
        if (weight > 100) {
            part.at("weight").error("a weight must be between 1 and 100, not " + weight);
        }
        return Math.min(weight, 100);
    }

    static List<Toleration> tolerations(Part part) {
        List<Toleration> tolerations = new ArrayList<>();
        for (Part each : part.each()) {
            String key = each.at("key").text("");
            boolean exists = each.at("operator").choice(OPERATORS, false);
            Part value = each.at("value");
            if (key.isEmpty() && !exists) {
                each.error("a toleration without a key must have the operator Exists");
            }
            if (exists && !value.text("").isEmpty()) {
                value.error("a toleration with the operator Exists must not have a value");
            }
            Part seconds = each.at("tolerationSeconds");
            Optional<Long> bearing = seconds.isPresent()
                    ? Optional.of((long) Math.max(0, seconds.whole().orElse(0)))
                    : Optional.empty();
            tolerations.add(new Toleration(
                    key, exists, value.text(""), each.at("effect").choice(EFFECTS, Optional.empty()), bearing));
        }
        return tolerations;
    }

    static List<Spread> spreads(Part part) {
        List<Spread> spreads = new ArrayList<>();
        for (Part each : part.each()) {
            int skew = each.at("maxSkew").whole(1, 1);
            String key = each.at("topologyKey").text("");
            boolean required = each.at("whenUnsatisfiable").choice(UNSATISFIABLE, true);
            int domains = each.at("minDomains").whole(0, 0);
            if (domains > 0 && !required) {
                each.at("minDomains").error("minDomains needs whenUnsatisfiable: DoNotSchedule");
            }
            spreads.add(new Spread(
                    skew,
                    key,
                    required,
                    counted(each),
                    domains,
                    each.at("nodeAffinityPolicy").choice(POLICIES, true),
                    each.at("nodeTaintsPolicy").choice(POLICIES, false)));
        }
        return spreads;
    }

    /**
     * The pods counted by a topology spread constraint. Without a selector it counts none, but still requires the label
     * of the nodes.
     */
    private static List<Requirement> counted(Part constraint) {
        Part selector = constraint.at("labelSelector");
        if (!selector.isPresent()) {
            constraint.warn("a topology spread constraint without a labelSelector counts no pods", Concern.PODS);
            return List.of(Selector.NOTHING);
        }
        List<Requirement> requirements = new ArrayList<>(Selector.of(selector).requirements());
        requirements.addAll(Selector.own(constraint.at("matchLabelKeys"), Operator.OWN));
        return requirements;
    }
}
