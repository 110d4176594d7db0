package dev.drydock.orchestrator.deployment;

import dev.drydock.engine.Boot;
import dev.drydock.engine.Life.Hold;
import dev.drydock.sim.Entity;
import dev.drydock.sim.cluster.ClusterRun;
import dev.drydock.sim.cluster.GroupNodes;
import dev.drydock.sim.container.Container;
import dev.drydock.sim.container.ContainerObserver;
import dev.drydock.sim.container.Docker;
import dev.drydock.sim.machine.MachineObserver;
import dev.drydock.sim.node.SimNode;
import dev.drydock.sim.orchestration.Orchestrator;
import dev.drydock.sim.orchestration.RouteListener;
import dev.drydock.sim.orchestration.WorkloadSpec;
import dev.drydock.sim.orchestration.World;
import dev.drydock.sim.service.ServerPool;
import dev.drydock.sim.service.Services;
import dev.drydock.sim.service.cause.OverloadedCallee;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Connects traffic with containers: servers of services, consumers of queues and nodes of a consensus group that are replicas of workloads.
 * They see the physical state of containers and machines; from the orchestrator they learn only where requests are
 * routed. Its autoscalers get the load of the replicas from here.
 */
final class Serving extends Entity {
    /** Time between two samples of the load. */
    private static final long SECOND = 1_000_000_000L;

    private final World world;
    private final Docker engine;
    private final Orchestrator orchestrator;
    private final DeploymentSpec spec;
    private final SortedMap<String, List<ReplicaServers>> servers = new TreeMap<>();
    private final SortedMap<String, ReplicaServers> byService = new TreeMap<>();
    private final SortedMap<String, List<Tenant>> tenants = new TreeMap<>();

    /** Of the workloads whose load the orchestrator may ask for. */
    private final List<ReplicaUsage> sampled = new ArrayList<>();
    /** The workloads whose servers, consumers or nodes use processor time. */
    private final Set<String> computing = new TreeSet<>();
    /** Null if no group runs in containers. */
    private final PlacedNodes placed;

    /** Something that runs in the replicas of a workload. */
    interface Tenant extends ContainerObserver, MachineObserver, RouteListener {}

    /**
     * Connects the bound services, and the group's nodes if they run in containers, to their workloads.
     *
     * @param engine that of the world
     * @param services null if there are none
     * @param group null if there is none
     * @param bindings each service at most once
     * @throws IllegalArgumentException if a service of a binding does not run on containers
     */
    Serving(
            World world,
            Docker engine,
            Orchestrator orchestrator,
            DeploymentSpec spec,
            Services services,
            ClusterRun<?, ?> group,
            List<Binding> bindings) {
        super(world.simulation());
        this.world = world;
        this.engine = engine;
        this.orchestrator = orchestrator;
        this.spec = spec;
        for (Binding binding : bindings) {
            ServerPool pool = services.pool(binding.service());
            ReplicaServers served = services.queue(binding.service())
                    .<ReplicaServers>map(queue -> new ConsumingReplicas(
                            world.machines(),
                            engine,
                            pool,
                            queue,
                            spec.mainContainers(binding.workload()),
                            updateKeys(binding.workload())))
                    .orElseGet(() -> pool.registry().isPresent()
                            ? new RegisteredReplicas(world, engine, pool, spec.mainContainers(binding.workload()))
                            : new RoutedReplicas(world.machines(), engine, pool));
            servers.computeIfAbsent(binding.workload(), name -> new ArrayList<>())
                    .add(served);
            add(binding.workload(), served);
            byService.put(binding.service(), served);
            computing.add(binding.workload());
        }
        GroupNodes nodes = group != null && group.runsInContainers() ? group.containers() : null;
        placed = nodes == null ? null : new PlacedNodes(world.simulation(), world.machines(), engine, nodes);
        if (nodes != null) {
            add(nodes.containers().workload(), placed);
            if (nodes.compute()) {
                computing.add(nodes.containers().workload());
            }
        }
    }

    Set<String> computing() {
        return computing;
    }

    /** Returns the nodes of the group that runs in containers; null if there is none. */
    PlacedNodes placed() {
        return placed;
    }

    /** Returns the servers in the replicas of a workload, one entry for each service with balancers. */
    List<ServedReplicas> served(String workload) {
        return servers.getOrDefault(workload, List.of()).stream()
                .filter(ServedReplicas.class::isInstance)
                .map(ServedReplicas.class::cast)
                .toList();
    }

