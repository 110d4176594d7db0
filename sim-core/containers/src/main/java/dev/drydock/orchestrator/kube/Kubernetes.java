package dev.drydock.orchestrator.kube;

import dev.drydock.orchestrator.kube.api.ApiServer;
import dev.drydock.orchestrator.kube.api.KubernetesOptions;
import dev.drydock.orchestrator.kube.api.Pod;
import dev.drydock.orchestrator.kube.api.Workload;
import dev.drydock.orchestrator.kube.autoscaling.HorizontalPodAutoscaler;
import dev.drydock.orchestrator.kube.autoscaling.MetricsServer;
import dev.drydock.orchestrator.kube.daemonset.DaemonSetController;
import dev.drydock.orchestrator.kube.deployment.DeploymentController;
import dev.drydock.orchestrator.kube.disruption.Budgets;
import dev.drydock.orchestrator.kube.disruption.Disruption;
import dev.drydock.orchestrator.kube.endpoints.EndpointsController;
import dev.drydock.orchestrator.kube.kubelet.Kubelets;
import dev.drydock.orchestrator.kube.node.NodeLifecycle;
import dev.drydock.orchestrator.kube.statefulset.StatefulSetController;
import dev.drydock.protocol.placement.Resources;
import dev.drydock.sim.orchestration.Change;
import dev.drydock.sim.orchestration.DisruptionBudget;
import dev.drydock.sim.orchestration.Obstacle;
import dev.drydock.sim.orchestration.Orchestrator;
import dev.drydock.sim.orchestration.RolloutStatus;
import dev.drydock.sim.orchestration.RouteListener;
import dev.drydock.sim.orchestration.WorkloadSpec;
import dev.drydock.sim.orchestration.WorkloadSpec.Kind;
import dev.drydock.sim.orchestration.World;
import dev.drydock.sim.service.cause.Reset;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * A Kubernetes cluster: API server, scheduler, controllers, and a kubelet on each machine. A replicated workload is a
 * Deployment, a global one a DaemonSet, a stateful one a StatefulSet, a single one a Pod. The control plane runs
 * outside the simulated machines and does not fail.
 */
public final class Kubernetes implements Orchestrator {
    private final World world;
    private final ApiServer api;
    private final List<Arrival> arrivals;
    private final SortedMap<String, WorkloadSpec> specs = new TreeMap<>();
    private final SortedMap<String, Reset> resets = new TreeMap<>();
    private final DeploymentController deployments;
    private final StatefulSetController statefulSets;
    private final DaemonSetController daemonSets;
    private final Disruption disruption;
    private final Obstacles obstacles;
    private final EndpointsController endpoints;
    private final NodeLifecycle nodes;
    private final Kubelets kubelets;
    private final MetricsServer metrics;
    private final HorizontalPodAutoscaler autoscaler;

    Kubernetes(
            World world,
            List<WorkloadSpec> workloads,
            KubernetesOptions options,
            List<DisruptionBudget> declared,
            List<Arrival> arrivals) {
        this.arrivals = arrivals;
        this.world = world;
        this.api = new ApiServer(world, options);
        for (WorkloadSpec spec : workloads) {
            if (specs.put(spec.name(), spec) != null) {
                throw new IllegalArgumentException(
                        "names of workloads must be unique; there are two named '" + spec.name() + "'");
            }
            int replicas = spec.kind() == Kind.SINGLE ? 1 : spec.replicas();
            api.add(spec.name(), spec.kind(), replicas, Derivation.template(spec));
        }
        this.deployments = new DeploymentController(api);
        this.statefulSets = new StatefulSetController(api);
        this.daemonSets = new DaemonSetController(api);
        new PodController(api);
        Budgets budgets = new Budgets(api, declared);
        new SchedulingLoop(api, new SchedulerPlacer(api, budgets));
        this.disruption = new Disruption(api, budgets);
        this.obstacles = new Obstacles(api, disruption);
        this.endpoints = new EndpointsController(api);
        this.nodes = new NodeLifecycle(api);
        this.kubelets = new Kubelets(api);
        this.metrics = new MetricsServer(api);
        this.autoscaler = new HorizontalPodAutoscaler(api, metrics);
    }

    @Override
    public void start() {
        kubelets.start();
        nodes.start();
        metrics.start();
        autoscaler.start();
        arrivals.forEach(each -> each.announce(api));
    }

    @Override
    public void startAtOnce() {
        api.preload();
        start();
    }

    @Override
    public void change(Change change) {
        switch (change) {
            case Change.Update update ->
                update(
                        api.workload(update.workload()),
                        specs.get(update.workload()).revised(update.containers()));
            case Change.Redeploy redeploy -> redeploy(api.workload(redeploy.to().name()), redeploy.to());
            case Change.Rollback rollback -> rollBack(api.workload(rollback.workload()));
            case Change.Scale scale -> scale(api.workload(scale.workload()), scale.replicas());
            case Change.Drain drain -> disruption.drain(known(drain.machine()));
            case Change.Activate activate -> disruption.uncordon(known(activate.machine()));
        }
    }

    private int known(int machine) {
        if (machine < 0 || machine >= world.machines().size()) {
            throw new IllegalArgumentException("there is no machine " + machine);
        }
        return machine;
    }

