package dev.drydock.balance.health;

import dev.drydock.protocol.About;
import dev.drydock.protocol.About.Unit;
import dev.drydock.protocol.Bounds;
import dev.drydock.protocol.Range;
import java.time.Duration;
import java.util.Optional;

/**
 * Options of outlier ejection (Envoy, "Outlier detection"); the defaults are Envoy's unless stated otherwise.
 *
 * <p>Not modelled: the probability with which an outlier is ejected ({@code enforcing_*}, always 100 % here), jitter of
 * the ejection time (0 by default in Envoy too), and the distinction of errors by origin ({@code
 * split_external_local_origin_errors}, off by default in Envoy too).
 */
public record EjectionOptions(
        Times times,

        @About(
                value =
                        "Largest share of the listed servers that may be ejected at the same time; 10% of fewer than ten is none.",
                unit = Unit.SHARE)
        double maxEjectionShare,

        @About("Whether one server may be ejected even if that share is less than one server.")
        boolean alwaysEjectOne,

        @About("Whether a passed active check returns an ejected server to service.")
        boolean checkUnejects,

        Rules rules) {

    /** Envoy's defaults, with the rule of consecutive errors alone. */
    public static final EjectionOptions DEFAULTS =
            new EjectionOptions(Times.DEFAULTS, 0.1, false, true, Rules.DEFAULTS);

    public EjectionOptions {
        Bounds.check(EjectionOptions.class, times, maxEjectionShare, alwaysEjectOne, checkUnejects, rules);
    }

    /** Returns how many of the listed servers may be ejected at the same time. */
    public int mostEjected(int listed) {
        return Math.max(alwaysEjectOne ? 1 : 0, (int) (maxEjectionShare * listed + 1e-9));
    }

    /**
     * When servers are ejected, and for how long.
     *
     * @param maxEjectionTime the base time if that is longer, as in Envoy
     */
    public record Times(
            @About("Interval between sweeps; ejected servers return at sweeps.") @Range(above = 0)
            Duration interval,

            @About("Duration of an ejection, multiplied by the number of consecutive ejections of the server.")
            @Range(above = 0)
            Duration baseEjectionTime,

            @About("Longest duration of an ejection.") @Range(above = 0)
            Duration maxEjectionTime) {
        public static final Times DEFAULTS =
                new Times(Duration.ofSeconds(10), Duration.ofSeconds(30), Duration.ofSeconds(300));

        public Times {
            Bounds.check(Times.class, interval, baseEjectionTime, maxEjectionTime);
        }
    }

    /** The rules by which a server is an outlier; at least one. */
    public record Rules(
            @About("Number of consecutive errors after which a server is ejected at once; 0 for no such rule.")
            @Range(min = 0)
            int consecutiveErrors,

            @About(
                    value = "Ejects servers whose success rate is far below the mean. Default: off.",
                    example = "{ factor: 1.9 }")
            Optional<SuccessRate> successRate,

            @About(value = "Ejects servers with a fixed error rate. Default: off.", example = "{ threshold: 85% }")
            Optional<FailurePercentage> failurePercentage) {
        public static final Rules DEFAULTS = new Rules(5, Optional.empty(), Optional.empty());

        public Rules {
            Bounds.check(Rules.class, consecutiveErrors, successRate, failurePercentage);
            if (consecutiveErrors == 0 && successRate.isEmpty() && failurePercentage.isEmpty()) {
                throw new IllegalArgumentException(
                        "outliers needs a rule: consecutiveErrors above 0, successRate or failurePercentage");
            }
        }
    }
}
