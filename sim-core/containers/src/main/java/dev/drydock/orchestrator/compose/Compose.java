package dev.drydock.orchestrator.compose;

import dev.drydock.orchestrator.compose.ComposeService.Phase;
import dev.drydock.sim.Entity;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.container.RestartPolicy;
import dev.drydock.sim.machine.MachineObserver;
import dev.drydock.sim.machine.Machines;
import dev.drydock.sim.orchestration.Change;
import dev.drydock.sim.orchestration.Course;
import dev.drydock.sim.orchestration.Dependency;
import dev.drydock.sim.orchestration.Obstacle;
import dev.drydock.sim.orchestration.Orchestrator;
import dev.drydock.sim.orchestration.RolloutStatus;
import dev.drydock.sim.orchestration.RouteListener;
import dev.drydock.sim.orchestration.WorkloadSpec;
import dev.drydock.sim.orchestration.World;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Docker Compose, as {@code docker compose up --detach} (docker/compose, pkg/compose: up.go, convergence.go, start.go).
 * It creates all containers, then starts services in dependency order, and the containers of each one after the other.
 * Once all dependencies of a service have been started, Compose checks every half second whether those that must be
 * healthy or completed are; if one has failed, neither the service nor its dependents are started. After that only the
 * engine's restart policies act: Compose restarts and moves nothing.
 *
 * <p>An update creates the new containers of a service, stops and removes all old ones at once, and then starts the new
 * ones. Dependents keep running, unless {@code restart: true} is set: then they are stopped first and started last.
 * A dependent that is updated by the same {@code up} starts its new containers only when its conditions hold again.
 * Going back to the previous revision is an update, too. Names resolve to all running containers, in the order of their
 * numbers, whatever their health; the machine's name server rotates them.
 */
public final class Compose extends Entity implements Orchestrator, MachineObserver {
    private final Simulation simulation;
    private final long asksEvery;
    private final Course course;
    private final Machines machines;
    private final Map<String, ComposeService> services = new LinkedHashMap<>();
    private final List<ComposeService> byNumber;
    /** The commands that wait for the machine to be up. */
    private final List<Change> postponed = new ArrayList<>();

    Compose(World world, List<WorkloadSpec> workloads, ComposeOptions options) {
        super(world.simulation());
        StartOrder.check(workloads);
        this.simulation = world.simulation();
        this.course = world.course();
        this.machines = world.machines();
        this.asksEvery = options.asksEvery().toNanos();
        ContainerPorts ports = new ContainerPorts();
        for (WorkloadSpec workload : workloads) {
            services.put(workload.name(), new ComposeService(workload, world.engine(), ports, this::advance));
        }
        this.byNumber = List.copyOf(services.values());
        world.machines().observe(this);
    }

    @Override
    public void start() {
        byNumber.forEach(ComposeService::converge);
        byNumber.stream()
                .filter(service ->
                        isInvalid(service.spec.containers().getFirst().restart()))
                .forEach(service -> fail(service, "the engine counts restarts only with the policy on-failure"));
        advance();
    }

    /**
     * True if the engine refuses the policy and creates no container (moby, api/types/container,
     * ValidateRestartPolicy).
     */
    private static boolean isInvalid(RestartPolicy policy) {
        return policy.maxRetries() > 0
                && (policy.mode() == RestartPolicy.Mode.ALWAYS || policy.mode() == RestartPolicy.Mode.UNLESS_STOPPED);
    }

    /** Advances every service that can advance. */
    private void advance() {
        boolean again = true;
        while (again) {
            again = false;
            for (ComposeService service : byNumber) {
                again |= step(service);
            }
        }
        byNumber.forEach(ComposeService::publish);
        course.wantedChanged();
    }

    /**
     * Returns true if the service entered another phase or its update ended, since other services may wait for that.
     */
    private boolean step(ComposeService service) {
        if (service.refusal.isPresent()) {
            giveUp(service);
            return true;
        }
        if (service.outdated && dependents(service).stream().allMatch(ComposeService::isStopped)) {
            replace(service);
            return true;
        }
        if (service.rollout == RolloutStatus.UPDATING && !service.outdated && service.isReplaced()) {
            reportRollout(service, RolloutStatus.COMPLETED);
            return true;
        }
        if (service.phase == Phase.STARTING && service.hasStarted()) {
            service.phase = Phase.STARTED;
            return true;
        }
        if (service.phase != Phase.WAITING) {
            return false;
        }
        List<Dependency> conditions = new ArrayList<>();
        for (Dependency dependency : service.spec.dependsOn()) {
            ComposeService on = services.get(dependency.on());
            Phase phase = on == null ? Phase.STARTED : on.phase;
            if (phase == Phase.FAILED && dependency.required()) {
                fail(service, dependency.on() + " did not start");
                return true;
            }
            if ((phase != Phase.STARTED && phase != Phase.FAILED) || (on != null && on.isBeingReplaced())) {
                return false;
            }
            if (phase == Phase.STARTED && on != null && dependency.condition() != Dependency.Condition.STARTED) {
                conditions.add(dependency);
            }
        }
        if (!conditions.isEmpty()) {
            service.phase = Phase.ASKING;
            service.awaited.clear();
            service.awaited.addAll(conditions);
            simulation.schedule(this, asksEvery, 0, ++service.asked, service);
        } else {
            begin(service);
        }
        return true;
    }

    private static void begin(ComposeService service) {
        service.phase = Phase.STARTING;
        service.startAll();
    }

