package dev.drydock.check.explore;

import dev.drydock.check.schedule.guided.Strategy;
import dev.drydock.protocol.SearchBounds;
import dev.drydock.protocol.SearchBounds.Bound;
import dev.drydock.record.Verdict;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * One run of a {@link Widening}. It tries every rung of the {@link Ladder} briefly, and a few random and stress schedules. Then it
 * searches the worlds that every answer needs, and from then on the world that seems smallest, while random schedules get
 * their share of the time. A search that has far more states than expected is cut off, and begins again in its turn.
 */
final class Climb {
    /** The states that each rung gets at first. */
    private static final long BRIEF = 8_000;
    /** The states that the first worlds with a read get, whatever the time. */
    private static final long FIRST = 250_000;
    /** The most states that the bounds which a provider declares get before the other worlds have their turn. */
    private static final long DECLARED = 2_000_000;
    /** The usual factor by which one more event multiplies the states. */
    private static final int GROWTH = 8;
    /** The factor by which a world may be larger than expected. */
    private static final int SLACK = 3;
    /** A protocol gets at least this number of timeouts to serve its first clients. */
    private static final int TIMEOUTS_TO_SERVE = 4;
    /** The random schedules that run whatever the time. */
    private static final int FIRST_SCHEDULES = 512;

    /** The stress schedules that the given group gets whatever the time. */
    private static final int FIRST_STRESSES = 64;

    /** The random schedules that run before the other worlds have their turn. */
    private static final int LEAST_SCHEDULES = 4_096;

    /** The processor time after which no further rung gets a brief try, as a multiple of the search's time. */
    private static final double BRIEF_UNTIL = 0.5;
    /** The same for the declared bounds, unless they have goals, and for reads under a second leader. */
    private static final double DECLARED_UNTIL = 1;
    /** The same for {@link #LEAST_SCHEDULES}. */
    private static final double SCHEDULES_UNTIL = 1.25;

    private record Waiting(Ladder.Rung rung, long expectedStates) {}

    private final Widening<?, ?, ?> plan;
    private final Budget budget;
    private final Predicate<Widening.Extent> caller;
    private final Ladder ladder;
    private final Sampling sampling;
    private final List<Sampling> stresses = new ArrayList<>();
    private final Duration stressTime;
    /** The last search of each world. */
    private final Map<SearchBounds, Exploration> searched = new LinkedHashMap<>();

    private final List<Waiting> waiting = new ArrayList<>();
    private int complete;
    /** Of the searches that have ended. */
    private long states;

    private long schedules;
    private long stressed;
    private long samplingNanos;
    private boolean sharesTime;
    private boolean isOver;

    /** @param stressTime the processor time of stress schedules, which is not part of the budget */
    Climb(Widening<?, ?, ?> plan, Budget budget, Duration stressTime, Predicate<Widening.Extent> caller) {
        this.stressTime = stressTime;
        this.plan = plan;
        this.budget = budget;
        this.caller = caller;
        sampling = plan.sampling(Strategy.guided(), plan.limits());
        for (int members : plan.stressedSizes()) {
            stresses.add(plan.sampling(Strategy.stress(), plan.limits().withMembers(members)));
        }
        ladder = new Ladder(plan, sampling.result().limits());
    }

    Widened run() {
        if (plan.hasClients() && plan.isLargeGroup()) {
            beginSchedules();
        }
        SearchBounds base = plan.hasClients() ? smallestThatServes() : plan.bounds;
        if (plan.hasClients()) {
            climb(base);
        } else {
            search(base, Long.MAX_VALUE, true);
        }
        Stream.concat(Stream.of(sampling.result()), stresses.stream().map(Sampling::result))
                .flatMap(result -> result.found().stream())
                .findFirst()
                .flatMap(found -> ShorterStory.of(
                        found.failure(),
                        plan,
                        more -> caller.test(new Widening.Extent(complete, states + more, schedules + stressed))))
                .ifPresent(world -> searched.put(world.bounds(), world));
        return new Widened(
                List.copyOf(searched.values()),
                searched.get(base),
                Optional.ofNullable(searched.get(plan.bounds)),
                Optional.of(sampling.result()).filter(result -> result.tried().schedules() > 0),
                stresses.stream()
                        .map(Sampling::result)
                        .filter(result -> result.tried().schedules() > 0)
                        .toList());
    }

