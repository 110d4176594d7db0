package dev.drydock.orchestrator.deployment;

import dev.drydock.sim.container.Container;
import dev.drydock.sim.container.ContainerObserver;
import dev.drydock.sim.orchestration.RolloutStatus;

/** Sees the containers and the changes of a deployment in a trial, without affecting it. */
public interface DeploymentObserver extends ContainerObserver {
    @Override
    default void answers(Container container, boolean now) {}

    /** The orchestrator is about to get a change. */
    default void asked() {}

    /** A Deployment has given the ReplicaSet of a revision, from 1, another size. */
    default void resized(String workload, int revision, int replicas) {}

    /** The status of an update or rollback has changed. */
    default void rollout(String workload, RolloutStatus status) {}
}
