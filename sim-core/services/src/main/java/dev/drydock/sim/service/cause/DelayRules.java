package dev.drydock.sim.service.cause;

import dev.drydock.engine.server.Discipline;
import dev.drydock.protocol.balance.Policy;
import dev.drydock.record.cause.RequestKind;
import dev.drydock.record.cause.Term;
import dev.drydock.sim.service.server.CpuSupply;
import dev.drydock.sim.service.server.Slowdown;
import dev.drydock.sim.service.spec.BalancerSpec;
import dev.drydock.sim.service.spec.ConnectionSpec;
import dev.drydock.sim.service.spec.ServiceSpec;
import java.util.Optional;

/** Chooses the cause for a part of the requests' time, with its details and its key. */
final class DelayRules {
    private DelayRules() {}

    /** Returns the cause of a delay, at the service itself or at one that it calls. */
    static Term of(RequestBlame blame) {
        return switch (blame.what) {
            case Blamed.Called called -> of(called.blame());
            case Blamed.Slow slow -> slowdown(blame, slow.kind());
            case Blamed.InGroup in ->
                RequestKind.IN_GROUP.of(blame.owner.spec.name(), blame.owner.group.terms.apply(in.cause()));
            case Blamed.Time time -> delay(blame, time.use());
            default -> throw new IllegalArgumentException("a loss is no part of the time: " + blame.what);
        };
    }

    private static Term delay(RequestBlame blame, TimeUse delay) {
        ServiceSpec spec = blame.owner.spec;
        String service = spec.name();
        return switch (delay) {
            case WORK -> RequestKind.WORK.of(service);
            case SLOWEST_LEG ->
                RequestKind.SLOWEST_LEG.of(service, spec.fanOut().orElseThrow().needed());
            case QUEUE ->
                queue(spec)
                        .with(group(blame)
                                .map(RequestKind.HELD_BY::of)
                                .filter(any -> spec.calls().holdsCore())
                                .orElseGet(() -> CrowdingRules.of(blame.owner)));
            case NETWORK -> RequestKind.NETWORK.of(service);
            case ZONES -> RequestKind.ZONES.of(service);
            case CONNECTION -> {
                ConnectionSpec pool = spec.balancer().connections().orElseThrow();
                yield pool.poolSize() == Integer.MAX_VALUE || pool.streamsEach() == Integer.MAX_VALUE
                        ? RequestKind.CONNECTION.of(service).keyed("connections.connect")
                        : gated(blame, RequestKind.CONNECTION.of(service));
            }
            case MAXCONN -> maxconn(blame);
            case BROKER -> RequestKind.BROKER.of(service, Term.some(blame.owner.queues));
            case CALLER -> gated(blame, RequestKind.CALLER.of(service));
            case SENDER -> RequestKind.SENDER_HELD.of(service);
            case GROUP_SENDER -> RequestKind.GROUP_SENDER_HELD.of(service);
            case CUT_OFF -> RequestKind.CALLS_CUT_OFF.of(service);
            case BACKOFF -> RequestKind.BACKOFF.of(service);
            case GROUP_BACKOFF -> RequestKind.GROUP_BACKOFF.of(service);
            case HEDGE_DELAY -> RequestKind.HEDGE_DELAY.of(service);
            case FAILED_ATTEMPTS -> RequestKind.FAILED_ATTEMPTS.of(service).with(LossRules.ofAttempts(blame.owner));
        };
    }

    /** Returns the wait for the cores of a service, without its reason. */
    static Term queue(ServiceSpec spec) {
        boolean shares = spec.servers().discipline() == Discipline.PROCESSOR_SHARING;
        return (shares ? RequestKind.SHARING : RequestKind.QUEUE).of(spec.name());
    }

    /** Returns a wait at a limit, which is to blame only if what lies behind it has room. */
    private static Term gated(RequestBlame blame, Term wait) {
        return wait.with(overload(blame).map(RequestKind.BEHIND::of).orElse(Term.NOTHING));
    }

    /** Returns what holds the places of any limit in front of a service, if it cannot serve more: the service, or a callee. */
    static Optional<Term> overload(RequestBlame blame) {
        Facts facts = blame.owner.facts;
        if (!facts.calling() && facts.offered() >= 1 && facts.utilisation() >= Facts.SATURATED) {
            Term itself = RequestKind.OVERLOAD.of(blame.owner.spec.name(), facts.countKey());
            return Optional.of(Facts.ofCapacity(itself, facts.countKey()));
        }
        return slowCallee(blame);
    }

    /** Returns the calls to the group if that explains a blame, or else to a service down the chain that cannot serve more. */
    private static Optional<Term> slowCallee(RequestBlame blame) {
        return group(blame).map(RequestKind.CALLS_TO::of).or(() -> CrowdingRules.fullCallee(blame.owner));
    }

    /** Returns the group with its own cause, if that explains the losses of a blame, or else its waits. */
    private static Optional<Term> group(RequestBlame blame) {
        return GroupRules.holdingUp(blame.owner.groups, blame.losses, blame.waits);
    }

    /** A higher limit only moves the queue to the servers if it already keeps all their cores at work. */
    private static Term maxconn(RequestBlame blame) {
        ServiceSpec spec = blame.owner.spec;
        BalancerSpec balancer = spec.balancer();
        Facts facts = blame.owner.facts;
        int most = balancer.slots().maxconn().orElseThrow();
        boolean byKey = balancer.policy().weights() == Policy.Weights.CONFIGURED
                && balancer.slots().keepsAffinity();
        boolean fillsCores = balancer.latency().isEmpty()
                && spec.calls().calls().isEmpty()
                && spec.servers().servers().stream().allMatch(server -> server.cores() <= most);
        Term why = facts.utilisation() >= Facts.BUSY || (fillsCores && !byKey)
                ? CrowdingRules.busy(facts)
                : fillsCores ? RequestKind.BESIDE_IDLE.of("balancer.hashPreserveAffinity") : Term.NOTHING;
        return StandIns.maxconn(spec, most)
                .with(slowCallee(blame).map(RequestKind.BEHIND::of).orElse(why));
    }

    private static Term slowdown(RequestBlame blame, Slowdown.Kind kind) {
        String service = blame.owner.spec.name();
        Term servers = ServerRules.servers(blame);
        CpuSupply cpu = blame.owner.facts.cpu();
        return switch (kind) {
            case THROTTLED -> RequestKind.THROTTLED.of(service, cpu.throttled());
            case CORES_SHARED -> RequestKind.CORES_SHARED.of(service, cpu.coresShared());
            case FROZEN -> RequestKind.FROZEN.of(service, servers).with(ServerRules.stillUsed(blame));
            case PAUSES -> RequestKind.PAUSING.of(service, servers);
            case FAULT ->
                RequestKind.SLOWED
                        .of(service, servers)
                        .with(ServerRules.hitsAll(blame) ? Term.NOTHING.keyed("servers.faults") : Term.NOTHING);
            case WARMUP -> RequestKind.WARMING.of(service, servers);
            case VARYING -> RequestKind.UNSTEADY.of(service, servers);
            case SLOW_MACHINE -> RequestKind.SLOWER.of(service, servers).with(RequestKind.SLOW_MACHINES.of());
            case SLOWER -> RequestKind.SLOWER.of(service, servers);
        };
    }
}
