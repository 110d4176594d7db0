package dev.drydock.orchestrator.swarm;

import dev.drydock.sim.container.ContainerSpec;
import dev.drydock.sim.orchestration.SwarmTerms;

/** The wanted state of a service. */
record SwarmServiceSpec(int replicas, TaskSpec task, SwarmTerms.Update update, SwarmTerms.Update rollback) {

    static SwarmServiceSpec of(int replicas, TaskSpec task, SwarmTerms terms) {
        return new SwarmServiceSpec(replicas, task, terms.update(), terms.rollback());
    }

    SwarmServiceSpec scaled(int to) {
        return new SwarmServiceSpec(to, task, update, rollback);
    }

    SwarmServiceSpec running(ContainerSpec container) {
        return new SwarmServiceSpec(replicas, task.running(container), update, rollback);
    }
}
