package dev.drydock.orchestrator.compose;

import dev.drydock.sim.container.Container;
import dev.drydock.sim.container.Container.Health;
import dev.drydock.sim.container.Container.State;
import dev.drydock.sim.orchestration.Dependency.Condition;
import java.util.List;

/**
 * Result of checking a condition of {@code depends_on} (docker/compose, isServiceHealthy and isServiceCompleted).
 *
 * @param holds true if it is met
 * @param failure why it can never be met; empty if it still can
 */
record DependencyCheck(boolean holds, String failure) {
    private static final DependencyCheck HOLDS = new DependencyCheck(true, "");
    private static final DependencyCheck NOT_YET = new DependencyCheck(false, "");

    private static DependencyCheck failed(String why) {
        return new DependencyCheck(false, why);
    }

    boolean isFailure() {
        return !failure.isEmpty();
    }

    /** Checks the containers of a service in the order of their numbers. */
    static DependencyCheck of(String service, List<Container> containers, Condition condition) {
        if (containers.isEmpty()) {
            return HOLDS;
        }
        return switch (condition) {
            case STARTED -> HOLDS;
            case HEALTHY -> healthy(service, containers);
            case COMPLETED -> completed(service, containers);
        };
    }

    private static DependencyCheck healthy(String service, List<Container> containers) {
        for (Container container : containers) {
            if (hasExited(container)) {
                return failed(service + " exited (" + container.exitCode() + ")");
            }
            if (container.spec().health().isEmpty()) {
                return failed(service + " has no health check");
            }
            if (container.isRestarting()) {
                // The engine calls a container unhealthy as soon as its checks end (moby, CloseMonitorChannel).
                return failed(service + " is unhealthy: it was restarting when Compose asked");
            }
            if (container.health() == Health.UNHEALTHY) {
                return failed(service + " is unhealthy");
            }
            if (container.state() != State.RUNNING || container.health() != Health.HEALTHY) {
                return NOT_YET;
            }
        }
        return HOLDS;
    }

    /** The first container that has exited decides. */
    private static DependencyCheck completed(String service, List<Container> containers) {
        for (Container container : containers) {
            if (hasExited(container)) {
                return container.exitCode() == 0
                        ? HOLDS
                        : failed(service + " did not complete successfully: exit " + container.exitCode());
            }
        }
        return NOT_YET;
    }

    /** True if it has ended for good, that is, its restart policy does not start it again. */
    static boolean hasExited(Container container) {
        return container.state() == State.GONE || (container.state() == State.EXITED && !container.isRestarting());
    }
}
