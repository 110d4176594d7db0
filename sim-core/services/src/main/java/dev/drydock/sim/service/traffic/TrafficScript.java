package dev.drydock.sim.service.traffic;

import dev.drydock.sim.random.RandomStreams;
import dev.drydock.sim.service.spec.ServiceSpec;
import java.util.Arrays;

/**
 * Requests that will arrive at a service during a trial, drawn before it runs. These are exactly the draws of the
 * simulator for the same seed, so that another system can be compared under the same load (common random numbers). The
 * i-th request to arrive has the i-th demand. In a closed loop, each pause is taken from one sequence by the next
 * client that pauses; as the number of requests is unknown, the sequences repeat.
 *
 * @param clients number of clients of a closed loop; 0 in an open loop
 * @param arrivals arrival times of an open loop, in nanoseconds from the start, ascending; empty in a closed loop
 * @param thinks pauses before each request of a closed loop, in the order in which they start; empty otherwise
 * @param works work of each request's first attempt, in nanoseconds of a core of speed 1
 * @param keys hash of each request's key
 * @param priorities of the requests, 0 first
 * @param balancers number of the balancer that receives each request, from 0
 * @param seeds of the requests; empty if all attempts of a request have the same work
 * @param attemptWork work of further attempts
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record TrafficScript(
        int clients,
        long[] arrivals,
        long[] thinks,
        long[] works,
        long[] keys,
        int[] priorities,
        int[] balancers,
        long[] seeds,
        AttemptWork attemptWork) {
    /** Maximum length of a script. */
    public static final int MOST = 1 << 20;

    private static final double FASTEST_NANOS = 100_000;

    /**
     * Draws the requests of a trial.
     *
     * @param service which has traffic, and asks one server for each request
     * @param seed of the trial
     * @param until requests arrive before this time, in nanoseconds from the start
     * @throws IllegalArgumentException if the service is a different one, or more than {@link #MOST} requests would
     *     arrive; the message is for the user
     */
    public static TrafficScript draw(ServiceSpec service, long seed, long until) {
        if (service.traffic().isEmpty()) {
            throw new IllegalArgumentException("nothing arrives at " + service.name() + " from outside");
        }
        if (service.fanOut().isPresent()) {
            throw new IllegalArgumentException(
                    "a request to " + service.name() + " asks several servers: it cannot be drawn before the run");
        }
        RandomStreams streams = new RandomStreams(seed);
        RequestDraws demands = new RequestDraws(service, streams::stream);
        BalancerChoice spread = new BalancerChoice(service, streams::stream);
        int clients = demands.clients();
        long[] arrivals = clients > 0 ? new long[0] : demands.arrivals().until(until, MOST);
        int count = clients > 0 ? expected(demands, until) : arrivals.length;
        boolean draws = service.drawsAttempts();
        TrafficScript script = new TrafficScript(
                clients,
                arrivals,
                new long[demands.thinks() ? count : 0],
                new long[count],
                new long[count],
                new int[count],
                new int[count],
                new long[draws ? count : 0],
                new AttemptWork(service.work()));
        Arrays.setAll(script.thinks, i -> demands.think());
        RequestDraw demand = new RequestDraw();
        for (int i = 0; i < count; i++) {
            demands.next(demand, draws);
            if (draws) {
                script.seeds[i] = demand.seed;
            }
            script.works[i] = demand.work;
            script.keys[i] = demand.key;
            script.priorities[i] = demand.priority;
            script.balancers[i] = spread.next(demand.key);
        }
        return script;
    }

    private static int expected(RequestDraws demands, long until) {
        double each = demands.meanThink() + FASTEST_NANOS;
        return (int) Math.clamp(demands.clients() * (until / each + 1), 1, MOST);
    }

    /** Returns the number of demands. */
    public int size() {
        return works.length;
    }

    /**
     * Returns the work of one attempt of each request, in nanoseconds of a core of speed 1.
     *
     * @param attempt its number, from 0
     */
    public long[] works(int attempt) {
        long[] attempts = works.clone();
        if (attempt > 0) {
            Arrays.setAll(attempts, i -> i < seeds.length ? attemptWork.of(seeds[i], attempt) : works[i]);
        }
        return attempts;
    }
}
