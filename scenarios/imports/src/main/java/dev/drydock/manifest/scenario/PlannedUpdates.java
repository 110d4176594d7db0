package dev.drydock.manifest.scenario;

import dev.drydock.manifest.Imported;
import dev.drydock.sim.container.ContainerSpec;
import dev.drydock.sim.container.HealthCheck;
import dev.drydock.sim.orchestration.Dependency;
import dev.drydock.sim.orchestration.Dependency.Condition;
import dev.drydock.sim.orchestration.KubeTerms;
import dev.drydock.sim.orchestration.KubeTerms.Strategy;
import dev.drydock.sim.orchestration.SwarmTerms;
import dev.drydock.sim.orchestration.WorkloadSpec;
import dev.drydock.sim.orchestration.WorkloadSpec.Kind;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Schedule of updates for imported workloads: everything runs before the first one, and each has time to finish. */
final class PlannedUpdates {
    /** Maximum number of updates; more would take too long to simulate. */
    static final int MOST = 30;

    private static final long MINUTE = 60;
    /** Seconds for a container to start or stop and for the orchestrator to notice; a generous estimate. */
    private static final long TURN = 15;

    /** Workloads that must complete before others start. */
    private final Set<String> awaited;

    private final Map<String, WorkloadSpec> workloads = new HashMap<>();
    private final Map<String, Long> starts = new HashMap<>();
    private final Map<String, Long> minutes = new LinkedHashMap<>();
    private long end;

    PlannedUpdates(Imported imported) {
        awaited = imported.workloads().stream()
                .flatMap(each -> each.dependsOn().stream())
                .filter(each -> each.condition() == Condition.COMPLETED)
                .map(Dependency::on)
                .collect(Collectors.toSet());
        imported.workloads().forEach(each -> workloads.put(each.name(), each));
        long all = imported.workloads().stream()
                .mapToLong(each -> startOf(each.name()))
                .max()
                .orElse(0);
        end = 1 + roundedUp(all + imported.workloads().size());
        for (WorkloadSpec workload : imported.workloads()) {
            if (isUpdated(workload) && minutes.size() < MOST) {
                minutes.put(workload.name(), end);
                end += roundedUp(updateOf(workload));
            }
        }
    }

    private static long roundedUp(long seconds) {
        return (seconds + MINUTE - 1) / MINUTE;
    }

    /** Minute of each workload's update, in the order of the files. */
    Map<String, Long> minutes() {
        return minutes;
    }

    /** Minute by which everything should be finished. */
    long end() {
        return end;
    }

    /** Returns true if other workloads wait for this one to complete, such as a database migration. */
    boolean isOneOff(WorkloadSpec workload) {
        return awaited.contains(workload.name());
    }

    /** Returns true for workloads that keep running and that an orchestrator replaces by itself. */
    private boolean isUpdated(WorkloadSpec workload) {
        boolean replaces = workload.kind() != Kind.SINGLE
                && workload.kube()
                        .map(KubeTerms::rollout)
                        .filter(rollout -> rollout.strategy() == Strategy.ON_DELETE || rollout.partition() > 0)
                        .isEmpty();
        return replaces && !isOneOff(workload) && (workload.replicas() > 0 || workload.kind() == Kind.GLOBAL);
    }

    /** Seconds until all replicas of a workload serve, including the start of its dependencies. */
    private long startOf(String name) {
        Long known = starts.get(name);
        if (known != null || !workloads.containsKey(name)) {
            return known == null ? 0 : known;
        }
        starts.put(name, 0L);
        WorkloadSpec workload = workloads.get(name);
        long before = workload.dependsOn().stream()
                .map(Dependency::on)
                .mapToLong(this::startOf)
                .max()
                .orElse(0);
        long own = turn(workload) * (workload.kind() == Kind.STATEFUL ? Math.max(1, workload.replicas()) : 1);
        starts.put(name, before + own);
        return before + own;
    }

    /** Seconds until one replica has started and is known to be healthy. */
    private static long turn(WorkloadSpec workload) {
        long longest = 0;
        for (List<ContainerSpec> containers : List.of(workload.containers(), workload.init())) {
            for (ContainerSpec container : containers) {
                long checks = container.health().map(PlannedUpdates::success).orElse(0L)
                        + container.startup().map(PlannedUpdates::success).orElse(0L)
                        + container.readiness().map(PlannedUpdates::success).orElse(0L);
                longest = Math.max(longest, checks);
            }
        }
        return TURN + workload.init().size() + longest;
    }

    private static long success(HealthCheck check) {
        return (check.delayNanos() + check.successes() * check.intervalNanos()) / 1_000_000_000L + 1;
    }

    private static long updateOf(WorkloadSpec workload) {
        int replicas = workload.kind() == Kind.GLOBAL ? 10 : workload.replicas();
        SwarmTerms.Update update = workload.swarm().map(SwarmTerms::update).orElse(SwarmTerms.Update.DEFAULT);
        long atOnce = workload.kube().isPresent() || update.parallelism() == 1
                ? 1
                : update.parallelism() == 0 ? Math.max(1, replicas) : update.parallelism();
        long waits = update.delayNanos()
                + workload.kube().map(KubeTerms::minReadyNanos).orElse(0L);
        long grace = workload.kube().map(KubeTerms::graceNanos).orElse(0L);
        long each = turn(workload) + (waits + grace) / 1_000_000_000L;
        return (replicas + atOnce - 1) / atOnce * each + update.monitorNanos() / 1_000_000_000L + TURN;
    }
}
