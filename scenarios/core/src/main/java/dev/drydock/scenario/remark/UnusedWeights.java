package dev.drydock.scenario.remark;

import dev.drydock.balance.health.HealthOptions;
import dev.drydock.balance.policy.EnvoyLeastRequest;
import dev.drydock.protocol.balance.Policy.Weights;
import dev.drydock.sim.service.spec.PolicySpec;
import dev.drydock.sim.service.spec.ServerSpec;
import dev.drydock.sim.service.spec.ServiceSpec;
import java.util.List;
import java.util.stream.Collectors;

/** Finds weights of servers, and slow start, which lowers them, under policies that ignore weights; and options that the weights make idle. */
final class UnusedWeights implements RemarkRule {
    @Override
    public void check(VariantView view) {
        for (ServiceSpec service : view.scenario().services()) {
            List<PolicySpec<?>> policies = service.balancer().policies();
            if (!policies.isEmpty() && policies.stream().allMatch(policy -> policy.weights() != Weights.CURRENT)) {
                slowStart(view, service);
            }
            if (!policies.isEmpty() && policies.stream().allMatch(policy -> policy.weights() == Weights.IGNORED)) {
                weights(view, service);
            }
            if (!policies.isEmpty()
                    && service.balancer().policy().options() instanceof EnvoyLeastRequest.Options options) {
                leastRequest(view, service, options);
            }
        }
    }

    static boolean areUnequal(ServiceSpec service) {
        return service.servers().servers().stream()
                        .mapToDouble(ServerSpec::weight)
                        .distinct()
                        .count()
                > 1;
    }

    static boolean hasSlowStart(ServiceSpec service) {
        return service.balancer().health().orElse(null) instanceof HealthOptions health
                && health.slowStart().isPresent();
    }

    /** Envoy has one algorithm for equal weights and one for unequal weights, each with options of its own. */
    private static void leastRequest(VariantView view, ServiceSpec service, EnvoyLeastRequest.Options options) {
        String key = service.key() + ".balancer.policy.envoy-least-request.";
        if (areUnequal(service)) {
            for (String option : List.of("choiceCount", "selectionMethod")) {
                view.remark(new Remark(
                        key + option,
                        "has no effect while the servers in use have different weights, as in Envoy",
                        "use activeRequestBias, or make the weights equal",
                        Remark.Kind.NO_EFFECT));
            }
        } else if (!hasSlowStart(service)) {
            view.remark(
                    key + "activeRequestBias",
                    "all servers have the same weight, and Envoy then ignores it too",
                    "use choiceCount, or set weight in servers.groups");
        }
        if (options.selectionMethod() == EnvoyLeastRequest.SelectionMethod.FULL_SCAN) {
            view.remark(key + "choiceCount", "full-scan compares all servers", "remove the key");
        }
    }

    private static void slowStart(VariantView view, ServiceSpec service) {
        boolean hashes = service.balancer().policies().stream().anyMatch(p -> p.weights() == Weights.CONFIGURED);
        service.balancer()
                .health()
                .filter(HealthOptions.class::isInstance)
                .flatMap(health -> ((HealthOptions) health).slowStart())
                .ifPresent(slow -> view.remark(
                        "services." + service.name() + ".balancer.health.slowStart",
                        subject(service)
                                + (hashes
                                        ? " not lower the weight of a new server, so that keys move only once"
                                        : " not use the weights of servers"),
                        change(service)));
    }

    private static void weights(VariantView view, ServiceSpec service) {
        if (areUnequal(service)) {
            String key = "services." + service.name() + ".servers.";
            String why = subject(service) + " not use the weights of servers";
            view.remark(key + "weight", why, change(service));
            for (int i = 0; view.isSet(key + "groups[" + i + "]"); i++) {
                view.remark(key + "groups[" + i + "].weight", why, change(service));
            }
        }
    }

    private static String change(ServiceSpec service) {
        boolean turns = service.balancer().policy().provider().name().equals("round-robin");
        return "choose a policy that does, such as weighted-" + (turns ? "round-robin" : "random")
                + ", or remove the key";
    }

    private static String subject(ServiceSpec service) {
        List<PolicySpec<?>> policies = service.balancer().policies();
        String names = policies.stream().map(policy -> policy.provider().name()).collect(Collectors.joining(" and "));
        return policies.size() == 1 ? "the policy " + names + " does" : "the policies " + names + " do";
    }
}
