package dev.drydock.sim.service.spec;

import dev.drydock.protocol.About;
import dev.drydock.protocol.Bounds;
import dev.drydock.protocol.Range;
import java.util.Optional;

/**
 * Each request to a service asks several of its servers, and is answered
 * with the last of the answers that it needs (J. Dean, L. A. Barroso: "The tail at scale", CACM 56(2), 2013).
 *
 * @param need all when empty
 * @param workPer see {@link ServiceSpec#legsShareWork} when empty
 */
public record FanOutSpec(
        @About(value = "Number of servers that a request asks.", example = "100") @Range(min = 1, max = 100_000)
        int count,

        @About(value = "Number of successful answers it needs. Default: all.", example = "2") @Range(min = 1)
        Optional<Integer> need,

        @About(value = "distinct: different servers; by-policy: those that the policy picks.", byDefault = "distinct")
        Spread spread,

        @About(value = "Whether servers whose answers are no longer needed are cancelled.", byDefault = "false")
        boolean cancel,

        @About(
                value = "attempt: the work of each server is drawn separately; request: all get the same work. Default:"
                        + " the service's workPer, or attempt if it has a caller.",
                example = "request")
        Optional<WorkPer> workPer) {

    /** How the servers of a request are chosen. */
    public enum Spread {
        /** Where the policy picks a server that this request has already asked, one of the others is drawn instead. */
        DISTINCT,
        /** The policy may pick the same server several times. */
        BY_POLICY
    }

    public FanOutSpec {
        Bounds.check(FanOutSpec.class, count, need, spread, cancel, workPer);
        need = CallSpec.checked(need, count);
    }

    /** Returns the number of successful answers that a request needs. */
    public int needed() {
        return need.orElse(count);
    }
}
