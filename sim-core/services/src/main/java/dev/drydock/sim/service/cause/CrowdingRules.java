package dev.drydock.sim.service.cause;

import dev.drydock.record.cause.RequestKind;
import dev.drydock.record.cause.Term;
import dev.drydock.sim.service.spec.BalancerSpec;
import dev.drydock.sim.service.spec.CallSpec;
import dev.drydock.sim.service.spec.ConnectionSpec;
import dev.drydock.sim.service.spec.ServerSpec;
import dev.drydock.sim.service.spec.ServiceSpec;
import dev.drydock.sim.service.spec.TrafficSpec;
import dev.drydock.sim.workload.ArrivalSpec;
import java.util.List;
import java.util.Optional;

/** Finds out why requests wait for the cores of a service. Each rule needs evidence from the trial; without any, no key is named. */
final class CrowdingRules {
    /** Subsets that reach at most this share of the servers leave enough of them unused to matter. */
    private static final double FEW_REACHED = 0.8;

    /** If this share of the waits is beside an idle server, a better choice of servers shortens them much. */
    private static final double OFTEN = 1.0 / 3;

    /** The load is uneven if the mean utilisation is below this share of the highest. */
    private static final double UNEVEN = 0.7;

    /** From this share of the highest utilisation on, the mean stands for all servers. */
    private static final double TYPICAL = 0.92;

    private CrowdingRules() {}

    /** Returns the reason, as a detail of the wait. */
    static Term of(ServiceCauses service) {
        ServiceSpec spec = service.spec;
        Facts facts = service.facts;
        boolean peaks = spec.traffic().map(TrafficSpec::arrivals).orElse(null) instanceof ArrivalSpec.Profile;
        if (!facts.abandoned().isEmpty()) {
            return RequestKind.ABANDONED.of(
                    Term.some(facts.abandoned().stream().map(ServerSpec::name).toList()));
        }
        // A reset is to blame if there were enough replicas on the whole, but too few were left for that load.
        Reset reset = facts.reset().orElse(null);
        if (reset != null && facts.utilisation() < Facts.BUSY && facts.utilisation() * reset.from() >= reset.to()) {
            return RequestKind.RESET.of(reset.from(), reset.to());
        }
        // Wasted attempts can keep a callee busy, but only requests can overload it.
        if (service.behind.filter(OverloadedCallee::beyondCapacity).isEmpty()
                && facts.wasted() >= 0.5
                && facts.offered() * (service.group != null && spec.calls().holdsCore() ? service.group.stretch() : 1)
                        < 1
                && (service.untold || (facts.repeats() && !peaks))) {
            boolean retries = service.blames.stream().anyMatch(blame -> blame.repetitions > 0);
            return (retries ? RequestKind.RETRIED : facts.repeats() ? RequestKind.HEDGED : RequestKind.UNTOLD).of();
        }
        if (facts.calling()) {
            return calls(service);
        } else if (facts.handshakes()) {
            return RequestKind.HANDSHAKES.of();
        }
        Term load = service.beyondCapacity
                ? RequestKind.TOO_SMALL.of(facts.countKey())
                : RequestKind.UNEXPLAINED.of(Term.share(facts.utilisation()));
        Term otherwise = facts.utilisation() >= Facts.BUSY ? busy(facts) : Facts.ofCapacity(load, facts.countKey());
        // Backups and servers that are down lower the mean, which would then suggest headroom.
        if (!service.beyondCapacity
                && spec.servers().containers().isEmpty()
                && facts.busiest() >= Facts.BUSY
                && facts.utilisation() < TYPICAL * facts.busiest()) {
            otherwise = RequestKind.BUSIEST.of(
                    Term.share(facts.busiest()), facts.utilisation() >= Facts.BUSY ? facts.countKey() : "");
        }
        return unknownServers(spec, facts)
                .or(() -> keptOut(spec, facts))
                .or(() -> idleServers(spec, facts, peaks))
                .orElse(otherwise);
    }

    /** Finds a recovered server that the others needed, if all together are enough. */
    private static Optional<Term> keptOut(ServiceSpec spec, Facts facts) {
        String key = facts.ejects() ? "health.outliers.baseEjectionTime" : "health.active.healthyThreshold";
        return facts.keptOut()
                .filter(any ->
                        facts.offered() < 1 && spec.servers().containers().isEmpty())
                .map(out -> RequestKind.KEPT_OUT.of(
                        Term.some(List.of(ServerSpec.name(out.server()))),
                        Term.time(out.upSince()),
                        StandIns.key(spec, key)));
    }

    /** Returns that a service has too few servers. */
    static Term busy(Facts facts) {
        Term busy = RequestKind.BUSY.of(Term.share(facts.utilisation()), facts.countKey());
        return Facts.ofCapacity(busy, facts.countKey());
    }

