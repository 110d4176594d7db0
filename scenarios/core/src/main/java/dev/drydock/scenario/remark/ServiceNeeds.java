package dev.drydock.scenario.remark;

import dev.drydock.balance.health.EjectionOptions;
import dev.drydock.balance.health.FailurePercentage;
import dev.drydock.balance.health.HealthOptions;
import dev.drydock.balance.health.SuccessRate;
import dev.drydock.engine.server.Discipline;
import dev.drydock.protocol.balance.Policy.Hears;
import dev.drydock.protocol.balance.Policy.Weights;
import dev.drydock.scenario.library.GrpcOptions;
import dev.drydock.scenario.library.GrpcProvider;
import dev.drydock.scenario.text.Nearest;
import dev.drydock.sim.service.spec.Assignment;
import dev.drydock.sim.service.spec.MessageRoutes;
import dev.drydock.sim.service.spec.PolicySpec;
import dev.drydock.sim.service.spec.ServiceSpec;
import dev.drydock.sim.service.spec.ServicesSpec;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** What the keys of a service need. */
final class ServiceNeeds implements RemarkRule {
    private static final List<String> AVERAGES = List.of("latency", "response-time", "peak-ewma");

    private static final List<Need<Part>> NEEDS = List.of(
            Need.of(
                    "balancer.information",
                    part -> part.hears(Hears.REQUESTS)
                            || part.hears(Hears.WORK)
                            || !Providers.isBuiltIn(
                                    part.service().balancer().policy().provider()),
                    "the policy does not use the requests or the work that other balancers have at servers",
                    "choose a policy that does, such as jsq"),
            Need.of(
                    "balancer.probes",
                    part -> part.hears(Hears.PROBES),
                    "the policy sends no probes",
                    "choose a policy that does, such as prequal"),
            Need.of(
                    "balancer.idleReports",
                    part -> part.hears(Hears.IDLENESS),
                    "the policy does not use reports of idle servers",
                    "choose a policy that does, such as jiq"),
            Need.of(
                    "balancer.loadWindow",
                    part -> part.hears(Hears.LOAD) || part.hears(Hears.PROBES),
                    "the policy does not use the load that servers report",
                    "choose a policy that does, such as weighted-round-robin-by-load"),
            Need.of(
                    "balancer.assign balancer.idleReports",
                    part -> part.service().balancer().count() > 1,
                    "there is only one balancer",
                    "raise balancer.count"),
            Need.of(
                    "balancer.health.panic",
                    part -> part.health()
                            .filter(all ->
                                    all.active().isPresent() || all.outliers().isPresent())
                            .isPresent(),
                    "nothing finds servers unhealthy",
                    "add health.active or health.outliers"),
            Need.of(
                    "balancer.health.outliers.checkUnejects",
                    part -> part.health().flatMap(HealthOptions::active).isPresent(),
                    "there are no active checks",
                    "add health.active"),
            Need.of(
                    "traffic.keys",
                    part -> part.reachesAny(ServiceNeeds::usesKeys),
                    "no policy hashes keys",
                    "choose a policy that does, such as ring-hash"),
            Need.of(
                    "keys",
                    part -> part.reachesAny(ServiceNeeds::usesKeys),
                    "nothing hashes keys",
                    "use kafka with several partitions"),
            Need.of(
                    "traffic.priorities",
                    part -> part.reachesAny(each -> each.servers().discipline() == Discipline.PRIORITY
                            && each.broker().isEmpty()),
                    "no server serves requests by priority",
                    "set servers.discipline to priority"),
            Need.of(
                    "servers.admission.deadline",
                    part -> part.all().stream().anyMatch(each -> each.caller().isPresent()),
                    "requests have no deadline",
                    "set caller.deadline or caller.timeout"),
            Need.of(
                    "servers.zone",
                    part -> part.service().servers().containers().isEmpty(),
                    "containers are in the zones of their machines",
                    "use machines.zone instead"),
            Need.of(
                    "balancer.health.outliers.successRate",
                    // Envoy has this rule by default, whatever the number of servers.
                    part -> part.service().proxy().orElse("").equals("envoy")
                            || part.hasServers(
                                    outliers -> outliers.rules().successRate().map(SuccessRate::minimumServers)),
                    "there are fewer servers than its minimumServers",
                    "lower minimumServers"),
            Need.of(
                    "balancer.health.outliers.failurePercentage",
                    part -> part.hasServers(
                            outliers -> outliers.rules().failurePercentage().map(FailurePercentage::minimumServers)),
                    "there are fewer servers than its minimumServers",
                    "lower minimumServers"),
            Need.of(
                    "holdsCore",
                    part -> !part.service().calls().calls().isEmpty(),
                    "the service calls no other",
                    "add calls"),
            Need.of(
                    "callOrder",
                    part -> part.service().calls().calls().size() > 1,
                    "the service makes fewer than two calls",
                    "add calls"));

