package dev.drydock.live.comparison;

import dev.drydock.record.Estimate;
import dev.drydock.record.LiveComparison.Basis;
import dev.drydock.record.LiveComparison.Status;
import java.util.Optional;
import org.apache.commons.math3.util.FastMath;

/** The difference or ratio of two independent numbers. Its interval adds their margins of error in quadrature. */
final class Differences {
    /**
     * Minimum product of the two numbers of trials. Suppose that a trial has two outcomes, such as with and without an
     * election. With 1 and 8, 2 and 4, or 3 and 3 trials, the chance that one side has only the first outcome and the
     * other side only the second is below 5 %.
     */
    static final int FEWEST_PAIRS = 8;

    private Differences() {}

    /**
     * Returns the difference; empty for a ratio to 0, unless both numbers are 0. It has no interval if both are 0, or if
     * the trials are too few.
     */
    static Optional<Estimate> of(ComparedSide simulated, ComparedSide measured, Basis basis, double confidence) {
        double x = measured.value();
        double y = simulated.value();
        if (basis == Basis.RATIO && !(y > 0)) {
            return x == y ? Optional.of(withoutInterval(1, confidence)) : Optional.empty();
        }
        double value = basis == Basis.RATIO ? x / y : x - y;
        if (x < 0 || (x == 0 && y == 0) || !areEnough(simulated.samples(), measured.samples())) {
            return Optional.of(withoutInterval(value, confidence));
        }
        double xDown = x - Math.max(0, measured.low());
        double low;
        double high;
        if (basis == Basis.RATIO) {
            low = xDown == x ? 0 : 1 / highestRatio(y, simulated.high() - y, x, xDown);
            high = highestRatio(x, measured.high() - x, y, y - Math.max(y / ComparedSide.UNBOUNDED, simulated.low()));
        } else {
            low = value - FastMath.hypot(xDown, Math.min(1, simulated.high()) - y);
            high = value + FastMath.hypot(Math.min(1, measured.high()) - x, y - Math.max(0, simulated.low()));
        }
        return Optional.of(
                simulated.low() == simulated.high() && measured.low() == measured.high()
                        ? withoutInterval(value, confidence)
                        : new Estimate(
                                value,
                                Math.min(value, low),
                                Math.max(value, high),
                                confidence,
                                simulated.samples() + measured.samples()));
    }

    /** Returns the larger r for which {@code x - r y} equals its margin of error, given those of x and y. */
    private static double highestRatio(double x, double xUp, double y, double yDown) {
        double square = (y - yDown) * (y + yDown);
        return (x * y + Math.sqrt(x * x * yDown * yDown + xUp * xUp * square)) / square;
    }

    static boolean areEnough(int trials, int otherTrials) {
        return (long) trials * otherTrials >= FEWEST_PAIRS;
    }

    static Estimate withoutInterval(double value, double confidence) {
        return new Estimate(value, value, value, confidence, 1);
    }

    /**
     * Compares a difference with a tolerance. It is inside only if its whole interval is, because a point estimate
     * alone would claim too much, and outside if none of the interval is inside. Without an interval it is undecided.
     */
    static Status status(Estimate apart, Basis basis, double tolerance) {
        if (apart.low() == apart.high()) {
            return Status.UNDECIDED;
        }
        double middle = basis == Basis.RATIO ? 1 : 0;
        double least = middle - tolerance;
        double most = middle + tolerance;
        if (apart.low() >= least && apart.high() <= most) {
            return Status.INSIDE;
        }
        return apart.high() < least || apart.low() > most ? Status.OUTSIDE : Status.UNDECIDED;
    }
}
