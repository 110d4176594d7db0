package dev.drydock.orchestrator.deployment;

import dev.drydock.protocol.text.CountText;
import dev.drydock.record.Measure;
import dev.drydock.record.Measure.Better;
import dev.drydock.record.Measures;
import dev.drydock.record.ReplicaPoint;
import dev.drydock.record.course.Window;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.container.Container;
import dev.drydock.sim.machine.MachineObserver;
import dev.drydock.sim.orchestration.Orchestrator;
import dev.drydock.sim.orchestration.RouteListener;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Measures how many replicas of a workload serve, that is, are routed to and would answer. A replica that is dead or cut off
 * does not count even while it is routed to, nor does a running one that is not routed to: callers notice only this, whatever the
 * orchestrator considers available. The orchestrator's count is recorded beside it.
 */
final class ReplicaMeter implements RouteListener, MachineObserver {
    /** Limit on recorded points; later ones are dropped. */
    private static final int MAX_POINTS = 20_000;

    private final Simulation simulation;
    /** As the containers see it: its clock is ahead if they started before time 0. */
    private final Simulation ofContainers;

    private final ServingReplicas replicas;
    private final Orchestrator orchestrator;
    private final String workload;
    private final Window window;
    private final List<ReplicaPoint> points = new ArrayList<>();
    private int wanted;
    private int serving;

    /** How long after the start of the containers all wanted replicas first served; -1 until then. */
    private long complete = -1;

    private ServingTally tally;
    private boolean wasDown;
    private int most;
    private int mostWanted;
    private boolean closed;

    ReplicaMeter(
            Simulation simulation,
            ServingReplicas replicas,
            Orchestrator orchestrator,
            String workload,
            Window window) {
        this.simulation = simulation.main();
        this.ofContainers = simulation;
        this.replicas = replicas;
        this.orchestrator = orchestrator;
        this.workload = workload;
        this.window = window;
        this.tally = new ServingTally(window, 0);
    }

    @Override
    public void routed(List<Container> now) {
        replicas.routed(now);
        update();
    }

    @Override
    public void cut(int machine, boolean off) {
        update();
    }

    /** True if at least one replica serves now. */
    boolean anyServes() {
        return replicas.count() > 0;
    }

    /** True if replicas are wanted, and not all have served yet. */
    boolean isStarting() {
        return complete < 0 && wanted > 0;
    }

    /** Returns the most replicas that have served at once. */
    int most() {
        return most;
    }

    /** Says how many of the wanted replicas serve now. */
    String shortage() {
        return workload + " had " + serving + " of " + CountText.of(wanted, "replica") + " serving";
    }

    /** Returns how long before time 0 the containers were started. */
    private long earlier() {
        return ofContainers.now() - simulation.now();
    }

    ReplicaCounts counts() {
        return new ReplicaCounts(workload, wanted, serving, most, complete >= 0, wasDown);
    }

    String workload() {
        return workload;
    }

    /** Returns the number of serving replicas on each machine. */
    int[] onMachines() {
        return replicas.onMachines();
    }

    void wantedChanged() {
        if (orchestrator.needed(workload) != wanted) {
            update();
        }
    }

    /** Updates the counts, unless the load has ended. */
    void update() {
        if (closed) {
            return;
        }
        tally.add(wanted, serving, simulation.now());
        wanted = orchestrator.needed(workload);
        serving = replicas.count();
        most = Math.max(most, serving);
        mostWanted = Math.max(mostWanted, wanted);
        if (complete < 0 && serving >= wanted && wanted > 0) {
            complete = ofContainers.now();
            if (simulation.now() < window.endNanos()) {
                tally = new ServingTally(window, simulation.now());
            }
        }
        wasDown |= complete >= 0 && !simulation.inPrelude() && serving == 0 && wanted > 0;
        record();
    }

    private void record() {
        ReplicaPoint point =
                new ReplicaPoint(simulation.now(), workload, wanted, orchestrator.available(workload), serving);
        if (!points.isEmpty()) {
            ReplicaPoint last = points.get(points.size() - 1);
            if (last.wanted() == point.wanted()
                    && last.available() == point.available()
                    && last.serving() == point.serving()) {
                return;
            }
            if (last.timeNanos() == point.timeNanos()) {
                points.remove(points.size() - 1);
            }
        }
        if (points.size() < MAX_POINTS) {
            points.add(point);
        }
    }

    /** Closes the measurement at the end of the load. */
    void markEnd() {
        update();
        closed = true;
    }

    /** Adds the measures, or nothing if the workload never had a wanted replica. */
    void measure(String prefix, Map<String, Double> measures) {
        if (complete >= 0) {
            measures.put(prefix + Measures.DEPLOYED, (double) complete);
        }
        if (mostWanted > 0) {
            tally.measure(prefix, measures);
        }
    }

    /**
     * Adds durations that were unfinished at the end of the load: until all replicas first served, and with fewer than
     * wanted.
     */
    void censored(String prefix, long end, Map<String, Double> times) {
        if (complete < 0 && mostWanted > 0) {
            times.put(prefix + Measures.DEPLOYED, (double) (end + earlier()));
        }
        tally.censored(prefix, times);
    }

    /** Reports that the workload never had all wanted replicas serving; empty if it had, or wanted none. */
    Optional<String> missing() {
        return complete >= 0 || wanted == 0
                ? Optional.empty()
                : Optional.of(workload + " never had all replicas serving: at most " + most + " of " + wanted);
    }

    List<ReplicaPoint> points() {
        return points;
    }

    /** Declares what this measures. */
    static List<Measure> measures() {
        return Measure.group(
                "Replicas",
                Measure.period(
                                Measures.DEPLOYED,
                                "Time until all serve",
                                "Time from the start of the deployment until all wanted replicas first served.")
                        .stated("all replicas served after %s")
                        .with(traits -> traits.ifUnended("not all replicas served within %s")),
                Measure.share(
                                Measures.SERVING_LEAST,
                                "Serving, minimum",
                                "Smallest share of the wanted replicas that served, once all had served (throughout if they never did); a replica"
                                        + " serves if its orchestrator routes to it and it can answer, whether or not a registry lists it or clients are connected to it.")
                        .preferring(Better.HIGHER)
                        .phrased("minimum replica availability"),
                Measure.share(
                                Measures.SERVING_MEAN,
                                "Serving, mean",
                                "Mean share of the wanted replicas that served, in the same time as serving.min; 100 % while none is wanted.")
                        .preferring(Better.HIGHER)
                        .phrased("mean replica availability"),
                Measure.period(
                                Measures.DEGRADED,
                                "Degraded, total",
                                "Total time with fewer replicas serving than wanted, in the same time as serving.min.")
                        .phrased("total time with missing replicas"),
                Measure.period(
                                Measures.DEGRADED_LONGEST,
                                "Degraded, longest",
                                "Longest period with fewer replicas serving than wanted, in the same time as serving.min.")
                        .phrased("longest degraded period"),
                Measure.count(
                                Measures.REPLICAS,
                                "Replicas",
                                "Mean number of replicas that served, in the same time as serving.min.")
                        .phrased("mean number of serving replicas")
                        .preferring(Better.NEITHER));
    }
}
