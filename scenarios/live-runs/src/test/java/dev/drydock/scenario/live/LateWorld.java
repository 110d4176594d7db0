package dev.drydock.scenario.live;

import dev.drydock.engine.Timer;
import dev.drydock.engine.World;
import dev.drydock.protocol.balance.Randomness;
import dev.drydock.sim.Simulation;

/** A world whose timers all fire late, as those of a live run do. */
record LateWorld(Simulation clock, long lateNanos) implements World {
    @Override
    public long now() {
        return clock.now();
    }

    @Override
    public Timer timer(Runnable action) {
        Timer timer = clock.timer(action);
        return new Timer() {
            @Override
            public void arm(long delayNanos) {
                timer.arm(delayNanos + lateNanos);
            }

            @Override
            public void cancel() {
                timer.cancel();
            }

            @Override
            public boolean isArmed() {
                return timer.isArmed();
            }
        };
    }

    @Override
    public Randomness stream(String name) {
        return clock.stream(name);
    }
}
