package dev.drydock.orchestrator.kube.autoscaling;

import dev.drydock.orchestrator.kube.api.ApiServer;
import dev.drydock.orchestrator.kube.api.ClusterPart;
import dev.drydock.orchestrator.kube.api.Pod;
import dev.drydock.orchestrator.kube.api.Workload;
import dev.drydock.orchestrator.kube.autoscaling.Normalisation.Outcome;
import dev.drydock.orchestrator.kube.autoscaling.PodGroups.Starting;
import dev.drydock.orchestrator.kube.autoscaling.PodMetrics.Phase;
import dev.drydock.orchestrator.kube.autoscaling.PodMetrics.Readiness;
import dev.drydock.orchestrator.kube.autoscaling.PodMetrics.Sample;
import dev.drydock.record.Cause;
import dev.drydock.sim.orchestration.KubeTerms.Autoscaler;
import dev.drydock.sim.orchestration.KubeTerms.Metric;
import dev.drydock.sim.orchestration.KubeTerms.Target;
import dev.drydock.sim.orchestration.QueueStatus;
import dev.drydock.sim.orchestration.QueueTarget;
import dev.drydock.sim.orchestration.Saturation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The controller of HorizontalPodAutoscalers: at fixed intervals it computes for each the number of replicas that its
 * metrics call for, takes the largest, and scales (kubernetes/kubernetes, pkg/controller/podautoscaler/horizontal.go).
 * While a metric has no value it does not scale down.
 */
public final class HorizontalPodAutoscaler extends ClusterPart {
    private static final int SYNC = 0;
    private static final int POLL = 1;

    /** Pods that use this share of their limit would probably use more without it. */
    private static final double AT_LIMIT = 0.95;

    private final MetricsServer metrics;
    private final ReplicaCalculator calculator;
    private final Starting starting;
    private final SortedMap<String, Normalisation> normalisations = new TreeMap<>();
    private final SortedMap<String, Autoscaler> watched = new TreeMap<>();
    private final SortedMap<String, String> silent = new TreeMap<>();
    /** By workload, while KEDA polls for it. */
    private final SortedMap<String, PersistentLag> lags = new TreeMap<>();

    /** Creates the controller without starting it. */
    public HorizontalPodAutoscaler(ApiServer api, MetricsServer metrics) {
        super(api);
        this.metrics = metrics;
        this.calculator = new ReplicaCalculator(options.autoscalerTolerance());
        this.starting = new Starting(
                options.cpuInitialisation().toNanos(),
                options.initialReadinessDelay().toNanos());
    }

    /** Starts each autoscaler at a random offset. */
    public void start() {
        api.workloads().forEach(this::watch);
    }

    /** Starts the autoscaler of a workload if it is new, or makes it use its new settings. */
    public void watch(Workload workload) {
        workload.terms().autoscaler().ifPresent(autoscaler -> {
            Autoscaler before = watched.put(workload.name(), autoscaler);
            polled(workload).filter(any -> !lags.containsKey(workload.name())).ifPresent(target -> {
                lags.put(workload.name(), new PersistentLag());
                long first = simulation.stream("orchestrator/keda").nextLong(target.pollingNanos());
                simulation.schedule(this, first, POLL, 0, workload);
            });
            if (before == null) {
                long first = simulation.stream("orchestrator/autoscaler")
                        .nextLong(options.autoscalerSync().toNanos());
                simulation.schedule(this, first, SYNC, 0, workload);
                if (simulation.inPrelude()) {
                    // The trial must wait for the autoscaler's minimum, not only for the replicas of the manifest.
                    sync(workload, autoscaler);
                }
            } else if (!before.equals(autoscaler)) {
                normalisations.remove(workload.name());
            }
        });
    }

    @Override
    protected void handle(int kind, long argument, Object payload) {
        Workload workload = (Workload) payload;
        if (kind == POLL) {
            poll(workload);
            return;
        }
        simulation.schedule(this, options.autoscalerSync().toNanos(), SYNC, 0, workload);
        workload.terms().autoscaler().ifPresent(autoscaler -> sync(workload, autoscaler));
    }

    /** Returns the target of a workload on which KEDA's own polls have an effect. */
    private static Optional<QueueTarget> polled(Workload workload) {
        return workload.terms().autoscaler().stream()
                .flatMap(autoscaler -> autoscaler.queueTargets().stream())
                .filter(QueueTarget::excludePersistentLag)
                .findFirst();
    }

    private void poll(Workload workload) {
        Optional<QueueTarget> target = polled(workload);
        if (target.isEmpty()) {
            lags.remove(workload.name());
            return;
        }
        simulation.schedule(this, target.get().pollingNanos(), POLL, 0, workload);
        metrics.queues(workload.name()).stream().filter(QueueStatus::up).forEach(lags.get(workload.name())::read);
    }

