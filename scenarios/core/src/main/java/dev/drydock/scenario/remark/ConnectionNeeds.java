package dev.drydock.scenario.remark;

import dev.drydock.balance.caller.CallerOptions;
import dev.drydock.balance.caller.RetryOptions;
import dev.drydock.balance.health.HealthOptions;
import dev.drydock.engine.balance.Priorities;
import dev.drydock.engine.server.Trouble;
import dev.drydock.protocol.balance.Policy;
import dev.drydock.scenario.form.Quantity;
import dev.drydock.sim.service.spec.BalancerSpec;
import dev.drydock.sim.service.spec.ConnectionSpec;
import dev.drydock.sim.service.spec.ConnectionSpec.Keepalive;
import dev.drydock.sim.service.spec.ServiceSpec;
import dev.drydock.sim.service.spec.ServicesSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** What the keys of a service's connections, priorities and backup servers need. */
final class ConnectionNeeds implements RemarkRule {
    private static final String NEVER_OUT =
            "leaves these servers idle: nothing takes the others out of use, even if they crash";
    private static final String DETECT = "add balancer.health or balancer.discovery";

    private static final List<Need<ServiceSpec>> NEEDS = List.of(
            Need.of(
                    "balancer.connections.jitter",
                    service -> has(
                            service, connections -> connections.maxAgeNanos().isPresent()),
                    "connections have no maximum age",
                    "add maxAge"),
            Need.of(
                    "balancer.connections.reuse",
                    service -> has(service, connections -> connections.poolSize() > 1),
                    "a pool has only one connection",
                    "raise size"),
            Need.of(
                    "balancer.connections.resolve balancer.connections.resolveInterval",
                    ConnectionNeeds::isClient,
                    "a proxy always has the current list of servers",
                    "set mode to client"),
            Need.of(
                    "balancer.connections.resolveInterval",
                    service -> has(service, connections -> connections.resolve() == ConnectionSpec.Resolve.ON_CLOSE),
                    "clients learn of every change at once",
                    "set resolve to on-close"),
            new Need<>(
                    "balancer.connections.keepalive",
                    service -> service.servers().containers().isPresent()
                            || !service.servers().faults().isEmpty(),
                    "has no effect in the simulation: no server ever falls silent, and, unlike real ones, none limits pings",
                    "add a fault such as a silent crash",
                    Remark.Kind.NO_EFFECT),
            Need.of(
                    "balancer.connections.maxBackoff balancer.connections.keepalive.permitWithoutStream",
                    service -> has(service, ConnectionSpec::ofGrpcClient),
                    "only a gRPC client has this setting",
                    "set protocol to grpc and mode to client"),
            Need.of(
                    "servers.keepAliveTimeout",
                    service -> service.balancer().connections().isPresent(),
                    "requests need no connections",
                    "add balancer.connections, such as { mode: http-proxy, protocol: http1 }"),
            Need.of(
                    "caller.retries.elsewhere",
                    service -> !choosesPerConnection(service),
                    "a retry goes wherever its connection leads",
                    "set balancer.connections.mode to http-proxy"),
            Need.of(
                    "servers.groups[].priority servers.overprovisioning",
                    service -> service.servers().priorities().distinct().stream()
                                    .filter(level -> level != Priorities.BACKUP)
                                    .count()
                            > 1,
                    "all servers that are not backups have the same priority",
                    "give groups of servers different priorities"),
            Need.of(
                    "balancer.queueTimeout balancer.hashPreserveAffinity",
                    service -> service.balancer().slots().limits(),
                    "the balancer has no limit on the requests at a server",
                    "add balancer.maxconn"),
            Need.of(
                    "balancer.hashPreserveAffinity",
                    service -> service.balancer().policy().weights() == Policy.Weights.CONFIGURED,
                    "the policy does not hash keys",
                    "choose a policy that does, such as ring-hash"),
            Need.of(
                    "servers.overprovisioning",
                    service -> judgesHealth(service) || isClient(service),
                    "all listed servers count as healthy",
                    "add balancer.health"),
            new Need<>("servers.groups[].priority", ConnectionNeeds::takesOut, NEVER_OUT, DETECT),
            new Need<>(
                    "servers.groups[].backup",
                    service -> takesOut(service) || retriesElsewhere(service),
                    NEVER_OUT,
                    DETECT));

    @Override
    public void check(VariantView view) {
        for (ServiceSpec service :
                view.trial().services().map(ServicesSpec::services).orElse(List.of())) {
            NEEDS.forEach(need -> need.check(service, "services." + service.name() + ".", view));
        }
    }

    /** Returns remarks about values that have an effect, but not the one that they seem to have. */
    static List<Remark> misleading(List<ServiceSpec> services) {
        List<Remark> all = new ArrayList<>();
        for (ServiceSpec service : services) {
            BalancerSpec balancer = service.balancer();
            ConnectionSpec connections = balancer.connections().orElse(null);
            if (connections == null) {
                continue;
            }
            String prefix = service.key() + ".balancer.connections.";
            long time = connections.keepalive().map(Keepalive::timeNanos).orElse(Long.MAX_VALUE);
            if (connections.ofGrpcClient() && time < Keepalive.GRPC_LEAST_NANOS) {
                all.add(new Remark(
                        prefix + "keepalive.time",
                        "is simulated as 10s, because a gRPC client raises " + Quantity.DURATION.print(time)
                                + " to that",
                        "write at least 10s"));
            }
            if (connections.ofGrpcClient() && connections.connectTimeoutNanos() < 1e9) {
                all.add(new Remark(
                        prefix + "connectTimeout",
                        "is simulated as 1s or more, because a gRPC client waits at least as long as its next pause",
                        "write at least 1s"));
            }
            if (connections.protocol() == ConnectionSpec.Protocol.HTTP1
                    && service.servers().keepAliveTimeoutNanos().isPresent()
                    && balancer.latency().isEmpty()
                    && balancer.betweenZones().isEmpty()) {
                all.add(new Remark(
                        service.key() + ".servers.keepAliveTimeout",
                        "loses no request here, unlike on a real network, because none is ever on its way",
                        "add balancer.latency"));
            }
        }
        return all;
    }

    private static boolean has(ServiceSpec service, Predicate<ConnectionSpec> condition) {
        return service.balancer().connections().filter(condition).isPresent();
    }

    private static boolean isClient(ServiceSpec service) {
        return has(
                service,
                connections -> connections.modeWith(service.balancer().policy()) == ConnectionSpec.Mode.CLIENT);
    }

    private static boolean choosesPerConnection(ServiceSpec service) {
        return has(
                service,
                connections ->
                        connections.choosesPerConnection(service.balancer().policy()));
    }

    private static boolean judgesHealth(ServiceSpec service) {
        return service.balancer()
                .health()
                .filter(rules -> !(rules instanceof HealthOptions options)
                        || options.active().isPresent()
                        || options.outliers().isPresent())
                .isPresent();
    }

    private static boolean takesOut(ServiceSpec service) {
        return judgesHealth(service)
                || isClient(service)
                || service.balancer().discovery().isPresent()
                || service.servers().faults().stream().anyMatch(fault -> fault.trouble() instanceof Trouble.Drain);
    }

    private static boolean retriesElsewhere(ServiceSpec service) {
        return !choosesPerConnection(service)
                && service.caller()
                        .flatMap(caller ->
                                caller instanceof CallerOptions options ? options.retries() : Optional.empty())
                        .filter(RetryOptions::elsewhere)
                        .isPresent();
    }
}
