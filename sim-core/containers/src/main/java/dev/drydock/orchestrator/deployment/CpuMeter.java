package dev.drydock.orchestrator.deployment;

import dev.drydock.record.Verdict;
import dev.drydock.record.course.Recording;
import dev.drydock.record.course.Window;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.container.Container;
import dev.drydock.sim.container.ControlGroupObserver;
import dev.drydock.sim.machine.Machines;
import dev.drydock.sim.orchestration.WorkloadSpec;
import dev.drydock.sim.processor.ControlGroup;
import dev.drydock.sim.processor.CpuUse;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Reads the control groups of all containers once in each interval, as cAdvisor does, for measures, curves and the {@link CpuLaw}.
 * Requests pay nothing for it, nor do runs in which no container uses processor time. Readings are rounded to nanoseconds, so that
 * their differences add up to the same measures whatever the interval.
 */
final class CpuMeter implements ControlGroupObserver {
    /** Limit on machines times intervals. Beyond it, several intervals become one. */
    private static final long MOST_READINGS = 100_000;

    /** As the containers see it: its clock is ahead if they started before time 0. */
    private final Simulation ofContainers;

    private final Simulation simulation;
    private final DeploymentSpec spec;
    private final Window window;
    private final Map<String, WorkloadCpu> workloads = new LinkedHashMap<>();
    private final MachineCpu machines;
    private final CpuLaw law = new CpuLaw();
    private final List<Watched> watched = new ArrayList<>();

    /** Number of containers that have had a control group. */
    private long containers;

    private boolean measuring;
    private boolean ended;
    private long measuredFrom;
    private long measuredNanos;
    private long lastRead;

    /** A container and its last reading. */
    private final class Watched {
        private final Container container;
        private final ControlGroup group;
        private final WorkloadCpu.Counters counters;
        private final long since = ofContainers.now();
        private CpuUse last = CpuUse.NONE;
        private double completedNanos;
        /** Time since the last reading that showed any use. */
        private long quiet;

        Watched(Container container, ControlGroup group) {
            this.container = container;
            this.group = group;
            this.counters = workload(container.workload()).counters(container.spec());
        }

        /** Returns true if there will be nothing more to read. */
        boolean read(int interval, long spanNanos) {
            quiet += spanNanos;
            // An unchanged reading adds nothing, and has been held against the law.
            if (!group.isIdleSince(lastRead) || group.completedNanos() != completedNanos) {
                count(interval, spanNanos);
            }
            // The last period that counts ends up to two periods after the last use.
            return container.state() == Container.State.GONE
                    && quiet >= 2 * container.spec().cpuPeriodNanos();
        }

        private void count(int interval, long spanNanos) {
            CpuUse now = group.use().rounded();
            CpuUse more = now.since(last);
            last = now;
            completedNanos = group.completedNanos();
            law.container(container, more.usedNanos(), spanNanos);
            law.container(container, now.usedNanos(), ofContainers.now() - since);
            law.work(container, completedNanos, now.usedNanos());
            counters.add(more, interval, measuring);
            machines.add(container.machine(), more.usedNanos());
            quiet = more.usedNanos() > 0 ? 0 : quiet;
        }
    }

    CpuMeter(Simulation ofContainers, Machines machines, DeploymentSpec spec) {
        this.ofContainers = ofContainers;
        this.simulation = ofContainers.main();
        this.window = coarser(spec.measure().window(), machines.size());
        this.machines = new MachineCpu(machines, window, law);
        this.spec = spec;
        for (WorkloadSpec each : spec.workloads()) {
            workloads.put(each.name(), new WorkloadCpu(each.name(), spec.mainContainers(each), window));
            if (spec.revisions(each).stream()
                    .flatMap(List::stream)
                    .anyMatch(container -> container.behaviour().cpuMillis() > 0)) {
                expect(each.name());
            }
        }
    }

    /** Notes that a workload can compute, so that it is measured even in a trial where it never gets that far. */
    void expect(String workload) {
        workload(workload).computes = true;
    }

    /** The orchestrator of a plug-in may give its containers names of its own. */
    private WorkloadCpu workload(String name) {
        return workloads.computeIfAbsent(name, any -> new WorkloadCpu(name, spec.mainContainers(name), window));
    }

    private static Window coarser(Window window, int machines) {
        long intervals = Math.ceilDiv(window.endNanos(), window.intervalNanos());
        long factor = Math.max(1, Math.min(intervals, Math.ceilDiv(intervals * machines, MOST_READINGS)));
        return new Window(window.warmupNanos(), window.endNanos(), factor * window.intervalNanos());
    }

    @Override
    public void grouped(Container container, ControlGroup group) {
        containers++;
        watched.add(new Watched(container, group));
    }

    @Override
    public void began(Container container) {
        running(container, 1);
    }

    @Override
    public void answers(Container container, boolean now) {
        // A process uses the processor whether or not it answers.
    }

    @Override
    public void ended(Container container) {
        running(container, -1);
    }

    private void running(Container container, int more) {
        if (!ended) {
            workload(container.workload()).running(container, more, simulation.now());
        }
    }

    long intervalNanos() {
        return window.intervalNanos();
    }

    /** Takes a reading. Use before time 0 and after the end of the load is in no interval. */
    void read() {
        long span = ofContainers.now() - lastRead;
        int interval = ended || simulation.now() == 0 ? -1 : (int) ((simulation.now() - 1) / window.intervalNanos());
        if (containers > 0) {
            int kept = 0;
            for (int i = 0; i < watched.size(); i++) {
                Watched each = watched.get(i);
                if (!each.read(interval, span) && kept++ < i) {
                    watched.set(kept - 1, each);
                }
            }
            watched.subList(kept, watched.size()).clear();
            machines.read(interval, measuring, span);
        }
        lastRead = ofContainers.now();
    }

    void markWarmup() {
        read();
        measuring = true;
        measuredFrom = simulation.now();
    }

    void markEnd() {
        read();
        measuredNanos = measuring ? simulation.now() - measuredFrom : 0;
        workloads.values().forEach(each -> each.markEnd(simulation.now()));
        measuring = false;
        ended = true;
    }

    /** Adds the measures of the machines, and of the workloads that can compute. */
    void measure(Map<String, Double> measures) {
        if (measuredNanos > 0 && workloads.values().stream().anyMatch(each -> each.computes)) {
            workloads.forEach((name, each) -> each.measure(DeploymentRun.prefix(name), measuredNanos, measures));
            machines.measure(measuredNanos, measures);
        }
    }

    void record(Recording recording) {
        workloads.values().forEach(each -> each.record(recording));
        machines.record(recording);
    }

    /** Returns the verdict of the law; none if no container could compute, as a run without services has no Little's law. */
    List<Verdict> verdicts() {
        read();
        return containers == 0 ? List.of() : List.of(law.verdict(containers));
    }
}
