package dev.drydock.record;

import java.util.List;

/**
 * One {@link CauseCount} over all trials of a variant. A trial in which it did not happen counts as 0.
 *
 * @param cause merged over the trials in which it happened
 * @param perTrial the mean count
 * @param share the mean share of the population; 0 for repetitions, and where else a share makes no sense
 * @param standardError of the share, or of the count if there is no share; 0 with one trial
 * @param trials the number of trials in which it happened
 * @param firstTrial the number of the first of them
 * @param firstNanos when it first happened in that trial
 */
public record CauseSummary(
        Population of,
        Fate fate,
        String measure,
        Cause cause,
        double perTrial,
        double share,
        double standardError,
        int trials,
        int firstTrial,
        long firstNanos) {

    /** See {@link CauseCount#identity}. */
    public List<Object> identity() {
        return List.of(of, fate, measure, cause.name());
    }

    /** Returns true for itself, and for a loss of the same things for the same cause with another outcome. */
    public boolean sharesCauseWith(CauseSummary other) {
        return identity().equals(other.identity())
                || (fate.isLoss()
                        && other.fate.isLoss()
                        && fate != other.fate
                        && of.equals(other.of)
                        && cause.name().equals(other.cause.name()));
    }

    /** Returns the share, or the count if there is no share. */
    public double amount() {
        return share > 0 ? share : perTrial;
    }
}
