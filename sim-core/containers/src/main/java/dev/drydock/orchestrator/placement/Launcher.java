package dev.drydock.orchestrator.placement;

import dev.drydock.orchestrator.placement.Replica.Stage;
import dev.drydock.sim.container.Container;
import dev.drydock.sim.container.Container.Health;
import dev.drydock.sim.container.Container.State;
import dev.drydock.sim.container.ContainerListener;
import dev.drydock.sim.container.ContainerSpec;
import dev.drydock.sim.container.Engine;
import dev.drydock.sim.orchestration.ProbeEvent;
import dev.drydock.sim.orchestration.WorkloadSpec;
import dev.drydock.sim.orchestration.World;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/**
 * Starts and stops the containers of replicas: init containers one after the other, then all others at once. It deals
 * only with reachable machines, and checks again when a machine is back.
 */
final class Launcher {
    private final World world;
    private final Engine engine;
    private final ReplicaManager manager;
    /** Replicas that are to be removed and still exist. */
    private final List<Replica> leaving = new ArrayList<>();
    /** Containers on machines that were considered down. */
    private final List<Container> orphans = new ArrayList<>();

    Launcher(World world, ReplicaManager manager) {
        this.world = world;
        this.engine = world.engine();
        this.manager = manager;
    }

    /** Returns the replicas on this machine that are to be removed. */
    List<Replica> leavingOn(int machine) {
        return leaving.stream().filter(replica -> replica.isOn(machine)).toList();
    }

    /** Starts a replica on the machine where it was placed. */
    void launch(Replica replica) {
        replica.spec = replica.workload.spec;
        replica.inits = 0;
        replica.containers = new ArrayList<>();
        check(replica);
    }

    private void next(Replica replica) {
        WorkloadSpec spec = replica.spec;
        boolean initial = replica.isInitial();
        List<ContainerSpec> specs = initial ? List.of(spec.init().get(replica.inits)) : spec.containers();
        Agent agent = new Agent(replica);
        List<Container> containers = new ArrayList<>();
        replica.containers = containers;
        for (ContainerSpec each : specs) {
            containers.add(engine.create(replica.machine, each, agent));
        }
        for (Container container : containers) {
            engine.start(container);
        }
    }

    /** Stops the containers of a replica. Once all have ended it is replaced at once if it is still wanted. */
    void end(Replica replica) {
        if (replica.stage != Stage.PLACED) {
            if (!isWanted(replica) && !leaving.contains(replica)) {
                leaving.add(replica);
            }
            return;
        }
        replica.stage = Stage.ENDING;
        if (!isWanted(replica)) {
            leaving.add(replica);
        }
        if (world.machines().isReachable(replica.machine)) {
            endAll(replica);
        }
        replica.workload.route();
        check(replica);
    }

    private static boolean isWanted(Replica replica) {
        return replica.workload.replicas.contains(replica);
    }

    private void endAll(Replica replica) {
        for (Container container : List.copyOf(replica.containers)) {
            switch (container.state()) {
                case PULLING, CREATED -> engine.remove(container);
                case STARTING, RUNNING -> engine.stop(container);
                case STOPPING, EXITED, GONE -> {}
            }
        }
    }

    /** Gives up a replica on a machine that is considered down. */
    void abandon(Replica replica) {
        orphans.addAll(replica.containers);
        replica.containers = new ArrayList<>();
        boolean atOnce = replica.stage == Stage.ENDING;
        leaving.remove(replica);
        manager.ended(replica, atOnce);
    }

    /** Removes the given-up containers of a machine that is back. */
    void sweep(int machine) {
        Iterator<Container> each = orphans.iterator();
        while (each.hasNext()) {
            Container container = each.next();
            if (container.machine() == machine) {
                each.remove();
                engine.remove(container);
            }
        }
    }

    /** Acts on the state of a replica as its machine reports it. */
    void check(Replica replica) {
        if (!world.machines().isReachable(replica.machine)) {
            return;
        }
        if (replica.stage == Stage.ENDING) {
            if (replica.hasEnded()) {
                gone(replica, true);
            } else {
                endAll(replica);
            }
        } else if (replica.stage == Stage.PLACED && replica.containers.isEmpty()) {
            next(replica);
        } else if (replica.stage == Stage.PLACED) {
            lookAtPlaced(replica);
        }
    }

    private void lookAtPlaced(Replica replica) {
        boolean initial = replica.isInitial();
        for (Container container : replica.containers) {
            State state = container.state();
            if (state == State.EXITED && initial && container.exitCode() == 0) {
                replica.inits++;
                engine.remove(container);
                next(replica);
                return;
            }
            if (state == State.EXITED || state == State.GONE || container.health() == Health.UNHEALTHY) {
                failed(replica, container);
                return;
            }
        }
        manager.changed(replica);
    }

    private void failed(Replica replica, Container container) {
        boolean unhealthy = container.health() == Health.UNHEALTHY && container.state() == State.RUNNING;
        if (unhealthy) {
            world.course().probed(replica.workload.spec.name(), ProbeEvent.KILLED);
        }
        world.course()
                .remark(
                        replica.workload.spec.name(),
                        replica.name()
                                + (unhealthy ? " is unhealthy" : " ended with exit code " + container.exitCode()));
        gone(replica, false);
    }

    private void gone(Replica replica, boolean atOnce) {
        List<Container> left = replica.containers;
        replica.containers = new ArrayList<>();
        left.forEach(engine::remove);
        leaving.remove(replica);
        manager.ended(replica, atOnce);
    }

    /** Reports of the machine's agent about one launch; those about an earlier launch are ignored. */
    private final class Agent implements ContainerListener {
        private final Replica replica;

        Agent(Replica replica) {
            this.replica = replica;
        }

        @Override
        public String workload(Container it) {
            return replica.workload.spec.name();
        }

        @Override
        public void changed(Container container, State before) {
            reported(container);
        }

        @Override
        public void healthChanged(Container container) {
            reported(container);
        }

        private void reported(Container container) {
            if (replica.containers.contains(container)) {
                check(replica);
            }
        }
    }
}
