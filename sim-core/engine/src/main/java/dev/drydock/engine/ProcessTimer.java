package dev.drydock.engine;

/** A timer behind the gate of a process; see {@link Life#timer}. */
final class ProcessTimer implements Timer {
    private final Life life;
    private final Timer timer;
    private final Runnable action;
    private final Runnable act = this::act;
    /** The boot that has set it; null if it is not set. */
    private Boot owner;

    ProcessTimer(Life life, World world, Runnable action) {
        this.life = life;
        this.action = action;
        this.timer = world.timer(() -> owner.run(act));
    }

    private void act() {
        // It may have been cancelled or set again while it waited for the thaw.
        if (owner != null && !timer.isArmed()) {
            owner = null;
            action.run();
        }
    }

    @Override
    public void arm(long delayNanos) {
        owner = life.boot();
        timer.arm(delayNanos);
    }

    @Override
    public void cancel() {
        owner = null;
        timer.cancel();
    }

    @Override
    public boolean isArmed() {
        return owner != null && !owner.isOver();
    }
}
