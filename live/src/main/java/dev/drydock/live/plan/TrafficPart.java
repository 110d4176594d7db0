package dev.drydock.live.plan;

import java.util.List;

/**
 * A load generator that contains all clients of a balanced service.
 *
 * @param service its name
 * @param script its requests
 * @param untilNanos when the last request of a closed loop may begin, since the start of the run
 * @param balancers their addresses, by number
 * @param patienceNanos time after the load until an unanswered request is given up; at least 1. The scenario's own
 *     time-outs are applied by its balancers
 * @param bounds limits of the generator
 */
public record TrafficPart(
        String service, Script script, long untilNanos, List<Address> balancers, long patienceNanos, LoadBounds bounds)
        implements ProcessPart {

    public TrafficPart {
        balancers = List.copyOf(balancers);
        if (balancers.isEmpty() || patienceNanos < 1) {
            throw new IllegalArgumentException(
                    "there must be at least one balancer, and patienceNanos must be above 0, not " + patienceNanos);
        }
        for (int i = 0; i < script.balancers().size(); i++) {
            if (script.balancers().at(i) < 0 || script.balancers().at(i) >= balancers.size()) {
                throw new IllegalArgumentException("the number of a balancer must be from 0 to "
                        + (balancers.size() - 1) + ", not " + script.balancers().at(i));
            }
        }
    }

    /**
     * The requests. Element i of the last four sequences belongs to the i-th request.
     *
     * @param clients number of clients of a closed loop; 0 for an open loop
     * @param arrivals when requests arrive in an open loop, in nanoseconds from the start of the run, ascending; empty
     *     for a closed loop
     * @param thinks think times of a closed loop, in the order in which clients begin to think, repeated as needed;
     *     empty for none
     * @param works work of each request on a core of speed 1, in nanoseconds
     * @param keys hash of each request's key
     * @param priorities of the requests; 0 is served first
     * @param balancers number of the balancer that receives each request, from 0
     * @param furtherWorks like {@code works}, for the second attempt of each request, the third and so on; later
     *     attempts repeat the last
     */
    public record Script(
            int clients,
            Longs arrivals,
            Longs thinks,
            Longs works,
            Longs keys,
            Longs priorities,
            Longs balancers,
            List<Longs> furtherWorks) {
        public Script {
            furtherWorks = List.copyOf(furtherWorks);
            int size = works.size();
            if (keys.size() != size || priorities.size() != size || balancers.size() != size) {
                throw new IllegalArgumentException("works, keys, priorities and balancers must have the same length");
            }
            if (furtherWorks.stream().anyMatch(attempt -> attempt.size() != size)) {
                throw new IllegalArgumentException("every sequence of furtherWorks must be as long as works");
            }
            if (clients < 0 || (clients == 0 && arrivals.size() != size) || (clients > 0 && size == 0)) {
                throw new IllegalArgumentException(
                        "an open loop must have one request per arrival, a closed loop at least one request");
            }
            StoreScript.requireOrder(arrivals);
        }

        /** Creates a script in which all attempts of a request have the same work. */
        public Script(
                int clients, Longs arrivals, Longs thinks, Longs works, Longs keys, Longs priorities, Longs balancers) {
            this(clients, arrivals, thinks, works, keys, priorities, balancers, List.of());
        }
    }
}
