package dev.drydock.scenario.remark;

import dev.drydock.balance.health.HealthOptions;
import dev.drydock.protocol.balance.Policy.Weights;
import dev.drydock.sim.service.spec.PolicySpec;
import dev.drydock.sim.service.spec.ServerSpec;
import dev.drydock.sim.service.spec.ServiceSpec;
import java.util.List;
import java.util.stream.Collectors;

/** Finds weights of servers, and slow start, which lowers them, under policies that ignore weights. */
final class UnusedWeights implements RemarkRule {
    private static final String CHANGE = "choose a policy that does, such as weighted-random, or remove the key";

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
                        CHANGE));
    }

    private static void weights(VariantView view, ServiceSpec service) {
        long weights = service.servers().servers().stream()
                .mapToDouble(ServerSpec::weight)
                .distinct()
                .count();
        if (weights > 1) {
            String key = "services." + service.name() + ".servers.";
            String why = subject(service) + " not use the weights of servers";
            view.remark(key + "weight", why, CHANGE);
            for (int i = 0; view.isSet(key + "groups[" + i + "]"); i++) {
                view.remark(key + "groups[" + i + "].weight", why, CHANGE);
            }
        }
    }

    private static String subject(ServiceSpec service) {
        List<PolicySpec<?>> policies = service.balancer().policies();
        String names = policies.stream().map(policy -> policy.provider().name()).collect(Collectors.joining(" and "));
        return policies.size() == 1 ? "the policy " + names + " does" : "the policies " + names + " do";
    }
}
