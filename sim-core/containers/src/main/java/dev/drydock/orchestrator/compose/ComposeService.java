package dev.drydock.orchestrator.compose;

import dev.drydock.sim.container.Container;
import dev.drydock.sim.container.Container.State;
import dev.drydock.sim.container.ContainerListener;
import dev.drydock.sim.container.Engine;
import dev.drydock.sim.orchestration.Dependency;
import dev.drydock.sim.orchestration.PublishedPort;
import dev.drydock.sim.orchestration.RolloutStatus;
import dev.drydock.sim.orchestration.RouteListener;
import dev.drydock.sim.orchestration.WorkloadSpec;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** A service and its containers. */
final class ComposeService implements ContainerListener {

    /** Progress of its first start. */
    enum Phase {
        /** A dependency has not been started yet. */
        WAITING,
        /** Periodically checks whether its dependencies are healthy or completed. */
        ASKING,
        STARTING,
        STARTED,
        FAILED
    }

    final List<RouteListener> routes = new ArrayList<>();
    /** Ordered by number; container 1 is at index 0. */
    final List<Container> containers = new ArrayList<>();

    WorkloadSpec spec;
    WorkloadSpec previous;
    Phase phase = Phase.WAITING;
    RolloutStatus rollout = RolloutStatus.NONE;
    /** Conditions that have not held yet since the checks began. */
    final List<Dependency> awaited = new ArrayList<>();
    /** Number of times that it began to check its dependencies. */
    long asked;
    /** True if its containers must be replaced once its dependents have stopped. */
    boolean outdated;
    /** Why the engine did not start one of its containers; empty if all were started. */
    Optional<String> refusal = Optional.empty();

    private final Engine engine;
    private final ContainerPorts ports;
    private final Runnable changed;
    /** Containers being removed, each with its replacement, if any. */
    private final List<Leaving> leaving = new ArrayList<>();

    /** Containers waiting to be started. */
    private final Set<Container> toStart = new LinkedHashSet<>();
    /** The container started last; the next one waits until its process runs. */
    private Optional<Container> lastStarted = Optional.empty();

    private List<Container> published = List.of();

    private record Leaving(Container old, Optional<Container> successor) {}

    ComposeService(WorkloadSpec spec, Engine engine, ContainerPorts ports, Runnable changed) {
        this.spec = spec;
        this.previous = spec;
        this.engine = engine;
        this.ports = ports;
        this.changed = changed;
    }

    /** A global service has a single replica, because there is one machine. */
    int wanted() {
        return spec.kind() == WorkloadSpec.Kind.GLOBAL || spec.kind() == WorkloadSpec.Kind.SINGLE ? 1 : spec.replicas();
    }

    /**
     * Returns the number of containers that exited successfully and are not restarted: a one-off service is then
     * complete.
     */
    int completed() {
        return isUp() && !isBeingReplaced()
                ? (int) containers.stream()
                        .filter(each -> DependencyCheck.hasExited(each) && each.exitCode() == 0)
                        .count()
                : 0;
    }

    int available() {
        return (int) containers.stream().filter(Container::runsWell).count();
    }

    /** Creates missing containers and stops surplus ones, the highest numbers first. */
    void converge() {
        while (containers.size() < wanted()) {
            containers.add(create());
        }
        while (containers.size() > wanted()) {
            leave(containers.removeLast(), Optional.empty());
        }
    }

    private Container create() {
        return engine.create(0, spec.containers().getFirst(), this);
    }

    /** Starts the containers by number, up to the first that the engine refuses. */
    void startAll() {
        toStart.addAll(containers);
        startNext();
    }

    /** Starts one container at a time, and none before all containers to be removed are gone. */
    private void startNext() {
        while (leaving.isEmpty() && !isStartingOne()) {
            Optional<Container> next =
                    containers.stream().filter(toStart::contains).findFirst();
            if (next.isEmpty()) {
                toStart.clear();
                return;
            }
            toStart.remove(next.get());
            lastStarted = next;
            start(next.get());
            if (refusal.isPresent()) {
                toStart.clear();
                lastStarted = Optional.empty();
            }
        }
    }

