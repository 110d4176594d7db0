package dev.drydock.check.schedule;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A schedule that breaks a law, and from which no single action can be removed. Its text can be pasted into a {@link
 * Script}.
 *
 * @param law the name of the law, or of the exception that the protocol threw
 * @param violation the law and how it was broken
 * @param actions the actions for a group whose nodes are all down; all of them are possible
 */
public record Counterexample(String law, String violation, List<Action> actions) {

    /**
     * A search over random schedules.
     *
     * @param groups creates a new group with all its nodes down
     * @param firstSeed the seed of the first schedule; each further schedule has the next one
     * @param schedules maximum number of schedules
     * @param events number of events in each schedule
     */
    public record Search(Supplier<? extends Group<?, ?>> groups, Odds odds, long firstSeed, int schedules, int events) {

        /** Returns the shortened form of the first schedule that breaks a law; empty if none does. */
        public Optional<Counterexample> run() {
            for (long seed = firstSeed; seed < firstSeed + schedules; seed++) {
                Optional<Counterexample> found = runSchedule(seed);
                if (found.isPresent()) {
                    return found;
                }
            }
            return Optional.empty();
        }

        private Optional<Counterexample> runSchedule(long seed) {
            Group<?, ?> group = groups.get();
            RandomSchedule schedule = new RandomSchedule(group, odds, seed);
            try {
                schedule.run(events);
            } catch (RuntimeException thrown) {
                return Optional.of(shrink(groups, schedule.actions(), Reducer.lawOf(thrown)));
            }
            return group.violations().stream()
                    .findFirst()
                    .map(violation -> shrink(groups, schedule.actions(), Reducer.lawOf(violation)));
        }
    }

    public Counterexample {
        actions = List.copyOf(actions);
    }

    /**
     * Removes everything from a schedule that is not needed to break a law, first in large pieces, then in smaller
     * ones, until no single action can be removed (after Zeller and Hildebrandt, "Simplifying and Isolating
     * Failure-Inducing Input", 2002). Actions that are impossible without the removed ones are skipped.
     *
     * @param groups creates a new group with all its nodes down
     * @param law the name of the law, as at the beginning of violations, or the simple name of the exception
     * @throws IllegalArgumentException if the actions do not break that law
     */
    public static Counterexample shrink(Supplier<? extends Group<?, ?>> groups, List<Action> actions, String law) {
        int size = groups.get().size();
        Failure failure = new Reducer((members, spares) -> groups.get(), law)
                .reduce(size, 0, actions)
                .failure();
        return new Counterexample(
                law,
                failure.violation(),
                failure.events().stream().map(Action.class::cast).toList());
    }

    /**
     * Returns a script that reproduces the violation.
     *
     * @param opening the commands that open the group, without {@code $}, such as {@code group 3}
     */
    public List<String> script(String... opening) {
        List<String> lines = new ArrayList<>();
        Collections.addAll(lines, opening);
        actions.forEach(action -> lines.add(action.toString()));
        return lines.stream().map(line -> "$ " + line).toList();
    }

    /** Returns the script without its opening, followed by the violation. */
    @Override
    public String toString() {
        return String.join("\n", script()) + "\n" + violation;
    }
}
