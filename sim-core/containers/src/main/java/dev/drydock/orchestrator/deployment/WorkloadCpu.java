package dev.drydock.orchestrator.deployment;

import dev.drydock.record.Measure;
import dev.drydock.record.Measure.Better;
import dev.drydock.record.Measure.Unit;
import dev.drydock.record.Measures;
import dev.drydock.record.course.Recording;
import dev.drydock.record.course.Window;
import dev.drydock.sim.container.Container;
import dev.drydock.sim.container.ContainerSpec;
import dev.drydock.sim.processor.CpuUse;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntToDoubleFunction;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;

/**
 * Measures the processor time that the replicas of one workload use, and the time that they lose. Of several containers in a
 * replica, the one that loses most counts: an idle sidecar must not hide that the server beside it is throttled.
 */
final class WorkloadCpu {
    private final String workload;
    private final Predicate<Container> isMain;
    private final Window window;
    /** By the name of the container. */
    private final Map<String, Counters> containers = new LinkedHashMap<>();

    /** True if any of its containers can use processor time. */
    boolean computes;

    private int replicas;
    private long changed;
    /** The integral of the number of replicas with a process over the measured time. */
    private double replicaNanos;

    /** The counters of the containers with one name, summed over all replicas. */
    final class Counters {
        private final IntervalSums used = new IntervalSums(window);
        private final IntervalSums periods = new IntervalSums(window);
        private final IntervalSums throttledPeriods = new IntervalSums(window);
        private final IntervalSums throttled = new IntervalSums(window);
        private final IntervalSums starved = new IntervalSums(window);
        private final String owner;
        private CpuUse measured = CpuUse.NONE;

        private Counters(String container) {
            this.owner = container.equals(workload) ? workload : workload + "/" + container;
        }

        /** Adds what one container has gained since its last reading. */
        void add(CpuUse more, int interval, boolean measuring) {
            used.add(interval, more.usedNanos());
            periods.add(interval, (double) more.periods());
            throttledPeriods.add(interval, (double) more.throttledPeriods());
            throttled.add(interval, (double) more.throttledNanos());
            starved.add(interval, more.starvedNanos());
            measured = measuring ? measured.plus(more) : measured;
        }

        private void record(Recording recording) {
            if (!used.isEmpty()) {
                add(recording, Measures.CPU, "Cores in use, all replicas together", Unit.COUNT, used::rate);
            }
            if (!periods.isEmpty()) {
                add(
                        recording,
                        Measures.CPU_PERIODS,
                        "Periods of its limit",
                        Unit.PER_SECOND,
                        i -> 1e9 * periods.rate(i));
                add(
                        recording,
                        Measures.THROTTLED,
                        "Throttled periods",
                        Unit.SHARE,
                        i -> share(throttledPeriods.in(i), periods.in(i)));
                add(recording, Measures.THROTTLED_TIME, "Replicas that are throttled", Unit.COUNT, throttled::rate);
            }
            if (!starved.isEmpty()) {
                add(recording, Measures.CPU_WAIT, "Replicas that wait for a core", Unit.COUNT, starved::rate);
            }
        }

        private void add(Recording recording, String name, String title, Unit unit, IntToDoubleFunction value) {
            recording.add(IntervalSums.track(window, name, title, unit, owner, value));
        }
    }

    /** @param isMain true for one container of each replica */
    WorkloadCpu(String workload, Predicate<Container> isMain, Window window) {
        this.workload = workload;
        this.isMain = isMain;
        this.window = window;
    }

    Counters counters(ContainerSpec container) {
        computes = true;
        return containers.computeIfAbsent(container.name(), Counters::new);
    }

    /** Notes that the process of a container has started (1) or ended (-1). */
    void running(Container container, int more, long now) {
        if (isMain.test(container)) {
            advance(now);
            replicas += more;
        }
    }

    void markEnd(long now) {
        advance(now);
    }

    private void advance(long now) {
        replicaNanos += (double) replicas * Math.max(0, now - Math.max(changed, window.warmupNanos()));
        changed = now;
    }

    /** Adds the measures, unless none of its containers could compute, or no replica ran in the measured time. */
    void measure(String prefix, long spanNanos, Map<String, Double> measures) {
        if (!computes || replicaNanos == 0) {
            return;
        }
        double used = containers.values().stream()
                .mapToDouble(each -> each.measured.usedNanos())
                .sum();
        double meanReplicas = replicaNanos / spanNanos;
        measures.put(prefix + Measures.CPU, used / replicaNanos);
        measures.put(
                prefix + Measures.THROTTLED,
                most(use -> share((double) use.throttledPeriods(), (double) use.periods())));
        measures.put(prefix + Measures.THROTTLED_TIME, most(use -> (double) use.throttledNanos()) / meanReplicas);
        measures.put(prefix + Measures.CPU_WAIT, most(CpuUse::starvedNanos) / meanReplicas);
    }

    private double most(ToDoubleFunction<CpuUse> what) {
        return containers.values().stream()
                .mapToDouble(each -> what.applyAsDouble(each.measured))
                .max()
                .orElse(0);
    }

    private static double share(double part, double whole) {
        return whole == 0 ? 0 : Math.min(1, part / whole);
    }

    void record(Recording recording) {
        containers.values().forEach(each -> each.record(recording));
    }

    /** Declares what this measures. */
    static List<Measure> measures() {
        return Measure.group(
                "Replicas",
                Measure.count(
                                Measures.CPU,
                                "Cores in use",
                                "Mean number of cores that a running replica used, with all its containers; 0.25 is 250m.")
                        .preferring(Better.NEITHER)
                        .tolerating(0.15)
                        .phrased("number of cores used per replica"),
                Measure.share(
                                Measures.THROTTLED,
                                "Throttled periods",
                                "Share of the periods of a CPU limit in which a replica used up its quota, among those in"
                                        + " which it was active or had been in the one before, as in Linux; 0 without a limit."
                                        + " Of several containers, the worst counts.")
                        .tolerating(0.1)
                        .phrased("share of throttled periods"),
                Measure.time(
                                Measures.THROTTLED_TIME,
                                "Throttled time",
                                "Total time for which replicas were stopped by their CPU limit, divided by the mean number that ran."
                                        + " Of several containers, the worst counts.")
                        .phrased("throttled time per replica"),
                Measure.time(
                                Measures.CPU_WAIT,
                                "Waiting for a core",
                                "Like throttled.time, for the time lost because a machine had too few cores;"
                                        + " a second at half speed counts as half a second.")
                        .phrased("time per replica spent waiting for a core"));
    }
}
