package dev.drydock.manifest.kube;

import dev.drydock.manifest.Concern;
import dev.drydock.manifest.Omission;
import dev.drydock.scenario.text.YamlValue;
import dev.drydock.sim.orchestration.WorkloadSpec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.BiConsumer;
import java.util.function.Function;

/** The LimitRanges, ResourceQuotas and levels of Pod Security in the files, which the API server applies to every pod of their namespace. */
final class NamespaceRules {
    /** By namespace and name. */
    private final Map<String, Map<String, LimitRange>> ranges = new HashMap<>();

    private final Map<String, Map<String, ResourceQuota>> quotas = new HashMap<>();
    private final Map<String, String> securityLevels = new HashMap<>();
    private final List<Manifest> checked = new ArrayList<>();

    /** Limits on claims, with their descriptions. */
    private final Map<Part, String> ofVolumes = new LinkedHashMap<>();

    /** Adds an object before any pod is read; it replaces an earlier one with the same name. */
    void add(Manifest manifest) {
        if (manifest.is("LimitRange")) {
            ranges.computeIfAbsent(manifest.namespace(), key -> new LinkedHashMap<>())
                    .put(manifest.name(), LimitRange.read(manifest, (part, what) -> {}));
        } else {
            quotas.computeIfAbsent(manifest.namespace(), key -> new LinkedHashMap<>())
                    .put(manifest.name(), ResourceQuota.read(manifest, (part, what) -> {}));
        }
    }

    /** Reads an object again, this time for its findings. */
    void check(Manifest manifest) {
        BiConsumer<Part, String> keep = (part, what) -> ofVolumes.put(part.emptied(), what);
        if (manifest.is("LimitRange")) {
            LimitRange.read(manifest, keep);
        } else {
            ResourceQuota.read(manifest, keep);
        }
        checked.add(manifest.emptied());
    }

    void enforce(String namespace, String securityLevel) {
        securityLevels.put(namespace, securityLevel);
    }

    /** Returns why the level of Pod Security of a namespace rejects a pod; empty if it does not. */
    Optional<String> insecurity(String namespace, YamlValue pod) {
        String level = securityLevels.getOrDefault(namespace, "");
        return PodSecurity.violation(level, pod)
                .map(clause -> "the namespace '" + namespace + "' enforces the Pod Security level " + level + ", which "
                        + clause);
    }

    List<LimitRange> ranges(String namespace) {
        return ranges.containsKey(namespace) ? List.copyOf(ranges.get(namespace).values()) : List.of();
    }

    /** Returns the quotas that a pod with these containers counts against. */
    List<ResourceQuota> quotas(String namespace, List<Needs> containers, String priorityClass) {
        return quotas.containsKey(namespace)
                ? quotas.get(namespace).values().stream()
                        .filter(each -> !each.quota().hard().isEmpty() && each.covers(containers, priorityClass))
                        .toList()
                : List.of();
    }

    /** Reports quotas without room for what the claims of their namespace count. */
    void reportRefusedClaims(Function<String, SortedMap<String, Long>> claimed) {
        for (Manifest each : checked) {
            ResourceQuota rule = quotas.getOrDefault(each.namespace(), Map.of()).get(each.name());
            if (rule != null && each.is("ResourceQuota")) {
                rule.quota()
                        .refusal(Map.of(), claimed.apply(each.namespace()))
                        .ifPresent(why -> each.root()
                                .ignored(
                                        "the API server refuses some PersistentVolumeClaims (" + why
                                                + "), but all are assumed to exist",
                                        ResourceQuota.omission(
                                                "that the claims exceed the ResourceQuota '" + each.name() + "'")));
            }
        }
    }

    /** Reports limits on claims, which only matter if the files have claims or can create them. */
    void reportLimitsOnClaims(boolean anyClaims) {
        String text = "this limit on PersistentVolumeClaims is not simulated";
        ofVolumes.forEach((part, what) -> {
            if (anyClaims) {
                part.ignored(text, ResourceQuota.omission(what));
            } else {
                part.harmless(text);
            }
        });
    }

    /**
     * Reports rules for a namespace without workloads if they may be meant for the workloads after all: an object without a
     * namespace gets that of {@code kubectl apply --namespace}.
     */
    void reportIdle(List<WorkloadSpec> workloads) {
        Set<String> used = new HashSet<>();
        workloads.forEach(workload -> workload.kube().ifPresent(terms -> used.add(terms.namespace())));
        for (Manifest each : checked) {
            boolean unclear = each.namespace().equals(Manifest.DEFAULT_NAMESPACE)
                    ? !used.isEmpty()
                    : used.contains(Manifest.DEFAULT_NAMESPACE);
            if (unclear && !used.contains(each.namespace())) {
                each.root()
                        .ignored(
                                "no workload is in its namespace '" + each.namespace() + "'",
                                new Omission(
                                        "the " + each.kind().name() + " '" + each.name() + "' of the namespace '"
                                                + each.namespace() + "'",
                                        "apply if kubectl deploys the workloads to the same namespace",
                                        Concern.PODS));
            }
        }
    }
}
