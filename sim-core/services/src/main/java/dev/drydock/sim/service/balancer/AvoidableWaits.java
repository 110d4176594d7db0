package dev.drydock.sim.service.balancer;

import dev.drydock.engine.balance.Roster;
import dev.drydock.engine.server.Condition;
import dev.drydock.protocol.balance.Servers;
import dev.drydock.sim.service.cause.Facts;
import dev.drydock.sim.service.server.SimServer;
import dev.drydock.sim.service.server.SimServers;
import java.util.Optional;
import java.util.stream.IntStream;

/** Estimates from a sample how often attempts are sent to wait for one server while another has a free core. */
final class AvoidableWaits {
    /** A prime, so that the sample does not follow the turns of a few servers. */
    private static final int EVERY = 31;

    private static final int MOST_LOOKS = 32;

    /** Fewer sampled waits say nothing. */
    private static final int ENOUGH = 5;

    private final SimServers servers;
    private int untilNext = EVERY;
    private long samples;

    /** A wait counts by the length of its queue, as the long ones make the slow requests. */
    private long all;

    private long avoidable;

    /** The waits during which each server was idle after a fault, but counted as unhealthy. */
    private final long[] keptOut = new long[MOST_LOOKS];

    private final long[] upSince = new long[MOST_LOOKS];

    AvoidableWaits(SimServers servers) {
        this.servers = servers;
    }

    /** Notes an attempt for a server, which is negative if it has none yet. */
    void sent(int server, Servers among, Roster roster) {
        if (--untilNext == 0) {
            untilNext = EVERY;
            if (server >= 0) {
                sample(servers.at(server), among, roster);
            }
        }
    }

    private void sample(SimServer chosen, Servers among, Roster roster) {
        int ahead = chosen.present() - chosen.spec().cores() + 1;
        if (ahead <= 0) {
            return;
        }
        samples++;
        all += ahead;
        for (int i = 0; among.count() < among.listed() && i < Math.min(MOST_LOOKS, servers.count()); i++) {
            SimServer other = servers.at(i);
            if (roster.keepsOut(i) && other.conditionSince() > 0 && isFree(other)) {
                keptOut[i] += ahead;
                upSince[i] = other.conditionSince();
            }
        }
        for (int look = 0; look < Math.min(MOST_LOOKS, among.count()); look++) {
            SimServer other = servers.at(among.at((chosen.number() + look) % among.count()));
            if (isFree(other)) {
                avoidable += ahead;
                return;
            }
        }
    }

    private static boolean isFree(SimServer server) {
        return serves(server.condition()) && server.present() < server.spec().cores();
    }

    Optional<Facts.KeptOut> keptOut() {
        return IntStream.range(0, MOST_LOOKS)
                .filter(server -> samples >= ENOUGH && 2 * keptOut[server] > all)
                .mapToObj(server -> new Facts.KeptOut(server, upSince[server]))
                .findFirst();
    }

    /** Returns true if a server would answer, and at more than half of its speed. */
    private static boolean serves(Condition server) {
        return server.speaks() && !server.drained() && server.errors() + server.loses() == 0 && server.speed() > 0.5;
    }

    /** Returns their share of all waits; 0 if there were too few. */
    double share() {
        return samples < ENOUGH ? 0 : (double) avoidable / all;
    }
}