    /** Searches one write and one read with more and more timeouts, until both are served. */
    private SearchBounds smallestThatServes() {
        int most = Math.clamp(plan.bounds.get(Bound.TIMEOUTS), TIMEOUTS_TO_SERVE, 2 * TIMEOUTS_TO_SERVE);
        SearchBounds best = ladder.smallest(0);
        for (int timeouts = 0; timeouts == 0 || (timeouts <= most && !isOver); timeouts++) {
            SearchBounds world = ladder.smallest(timeouts);
            Exploration result = searched.containsKey(world) ? searched.get(world) : search(world, BRIEF, true);
            if (!isOver && isOpen(world) && !result.gaps().isEmpty()) {
                result = search(world, FIRST, true);
            }
            if (result.gaps().size() < searched.get(best).gaps().size()) {
                best = world;
            }
            if (result.gaps().isEmpty()) {
                break;
            }
        }
        return best;
    }

    private void climb(SearchBounds base) {
        briefly(ladder.withCrash(base));
        briefly(ladder.withTimeout(base));
        boolean hasTimers = !isComplete(ladder.withTimeout(base)) || size(ladder.withTimeout(base)) > size(base);
        List<Ladder.Rung> rungs = new ArrayList<>(ladder.rungs(base, hasTimers));
        rungs.add(new Ladder.Rung(plan.bounds, List.of()));
        SearchBounds mixed = ladder.withEarlyCrash(ladder.withTimeout(base));
        for (Ladder.Rung rung : rungs) {
            // The bugs of the mixed world are too deep for a brief search, unless the world is small without the
            // timeout.
            boolean isTooDeep = rung.world().equals(mixed) && !isCovered(ladder.withEarlyCrash(base));
            boolean isEarly = budget.isZero() || plan.isLargeGroup() || budget.hasWorkedLessThan(BRIEF_UNTIL);
            if (isEarly && !isTooDeep && !changesMembers(rung)) {
                briefly(rung.world());
            }
        }
        beginSchedules();
        // Most bugs that they find show early, and the rest can wait for the worlds that every answer needs.
        Duration firstStress = stressTime.dividedBy(plan.isLargeGroup() ? 8 : 3);
        stress(firstStress);
        searchNeeded(base, hasTimers);
        sample(() -> schedules < LEAST_SCHEDULES && budget.hasWorkedLessThan(SCHEDULES_UNTIL), 0);
        if (!plan.isLargeGroup()) {
            stress(stressTime.minus(firstStress));
        }
        for (Ladder.Rung rung : rungs) {
            if (changesMembers(rung) && !isOver && budget.hasTime() && !searched.containsKey(rung.world())) {
                search(rung.world(), BRIEF, false);
            }
        }

        rungs.forEach(this::enqueue);
        while (!isOver && budget.hasTime() && !waiting.isEmpty()) {
            Waiting next = waiting.stream()
                    .min(Comparator.comparing(this::isBlocked).thenComparingLong(Waiting::expectedStates))
                    .orElseThrow();
            waiting.remove(next);
            if (isOpen(next.rung().world()) && !isCovered(next.rung().world())) {
                search(next.rung().world(), SLACK * Math.max(BRIEF, next.expectedStates()), false);
            }
            enqueue(next.rung());
        }
        sample(budget::hasTime, 0);
        if (plan.isLargeGroup()) {
            stress(stressTime.minus(firstStress));
        }
    }

    /** Such a world waits for spare time. A change can fill hundreds of slots, so even a few states can take minutes. */
    private static boolean changesMembers(Ladder.Rung rung) {
        return rung.world().get(Bound.CHANGES) > 0;
    }

