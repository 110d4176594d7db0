package dev.drydock.scenario.limit;

import dev.drydock.balance.health.HealthOptions;
import dev.drydock.engine.server.Trouble;
import dev.drydock.record.Measures;
import dev.drydock.scenario.TrialStart;
import dev.drydock.sim.random.Distribution;
import dev.drydock.sim.service.spec.BalancerSpec;
import dev.drydock.sim.service.spec.ConnectionSpec;
import java.util.Optional;
import java.util.stream.Stream;

/** When the model of connections could change an answer about a service. */
final class ConnectionConditions {
    private static final double MINUTE = 60e9;

    private ConnectionConditions() {}

    static Optional<ConnectionSpec> grpc(Situation at) {
        return connections(at).filter(each -> each.protocol() == ConnectionSpec.Protocol.GRPC);
    }

    private static Optional<ConnectionSpec> connections(Situation at) {
        return Optional.ofNullable(at.service())
                .flatMap(service -> service.balancer().connections());
    }

    /** A client of HTTP/1.1 closes the connection of a request that it gives up. */
    static boolean waitsForEver(Situation at) {
        return connections(at)
                .filter(each -> each.keepalive().isEmpty() && each.protocol() != ConnectionSpec.Protocol.HTTP1)
                .filter(each -> losesToSilence(at, each, 15 * MINUTE))
                .isPresent();
    }

    static boolean waitsForPing(Situation at) {
        return grpc(at).filter(each -> each.keepalive().isPresent()
                        && losesToSilence(
                                at, each, (double) each.keepalive().get().timeoutNanos()))
                .isPresent();
    }

    /** Returns true if requests are lost while a machine is silent for longer than this, and clients keep using it. */
    private static boolean losesToSilence(Situation at, ConnectionSpec connections, double nanos) {
        BalancerSpec balancer = at.service().balancer();
        boolean inContainers = at.service().servers().containers().isPresent();
        boolean followsList = connections.modeWith(balancer.policy()) == ConnectionSpec.Mode.HTTP_PROXY
                || (connections.modeWith(balancer.policy()) == ConnectionSpec.Mode.CLIENT
                        && connections.resolve() == ConnectionSpec.Resolve.ON_CHANGE);
        boolean leaves = (followsList && (inContainers || balancer.discovery().isPresent()))
                || (balancer.health().isPresent() && !connections.choosesPerConnection(balancer.policy()));
        Stream<Double> ofServers = at.service().servers().faults().stream()
                .filter(fault -> fault.trouble().equals(new Trouble.Crash(true)))
                .map(fault -> length(at, fault.at(), fault.lasting()));
        Stream<Double> ofMachines = at.trial().deployment().filter(any -> inContainers).stream()
                .flatMap(deployment -> deployment.machines().faults().stream())
                .map(fault -> length(at, fault.at(), fault.lasting()));
        // With keepalives, another way out may be the slower one.
        return (!leaves || connections.keepalive().isPresent())
                && at.own(Measures.LOST) + at.own(Measures.EXTRA_ATTEMPTS) > 0
                && at.asksOfService()
                && Stream.concat(ofServers, ofMachines).anyMatch(length -> length > nanos);
    }

    /** Returns the mean time for which a fault lasts within the load. */
    static double length(Situation at, Distribution from, Optional<Distribution> lasting) {
        double rest = at.scenario().durationNanos() - from.mean();
        return Math.min(rest, lasting.map(Distribution::mean).orElse(rest));
    }

    /** A proxy does notice a crash, by its connections. */
    static boolean ejectsUnseen(Situation at) {
        BalancerSpec balancer = at.service().balancer();
        return connections(at)
                        .filter(each -> each.modeWith(balancer.policy()) == ConnectionSpec.Mode.TCP_PROXY)
                        .isPresent()
                && balancer.health().orElse(null) instanceof HealthOptions health
                && health.outliers().isPresent()
                && at.own(Measures.EJECTIONS) > 0
                && at.asksOfService()
                && at.service().servers().faults().stream()
                        .anyMatch(fault -> !(fault.trouble() instanceof Trouble.Crash));
    }

    static boolean reconnects(Situation at) {
        return connections(at)
                        .filter(each -> each.choosesPerConnection(
                                at.service().balancer().policy()))
                        .isPresent()
                && !TrialStart.isRunning(at.scenario())
                && at.service()
                        .servers()
                        .containers()
                        .filter(in -> in.replicas() > 1)
                        .isPresent()
                && (at.asks(Measures.SOJOURN, Measures.WAIT, Measures.IMBALANCE, "connections.") || at.asksOfLosses());
    }

    static boolean idles(Situation at) {
        return grpc(at).filter(each -> each.idleTimeoutNanos().isEmpty()).isPresent()
                && at.scenario().durationNanos() > 30 * MINUTE
                && at.own(Measures.ARRIVALS) * 600 < at.service().balancer().count()
                && at.asksOfService();
    }
}