    /** Returns the calls to the service down the chain that cannot serve more, unless this one is busy with its own work. */
    static Optional<Term> fullCallee(ServiceCauses service) {
        return service.behind
                .filter(any -> service.facts.utilisation() < Facts.BUSY || service.facts.calling())
                .map(callee -> RequestKind.CALLS_TO.of(callee.term()));
    }

    private static Term calls(ServiceCauses service) {
        for (RequestBlame blame : service.blames) {
            if (blame.what instanceof Blamed.Called called) {
                ServiceCauses callee = called.blame().owner;
                Facts facts = callee.facts;
                Term why = facts != null && facts.cpu() != null && facts.offered() >= Facts.BUSY
                        ? facts.cpu().severeShortage().orElse(null)
                        : null;
                if (why != null) {
                    return RequestKind.CALLEE_LACKS_CPU.of(callee.spec.name(), why, why.key());
                }
            }
        }
        List<String> callees = service.spec.calls().calls().stream()
                .map(CallSpec::service)
                .distinct()
                .toList();
        return fullCallee(service)
                .map(RequestKind.BEHIND::of)
                .or(() -> service.ofGroup()
                        .filter(any -> callees.size() == 1)
                        .flatMap(GroupRules::longestWait)
                        .map(RequestKind.HELD_IN_GROUP::of))
                .orElse(
                        callees.size() == 1
                                ? RequestKind.HOLDING.of(Term.some(callees))
                                : RequestKind.HOLDING_ANY.of());
    }

    /** Finds servers that clients had not looked up, although they connect to all that they know. More servers would not help. */
    private static Optional<Term> unknownServers(ServiceSpec spec, Facts facts) {
        long servers = Math.round(Math.min(facts.unconnected(), facts.unknown()));
        return spec.balancer()
                .connections()
                .filter(each -> servers > 0
                        && each.modeWith(spec.balancer().policy()) == ConnectionSpec.Mode.CLIENT
                        && each.resolve() == ConnectionSpec.Resolve.ON_CLOSE
                        && !each.choosesPerConnection(spec.balancer().policy())
                        && !spec.balancer().policy().provider().takesSubset())
                .map(each -> each.maxAgeNanos().orElse(Long.MAX_VALUE) < each.resolveIntervalNanos()
                        ? "connections.resolveInterval"
                        : "connections.maxAge")
                .map(key -> RequestKind.NOT_LOOKED_UP.of(servers, key));
    }

    /** Finds why working servers were idle while requests waited. Servers that a fault keeps idle are no evidence, nor are backups. */
    private static Optional<Term> idleServers(ServiceSpec spec, Facts facts, boolean peaks) {
        if (!spec.servers().priorities().levels().isEmpty()) {
            return Optional.empty();
        }
        BalancerSpec balancer = spec.balancer();
        boolean fixed = spec.servers().containers().isEmpty();
        boolean pinned = balancer.connections()
                .filter(each -> each.choosesPerConnection(balancer.policy()))
                .isPresent();
        boolean subsets = balancer.policy().provider().takesSubset() && !pinned;
        int servers = spec.servers().servers().size();
        int unused = servers - facts.reached();
        if (unused > 0
                && Math.round(facts.unconnected()) >= unused
                && facts.offered() < 1
                && fixed
                && !pinned
                && !subsets
                && balancer.discovery().isEmpty()) {
            return Optional.of(RequestKind.UNUSED.of(unused, servers));
        } else if (facts.avoidable() < OFTEN) {
            return Optional.empty();
        }
        // A client that stays with one server does so because of its policy.
        boolean sticky = balancer.policy().provider().isSticky();
        String spread = pinned && !sticky ? "connections.mode" : "balancer.policy";
        boolean oneIsBusy = facts.busiest() >= Facts.BUSY;
        long unconnected = Math.round(facts.unconnected());
        if (pinned && !sticky && unconnected > 0 && balancer.count() >= facts.reached() + unconnected) {
            // There are enough connections to go round, but they are older than some servers.
            return Optional.of(RequestKind.UNCONNECTED.of(unconnected));
        } else if (oneIsBusy && subsets && fixed && facts.reached() <= FEW_REACHED * servers) {
            return Optional.of(RequestKind.SUBSETS.of(facts.reached(), servers));
        } else if (oneIsBusy && facts.utilisation() < UNEVEN * facts.busiest() && (fixed || pinned)) {
            return Optional.of(
                    RequestKind.UNEVEN.of(Term.share(facts.busiest()), Term.share(facts.utilisation()), spread));
        }
        return Optional.of(RequestKind.BESIDE_IDLE.of(spread))
                .filter(any -> facts.utilisation() < Facts.SATURATED && !peaks);
    }
}
