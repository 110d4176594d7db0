package dev.drydock.scenario.recount;

import dev.drydock.orchestrator.deployment.DeploymentSpec;
import dev.drydock.orchestrator.deployment.PlannedUpgrade;
import dev.drydock.scenario.recount.OrchestratorTap.Call;
import dev.drydock.sim.container.CheckResult;
import dev.drydock.sim.container.Container;
import dev.drydock.sim.container.ContainerObserver;
import dev.drydock.sim.orchestration.Change;
import dev.drydock.sim.orchestration.ProbeEvent;
import dev.drydock.sim.orchestration.RolloutStatus;
import dev.drydock.sim.orchestration.WorkloadSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Counts probes, updates, back-offs and upgrades from what the orchestrator was asked, and what it and Docker reported. */
final class DeploymentEvents implements ContainerObserver {
    private static final long SECOND = 1_000_000_000L;
    private static final long OPEN = Long.MAX_VALUE;
    /** When the grammar activates a machine. */
    private static final long PLANNED_ACTIVATION = 6_137_000_000L;

    private static final Set<RolloutStatus> ENDS = Set.of(
            RolloutStatus.COMPLETED,
            RolloutStatus.PAUSED,
            RolloutStatus.ROLLBACK_COMPLETED,
            RolloutStatus.ROLLBACK_PAUSED);
    private static final Set<RolloutStatus> FAILURES =
            Set.of(RolloutStatus.PAUSED, RolloutStatus.ROLLBACK_STARTED, RolloutStatus.DEADLINE_EXCEEDED);

    private static final class Period {
        final long from;
        long until = OPEN;

        Period(long from) {
            this.from = from;
        }
    }

    private final OrchestratorTap tap;
    private final DeploymentSpec spec;
    private final Counted counted;

    DeploymentEvents(OrchestratorTap tap, DeploymentSpec spec, Counted counted) {
        this.tap = tap;
        this.spec = spec;
        this.counted = counted;
    }

    @Override
    public void answers(Container container, boolean now) {}

    @Override
    public void checkFailed(Container container) {
        probed(container, ProbeEvent.FAILED);
    }

    @Override
    public void unhealthy(Container container, CheckResult last) {
        probed(container, ProbeEvent.UNREADY);
    }

    private void probed(Container container, ProbeEvent event) {
        tap.calls.add(new Call(
                tap.now(), tap.world.simulation().inPrelude(), "probed", List.of(container.workload(), event), null));
    }

    private long time(Call call) {
        return tap.inTrial(call.time());
    }

    void count(Predicate<String> runsService) {
        tap.calls.removeIf(call -> time(call) > counted.end);
        for (WorkloadSpec workload : spec.workloads()) {
            String name = workload.name();
            if (runsService.test(name)
                    && !workload.containers().getFirst().checks().isEmpty()) {
                counted.put(name + ".probes.failed", probes(name, ProbeEvent.FAILED));
                counted.put(name + ".probes.unready", probes(name, ProbeEvent.UNREADY));
                counted.put(name + ".probes.restarts", probes(name, ProbeEvent.KILLED));
            }
            if (spec.changes().stream().anyMatch(each -> each.change().updated().equals(Optional.of(name)))) {
                countUpdates(name);
            }
            if (workload.kube().filter(terms -> !terms.quotas().isEmpty()).isPresent()) {
                countBackOffs(name);
            }
        }
        countUpgrades();
    }

    private double probes(String workload, ProbeEvent event) {
        return (double) tap.of("probed", workload).stream()
                .filter(call -> call.arguments().contains(event) && !call.inPrelude() && counted.isMeasured(time(call)))
                .count();
    }

    private void countUpdates(String workload) {
        List<Period> updates = new ArrayList<>();
        Set<Integer> failed = new TreeSet<>();
        int begun = 0;
        for (Call call : tap.calls) {
            if (call.arguments().getFirst() instanceof Change change
                    && change.updated().equals(Optional.of(workload))) {
                updates.add(new Period(time(call)));
            } else if (call.arguments().getLast() instanceof RolloutStatus status
                    && call.arguments().contains(workload)) {
                if (status == RolloutStatus.UPDATING) {
                    if (begun == updates.size()) {
                        // It was resumed without a request.
                        updates.add(new Period(time(call)));
                    }
                    begun = updates.size();
                    updates.getLast().until = OPEN;
                }
                if (FAILURES.contains(status) && begun > 0) {
                    failed.add(begun);
                }
                if (ENDS.contains(status)) {
                    updates.forEach(each -> each.until = Math.min(each.until, time(call)));
                }
            }
        }
        counted.put(workload + ".rollouts.failed", failed.size());
        putLongest(workload + ".rollout", updates);
    }

    private void putLongest(String name, List<Period> periods) {
        periods.stream()
                .mapToDouble(each -> (double) (Math.min(each.until, counted.end) - each.from))
                .max()
                .ifPresent(
                        longest -> counted.put(name, longest, periods.stream().anyMatch(each -> each.until == OPEN)));
    }

    private void countBackOffs(String workload) {
        List<Long> open = new ArrayList<>(tap.of("backsOff", workload).stream()
                .map(this::time)
                .filter(time -> time < counted.end)
                .toList());
        long longest = 0;
        for (Call call : tap.of("backedOff", workload)) {
            Long from = time(call) - (long) call.arguments().get(1);
            open.remove(from);
            longest = Math.max(longest, call.arguments().contains(true) ? counted.measured(from, time(call)) : 0);
        }
        for (long from : open) {
            longest = Math.max(longest, counted.measured(from, OPEN));
        }
        counted.put(workload + ".controller.backOff", (double) longest, !open.isEmpty());
    }

    private void countUpgrades() {
        List<Period> upgrades = new ArrayList<>();
        List<Long> blocked = new ArrayList<>();
        for (PlannedUpgrade plan : spec.upgrades()) {
            Period upgrade = new Period(Math.round(plan.at().mean()));
            upgrade.until =
                    plan.machines().stream().mapToLong(this::inUseAgain).max().orElseThrow();
            if (upgrade.from <= counted.end) {
                upgrades.add(upgrade);
            }
            plan.machines().stream()
                    .flatMap(machine -> tap.of("obstacle", machine).stream())
                    .filter(call -> ((Optional<?>) call.result()).isPresent() && time(call) < counted.end)
                    .forEach(call -> blocked.add(time(call)));
        }
        putLongest("upgrade", upgrades);
        if (!upgrades.isEmpty()) {
            counted.put(
                    "upgrade.held",
                    blocked.stream()
                            .mapToDouble(time -> (double) counted.measured(time, time + SECOND))
                            .sum(),
                    blocked.stream().anyMatch(time -> time + SECOND >= counted.end));
        }
    }

    private long inUseAgain(int machine) {
        return tap.of("change", new Change.Activate(machine)).stream()
                .mapToLong(this::time)
                .filter(time -> time != PLANNED_ACTIVATION)
                .findFirst()
                .orElse(OPEN);
    }
}