    private void redeploy(Workload workload, WorkloadSpec to) {
        update(workload, to);
        boolean scales = workload.kind() == Kind.REPLICATED || workload.kind() == Kind.STATEFUL;
        if (scales && workload.terms().autoscaler().isEmpty()) {
            api.scale(workload, to.replicas());
        } else if (scales) {
            autoscaler.watch(workload);
            Derivation.terms(to)
                    .statedReplicas()
                    .filter(stated -> stated != workload.replicas())
                    .ifPresent(stated -> {
                        world.course()
                                .remark(
                                        workload.name(),
                                        "kubectl apply resets the replicas from " + workload.replicas() + " to "
                                                + stated);
                        if (stated > 0 && stated < workload.replicas()) {
                            resets.put(workload.name(), new Reset(workload.replicas(), stated));
                        }
                        api.scale(workload, stated);
                    });
        }
    }

    private void update(Workload workload, WorkloadSpec revised) {
        specs.put(workload.name(), revised);
        if (api.revise(workload, Derivation.template(revised))) {
            api.rollout(workload, RolloutStatus.UPDATING);
        } else {
            world.course().remark(workload.name(), "the update changes nothing");
            if (workload.rollout().completed() == workload.rollout()) {
                // No earlier update is under way, so that there is nothing to wait for.
                world.course().rollout(workload.name(), RolloutStatus.UPDATING);
                world.course().rollout(workload.name(), RolloutStatus.COMPLETED);
            }
        }
    }

    private void rollBack(Workload workload) {
        if (api.rollBack(workload)) {
            specs.put(
                    workload.name(),
                    specs.get(workload.name()).revised(workload.template().containers()));
            api.rollout(workload, RolloutStatus.ROLLBACK_STARTED);
        } else {
            world.course().remark(workload.name(), "there is no revision to roll back to");
        }
    }

    private void scale(Workload workload, int to) {
        switch (workload.kind()) {
            case REPLICATED, STATEFUL -> api.scale(workload, to);
            case GLOBAL, SINGLE ->
                world.course().remark(workload.name(), "cannot be scaled: it is a DaemonSet or a Pod");
        }
    }

    @Override
    public int wanted(String workload) {
        return api.workload(workload).kind() == Kind.GLOBAL
                ? daemonSets.wanted(workload)
                : api.workload(workload).replicas();
    }

    @Override
    public int needed(String workload) {
        int wanted = wanted(workload);
        Reset reset = resets.get(workload);
        if (reset == null || wanted != reset.to()) {
            return wanted;
        }
        return api.workload(workload)
                .terms()
                .autoscaler()
                .map(scaler -> Math.max(wanted, scaler.min()))
                .orElse(wanted);
    }

    @Override
    public Optional<Reset> reset(String workload) {
        return Optional.ofNullable(resets.get(workload));
    }

    @Override
    public int available(String workload) {
        return switch (api.workload(workload).kind()) {
            case REPLICATED -> deployments.available(workload);
            case GLOBAL -> daemonSets.available(workload);
            case STATEFUL -> statefulSets.available(workload);
            case SINGLE ->
                (int) api.pods(workload).stream()
                        .filter(pod -> pod.isReady() && pod.isActive())
                        .count();
        };
    }

    @Override
    public RolloutStatus rollout(String workload) {
        return api.workload(workload).rollout();
    }

    @Override
    public Optional<Obstacle> obstacle(String workload) {
        return obstacles.of(api.workload(workload));
    }

    @Override
    public Optional<Resources> unscheduled(String workload) {
        List<Pod> pods = api.pods(workload).stream().filter(Pod::isActive).toList();
        return pods.stream().anyMatch(Pod::isPlaced)
                ? Optional.empty()
                : pods.stream()
                        .filter(pod -> !pod.refusal().isEmpty())
                        .findFirst()
                        .map(pod -> pod.template().requests());
    }

    @Override
    public Optional<Obstacle> deadlock(String workload) {
        return obstacles.deadlock(api.workload(workload));
    }

    @Override
    public Optional<Obstacle> obstacle(int machine) {
        return obstacles.on(machine);
    }

    @Override
    public boolean isReady(int machine) {
        return api.node(machine).isReady();
    }

    @Override
    public boolean readsUsage(WorkloadSpec revision) {
        return Derivation.terms(revision).autoscaler().isPresent();
    }

    @Override
    public void route(String workload, RouteListener listener) {
        api.workload(workload);
        endpoints.route(workload, listener);
    }

    @Override
    public UpdateKeys updateKeys() {
        return new UpdateKeys("rollout", "minReady");
    }

    @Override
    public OptionalLong proxySyncNanos() {
        return OptionalLong.of(api.options().proxySync().toNanos());
    }

    @Override
    public void usage(String workload, Usage usage) {
        api.workload(workload);
        metrics.measure(workload, usage);
    }

    /** Passes a pod to the observer whenever it is written. */
    public void observe(Consumer<Pod> observer) {
        api.index(observer);
    }

    /** Returns the pods of a workload that are not fully removed, the oldest first. */
    public List<Pod> pods(String workload) {
        api.workload(workload);
        return api.pods(workload);
    }
}
