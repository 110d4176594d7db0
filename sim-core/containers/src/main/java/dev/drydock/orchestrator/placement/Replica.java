package dev.drydock.orchestrator.placement;

import dev.drydock.protocol.placement.Demand;
import dev.drydock.sim.container.Container;
import dev.drydock.sim.container.Container.State;
import dev.drydock.sim.orchestration.WorkloadSpec;
import java.util.ArrayList;
import java.util.List;

/** One replica of a workload. */
final class Replica {
    /** Stage of its life, as its orchestrator knows it. */
    enum Stage {
        /** Waits for its delay to pass. */
        WAITING,
        /** Needs a machine. */
        PENDING,
        /** Its containers exist. */
        PLACED,
        /** Its containers are being stopped. */
        ENDING,
        /** Not wanted, or not to be replaced. */
        OVER
    }

    final ManagedWorkload workload;
    final int number;
    Stage stage = Stage.PENDING;
    /** The resources reserved for it, those of the revision that it runs. */
    Demand demand;
    /** Its machine; valid while it is placed or ending. */
    int machine;

    int revision;
    /** The revision that it runs, or ran last. */
    WorkloadSpec spec;

    int inits;
    List<Container> containers = new ArrayList<>();
    boolean replacedByUpdate;
    /** Whether it was available when its machine last reported. */
    boolean reportedAvailable;
    /** True if it was reported as pending. */
    boolean reportedPending;

    Replica(ManagedWorkload workload, int number) {
        this.workload = workload;
        this.number = number;
        this.spec = workload.spec;
    }

    String name() {
        return workload.spec.name() + "." + (number + 1);
    }

    boolean isOn(int other) {
        return (stage == Stage.PLACED || stage == Stage.ENDING) && machine == other;
    }

    /** True while its init containers run. */
    boolean isInitial() {
        return inits < spec.init().size();
    }

    /** True if all its containers run and, where a health check exists, are healthy. */
    boolean isAvailable() {
        return stage == Stage.PLACED
                && !isInitial()
                && !containers.isEmpty()
                && containers.stream().allMatch(Container::runsWell);
    }

    /** True if none of its containers runs. */
    boolean hasEnded() {
        return containers.stream()
                .allMatch(container -> container.state() == State.EXITED || container.state() == State.GONE);
    }
}
