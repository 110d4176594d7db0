package dev.drydock.live.calibration;

import dev.drydock.record.LiveOverheads;
import dev.drydock.record.LiveOverheads.OfWork;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * Gives each size of a service's work the overheads that were measured for it. The sizes and their shares stay those of
 * the scenario, so it does not matter which requests a run drew, repeated or cancelled.
 */
final class WorkOverheads {
    private final List<OfWork> measured;

    WorkOverheads(LiveOverheads all, String service) {
        this.measured = all.overheads().stream()
                .filter(each -> each.service().equals(service) && each.count() > 0)
                .toList();
    }

    /** Returns the number of measured requests. */
    long count() {
        return measured.stream().mapToLong(OfWork::count).sum();
    }

    /**
     * Returns an overhead for each of these equal shares of the work, which are ascending. A size that was never timed
     * gets the median of the nearest one, because the other's stalls say nothing about it.
     */
    double[] of(long[] work) {
        double[] overheads = new double[work.length];
        int from = 0;
        while (from < work.length) {
            long size = LiveOverheads.sizeOf(work[from]);
            int until = from;
            while (until < work.length && LiveOverheads.sizeOf(work[until]) == size) {
                until++;
            }
            OfWork nearest = nearest(size);
            for (int i = from; i < until; i++) {
                overheads[i] = quantile(nearest, nearest.workNanos() == size ? (i - from + 0.5) / (until - from) : 0.5);
            }
            from = until;
        }
        return overheads;
    }

    /** Returns the share of the total work that is in sizes which were never timed. */
    double untimed(long[] work) {
        double untimed = Arrays.stream(work)
                .filter(each -> nearest(LiveOverheads.sizeOf(each)).workNanos() != LiveOverheads.sizeOf(each))
                .asDoubleStream()
                .sum();
        return untimed / Math.max(1, Arrays.stream(work).asDoubleStream().sum());
    }

    private OfWork nearest(long size) {
        return measured.stream()
                .min(Comparator.comparingLong(each -> Math.abs(each.workNanos() - size)))
                .orElseThrow();
    }

    private static long quantile(OfWork times, double share) {
        double left = share * (double) times.count();
        for (Map.Entry<Long, Long> each : times.counts().entrySet()) {
            left -= each.getValue().doubleValue();
            if (left <= 0) {
                return each.getKey();
            }
        }
        return times.counts().lastKey();
    }
}
