package dev.drydock.orchestrator.swarm;

import dev.drydock.orchestrator.placement.Selectors;
import dev.drydock.orchestrator.swarm.scheduling.Constraint;
import dev.drydock.orchestrator.swarm.scheduling.NodeInfo;
import dev.drydock.sim.container.ContainerSpec;
import dev.drydock.sim.container.ContainerSpecBuilder;
import dev.drydock.sim.container.HealthCheck;
import dev.drydock.sim.container.RestartPolicy;
import dev.drydock.sim.orchestration.KubeTerms;
import dev.drydock.sim.orchestration.KubeTerms.NodeTerm;
import dev.drydock.sim.orchestration.KubeTerms.Requirement;
import dev.drydock.sim.orchestration.KubeTerms.Strategy;
import dev.drydock.sim.orchestration.SwarmTerms;
import dev.drydock.sim.orchestration.SwarmTerms.FailureAction;
import dev.drydock.sim.orchestration.SwarmTerms.Order;
import dev.drydock.sim.orchestration.SwarmTermsBuilder;
import dev.drydock.sim.orchestration.WorkloadSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Translates a workload of a Kubernetes manifest into a Swarm service, as an engineer would write it.
 *
 * <ul>
 *   <li>Only the first of several containers runs; init containers are dropped.
 *   <li>A readiness probe, else a startup probe, else a liveness probe becomes the health check, with its delay as
 *     start period; the engine's own restart policy is none.
 *   <li>A rolling update that may have unavailable pods stops old tasks first, as many at a time as may be unavailable;
 *     otherwise it starts new tasks first, as many at a time as may be surplus. Both are rounded as Kubernetes does.
 *     Recreate stops all at once, and no strategy stops one at a time. minReadySeconds becomes the delay.
 *   <li>A StatefulSet is replaced one task after the other; a Pod is a service with one task.
 *   <li>Node selectors and required node affinity of a single term with {@code In} one value, or {@code NotIn}, become
 *     constraints; a required anti-affinity to itself by host becomes a limit of one replica per node; topology spread
 *     constraints over something other than hosts become preferences.
 *   <li>Priorities, tolerations and taints, disruption budgets, autoscalers and all other affinity are ignored, because
 *     Swarm has none of them.
 * </ul>
 */
final class Derivation {
    private static final String HOST = "kubernetes.io/hostname";
    private static final String LABEL = "node.labels.";

    private Derivation() {}

    static boolean isGlobal(WorkloadSpec workload) {
        return workload.kind() == WorkloadSpec.Kind.GLOBAL;
    }

    static int replicas(WorkloadSpec workload) {
        return workload.kind() == WorkloadSpec.Kind.SINGLE ? 1 : workload.replicas();
    }

    /** Returns the service for a workload. */
    static SwarmServiceSpec service(WorkloadSpec workload) {
        SwarmTerms terms = terms(workload);
        ContainerSpec container = container(workload.containers());
        TaskSpec task = workload.swarm().isPresent()
                ? TaskSpec.of(container, terms)
                : TaskSpec.of(container, terms, Constraint::translated);
        return SwarmServiceSpec.of(replicas(workload), task, terms);
    }

    /** Returns the container of a task. */
    static ContainerSpec container(List<ContainerSpec> containers) {
        ContainerSpec first = containers.getFirst();
        Optional<HealthCheck> health = first.health()
                .or(() ->
                        first.readiness().or(first::startup).or(first::liveness).map(Derivation::dockers));
        return ContainerSpecBuilder.builder(first)
                .health(health)
                .startup(Optional.empty())
                .readiness(Optional.empty())
                .liveness(Optional.empty())
                .restart(RestartPolicy.NO)
                .build();
    }

    private static HealthCheck dockers(HealthCheck probe) {
        return new HealthCheck(
                0,
                probe.intervalNanos(),
                probe.timeoutNanos(),
                probe.retries(),
                1,
                Math.max(probe.startPeriodNanos(), probe.delayNanos()),
                Math.min(probe.startIntervalNanos(), probe.intervalNanos()),
                probe.queued(),
                probe.deep());
    }

