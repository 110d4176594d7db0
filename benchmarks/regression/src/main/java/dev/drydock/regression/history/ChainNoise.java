package dev.drydock.regression.history;

import dev.drydock.regression.history.CountLevel.Counted;
import dev.drydock.stats.Samples;
import dev.drydock.stats.Steps;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** Estimates the noise of a count whose results do not mark their means, as in files from before 0.6.0. */
final class ChainNoise {
    /** Noise in a count reaches this many times its upper quartile. */
    private static final int QUARTILES = 4;

    /** Even mean bytes vary by less than this share. */
    private static final double MOST = 0.25;

    private ChainNoise() {}

    /**
     * Returns the largest share that is noise. Noise shows both within results and between them, unlike a real change.
     * Only falls count within results, and nothing after the last fall, so that regressions do not change it.
     */
    static double of(List<Counted> results) {
        int until = results.size();
        while (until > 0 && fall(results.get(until - 1)) == 0) {
            until--;
        }
        int[] links = IntStream.range(1, until)
                .filter(i -> isLink(results.get(i - 1), results.get(i)))
                .toArray();
        if (links.length < Steps.SHORTEST) {
            return 0;
        }
        Samples between = Samples.of(Arrays.stream(links)
                .mapToDouble(i -> apart(
                        results.get(i - 1).count().after(),
                        results.get(i).count().before()))
                .toArray());
        Samples falls = Samples.of(
                Arrays.stream(links).mapToDouble(i -> fall(results.get(i))).toArray());
        // Only about half of the results fall, so their upper quartile understates the noise.
        double within = QUARTILES * falls.quantile(0.75);
        return Math.min(MOST, QUARTILES * Math.min(between.quantile(0.75), within));
    }

    /** Returns the difference between two counts as a share of the larger. */
    static double apart(double one, double other) {
        return one == other ? 0 : Math.abs(one - other) / Math.max(Math.abs(one), Math.abs(other));
    }

    private static double fall(Counted result) {
        double before = result.count().before();
        return apart(before, Math.min(before, result.count().after()));
    }

    /** Returns true if a result measures the newer build of another again, under the same conditions, and both seem exact. */
    private static boolean isLink(Counted earlier, Counted later) {
        return later.oldBuild().equals(earlier.newBuild())
                && later.isUnder(earlier)
                && !later.count().mean()
                && !earlier.count().mean();
    }
}