    /** Searches the worlds without which the answer would depend too much on the machine. In a larger group, most are huge. */
    private void searchNeeded(SearchBounds base, boolean hasTimers) {
        SearchBounds declared = plan.provider.searchBounds();
        boolean isUsual = plan.bounds.nodes() <= declared.nodes() && plan.fixed.isEmpty();
        finish(base, FIRST);
        if (!isComplete(base)) {
            finish(ladder.withoutReads(base), FIRST);
        }
        if (isUsual && isComplete(base) && GROWTH * size(base) < FIRST) {
            finish(ladder.withCrash(base), FIRST);
        }
        if (isUsual && hasTimers && base.get(Bound.READS) > 0) {
            searchStaleReads(base);
        }
        // The two halves of this world were complete in a brief search, so it is likely to be small as well.
        if (isUsual
                && hasTimers
                && isCovered(ladder.withEarlyCrash(base))
                && isCovered(ladder.withTimeout(ladder.withoutReads(base)))) {
            finish(ladder.withEarlyCrash(ladder.withTimeout(base)), FIRST);
        }
        if (!plan.explorer.goals.isEmpty()) {
            finish(plan.bounds, DECLARED);
        } else if (isUsual && !declared.equals(SearchBounds.DEFAULTS) && !isOver && isOpen(plan.bounds)) {
            search(
                    plan.bounds,
                    DECLARED,
                    found -> found < plan.leastDeclaredStates || budget.hasWorkedLessThan(DECLARED_UNTIL));
        }
    }

    /**
     * Searches a write and a further timeout with one read, and then with two, if each is likely to be small enough. A
     * leader that has been replaced and still answers reads is among the most common bugs.
     */
    private void searchStaleReads(SearchBounds base) {
        SearchBounds oneRead = ladder.withTimeout(base);
        if (isCovered(ladder.withoutReads(oneRead))) {
            finishInTime(oneRead, FIRST / GROWTH);
        }
        if (isComplete(oneRead)) {
            finishInTime(ladder.withLateRead(oneRead), FIRST);
        }
    }

    private void finishInTime(SearchBounds world, long mostStates) {
        if (!isOver && isOpen(world) && size(world) < mostStates && budget.hasWorkedLessThan(DECLARED_UNTIL)) {
            search(world, mostStates, found -> budget.hasWorkedLessThan(DECLARED_UNTIL));
        }
    }

    private void finish(SearchBounds world, long mostStates) {
        if (!isOver && isOpen(world) && size(world) < mostStates) {
            search(world, mostStates, true);
        }
    }

    private void briefly(SearchBounds world) {
        if (!isOver
                && (budget.hasTime() || !plan.isLargeGroup())
                && !searched.containsKey(world)
                && !isCovered(world)) {
            search(world, BRIEF, true);
        }
    }

    /** Lets a rung wait for more states, or its next world for a first search. */
    private void enqueue(Ladder.Rung rung) {
        if (isOpen(rung.world()) && !isCovered(rung.world())) {
            waiting.add(new Waiting(rung, 2 * size(rung.world())));
        } else if (isCovered(rung.world()) && !rung.raised().world().equals(rung.world())) {
            waiting.add(new Waiting(rung.raised(), GROWTH * size(rung.world())));
        }
    }

    /** Whether a smaller world that waits as well has been cut off. */
    private boolean isBlocked(Waiting one) {
        SearchBounds large = one.rung().world();
        return waiting.stream()
                .map(other -> other.rung().world())
                .anyMatch(
                        small -> !small.equals(large) && searched.containsKey(small) && Ladder.contains(large, small));
    }

    /** Returns the states that a world is known to have. */
    private long size(SearchBounds world) {
        return searched.entrySet().stream()
                .filter(each -> Ladder.contains(world, each.getKey()))
                .mapToLong(each -> each.getValue().progress().states())
                .max()
                .orElse(0);
    }

    private boolean isOpen(SearchBounds world) {
        return !searched.containsKey(world) || searched.get(world).end() == Exploration.End.STOPPED;
    }

