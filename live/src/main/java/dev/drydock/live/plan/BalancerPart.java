package dev.drydock.live.plan;

import dev.drydock.balance.caller.CallerOptions;
import dev.drydock.balance.health.HealthOptions;
import dev.drydock.engine.balance.Priorities;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * A balancer in front of a service's servers: an HTTP reverse proxy.
 *
 * @param service its name
 * @param number of the balancer, from 0
 * @param count number of balancers of the service
 * @param zone of this balancer, from 0
 * @param zones the zone of each balancer, by number; empty if not known
 * @param address where it listens
 * @param policy the name of its policy in scenarios
 * @param options of the policy, as JSON of its provider's options record; null for the defaults
 * @param servers to choose from, by number
 * @param caller time-outs, retries and hedges; if empty, each request is sent once and has no time-out
 * @param health how it detects unhealthy servers; if empty, all are considered healthy
 * @param board periodic load reports of servers; empty if its own counts of requests are exact. Servers are only asked
 *     if the policy reads the reports
 * @param probes cost of probes; only for policies that send them
 * @param limits for its network input
 * @param seed for its random numbers
 * @param registry that lists the servers; empty if the controller does
 * @param priorities the order in which it falls back on servers
 * @param startsRunning true if the servers that are listed when the run begins need no slow start
 */
public record BalancerPart(
        String service,
        int number,
        int count,
        int zone,
        List<Integer> zones,
        Address address,
        String policy,
        JsonNode options,
        List<ServerPlace> servers,
        Optional<CallerOptions> caller,
        Optional<HealthOptions> health,
        Optional<BoardPlan> board,
        ProbePlan probes,
        HttpLimits limits,
        long seed,
        Optional<RegistryLink> registry,
        Priorities priorities,
        boolean startsRunning)
        implements ProcessPart {
    private static final int MOST_SERVERS = 1_024;

    public BalancerPart {
        servers = List.copyOf(servers);
        priorities = priorities == null ? Priorities.NONE : priorities;
        zones = zones == null ? List.of() : List.copyOf(zones);
        if (count < 1 || number < 0 || number >= count || zone < 0) {
            throw new IllegalArgumentException("number must be from 0 to count - 1 and zone at least 0, not " + number
                    + " of " + count + " in zone " + zone);
        }
        if (servers.isEmpty() || servers.size() > MOST_SERVERS) {
            throw new IllegalArgumentException(
                    "a live balancer must have 1 to " + MOST_SERVERS + " servers, not " + servers.size());
        }
    }

    /**
     * One server from the perspective of a balancer.
     *
     * @param name input of hashing policies
     * @param weight above 0
     * @param zone from 0
     * @param speed of its cores; passed only to policies that assume known speeds
     * @param delay added on the way to the server, and again on the way back
     */
    public record ServerPlace(String name, Address address, double weight, int zone, double speed, Delays delay) {
        public ServerPlace {
            if (!(weight > 0 && weight < Double.POSITIVE_INFINITY) || zone < 0 || !(speed > 0)) {
                throw new IllegalArgumentException(
                        "a server's weight and speed must be above 0 and its zone at least 0, not " + weight + ", "
                                + speed + " and " + zone);
            }
        }
    }

    /**
     * Periodic reports by servers of their number of requests and remaining work.
     *
     * @param refreshNanos interval between two reports of a server
     * @param apart true if each server reports at its own times, instead of all at once
     * @param seed of those times; the same for all balancers of a service
     */
    public record BoardPlan(long refreshNanos, boolean apart, long seed) {
        /** Shortest possible interval. */
        public static final long LEAST_NANOS = 1_000_000;

        /** Takes the place of information that is always current. */
        public static final BoardPlan CURRENT = new BoardPlan(5_000_000, false, 0);

        public BoardPlan {
            if (refreshNanos < LEAST_NANOS) {
                throw new IllegalArgumentException(
                        "in a live run the refresh interval of information must be at least 1ms");
            }
        }
    }

    /**
     * The cost of probing a server.
     *
     * @param delay of a probe, and again of its answer; that of the server if empty
     * @param loss share of probes that are lost, 0 to 1
     * @param costNanos work caused by a probe, on a core of speed 1; the answer does not wait for it
     */
    public record ProbePlan(Optional<Delays> delay, double loss, long costNanos) {
        /** Probes without cost. */
        public static final ProbePlan FREE = new ProbePlan(Optional.empty(), 0, 0);

        public ProbePlan {
            if (!(loss >= 0 && loss <= 1) || costNanos < 0) {
                throw new IllegalArgumentException(
                        "the loss of probes must be from 0 to 1 and their cost not negative, not " + loss + " and "
                                + costNanos);
            }
        }
    }
}
