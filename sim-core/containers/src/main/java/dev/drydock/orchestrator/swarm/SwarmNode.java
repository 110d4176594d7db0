package dev.drydock.orchestrator.swarm;

/** A machine in the managers' store. Changed only within a commit. */
final class SwarmNode {
    final int number;
    final String name;
    Status status = Status.UNKNOWN;
    boolean drained;

    /** The managers' view of its state. */
    enum Status {
        UNKNOWN,
        READY,
        DOWN
    }

    SwarmNode(int number, String name) {
        this.number = number;
        this.name = name;
    }

    boolean isDown() {
        return status == Status.DOWN;
    }

    /** True if its tasks have to move to other nodes. */
    boolean isInvalid() {
        return isDown() || drained;
    }

    boolean isOpen() {
        return status == Status.READY && !drained;
    }
}
