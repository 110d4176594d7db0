package dev.drydock.record;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/**
 * The measured latency of a service, beside a simulation of its scenario at the measured load.
 *
 * @param perSecond simulated requests that succeeded, including the calls of other services
 * @param lost share of the simulated requests that did not, and that the figures leave out
 */
public record LatencyCheck(String service, double perSecond, double lost, List<Figure> figures) {
    private static final double TOLERANCE = 0.2;
    private static final double MANY_LOST = 0.05;

    /**
     * One figure of the latency.
     *
     * @param name {@code mean}, {@code p50} or {@code p99}
     * @param simulatedNanos 0 if no request succeeded
     */
    public record Figure(String name, double measuredNanos, double simulatedNanos) {
        /** Returns the distance between the two times, as a share of the measured one. */
        public double error() {
            return Math.abs(simulatedNanos / measuredNanos - 1);
        }

        public boolean agrees() {
            return error() <= TOLERANCE;
        }
    }

    public LatencyCheck {
        figures = List.copyOf(figures);
    }

    public Figure worst() {
        return Collections.max(figures, Comparator.comparingDouble(Figure::error));
    }

    public boolean losesMany() {
        return lost > MANY_LOST;
    }

    public boolean agrees() {
        return !losesMany() && worst().agrees();
    }
}
