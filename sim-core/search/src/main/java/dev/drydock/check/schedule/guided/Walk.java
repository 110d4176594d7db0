package dev.drydock.check.schedule.guided;

import dev.drydock.check.schedule.Action;
import dev.drydock.check.schedule.Breach;
import dev.drydock.check.schedule.Event;
import dev.drydock.check.schedule.Group;
import dev.drydock.protocol.Administration;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.Display;
import dev.drydock.protocol.Message;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** One schedule: performs its events on a group, and records them with the signatures that they reach. */
final class Walk<S, M extends Message> {

    /** How much of a state a signature keeps; each level has its own {@link Archive}. */
    enum Level {
        STEP,
        COARSE,
        FINE
    }

    /**
     * A signature that was reached after some events.
     *
     * @param length the number of these events
     * @param price their number plus the milliseconds that have passed, since the closest races are the quickest ones
     */
    record Sighting(Level level, long signature, int length, long price) {}

    final Group<S, M> group;
    final Observer<S, M> observer;
    final List<Event> events = new ArrayList<>();
    final List<Sighting> sightings = new ArrayList<>();
    final Map<Fault, Long> faults = new EnumMap<>(Fault.class);

    /** The requests so far, without repetitions; the first has session 1. */
    final List<ClientRequest> requests = new ArrayList<>();

    /** The number of the oldest messages in flight that {@link Traffic} has set aside. */
    int shelved;

    /** Empty unless a fair ending followed the events. */
    Optional<Healing.Outcome> ending = Optional.empty();

    private final Signatures<S, M> signatures;
    private boolean repeating;
    private boolean slowDisks;
    private boolean corrupted;
    private boolean excused;
    private boolean stepped;
    private int repeatedEvents;
    private int repeatedWrites;
    private int repeatedReads;
    private int repeatedHalts;
    private Throwable thrown;

    Walk(Group<S, M> group, Observer<S, M> observer, Display<S, M> display) {
        this.group = group;
        this.observer = observer;
        signatures = new Signatures<>(group, observer, display);
    }

    /** Performs the events of an earlier schedule again; they count for nothing. */
    void repeat(List<Event> way) {
        repeating = true;
        way.forEach(this::perform);
        repeating = false;
        repeatedEvents = events.size();
        repeatedWrites = group.acknowledged();
        repeatedReads = group.answeredReads();
        repeatedHalts = observer.halts();
    }

    /** Performs an event, unless it is impossible or the schedule has failed. Returns whether it did. */
    boolean perform(Event event) {
        if (hasFailed()) {
            return false;
        }
        observer.begin(actor(event));
        boolean writing = group.node(observer.actor()).awaitsSync();
        try {
            if (!event.perform(group)) {
                return false;
            }
        } catch (RuntimeException | StackOverflowError | AssertionError failure) {
            thrown = failure;
        }
        events.add(event);
        shelved = Math.min(shelved, group.waiting());
        slowDisks |= event instanceof Action.SlowDisks;
        corrupted |= event instanceof Event.Corrupt;
        excused |= event instanceof Action.JumpClock
                || (event instanceof Action.Ask ask && ask.request().command() instanceof Administration);
        if (event instanceof Action.Ask ask && ask.request().id().session() > requests.size()) {
            requests.add(ask.request());
        }
        if (!repeating && observer.trace() != 0) {
            stepped = true;
            sight(Level.STEP, Hashes.with(observer.trace(), writing));
        }
        return true;
    }

    /** Performs an event that is a fault of this kind. */
    void inflict(Fault fault, Event event) {
        if (perform(event)) {
            count(fault);
        }
    }

    void count(Fault fault) {
        faults.merge(fault, 1L, Long::sum);
    }

    private int actor(Event event) {
        return switch (event) {
            case Action.OneMessage one when one.fate() == Action.Fate.DELIVER && one.to() <= group.size() -> one.to();
            case Action.Timeout timeout -> timeout.node();
            case DueTimeout timeout -> timeout.node();
            case Action.Sync sync -> sync.node();
            case Action.Ask ask -> ask.node();
            default -> observer.actor();
        };
    }

    /** Records the signatures of the present state. */
    void look() {
        if (stepped && !hasFailed()) {
            stepped = false;
            signatures.update();
            sight(Level.COARSE, signatures.coarse());
            sight(Level.FINE, signatures.fine());
        }
    }

    private void sight(Level level, long signature) {
        sightings.add(new Sighting(level, signature, events.size(), events.size() + group.nowNanos() / 1_000_000));
    }

    boolean hasSlowDisks() {
        return slowDisks;
    }

    boolean hasCorrupted() {
        return corrupted;
    }

    /** Whether nothing has happened that may stop a correct protocol for good. */
    boolean owesProgress() {
        return !excused && !corrupted && observer.halts() == 0 && !hasFailed();
    }

    boolean hasFailed() {
        return thrown != null || !group.isSound();
    }

    /** The first law that was broken and how, or the exception that the protocol threw. */
    Optional<Breach> violation() {
        return thrown == null ? group.breaches().stream().findFirst() : Optional.of(Breach.of(thrown));
    }

    int newEvents() {
        return events.size() - repeatedEvents;
    }

    int newWrites() {
        return group.acknowledged() - repeatedWrites;
    }

    int newReads() {
        return group.answeredReads() - repeatedReads;
    }

    int newHalts() {
        return observer.halts() - repeatedHalts;
    }
}
