package dev.drydock.manifest.lint;

import dev.drydock.sim.container.HealthCheck;
import java.math.BigDecimal;

/** Numbers and times that several rules compute or print. */
final class Texts {
    private static final long SECOND = 1_000_000_000L;

    private Texts() {}

    /** Formats {@code 90 s} or {@code 0.5 s}. */
    static String seconds(long nanos) {
        return BigDecimal.valueOf(nanos)
                        .divide(BigDecimal.valueOf(SECOND))
                        .stripTrailingZeros()
                        .toPlainString()
                + " s";
    }

    /** Formats {@code 1 replica}, {@code 3 replicas}. */
    static String count(long number, String thing) {
        return number + " " + thing + (number == 1 ? "" : "s");
    }

    /** Time for which a check must fail until the container counts as unhealthy. */
    static long toFail(HealthCheck check) {
        return check.retries() * check.intervalNanos() + check.timeoutNanos();
    }
}
