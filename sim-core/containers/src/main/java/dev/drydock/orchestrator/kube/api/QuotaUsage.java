package dev.drydock.orchestrator.kube.api;

import dev.drydock.sim.orchestration.KubeTerms;
import dev.drydock.sim.orchestration.Quota;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Adds up what pods count against quotas. A pod counts until it has finished or is gone, or until its grace period is
 * over, so that pods on a lost machine do not block their replacements (kubernetes/kubernetes,
 * pkg/quota/v1/evaluator/core/pods.go, QuotaV1Pod).
 */
final class QuotaUsage {
    /** Sums by namespace, and for quotas with scopes by namespace and name. */
    private final SortedMap<String, SortedMap<String, Long>> used = new TreeMap<>();

    private final Set<Long> counted = new TreeSet<>();

    /** Deleted pods by the end of their grace period. */
    private final SortedMap<Long, List<Pod>> ending = new TreeMap<>();

    void add(Pod pod) {
        if (!pod.isFinished() && counted.add(pod.uid())) {
            count(pod, 1);
            if (pod.isEnding()) {
                deleted(pod);
            }
        }
    }

    void deleted(Pod pod) {
        ending.computeIfAbsent(pod.deletedNanos + pod.template().terms().graceNanos(), at -> new ArrayList<>())
                .add(pod);
    }

    void release(Pod pod) {
        if (counted.remove(pod.uid())) {
            count(pod, -1);
        }
    }

    private void count(Pod pod, int sign) {
        KubeTerms terms = pod.template().terms();
        Set<String> accounts = new TreeSet<>(List.of(terms.namespace()));
        terms.quotas().forEach(quota -> accounts.add(account(terms, quota)));
        SortedMap<String, Long> usage = usage(pod.template());
        for (String account : accounts) {
            SortedMap<String, Long> sums = used.computeIfAbsent(account, key -> new TreeMap<>());
            usage.forEach((resource, amount) -> sums.merge(resource, sign * amount, Long::sum));
        }
    }

    private static String account(KubeTerms terms, Quota quota) {
        return quota.scoped() ? terms.namespace() + "/" + quota.name() : terms.namespace();
    }

    private static SortedMap<String, Long> usage(PodTemplate template) {
        return Quota.usage(template.containers(), template.init(), template.terms());
    }

    /** Returns why one of the quotas of these terms has no room for another pod; empty if all have. */
    Optional<String> refusal(KubeTerms terms, PodTemplate template, long nowNanos) {
        while (!ending.isEmpty() && ending.firstKey() < nowNanos) {
            ending.remove(ending.firstKey()).forEach(this::release);
        }
        SortedMap<String, Long> requested = usage(template);
        return terms.quotas().stream()
                .flatMap(quota ->
                        quota.refusal(used.getOrDefault(account(terms, quota), new TreeMap<>()), requested).stream())
                .findFirst();
    }
}
