package dev.drydock.check.schedule.guided;

import dev.drydock.check.schedule.Action;
import dev.drydock.check.schedule.Breach;
import dev.drydock.check.schedule.ClientStyle;
import dev.drydock.check.schedule.Dice;
import dev.drydock.check.schedule.Event;
import dev.drydock.check.schedule.Failure;
import dev.drydock.check.schedule.Group;
import dev.drydock.check.schedule.PlainGroups;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.Protocol;
import dev.drydock.protocol.ProtocolProvider;
import dev.drydock.protocol.SearchBounds.Bound;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Searches random schedules for one that breaks a law. Each schedule draws its own faults and their rates, and most
 * continue an earlier one from a state that was rarely seen.
 *
 * <pre>{@code
 * var search = new GuidedSearch<>(provider, provider.defaults(), Limits.of(3), 1);
 * Optional<Failure> failure = search.run(10_000);
 * }</pre>
 *
 * <p>Schedules run in rounds, and learn only from earlier rounds. So the same seed gives the same schedules, on any number of
 * threads. Timers fire at any time, unless the protocol reads clocks: then they are never early.
 *
 * @param <S> the state of one node
 * @param <M> the messages between nodes
 * @param <O> the options
 */
public final class GuidedSearch<S, M extends Message, O extends Record> {
    private static final int ROUND = 32;

    /** A schedule adds up to this number of events for each node. */
    private static final int EVENTS_PER_NODE = 30;

    /** No schedule continues from a state that takes more events for each node to reach. */
    private static final int LONGEST_WAY_PER_NODE = 60;

    /** One schedule in this number ends without faults. */
    private static final int HEALED = 8;

    /** A lack of progress is often the symptom of a broken law, which this number of further schedules look for. */
    private static final int AFTER_STUCK = 1_000;

    /** With several keys, a lost write is less often overwritten before a read can show it. */
    private static final int STRESSED_KEYS = 6;

    private final ProtocolProvider<S, M, O> provider;
    private final O options;
    private final Limits limits;
    private final ClientStyle style;
    private final Continuation.Time time;
    private final Novelty novelty = new Novelty();
    private final Map<Fault, Long> faults = new TreeMap<>();
    private final boolean stresses;
    private Era era;

    /** The next era, which is of the other series. */
    private Era waiting;

    private long schedules;
    private long events;
    private long writes;
    private long reads;
    private long halts;
    private long fairEndings;

    /**
     * Prepares a search.
     *
     * @throws IllegalArgumentException if the provider refuses a group of this size with these options
     */
    public GuidedSearch(ProtocolProvider<S, M, O> provider, O options, Limits limits, long seed) {
        this(provider, options, limits, seed, false);
    }

    /**
     * Prepares a search of stress schedules. They are long, begin afresh, and resemble harsh trials: several clients with
     * sessions keep the group busy during the faults. They have no operator and no corruption, and count no states.
     */
    public static <S, M extends Message, O extends Record> GuidedSearch<S, M, O> stressing(
            ProtocolProvider<S, M, O> provider, O options, Limits limits, long seed) {
        return new GuidedSearch<>(provider, options, limits.without(Fault.OPERATOR, Fault.CORRUPTION), seed, true);
    }

    private GuidedSearch(ProtocolProvider<S, M, O> provider, O options, Limits limits, long seed, boolean stresses) {
        this.stresses = stresses;
        provider.check(options, limits.members());
        this.provider = provider;
        this.options = options;
        style = ClientStyle.of(provider, options);
        Observer<S, M> observer = new Observer<>(provider.create(options), limits.members());
        Survey survey = Survey.of(group(limits.members(), 0, observer), observer);
        this.time = new Continuation.Time(
                survey.readsClocks(), provider.clockErrorBound(options).toNanos());
        this.limits = possible(limits, survey);
        this.limits.faults().forEach(fault -> faults.put(fault, 0L));
        era = Era.first(false, this.limits.faults(), seed);
        waiting = Era.first(true, this.limits.faults(), seed);
    }

    private Limits possible(Limits given, Survey survey) {
        Limits possible = provider.administrable() ? given : given.withSpares(0).without(Fault.OPERATOR);
        possible = survey.readsClocks() ? possible : possible.without(Fault.CLOCK_JUMP);
        possible = given.faults().contains(Fault.CRASH) ? possible : possible.without(Fault.CORRUPTION);
        possible = style.channels().lossless() ? possible.without(Fault.LOSS) : possible;
        possible = style.channels().duplicating() ? possible : possible.without(Fault.DUPLICATE);
        return possible.withKeys(
                        given.keys() != Limits.FITTING_KEYS
                                ? given.keys()
                                : survey.oneRegister() ? 1 : stresses ? STRESSED_KEYS : 2)
                .withSwaps(given.swaps() && survey.swaps())
                .withProgress(given.progress() && provider.searchBounds().get(Bound.WRITES) > 0);
    }

    /** Returns the limits without all that means nothing to this protocol, and with the number of keys that it gets. */
    public Limits limits() {
        return limits;
    }

    /** Returns what has been tried so far. */
    public Coverage coverage() {
        return new Coverage(
                schedules,
                events,
                writes,
                reads,
                novelty.distinct(),
                faults,
                halts,
                novelty.recent(schedules),
                fairEndings);
    }

    /**
     * Opens a group of the protocol whose nodes are all down, in which a failure can be repeated or reduced.
     *
     * @throws IllegalArgumentException if the provider refuses a group of this size
     */
    public Group<S, M> group(int members, int spares) {
        provider.check(options, members);
        return group(members, spares, provider.create(options));
    }

