package dev.drydock.orchestrator.kube.kubelet;

import dev.drydock.sim.container.Container;
import java.util.function.BooleanSupplier;

/**
 * Stops one running container step by step: the preStop hook, for a sidecar the wait for its turn, SIGTERM, SIGKILL.
 */
final class ContainerStop {
    private static final long SECOND = 1_000_000_000L;

    private final Kubelet kubelet;
    private final Container container;
    private final Shutdown times;
    private final BooleanSupplier turn;
    private boolean hookIsOver;
    /** Time since which it waits for its turn, or -1. */
    private long waitsSince = -1;
    /** Time at which it will be killed, or -1 before SIGTERM. */
    private long killedAt = -1;

    /**
     * @param turn true once the containers that must end before it have ended
     */
    ContainerStop(Kubelet kubelet, Container container, Shutdown times, BooleanSupplier turn) {
        this.kubelet = kubelet;
        this.container = container;
        this.times = times;
        this.turn = turn;
    }

    void begin() {
        if (times.hookNanos() == 0) {
            next();
        } else {
            kubelet.after(times.hookNanos(), this::next);
        }
    }

    /** Continues when its hook, wait or grace period is over, unless the container has ended meanwhile. */
    void next() {
        if (killedAt >= 0) {
            if (kubelet.now() >= killedAt) {
                kubelet.engine().kill(container);
            }
        } else {
            hookIsOver = true;
            check();
        }
    }

    /**
     * Sends SIGTERM if its hook is over and either it is its turn or it has waited as long as its grace period allows.
     */
    void check() {
        if (!hookIsOver || killedAt >= 0 || container.state() != Container.State.RUNNING) {
            return;
        }
        long waited = waitsSince < 0 ? 0 : kubelet.now() - waitsSince;
        if (waited < times.waitNanos() && !turn.getAsBoolean()) {
            if (waitsSince < 0) {
                waitsSince = kubelet.now();
                kubelet.after(times.waitNanos(), this::next);
            }
            return;
        }
        long grace = Math.max(Shutdown.LEAST_GRACE_NANOS, times.graceNanos() - waited / SECOND * SECOND);
        killedAt = kubelet.now() + grace;
        kubelet.engine().stop(container);
        if (grace < container.spec().stopGraceNanos()) {
            kubelet.after(grace, this::next);
        }
    }
}
