package dev.drydock.regression.decision;

import dev.drydock.regression.BuildVerdict;
import dev.drydock.regression.ComparedBenchmark.Change;
import dev.drydock.stats.TrimmedMean;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.apache.commons.math3.util.FastMath;

/**
 * Decides what pairs of processes show, and whether another pair is needed. After each pair the answer is:
 *
 * <ul>
 *   <li>slower or faster, if the 99 % interval excludes zero and the estimate is at least the margin away from it;
 *   <li>no difference, if the 95 % interval lies within the margin;
 *   <li>otherwise unclear, and the next pair is measured.
 * </ul>
 *
 * <p>Fewer pairs decide if the difference is {@linkplain #overwhelming overwhelming}.
 *
 * <p>The estimate is a 20 % trimmed mean of logarithms, because some processes deviate by over 10 % throughout.
 *
 * @param margin smaller differences are ignored; 0.03 is 3 percent
 * @param fewest minimum number of pairs for an answer other than "unclear", unless the difference is overwhelming
 * @param most maximum number of pairs
 */
public record DecisionRule(double margin, int fewest, int most) {
    public static final double DEFAULT_MARGIN = 0.03;
    public static final int DEFAULT_MAX_PAIRS = 40;

    public static final int DEFAULT_MIN_PAIRS = 6;
    private static final double DIFFERENT = 0.99;
    private static final double SAME = 0.95;

    /** Quantiles of the normal distribution for these levels, rounded down. */
    private static final double NORMAL_DIFFERENT = 2.57;

    private static final double NORMAL_SAME = 1.95;

    /** The factor by which a single pair must differ to decide; for n pairs it is the n-th root of this. */
    private static final double OVERWHELMING = 10;

    /** Total number of pairs at which the estimate of further pairs ends. */
    private static final int FORECAST = 1_000;

    /** @throws IllegalArgumentException with a sentence for the user */
    public DecisionRule {
        if (!(margin > 0 && margin < 1)) {
            throw new IllegalArgumentException(
                    "the margin must be above 0 % and below 100 %, not " + 100 * margin + " %");
        }
        if (fewest < 1 || most < fewest) {
            throw new IllegalArgumentException(
                    "pairs must be at least 1, and the most at least the fewest, not " + fewest + " to " + most);
        }
    }

    /** The default rule: it decides from the 6th pair on, or after the last one if fewer are allowed. */
    public static DecisionRule of(double margin, int most) {
        return new DecisionRule(margin, Math.min(DEFAULT_MIN_PAIRS, most), most);
    }

    /**
     * Evaluates the pairs so far. A single pair has no interval: its level is 0.
     *
     * @param ratios {@code ln(new time / old time)} of each pair, in order; at least one
     */
    public Change judge(Clock clock, List<Double> ratios) {
        TrimmedMean mean =
                TrimmedMean.of(ratios.stream().mapToDouble(Double::doubleValue).toArray());
        int pairs = ratios.size();
        BuildVerdict verdict = pairs < fewest ? BuildVerdict.UNCLEAR : verdict(mean, pairs);
        double level = pairs == 1 ? 0 : verdict == BuildVerdict.NO_DIFFERENCE ? SAME : DIFFERENT;
        double half = pairs == 1 ? 0 : mean.halfWidth(level);
        return new Change(
                verdict,
                clock.toString(),
                FastMath.expm1(mean.value()),
                FastMath.expm1(mean.value() - half),
                FastMath.expm1(mean.value() + half),
                level,
                margin,
                ratios.stream().map(FastMath::expm1).toList(),
                verdict == BuildVerdict.UNCLEAR ? morePairs(mean) : 0);
    }

    /**
     * Decides from fewer than six pairs if all of them differ by a large factor in the same direction: one pair by 10, two
     * by 3.2, three by 2.2, four by 1.8 or five by 1.6. The interval is the range of the pairs, and its level is the
     * probability that this contains their true median.
     *
     * @param ratios as for {@link #judge}
     */
    Optional<Change> overwhelming(Clock clock, List<Double> ratios) {
        int pairs = ratios.size();
        double low = Collections.min(ratios);
        double high = Collections.max(ratios);
        double least = Math.max(FastMath.log(OVERWHELMING) / pairs, FastMath.log1p(margin));
        if (pairs >= DEFAULT_MIN_PAIRS || (low < least && high > -least)) {
            return Optional.empty();
        }
        Change usual = judge(clock, ratios);
        return Optional.of(new Change(
                low > 0 ? BuildVerdict.SLOWER : BuildVerdict.FASTER,
                usual.clock(),
                usual.value(),
                FastMath.expm1(low),
                FastMath.expm1(high),
                1 - FastMath.pow(2.0, 1 - pairs),
                margin,
                usual.pairs(),
                0));
    }

    /** Returns true if a change was decided by a few pairs, as overwhelming. */
    public static boolean isOverwhelming(Change change) {
        return (change.verdict() == BuildVerdict.SLOWER || change.verdict() == BuildVerdict.FASTER)
                && change.level() < SAME;
    }

    /** Returns true if another pair should be measured after this answer. */
    public boolean needsMore(Change answer) {
        return answer.verdict() == BuildVerdict.UNCLEAR && answer.pairs().size() < most;
    }

    /** Verdict that this estimate and spread would give with a number of pairs. */
    private BuildVerdict verdict(TrimmedMean mean, int pairs) {
        double off = Math.abs(mean.value());
        double limit = FastMath.log1p(margin);
        if (off >= limit && mean.halfWidthWith(pairs, DIFFERENT) < off) {
            return mean.value() > 0 ? BuildVerdict.SLOWER : BuildVerdict.FASTER;
        }
        return off + mean.halfWidthWith(pairs, SAME) <= limit ? BuildVerdict.NO_DIFFERENCE : BuildVerdict.UNCLEAR;
    }

    /** Smallest number of further pairs that would decide with the current estimate and spread. */
    private int morePairs(TrimmedMean mean) {
        int now = mean.samples();
        int pairs = Math.max(now + 1, Math.max(fewest, DEFAULT_MIN_PAIRS));
        if (now > 1) {
            pairs = Math.max(pairs, (int) Math.min(FORECAST, leastPairs(mean)));
            while (pairs < FORECAST && verdict(mean, pairs) == BuildVerdict.UNCLEAR) {
                pairs++;
            }
        }
        return pairs - now;
    }

    /** Lower bound for the number of pairs, by the normal distribution, whose intervals are narrower than Student's. */
    private double leastPairs(TrimmedMean mean) {
        double off = Math.abs(mean.value());
        double limit = FastMath.log1p(margin);
        double half = off >= limit ? off : limit - off;
        double quantile = off >= limit ? NORMAL_DIFFERENT : NORMAL_SAME;
        return mean.samples() * FastMath.pow(quantile * mean.standardError() / half, 2);
    }
}
