package dev.drydock.sim.service.cause;

import dev.drydock.engine.server.Trouble;
import dev.drydock.protocol.balance.HealthFactory;
import dev.drydock.record.cause.RequestKind;
import dev.drydock.record.cause.Term;
import dev.drydock.sim.registry.DiscoverySpec;
import dev.drydock.sim.service.spec.ConnectionSpec;
import dev.drydock.sim.service.spec.ServerSpec;
import dev.drydock.sim.service.spec.ServiceSpec;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/** Chooses the servers that a cause names, and the reason why they were still used. */
final class ServerRules {
    /** One or two servers are named if they have this much of the weight. */
    private static final double NEARLY_ALL = 0.9;

    private ServerRules() {}

    /** Returns the servers of a blame. Replicas come and go, so they are neither named nor counted. */
    static Term servers(RequestBlame blame) {
        double[] weights = blame.owner.spec.servers().containers().isPresent() ? new double[0] : blame.servers;
        List<Integer> hit = IntStream.range(0, weights.length)
                .filter(server -> weights[server] > 0)
                .boxed()
                .sorted(Comparator.comparingDouble(server -> -weights[server]))
                .toList();
        double missing = NEARLY_ALL * Arrays.stream(weights).reduce(0, Double::sum);
        for (int named = 1; named <= Math.min(2, hit.size()); named++) {
            missing -= weights[hit.get(named - 1)];
            if (missing <= 0) {
                return Term.some(hit.subList(0, named).stream()
                        .sorted()
                        .map(ServerSpec::name)
                        .toList());
            }
        }
        return Term.some(hit.size());
    }

    /** Returns true if a blame is on every server of its service, so that no choice among them helps. */
    static boolean hitsAll(RequestBlame blame) {
        return hit(blame) == blame.owner.spec.servers().servers().size();
    }

    private static long hit(RequestBlame blame) {
        return Arrays.stream(blame.servers).filter(weight -> weight > 0).count();
    }

    /** Returns why servers that did not work still got requests. */
    static Term stillUsed(RequestBlame blame) {
        ServiceSpec spec = blame.owner.spec;
        Circumstance usual = blame.usual(Circumstance.ONLY_SERVER, Circumstance.OVERDUE);
        Circumstance why = usual == null ? Circumstance.UNWATCHED : usual;
        if (why == Circumstance.ONLY_SERVER
                && spec.servers().containers().isEmpty()
                && (spec.servers().servers().size() > 1
                        || spec.servers().faults().stream()
                                .anyMatch(fault ->
                                        fault.servers().namesAll() && !(fault.trouble() instanceof Trouble.Slow)))) {
            return RequestKind.NONE_LEFT.of();
        }
        if (blame.owner.facts.ejects() && (why == Circumstance.DEEMED_HEALTHY || blame.expiry != null)) {
            return notEjected(blame);
        }
        if (spec.balancer().policy().provider().mayEject()
                && (why == Circumstance.UNWATCHED
                        || why == Circumstance.FROZEN_AND_CONNECTED
                        || why == Circumstance.DEEMED_HEALTHY)) {
            return RequestKind.KEPT_BY_POLICY.of();
        }
        return switch (why) {
            case ONLY_SERVER -> RequestKind.ONLY_SERVER.of();
            case ALL_ALIKE -> Term.NOTHING.keyed("servers.faults");
            case STILL_CONNECTED -> (pings(spec) ? RequestKind.UNTIL_PING : RequestKind.NO_PINGS).of();
            case FROZEN_AND_CONNECTED -> (pings(spec) ? RequestKind.NO_PING_FAILED : RequestKind.NO_KEEPALIVE).of();
            case PANIC -> RequestKind.PANIC.of();
            case NOT_YET_CHECKED ->
                StandIns.checks(spec)
                        ? RequestKind.UNTIL_MARKED.of()
                        : StandIns.named(spec, RequestKind.UNTIL_CHECKED.of(Term.time(blame.owner.checkNanos)));
            case DEEMED_HEALTHY -> notEjected(blame);
            case REGISTERED -> RequestKind.LISTED.of(blame.expiry.rule());
            case RENEWED ->
                RequestKind.RENEWED
                        .of(registry(spec).system(), blame.expiry.rule().key())
                        .keyed(blame.expiry.rule().key());
            case OVERDUE -> RequestKind.OVERDUE.of(registry(spec).system());
            default -> RequestKind.UNWATCHED.of();
        };
    }

    static DiscoverySpec registry(ServiceSpec spec) {
        return spec.balancer().discovery().orElseThrow();
    }

    /** Returns true if the connections to a service have a keepalive. */
    static boolean pings(ServiceSpec spec) {
        return spec.balancer().connections().flatMap(ConnectionSpec::keepalive).isPresent();
    }

    /** Returns why the rules of health kept servers in use that active checks do not find. */
    private static Term notEjected(RequestBlame blame) {
        HealthFactory health = blame.owner.spec.balancer().health().orElseThrow();
        int servers = blame.owner.spec.servers().servers().size();
        int most = health.mostEjected(servers);
        int errors = health.errorsToEject().orElse(0);
        boolean ejects = blame.owner.facts.ejects();
        if (!ejects && health.errorsToEject().isEmpty()) {
            return (StandIns.checks(blame.owner.spec) ? RequestKind.NOT_COUNTED : RequestKind.NO_OUTLIERS).of();
        }
        if (most < hit(blame) && (ejects || most == 0)) {
            return RequestKind.FEW_EJECTED.of(most, servers);
        }
        Term when = (ejects ? RequestKind.BETWEEN_EJECTIONS : RequestKind.NEVER_EJECTED).of();
        return StandIns.named(
                blame.owner.spec, errors > 1 ? when.keyed("health.outliers.consecutiveErrors", errors) : when);
    }
}
