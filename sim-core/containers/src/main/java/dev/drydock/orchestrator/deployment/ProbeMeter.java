package dev.drydock.orchestrator.deployment;

import dev.drydock.record.Measure;
import dev.drydock.record.Track;
import dev.drydock.record.course.Gauge;
import dev.drydock.record.course.Recording;
import dev.drydock.record.course.Window;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.container.Container;
import dev.drydock.sim.orchestration.ProbeEvent;
import dev.drydock.sim.orchestration.WorkloadSpec;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Measures what probes and health checks do to the workloads that run a service or a group, or wait for others. */
final class ProbeMeter {
    private static final String FAILED = "probes.failed";
    private static final String UNREADY = "probes.unready";
    private static final String RESTARTS = "probes.restarts";

    private final Simulation simulation;
    private final Window window;
    private final Map<String, Tally> tallies = new LinkedHashMap<>();

    /** The counts of one workload. */
    private final class Tally {
        /** Name of the container that answers for a replica. */
        private final String container;
        /** By kind of event, within the measured time. */
        private final Map<ProbeEvent, Double> events = new EnumMap<>(ProbeEvent.class);
        /** By interval. */
        private final double[] failed = new double[intervals()];

        private final double[] killed = new double[intervals()];
        private final Gauge running = new Gauge(window);
        private boolean checked;

        Tally(String container) {
            this.container = container;
        }

        double of(ProbeEvent event) {
            return events.getOrDefault(event, 0.0);
        }
    }

    ProbeMeter(Simulation simulation, Window window) {
        this.simulation = simulation;
        this.window = window;
    }

    private int intervals() {
        return (int) ((window.endNanos() - 1) / window.intervalNanos()) + 1;
    }

    /** Starts to measure a workload; all others are ignored. */
    void watch(WorkloadSpec workload) {
        tallies.put(workload.name(), new Tally(workload.containers().getFirst().name()));
    }

    boolean watches(String workload) {
        return tallies.containsKey(workload);
    }

    /** Notes a check of a workload; without any, it has no tracks. */
    void checked(String workload) {
        if (watches(workload)) {
            tallies.get(workload).checked = true;
        }
    }

    void count(String workload, ProbeEvent event) {
        Tally tally = tallies.get(workload);
        long now = simulation.now();
        if (tally == null || now >= window.endNanos()) {
            return;
        }
        tally.checked = true;
        if (simulation.inPrelude()) {
            return;
        }
        if (now >= window.warmupNanos()) {
            tally.events.put(event, tally.of(event) + 1);
        }
        int interval = (int) (now / window.intervalNanos());
        tally.failed[interval] += event == ProbeEvent.FAILED ? 1 : 0;
        tally.killed[interval] += event == ProbeEvent.KILLED ? 1 : 0;
    }

    /** Notes that the process of a container has started or stopped answering. */
    void answers(Container container, boolean now) {
        Tally tally = tallies.get(container.workload());
        if (tally != null && tally.container.equals(container.spec().name())) {
            tally.running.add(now ? 1 : -1, Math.min(simulation.now(), window.endNanos()));
        }
    }

    /** Adds the measures of a workload, with this prefix before their names. */
    void measure(String workload, String prefix, Map<String, Double> measures) {
        Tally tally = tallies.get(workload);
        if (tally != null) {
            measures.put(prefix + FAILED, tally.of(ProbeEvent.FAILED));
            measures.put(prefix + UNREADY, tally.of(ProbeEvent.UNREADY));
            measures.put(prefix + RESTARTS, tally.of(ProbeEvent.KILLED));
        }
    }

    /** Adds the tracks of all workloads that were checked. */
    void record(Recording recording) {
        tallies.forEach((workload, tally) -> {
            if (tally.checked) {
                tally.running.add(0, window.endNanos());
                recording.add(tally.running.track("running", "Replicas that run, ready or not", workload));
                recording.add(track(RESTARTS, "Restarts by probes so far", workload, sums(tally.killed)));
                recording.add(track(FAILED, "Failed probes so far", workload, sums(tally.failed)));
            }
        });
    }

    private static List<Double> sums(double[] counts) {
        List<Double> sums = new ArrayList<>();
        double sum = 0;
        for (double count : counts) {
            sum += count;
            sums.add(sum);
        }
        return sums;
    }

    private Track track(String name, String title, String workload, List<Double> values) {
        return new Track(name, title, Measure.Unit.COUNT, workload, window.intervalNanos(), values);
    }

    /** Declares what this measures. */
    static List<Measure> measures() {
        return Measure.group(
                "Replicas",
                Measure.count(
                                FAILED,
                                "Failed probes",
                                "Number of probes and health checks that failed although the process had started up, in a"
                                        + " workload that runs a service or a group, or waits for others.")
                        .phrased("number of failed probes"),
                Measure.count(
                                UNREADY,
                                "Made unready by probes",
                                "Number of times that failed probes made a ready container unready, or health checks made"
                                        + " one unhealthy, in the same workloads as probes.failed.")
                        .phrased("number of times that probes made a container unready"),
                Measure.count(
                                RESTARTS,
                                "Restarts by probes",
                                "Number of containers that were stopped because they failed a liveness probe, a startup"
                                        + " probe or a health check, in the same workloads as probes.failed.")
                        .phrased("number of probe-triggered restarts"));
    }
}
