package dev.drydock.sim.service.balancer;

import dev.drydock.engine.balance.Roster;
import dev.drydock.engine.server.Condition;
import dev.drydock.engine.server.Trouble;
import dev.drydock.record.Cause;
import dev.drydock.record.course.ListStats.Mistake;
import dev.drydock.sim.registry.Directory;
import dev.drydock.sim.registry.DiscoverySpec.Expiry;
import dev.drydock.sim.service.cause.Circumstance;
import dev.drydock.sim.service.cause.Failure;
import dev.drydock.sim.service.cause.Replicas;
import dev.drydock.sim.service.cause.RequestBlame;
import dev.drydock.sim.service.cause.ServiceCauses;
import dev.drydock.sim.service.cause.TimeUse;
import dev.drydock.sim.service.server.Mishap;
import dev.drydock.sim.service.server.SimServer;
import dev.drydock.sim.service.server.Slowdown;
import dev.drydock.sim.service.spec.ConnectionSpec;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** Finds out why a server that does not work got an attempt, and why a balancer had no server at all. */
final class ServerDiagnosis {
    /** Number of servers that are examined to see whether any works. */
    private static final int SAMPLE = 32;

    /** Up to this number of servers, all are examined before it is said of a failed attempt that none worked. */
    private static final int MOST_EXAMINED = 256;

    private static final Condition FROZEN = Condition.of(List.of(new Trouble.Pause()));

    private final Balancers all;
    private final ServiceCauses causes;

    /** Null unless the servers are containers. */
    Replicas replicas;

    /** Null unless they are in a registry. */
    Directory directory;

    /** What the registry does about servers in each condition. Only looked up, never iterated. */
    private final Map<Condition, Optional<Expiry>> expiries = new HashMap<>();

    ServerDiagnosis(Balancers all) {
        this.all = all;
        this.causes = all.causes;
    }

    /** Returns the blame for a mishap that the present condition of a server has caused. */
    RequestBlame broken(Balancer balancer, int server, Mishap mishap) {
        return broken(balancer, server, mishap, true);
    }

    /** @param sent false if the attempt got no connection */
    private RequestBlame broken(Balancer balancer, int server, Mishap mishap, boolean sent) {
        Condition condition = all.servers.at(server).condition();
        if (all.endpoints != null && mishap != Mishap.DROPPED && mishap != Mishap.ANSWER_LOST) {
            boolean refuses = mishap == Mishap.DOWN && !condition.unreachable();
            if (refuses && balancer.roster().lists(server) && !balancer.roster().isOffered(server)) {
                return causes.of(Failure.OLD_ADDRESSES);
            }
            if (!refuses
                    && !(balancer.roster().isOffered(server) && balancer.judge().uses(server))) {
                return causes.of(Failure.OLD_CONNECTION);
            }
        }
        if (replicas != null) {
            return outage(balancer, server, mishap == Mishap.DROPPED);
        }
        Failure failure = switch (mishap) {
            case DROPPED -> Failure.DROPPED;
            case ERROR -> condition.errors() == 1 ? Failure.SINKHOLE : Failure.ERRORS;
            case HELD -> Failure.BLACK_HOLE;
            case ANSWER_LOST -> Failure.LEAK;
            default -> Failure.CRASHED;
        };
        RequestBlame blame = causes.of(failure).at(server, 1);
        Circumstance why = stillUsed(blame, balancer, server, condition);
        boolean connected = sent && condition.silent() && hasGrpcClients();
        return blame.under(why == Circumstance.UNWATCHED && connected ? Circumstance.STILL_CONNECTED : why);
    }

    private boolean hasGrpcClients() {
        return all.spec
                .balancer()
                .connections()
                .filter(ConnectionSpec::ofGrpcClient)
                .isPresent();
    }

    private RequestBlame outage(Balancer balancer, int server, boolean accepted) {
        Cause cause = replicas.outage(server, accepted);
        RequestBlame blame = causes.of(cause);
        return cause.key().isEmpty()
                ? blame.under(stillUsed(
                        blame, balancer, server, all.servers.at(server).condition()))
                : blame;
    }

