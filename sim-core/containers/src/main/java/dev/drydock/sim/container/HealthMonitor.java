package dev.drydock.sim.container;

import dev.drydock.sim.Entity;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.StartPhases;
import dev.drydock.sim.container.Container.Health;
import dev.drydock.sim.container.Container.State;
import java.util.List;

/**
 * Docker's health checks (moby, daemon/health.go as of Docker 25 to 28). The first check comes an interval after the
 * process started, each further one an interval after the result of the previous one. Within the start period, until
 * the first success, the start interval replaces the interval and failures do not count. One success makes a container
 * healthy; failures in a row make it unhealthy. A process that is not ready yet refuses a check, which fails at once;
 * with one that has stopped answering it runs into its timeout. For all others the {@link CheckResponder} decides.
 */
final class HealthMonitor extends Entity {
    private static final int CHECK = 0;
    private static final int TIMED_OUT = 1;

    private static final CheckResult NO_ANSWER = CheckResult.failed("no answer");
    private static final CheckResult REFUSED = CheckResult.failed("the process does not listen yet");

    CheckResponder responder = CheckResponder.IDLE;
    private final Simulation simulation;
    private final List<ContainerObserver> observers;

    HealthMonitor(Simulation simulation, List<ContainerObserver> observers) {
        super(simulation);
        this.simulation = simulation;
        this.observers = observers;
    }

    /** Starts the checks of a process that has just started. */
    void begin(DockerContainer container) {
        if (container.spec().health().isPresent()) {
            container.health = Health.STARTING;
            container.failingStreak = 0;
            next(container);
            int life = container.life;
            StartPhases.shift(
                    simulation, "health", container.spec().health().get().intervalNanos(), phase -> {
                        if (runs(container, life)
                                && container.health == Health.HEALTHY
                                && container.checkDue > simulation.now()) {
                            checkIn(phase, container);
                        }
                    });
        }
    }

    private void next(DockerContainer container) {
        HealthCheck check = container.spec().health().orElseThrow();
        boolean early = container.health == Health.STARTING
                && simulation.now() - container.runningSince < check.startPeriodNanos();
        checkIn(early ? check.startIntervalNanos() : check.intervalNanos(), container);
    }

    private void checkIn(long nanos, DockerContainer container) {
        container.checkDue = simulation.now() + nanos;
        simulation.schedule(this, nanos, CHECK, container.life, container);
    }

    @Override
    protected void handle(int kind, long life, Object payload) {
        DockerContainer container = (DockerContainer) payload;
        if (!runs(container, life) || (kind == CHECK && container.checkDue != simulation.now())) {
            return;
        }
        HealthCheck check = container.spec().health().orElseThrow();
        long now = simulation.now();
        if (kind == TIMED_OUT) {
            failed(container, now - check.timeoutNanos(), NO_ANSWER);
        } else if (container.answers) {
            responder.check(container, check, result -> answered(container, life, now, result));
        } else if (container.wasReady) {
            simulation.schedule(this, check.timeoutNanos(), TIMED_OUT, life, container);
        } else {
            failed(container, now, REFUSED);
        }
    }

    private static boolean runs(DockerContainer container, long life) {
        return container.life == life && container.state == State.RUNNING;
    }

    private void answered(DockerContainer container, long life, long askedAt, CheckResult result) {
        if (!runs(container, life)) {
            return;
        }
        if (result.passed()) {
            succeeded(container);
        } else {
            failed(container, askedAt, result);
        }
    }

    private void succeeded(DockerContainer container) {
        container.failingStreak = 0;
        become(container, Health.HEALTHY);
    }

    private void failed(DockerContainer container, long askedAt, CheckResult result) {
        HealthCheck check = container.spec().health().orElseThrow();
        boolean counts =
                container.health != Health.STARTING || askedAt - container.runningSince >= check.startPeriodNanos();
        if (counts) {
            container.failingStreak++;
        }
        if (container.wasReady) {
            observers.forEach(observer -> observer.checkFailed(container));
        }
        Health now = container.failingStreak >= check.retries() ? Health.UNHEALTHY : container.health;
        if (now != container.health) {
            observers.forEach(observer -> observer.unhealthy(container, result));
        }
        become(container, now);
    }

    private void become(DockerContainer container, Health now) {
        boolean changes = container.health != now;
        container.health = now;
        next(container);
        if (changes) {
            container.listener.healthChanged(container);
        }
    }
}
