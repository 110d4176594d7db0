package dev.drydock.sim.service.cause;

import dev.drydock.record.cause.CommonKind;
import dev.drydock.record.cause.Term;
import dev.drydock.sim.service.server.CpuSupply;
import java.util.List;
import java.util.Optional;

/**
 * What a trial has shown about a service, as far as it decides its causes.
 *
 * @param utilisation mean over its servers
 * @param busiest utilisation of the busiest server; 0 if that is not known
 * @param avoidable share of the waits for a server during which another was idle
 * @param keptOut the recovered server that counted as unhealthy during most of those waits
 * @param unconnected mean number of servers that could answer but had no connection; 0 without connections
 * @param unknown mean number of listed servers that a client had not looked up
 * @param abandoned the usable servers to which no balancer asked to connect again
 * @param reached number of servers that got a request
 * @param offered work of one attempt for each request, as a share of the declared capacity; not finite if that is not known
 * @param wasted share of the work that was spent on attempts that were given up
 * @param repeats whether there were retries or hedges
 * @param ejects whether balancers ejected servers
 * @param countKey the key that sets the number of its servers
 * @param reset the last reset of that number
 * @param calling whether its busy cores spent most of their time waiting for calls
 * @param handshakes whether opening connections gave it more work than the requests did
 * @param cpu null unless its servers run in containers
 */
public record Facts(
        double utilisation,
        double busiest,
        double avoidable,
        Optional<KeptOut> keptOut,
        double unconnected,
        double unknown,
        List<Integer> abandoned,
        int reached,
        double offered,
        double wasted,
        boolean repeats,
        boolean ejects,
        String countKey,
        Optional<Reset> reset,
        boolean calling,
        boolean handshakes,
        CpuSupply cpu) {
    /** A server, and the time at which its fault ended. */
    public record KeptOut(int server, long upSince) {}

    /** From this utilisation on, no policy avoids long queues. */
    public static final double BUSY = 0.8;

    /** From this utilisation on, a service has no time left for more requests. */
    public static final double SATURATED = 0.95;

    /** Marks a cause as one that an autoscaler could relieve, if one sets the number of servers. */
    static Term ofCapacity(Term cause, String countKey) {
        return countKey.equals("autoscale") ? CommonKind.AUTOSCALED.of(cause) : cause;
    }
}
