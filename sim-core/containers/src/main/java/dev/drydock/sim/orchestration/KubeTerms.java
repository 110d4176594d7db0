package dev.drydock.sim.orchestration;

import dev.drydock.protocol.About;
import dev.drydock.protocol.Range;
import dev.drydock.protocol.placement.Taint;
import io.soabase.recordbuilder.core.RecordBuilder;
import io.soabase.recordbuilder.core.RecordBuilder.ConcreteSettersForOptionalMode;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Settings of a workload that only Kubernetes manifests have. Times in nanoseconds.
 *
 * @param namespace of its pods
 * @param rollout how a Deployment, StatefulSet or DaemonSet is updated
 * @param minReadyNanos how long a pod must be ready to be available
 * @param progressDeadlineNanos after which an update without progress has failed
 * @param parallel whether a StatefulSet starts its pods at once (podManagementPolicy)
 * @param nodeSelector labels that a node must have
 * @param ports of the node: pods whose ports clash do not fit on one node
 * @param priority pods of higher priority may preempt others
 * @param preempts whether it may preempt others at all (preemptionPolicy)
 * @param graceNanos terminationGracePeriodSeconds
 * @param autoscaler empty without one
 * @param budget empty without one
 * @param containers settings of single containers that only Kubernetes has, by their names
 * @param claims volumes of its pods that attach to one machine at a time, or have a node affinity
 * @param quotas that its pods count against
 * @param rejection why the API server creates none of its pods, such as a violated LimitRange; empty if it does
 * @param statedReplicas the number that {@code kubectl apply} sets, even under an autoscaler; empty if it sets none
 */
