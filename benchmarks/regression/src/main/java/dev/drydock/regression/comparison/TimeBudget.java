package dev.drydock.regression.comparison;

import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Spends a limited time where it is most likely to find something: first on benchmarks that seem worse, then on those that
 * have not run yet, and then on those that are closest to an answer. A round is begun if it will probably end in time,
 * and cut short if it takes far more than its share.
 */
public final class TimeBudget {
    /** No limit: each benchmark is measured until it has its answer, and then the next. */
    public static final TimeBudget NONE = new TimeBudget(Optional.empty(), System::nanoTime);

    /** The smallest share of a round in seconds, which is enough for a benchmark with short operations. */
    private static final double LEAST_SHARE = 15;

    private final Optional<Duration> limit;
    private final LongSupplier clock;
    private final long began;

    TimeBudget(Optional<Duration> limit, LongSupplier clock) {
        this.limit = limit;
        this.clock = clock;
        this.began = clock.getAsLong();
    }

    /** Returns a budget that begins now. */
    public static TimeBudget of(Duration limit) {
        return new TimeBudget(Optional.of(limit), System::nanoTime);
    }

    /** Returns the whole time; empty for no limit. */
    public Optional<Duration> limit() {
        return limit;
    }

    long nanoTime() {
        return clock.getAsLong();
    }

    /** Returns true if this much time is left. */
    boolean allows(double seconds) {
        return seconds <= secondsLeft();
    }

    /** Returns the time that is left; infinite for no limit. */
    public double secondsLeft() {
        return limit.map(all -> (double) all.toMillis() / 1e3 - (double) (nanoTime() - began) / 1e9)
                .orElse(Double.POSITIVE_INFINITY);
    }

    /**
     * Returns the limits for the next round of a benchmark.
     *
     * @param open number of benchmarks that have no answer yet
     * @param wanted whether the user needs a round that runs to its end; a budget overrides that
     */
    RoundLimit limit(RoundTimes times, int open, boolean wanted) {
        double left = secondsLeft();
        double share = Math.max(Math.max(LEAST_SHARE, 2 * times.next()), left / open);
        return new RoundLimit(left, Math.min(left, share), times.usual(), wanted && limit.isEmpty());
    }

    /**
     * Chooses the measurement for the next round; empty if there is time for none.
     *
     * @param open in the order of the benchmarks
     * @param usualSeconds duration of a round of a benchmark that has not run yet
     */
    Optional<Measurement> next(Collection<Measurement> open, double usualSeconds) {
        if (limit.isEmpty()) {
            return open.stream().findFirst();
        }
        return open.stream()
                .filter(each -> allows(
                        each.times().rounds() == 0
                                ? Math.min(usualSeconds, LEAST_SHARE)
                                : each.times().next()))
                .min(Comparator.comparing((Measurement each) -> !each.isSuspect())
                        .thenComparingDouble(each -> each.times().rounds() == 0
                                ? -1
                                : each.roundsLeft() * each.times().next()));
    }
}
