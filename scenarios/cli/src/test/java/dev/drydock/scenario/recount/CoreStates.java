package dev.drydock.scenario.recount;

import dev.drydock.orchestrator.deployment.DeploymentSpec;
import dev.drydock.sim.container.Container;
import dev.drydock.sim.container.ControlGroupObserver;
import dev.drydock.sim.orchestration.WorkloadSpec;
import dev.drydock.sim.processor.ControlGroup;
import dev.drydock.sim.processor.CpuQuota;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Looks after each event at the cores that each container gets. It reads none of the counters of a control group. */
final class CoreStates implements ControlGroupObserver {
    /** Use that has ended this long before time 0 affects no measured period. */
    private static final long LONG_AGO = 2 * CpuQuota.USUAL_PERIOD;

    private static final State IDLE = new State(0, false, 1);

    private record State(double cores, boolean throttled, double speed) {}

    private record Group(Container container, ControlGroup control, long created, NavigableMap<Long, State> states) {}

    /** Of all containers with one name. */
    private static final class Sums {
        double throttled;
        double lost;
        double periods;
        double throttledPeriods;
    }

    private final OrchestratorTap tap;
    private final DeploymentSpec spec;
    private final Counted counted;
    private final List<Group> groups = new ArrayList<>();
    private final List<Group> present = new ArrayList<>();
    /** The measured time for which containers had a process, by their name. */
    private final Map<String, Long> ran = new TreeMap<>();

    CoreStates(OrchestratorTap tap, DeploymentSpec spec, Counted counted) {
        this.tap = tap;
        this.spec = spec;
        this.counted = counted;
    }

    @Override
    public void grouped(Container container, ControlGroup group) {
        groups.add(new Group(container, group, tap.now(), new TreeMap<>()));
        present.add(groups.getLast());
    }

    @Override
    public void began(Container container) {
        ran.merge(container.spec().name(), timeLeft(), Long::sum);
    }

    @Override
    public void ended(Container container) {
        ran.merge(container.spec().name(), -timeLeft(), Long::sum);
    }

    @Override
    public void answers(Container container, boolean now) {}

    private long timeLeft() {
        return counted.measured(tap.inTrial(tap.now()), counted.end);
    }

    void look() {
        for (Group group : present) {
            State now = new State(group.control.coresInUse(), group.control.isThrottled(), group.control.speed());
            if (group.states.isEmpty() || !group.states.lastEntry().getValue().equals(now)) {
                group.states.put(tap.now(), now);
            }
        }
        present.removeIf(group -> group.container.state() == Container.State.GONE
                && group.states.lastEntry().getValue().equals(IDLE));
    }

    void count(Predicate<String> runsService) {
        double[] byMachine = new double[tap.world.machines().size()];
        List<WorkloadSpec> computing = spec.workloads().stream()
                .filter(each -> runsService.test(each.name())
                        || each.containers().getFirst().behaviour().cpuMillis() > 0)
                .toList();
        computing.forEach(each -> countWorkload(each.name(), byMachine));
        double used = 0;
        double offered = 0;
        double most = 0;
        for (int machine = 0; machine < byMachine.length; machine++) {
            double capacity = tap.world.machines().spec(machine).capacity().cpuMillis() / 1e3 * counted.span();
            used += byMachine[machine];
            offered += capacity;
            most = Math.max(most, byMachine[machine] / capacity);
        }
        if (!computing.isEmpty()) {
            counted.within("machines.cpu.mean", used / offered, rounding() / counted.span());
            counted.within("machines.cpu.max", most, rounding() / counted.span());
        }
    }

    /** The counters of each container are read in whole nanoseconds. */
    private double rounding() {
        return groups.size();
    }

    private void countWorkload(String workload, double[] byMachine) {
        Map<String, Sums> byName = new TreeMap<>();
        double used = 0;
        for (Group group : groups) {
            if (group.container.workload().equals(workload)) {
                double own =
                        add(group, byName.computeIfAbsent(group.container.spec().name(), name -> new Sums()));
                byMachine[group.container.machine()] += own;
                used += own;
            }
        }
        double time = (double) ran.getOrDefault(workload, 0L);
        if (time > 0) {
            double replicas = time / counted.span();
            Collection<Sums> all = byName.values();
            counted.within(workload + ".cpu", used / time, rounding() / time);
            counted.put(
                    workload + ".throttled",
                    all.stream()
                            .mapToDouble(each -> each.throttledPeriods / Math.max(1, each.periods))
                            .max()
                            .orElse(0));
            counted.put(
                    workload + ".throttled.time",
                    all.stream().mapToDouble(each -> each.throttled).max().orElse(0) / replicas);
            counted.within(
                    workload + ".cpu.wait",
                    all.stream().mapToDouble(each -> each.lost).max().orElse(0) / replicas,
                    rounding() / replicas);
        }
    }

    /** Adds what a container has lost, and returns the processor time that it has used. A period counts when it ends. */
    private double add(Group group, Sums sums) {
        double used = 0;
        Set<Long> active = new TreeSet<>();
        Set<Long> throttled = new TreeSet<>();
        for (Map.Entry<Long, State> entry : group.states.entrySet()) {
            State state = entry.getValue();
            Long next = group.states.higherKey(entry.getKey());
            long from = tap.inTrial(entry.getKey());
            long until = next == null ? counted.end : tap.inTrial(next);
            double nanos = (double) counted.measured(from, until);
            used += state.cores * nanos;
            sums.throttled += state.throttled ? nanos : 0;
            sums.lost += state.throttled ? 0 : (1 - state.speed) * nanos;
            if (until > -LONG_AGO && group.control.quota().isPresent() && (state.cores > 0 || state.throttled)) {
                CpuQuota quota = group.control.quota().orElseThrow();
                long period = quota.periodNanos();
                long first = from - Math.floorMod(entry.getKey() - group.created - quota.phaseNanos(), period);
                for (long start = first; start < until; start += period) {
                    if (state.throttled) {
                        throttled.add(start + period);
                    } else {
                        active.add(start + period);
                        active.add(start + 2 * period);
                    }
                }
            }
        }
        sums.periods += (double)
                active.stream().filter(end -> counted.isMeasured(end - 1)).count();
        sums.throttledPeriods += (double)
                throttled.stream().filter(end -> counted.isMeasured(end - 1)).count();
        return used;
    }
}
