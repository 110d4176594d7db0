package dev.drydock.live.plan;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Arrays;
import java.util.function.DoubleSupplier;

/**
 * A distribution of durations, given by values of its quantile function at equidistant points with linear
 * interpolation. All distributions of a scenario are passed to processes in this form, so that processes need no code
 * for each kind.
 */
public final class Delays {
    /** Always 0. */
    public static final Delays NONE = Delays.of(0);

    private final long[] quantiles;

    private Delays(long[] quantiles) {
        this.quantiles = quantiles;
    }

    /**
     * Creates a distribution from its quantiles.
     *
     * @param quantiles nanoseconds, ascending, not negative, at least one: from the minimum to the maximum; a single
     *     value is a constant
     */
    public static Delays of(long... quantiles) {
        if (quantiles.length == 0 || quantiles[0] < 0) {
            throw new IllegalArgumentException("delays must have at least one quantile, and none may be negative");
        }
        for (int i = 1; i < quantiles.length; i++) {
            if (quantiles[i] < quantiles[i - 1]) {
                throw new IllegalArgumentException("quantiles must be ascending");
            }
        }
        return new Delays(quantiles.clone());
    }

    /** Same as {@link #of}: Jackson cannot call a method with variable arguments. */
    @JsonCreator
    static Delays read(long[] quantiles) {
        return of(quantiles);
    }

    /**
     * Draws a duration in nanoseconds.
     *
     * @param random draws uniformly from [0, 1)
     */
    public long sample(DoubleSupplier random) {
        if (quantiles.length == 1) {
            return quantiles[0];
        }
        double place = random.getAsDouble() * (quantiles.length - 1);
        int below = (int) place;
        return quantiles[below] + (long) ((place - below) * (quantiles[below + 1] - quantiles[below]));
    }

    /** Returns the median in nanoseconds. */
    public long median() {
        return sample(() -> 0.5);
    }

    /** Returns the maximum in nanoseconds. */
    public long longest() {
        return quantiles[quantiles.length - 1];
    }

    /** Returns true if the duration is always 0. */
    public boolean isNone() {
        return longest() == 0;
    }

    /** Returns the quantiles in nanoseconds. */
    @JsonValue
    public long[] quantiles() {
        return quantiles.clone();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Delays delays && Arrays.equals(quantiles, delays.quantiles);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(quantiles);
    }

    @Override
    public String toString() {
        return quantiles.length == 1
                ? quantiles[0] + " ns"
                : quantiles[0] + " to " + quantiles[quantiles.length - 1] + " ns";
    }
}
