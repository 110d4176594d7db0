package dev.drydock.live.calibration;

import dev.drydock.record.LiveRecord.Sampled;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.function.IntToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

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

    /** A ratio holds up to this many times the work at which it was measured. Longer work gets no more overhead than that. */
    private static final double REACH = 3;

    /** Runs whose numbers of requests differ by more than this share did not get the same ones. */
    private static final double OTHER_COUNT = 0.05;

    /** The same quantile of one server in both runs, all of its simulated ones, and the sizes of its work. */
    private record Pair(double share, double measured, int rank, List<Long> all, List<Long> sizes, boolean faulted) {
        double simulated() {
            return all.get(rank).doubleValue();
        }

        double ratio() {
            return measured / simulated();
        }

        /** Returns true for long work of the scenario that only the live server drew, as that of a call may. It is no stall. */
        boolean isOtherWork(double usual, long[] work) {
            double most = (double) sizes.get(Math.min(rank, sizes.size() - 1)) * ratio();
            double least = most / usual / ALIKE;
            return ratio() >= STRAY * usual
                    && least > (double) sizes.getLast()
                    && Arrays.stream(work).anyMatch(each -> least <= each && each <= ALIKE * most);
        }

        /** Faults and other speeds hit other numbers of requests in the two runs, so ranks do not match, but sizes do. */
        Ratio near(double usual) {
            int best = rank;
            boolean mismatched = faulted || apart(ratio(), usual) >= (hasSeveralSpeeds(all, sizes) ? ALIKE : STRAY);
            for (int i = 0; mismatched && i < all.size(); i++) {
                if (apart(measured / (double) all.get(i), usual) < apart(measured / (double) all.get(best), usual)) {
                    best = i;
                }
            }
            // Stalls all match the longest time, but must keep their share. A histogram rounds only its minimum down.
            int place = Math.clamp(Math.min(rank, best), Math.min(1, sizes.size() - 1), sizes.size() - 1);
            return new Ratio(measured / (double) all.get(best), sizes.get(place), faulted);
        }
    }

    /** A ratio, and the amount of work at which it was measured. */
    private record Ratio(double value, long size, boolean faulted) {}

    private WorkRatios() {}

    /**
     * Returns about {@link PooledDurations#VALUES} ratios, less the share of strays and of health checks. They are for
     * equal shares of the service's work, shortest first.
     *
     * <p>Health checks count as the shortest times: work that is shorter still gets their ratio, which suits it, but
     * longer work must not. On a server that no fault can hit, a long time is work.
     */
    static double[] of(List<Sampled> measured, Calibration.Service service) {
        long count = measured.stream().mapToLong(Sampled::count).sum();
        List<Pair> pairs = new ArrayList<>();
        for (Sampled server : measured) {
            List<Long> twin = service.simulated().get(server.subject()).quantiles();
            List<Long> sizes = service.sizes().get(server.subject()).quantiles();
            List<Long> times = server.quantiles();
            boolean hit = service.faulted().contains(server.subject());
            double number = Math.ceil(PooledDurations.VALUES * (double) server.count() / (double) count);
            double skipped = Math.rint(number * service.checks().getOrDefault(server.subject(), 0.0));
            for (int i = (int) skipped; i < number; i++) {
                double share = (i + 0.5) / number;
                double ofWork = (i + 0.5 - skipped) / (number - skipped);
                pairs.add(new Pair(
                        ofWork, times.get(rank(times, share)).doubleValue(), rank(twin, share), twin, sizes, hit));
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
        long[] work = service.work().orElseThrow().quantiles();
        List<Ratio> kept = pairs.stream()
                .filter(pair -> !pair.isOtherWork(usual, work))
                .sorted(Comparator.comparingDouble(Pair::share))
                .map(pair -> pair.near(usual))
                .filter(each -> apart(each.value(), usual) < STRAY || (each.value() > usual && !each.faulted()))
                .toList();
        return bySize(kept, work);
    }

    /**
     * Gives each share of the work the ratios of the most similar size. Ranks would not do, because a server may get
     * only some sizes, and long attempts are repeated or cancelled more often than short ones.
     */
    private static double[] bySize(List<Ratio> ratios, long[] work) {
        NavigableMap<Long, List<Ratio>> timed =
                ratios.stream().collect(Collectors.groupingBy(Ratio::size, TreeMap::new, Collectors.toList()));
        double[] ordered = new double[ratios.size()];
        IntToLongFunction workAt = i -> work[i * work.length / ordered.length];
        IntPredicate wasTimed = i -> (double) workAt.applyAsLong(i) <= ALIKE * (double) timed.lastKey();
        IntStream.range(0, ordered.length)
                .filter(wasTimed)
                .boxed()
                .collect(Collectors.groupingBy(i -> nearest(timed, workAt.applyAsLong(i))))
                .forEach((size, places) -> {
                    List<Ratio> alike = timed.get(size);
                    for (int i = 0; i < places.size(); i++) {
                        ordered[places.get(i)] = alike.get((int) ((i + 0.5) * alike.size() / places.size()))
                                .value();
                    }
                });
        // Far longer work gets a usual ratio: among equal sizes, the last ones are stalls.
        IntStream.range(0, ordered.length).filter(wasTimed.negate()).forEach(i -> {
            List<Ratio> alike = timed.get(nearest(timed, workAt.applyAsLong(i)));
            ordered[i] = alike.get(alike.size() / 2).value();
        });
        Arrays.setAll(ordered, i -> {
            double reach = REACH * (double) nearest(timed, workAt.applyAsLong(i));
            return 1 + (ordered[i] - 1) * Math.min(1, reach / (double) Math.max(1, workAt.applyAsLong(i)));
        });
        return ordered;
    }

    /** Work that is longer than all that was timed does not get the ratio of the longest time, which is often a stall. */
    private static long nearest(NavigableMap<Long, List<Ratio>> timed, long size) {
        Long below = timed.floorKey(size);
        Long above = timed.ceilingKey(size);
        if (above == null) {
            return Objects.requireNonNullElse(timed.lowerKey(below), below);
        }
        return below == null || above - size < size - below ? above : below;
    }

    /** Returns true if the two runs may have other shares of their requests at each speed, as in a closed loop. */
    static boolean mayMixSpeeds(List<Sampled> measured, Calibration.Service service) {
        List<Sampled> twins = measured.stream()
                .map(server -> service.simulated().get(server.subject()))
                .toList();
        double live = (double) measured.stream().mapToLong(Sampled::count).sum();
        double simulated = (double) twins.stream().mapToLong(Sampled::count).sum();
        return Math.abs(live - simulated) > Math.max(OTHER_COUNT * simulated, 3 * Math.sqrt(simulated))
                && twins.stream()
                        .anyMatch(twin -> hasSeveralSpeeds(
                                twin.quantiles(),
                                service.sizes().get(twin.subject()).quantiles()));
    }

    private static boolean hasSeveralSpeeds(List<Long> times, List<Long> sizes) {
        DoubleSummaryStatistics speeds = IntStream.range(1, Math.min(times.size(), sizes.size()))
                .filter(i -> times.get(i) > 0)
                .mapToDouble(i -> (double) sizes.get(i) / (double) times.get(i))
                .summaryStatistics();
        return speeds.getMax() > ALIKE * speeds.getMin();
    }

    private static int rank(List<Long> quantiles, double share) {
        return (int) Math.round(share * (quantiles.size() - 1));
    }

    private static double apart(double one, double other) {
        return Math.max(one / other, other / one);
    }
}
