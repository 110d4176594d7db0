package dev.drydock.live.calibration;

import dev.drydock.record.LiveCounters;
import dev.drydock.record.LiveCounters.Counted;
import dev.drydock.record.LiveCounters.Period;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import org.apache.commons.math3.stat.descriptive.rank.Median;
import org.apache.commons.math3.util.FastMath;

/**
 * What was measured at one load. Each figure is the median of the trials, so that one disturbed trial does not move it.
 *
 * @param periods at least one
 */
record MeasuredLoad(Load load, List<Period> periods) {

    /** A wider distribution would describe stalls of the machine rather than the disk. */
    private static final double WIDEST_SPREAD = 1;

    Performance performance() {
        return new Performance(
                throughput(),
                median(Period::medianNanos),
                median(period -> ofLeader(period) / rate(period)),
                median(period -> (sum(period.nodes(), LiveCounters.PROCESSOR) - ofLeader(period))
                        / Math.max(1, period.nodes().size() - 1)
                        / rate(period)),
                median(period -> period.nodes().stream()
                                .filter(node -> node.counters().containsKey(LiveCounters.SYNCS))
                                .mapToDouble(node -> node.perSecond(LiveCounters.SYNCS))
                                .average()
                                .orElse(0)
                        / rate(period)));
    }

    Performance simulated(Costs costs) {
        return load.simulation().apply(costs, performance());
    }

    double throughput() {
        return median(MeasuredLoad::rate);
    }

    int nodes() {
        return periods.getFirst().nodes().size();
    }

    /** Returns the mean duration of a sync; 0 if the nodes do not report it. */
    double syncNanos() {
        return median(period -> {
            double syncs = sum(period.nodes(), LiveCounters.SYNCS);
            return syncs > 0 ? sum(period.nodes(), LiveCounters.SYNC_TIME) / syncs : 0;
        });
    }

    /** Returns the {@link Costs#syncSpread} that gives the measured mean and 99th percentile; 0 if the buckets do not show it. */
    double syncSpread() {
        double ratio = median(MeasuredLoad::syncP99) / syncNanos();
        if (!(ratio > 1)) {
            return 0;
        }
        return Math.min(WIDEST_SPREAD, Fit.Z99 - Math.sqrt(Math.max(0, Fit.Z99 * Fit.Z99 - 2 * FastMath.log(ratio))));
    }

    private static double syncP99(Period period) {
        SortedMap<Long, Double> within = new TreeMap<>();
        for (String name : period.nodes().getFirst().counters().keySet()) {
            if (name.matches(LiveCounters.SYNCS_WITHIN + "\\d{1,18}")) {
                within.put(Long.valueOf(name.substring(LiveCounters.SYNCS_WITHIN.length())), sum(period.nodes(), name));
            }
        }
        double wanted = 0.99 * sum(period.nodes(), LiveCounters.SYNCS);
        Map.Entry<Long, Double> below = null;
        for (Map.Entry<Long, Double> bucket : within.entrySet()) {
            if (bucket.getValue() >= wanted) {
                return below == null
                        ? 0
                        : below.getKey()
                                + (bucket.getKey() - below.getKey())
                                        * (wanted - below.getValue())
                                        / (bucket.getValue() - below.getValue());
            }
            below = bucket;
        }
        return 0;
    }

    /** Returns the cores that the nodes would get on a full machine, if all other work grows with theirs. */
    double sharedCores() {
        return median(period -> period.cores()
                * sum(period.nodes(), LiveCounters.PROCESSOR)
                / Math.max(ofRun(period), period.busyCores() * 1e9));
    }

    /** Returns the share of the machine that was used outside the run's processes. */
    double shareOfOthers() {
        return median(period -> (period.busyCores() - ofRun(period) / 1e9) / period.cores());
    }

    private static double ofRun(Period period) {
        return sum(period.nodes(), LiveCounters.PROCESSOR)
                + sum(period.nodes(), LiveCounters.RELAY)
                + sum(period.generators(), LiveCounters.PROCESSOR);
    }

    /** Returns the leader's nanoseconds of processor time in a second. */
    static double ofLeader(Period period) {
        return period.nodes().stream()
                .max(Comparator.comparing(Counted::leader)
                        .thenComparingDouble(node -> node.perSecond(LiveCounters.PROCESSOR)))
                .map(node -> node.perSecond(LiveCounters.PROCESSOR))
                .orElse(0.0);
    }

    private static double rate(Period period) {
        return period.succeeded() * 1e9 / (period.toNanos() - period.fromNanos());
    }

    private static double sum(List<Counted> processes, String counter) {
        return processes.stream().mapToDouble(each -> each.perSecond(counter)).sum();
    }

    private double median(ToDoubleFunction<Period> figure) {
        return new Median().evaluate(periods.stream().mapToDouble(figure).toArray());
    }
}
