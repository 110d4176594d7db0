package dev.drydock.orchestrator.kube.scheduling;

import dev.drydock.protocol.placement.MachineSpec;
import dev.drydock.sim.machine.NodeLabels;
import dev.drydock.sim.orchestration.KubeTerms;
import dev.drydock.sim.orchestration.KubeTerms.Affinity;
import dev.drydock.sim.orchestration.KubeTerms.NodeTerm;
import dev.drydock.sim.orchestration.KubeTerms.Operator;
import dev.drydock.sim.orchestration.KubeTerms.PodTerm;
import dev.drydock.sim.orchestration.KubeTerms.Requirement;
import dev.drydock.sim.orchestration.KubeTerms.Spread;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Node labels that pods require. */
public final class NodeDemands {
    private static final List<String> ZONES = List.of("a", "b", "c");
    private static final String REGION = "local";

    private NodeDemands() {}

    /**
     * A label that pods require and no machine has.
     *
     * @param value one that would match; empty if any would
     */
    public record Missing(String key, String value) {
        /** Returns {@code disktype=ssd}, or only the key. */
        @Override
        public String toString() {
            return value.isEmpty() ? key : key + "=" + value;
        }

        /** Returns the label in the syntax of {@code kubectl label}. */
        public String assigned() {
            return key + "=" + value;
        }

        /** Returns the label in the syntax of the machines' key {@code labels}: {@code { disktype: ssd }}. */
        public String inBraces() {
            boolean plain =
                    value.matches("[A-Za-z][A-Za-z0-9_.-]*") && !value.matches("(?i)true|false|null|yes|no|on|off|y|n");
            return "{ " + key + ": " + (plain ? value : "'" + value.replace("'", "''") + "'") + " }";
        }
    }

    /** Returns the first label whose absence excludes all machines; empty if no single label is the cause. */
    public static Optional<Missing> missing(KubeTerms terms, List<MachineSpec> machines) {
        List<SortedMap<String, String>> all = machines.stream().map(Labels::of).toList();
        for (var each : terms.nodeSelector().entrySet()) {
            Requirement asked = new Requirement(each.getKey(), Operator.IN, List.of(each.getValue()));
            if (isMissing(asked, all)) {
                return Optional.of(new Missing(each.getKey(), each.getValue()));
            }
        }
        List<NodeTerm> required = terms.affinity().requiredNodes();
        if (!required.isEmpty()
                && required.stream()
                        .allMatch(term -> term.requirements().stream().anyMatch(r -> isMissing(r, all)))) {
            return required.getFirst().requirements().stream()
                    .filter(each -> isMissing(each, all))
                    .filter(each -> each.operator() == Operator.IN || each.operator() == Operator.EXISTS)
                    .findFirst()
                    .map(each -> new Missing(
                            each.key(), each.values().stream().findFirst().orElse("")));
        }
        return Stream.concat(
                        terms.spreads().stream().filter(Spread::required).map(Spread::topologyKey),
                        terms.affinity().requiredPods().stream().map(PodTerm::topologyKey))
                .filter(key -> all.stream().noneMatch(labels -> labels.containsKey(key)))
                .findFirst()
                .map(key -> new Missing(key, ""));
    }

    private static boolean isMissing(Requirement requirement, List<SortedMap<String, String>> machines) {
        return machines.stream().noneMatch(labels -> Labels.match(List.of(requirement), labels));
    }

    /**
     * Adds zones to machines if pods ask for zones or regions, as real clusters have them. If no machine has a zone,
     * the zones named by the pods, or else a, b and c, are assigned in turn.
     *
     * @param all terms of everything that runs on the machines
     */
    public static List<MachineSpec> zoned(List<MachineSpec> machines, List<KubeTerms> all) {
        boolean zones = asks(all, NodeLabels::isZone)
                && machines.stream().allMatch(each -> each.zone().isEmpty());
        boolean regions = asks(all, NodeLabels::isRegion)
                && machines.stream().allMatch(each -> each.region().isEmpty());
        if (!zones && !regions) {
            return machines;
        }
        List<String> zoneNames = named(all, NodeLabels::isZone, ZONES);
        List<String> regionNames = named(all, NodeLabels::isRegion, List.of(REGION));
        List<MachineSpec> placed = new ArrayList<>();
        for (MachineSpec each : machines) {
            int number = placed.size();
            placed.add(each.in(
                    regions ? regionNames.get(number % regionNames.size()) : each.region(),
                    zones ? zoneNames.get(number % zoneNames.size()) : each.zone(),
                    each.rack()));
        }
        return placed;
    }

    /** True if a rule of some pod refers to such a label of nodes. */
    public static boolean asks(List<KubeTerms> all, Predicate<String> label) {
        return all.stream().flatMap(NodeDemands::keys).anyMatch(label);
    }

    private static Stream<String> keys(KubeTerms terms) {
        Affinity affinity = terms.affinity();
        Stream<String> pods = Stream.of(
                        affinity.requiredPods(),
                        affinity.preferredPods(),
                        affinity.requiredApart(),
                        affinity.preferredApart())
                .flatMap(List::stream)
                .map(PodTerm::topologyKey);
        return Stream.of(
                        terms.nodeSelector().keySet().stream(),
                        requirements(terms).map(Requirement::key),
                        terms.spreads().stream().map(Spread::topologyKey),
                        pods)
                .flatMap(keys -> keys);
    }

    private static Stream<Requirement> requirements(KubeTerms terms) {
        return Stream.concat(terms.affinity().requiredNodes().stream(), terms.affinity().preferredNodes().stream())
                .flatMap(term -> term.requirements().stream());
    }

    /** Returns the label values that pods ask for, sorted. */
    private static List<String> named(List<KubeTerms> all, Predicate<String> label, List<String> otherwise) {
        TreeSet<String> names = new TreeSet<>();
        for (KubeTerms terms : all) {
            terms.nodeSelector().forEach((key, value) -> {
                if (label.test(key)) {
                    names.add(value);
                }
            });
            requirements(terms)
                    .filter(each -> label.test(each.key()) && each.operator() == Operator.IN)
                    .forEach(each -> names.addAll(each.values()));
        }
        names.remove("");
        return names.isEmpty() ? otherwise : List.copyOf(names);
    }
}