@RecordBuilder
@RecordBuilder.Options(enableWither = false, addConcreteSettersForOptional = ConcreteSettersForOptionalMode.ENABLED)
public record KubeTerms(
        String namespace,
        Rollout rollout,
        long minReadyNanos,
        long progressDeadlineNanos,
        boolean parallel,
        SortedMap<String, String> nodeSelector,
        Affinity affinity,
        List<Toleration> tolerations,
        List<Spread> spreads,
        HostPorts ports,
        int priority,
        boolean preempts,
        long graceNanos,
        Optional<Autoscaler> autoscaler,
        Optional<Budget> budget,
        SortedMap<String, PodContainer> containers,
        List<Claim> claims,
        List<Quota> quotas,
        Optional<String> rejection,
        Optional<Integer> statedReplicas) {
    private static final long SECOND = 1_000_000_000L;

    public static final KubeTerms DEFAULT = new KubeTerms(
            "default",
            Rollout.DEFAULT,
            0,
            600 * SECOND,
            false,
            Collections.emptySortedMap(),
            Affinity.NONE,
            List.of(),
            List.of(),
            HostPorts.NONE,
            0,
            true,
            30 * SECOND,
            Optional.empty(),
            Optional.empty(),
            Collections.emptySortedMap());

    public KubeTerms {
        nodeSelector = Collections.unmodifiableSortedMap(new TreeMap<>(nodeSelector));
        tolerations = List.copyOf(tolerations);
        spreads = List.copyOf(spreads);
        containers = Collections.unmodifiableSortedMap(new TreeMap<>(containers));
        claims = List.copyOf(claims);
        quotas = List.copyOf(quotas);
    }

    /** Terms without volumes, quotas and a stated number of replicas. */
    public KubeTerms(
            String namespace,
            Rollout rollout,
            long minReadyNanos,
            long progressDeadlineNanos,
            boolean parallel,
            SortedMap<String, String> nodeSelector,
            Affinity affinity,
            List<Toleration> tolerations,
            List<Spread> spreads,
            HostPorts ports,
            int priority,
            boolean preempts,
            long graceNanos,
            Optional<Autoscaler> autoscaler,
            Optional<Budget> budget,
            SortedMap<String, PodContainer> containers) {
        this(
                namespace,
                rollout,
                minReadyNanos,
                progressDeadlineNanos,
                parallel,
                nodeSelector,
                affinity,
                tolerations,
                spreads,
                ports,
                priority,
                preempts,
                graceNanos,
                autoscaler,
                budget,
                containers,
                List.of(),
                List.of(),
                Optional.empty(),
                Optional.empty());
    }

    /** Returns the same with another stated number of replicas. */
    public KubeTerms stating(Optional<Integer> replicas) {
        return replicas.equals(statedReplicas)
                ? this
                : KubeTermsBuilder.builder(this).statedReplicas(replicas).build();
    }

    /** Terms in the default namespace with TCP ports on every address, without settings of single containers. */
    public KubeTerms(
            Rollout rollout,
            long minReadyNanos,
            long progressDeadlineNanos,
            boolean parallel,
            SortedMap<String, String> nodeSelector,
            Affinity affinity,
            List<Toleration> tolerations,
            List<Spread> spreads,
            List<Integer> hostPorts,
            int priority,
            boolean preempts,
            long graceNanos,
            Optional<Autoscaler> autoscaler,
            Optional<Budget> budget) {
        this(
                "default",
                rollout,
                minReadyNanos,
                progressDeadlineNanos,
                parallel,
                nodeSelector,
                affinity,
                tolerations,
                spreads,
                HostPorts.tcp(hostPorts),
                priority,
                preempts,
                graceNanos,
                autoscaler,
                budget,
                Collections.emptySortedMap());
    }

    /** Returns the host port numbers of all protocols. */
    public List<Integer> hostPorts() {
        return ports.numbers();
    }

    /** Returns the settings of a container, or the defaults if it has none. */
    public PodContainer container(String name) {
        return containers.getOrDefault(name, PodContainer.USUAL);
    }

    /**
     * A mistake in a manifest that keeps a container from ever becoming ready.
     *
     * @param starts false if its process does not even start
     * @param reason a sentence without its full stop
     */
    public record Defect(boolean starts, String reason) {
        /** Returns the same terms without defects. */
        public static KubeTerms removedFrom(KubeTerms terms) {
            SortedMap<String, PodContainer> sound = new TreeMap<>(terms.containers());
            sound.replaceAll((name, container) -> container.with(Optional.empty()));
            return KubeTermsBuilder.builder(terms).containers(sound).build();
        }

        /** Finds a defect of any container of a pod. */
        public static Optional<Defect> in(KubeTerms terms) {
            return terms.containers().values().stream()
                    .flatMap(each -> each.defect().stream())
                    .findFirst();
        }
    }

    /**
     * Settings of a container that only Kubernetes has.
     *
     * @param preStopNanos duration of its preStop hook, which runs before SIGTERM; 0 without one
     * @param sidecarAfter for a sidecar, an init container that keeps running: number of ordinary init containers that
     *     run before it; -1 for others
     * @param startupGrace replaces the pod's grace period after its startup probe has failed, in nanoseconds
     * @param livenessGrace the same for its liveness probe
     * @param shared the resources of its whole pod; the same for all containers
     */
    public record PodContainer(
            long preStopNanos,
            int sidecarAfter,
            Optional<Long> startupGrace,
            Optional<Long> livenessGrace,
            Optional<Defect> defect,
            PodResources shared) {
        public static final PodContainer USUAL = new PodContainer(0);

        /** A container that is not a sidecar and always has the grace period of its pod. */
        public PodContainer(long preStopNanos) {
            this(preStopNanos, -1, Optional.empty(), Optional.empty());
        }

        /** Creates one without a defect, in a pod without resources of its own. */
        public PodContainer(
                long preStopNanos, int sidecarAfter, Optional<Long> startupGrace, Optional<Long> livenessGrace) {
            this(preStopNanos, sidecarAfter, startupGrace, livenessGrace, Optional.empty(), PodResources.NONE);
        }

        /** Returns the same with a hook of this duration. */
        public PodContainer hooked(long nanos) {
            return new PodContainer(nanos, sidecarAfter, startupGrace, livenessGrace, defect, shared);
        }

        /** Returns the same as a sidecar that starts after this number of other init containers. */
        public PodContainer after(int ending) {
            return new PodContainer(preStopNanos, ending, startupGrace, livenessGrace, defect, shared);
        }

        /** Returns the same with another defect. */
        public PodContainer with(Optional<Defect> other) {
            return new PodContainer(preStopNanos, sidecarAfter, startupGrace, livenessGrace, other, shared);
        }

        /** Returns the same in a pod with these resources. */
        public PodContainer sharing(PodResources ofPod) {
            return new PodContainer(preStopNanos, sidecarAfter, startupGrace, livenessGrace, defect, ofPod);
        }

        public boolean isSidecar() {
            return sidecarAfter >= 0;
        }
    }

    /** A number of pods, or a percentage of those wanted. */
    public record IntOrPercent(int value, boolean percent) {
        public static IntOrPercent of(int value) {
            return new IntOrPercent(value, false);
        }

        public static IntOrPercent percent(int value) {
            return new IntOrPercent(value, true);
        }

        /** Returns the number itself, or the percentage of all, rounded up. */
        public int roundedUp(int all) {
            return percent ? (int) Math.min(Integer.MAX_VALUE, Math.ceilDiv((long) value * all, 100L)) : value;
        }

        /** Returns the number itself, or the percentage of all, rounded down. */
        public int roundedDown(int all) {
            return percent ? (int) Math.min(Integer.MAX_VALUE, (long) value * all / 100) : value;
        }
    }

    /** Update strategies. */
    public enum Strategy {
        ROLLING_UPDATE,
        /** A Deployment ends all old pods first. */
        RECREATE,
        /** A StatefulSet or DaemonSet replaces only pods that are deleted manually. */
        ON_DELETE
    }

    /** An update strategy and its parameters. */
    public record Rollout(
            @About("Update strategy: rolling-update, recreate or on-delete.")
            Strategy strategy,

            @About("Number or share of pods allowed in excess of those wanted.")
            IntOrPercent maxSurge,

            @About("Number or share of pods that may be missing.")
            IntOrPercent maxUnavailable,

            @About("For a stateful workload: only pods with at least this ordinal are updated.") @Range(min = 0)
            int partition) {
        public static final Rollout DEFAULT =
                new Rollout(Strategy.ROLLING_UPDATE, IntOrPercent.percent(25), IntOrPercent.percent(25), 0);
    }

    /** How a requirement compares the value of a label. */
    public enum Operator {
        IN,
        NOT_IN,
        EXISTS,
        DOES_NOT_EXIST,
        GT,
        LT,
        /** The value that the pod itself has; nothing is required if it has none (matchLabelKeys). */
        OWN,
        /** No label, or another value than the pod itself has; nothing is required if it has none (mismatchLabelKeys). */
        NOT_OWN
    }

    /** A requirement on one label (matchExpressions). */
    public record Requirement(String key, Operator operator, List<String> values) {
        public Requirement {
            values = List.copyOf(values);
        }
    }

    /** Requirements that must all hold, and their weight in the score; 0 for mandatory ones. */
    public record NodeTerm(List<Requirement> requirements, int weight) {
        public NodeTerm {
            requirements = List.copyOf(requirements);
        }
    }

    /** Pods selected by their labels within a domain: nodes that have the same value of a label. */
    public record PodTerm(List<Requirement> selector, String topologyKey, int weight) {
        /**
         * The label by which a selector names namespaces; every namespace has it, and here every pod of the namespace.
         * A selector without it selects only pods of the same namespace.
         */
        public static final String NAMESPACE = "kubernetes.io/metadata.name";

        public PodTerm {
            selector = List.copyOf(selector);
        }
    }

    /**
     * Node and pod affinity.
     *
     * @param requiredNodes one of these terms must hold; empty for no requirement
     */
    public record Affinity(
            List<NodeTerm> requiredNodes,
            List<NodeTerm> preferredNodes,
            List<PodTerm> requiredPods,
            List<PodTerm> preferredPods,
            List<PodTerm> requiredApart,
            List<PodTerm> preferredApart) {
        public static final Affinity NONE =
                new Affinity(List.of(), List.of(), List.of(), List.of(), List.of(), List.of());

        public Affinity {
            requiredNodes = List.copyOf(requiredNodes);
            preferredNodes = List.copyOf(preferredNodes);
            requiredPods = List.copyOf(requiredPods);
            preferredPods = List.copyOf(preferredPods);
            requiredApart = List.copyOf(requiredApart);
            preferredApart = List.copyOf(preferredApart);
        }
    }

    /**
     * A taint that a pod tolerates.
     *
     * @param key empty for every key
     * @param exists whether any value matches
     * @param effect empty for every effect
     * @param seconds how long NO_EXECUTE is tolerated; empty for ever
     */
    public record Toleration(
            String key, boolean exists, String value, Optional<Taint.Effect> effect, Optional<Long> seconds) {}

    /**
     * A topology spread constraint.
     *
     * @param required whether DoNotSchedule; otherwise it only counts in the score
     * @param minDomains 0 for none
     * @param honoursAffinity whether nodes count only if the pod's node selector and affinity match (nodeAffinityPolicy)
     * @param honoursTaints whether nodes count only if the pod tolerates their taints (nodeTaintsPolicy)
     */
    public record Spread(
            int maxSkew,
            String topologyKey,
            boolean required,
            List<Requirement> selector,
            int minDomains,
            boolean honoursAffinity,
            boolean honoursTaints) {
        public Spread {
            selector = List.copyOf(selector);
        }

        /** A constraint with the default policies: affinity counts, taints do not. */
        public Spread(int maxSkew, String topologyKey, boolean required, List<Requirement> selector, int minDomains) {
            this(maxSkew, topologyKey, required, selector, minDomains, true, false);
        }
    }

    /**
     * The limits of a PodDisruptionBudget: at most one of the two numbers is given. Without either, it allows no eviction.
     *
     * @param evictsUnready whether pods that are not ready may always be evicted (unhealthyPodEvictionPolicy AlwaysAllow)
     */
    public record Budget(
            Optional<IntOrPercent> minAvailable, Optional<IntOrPercent> maxUnavailable, boolean evictsUnready) {

        /** A budget that protects unready pods while too few others are ready (IfHealthyBudget). */
        public Budget(Optional<IntOrPercent> minAvailable, Optional<IntOrPercent> maxUnavailable) {
            this(minAvailable, maxUnavailable, false);
        }
    }

    /**
     * A HorizontalPodAutoscaler on the resources or requests of its pods, or on the queues that they consume.
     *
     * @param targets of these and of {@code queueTargets}, the largest recommendation counts
     * @param behaves whether it has a behavior, even with default rules: without one it may scale up further in the
     *     first step
     */
    public record Autoscaler(
            int min,
            int max,
            List<Target> targets,
            ScalingRules up,
            ScalingRules down,
            boolean behaves,
            List<QueueTarget> queueTargets) {
        public Autoscaler {
            targets = List.copyOf(targets);
            queueTargets = List.copyOf(queueTargets);
        }

        /** An autoscaler without targets for queues. */
        public Autoscaler(int min, int max, List<Target> targets, ScalingRules up, ScalingRules down, boolean behaves) {
            this(min, max, targets, up, down, behaves, List.of());
        }

        /** An autoscaler that has a behavior if its rules are not the defaults. */
        public Autoscaler(int min, int max, List<Target> targets, ScalingRules up, ScalingRules down) {
            this(min, max, targets, up, down, !up.equals(ScalingRules.UP) || !down.equals(ScalingRules.DOWN));
        }

        /** Returns the same with these targets for queues. */
        public Autoscaler withQueueTargets(List<QueueTarget> others) {
            return new Autoscaler(min, max, targets, up, down, behaves, others);
        }
    }

    /** What an autoscaler measures. */
    public enum Metric {
        /** CPU use as a percentage of the request. */
        CPU_UTILISATION,
        /** CPU use of a pod, in thousandths of a core. */
        CPU_MILLIS,
        /** Memory use as a percentage of the request. */
        MEMORY_UTILISATION,
        /** Requests per second of each pod, in thousandths. */
        REQUESTS
    }

    /**
     * A metric and its target, averaged over the pods.
     *
     * @param container the only container of a pod that counts; empty for all
     */
    public record Target(Metric metric, long value, String container) {

        /** A target for whole pods. */
        public Target(Metric metric, long value) {
            this(metric, value, "");
        }
    }

    /** Which of several policies applies. */
    public enum Select {
        MAX,
        MIN,
        DISABLED
    }

    /** A number or percentage of pods that may change within a period. */
    public record ScalingPolicy(boolean percent, int value, long periodNanos) {}

    /** How fast an autoscaler may scale in one direction (behavior). */
    public record ScalingRules(long stabilisationNanos, Select select, List<ScalingPolicy> policies) {
        public static final ScalingRules UP = new ScalingRules(
                0,
                Select.MAX,
                List.of(new ScalingPolicy(false, 4, 15 * SECOND), new ScalingPolicy(true, 100, 15 * SECOND)));
        public static final ScalingRules DOWN =
                new ScalingRules(300 * SECOND, Select.MAX, List.of(new ScalingPolicy(true, 100, 15 * SECOND)));

        public ScalingRules {
            policies = List.copyOf(policies);
        }
    }
}
