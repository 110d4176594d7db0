package dev.drydock.scenario.limit;

import dev.drydock.balance.health.HealthOptions;
import dev.drydock.balance.policy.HaproxyRandom;
import dev.drydock.engine.balance.Priorities;
import dev.drydock.sim.service.spec.BalancerSpec;

/** When a service follows the rules of a real proxy. */
final class ProxyConditions {
    private ProxyConditions() {}

    private static String proxy(Situation at) {
        return at.service() == null ? "" : at.service().proxy().orElse("");
    }

    static boolean nginx(Situation at) {
        return proxy(at).equals("nginx") || at.balancesBy("nginx-least-conn");
    }

    static boolean haproxy(Situation at) {
        return proxy(at).equals("haproxy")
                || at.balancesBy("haproxy-leastconn")
                || at.balancesBy("haproxy-random")
                || (at.service() != null
                        && proxy(at).isEmpty()
                        && at.service().balancer().slots().limits());
    }

    /** Returns true if it uses what HAProxy 2.6 lacks. */
    static boolean recentHaproxy(Situation at) {
        BalancerSpec balancer = at.service().balancer();
        return !balancer.slots().keepsAffinity()
                || (balancer.policy().options() instanceof HaproxyRandom.Options random
                        && random.ties() == HaproxyRandom.TieBreak.RATE);
    }

    static boolean envoy(Situation at) {
        return proxy(at).matches("envoy|istio")
                || at.balancesBy("envoy-least-request")
                || at.balancesBy("zone-aware")
                || (proxy(at).isEmpty() && hasHealthRules(at));
    }

    private static boolean hasHealthRules(Situation at) {
        return at.service() != null
                && ((at.service().balancer().health().orElse(null) instanceof HealthOptions health
                                && (health.active().isPresent()
                                        || health.outliers().isPresent()
                                        || health.slowStart().isPresent()))
                        || at.service().servers().priorities().levels().stream()
                                .anyMatch(level -> level != 0 && level != Priorities.BACKUP));
    }
}