    /** A service among all those of its scenario. */
    private record Part(ServiceSpec service, List<ServiceSpec> all, MessageRoutes routes) {
        boolean hears(Hears signal) {
            PolicySpec<?> policy = service.balancer().policy();
            // A plug-in that declares nothing may still use it.
            return policy.hears().contains(signal)
                    || (policy.hears().isEmpty()
                            && !policy.provider().getClass().getName().startsWith("dev.drydock."));
        }

        Optional<HealthOptions> health() {
            return service.balancer()
                    .health()
                    .filter(HealthOptions.class::isInstance)
                    .map(HealthOptions.class::cast);
        }

        /** Containers may become more. */
        boolean hasServers(Function<EjectionOptions, Optional<Integer>> minimum) {
            return service.servers().containers().isPresent()
                    || health().flatMap(HealthOptions::outliers)
                                    .flatMap(minimum)
                                    .orElse(0)
                            <= service.servers().servers().size();
        }

        /** True if this service, or one that it calls directly or through others, satisfies the condition. */
        boolean reachesAny(Predicate<ServiceSpec> condition) {
            return routes.reachedFrom(service).stream().anyMatch(condition);
        }
    }

    @Override
    public void check(VariantView view) {
        List<ServiceSpec> all =
                view.trial().services().map(ServicesSpec::services).orElse(List.of());
        MessageRoutes routes = new MessageRoutes(all);
        Set<String> reached = new HashSet<>();
        all.stream()
                .filter(each -> each.traffic().isPresent())
                .flatMap(each -> routes.reachedFrom(each).stream())
                .forEach(each -> reached.add(each.name()));
        for (ServiceSpec service : all) {
            String key = service.key();
            if (!reached.contains(service.name())) {
                String own = service.queue().isPresent() ? "publish" : "traffic";
                view.remark(
                        key,
                        "it has no " + own + ", and no service with traffic calls it",
                        "add " + own + ", or a call to it");
            }
            NEEDS.forEach(need -> need.check(new Part(service, all, routes), key + ".", view));
            checkDecay(
                    view,
                    key + ".balancer.policy."
                            + service.balancer().policy().provider().name());
        }
    }

    /** Policies that take any metric have a decay for those that are moving averages. */
    private static void checkDecay(VariantView view, String policy) {
        boolean anyMetric = Stream.of(".least", ".power-of-d", ".two-choices").anyMatch(policy::endsWith);
        if (anyMetric
                && view.text(policy + ".metric").filter(AVERAGES::contains).isEmpty()) {
            view.remark(
                    policy + ".decay",
                    "the metric is no moving average",
                    "set metric to " + Nearest.oneOf(AVERAGES) + ", or remove the key");
        }
    }

    /** Policies do not declare whether they use keys, so one of a plug-in is assumed to. */
    private static boolean usesKeys(ServiceSpec service) {
        if (service.calls().calls().stream()
                .anyMatch(call -> call.toGroup() && call.keys().isEmpty())) {
            return true;
        } else if (service.broker().isPresent()) {
            return service.broker().get().hashesKeys() && service.broker().get().partitions() > 1;
        }
        PolicySpec<?> policy = service.balancer().policy();
        return service.balancer().assignment() == Assignment.BY_KEY
                || policy.weights() == Weights.CONFIGURED
                || (policy.provider() instanceof GrpcProvider grpc
                        ? grpc.usesKeys((GrpcOptions) policy.options())
                        : !Providers.isBuiltIn(policy.provider()));
    }
}
