package dev.drydock.regression;

import dev.drydock.regression.ComparedBenchmark.Count;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/**
 * Tests a change of bytes against the single forks. If those have several levels, another one can be the majority of each build by
 * chance. So this permutation test asks whether forks of one build, dealt out at random, would look as different.
 *
 * @param before the bytes of each fork of the old build
 * @param after those of the new one
 */
public record ComparedForks(List<Double> before, List<Double> after) {
    /** Fewer forks than these may all show a change, or hide one, by chance. */
    public static final int FEWEST = 3;

    /** Standard deviations that confirm a change. The 99 % quantile would be too low, because the test is repeated after each fork. */
    private static final double DEVIATIONS = 3.6;

    /** The 99 % quantile. */
    private static final double DEVIATIONS_ONCE = 2.33;

    /** A saved count without forks is treated as this many equal ones. */
    private static final int AGREED = 5;

    /** Returns the forks of the newer build of a saved count. */
    public static List<Double> of(Count saved) {
        return saved.forks().isEmpty() ? Collections.nCopies(AGREED, saved.after()) : saved.forks();
    }

    /** Returns true if each fork is nearer to the bytes of its own build, or if too many are for chance. */
    public boolean confirm(Count change) {
        return differ(change, DEVIATIONS);
    }

    /** Like {@link #confirm}, for a single test of forks to which no more can be added. */
    public boolean show(Count change) {
        return differ(change, DEVIATIONS_ONCE);
    }

    private boolean differ(Count change, double deviations) {
        if (before.stream().allMatch(fork -> place(fork, change) < 0)
                && after.stream().allMatch(fork -> place(fork, change) > 0)) {
            return true;
        }
        List<Double> all = Stream.concat(before.stream(), after.stream())
                .map(fork -> score(fork, change))
                .toList();
        double mean = all.stream().mapToDouble(score -> score).average().orElse(0);
        double squares = all.stream()
                .mapToDouble(score -> (score - mean) * (score - mean))
                .sum();
        double lead =
                after.stream().mapToDouble(fork -> score(fork, change) - mean).sum();
        return lead > deviations * Math.sqrt(squares * before.size() * after.size() / all.size() / (all.size() - 1));
    }

    /** A fork on a third level speaks for neither build, unless it is part of a mean. */
    private static double score(double fork, Count change) {
        double place = place(fork, change);
        return change.mean() || Math.abs(place) < 1 ? Math.clamp(place, -1, 1) : 0;
    }

    /** Returns -0.5 for the old bytes, and 0.5 for the new ones. */
    private static double place(double fork, Count change) {
        return (fork - change.before()) / (change.after() - change.before()) - 0.5;
    }
}
