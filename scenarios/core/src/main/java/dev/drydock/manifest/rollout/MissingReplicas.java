package dev.drydock.manifest.rollout;

import dev.drydock.orchestrator.deployment.DeploymentSpec;
import dev.drydock.orchestrator.kube.deployment.Fenceposts;
import dev.drydock.protocol.text.ListText;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.Measures;
import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.report.servers.WorkloadsSection;
import dev.drydock.scenario.Scenario;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.sim.container.ContainerSpec;
import dev.drydock.sim.orchestration.Change;
import dev.drydock.sim.orchestration.KubeTerms;
import dev.drydock.sim.orchestration.KubeTerms.IntOrPercent;
import dev.drydock.sim.orchestration.KubeTerms.Rollout;
import dev.drydock.sim.orchestration.SwarmTerms;
import dev.drydock.sim.orchestration.WorkloadSpec;
import dev.drydock.verdict.UpdateVerdict;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Says why fewer replicas serve during an update, with the keys as the files spell them.
 *
 * <p>The update's strategy explains as many missing replicas as it may stop at once. A missing probe is blamed only if
 * more than those were missing in a trial.
 *
 * @param workload the new revision
 * @param missing the largest share of the replicas that did not serve
 */
record MissingReplicas(String orchestrator, WorkloadSpec workload, double missing) {
    /** The number of replicas that a strategy stops before their replacements are ready. */
    private record Stopped(int count, String reason) {
        static final Stopped NONE = new Stopped(0, "");
    }

    /**
     * Returns the causes for the workload that loses the most under each orchestrator; equal ones are said once. Any {@link Skew}
     * follows them, and a {@link SlowController} comes first.
     */
    static List<String> of(ScenarioRun run, RunRecord record, List<String> workloads) {
        Map<String, List<String>> orchestrators = new LinkedHashMap<>();
        List<String> sentences = new ArrayList<>();
        List<String> skews = new ArrayList<>();
        for (int i = 0; i < record.variants().size(); i++) {
            VariantRecord variant = record.variants().get(i);
            Scenario scenario = run.loaded().variants().get(i).scenario();
            DeploymentSpec deployment =
                    scenario.trial(run.protocols()).deployment().orElseThrow();
            String name = orchestrator(scenario);
            if (name.equals("kubernetes")) {
                workloads.stream()
                        .flatMap(each -> SlowController.in(variant, each).stream())
                        .limit(1)
                        .forEach(sentences::add);
                workloads.forEach(each -> Skew.after(variant, deployment, each).ifPresent(skews::add));
            }
            List<String> others = new ArrayList<>();
            for (String each : workloads) {
                Optional<String> reset = name.equals("kubernetes") && missing(variant, each) > 0
                        ? reset(deployment, each, workloads.size() > 1)
                        : Optional.empty();
                if (reset.isPresent()) {
                    orchestrators
                            .computeIfAbsent(reset.get(), any -> new ArrayList<>())
                            .add(name);
                } else {
                    others.add(each);
                }
            }
            others.stream()
                    .flatMap(each -> revision(deployment, each).stream())
                    .map(each -> new MissingReplicas(name, each, missing(variant, each.name())))
                    .filter(each -> each.missing() > 0)
                    .max(Comparator.comparingDouble(MissingReplicas::missing))
                    .flatMap(each -> each.text(workloads.size() > 1))
                    .ifPresent(text -> orchestrators
                            .computeIfAbsent(text, any -> new ArrayList<>())
                            .add(name));
        }
        orchestrators.forEach((text, names) ->
                sentences.add((names.size() == record.variants().size()
                                ? "Replicas"
                                : "Under " + ListText.of(names, "and") + ", replicas")
                        + text));
        sentences.addAll(skews);
        return sentences;
    }

    /** Returns the name of the orchestrator of one variant. */
    static String orchestrator(Scenario scenario) {
        return scenario.nodes()
                .orElseThrow()
                .deployed()
                .orElseThrow()
                .orchestrators()
                .getFirst()
                .name();
    }

    /** Returns 0 if the update fails, which is then the cause, or if the workload lacked replicas before it too. */
    private static double missing(VariantRecord variant, String workload) {
        UpdateVerdict verdict = new UpdateVerdict(variant, List.of(workload));
        return verdict.failure().isPresent() || WorkloadsSection.neverAllServed(variant, workload.replace('.', '-'))
                ? 0
                : 1
                        - verdict.summary(workload, Measures.SERVING_LEAST)
                                .map(MeasureSummary::min)
                                .orElse(1.0);
    }

    /** Returns the rest of a sentence if applying the files ends replicas that their autoscaler needs. */
    private static Optional<String> reset(DeploymentSpec deployment, String name, boolean named) {
        Optional<KubeTerms> terms = updated(deployment, name).flatMap(WorkloadSpec::kube);
        int stated = terms.flatMap(KubeTerms::statedReplicas).orElse(0);
        int min = terms.flatMap(KubeTerms::autoscaler)
                .map(KubeTerms.Autoscaler::min)
                .orElse(0);
        int running = new MissingReplicas("kubernetes", first(deployment, name), 0).replicas();
        if (stated == 0 || stated >= Math.min(min, running)) {
            return Optional.empty();
        }
        return Optional.of(
                (named ? " of " + name : "") + " are missing because kubectl apply resets them from " + running
                        + " to " + stated + ", below minReplicas (" + min
                        + "), as spec.replicas says.");
    }

