package dev.drydock.live.conduct;

import dev.drydock.live.fleet.FleetProcess;
import dev.drydock.live.plan.Address;
import dev.drydock.live.process.LiveEvent;
import dev.drydock.sim.fault.NodeMeans;

/** The state of one process, guarded by the lock of its {@link Processes}. */
final class ManagedProcess {
    final FleetProcess container;
    final Address control;
    final double processors;

    int lives;
    long startedAt;
    boolean up;
    /** The life whose start the fleet has confirmed; until then it still describes the end of the life before. */
    int launched;

    boolean ready;
    boolean halted;
    boolean paused;
    /** True if it has been frozen in this life. */
    boolean wasPaused;
    /** True if it is to be paused as soon as it is ready. */
    volatile boolean pauseIsDue;

    volatile Runnable whenReady = () -> {};

    /** The last role that it reported since its start, with the term; null if none. */
    LiveEvent role;

    ManagedProcess(FleetProcess container, Address control, double processors) {
        this.container = container;
        this.control = control;
        this.processors = processors;
    }

    void beginLife() {
        lives++;
        startedAt = System.nanoTime();
        up = true;
        ready = false;
        halted = false;
        paused = false;
        wasPaused = false;
        role = null;
    }

    NodeMeans.State state() {
        if (!up) {
            return NodeMeans.State.DOWN;
        } else if (halted) {
            return NodeMeans.State.HALTED;
        } else if (!ready) {
            return NodeMeans.State.STARTING;
        }
        return paused ? NodeMeans.State.PAUSED : NodeMeans.State.RUNNING;
    }
}
