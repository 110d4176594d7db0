package dev.drydock.sim.fault;

import dev.drydock.engine.FaultMeans;
import dev.drydock.engine.Timer;
import dev.drydock.engine.World;
import java.util.Comparator;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Undoes faults when they are due to end, or all at once. A live fault may start late, and still lasts its whole time, unless
 * something is planned after its end: that first ends it, so that the order is that of a simulation.
 */
public final class Healing {
    private final World world;
    private final FaultMeans means;
    private final NavigableMap<Place, Open> open = new TreeMap<>(Place.ORDER);
    private long plans;

    /** A place in the planned order: a time, and among equal times the order of planning. */
    record Place(long time, long number) {
        private static final Comparator<Place> ORDER =
                Comparator.comparingLong(Place::time).thenComparingLong(Place::number);
    }

    /** Starts with nothing to undo. */
    public Healing(World world, FaultMeans means) {
        this.world = world;
        this.means = means;
    }

    private final class Open implements Runnable {
        private final Runnable undo;
        private final Timer timer = world.timer(this);
        private final Place place;

        Open(Place place, Runnable undo) {
            this.place = place;
            this.undo = undo;
        }

        @Override
        public void run() {
            catchUp(place);
            end();
        }

        void end() {
            timer.cancel();
            open.remove(place);
            undo.run();
        }
    }

    /** Returns the next place at a time. */
    Place plan(long time) {
        return new Place(time, plans++);
    }

    /** Begins a fault in place of those whose end was planned before it. */
    void begin(Place place, Runnable fault) {
        means.replace(() -> catchUp(place), fault);
    }

    /** Undoes the faults whose end was planned before this place. */
    private void catchUp(Place place) {
        while (open.lowerKey(place) != null) {
            open.firstEntry().getValue().end();
        }
    }

    /**
     * Undoes a fault after a time.
     *
     * @param planned when it would end had it begun on time
     */
    void after(long delayNanos, long planned, Runnable undo) {
        Open fault = new Open(plan(planned), undo);
        open.put(fault.place, fault);
        fault.timer.arm(delayNanos);
    }

    /** Returns the number of faults that are still to be undone. */
    public int open() {
        return open.size();
    }

    /** Undoes all remaining faults at once, in the order in which they started. */
    public void now() {
        open.values().stream()
                .sorted(Comparator.comparingLong(fault -> fault.place.number()))
                .toList()
                .forEach(Open::end);
    }
}
