package dev.drydock.sim;

/**
 * The end of a short wait for an idle resource, such as a CPU or a network interface. If nothing else is due before it, the simulation goes straight on
 * to it, without an event in the calendar. Otherwise it becomes an ordinary event.
 *
 * <p>Either way, its entity and the hooks are called at the same time and in the same order. Doing the work at the start of the wait would be cheaper,
 * but a fault or another random draw may come first.
 */
public final class Sequel {

    private final Simulation simulation;

    final Entity target;

    /** Takes its place in the calendar after {@link #arm}; null if it is only used with {@link #schedule}. */
    final SimTimer timer;

    long time;
    long sequence;
    int kind;
    long argument;
    Object payload;

    private Sequel(Simulation simulation, Entity target, SimTimer timer) {
        this.simulation = simulation;
        this.target = target;
        this.timer = timer;
    }

    /** Creates one for {@link #schedule}. */
    public static Sequel of(Simulation simulation, Entity target) {
        return new Sequel(simulation, target, null);
    }

    /** Creates one for {@link #arm} and {@link #cancel}, with kind and argument 0. */
    public static Sequel timer(Simulation simulation, Entity target) {
        return new Sequel(simulation, target, simulation.timer(target, 0, 0));
    }

    /** Has the effect of {@link Simulation#schedule(Entity, long, int, long, Object)}. */
    public void schedule(long delayNanos, int kind, long argument, Object payload) {
        if (simulation.hold(this, delayNanos)) {
            this.kind = kind;
            this.argument = argument;
            this.payload = payload;
        } else {
            simulation.schedule(target, delayNanos, kind, argument, payload);
        }
    }

    /** Has the effect of {@link SimTimer#arm}. */
    public void arm(long delayNanos) {
        simulation.drop(this);
        if (timer.isArmed() || !simulation.hold(this, delayNanos)) {
            timer.arm(delayNanos);
        }
    }

    /** Undoes {@link #arm}. */
    public void cancel() {
        simulation.drop(this);
        timer.cancel();
    }

    Object takePayload() {
        Object taken = payload;
        payload = null;
        return taken;
    }
}