    private boolean isStartingOne() {
        return lastStarted
                .filter(each -> switch (each.state()) {
                    case PULLING, CREATED, STARTING -> true;
                    case RUNNING, STOPPING, EXITED, GONE -> false;
                })
                .isPresent();
    }

    private void start(Container container) {
        Optional<PublishedPort> lacking = ports.take(container, spec);
        if (lacking.isPresent()) {
            refusal = Optional.of("container " + (containers.indexOf(container) + 1) + " is not started: port "
                    + lacking.get() + " is already allocated");
        } else {
            engine.start(container);
        }
    }

    boolean isUp() {
        return phase == Phase.STARTING || phase == Phase.STARTED;
    }

    /** Stops its containers until its dependency has been replaced. */
    void pause() {
        hold();
        containers.forEach(engine::stop);
    }

    /** Starts no container until its dependencies allow it. */
    void hold() {
        phase = Phase.WAITING;
        toStart.clear();
    }

    /** True if it is being updated, and none of its new containers has been started. */
    boolean awaitsReplacements() {
        return outdated
                || (isBeingReplaced()
                        && lastStarted.filter(containers::contains).isEmpty());
    }

    /** True if none of its containers has a process. */
    boolean isStopped() {
        return containers.stream().noneMatch(each -> each.state().hasProcess());
    }

    boolean isBeingReplaced() {
        return outdated || rollout == RolloutStatus.UPDATING;
    }

    /** Starts the containers that were never started and replace no other. */
    void startNew() {
        for (Container container : List.copyOf(containers)) {
            boolean replaces = leaving.stream().anyMatch(each -> each.successor.equals(Optional.of(container)));
            boolean fresh = container.state() == State.PULLING || container.state() == State.CREATED;
            if (fresh && !replaces && !lastStarted.equals(Optional.of(container))) {
                toStart.add(container);
            }
        }
        startNext();
    }

    /** Replaces all containers: creates the new ones, stops and removes the old ones, then starts the new ones. */
    void recreate() {
        for (int i = 0; i < containers.size(); i++) {
            Container old = containers.get(i);
            Container fresh = create();
            containers.set(i, fresh);
            leave(old, Optional.of(fresh));
        }
    }

    private void leave(Container old, Optional<Container> successor) {
        leaving.add(new Leaving(old, successor));
        proceed();
    }

    /** Stops containers whose replacement has been created, and removes stopped ones. */
    private void proceed() {
        for (Leaving each : List.copyOf(leaving)) {
            boolean created = each.successor.isEmpty() || each.successor.get().state() != State.PULLING;
            if (created && leaving.contains(each)) {
                proceed(each);
            }
        }
    }

    private void proceed(Leaving each) {
        switch (each.old.state()) {
            case STARTING, RUNNING -> engine.stop(each.old);
            case STOPPING -> {
                // Its listener is called when it has ended.
            }
            case PULLING, CREATED, EXITED, GONE -> {
                leaving.remove(each);
                engine.remove(each.old);
                if (isUp()) {
                    each.successor.ifPresent(toStart::add);
                }
            }
        }
    }

    /** True if all replacements run or have run. */
    boolean isReplaced() {
        return leaving.isEmpty() && hasStarted();
    }

    /** True if all of its containers have been started. */
    boolean hasStarted() {
        return containers.stream().allMatch(container -> container.runningSince() >= 0);
    }

    @Override
    public String workload(Container it) {
        return spec.name();
    }

    @Override
    public void changed(Container container, State before) {
        proceed();
        startNext();
        changed.run();
    }

    @Override
    public void healthChanged(Container container) {
        changed.run();
    }

    /** Publishes its name, which resolves to every container that has a process, whatever its health. */
    void publish() {
        List<Container> now = new ArrayList<>();
        leaving.forEach(each -> now.add(each.old));
        now.addAll(containers);
        now.removeIf(each -> each.state() != State.RUNNING && each.state() != State.STOPPING);
        if (!now.equals(published)) {
            published = List.copyOf(now);
            routes.forEach(listener -> listener.routed(published));
        }
    }

    void route(RouteListener listener) {
        routes.add(listener);
        listener.routed(published);
    }
}
