package dev.drydock.sim.fault;

import dev.drydock.engine.World;
import dev.drydock.record.Disruption;
import dev.drydock.record.FaultBand;
import dev.drydock.record.TimelineEvent;
import dev.drydock.record.TraceEvent;
import dev.drydock.record.course.Miss;
import dev.drydock.sim.random.Distribution;
import dev.drydock.sim.random.RandomStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Runs the specified faults of a set of like things, such as servers; each specification has a random stream of its
 * own.
 *
 * @param <F> the specification of a fault
 * @param <M> the means by which faults are caused
 */
public abstract class RecurringFaults<F extends RecurringFaults.Recurring, M> {
    /** With more victims than this, texts give their number instead of their names. */
    static final int MOST_NAMED = 5;
    /** The number of faults, and of events, that are reported; later ones are not. */
    private static final int MOST_REPORTED = 1_000;

    private final List<F> faults;
    private final List<RandomStream> streams;
    private final String victims;
    private final long end;
    private final List<Occurrence> occurrences = new ArrayList<>();
    private final List<TimelineEvent> timeline = new ArrayList<>();
    private final List<Series> all = new ArrayList<>();
    private World world;
    private M means;
    private FaultObserver observer;
    private Healing healing;
    private int inEffect;

    /** The times of a fault. */
    public interface Recurring {
        /** Returns when the fault happens first, from the start of the run. */
        Distribution at();

        /** Returns the time from one start to the next; empty if the fault happens once. */
        Optional<Distribution> every();

        /** Returns how long the fault lasts; permanently when empty. */
        Optional<Distribution> lasting();
    }

    /** One occurrence of a fault. */
    private final class Occurrence {
        private final F fault;
        private final String what;
        private final long from;
        private long until = -1;
        private Runnable undo;

        Occurrence(F fault, String what, long from) {
            this.fault = fault;
            this.what = what;
            this.from = from;
        }
    }

    /**
     * Creates faults that have not started.
     *
     * @param victims what the faults hit, such as {@code servers}
     * @param streams random streams, by the number of the fault
     * @param end of the load: no fault starts then or later
     */
    protected RecurringFaults(List<F> faults, String victims, Function<Integer, RandomStream> streams, long end) {
        this.faults = List.copyOf(faults);
        this.victims = victims;
        this.streams = new ArrayList<>();
        for (int i = 0; i < faults.size(); i++) {
            this.streams.add(streams.apply(i));
        }
        this.end = end;
    }

    /** Selects the victims of a fault for this occurrence, as ascending numbers. */
    protected abstract List<Integer> select(F fault, RandomStream random);

    /**
     * Describes a fault in a few words.
     *
     * @param who the names of the victims, or their number
     */
    protected abstract String text(F fault, String who);

    protected abstract Disruption disruption(F fault);

    /** Returns true if a fault freezes its victims. */
    protected boolean freezes(F fault) {
        return false;
    }

    /** Describes a fault that did not begin before the end of the run. */
    protected abstract String planned(F fault);

    protected abstract String name(int victim);

    /**
     * Starts a fault and returns what undoes it.
     *
     * @param what in a few words, such as {@code crash s1 s2}
     */
    protected abstract Runnable begin(F fault, List<Integer> hit, String what);

    /** Runs an action that begins and ends faults in a live run, which must get only the net effect. */
    protected void asOneChange(Runnable action) {
        action.run();
    }

    /** Records an event of a victim. */
    protected final void note(TimelineEvent.Kind kind, String victim, String text) {
        if (timeline.size() < MOST_REPORTED) {
            timeline.add(new TimelineEvent(world.now(), kind, victim, 0, text));
        }
    }

    /** Returns the means by which faults are caused. */
    protected final M means() {
        return means;
    }

    /** Returns the receiver of reports about faults that the victims do not report themselves. */
    protected final FaultObserver observer() {
        return observer;
    }

    private static final class Deaf implements FaultObserver {
        @Override
        public Runnable began(String what, Disruption disruption, boolean cuts) {
            return () -> {};
        }

        @Override
        public void remarked(String text) {}

        @Override
        public void traced(TraceEvent.What what, String text) {}
    }

    /** Starts without an observer; timeline and bands can be read afterwards. */
    public final void start(World in, M by) {
        start(in, by, new Deaf());
    }

    /** Schedules the faults of a run that starts at time 0 of its world. Called once, before any event. */
    public final void start(World in, M by, FaultObserver listener) {
        world = in;
        means = by;
        observer = listener;
        healing = new Healing(world, end, this::asOneChange);
        for (int i = 0; i < faults.size(); i++) {
            F fault = faults.get(i);
            RandomStream random = streams.get(i);
            long at = fault.at().sample(random);
            Series series = new Series(fault, random, at);
            all.add(series);
            if (at == 0) {
                healing.takeNow(0, series::begin);
            } else if (at < end) {
                series.arm();
            }
        }
    }

    /** The occurrences of one specification. */
    private final class Series {
        private final F fault;
        private final RandomStream random;
        private final FaultStart start = new FaultStart(end);
        /** When it is planned to happen first; 0 if that is random. */
        private final long atNanos;

        /** Planned start of the next occurrence; a live run may be late. */
        private long due;

        Series(F fault, RandomStream random, long due) {
            this.due = due;
            this.atNanos = fault.at().variance() == 0 ? due : 0;
            this.fault = fault;
            this.random = random;
        }

        private void arm() {
            healing.plan(due, Healing.Phase.BEGIN, this::begin);
        }

        private void begin() {
            List<Integer> hit = select(fault, random);
            String what = text(fault, names(hit));
            Occurrence occurrence = new Occurrence(fault, what, world.now());
            if (occurrences.size() < MOST_REPORTED) {
                occurrences.add(occurrence);
            }
            inEffect++;
            fault.lasting()
                    .map(lasting -> lasting.sample(random))
                    .ifPresent(lasting -> healing.after(lasting, due + lasting, freezes(fault), () -> {
                        inEffect--;
                        occurrence.until = world.now();
                        occurrence.undo.run();
                    }));
            fault.every().ifPresent(every -> {
                long gap = Math.max(1, every.sample(random));
                if (gap < end - due && world.now() < end) {
                    due += gap;
                    arm();
                }
            });
            occurrence.undo = RecurringFaults.this.begin(fault, hit, what);
            start.began(world.now(), true);
        }
    }

    private String names(List<Integer> hit) {
        return hit.size() > MOST_NAMED
                ? hit.size() + " " + victims
                : hit.stream().map(this::name).collect(Collectors.joining(" "));
    }

    /** Returns the faults that were planned for after the end, or that a live run came to too late. */
    public final List<Miss> tooLate() {
        List<Miss> misses = all.stream()
                .flatMap(series -> series.start.missing(planned(series.fault), series.atNanos).stream())
                .toList();
        return healing == null ? misses : healing.withDelay(misses);
    }

    /** Returns the number of faults that have begun and not ended. */
    public final int inEffect() {
        return inEffect;
    }

    /** Returns the number of those that are due to end. */
    public final int passing() {
        return healing == null ? 0 : healing.open();
    }

    /** Returns the events of the victims, in order. */
    public final List<TimelineEvent> timeline() {
        return List.copyOf(timeline);
    }

    /** Returns each fault with its start and its end, or the current time if it still lasts. */
    public final List<FaultBand> bands() {
        return occurrences.stream().map(this::band).toList();
    }

    private FaultBand band(Occurrence occurrence) {
        return new FaultBand(
                occurrence.what,
                occurrence.from,
                occurrence.until < 0 ? world.now() : occurrence.until,
                disruption(occurrence.fault));
    }
}
