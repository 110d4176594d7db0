package dev.drydock.record;

import java.util.List;
import java.util.Objects;

/**
 * How many things met one fate for one cause in a trial. The counts that explain the same share, such as {@code
 * errors}, add up to it.
 *
 * @param measure the full name of the measure that it explains, such as {@code errors} or {@code db.unfinished}; empty
 *     if no measure counts these things
 * @param count at least 1
 * @param among the size of the population, of which the count is a share; 0 if a share makes no sense
 * @param firstNanos when it first happened, by the clock of the trial
 */
public record CauseCount(
        Population of, Fate fate, String measure, Cause cause, long count, long among, long firstNanos) {
    /** @throws IllegalArgumentException if the count is below 1, or the population is negative */
    public CauseCount {
        Objects.requireNonNull(of);
        Objects.requireNonNull(fate);
        Objects.requireNonNull(measure);
        if (count < 1 || among < 0) {
            throw new IllegalArgumentException("the cause '" + cause.name() + "' must count at least 1 of at least 0,"
                    + " not " + count + " of " + among + ": leave out a cause that did not happen");
        }
    }

    /** Returns what counts have in common if they are to be added up or compared. */
    public List<Object> identity() {
        return List.of(of, fate, measure, cause.name());
    }
}
