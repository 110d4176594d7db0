package dev.drydock.sim.fault;

import dev.drydock.engine.Timer;
import dev.drydock.engine.World;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Undoes faults when they are due to end, or all at once. A live fault may start late, and still lasts its whole time, unless
 * something is planned after its end: that first ends it, so that the order is that of a simulation.
 *
 * <p>A fault whose end meets the beginning of another of its kind is replaced by that in one change. In a gap, however short, a
 * frozen process would work off its backlog.
 */
public final class Healing {
    private final World world;
    private final NavigableMap<Place, Open> open = new TreeMap<>(Place.ORDER);

    private final Consumer<Runnable> asOneChange;

    /** The faults that are to begin, with the kind that each replaces. */
    private final NavigableMap<Place, Optional<Class<?>>> planned = new TreeMap<>(Place.ORDER);

    private long plans;

    /** A place in the planned order: a time, and among equal times the order of planning. */
    record Place(long time, long number) {
        private static final Comparator<Place> ORDER =
                Comparator.comparingLong(Place::time).thenComparingLong(Place::number);

        /** Returns the place after all others of its time. */
        Place last() {
            return new Place(time, Long.MAX_VALUE);
        }
    }

    /**
     * Starts with nothing to undo.
     *
     * @param asOneChange runs an action that begins and ends faults, and applies only their net effect
     */
    public Healing(World world, Consumer<Runnable> asOneChange) {
        this.world = world;
        this.asOneChange = asOneChange;
    }

    private final class Open implements Runnable {
        private final Runnable undo;
        private final Timer timer = world.timer(this);
        private final Place place;
        private final Class<?> kind;

        Open(Place place, Class<?> kind, Runnable undo) {
            this.place = place;
            this.kind = kind;
            this.undo = undo;
        }

        @Override
        public void run() {
            catchUp(place);
            endUnlessFollowed();
        }

        void endUnlessFollowed() {
            if (!isFollowed()) {
                end();
            }
        }

        private boolean isFollowed() {
            for (Optional<Class<?>> next : planned.subMap(place, place.last()).values()) {
                if (next.isEmpty() || next.get().equals(kind)) {
                    return next.isPresent();
                }
            }
            return false;
        }

        void end() {
            timer.cancel();
            open.remove(place);
            undo.run();
        }
    }

    /**
     * Returns the place of a fault that is to begin at a time.
     *
     * @param kind empty if the faults that end then must end first
     */
    Place plan(long time, Optional<Class<?>> kind) {
        Place place = new Place(time, plans++);
        planned.put(place, kind);
        return place;
    }

    /** Begins a planned fault, and undoes those whose end was planned before it. */
    void begin(Place place, Runnable fault) {
        catchUp(place);
        Optional<Class<?>> kind = planned.remove(place);
        Place next = planned.higherKey(place);
        List<Open> replaced =
                open.headMap(next != null && next.time() == place.time() ? next : place.last()).values().stream()
                        .filter(each -> kind.equals(Optional.of(each.kind)))
                        .toList();
        if (replaced.isEmpty()) {
            fault.run();
        } else {
            asOneChange.accept(() -> {
                fault.run();
                replaced.forEach(Open::end);
            });
        }
    }

    private void catchUp(Place place) {
        if (open.lowerKey(place) != null) {
            List.copyOf(open.headMap(place).values()).forEach(Open::endUnlessFollowed);
        }
    }

    /**
     * Undoes a fault after a time.
     *
     * @param due when it would end had it begun on time
     */
    void after(long delayNanos, long due, Class<?> kind, Runnable undo) {
        Open fault = new Open(new Place(due, plans++), kind, undo);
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
