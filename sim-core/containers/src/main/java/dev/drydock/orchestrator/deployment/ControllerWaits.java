package dev.drydock.orchestrator.deployment;

import dev.drydock.record.Measure;
import dev.drydock.record.course.Periods;
import dev.drydock.sim.Simulation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Measures how long controllers hold back their own requests. */
public final class ControllerWaits {
    public static final String RATE_LIMITED = "controller.rateLimited";
    public static final String BACK_OFF = "controller.backOff";

    /** All times are by the clock of the containers, which is ahead if they started before time 0. */
    private final Simulation simulation;

    private final DeploymentSpec spec;
    private final Map<String, Waits> workloads = new TreeMap<>();

    private final class Waits {
        private final Periods limited = new Periods(spec.measure().window());
        private final Periods backOffs = new Periods(spec.measure().window());
        /** When each back-off that is under way began. */
        private final List<Long> backingOff = new ArrayList<>();
        /** The last wait for the rate limit, which may still grow. */
        private long from;

        private long until;
    }

    ControllerWaits(Simulation simulation, DeploymentSpec spec) {
        this.simulation = simulation;
        this.spec = spec;
    }

    private Waits of(String workload) {
        return workloads.computeIfAbsent(workload, name -> new Waits());
    }

    private long inTrial(long time) {
        return time - simulation.now() + simulation.main().now();
    }

    void rateLimited(String workload, long nanos) {
        Waits waits = of(workload);
        if (waits.until < simulation.now()) {
            waits.limited.add(inTrial(waits.from), inTrial(waits.until));
            waits.from = simulation.now();
            waits.until = simulation.now();
        }
        waits.until += nanos;
    }

    void backsOff(String workload) {
        of(workload).backingOff.add(simulation.now());
    }

    void backedOff(String workload, long nanos, boolean delayedPod) {
        Long since = simulation.now() - nanos;
        of(workload).backingOff.remove(since);
        if (delayedPod) {
            of(workload).backOffs.add(inTrial(since), simulation.main().now());
        }
    }

    /** Adds the measures and the lower bounds of a workload at the end of the load. */
    void markEnd(String workload, Map<String, Double> measures, Map<String, Double> censored) {
        if (!spec.orchestrator().name().equals("kubernetes") && !workloads.containsKey(workload)) {
            return;
        }
        String prefix = DeploymentRun.prefix(workload);
        Waits waits = of(workload);
        waits.limited.add(inTrial(waits.from), inTrial(waits.until));
        (waits.limited.isOpen() ? censored : measures).put(prefix + RATE_LIMITED, (double) waits.limited.total());
        if (waits.backOffs.longest() > 0
                || spec.definitions(workload)
                        .flatMap(each -> each.kube().stream())
                        .anyMatch(terms -> !terms.quotas().isEmpty())) {
            waits.backingOff.forEach(since -> waits.backOffs.addOpen(inTrial(since)));
            (waits.backOffs.isOpen() ? censored : measures).put(prefix + BACK_OFF, (double) waits.backOffs.longest());
        }
    }

    static List<Measure> measures() {
        return Measure.group(
                "Replicas",
                Measure.time(
                                RATE_LIMITED,
                                "Held by the rate limit",
                                "Total time for which a Kubernetes controller waited for its rate limit to create or"
                                        + " delete pods.")
                        .phrased("time for which the controller was rate limited"),
                Measure.time(
                                BACK_OFF,
                                "Longest back-off",
                                "Longest time for which a Kubernetes controller backed off before it created a pod"
                                        + " that a quota had refused; a back-off that another event cut short does not count.")
                        .phrased("longest back-off of the controller"));
    }
}
