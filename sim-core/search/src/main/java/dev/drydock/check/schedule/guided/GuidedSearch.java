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
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Searches random schedules for one that breaks a law. Each schedule draws its {@link Strategy}, its faults and their rates.
 * Most guided ones continue an earlier one from a state that was rarely seen.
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

    /** A lack of progress is often the symptom of a broken law, which this number of further schedules look for. */
    private static final int AFTER_STUCK = 1_000;

    /** With several keys, a lost write is less often overwritten before a read can show it. */
    private static final int STRESSED_KEYS = 6;

    private final ProtocolProvider<S, M, O> provider;
    private final O options;
    private final Limits limits;
    private final ClientStyle style;
    private final Driver.Time time;
    private final Novelty novelty = new Novelty();
    private final Map<Fault, Long> faults = new TreeMap<>();
    private final List<Strategy> strategies;
    private final boolean stresses;

    /** Draws the seeds of the schedules that belong to no era. */
    private final Dice seeds;

    private Era era;

    /** The next era, which is of the other series. */
    private Era waiting;

    private long schedules;
    private long events;
    private long steps;
    private long writes;
    private long reads;
    private long halts;
    private long fairEndings;

    /**
     * Prepares a search with the {@linkplain Strategy#guided guided strategies}.
     *
     * @throws IllegalArgumentException if the provider refuses a group of this size with these options
     */
    public GuidedSearch(ProtocolProvider<S, M, O> provider, O options, Limits limits, long seed) {
        this(provider, options, limits, seed, Strategy.guided());
    }

    /**
     * Prepares a search with these strategies.
     *
     * @throws IllegalArgumentException also if there are none, or if guided and stress strategies are mixed
     */
    public GuidedSearch(
            ProtocolProvider<S, M, O> provider, O options, Limits limits, long seed, List<Strategy> strategies) {
        if (strategies.stream().map(Strategy::isStress).distinct().count() != 1) {
            throw new IllegalArgumentException(
                    "a search must have either guided or stress strategies, not " + strategies);
        }
        this.strategies = List.copyOf(strategies);
        stresses = strategies.getFirst().isStress();
        provider.check(options, limits.members());
        this.provider = provider;
        this.options = options;
        style = ClientStyle.of(provider, options);
        Observer<S, M> observer = new Observer<>(provider.create(options), limits.members());
        Survey survey = Survey.of(group(limits.members(), 0, observer), observer);
        this.time = new Driver.Time(
                survey.readsClocks(), provider.clockErrorBound(options).toNanos());
        this.limits = possible(stresses ? limits.without(Fault.OPERATOR, Fault.CORRUPTION) : limits, survey);
        this.limits.faults().forEach(fault -> faults.put(fault, 0L));
        seeds = new Dice(~seed);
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

    /** Returns the cost so far: the events of all schedules, including those that they repeat, without fair endings. */
    public long steps() {
        return steps;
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
        for (long left = count; left > 0 && !stop.test(coverage()); ) {
            if (era.isOver()) {
                Era over = era;
                era = waiting;
                waiting = over.next();
            }
            List<Schedule> round = round(left, limits.progress() && stuck.isEmpty());
            left -= round.size();
            runner.accept(List.copyOf(round));
            for (Schedule schedule : round) {
                Driver<S, M> driver = schedule.driver;
                schedule.count();
                Optional<Failure> broken = schedule.broken();
                if (broken.isPresent()) {
                    return broken;
                }
                Optional<Breach> obstacle = schedule.ending.flatMap(Healing.Outcome::obstacle);
                if (stuck.isEmpty() && obstacle.isPresent()) {
                    stuck = Optional.of(failure(obstacle.get(), driver.events));
                    left = Math.min(left, AFTER_STUCK);
                }
                if (driver.sightings != null) {
                    era.learn(driver, LONGEST_WAY_PER_NODE * size());
                }
            }
        }
        return stuck;
    }

    private List<Schedule> round(long most, boolean progress) {
        List<Schedule> round = new ArrayList<>();
        while (round.size() < Math.min(ROUND, most)) {
            List<Strategy> family = stresses
                    ? stressing(schedules + round.size())
                    : family(era.goesInRounds() ? Strategy.Family.ROUNDS : Strategy.Family.PLAIN);
            List<Event> way = switch (family.getFirst().family) {
                case PLAIN -> era.begin(false);
                case ROUNDS -> era.begin(true);
                case PROGRESS, AIMED, STRESS -> List.of();
            };
            round.add(new Schedule(family, way, era.nextSeed(), progress));
        }
        for (Strategy.Family extra :
                progress ? List.of(Strategy.Family.PROGRESS, Strategy.Family.AIMED) : List.of(Strategy.Family.AIMED)) {
            if (most > round.size() && strategies.stream().anyMatch(each -> each.family == extra)) {
                round.add(new Schedule(family(extra), List.of(), seeds.below(Long.MAX_VALUE), progress));
            }
        }
        return round;
    }

    /** Returns the choice for a stress schedule. The first ones take each strategy in turn, so a short search has all. */
    private List<Strategy> stressing(long number) {
        return number < strategies.size() ? List.of(strategies.get((int) number)) : strategies;
    }

    /** One schedule. It is created and counted on the caller's thread, and any thread may run it. */
    private final class Schedule implements Runnable {
        private final boolean progress;
        private final List<Strategy> family;
        private final List<Event> way;
        private final Driver<S, M> driver;
        private Optional<Breach> breach = Optional.empty();

        /** Empty unless a fair ending followed the events. */
        private Optional<Healing.Outcome> ending = Optional.empty();

        // What the way has led to, which is not counted again.
        private int oldWrites;
        private int oldReads;
        private int oldHalts;

        Schedule(List<Strategy> family, List<Event> way, long seed, boolean progress) {
            this.progress = progress;
            this.family = family;
            this.way = way;
            driver = open(seed);
        }

        @Override
        public void run() {
            breach = driver.run(() -> {
                boolean endsFairly = switch (family.getFirst().family) {
                    case PLAIN, ROUNDS -> extend();
                    case PROGRESS, AIMED -> afresh();
                    case STRESS -> stress();
                };
                if (endsFairly && progress && driver.owesProgress()) {
                    ending = Optional.of(Healing.endFairly(driver.group, driver.dice.below(4) > 0, time.matters()));
                }
            });
        }

        /**
         * Lets clients keep the group busy during the faults, and read every key at the end. So nearly any damage shows in a
         * reply, also in a protocol that has no laws of its own. Returns whether a fair ending follows.
         */
        private boolean stress() {
            driver.clients.addRegulars(limits);
            Set<Fault> chosen = EnumSet.noneOf(Fault.class);
            for (Fault fault : limits.faults()) {
                if (driver.dice.below(100) < (fault == Fault.SLOW_DISK ? 30 : 80)) {
                    chosen.add(fault);
                }
            }
            if (chosen.contains(Fault.SLOW_DISK)) {
                driver.perform(new Action.SlowDisks());
            }
            driver.perform(new Action.StartAll());
            Generator generator = generate(new Plan(driver, limits, chosen, false, EVENTS_PER_NODE * size()));
            Healing.readAfterStress(driver);
            return generator.endsFairly();
        }

        /** Has no final reads, whose timeouts could cause an election; returns whether a fair ending follows. */
        private boolean afresh() {
            driver.perform(new Action.StartAll());
            return generate(new Plan(driver, limits, limits.faults(), false, EVENTS_PER_NODE * size()))
                    .endsFairly();
        }

        /** Continues the way, or begins afresh; returns whether a fair ending follows. */
        private boolean extend() {
            driver.repeat(way);
            oldWrites = driver.group.acknowledged();
            oldReads = driver.group.answeredReads();
            oldHalts = driver.observer.halts();
            driver.sightings = new Sightings(driver, provider.display());
            if (way.isEmpty()) {
                driver.perform(new Action.StartAll());
            }
            // Now and then a long schedule reaches what takes many commands, such as a full window.
            int length = EVENTS_PER_NODE * size() * (driver.dice.onceIn(32) ? 8 : 1);
            boolean plain = era.isPlain() && family.getFirst().family == Strategy.Family.PLAIN;
            Plan plan = new Plan(driver, limits, era.faults(), plain, length);
            boolean endsFairly = generate(plan).endsFairly();
            if (endsFairly && !plain && (!progress || driver.dice.onceIn(2))) {
                Healing.readFinalValues(driver, new Mix(plan, driver.dice));
            }
            return endsFairly;
        }

        private Generator generate(Plan plan) {
            Generator generator =
                    Strategy.draw(family, style.isLog(), driver.dice).generator.apply(plan);
            generator.run();
            return generator;
        }

        /** Returns how it or its fair ending breaks a law other than progress. */
        Optional<Failure> broken() {
            if (ending.isEmpty() || ending.get().harm().isEmpty()) {
                return breach.map(how -> failure(how, driver.events));
            }
            // The ending went on after the harm, or it was the group that gave up on messages that never end.
            Driver<S, M> again = open(0);
            return again.run(() -> {
                        again.repeat(driver.events);
                        again.repeat(ending.get().harm());
                    })
                    .map(how -> failure(how, again.events));
        }

        void count() {
            schedules++;
            events += Math.max(0, driver.events.size() - way.size());
            steps += driver.events.size();
            writes += driver.group.acknowledged() - oldWrites;
            reads += driver.group.answeredReads() - oldReads;
            fairEndings += ending.isPresent() ? 1 : 0;
            halts += driver.observer.halts() - oldHalts;
            faults.replaceAll((fault, count) -> count + driver.faults.getOrDefault(fault, 0L));
            if (driver.sightings != null) {
                driver.sightings.all.stream()
                        .filter(sighting -> sighting.level() == Sightings.Level.FINE)
                        .forEach(sighting -> novelty.see(sighting.signature(), schedules));
            }
        }
    }

    /** Returns the strategies of a family, or all if the search has none of them. */
    private List<Strategy> family(Strategy.Family wanted) {
        List<Strategy> members =
                strategies.stream().filter(each -> each.family == wanted).toList();
        return members.isEmpty() ? strategies : members;
    }

    private Failure failure(Breach breach, List<Event> schedule) {
        return breach.after(limits.members(), limits.spares(), schedule);
    }

    private int size() {
        return limits.members() + limits.spares();
    }

    private Driver<S, M> open(long seed) {
        return new Driver<>(
                provider.create(options),
                size(),
                observed -> group(limits.members(), limits.spares(), observed),
                seed,
                time);
    }

    private Group<S, M> group(int members, int spares, Protocol<S, M> protocol) {
        return PlainGroups.open(members, spares, protocol, provider.invariants(options), style);
    }
}
