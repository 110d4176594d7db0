package dev.drydock.sim.orchestration;

import dev.drydock.protocol.placement.Resources;
import dev.drydock.sim.container.Container;
import dev.drydock.sim.node.Resident;
import dev.drydock.sim.service.cause.Reset;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Decides which containers run where, and maintains that: Swarm, Kubernetes, Compose, or a placement policy alone. */
public interface Orchestrator {

    /** Deploys the workloads. */
    void start();

    /** Deploys the workloads where only the result matters, so that limits on the rate of requests may be ignored. */
    default void startAtOnce() {
        start();
    }

    /**
     * Applies a change requested by an operator.
     *
     * @throws IllegalArgumentException if there is no such workload or machine
     */
    void change(Change change);

    /**
     * Returns the wanted number of replicas of a workload; for a global one, the number of machines it should run on.
     */
    int wanted(String workload);

    /** Like {@link #wanted}, but a reset of the replicas does not take it below the minimum of their autoscaler. */
    default int needed(String workload) {
        return wanted(workload);
    }

    /** Returns the number of replicas before and after applying a manifest last lowered it under an autoscaler. */
    default Optional<Reset> reset(String workload) {
        return Optional.empty();
    }

    /** Returns the number of those that the orchestrator considers running and, where it knows readiness, ready. */
    int available(String workload);

    /** Returns the status of the last update of a workload. */
    RolloutStatus rollout(String workload);

    /** Sets the listener that learns where requests to a workload are routed. */
    void route(String workload, RouteListener listener);

    /**
     * The keys of a workload that keep an update from leaving it without replicas that work.
     *
     * @param order starts new replicas before the old ones stop, or else shortens the gap
     * @param readiness holds the update back until new replicas work; empty if there is none
     */
    record UpdateKeys(String order, String readiness) {}

    /** Returns the keys that causes name. By default, only a faster start helps. */
    default UpdateKeys updateKeys() {
        return new UpdateKeys("ready", "");
    }

    /** Returns the least time between two changes of the routes, as kube-proxy keeps; empty if it has no such proxy. */
    default OptionalLong proxySyncNanos() {
        return OptionalLong.empty();
    }

    /** Sets the source of the load on a workload's pods, for autoscalers; orchestrators without one ignore it. */
    default void usage(String workload, Usage usage) {}

    /**
     * Returns false if it never asks for the load on this revision of a workload. If that holds for every revision, the load
     * is not measured and {@link #usage} is not called.
     */
    default boolean readsUsage(WorkloadSpec revision) {
        return true;
    }

    /** Returns why a workload does not have all its replicas, or is not updated; empty if no reason is known. */
    default Optional<Obstacle> obstacle(String workload) {
        return Optional.empty();
    }

    /** Returns what a replica requests if the scheduler has refused all replicas of a workload; otherwise nothing. */
    default Optional<Resources> unscheduled(String workload) {
        return Optional.empty();
    }

    /** Returns why the replicas of a workload wait for each other, which only an operator can end; empty if they do not. */
    default Optional<Obstacle> deadlock(String workload) {
        return Optional.empty();
    }

    /** Returns why replicas remain on a drained machine; empty if no reason is known. */
    default Optional<Obstacle> obstacle(int machine) {
        return Optional.empty();
    }

    /** True if the orchestrator considers the machine up, drained or not. */
    default boolean isReady(int machine) {
        return true;
    }

    /** Returns its part at the nodes of the scenario's group; empty if its managers are not a group. */
    default Optional<Resident> resident() {
        return Optional.empty();
    }

    /** Measures the load of replicas. */
    interface Usage {

        /** Returns the CPU use of a container, in thousandths of a core. */
        double cpuMillis(Container container);

        /** Returns the part of that use which it would not need if it had warmed up. */
        default double warmUpMillis(Container container) {
            return 0;
        }

        /** Returns the memory in use, in bytes. */
        long memoryBytes(Container container);

        /** Returns the recent number of requests per second that it served. */
        double requestsPerSecond(Container container);

        /** Returns the present status of each queue that the replicas consume. */
        default List<QueueStatus> queues() {
            return List.of();
        }

        /** Returns what keeps the replicas from using more CPU; empty if they have some to spare. */
        default Optional<Saturation> saturation() {
            return Optional.empty();
        }
    }
}
