package dev.drydock.live.http;

import dev.drydock.engine.Timer;

/** A timer of a loop. For the loop's thread. */
public final class LoopTimer implements Timer {
    private final Loop loop;
    private final Runnable action;
    private Plan plan;

    LoopTimer(Loop loop, Runnable action) {
        this.loop = loop;
        this.action = action;
    }

    /** Sets the timer to this time by {@link System#nanoTime}, replacing any earlier one. */
    public void at(long nanos) {
        plan = new Plan(this, nanos, loop.nextSequence());
        loop.plan(plan);
    }

    @Override
    public void arm(long delayNanos) {
        at(System.nanoTime() + delayNanos);
    }

    @Override
    public void cancel() {
        plan = null;
    }

    @Override
    public boolean isArmed() {
        return plan != null;
    }

    /** One setting of a timer, which a later one may have replaced. */
    static final class Plan implements Comparable<Plan> {
        private final LoopTimer timer;
        private final long at;
        private final long sequence;

        Plan(LoopTimer timer, long at, long sequence) {
            this.timer = timer;
            this.at = at;
            this.sequence = sequence;
        }

        long at() {
            return at;
        }

        boolean isCurrent() {
            return timer.plan == this;
        }

        void fire() {
            timer.plan = null;
            timer.action.run();
        }

        @Override
        @SuppressWarnings("ComparableAndEquals") // Plans are compared by identity; no two are equal.
        public int compareTo(Plan other) {
            int byTime = Long.signum(at - other.at);
            return byTime != 0 ? byTime : Long.compare(sequence, other.sequence);
        }
    }
}