    /** Returns the blame for time that a server has lost. */
    RequestBlame slow(Balancer balancer, int server, Slowdown.Kind kind, long nanos) {
        RequestBlame blame = causes.of(kind).at(server, (double) nanos);
        if (kind != Slowdown.Kind.FROZEN) {
            return blame;
        }
        Circumstance why = stillUsed(blame, balancer, server, FROZEN);
        return blame.under(why == Circumstance.UNWATCHED && hasGrpcClients() ? Circumstance.FROZEN_AND_CONNECTED : why);
    }

    /** Returns why a server in this condition gets attempts. Of checks and a registry, it names the quicker. */
    private Circumstance stillUsed(RequestBlame blame, Balancer balancer, int server, Condition condition) {
        Roster roster = balancer.judge();
        if (all.servers.count() == 1 && (replicas == null || directory == null)) {
            return Circumstance.ONLY_SERVER;
        }
        if (replicas == null && all.servers.count() <= MOST_EXAMINED && !anyWorks(MOST_EXAMINED)) {
            return Circumstance.ONLY_SERVER;
        }
        if (replicas == null && all.servers.count() <= MOST_EXAMINED && allFailLike(condition)) {
            return Circumstance.ALL_ALIKE;
        }
        if (roster.isInPanic()) {
            return Circumstance.PANIC;
        }
        Expiry expiry = directory == null
                ? null
                : replicas == null || condition.equals(FROZEN) ? expiry(condition) : replicas.expiry(server);
        boolean failsChecks =
                !condition.speaks() || condition.loses() == 1 || (condition.errors() == 1 && roster.checksDeeply());
        if (failsChecks && roster.checkNanos() > 0 && (expiry == null || roster.checkNanos() < expiry.longestNanos())) {
            causes.checksEvery(roster.checkNanos());
            return Circumstance.NOT_YET_CHECKED;
        }
        if (expiry != null) {
            blame.expires(expiry);
            return registration(all.servers.at(server), expiry);
        }
        return all.spec.balancer().health().isPresent() ? Circumstance.DEEMED_HEALTHY : Circumstance.UNWATCHED;
    }

    private Expiry expiry(Condition condition) {
        if (!expiries.containsKey(condition)) {
            expiries.put(
                    condition, all.spec.balancer().discovery().orElseThrow().expiry(condition));
        }
        return expiries.get(condition).orElse(null);
    }

    private Circumstance registration(SimServer server, Expiry expiry) {
        long now = all.simulation.now();
        long since = server.conditionSince();
        if (now - since <= expiry.longestNanos()) {
            return Circumstance.REGISTERED;
        }
        long elected = directory.electedAt();
        return expiry.renewed() && elected > since && now - elected <= expiry.longestNanos()
                ? Circumstance.RENEWED
                : Circumstance.OVERDUE;
    }

    /** Returns why a balancer has no server for an attempt. */
    RequestBlame none(Balancer balancer) {
        Roster roster = balancer.roster();
        int[] offered = roster.offered();
        if (offered.length == 0) {
            return replicas != null
                    ? noReplica()
                    : causes.of(directory != null && anyWorks(SAMPLE) ? unlisted() : Failure.ALL_DOWN);
        }
        for (int i = 0; i < Math.min(offered.length, SAMPLE); i++) {
            if (works(offered[i])) {
                RequestBlame blame = causes.of(unused(balancer, offered[i]));
                return balancer.judge().isInPanic() ? blame.under(Circumstance.PANIC) : blame;
            }
        }
        return replicas != null ? outage(balancer, offered[0], false) : causes.of(Failure.ALL_DOWN);
    }

    private RequestBlame noReplica() {
        Mistake mistake = directory == null ? null : all.lists.missing();
        if (mistake == null) {
            return causes.of(replicas.absence());
        }
        Cause waiting = mistake == Mistake.NEW_UNLISTED ? replicas.unlisted(all.simulation.now()) : null;
        return waiting == null ? causes.of(unlisted()) : causes.of(waiting);
    }

    /** A registry that has removed fewer servers than there are still lists some. */
    private Failure unlisted() {
        OptionalLong dropAfter = all.spec.balancer().discovery().orElseThrow().dropAfterNanos();
        return dropAfter.isPresent()
                        && all.simulation.now() >= dropAfter.getAsLong()
                        && directory.expired(all.spec.name()) < all.servers.count()
                ? Failure.LIST_DROPPED
                : Failure.UNLISTED;
    }