    private void sync(Workload workload, Autoscaler autoscaler) {
        int current = workload.replicas();
        if (current == 0) {
            // Autoscaling is switched off.
            return;
        }
        if (simulation.inPrelude() && isWithinBounds(current, autoscaler)) {
            // There is no load yet, which says nothing about the replicas that the trial needs.
            return;
        }
        Normalisation normalisation = normalisations.computeIfAbsent(
                workload.name(), name -> new Normalisation(autoscaler, current, api.now()));
        if (!isWithinBounds(current, autoscaler)) {
            int bounded = Math.max(autoscaler.min(), Math.min(autoscaler.max(), current));
            course.autoscaled(workload.name(), bounded - current, ScalingRules.bounds(autoscaler, bounded > current));
            scale(workload, normalisation, bounded, "its bounds");
            return;
        }
        List<Opinion> opinions = opinions(workload, autoscaler, current);
        Optional<Cause> blind =
                opinions.stream().flatMap(each -> each.blind().stream()).findFirst();
        Optional<Opinion> recommended = recommend(workload, opinions, current);
        if (recommended.isEmpty()) {
            course.evaluated(
                    workload.name(), blind.or(() -> Optional.of(ScalingRules.noMetric(silent.get(workload.name())))));
            return;
        }
        Opinion decisive = recommended.get();
        Outcome outcome = normalisation.normalise(current, decisive.replicas(), api.now());
        boolean mayGrow = decisive.replicas() <= current && current < autoscaler.max();
        course.evaluated(
                workload.name(),
                withoutRoom(workload)
                        .or(() -> blind.filter(any -> mayGrow))
                        .or(() -> ScalingRules.limit(autoscaler, decisive.replicas(), outcome))
                        .or(() -> decisive.capped().filter(any -> outcome.replicas() < autoscaler.max())));
        explain(workload, autoscaler, opinions, decisive, outcome.replicas());
        scale(workload, normalisation, outcome.replicas(), decisive.why());
    }

    /** While a pod fits on no machine, more replicas would not help, whatever else holds the autoscaler back. */
    private Optional<Cause> withoutRoom(Workload workload) {
        return api.pods(workload.name()).stream()
                .filter(pod ->
                        !pod.isPlaced() && !pod.isEnding() && !pod.refusal().isEmpty())
                .findFirst()
                .map(pod -> ScalingRules.NO_ROOM);
    }

    /** Reports the causes of a change. Replicas beyond those that warm pods would need are due to the warm-up. */
    private void explain(Workload workload, Autoscaler autoscaler, List<Opinion> opinions, Opinion decisive, int to) {
        int current = workload.replicas();
        int warm = opinions.stream().mapToInt(Opinion::warm).max().orElseThrow();
        int more = to - current;
        int forWarmUp = warm < decisive.replicas() ? Math.max(0, to - Math.max(current, warm)) : 0;
        if (forWarmUp > 0) {
            course.autoscaled(workload.name(), forWarmUp, ScalingRules.warmUp(autoscaler));
        }
        if (more != forWarmUp) {
            course.autoscaled(
                    workload.name(), more - forWarmUp, decisive.metric().moves(more > 0));
        }
    }

    private static boolean isWithinBounds(int replicas, Autoscaler autoscaler) {
        return replicas >= autoscaler.min() && replicas <= autoscaler.max();
    }

    /** Returns the metric that calls for the largest number of replicas; empty if that cannot be computed. */
    private Optional<Opinion> recommend(Workload workload, List<Opinion> opinions, int current) {
        Opinion most = null;
        String reason = "";
        for (Opinion opinion : opinions) {
            if (opinion.replicas() < 0) {
                reason = opinion.proposal().reason();
            } else if (most == null || opinion.replicas() > most.replicas()) {
                most = opinion;
            }
        }
        report(workload, reason);
        return most == null || (!reason.isEmpty() && most.replicas() < current) ? Optional.empty() : Optional.of(most);
    }

    private List<Opinion> opinions(Workload workload, Autoscaler autoscaler, int current) {
        List<Opinion> all = new ArrayList<>();
        for (Target target : autoscaler.targets()) {
            all.add(opinion(workload, autoscaler, target, current));
        }
        for (QueueTarget target : autoscaler.queueTargets()) {
            all.addAll(new QueueMetrics(calculator, api.pods(workload.name()), current, lags.get(workload.name()))
                    .opinions(target, metrics.queues(workload.name())));
        }
        return all;
    }

    private void report(Workload workload, String reason) {
        String before = silent.getOrDefault(workload.name(), "");
        silent.put(workload.name(), reason);
        if (!reason.isEmpty() && !reason.equals(before)) {
            course.remark(workload.name(), "the autoscaler cannot tell the replicas: " + reason);
        }
    }

