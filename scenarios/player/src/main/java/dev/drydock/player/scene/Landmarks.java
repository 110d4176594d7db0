package dev.drydock.player.scene;

import dev.drydock.player.tape.Messages;
import dev.drydock.player.tape.NodeSteps;
import dev.drydock.player.tape.Tape;
import dev.drydock.protocol.InputException;
import dev.drydock.protocol.Role;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Finds the next or previous event of a kind, so that people can jump there. */
public final class Landmarks {
    /** The names of everything that can be found, besides nodes such as {@code n2}. */
    public static final List<String> NAMES = List.of("election", "leader", "commit", "lost", "crash", "broken");

    private final Tape tape;

    /** Positions after which a message was lost, in order; computed when first asked for. */
    private int[] losses;

    private int stepsWithLosses = -1;

    /** Prepares to search a tape, which may still grow. */
    public Landmarks(Tape tape) {
        this.tape = tape;
    }

    /**
     * Finds an event.
     *
     * @param what one of {@link #NAMES}, or the name of a node for its next step
     * @return the position just after the event; -1 if there is none
     * @throws InputException if there is no such kind of event
     */
    public int find(String what, int position, boolean forward) {
        int[] positions = switch (what) {
            case "election" -> roles(role -> role == Role.CANDIDATE || role == Role.PRE_CANDIDATE);
            case "leader" -> roles(role -> role == Role.LEADER);
            case "commit" -> tape.commits().stream().mapToInt(Tape.Commit::step).toArray();
            case "crash" ->
                tape.conditions().stream()
                        .filter(change -> change.kind() != Tape.Kind.START)
                        .mapToInt(Tape.ConditionChange::step)
                        .toArray();
            case "broken" ->
                tape.violations().stream()
                        .mapToInt(Tape.Violation::step)
                        .sorted()
                        .toArray();
            case "lost" -> losses();
            default -> stepsOf(what);
        };
        // Events have the number of their step; the position after it is one more.
        int place = Arrays.binarySearch(positions, forward ? position : position - 1);
        if (forward) {
            int next = place < 0 ? -place - 1 : place;
            return next < positions.length ? positions[next] + 1 : -1;
        }
        int previous = (place < 0 ? -place - 1 : place) - 1;
        while (previous >= 0 && positions[previous] + 1 >= position) {
            previous--;
        }
        return previous >= 0 ? positions[previous] + 1 : -1;
    }

    private int[] roles(Predicate<Role> wanted) {
        return tape.roles().stream()
                .filter(change -> wanted.test(change.role().role()))
                .mapToInt(Tape.RoleChange::step)
                .toArray();
    }

    private int[] losses() {
        if (stepsWithLosses != tape.count()) {
            stepsWithLosses = tape.count();
            Messages messages = tape.messages();
            losses = IntStream.range(0, messages.count())
                    .filter(row -> messages.fate(row) == Messages.Fate.LOST)
                    .map(messages::endedIn)
                    .filter(step -> step < tape.count())
                    .sorted()
                    .toArray();
        }
        return losses;
    }

    private int[] stepsOf(String name) {
        for (int node = 1; node <= tape.nodes(); node++) {
            if (tape.naming().of(name).equals(tape.name(node))) {
                NodeSteps steps = tape.stepsOf(node);
                return IntStream.range(0, steps.size()).map(steps::get).toArray();
            }
        }
        throw new InputException("there is no event '" + name + "' to find: choose " + String.join(", ", NAMES)
                + ", or a node from " + tape.naming().range(tape.nodes()));
    }
}