    /** Returns why a balancer does not use a server that works, and that discovery offers. */
    private Failure unused(Balancer balancer, int server) {
        Roster roster = balancer.roster();
        if (all.endpoints != null && !roster.lists(server)) {
            return Failure.OLD_ADDRESSES;
        }
        if (balancer.judge().isAllUnhealthy()) {
            return Failure.ALL_UNHEALTHY;
        }
        if (!(balancer instanceof ConnectedBalancer connected)) {
            return Failure.NO_CHOICE;
        }
        if (connected.backsOff(server)) {
            return Failure.BACKING_OFF;
        }
        boolean subsetIsOut = all.spec.balancer().policy().provider().takesSubset()
                && roster.count() > 0
                && roster.count() < roster.offered().length;
        return subsetIsOut ? Failure.NO_CHOICE : Failure.NOT_CONNECTED;
    }

    /** Returns why no connection to a server was opened. */
    RequestBlame unconnected(Balancer balancer, int server, long waited) {
        Condition condition = all.servers.at(server).condition();
        if (condition.down() || condition.refuses() || condition.stalled()) {
            return broken(balancer, server, condition.down() || condition.refuses() ? Mishap.DOWN : Mishap.HELD, false);
        }
        SimServer asked = all.servers.at(server);
        return asked.speaks()
                ? null
                : slow(balancer, server, condition.paused() ? Slowdown.Kind.FROZEN : Slowdown.Kind.PAUSES, waited);
    }

    /** Returns why an attempt waits for a connection to a server that works: a slow one keeps its connections busy. */
    RequestBlame connectionWait(Balancer balancer, int server, long waited) {
        SimServer awaited = server < 0 ? null : all.servers.at(server);
        if (awaited != null && 2 * awaited.rate() < all.servers.usualSpeed()) {
            return slow(balancer, server, awaited.slowdown().current(), waited);
        }
        if (all.held != null) {
            return causes.of(TimeUse.MAXCONN);
        }
        ConnectionSpec connections = all.spec.balancer().connections().orElseThrow();
        if (replicas == null || (long) connections.poolSize() * connections.streamsEach() >= Integer.MAX_VALUE) {
            return causes.of(TimeUse.CONNECTION);
        }
        return awaited == null ? allShortOfCpu(balancer) : shortOfCpuOr(TimeUse.CONNECTION, awaited);
    }

    /** A pool that leads to any server is held up by a lack of processor time only if all servers are. */
    private RequestBlame allShortOfCpu(Balancer balancer) {
        int[] offered = balancer.roster().offered();
        RequestBlame blame = causes.of(TimeUse.CONNECTION);
        for (int i = 0; i < Math.min(offered.length, SAMPLE); i++) {
            RequestBlame own = shortOfCpuOr(TimeUse.CONNECTION, all.servers.at(offered[i]));
            if (i > 0 && !own.equals(blame)) {
                return causes.of(TimeUse.CONNECTION);
            }
            blame = own;
        }
        return blame;
    }

    /** Returns the blame for a lack of processor time if that is what holds a server up, and otherwise that for a delay. */
    RequestBlame shortOfCpuOr(TimeUse delay, SimServer server) {
        Slowdown.Kind shortage =
                server.cpuLosses() == null ? null : server.cpuLosses().holdUp();
        return shortage == null ? causes.of(delay) : causes.of(shortage);
    }

    private boolean anyWorks(int examined) {
        for (int server = 0; server < Math.min(all.servers.count(), examined); server++) {
            if (works(server)) {
                return true;
            }
        }
        return false;
    }

    private boolean allFailLike(Condition condition) {
        for (int server = 0; server < all.servers.count(); server++) {
            Condition other = all.servers.at(server).condition();
            if (other.errors() != condition.errors() || other.loses() != condition.loses()) {
                return false;
            }
        }
        return condition.speaks() && condition.errors() + condition.loses() > 0;
    }

    private boolean works(int server) {
        Condition condition = all.servers.at(server).condition();
        return condition.speaks() && !condition.drained() && condition.errors() < 1 && condition.loses() < 1;
    }
}
