package dev.drydock.sim.orchestration;

import dev.drydock.protocol.placement.Resources;
import dev.drydock.sim.container.ContainerSpec;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A ResourceQuota: limits on what the pods of a namespace use together (kubernetes/kubernetes,
 * pkg/quota/v1/evaluator/core/pods.go).
 *
 * @param scoped true if it counts only the pods that have it among their terms, false for all pods of the namespace
 * @param hard limits by resource: {@code pods}, {@code persistentvolumeclaims},
 *     {@code requests.NAME} or {@code limits.NAME}; CPU in thousandths of a core, sizes in bytes
 * @param claimsPerPod what the claim templates of the workload that has this quota count for each pod
 * @param otherClaims what the claims of the namespace count that come from no template
 */
public record Quota(
        String name,
        boolean scoped,
        SortedMap<String, Long> hard,
        SortedMap<String, Long> claimsPerPod,
        SortedMap<String, Long> otherClaims) {
    public Quota {
        hard = Collections.unmodifiableSortedMap(new TreeMap<>(hard));
        claimsPerPod = Collections.unmodifiableSortedMap(new TreeMap<>(claimsPerPod));
        otherClaims = Collections.unmodifiableSortedMap(new TreeMap<>(otherClaims));
    }

    /** A quota for pods without claim templates. */
    public Quota(String name, boolean scoped, SortedMap<String, Long> hard) {
        this(name, scoped, hard, new TreeMap<>(), new TreeMap<>());
    }

    /** Returns what one pod counts against quotas, with the keys of {@link #hard}. */
    public static SortedMap<String, Long> usage(
            List<ContainerSpec> containers, List<ContainerSpec> init, KubeTerms terms) {
        SortedMap<String, Long> usage = new TreeMap<>();
        usage.put("pods", 1L);
        put(usage, "requests.", PodRequests.of(containers, init, terms, Resources.NONE));
        Resources limits = PodRequests.sum(atLimits(containers), atLimits(init), terms, Resources.NONE);
        put(
                usage,
                "limits.",
                PodResources.orElse(PodResources.of(containers, terms).limits(), limits));
        terms.quotas().forEach(quota -> usage.putAll(quota.claimsPerPod));
        return usage;
    }

    private static List<ContainerSpec> atLimits(List<ContainerSpec> containers) {
        return containers.stream().map(each -> each.requesting(each.limits())).toList();
    }

    private static void put(SortedMap<String, Long> usage, String prefix, Resources amounts) {
        usage.put(prefix + "cpu", amounts.cpuMillis());
        usage.put(prefix + "memory", amounts.memoryBytes());
        usage.put(prefix + "ephemeral-storage", amounts.diskBytes());
        amounts.others().forEach((resource, amount) -> usage.put(prefix + resource, amount));
    }

    /** Returns why a request does not fit beside what is used, as the API server says it; empty if it fits. */
    public Optional<String> refusal(Map<String, Long> usedByPods, Map<String, Long> requested) {
        Map<String, Long> used = otherClaims.isEmpty() ? usedByPods : new TreeMap<>(usedByPods);
        otherClaims.forEach((key, amount) -> used.merge(key, amount, Long::sum));
        List<String> exceeded = hard.keySet().stream()
                .filter(key ->
                        requested.getOrDefault(key, 0L) > Math.max(0, hard.get(key) - used.getOrDefault(key, 0L)))
                .toList();
        return exceeded.isEmpty()
                ? Optional.empty()
                : Optional.of("exceeded quota: " + name + ", requested: " + listed(exceeded, requested) + ", used: "
                        + listed(exceeded, used) + ", limited: " + listed(exceeded, hard));
    }

    private static String listed(List<String> keys, Map<String, Long> amounts) {
        return String.join(
                ",",
                keys.stream()
                        .map(key -> key + "=" + amount(key, amounts.getOrDefault(key, 0L)))
                        .toList());
    }

    /** Formats an amount of a resource as manifests do: {@code 500m}, {@code 2Gi}. */
    public static String amount(String resource, long amount) {
        if (resource.endsWith("cpu")) {
            return amount % 1000 == 0 ? Long.toString(amount / 1000) : amount + "m";
        }
        if (amount == 0 || amount % (1L << 20) != 0) {
            return Long.toString(amount);
        }
        return amount % (1L << 30) == 0 ? (amount >> 30) + "Gi" : (amount >> 20) + "Mi";
    }
}
