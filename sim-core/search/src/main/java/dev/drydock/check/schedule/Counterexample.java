package dev.drydock.check.schedule;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * A schedule that breaks a law, and from which no single action can be removed. Its text is a script for
 * {@code drydock play} and for {@link ScriptFile}.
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
            } catch (RuntimeException | StackOverflowError | AssertionError thrown) {
                return Optional.of(shrink(groups, schedule.actions(), Reducer.lawOf(thrown)));
            }
            return group.breaches().stream()
                    .findFirst()
                    .map(violation -> shrink(groups, schedule.actions(), violation.law()));
        }
    }

    /** The actions of a failure, which also knows its group; the released components have no place for that. */
    private static final class Shrunk extends AbstractList<Action> {
        private final Failure failure;
        private final List<String> protocol;

        Shrunk(Failure failure, List<String> protocolAndOptions) {
            this.failure = failure;
            this.protocol = List.copyOf(protocolAndOptions);
        }

        @Override
        public Action get(int index) {
            return (Action) failure.events().get(index);
        }

        @Override
        public int size() {
            return failure.events().size();
        }

        List<String> script() {
            return protocol.isEmpty()
                    ? failure.script("", List.of())
                    : failure.script(protocol.getFirst(), protocol.subList(1, protocol.size()));
        }
    }

    public Counterexample {
        actions = actions instanceof Shrunk ? actions : List.copyOf(actions);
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
        Group<?, ?> group = groups.get();
        int members = (int) IntStream.rangeClosed(1, group.size())
                .filter(number -> !group.node(number).spare())
                .count();
        Failure failure = new Reducer((ofMembers, ofSpares) -> groups.get(), law)
                .reduce(members, group.size() - members, actions)
                .failure();
        return new Counterexample(
                law, failure.violation(), new Shrunk(failure, group.words().protocolAndOptions()));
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

    /**
     * Returns a {@linkplain Failure#script complete script}. If the counterexample was not made by {@link #shrink} or a
     * search, its group is unknown: then only the commands, followed by the violation.
     */
    @Override
    public String toString() {
        return actions instanceof Shrunk shrunk
                ? String.join("\n", shrunk.script())
                : String.join("\n", script()) + "\n" + violation;
    }
}