    static SwarmTerms terms(WorkloadSpec workload) {
        return workload.swarm()
                .orElseGet(
                        () -> workload.kube().map(kube -> terms(workload, kube)).orElse(SwarmTerms.DEFAULT));
    }

    private static SwarmTerms terms(WorkloadSpec workload, KubeTerms kube) {
        SwarmTerms.Update update = update(workload, kube);
        boolean apart = kube.affinity().requiredApart().stream()
                .anyMatch(term -> term.topologyKey().equals(HOST) && Selectors.selectsItself(term, workload));
        return SwarmTermsBuilder.builder(SwarmTerms.DEFAULT)
                .constraints(constraints(kube))
                .spreadOver(kube.spreads().stream()
                        .map(KubeTerms.Spread::topologyKey)
                        .filter(key -> !key.equals(HOST))
                        .map(key -> LABEL + key)
                        .toList())
                .maxReplicasPerNode(apart ? 1 : 0)
                .ports(kube.ports())
                .update(update)
                .rollback(update)
                .build();
    }

    private static SwarmTerms.Update update(WorkloadSpec workload, KubeTerms kube) {
        KubeTerms.Rollout rollout = kube.rollout();
        int parallelism = 1;
        Order order = Order.STOP_FIRST;
        if (rollout.strategy() == Strategy.RECREATE) {
            parallelism = 0;
        } else if (rollout.strategy() == Strategy.ROLLING_UPDATE && workload.kind() == WorkloadSpec.Kind.REPLICATED) {
            int lacking = Math.min(workload.replicas(), rollout.maxUnavailable().roundedDown(workload.replicas()));
            int surplus = rollout.maxSurge().roundedUp(workload.replicas());
            order = lacking == 0 && surplus > 0 ? Order.START_FIRST : Order.STOP_FIRST;
            parallelism = Math.max(1, lacking == 0 ? surplus : lacking);
        }
        SwarmTerms.Update usual = SwarmTerms.Update.DEFAULT;
        return new SwarmTerms.Update(
                parallelism, kube.minReadyNanos(), usual.monitorNanos(), FailureAction.PAUSE, 0, order);
    }

    private static List<String> constraints(KubeTerms kube) {
        List<String> constraints = new ArrayList<>();
        kube.nodeSelector().forEach((key, value) -> constraints.add(constraint(key, "==", value)));
        List<NodeTerm> required = kube.affinity().requiredNodes();
        if (required.size() == 1) {
            required.getFirst().requirements().forEach(each -> constraints.addAll(constraints(each)));
        }
        return constraints;
    }

    /** Returns none if Swarm has no equivalent. */
    private static List<String> constraints(Requirement rule) {
        return switch (rule.operator()) {
            case IN ->
                rule.values().size() == 1
                        ? List.of(constraint(rule.key(), "==", rule.values().getFirst()))
                        : List.of();
            case NOT_IN ->
                rule.values().stream()
                        .map(value -> constraint(rule.key(), "!=", value))
                        .toList();
            default -> List.of();
        };
    }

    static boolean translates(List<NodeTerm> required) {
        return required.size() <= 1
                && required.stream()
                        .flatMap(term -> term.requirements().stream())
                        .noneMatch(each -> constraints(each).isEmpty());
    }

    private static String constraint(String key, String operator, String value) {
        return switch (key.toLowerCase(Locale.ROOT)) {
            case HOST, "metadata.name" -> "node.hostname " + operator + ' ' + value;
            case "kubernetes.io/os", "beta.kubernetes.io/os" -> "node.platform.os " + operator + ' ' + value;
            case "kubernetes.io/arch", "beta.kubernetes.io/arch" ->
                "node.platform.arch " + operator + ' ' + NodeInfo.architecture(value);
            default -> LABEL + key + ' ' + operator + ' ' + value;
        };
    }
}
