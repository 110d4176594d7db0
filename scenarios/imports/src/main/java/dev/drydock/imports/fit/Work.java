package dev.drydock.imports.fit;

import dev.drydock.imports.draft.Settings;
import dev.drydock.protocol.text.TimeText;
import dev.drydock.scenario.TimeShape;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import org.apache.commons.math3.util.FastMath;

/** A distribution of work, and how a scenario writes it, to three digits. */
record Work(TimeShape shape, String yaml) {
    /** Below this squared coefficient of variation, work counts as constant. */
    private static final double STEADY = 1e-4;

    /** Returns the slices themselves, as a list. */
    static Work listed(Slices work) {
        return new Work(
                new TimeShape.Empirical(work.means().mapToObj(Work::nanos).toList(), Slices.COUNTS),
                "{ empirical: { times: " + work.means().mapToObj(Work::time).toList() + ", counts: " + Slices.COUNTS
                        + " } }");
    }

    /** Returns named distributions with the same mean and variance, which decide the waiting; the simplest is first. */
    static List<Work> named(Slices work) {
        long mean = nanos(work.mean());
        String time = time(work.mean());
        double cv2 = work.cv2();
        if (cv2 < STEADY) {
            return List.of(new Work(new TimeShape.Constant(mean), time));
        }
        List<Work> all = new ArrayList<>();
        if (Math.abs(cv2 - 1) < 0.15) {
            all.add(new Work(new TimeShape.Exponential(mean), "{ exponential: " + time + " }"));
        }
        double sigma = Math.sqrt(FastMath.log(1 + cv2));
        all.add(of(new TimeShape.LognormalOfMean(mean, sigma), "lognormal", time, "sigma", sigma));
        all.add(of(new TimeShape.Gamma(mean, cv2), "gamma", time, "cv2", cv2));
        if (cv2 > 1) {
            all.add(of(new TimeShape.HyperexponentialOfMean(mean, cv2), "hyperexponential", time, "cv2", cv2));
        }
        return all;
    }

    private static Work of(TimeShape shape, String name, String mean, String key, double value) {
        return new Work(
                shape, "{ " + name + ": { mean: " + mean + ", " + key + ": " + Settings.digits(value, 3) + " } }");
    }

    static String time(double seconds) {
        return TimeText.decimal(
                new BigDecimal(Settings.digits(1e9 * Math.max(seconds, Slices.SHORTEST), 3)), "s", "ms");
    }

    private static long nanos(double seconds) {
        return Math.round(seconds * 1e9);
    }
}
