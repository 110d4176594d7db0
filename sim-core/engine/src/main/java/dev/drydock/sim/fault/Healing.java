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
 * Begins faults, and undoes them when they are due to end, or all at once. A live fault may start late, and still lasts its whole time, unless
 * something is planned after its end: that first ends it, so that the order is that of a simulation.
 *
 * <p>An end waits for the faults of its kind that begin at the same instant: in a gap, however short, a frozen process would work
 * off its backlog. The rest of such an instant keeps its order, and is applied as one change.
 */
public final class Healing {
    private final World world;
    private final NavigableMap<Place, Open> open = new TreeMap<>(Place.ORDER);

    private final Consumer<Runnable> asOneChange;

    private final NavigableMap<Place, Planned> planned = new TreeMap<>(Place.ORDER);

    private long plans;

    /** A place in the planned order: a time, and among equal times the order of planning. */
    private record Place(long time, long number) {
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
        private final Optional<Class<?>> kind;

        Open(Place place, Optional<Class<?>> kind, Runnable undo) {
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
            return planned.subMap(place, place.last()).values().stream().anyMatch(next -> next.replaces(this));
        }

        void end() {
            timer.cancel();
            open.remove(place);
            undo.run();
        }
    }

    /** A fault that is to begin. */
    private final class Planned implements Runnable {
        private final Timer timer = world.timer(this);
        private final Place place;
        private final Optional<Class<?>> kind;
        private final Runnable fault;

        Planned(Place place, Optional<Class<?>> kind, Runnable fault) {
            this.place = place;
            this.kind = kind;
            this.fault = fault;
        }

        @Override
        public void run() {
            catchUp(place);
            List<Open> ending = List.copyOf(open.headMap(place.last()).values());
            if (ending.stream().noneMatch(this::replaces)) {
                begin();
                return;
            }
            List<Planned> beginning =
                    List.copyOf(planned.subMap(place, place.last()).values());
            asOneChange.accept(() -> {
                for (Planned next : beginning) {
                    catchUp(next.place);
                    next.begin();
                }
                ending.stream().filter(each -> open.containsKey(each.place)).forEach(Open::end);
            });
        }

        boolean replaces(Open earlier) {
            return kind.isPresent() && kind.equals(earlier.kind);
        }

        private void begin() {
            timer.cancel();
            planned.remove(place);
            fault.run();
        }
    }

    /**
     * Begins a fault at a time.
     *
     * @param kind empty if it neither replaces a fault nor is replaced
     */
    void plan(long time, Optional<Class<?>> kind, Runnable fault) {
        Planned next = new Planned(new Place(time, plans++), kind, fault);
        planned.put(next.place, next);
        world.armAt(next.timer, time);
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
    void after(long delayNanos, long due, Optional<Class<?>> kind, Runnable undo) {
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
