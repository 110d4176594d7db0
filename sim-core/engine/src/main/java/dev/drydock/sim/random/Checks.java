package dev.drydock.sim.random;

/** Rounding of samples and checks of parameters, shared by all distributions. */
final class Checks {
    private Checks() {}

    /** Rounds a time that is not negative to whole nanoseconds, at most {@link Distribution#LONGEST}. */
    static long nanos(double time) {
        return Math.min((long) (time + 0.5), Distribution.LONGEST);
    }

    static void require(boolean holds, String rule, Object given) {
        if (!holds) {
            throw new IllegalArgumentException(rule + ", not " + given);
        }
    }

    static boolean isAbove(double value, double bound) {
        return value > bound && value <= Double.MAX_VALUE;
    }

    static boolean isFrom(double value, double bound) {
        return value == bound || isAbove(value, bound);
    }
}