    private boolean isComplete(SearchBounds world) {
        return searched.containsKey(world) && searched.get(world).end() == Exploration.End.COMPLETE;
    }

    /** Whether a complete search had all its schedules. The protocol's own world is searched all the same, for its goals. */
    private boolean isCovered(SearchBounds world) {
        return isComplete(world)
                || (!world.equals(plan.bounds)
                        && searched.keySet().stream()
                                .anyMatch(other -> isComplete(other) && Ladder.contains(other, world)));
    }

    private Exploration search(SearchBounds world, long mostStates, boolean isNeeded) {
        return search(world, mostStates, found -> isNeeded || budget.hasTime());
    }

    /** @param isWanted is given the number of states so far */
    private Exploration search(SearchBounds world, long mostStates, LongPredicate isWanted) {
        Exploration result = plan.explorer.with(world).run(progress -> {
            if (sharesTime) {
                sample(this::owesSchedules, progress.states());
            }
            return goesOn(progress.states()) && progress.states() < mostStates && isWanted.test(progress.states());
        });
        states += result.progress().states();
        boolean mayBeShorter = result.status() == Verdict.Status.BROKEN
                && !result.violations().stream().allMatch(result::isShortest);
        if (mayBeShorter && !isOver && mostStates < FIRST && result.progress().states() >= mostStates) {
            searched.put(world, result);
            return search(world, FIRST, true);
        }
        complete += result.end() == Exploration.End.COMPLETE ? 1 : 0;
        Exploration earlier = searched.get(world);
        if (earlier == null
                || !result.violations().isEmpty()
                || (earlier.violations().isEmpty()
                        && (result.end() != Exploration.End.STOPPED
                                || result.progress().states()
                                        > earlier.progress().states()))) {
            searched.put(world, result);
        }
        // Only the protocol's own bounds are meant to reach its goals.
        boolean counts = !result.violations().isEmpty() || world.equals(plan.bounds);
        isOver |= result.end() == Exploration.End.MEMORY || (counts && result.status() == Verdict.Status.BROKEN);
        return result;
    }

    /** @param time processor time of this thread, for all sizes together */
    private void stress(Duration time) {
        int shares = stresses.stream().mapToInt(Climb::share).sum();
        for (Sampling each : stresses) {
            Budget own = Budget.of(time.dividedBy(shares).multipliedBy(share(each)));
            long least = each.equals(stresses.getFirst()) ? FIRST_STRESSES : 0;
            long others = stressed - each.result().tried().schedules();
            budget.apart(() -> each.run(Long.MAX_VALUE, tried -> {
                stressed = others + tried.schedules();
                return (tried.schedules() < least || own.hasWorkedLessThan(1)) && goesOn(0);
            }));
            isOver |= each.result().found().isPresent();
        }
    }

    /** Returns the share of the time for stress schedules that a size gets. */
    private static int share(Sampling stress) {
        return switch (stress.result().limits().members()) {
            case 4 -> 1;
            case 5 -> 6;
            default -> 5;
        };
    }

    private void beginSchedules() {
        sample(() -> schedules < FIRST_SCHEDULES, 0);
        sharesTime = true;
    }

    private boolean owesSchedules() {
        double share = plan.isLargeGroup() ? 0.75 : 0.35;
        return budget.hasTime() && samplingNanos < share * budget.elapsedNanos();
    }

    private void sample(BooleanSupplier isWanted, long currentStates) {
        if (!plan.triesSchedules || isOver || !isWanted.getAsBoolean()) {
            return;
        }
        long since = System.nanoTime() - samplingNanos;
        Sampling.Result result = sampling.run(Long.MAX_VALUE, tried -> {
            schedules = tried.schedules();
            samplingNanos = System.nanoTime() - since;
            return isWanted.getAsBoolean() && goesOn(currentStates);
        });
        isOver |= result.found().isPresent();
    }

    private boolean goesOn(long currentStates) {
        isOver = isOver || !caller.test(new Widening.Extent(complete, states + currentStates, schedules + stressed));
        return !isOver;
    }
}
