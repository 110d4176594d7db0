package dev.drydock.orchestrator.kube.api;

import dev.drydock.sim.Entity;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.orchestration.Course;
import dev.drydock.sim.orchestration.World;

/** Base class of the components of a Kubernetes cluster, with their shared dependencies. */
public abstract class ClusterPart extends Entity {
    protected final World world;
    protected final Simulation simulation;
    protected final Course course;
    protected final ApiServer api;
    protected final KubernetesOptions options;

    /** Creates a component of this API server's cluster. */
    protected ClusterPart(ApiServer api) {
        super(api.world().simulation());
        this.world = api.world();
        this.simulation = world.simulation();
        this.course = world.course();
        this.api = api;
        this.options = api.options();
    }
}