    /** Runs this number of further schedules on the caller's thread; returns the first that fails, at full length. */
    public Optional<Failure> run(long count) {
        return run(count, coverage -> false, tasks -> tasks.forEach(Runnable::run));
    }

    /**
     * Runs further schedules; returns the first that fails, at full length. One that makes no progress is returned only
     * if no other law breaks soon after it; its events are those before the fair ending.
     *
     * @param count the most schedules to run
     * @param stop asked on the caller's thread before each round, which takes milliseconds; it may also show progress
     * @param runner runs the tasks of a round in any order or at once, and returns when all have ended; for example {@code
     *     tasks -> tasks.parallelStream().forEach(Runnable::run)}
     */
    public Optional<Failure> run(long count, Predicate<Coverage> stop, Consumer<List<Runnable>> runner) {
        Optional<Failure> stuck = Optional.empty();
        for (long left = count; left > 0 && !stop.test(coverage()); left -= ROUND) {
            if (era.isOver()) {
                Era over = era;
                era = waiting;
                waiting = over.next();
            }
            List<Walk<S, M>> walks = new ArrayList<>();
            List<Runnable> tasks = new ArrayList<>();
            while (walks.size() < Math.min(ROUND, left)) {
                Walk<S, M> walk = open();
                walks.add(walk);
                tasks.add(task(walk, limits.progress() && stuck.isEmpty()));
            }
            runner.accept(tasks);
            for (Walk<S, M> walk : walks) {
                count(walk);
                Optional<Failure> broken = broken(walk);
                if (broken.isPresent()) {
                    return broken;
                }
                Optional<Breach> obstacle = walk.ending.flatMap(Healing.Outcome::obstacle);
                if (stuck.isEmpty() && obstacle.isPresent()) {
                    stuck = Optional.of(failure(obstacle.get(), walk.events));
                    left = Math.min(left, AFTER_STUCK);
                }
                if (!stresses) {
                    era.learn(walk, LONGEST_WAY_PER_NODE * size());
                }
            }
        }
        return stuck;
    }

    /** Draws a schedule; any thread may run it. */
    private Runnable task(Walk<S, M> walk, boolean progress) {
        if (stresses) {
            Dice own = era.ownDice();
            return () -> stress(walk, progress, own);
        }
        boolean inRounds = era.goesInRounds();
        List<Event> way = era.begin(inRounds);
        Dice own = era.ownDice();
        return () -> extend(walk, way, inRounds, progress, own);
    }

    private void stress(Walk<S, M> walk, boolean progress, Dice own) {
        new Stress(walk, limits, time, own).run();
        if (progress && own.below(HEALED) == 0 && walk.owesProgress()) {
            walk.ending = Optional.of(Healing.endFairly(walk.group, time.matters()));
        }
    }

    /** Returns how a schedule or its fair ending breaks a law other than progress. */
    private Optional<Failure> broken(Walk<S, M> walk) {
        if (walk.ending.isEmpty()) {
            return walk.violation().map(violation -> failure(violation, walk.events));
        } else if (walk.ending.get().harm().isEmpty()) {
            return Optional.empty();
        }
        // The ending went on after the harm, or it was the group that gave up on messages that never end.
        Walk<S, M> again = open();
        again.repeat(walk.events);
        again.repeat(walk.ending.get().harm());
        return broken(again);
    }

    private Failure failure(Breach breach, List<Event> schedule) {
        return breach.after(limits.members(), limits.spares(), schedule);
    }

    private int size() {
        return limits.members() + limits.spares();
    }

    private Walk<S, M> open() {
        Observer<S, M> observer = new Observer<>(provider.create(options), size());
        return new Walk<>(group(limits.members(), limits.spares(), observer), observer, provider.display());
    }

    private void extend(Walk<S, M> walk, List<Event> way, boolean inRounds, boolean progress, Dice own) {
        if (way.isEmpty()) {
            walk.perform(new Action.StartAll());
        } else {
            walk.repeat(way);
        }
        // Now and then a long schedule reaches what takes many commands, such as a full window.
        int length = EVENTS_PER_NODE * size() * (own.below(32) == 0 ? 8 : 1);
        if (inRounds && !style.isLog() && own.below(3) > 0) {
            new Operations(walk, mix(own), time, own).run(length / 4 + own.below(length / 2));
        } else if (inRounds) {
            new Rounds(walk, mix(own), time, own).run(length / 4 + own.below(length / 2));
        } else {
            for (int phase = 0; phase < 2; phase++) {
                new Moves(walk, mix(own), time, own).run(length / 4 + own.below(length / 2));
            }
        }
        if (own.below(HEALED) == 0) {
            if (!era.isPlain() && (!progress || own.below(2) == 0)) {
                Healing.readFinalValues(walk, mix(own), time.matters(), own);
            }
            if (progress && walk.owesProgress()) {
                walk.ending = Optional.of(Healing.endFairly(walk.group, time.matters()));
            }
        }
    }

    private Mix mix(Dice own) {
        return new Mix(era, limits, own);
    }

    private void count(Walk<S, M> walk) {
        schedules++;
        events += walk.newEvents();
        writes += walk.newWrites();
        reads += walk.newReads();
        fairEndings += walk.ending.isPresent() ? 1 : 0;
        halts += walk.newHalts();
        faults.replaceAll((fault, count) -> count + walk.faults.getOrDefault(fault, 0L));
        for (Walk.Sighting sighting : walk.sightings) {
            if (sighting.level() == Walk.Level.FINE) {
                novelty.see(sighting.signature(), schedules);
            }
        }
    }

    private Group<S, M> group(int members, int spares, Protocol<S, M> protocol) {
        return PlainGroups.open(members, spares, protocol, provider.invariants(), style);
    }
}