    private static WorkloadSpec first(DeploymentSpec deployment, String name) {
        return deployment.workloads().stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    /** Returns the new revision; empty if the number of replicas changes too, which alone changes their share. */
    private static Optional<WorkloadSpec> revision(DeploymentSpec deployment, String name) {
        return updated(deployment, name)
                .filter(now -> now.replicas() == first(deployment, name).replicas());
    }

    /** Returns a workload as its update makes it; empty if it has none. */
    static Optional<WorkloadSpec> updated(DeploymentSpec deployment, String name) {
        WorkloadSpec old = first(deployment, name);
        return deployment.changes().stream()
                .flatMap(planned -> switch (planned.change()) {
                    case Change.Update update ->
                        Stream.of(old.revised(update.containers()))
                                .filter(any -> update.workload().equals(name));
                    case Change.Redeploy redeploy ->
                        Stream.of(redeploy.to()).filter(to -> to.name().equals(name));
                    default -> Stream.<WorkloadSpec>empty();
                })
                .findFirst();
    }

    /** Returns the rest of a sentence about replicas; empty if the cause is not known. */
    private Optional<String> text(boolean named) {
        String start = (named ? " of " + workload.name() : "") + " are missing because ";
        if (orchestrator.equals("compose")) {
            return Optional.of(start + "docker compose has no rolling update.");
        } else if (!orchestrator.equals("swarm") && !orchestrator.equals("kubernetes")) {
            return Optional.empty();
        }
        Stopped stopped = workload.kube().map(this::ofManifest).orElseGet(this::ofStack);
        String probe = workload.kube().isPresent() ? "readinessProbe" : "healthcheck";
        boolean unprobed = isReadyTooEarly();
        List<String> reasons = new ArrayList<>();
        if (stopped.count() > 0) {
            reasons.add(stopped.reason());
        }
        // The number of a global workload's replicas is not in its specification.
        boolean beyond = stopped.count() == 0
                || (workload.kind() != WorkloadSpec.Kind.GLOBAL && Math.round(missing * replicas()) > stopped.count());
        if (unprobed && beyond) {
            reasons.add("without a " + probe + " a new one counts as ready as soon as it runs");
        } else if (reasons.isEmpty()
                && workload.kube().filter(this::stopsBeforeRouting).isPresent()) {
            reasons.add("without a preStop hook an old one stops before kube-proxy routes to its replacement");
        }
        return reasons.isEmpty() ? Optional.empty() : Optional.of(start + String.join(", and ", reasons) + ".");
    }

    /** Routes lag behind readiness, which explains as many missing pods as are replaced at once. */
    private boolean stopsBeforeRouting(KubeTerms terms) {
        return orchestrator.equals("kubernetes")
                && workload.kind() == WorkloadSpec.Kind.REPLICATED
                && Math.round(missing * replicas())
                        <= Fenceposts.of(terms.rollout(), replicas()).surge()
                && workload.containers().stream()
                        .allMatch(each -> terms.container(each.name()).preStopNanos() == 0);
    }

    private boolean isReadyTooEarly() {
        return workload.containers().stream()
                        .anyMatch(each -> each.behaviour().ready().mean() > 0)
                && workload.containers().stream().noneMatch(this::isProbed);
    }

    /** Under Swarm, a liveness probe becomes the health check. */
    private boolean isProbed(ContainerSpec container) {
        return container
                        .health()
                        .or(container::readiness)
                        .or(container::startup)
                        .isPresent()
                || (orchestrator.equals("swarm") && container.liveness().isPresent());
    }

    private int replicas() {
        return workload.kube()
                .flatMap(KubeTerms::autoscaler)
                .filter(any -> orchestrator.equals("kubernetes"))
                .map(scaler -> Math.min(scaler.max(), Math.max(scaler.min(), workload.replicas())))
                .orElse(workload.replicas());
    }

    private Stopped ofManifest(KubeTerms terms) {
        Rollout rollout = terms.rollout();
        if (rollout.strategy() == KubeTerms.Strategy.RECREATE) {
            return new Stopped(replicas(), "the strategy Recreate stops all old ones first");
        }
        return switch (workload.kind()) {
            case STATEFUL -> new Stopped(1, "a StatefulSet stops each pod before it starts its replacement");
            case SINGLE -> Stopped.NONE;
            case GLOBAL ->
                orchestrator.equals("swarm")
                        ? new Stopped(1, "Swarm stops each task of a DaemonSet before it starts its replacement")
                        : rollout.equals(Rollout.DEFAULT)
                                        || rollout.maxUnavailable().value() > 0
                                ? new Stopped(
                                        1,
                                        "a DaemonSet without maxSurge stops each pod before it starts its replacement")
                                : Stopped.NONE;
            case REPLICATED -> {
                IntOrPercent most = rollout.maxUnavailable();
                int count = Fenceposts.of(rollout, replicas()).unavailable();
                yield new Stopped(
                        count,
                        "maxUnavailable (" + most.value() + (most.percent() ? "%" : "") + ") lets " + count + " of "
                                + replicas() + " stop before a new one is ready");
            }
        };
    }

    private Stopped ofStack() {
        SwarmTerms.Update update = workload.swarm().orElse(SwarmTerms.DEFAULT).update();
        if (update.order() == SwarmTerms.Order.START_FIRST) {
            return Stopped.NONE;
        }
        return new Stopped(
                update.parallelism() == 0 ? Math.max(1, replicas()) : update.parallelism(),
                "update_config.order is stop-first, which stops "
                        + (update.parallelism() == 0 ? "all" : update.parallelism() + " at a time")
                        + " before a new one starts");
    }
}