    /** Returns a server, a consumer or a node in a container that is frozen now. */
    Optional<Boot> frozenIn(Container container) {
        for (ReplicaServers each : servers.getOrDefault(container.workload(), List.of())) {
            Optional<Boot> frozen = each.frozenIn(container);
            if (frozen.isPresent()) {
                return frozen;
            }
        }
        return nodeIn(container).filter(node -> node.is(Hold.FROZEN)).map(SimNode::gate);
    }

    Optional<SimNode<?, ?>> nodeIn(Container container) {
        return placed == null ? Optional.empty() : placed.nodeIn(container);
    }

    /** Returns the frozen processes of each part of a service or a workload that cannot answer now. */
    Stream<List<Boot>> stalled(String need) {
        if (byService.containsKey(need) && !tenants.containsKey(need)) {
            return byService.get(need).stalled().stream();
        }
        return Stream.concat(
                servers.getOrDefault(need, List.of()).stream().flatMap(each -> each.stalled().stream()),
                placed == null ? Stream.empty() : placed.stalled(need).stream());
    }

    /** Without an update, only the other changes can stop the replicas of a workload. */
    private Orchestrator.UpdateKeys updateKeys(String workload) {
        boolean updated = spec.changes().stream()
                .flatMap(planned -> planned.change().updated().stream())
                .anyMatch(workload::equals);
        return updated ? orchestrator.updateKeys() : new Orchestrator.UpdateKeys("changes", "");
    }

    private void add(String workload, Tenant tenant) {
        tenants.computeIfAbsent(workload, name -> new ArrayList<>()).add(tenant);
    }

    /**
     * Starts observing. Must be called before the orchestrator starts.
     *
     * @param routes route listeners by workload
     */
    void start(SortedMap<String, List<RouteListener>> routes) {
        servers.keySet().forEach(workload -> {
            for (ServedReplicas each : served(workload)) {
                boolean registered = each instanceof RegisteredReplicas;
                each.outages.reset = () -> orchestrator.reset(workload);
                each.explainWith(
                        new OutageRules(spec, workload, orchestrator.proxySyncNanos(), registered),
                        new Unscheduled(world.simulation(), spec, orchestrator, workload));
            }
        });
        tenants.forEach((workload, all) -> {
            all.forEach(engine::observeProcesses);
            all.forEach(world.machines()::observe);
            routes.get(workload).addAll(all);
        });
        for (WorkloadSpec workload : spec.workloads()) {
            String name = workload.name();
            if (computing.contains(name)
                    ? isAutoscaled(spec, orchestrator, name)
                    : scalesOnSteadyUse(spec, orchestrator, workload)) {
                ReplicaUsage usage =
                        new ReplicaUsage(world.simulation(), engine, name, servers.getOrDefault(name, List.of()));
                engine.observeProcesses(usage);
                sampled.add(usage);
                orchestrator.usage(name, usage);
            }
        }
        world.simulation().schedule(this, 0, 0, 0);
    }

    private static boolean isAutoscaled(DeploymentSpec spec, Orchestrator orchestrator, String workload) {
        return spec.definitions(workload).anyMatch(orchestrator::readsUsage);
    }

    /**
     * Returns true if a workload has an autoscaler and a steady use of CPU. Without that use, and with nothing computing in it, its load
     * is not 0 but unknown, so its autoscaler gets no metrics.
     */
    static boolean scalesOnSteadyUse(DeploymentSpec spec, Orchestrator orchestrator, WorkloadSpec workload) {
        return spec.revisions(workload).stream()
                        .flatMap(List::stream)
                        .anyMatch(container -> container.behaviour().cpuMillis() > 0)
                && isAutoscaled(spec, orchestrator, workload.name());
    }

    @Override
    protected void handle(int kind, long argument, Object payload) {
        sampled.forEach(ReplicaUsage::sample);
        world.simulation().schedule(this, SECOND, 0, 0);
    }

    /** Returns the overloaded service for which all that a workload runs has waited. */
    Optional<OverloadedCallee> behind(String workload) {
        List<ReplicaServers> all = servers.getOrDefault(workload, List.of());
        return all.isEmpty() || all.stream().anyMatch(each -> each.pool.behind().isEmpty())
                ? Optional.empty()
                : all.getFirst().pool.behind();
    }
}
