package dev.drydock.scenario.recount;

import dev.drydock.sim.container.Cgroups;
import dev.drydock.sim.container.Container;
import dev.drydock.sim.orchestration.Course;
import dev.drydock.sim.orchestration.Orchestrator;
import dev.drydock.sim.orchestration.OrchestratorFactory;
import dev.drydock.sim.orchestration.RouteListener;
import dev.drydock.sim.orchestration.WorkloadSpec;
import dev.drydock.sim.orchestration.World;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Records all calls to an orchestrator and from it, with their times by the clock of the containers. */
final class OrchestratorTap implements OrchestratorFactory {
    record Call(long time, boolean inPrelude, String method, List<Object> arguments, Object result) {}

    final List<Call> calls = new ArrayList<>();
    final Map<String, List<Container>> routes = new TreeMap<>();
    World world;
    Orchestrator orchestrator;
    /** Runs before the first event, when the orchestrator has started. */
    Runnable started;

    private final OrchestratorFactory factory;

    OrchestratorTap(OrchestratorFactory factory) {
        this.factory = factory;
    }

    @Override
    public String name() {
        return factory.name();
    }

    @Override
    public boolean needsGroup() {
        return factory.needsGroup();
    }

    @Override
    public Cgroups cgroups() {
        return factory.cgroups();
    }

    @Override
    public Orchestrator create(World in, List<WorkloadSpec> workloads) {
        world = in;
        orchestrator = factory.create(
                new World(in.simulation(), in.machines(), in.engine(), tapped(Course.class, in.course())), workloads);
        return tapped(Orchestrator.class, orchestrator);
    }

    private <T> T tapped(Class<T> type, T target) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                    if (method.getName().equals("route")) {
                        RouteListener listener = (RouteListener) arguments[1];
                        arguments[1] = (RouteListener) replicas -> {
                            routes.put((String) arguments[0], List.copyOf(replicas));
                            listener.routed(replicas);
                        };
                    }
                    try {
                        // A call comes before those that it causes.
                        int place = calls.size();
                        Object result = method.invoke(target, arguments);
                        if (arguments != null) {
                            calls.add(
                                    place,
                                    new Call(
                                            now(),
                                            world.simulation().inPrelude(),
                                            method.getName(),
                                            List.of(arguments),
                                            result));
                        } else if (method.getName().startsWith("start")) {
                            started.run();
                        }
                        return result;
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                }));
    }

    long now() {
        return world.simulation().now();
    }

    /** Converts to the clock of the trial, once the prelude is over. */
    long inTrial(long time) {
        return time - now() + world.simulation().main().now();
    }

    /** Returns the calls of a method with this first argument. */
    List<Call> of(String method, Object first) {
        return calls.stream()
                .filter(call ->
                        call.method.equals(method) && call.arguments.getFirst().equals(first))
                .toList();
    }
}