    private Opinion opinion(Workload workload, Autoscaler autoscaler, Target target, int current) {
        ScalingRules.Metric metric = ScalingRules.Metric.of(target);
        List<PodMetrics> pods = new ArrayList<>();
        List<PodMetrics> warm = new ArrayList<>();
        for (Pod pod : api.pods(workload.name())) {
            RequestedResource request = RequestedResource.of(pod.template(), target);
            if (!request.missingIn().isEmpty()) {
                return withoutRequest(autoscaler, pod, request, metric);
            }
            Optional<Sample> sample = metrics.sample(pod, target);
            pods.add(metrics(pod, sample, request.amount()));
            warm.add(metrics(pod, sample.map(measured -> metrics.warm(pod, measured)), request.amount()));
        }
        boolean cpu = target.metric() == Metric.CPU_UTILISATION || target.metric() == Metric.CPU_MILLIS;
        ReplicaProposal proposal = propose(target, current, pods, cpu);
        String why = target.metric() + " is " + proposal.usage() + " for a target of " + target.value();
        if (!cpu) {
            return new Opinion(proposal, why, metric, Optional.empty());
        }
        boolean grows = proposal.replicas().orElse(0) > current;
        boolean unready =
                !grows && propose(target, current, warm, false).replicas().orElse(0) > current;
        Optional<Cause> saturated = metrics.saturation(workload.name())
                .filter(each ->
                        grows ? each.byLimit() && each.share() >= AT_LIMIT : isOutOfReach(target, proposal, each))
                .map(each ->
                        ScalingRules.saturated(target, proposal.usage(), each, grows, queueKey(workload, autoscaler)));
        return new Opinion(
                proposal,
                why,
                metric,
                propose(target, current, warm, true).replicas().orElse(0),
                unready ? Optional.of(ScalingRules.UNREADY) : saturated.filter(any -> !grows),
                saturated.filter(any -> grows));
    }

    private static Opinion withoutRequest(
            Autoscaler autoscaler, Pod pod, RequestedResource request, ScalingRules.Metric metric) {
        String container = "container " + request.missingIn() + " of ";

        boolean alone = autoscaler.targets().size() + autoscaler.queueTargets().size() == 1;
        return new Opinion(
                ReplicaProposal.none(
                        "missing request for " + request.resource() + " in " + container + "Pod " + pod.name()),
                "",
                metric,
                Optional.of(ScalingRules.noRequest(pod, request, metric, alone)));
    }

    /** Returns the key of a target for a queue that the workload consumes; empty if there is no queue, or it has a target. */
    private String queueKey(Workload workload, Autoscaler autoscaler) {
        return metrics.queues(workload.name()).stream()
                .filter(any -> autoscaler.queueTargets().isEmpty())
                .map(queue -> queue.scalesByLag() ? "autoscale.lagThreshold" : "autoscale.queueLength")
                .findFirst()
                .orElse("");
    }

    /** Returns true if the pods would not exceed a target of CPU use even if they used all that they can. */
    private boolean isOutOfReach(Target target, ReplicaProposal proposal, Saturation saturation) {
        return proposal.replicas().isPresent()
                && proposal.usage() / saturation.share() <= target.value() * (1 + options.autoscalerTolerance());
    }

    /** @param wary true to leave out pods that may still be starting up */
    private ReplicaProposal propose(Target target, int current, List<PodMetrics> pods, boolean wary) {
        PodGroups groups = PodGroups.of(pods, wary, starting, api.now());
        return switch (target.metric()) {
            case CPU_UTILISATION, MEMORY_UTILISATION ->
                calculator.utilisation(current, (int) target.value(), pods, groups);
            case CPU_MILLIS, REQUESTS -> calculator.mean(current, target.value(), groups);
        };
    }

    private static PodMetrics metrics(Pod pod, Optional<Sample> sample, long request) {
        Optional<Long> started = pod.startedNanos() < 0 ? Optional.empty() : Optional.of(pod.startedNanos());
        Optional<Readiness> ready = pod.status().readySince() < 0
                ? Optional.empty()
                : Optional.of(new Readiness(pod.isReady(), pod.status().readySince()));
        Phase phase = switch (pod.phase()) {
            case PENDING -> Phase.PENDING;
            case RUNNING -> Phase.RUNNING;
            case SUCCEEDED -> Phase.SUCCEEDED;
        };
        return new PodMetrics(pod.isEnding(), phase, started, ready, sample, request);
    }

    private void scale(Workload workload, Normalisation normalisation, int to, String why) {
        int from = workload.replicas();
        if (from != to) {
            normalisation.scaled(from, to, api.now());
            course.remark(workload.name(), "autoscaled from " + from + " to " + to + ": " + why);
            api.scale(workload, to);
        }
    }
}