    /** Ends {@code up} for a service because the engine refused one of its containers. */
    private void giveUp(ComposeService service) {
        course.remark(service.spec.name(), service.refusal.orElseThrow());
        service.refusal = Optional.empty();
        service.phase = Phase.FAILED;
        if (service.rollout == RolloutStatus.UPDATING) {
            reportRollout(service, RolloutStatus.PAUSED);
        }
    }

    private void fail(ComposeService service, String why) {
        service.phase = Phase.FAILED;
        course.remark(service.spec.name(), "not started: " + why);
    }

    /** Checks the conditions again, except those that have held once. */
    @Override
    protected void handle(int kind, long argument, Object payload) {
        ComposeService service = (ComposeService) payload;
        if (service.phase != Phase.ASKING || service.asked != argument) {
            return;
        }
        for (Dependency dependency : List.copyOf(service.awaited)) {
            ComposeService on = services.get(dependency.on());
            DependencyCheck answer = DependencyCheck.of(on.spec.name(), on.containers, dependency.condition());
            if (answer.isFailure() && dependency.required()) {
                fail(service, answer.failure());
                advance();
                return;
            }
            if (answer.holds() || answer.isFailure()) {
                service.awaited.remove(dependency);
            }
        }
        if (service.awaited.isEmpty()) {
            begin(service);
            advance();
        } else {
            simulation.schedule(this, asksEvery, 0, argument, service);
        }
    }

    @Override
    public void change(Change change) {
        if (!machines.isUp(0)) {
            postponed.add(change);
            return;
        }
        switch (change) {
            case Change.Update update -> {
                ComposeService service = service(update.workload());
                update(service, service.spec.revised(update.containers()));
            }
            case Change.Redeploy redeploy -> update(service(redeploy.to().name()), redeploy.to());
            case Change.Rollback rollback -> {
                ComposeService service = service(rollback.workload());
                update(service, service.previous);
            }
            case Change.Scale scale -> {
                ComposeService service = service(scale.workload());
                tryAgain(service);
                service.spec = service.spec.scaled(scale.replicas());
                service.converge();
                startIfUp(service);
            }
            case Change.Drain drain ->
                throw new IllegalArgumentException("Compose cannot drain a machine: it has only one");
            case Change.Activate activate ->
                throw new IllegalArgumentException("Compose cannot activate a machine: it cannot drain one either");
        }
        advance();
    }

    private void update(ComposeService service, WorkloadSpec to) {
        tryAgain(service);
        service.previous = service.spec;
        service.spec = to;
        service.outdated = true;
        reportRollout(service, RolloutStatus.UPDATING);
        dependents(service).stream().filter(ComposeService::isUp).forEach(ComposeService::pause);
        byNumber.stream()
                .filter(each -> each.isUp() && each.awaitsReplacements() && dependsOnReplaced(each))
                .forEach(ComposeService::hold);
    }

    private boolean dependsOnReplaced(ComposeService service) {
        return service.spec.dependsOn().stream()
                .map(dependency -> services.get(dependency.on()))
                .anyMatch(on -> on != null && on.isBeingReplaced());
    }

    /** Allows a service that did not start another attempt, as every {@code up} does. */
    private static void tryAgain(ComposeService service) {
        if (service.phase == Phase.FAILED) {
            service.phase = Phase.WAITING;
        }
    }

    private static void replace(ComposeService service) {
        service.outdated = false;
        service.recreate();
        service.converge();
        startIfUp(service);
    }

    /** Returns the services that are stopped before this one is replaced, and started afterwards. */
    private List<ComposeService> dependents(ComposeService service) {
        return byNumber.stream()
                .filter(each -> each.spec.dependsOn().stream()
                        .anyMatch(on -> on.restart() && on.on().equals(service.spec.name())))
                .toList();
    }

    private static void startIfUp(ComposeService service) {
        if (service.isUp()) {
            service.startNew();
        }
    }

    private void reportRollout(ComposeService service, RolloutStatus status) {
        service.rollout = status;
        course.rollout(service.spec.name(), status);
    }

    private ComposeService service(String workload) {
        ComposeService service = services.get(workload);
        if (service == null) {
            throw new IllegalArgumentException(
                    "unknown service '" + workload + "'; the services are " + String.join(", ", services.keySet()));
        }
        return service;
    }

    @Override
    public int wanted(String workload) {
        ComposeService service = service(workload);
        return service.wanted() - service.completed();
    }

    @Override
    public int available(String workload) {
        return service(workload).available();
    }

    @Override
    public RolloutStatus rollout(String workload) {
        return service(workload).rollout;
    }

    @Override
    public Optional<Obstacle> obstacle(String workload) {
        ComposeService service = service(workload);
        if (service.phase == Phase.FAILED && service.rollout != RolloutStatus.NONE) {
            return Optional.of(
                    new Obstacle("docker compose up gave up before it started " + workload, "docker compose ps --all"));
        }
        boolean ended = service.isUp()
                && !service.isBeingReplaced()
                && machines.isUp(0)
                && service.containers.stream()
                        .anyMatch(each -> DependencyCheck.hasExited(each) && each.exitCode() != 0);
        return ended
                ? Optional.of(new Obstacle(
                        "a container has ended, and its restart policy does not start it again",
                        "docker compose up --detach"))
                : Optional.empty();
    }

    @Override
    public boolean readsUsage(WorkloadSpec revision) {
        return false;
    }

    @Override
    public void route(String workload, RouteListener listener) {
        service(workload).route(listener);
    }

    @Override
    public void restored(int machine) {
        advance();
        while (!postponed.isEmpty() && machines.isUp(0)) {
            change(postponed.removeFirst());
        }
    }
}
