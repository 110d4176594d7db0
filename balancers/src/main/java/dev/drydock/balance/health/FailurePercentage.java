package dev.drydock.balance.health;

import dev.drydock.protocol.About;
import dev.drydock.protocol.About.Unit;
import dev.drydock.protocol.Bounds;
import dev.drydock.protocol.Range;
import java.util.Arrays;

/**
 * A server is an outlier if its error rate reaches a fixed threshold, independently of the other servers (Envoy,
 * "Outlier detection", failure percentage). Only servers with enough requests in the interval are checked, and only if
 * there are enough of them.
 */
public record FailurePercentage(
        @About(value = "Share of failed requests from which on a server is an outlier.", unit = Unit.SHARE)
        @Range(above = 0)
        double threshold,

        @About("Minimum number of servers with enough answers; with fewer the rule is not applied.") @Range(min = 1)
        int minimumServers,

        @About("Minimum number of answers of a server in an interval.") @Range(min = 1)
        int minimumRequests)
        implements SweepRule {
    public static final FailurePercentage DEFAULTS = new FailurePercentage(0.85, 5, 50);

    public FailurePercentage {
        Bounds.check(FailurePercentage.class, threshold, minimumServers, minimumRequests);
    }

    @Override
    public int[] outliers(int[] candidates, AnswerTally tally) {
        int[] busy = tally.busy(candidates, minimumRequests, minimumServers);
        return Arrays.stream(busy)
                .filter(server -> tally.errors(server) >= threshold * tally.requests(server) - 1e-9)
                .toArray();
    }
}
