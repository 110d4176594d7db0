package dev.drydock.live.calibration;

import dev.drydock.record.LiveRecord.Sampled;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.DoubleStream;

/**
 * Divides measured service times by those of the same run in the simulator. Whatever the scenario does to them is in
 * both, so the ratios show only what the machine added.
 */
final class WorkRatios {
    /** Quantiles whose ratio is further than this from the median one fell on different sides of a fault. */
    private static final double ALIKE = 1.25;

    /** The longest times are left out of the usual ratio, because a pause does not grow with the work. */
    private static final double BODY = 0.95;

    /** A time that is this many times longer or shorter than any expected one met a fault in only one of the runs. */
    private static final double STRAY = 3;

    /** The same quantile of one server in both runs, and all of its simulated ones. */
    private record Pair(double share, double measured, double simulated, List<Long> all, boolean faulted) {
        double ratio() {
            return measured / simulated;
        }

        /** Faults hit other numbers of requests in the two runs, so ranks do not match, but sizes do. */
        double ratioNear(double usual) {
            double best = ratio();
            for (long each : all) {
                best = apart(measured / (double) each, usual) < apart(best, usual) ? measured / (double) each : best;
            }
            return best;
        }
    }

    private WorkRatios() {}

    /**
     * Returns about {@link PooledDurations#VALUES} ratios, less the share of strays and of health checks.
     * Those of the shortest times come first.
     *
     * @param simulated by the name of the server's process, for every measured one
     * @param checks the share of health checks, by process. They count as the shortest times: work that is shorter
     *     still gets their ratio, which suits it, but longer work must not
     * @param faulted the processes that a fault can hit; on the others, a long time is work
     */
    static double[] of(
            List<Sampled> measured, Map<String, Sampled> simulated, Map<String, Double> checks, Set<String> faulted) {
        long count = measured.stream().mapToLong(Sampled::count).sum();
        List<Pair> pairs = new ArrayList<>();
        for (Sampled server : measured) {
            List<Long> twin = simulated.get(server.subject()).quantiles();
            boolean hit = faulted.contains(server.subject());
            double number = Math.ceil(PooledDurations.VALUES * (double) server.count() / (double) count);
            double skipped = Math.rint(number * checks.getOrDefault(server.subject(), 0.0));
            for (int i = (int) skipped; i < number; i++) {
                double share = (i + 0.5) / number;
                double ofWork = (i + 0.5 - skipped) / (number - skipped);
                pairs.add(new Pair(ofWork, at(server.quantiles(), share), at(twin, share), twin, hit));
            }
        }
        pairs.removeIf(pair -> pair.simulated() == 0 || pair.measured() == 0);
        List<Pair> body = pairs.stream()
                .filter(pair -> pair.share() < BODY)
                .sorted(Comparator.comparingDouble(Pair::ratio))
                .toList();
        List<Pair> alike = body.stream()
                .filter(pair -> apart(pair.ratio(), body.get(body.size() / 2).ratio()) < ALIKE)
                .toList();
        double usual = alike.stream().mapToDouble(Pair::measured).sum()
                / alike.stream().mapToDouble(Pair::simulated).sum();
        return pairs.stream()
                .sorted(Comparator.comparingDouble(Pair::share))
                .flatMapToDouble(pair -> DoubleStream.of(pair.ratioNear(usual))
                        .filter(ratio -> apart(ratio, usual) < STRAY || (ratio > usual && !pair.faulted())))
                .toArray();
    }

    private static double at(List<Long> quantiles, double share) {
        return quantiles.get((int) Math.round(share * (quantiles.size() - 1))).doubleValue();
    }

    private static double apart(double one, double other) {
        return Math.max(one / other, other / one);
    }
}
