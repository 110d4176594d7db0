package dev.drydock.scenario.remark;

import dev.drydock.protocol.balance.Policy.Weights;
import dev.drydock.protocol.text.ListText;
import dev.drydock.sim.service.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Finds comparisons that weights make misleading: only some of the policies use the weights, or a weighted policy is compared
 * with its plain form although there are no weights.
 */
final class ComparedWeights {
    /** The reference policies. They are not expected to use weights, so they get no warning. */
    private static final List<String> YARDSTICKS = List.of("random", "clairvoyant");

    private final SortedMap<String, Seen> services = new TreeMap<>();

    /** What the variants of one service had. */
    private static final class Seen {
        final Set<String> policies = new TreeSet<>();
        final Set<String> ignoring = new TreeSet<>();
        boolean used;
        boolean differ;
    }

    void check(VariantView view) {
        for (ServiceSpec service : view.scenario().services()) {
            Seen seen = services.computeIfAbsent(service.key(), key -> new Seen());
            boolean unequal = UnusedWeights.areUnequal(service);
            seen.differ |= unequal || UnusedWeights.hasSlowStart(service);
            service.balancer().policies().forEach(policy -> {
                String name = policy.provider().name();
                seen.policies.add(name);
                seen.used |= unequal && policy.weights() != Weights.IGNORED;
                if (unequal && policy.weights() == Weights.IGNORED && !YARDSTICKS.contains(name)) {
                    seen.ignoring.add(policy.toString().equals(name) ? name : name + " with these options");
                }
            });
        }
    }

    List<Remark> remarks() {
        List<Remark> remarks = new ArrayList<>();
        services.forEach((key, seen) -> {
            if (seen.used && !seen.ignoring.isEmpty()) {
                remarks.add(new Remark(
                        key + ".servers.groups",
                        "has weights that have no effect with " + ListText.of(List.copyOf(seen.ignoring), "or"),
                        seen.ignoring.contains("round-robin")
                                ? "the round robin of Envoy, nginx and HAProxy is weighted-round-robin"
                                : "keep that in mind when you compare"));
            }
            for (String plain : List.of("random", "round-robin")) {
                if (!seen.differ && seen.policies.containsAll(List.of(plain, "weighted-" + plain))) {
                    remarks.add(new Remark(
                            key + ".balancer.policy",
                            "has weighted-" + plain + ", which acts like " + plain + " because all weights are equal",
                            "set weight in servers.groups, as speed does not change it"));
                }
            }
        });
        return remarks;
    }
}
