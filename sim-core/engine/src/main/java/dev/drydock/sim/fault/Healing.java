package dev.drydock.sim.fault;

import dev.drydock.engine.Timer;
import dev.drydock.engine.World;
import java.util.ArrayList;
import java.util.List;

/** Undoes faults when they are due to end, or all at once. */
public final class Healing {
    private final World world;
    private final List<Open> open = new ArrayList<>();

    /** Starts with nothing to undo. */
    public Healing(World world) {
        this.world = world;
    }

    private final class Open implements Runnable {
        private final Runnable undo;
        private final Timer timer = world.timer(this);

        Open(Runnable undo) {
            this.undo = undo;
        }

        @Override
        public void run() {
            open.remove(this);
            undo.run();
        }
    }

    /** Undoes a fault after a time. */
    public void after(long delayNanos, Runnable undo) {
        Open fault = new Open(undo);
        open.add(fault);
        fault.timer.arm(delayNanos);
    }

    /** Returns the number of faults that are still to be undone. */
    public int open() {
        return open.size();
    }

    /** Undoes all remaining faults at once, in the order in which they started. */
    public void now() {
        for (Open fault : List.copyOf(open)) {
            fault.timer.cancel();
            fault.run();
        }
    }
}
