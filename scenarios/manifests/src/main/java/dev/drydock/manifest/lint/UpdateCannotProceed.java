package dev.drydock.manifest.lint;

import dev.drydock.manifest.QuotaUse;
import dev.drydock.manifest.VolumeUse;
import dev.drydock.orchestrator.kube.deployment.Fenceposts;
import dev.drydock.protocol.text.CountText;
import dev.drydock.sim.orchestration.KubeTerms;
import dev.drydock.sim.orchestration.KubeTerms.Rollout;
import dev.drydock.sim.orchestration.KubeTerms.Strategy;
import dev.drydock.sim.orchestration.SwarmTerms;
import dev.drydock.sim.orchestration.SwarmTerms.Order;
import dev.drydock.sim.orchestration.WorkloadSpec;
import java.util.List;
import java.util.Optional;

/** Finds updates that start an additional replica before an old one stops, although that replica cannot run. */
final class UpdateCannotProceed implements LintRule {
    @Override
    public String name() {
        return "update-cannot-proceed";
    }

    @Override
    public String source() {
        return "kubernetes, pkg/controller/deployment/rolling.go; swarmkit, manager/orchestrator/update/updater.go: it"
                + " waits without a limit until the new task runs";
    }

    @Override
    public String advice() {
        return "Stop an old replica first if machines, quotas or volumes allow no additional one.";
    }

    @Override
    public Level level() {
        return Level.ERROR;
    }

    @Override
    public void check(Project project, Report report) {
        QuotaUse quotas = project.quotaUse();
        for (WorkloadSpec workload : project.workloads()) {
            Optional<SwarmTerms> startsFirst =
                    project.stack(workload).filter(terms -> terms.update().order() == Order.START_FIRST);
            if (workload.kind() == WorkloadSpec.Kind.GLOBAL) {
                project.kube(workload).ifPresent(terms -> daemons(workload, terms, quotas, project, report));
                startsFirst
                        .flatMap(terms -> blockedBeside(workload, project))
                        .ifPresent(why -> report.add(
                                workload,
                                "deploy/update_config/order",
                                "start-first starts a new task beside the old one on each machine, but " + why
                                        + ": the update waits for ever",
                                "deploy.update_config.order: stop-first"));
            } else if (workload.kind() == WorkloadSpec.Kind.REPLICATED && workload.replicas() > 0) {
                project.kube(workload).ifPresent(terms -> kube(workload, terms, quotas, project, report));
                startsFirst.ifPresent(terms -> swarm(workload, terms, project, report));
            }
        }
    }

    private static void daemons(
            WorkloadSpec workload, KubeTerms terms, QuotaUse quotas, Project project, Report report) {
        if (terms.rollout().strategy() == Strategy.ROLLING_UPDATE
                && terms.rollout().maxSurge().value() > 0) {
            blockedBeside(workload, project)
                    .or(() -> overQuota(workload, quotas))
                    .ifPresent(why -> report.add(
                            workload,
                            "spec/updateStrategy",
                            "maxSurge starts a new pod beside the old one on each machine, but " + why
                                    + ": the update waits for ever",
                            "maxUnavailable: 1 and maxSurge: 0"));
        }
    }

    /** The reason why some machine cannot run a second replica of a global workload. */
    private static Optional<String> blockedBeside(WorkloadSpec workload, Project project) {
        List<Integer> ports = ReplicaSpread.hostPorts(workload).numbers();
        if (!ports.isEmpty()) {
            return Optional.of("the old one occupies port " + ports.getFirst());
        }
        return refusal(workload, project).map(why -> "not every machine can run it (" + why + ")");
    }

    private static Optional<String> overQuota(WorkloadSpec workload, QuotaUse quotas) {
        return quotas.refusal(workload, 1).map(why -> "the quota has no room for it (" + why + ")");
    }

    private static void kube(WorkloadSpec workload, KubeTerms terms, QuotaUse quotas, Project project, Report report) {
        Rollout rollout = terms.rollout();
        if (rollout.strategy() != Strategy.ROLLING_UPDATE) {
            return;
        }

        int unavailable = rollout.maxUnavailable().roundedDown(workload.replicas());
        if (Fenceposts.of(rollout, workload.replicas()).unavailable() > unavailable
                && rollout.maxUnavailable().value() > 0) {
            report.add(
                    workload,
                    "spec/strategy/rollingUpdate/maxUnavailable",
                    "maxUnavailable: " + rollout.maxUnavailable().value() + "% of " + workload.replicas()
                            + " rounds down to 0 and maxSurge is 0: the update only continues because Kubernetes then"
                            + " uses 1",
                    "maxUnavailable: 1");
        } else if (VolumeUse.startsFirst(workload)) {
            VolumeShared.exclusive(workload, project).stream()
                    .findFirst()
                    .ifPresent(claim -> report.add(
                            workload,
                            "spec/strategy",
                            "an update keeps the old pod until the new one is ready, but the new one cannot use "
                                    + claim.described()
                                    + (claim.onePod()
                                            ? " before the old one ends"
                                            : " unless it happens to run on the same machine")
                                    + ": it waits until its deadline and fails",
                            "strategy: { type: Recreate }"));
            overQuota(workload, quotas)
                    .or(() -> Optional.of(blocked(workload, project))
                            .filter(why -> !why.isEmpty())
                            .map(why -> "no machine can run it (" + why + ")"))
                    .ifPresent(why -> report.add(
                            workload,
                            "spec/strategy",
                            "an update first starts a new replica in addition to the "
                                    + CountText.of(workload.replicas(), "old one") + ", which must keep running, but "
                                    + why + ": it waits until its deadline and fails",
                            "maxUnavailable: 1 and maxSurge: 0"));
        }
    }

    private static void swarm(WorkloadSpec workload, SwarmTerms terms, Project project, Report report) {
        String why = blocked(workload, project);
        if (!why.isEmpty()) {
            report.add(
                    workload,
                    "deploy/update_config/order",
                    "start-first starts a new task in addition to the " + CountText.of(workload.replicas(), "old one")
                            + ", but no machine can run it (" + why + "): the update waits for ever",
                    "deploy.update_config.order: stop-first");
        } else if (project.machines().isEmpty() && !terms.hostPorts().isEmpty()) {
            report.add(
                    workload,
                    "deploy/update_config/order",
                    "start-first starts a new task in addition to the old ones, but each occupies port "
                            + terms.hostPorts().get(0)
                            + " of its machine: if there are only as many machines as replicas, the update waits for"
                            + " ever",
                    "deploy.update_config.order: stop-first");
        }
    }

    /** The reason why no machine can run another replica while all workloads of the files run; empty if one can. */
    private static String blocked(WorkloadSpec workload, Project project) {
        return refusal(workload, project)
                .filter(why -> project.placement().result(workload).pending() == 0)
                .orElse("");
    }

    private static Optional<String> refusal(WorkloadSpec workload, Project project) {
        return project.machines().isEmpty() ? Optional.empty() : project.room().refusal(workload);
    }
}
