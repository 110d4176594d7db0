package dev.drydock.imports.fit;

import java.util.Optional;
import org.apache.commons.math3.util.FastMath;

/**
 * The work that comes closest to a latency. The search assumes no distribution: it simulates, corrects each slice of the work by the error of the latency, and repeats.
 *
 * @param error the {@linkplain Slices#distance distance} that remains; infinite if no request succeeded
 */
record WorkSearch(Rig rig, Slices wanted, Slices work, double error) {
    private static final int ROUNDS = 12;
    private static final double CLOSE = 0.005;
    private static final double MOST_BUSY = 0.97;
    /** A named distribution may be this much further off than the slices, apart from the noise of the samples. */
    private static final double PRICE_OF_A_NAME = 0.04;

    static WorkSearch of(Rig rig, Slices wanted) {
        double full = rig.fullWork();
        Slices work = wanted.withMean(Math.min(wanted.mean(), 0.6 * full));
        WorkSearch best = new WorkSearch(rig, wanted, work, Double.POSITIVE_INFINITY);
        double damping = 1;
        double before = 0;
        for (int round = 0; round < ROUNDS && best.error > CLOSE; round++) {
            Optional<Rig.Result> result = rig.run(Work.listed(work));
            if (result.isEmpty()) {
                break;
            }
            Slices latency = result.get().latency();
            if (wanted.distance(latency) < best.error) {
                best = new WorkSearch(rig, wanted, work, wanted.distance(latency));
            }
            double off = FastMath.log(wanted.mean() / latency.mean());
            damping *= off * before < 0 && Math.abs(off) > Math.max(0.05, Math.abs(before) / 2) ? 0.5 : 1;
            before = off;
            // A step of Newton's method, with the slope that the formula of Pollaczek and Khinchine gives.
            double mean = work.mean();
            double slope =
                    (mean + result.get().waiting() * (1 + 1 / (1 - Math.min(MOST_BUSY, mean / full)))) / latency.mean();
            double next = mean * FastMath.exp(Math.clamp(damping * off / slope, -0.7, 0.7));
            work = work.reshaped(
                            latency,
                            wanted,
                            latency.mean() - mean - result.get().waiting())
                    .withMean(Math.min(next, (mean + MOST_BUSY * full) / 2));
        }
        return best;
    }

    /**
     * Returns the simplest distribution that is about as close.
     *
     * @param samples number of measured times
     */
    Work simplest(long samples) {
        double allowed = error + PRICE_OF_A_NAME + noise(samples);
        return Work.named(work).stream()
                .filter(named -> rig.run(named)
                        .map(result -> wanted.distance(result.latency()) <= allowed)
                        .orElse(true))
                .findFirst()
                .orElseGet(() -> Work.listed(work));
    }

    /** Returns the distance that chance alone can give; it grows with the load. */
    double noise(long samples) {
        return 2 * Math.sqrt(1.0 / samples + 1.0 / rig.requests()) / (1 - Math.min(0.9, busy()));
    }

    /** Returns the share of the time for which the cores work. */
    double busy() {
        return work.mean() / rig.fullWork();
    }
}
