package dev.drydock.sim.workload;

import dev.drydock.record.FaultBand;
import dev.drydock.sim.random.Distribution;
import java.util.List;
import java.util.Optional;
import java.util.function.DoublePredicate;

/**
 * Decides from rates alone that a queue without a limit has no steady state. Near the capacity it grows too slowly and too
 * unevenly for a short trial to show that.
 */
public final class Saturation {
    /** Loads that differ from 100 % by less than this are 100 %. */
    private static final double ROUNDING = 1e-9;

    private Saturation() {}

    /**
     * Returns true if the load is above the capacity in the long run, or equal to it with random arrivals or work. Returns
     * false if the rate changes over time or is unknown, or if the work has no finite mean.
     *
     * @param load the work that arrives as a share of the capacity
     */
    public static boolean isCertain(ArrivalSpec arrivals, Distribution work, double load) {
        return isStationary(arrivals)
                && Double.isFinite(load)
                && isCertain(load, isRandom(arrivals) || work.variance() > 0);
    }

    /** Returns true if this share of the capacity is too much. All of it is too much if anything varies at random. */
    public static boolean isCertain(double load, boolean random) {
        return load > (random ? 1 - ROUNDING : 1 + ROUNDING);
    }

    /** Returns true if the times of these arrivals vary by chance. */
    public static boolean isRandom(ArrivalSpec arrivals) {
        return !(arrivals instanceof ArrivalSpec.Constant || arrivals instanceof ArrivalSpec.Trace);
    }

    /**
     * Returns the rate per second at which arrivals would go on for ever; empty if it is not known, or if a load that ends at
     * this time does not get there.
     */
    public static Optional<Double> lastingRate(ArrivalSpec arrivals, long end) {
        if (arrivals instanceof ArrivalSpec.Profile profile) {
            return rateAtEnd(profile.points(), end);
        } else if (arrivals instanceof ArrivalSpec.Trace trace) {
            return trace.atNanos().isEmpty() ? Optional.of(0.0) : Optional.empty();
        } else if (arrivals instanceof ArrivalSpec.Sine sine && sine.periodNanos() <= end) {
            return sine.meanPerSecond();
        }
        return isStationary(arrivals) ? arrivals.meanPerSecond() : Optional.empty();
    }

    /**
     * Returns the time in which a profile is above its final rate; empty unless that is over by the end of the load.
     *
     * @param tooMuch tests the final rate per second: a load that remains above the capacity is no spike
     */
    public static Optional<FaultBand> spike(ArrivalSpec arrivals, long end, DoublePredicate tooMuch) {
        if (arrivals instanceof ArrivalSpec.Profile profile) {
            List<ArrivalSpec.Point> points = profile.points();
            int first = -1;
            int last = -1;
            for (int i = 0; i < points.size(); i++) {
                if (points.get(i).perSecond() > points.getLast().perSecond()) {
                    first = first < 0 ? i : first;
                    last = i;
                }
            }
            if (first >= 0
                    && points.get(last + 1).atNanos() <= end
                    && !tooMuch.test(points.getLast().perSecond())) {
                return Optional.of(new FaultBand(
                        "spike",
                        points.get(Math.max(0, first - 1)).atNanos(),
                        points.get(last + 1).atNanos()));
            }
        }
        return Optional.empty();
    }

    /** A profile that goes on after the end counts with the rate that it has then, unless it falls again. */
    private static Optional<Double> rateAtEnd(List<ArrivalSpec.Point> points, long end) {
        List<ArrivalSpec.Point> later =
                points.stream().filter(point -> point.atNanos() > end).toList();
        ArrivalSpec.Point last = points.get(points.size() - later.size() - 1);
        if (later.isEmpty()) {
            return Optional.of(last.perSecond());
        }
        ArrivalSpec.Point next = later.getFirst();
        double share = (double) (end - last.atNanos()) / (double) (next.atNanos() - last.atNanos());
        double rate = last.perSecond() + share * (next.perSecond() - last.perSecond());
        return Optional.of(rate).filter(any -> later.stream().allMatch(point -> point.perSecond() >= rate));
    }

    private static boolean isStationary(ArrivalSpec arrivals) {
        return arrivals instanceof ArrivalSpec.Poisson
                || arrivals instanceof ArrivalSpec.Batch
                || arrivals instanceof ArrivalSpec.Mmpp
                || arrivals instanceof ArrivalSpec.Constant;
    }
}
