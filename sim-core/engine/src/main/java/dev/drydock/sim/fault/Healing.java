package dev.drydock.sim.fault;

import dev.drydock.engine.Timer;
import dev.drydock.engine.World;
import dev.drydock.record.course.Miss;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Begins faults, and undoes them when they are due to end, or all at once. The steps of one instant follow their {@link Phase}s,
 * however the faults are listed. A live fault may start late, and still lasts its whole time, unless a later step is due first.
 */
public final class Healing {
    private final World world;
    private final long end;
    private final Consumer<Runnable> asOneChange;
    private final NavigableMap<Place, Step> steps = new TreeMap<>(Place.ORDER);
    private final Lateness lateness = new Lateness("faults");
    private long plans;
    private int open;

    /** The order within an instant. */
    enum Phase {
        /** Faults begin before others end: in a gap, however short, a frozen process would work off its backlog. */
        BEGIN,
        END,
        /** A process that thaws acts at once, so it must meet only the faults that go on. */
        THAW,
        /** Faults whose victims depend on the faults in effect. */
        BEGIN_LAST;

        boolean ends() {
            return this == END || this == THAW;
        }
    }

    /** A place in the planned order. */
    private record Place(long time, Phase phase, long number) {
        private static final Comparator<Place> ORDER = Comparator.comparingLong(Place::time)
                .thenComparing(Place::phase)
                .thenComparingLong(Place::number);
    }

    /**
     * Starts with nothing to undo.
     *
     * @param end of the load; later steps may be late
     * @param asOneChange runs an action that begins and ends faults, and applies only their net effect
     */
    public Healing(World world, long end, Consumer<Runnable> asOneChange) {
        this.world = world;
        this.end = end;
        this.asOneChange = asOneChange;
    }

    /** The beginning or the end of a fault. */
    private final class Step implements Runnable {
        private final Timer timer = world.timer(this);
        private final Place place;
        private final Runnable action;

        Step(long time, Phase phase, Runnable action) {
            this.place = new Place(time, phase, plans++);
            this.action = action;
            steps.put(place, this);
            open += phase.ends() ? 1 : 0;
        }

        @Override
        public void run() {
            while (steps.containsKey(place)) {
                takeFirst();
            }
        }

        void take() {
            timer.cancel();
            steps.remove(place);
            open -= place.phase().ends() ? 1 : 0;
            takeNow(place.time(), action);
        }
    }

    /** Takes a step that is due at a time, which has come. Its own duration is no delay, because it may include a restart. */
    void takeNow(long due, Runnable action) {
        if (due < end) {
            lateness.add(world.now() - due);
        }
        action.run();
    }

    /** Where steps take time, they are always late, and the states between the steps of one instant would last a while. */
    private void takeFirst() {
        Place first = steps.firstKey();
        if (world.now() > first.time() && first.phase() != Phase.BEGIN_LAST) {
            List<Step> instant = List.copyOf(
                    steps.headMap(new Place(first.time(), Phase.BEGIN_LAST, 0)).values());
            if (instant.size() > 1 && instant.getLast().place.phase().ends()) {
                asOneChange.accept(() -> instant.forEach(Step::take));
                return;
            }
        }
        steps.get(first).take();
    }

    /** Begins a fault at a time. */
    void plan(long time, Phase phase, Runnable fault) {
        world.armAt(new Step(time, phase, fault).timer, time);
    }

    /**
     * Undoes a fault after a time.
     *
     * @param due when it would end had it begun on time
     */
    void after(long delayNanos, long due, boolean thaws, Runnable undo) {
        new Step(due, thaws ? Phase.THAW : Phase.END, undo).timer.arm(delayNanos);
    }

    /** Returns these misses, and one more if a live run fell so far behind that faults were moved, cut short or left out. */
    List<Miss> withDelay(List<Miss> misses) {
        return lateness.after(misses);
    }

    /** Returns the number of faults that are still to be undone. */
    public int open() {
        return open;
    }

    /** Undoes all remaining faults at once, in the order in which they started. */
    public void now() {
        steps.values().stream()
                .filter(step -> step.place.phase().ends())
                .sorted(Comparator.comparingLong(step -> step.place.number()))
                .toList()
                .forEach(Step::take);
    }
}
