package dev.drydock.orchestrator.swarm;

import dev.drydock.sim.Entity;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.random.RandomStream;
import java.util.ArrayList;
import java.util.List;

/** Actions scheduled for a later time that can be cancelled. */
final class Timers extends Entity {
    private static final int FEW = 64;

    final Simulation simulation;
    final RandomStream random;
    private List<Timer> set = new ArrayList<>();
    /** Number of pending actions when cancelled ones were last removed. */
    private int alive;

    Timers(Simulation simulation) {
        super(simulation);
        this.simulation = simulation;
        this.random = simulation.stream("orchestrator/swarm");
    }

    /** One scheduled action. */
    static final class Timer {
        private Runnable what;

        private Timer(Runnable what) {
            this.what = what;
        }

        void cancel() {
            what = null;
        }

        boolean isSet() {
            return what != null;
        }
    }

    /** Cancels all actions. */
    void clear() {
        set.forEach(Timer::cancel);
        set = new ArrayList<>();
    }

    long now() {
        return simulation.now();
    }

    Timer after(long nanos, Runnable what) {
        Timer timer = new Timer(what);
        if (set.size() > FEW && set.size() > 2 * alive) {
            set.removeIf(each -> !each.isSet());
            alive = set.size();
        }
        set.add(timer);
        simulation.schedule(this, nanos, 0, 0, timer);
        return timer;
    }

    @Override
    protected void handle(int kind, long argument, Object payload) {
        Timer timer = (Timer) payload;
        Runnable what = timer.what;
        if (what != null) {
            timer.what = null;
            what.run();
        }
    }
}
