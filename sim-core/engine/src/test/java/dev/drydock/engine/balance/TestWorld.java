package dev.drydock.engine.balance;

import dev.drydock.engine.Timer;
import dev.drydock.engine.World;
import dev.drydock.protocol.balance.Randomness;
import dev.drydock.sim.random.RandomStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** A world in which the test controls the time, and timers may fire late. */
final class TestWorld implements World {
    /** Delay of every timer. */
    long lateness;

    private long now;
    private long sequence;
    private final List<TestTimer> armed = new ArrayList<>();

    private final class TestTimer implements Timer {
        private final Runnable action;
        private long due;
        private long order;

        TestTimer(Runnable action) {
            this.action = action;
        }

        @Override
        public void arm(long delayNanos) {
            armed.remove(this);
            due = now + delayNanos + lateness;
            order = sequence++;
            armed.add(this);
        }

        @Override
        public void cancel() {
            armed.remove(this);
        }

        @Override
        public boolean isArmed() {
            return armed.contains(this);
        }
    }

    /** Advances the time up to and including this point. */
    void runUntil(long time) {
        while (true) {
            TestTimer next = armed.stream()
                    .min(Comparator.<TestTimer>comparingLong(timer -> timer.due)
                            .thenComparingLong(timer -> timer.order))
                    .orElse(null);
            if (next == null || next.due > time) {
                now = time;
                return;
            }
            armed.remove(next);
            now = next.due;
            next.action.run();
        }
    }

    @Override
    public long now() {
        return now;
    }

    @Override
    public Timer timer(Runnable action) {
        return new TestTimer(action);
    }

    @Override
    public Randomness stream(String name) {
        return new RandomStream(name.length());
    }
}
