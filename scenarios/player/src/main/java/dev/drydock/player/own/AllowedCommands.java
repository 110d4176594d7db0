package dev.drydock.player.own;

import dev.drydock.check.schedule.Group;
import dev.drydock.check.schedule.PossibleCommands;
import dev.drydock.player.story.Goal;
import dev.drydock.player.story.WrongLine;
import dev.drydock.protocol.InputException;
import dev.drydock.scenario.text.Nearest;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Decides which commands a student may give to a group on the way to a goal. */
final class AllowedCommands {
    /** They break what protocols assume, or change the task. */
    private static final List<String> UNUSUAL =
            List.of("corrupt", "wipe", "lying-disk", "jump-clock", "spare", "log", "term", "expect");

    private AllowedCommands() {}

    /** @throws WrongLine if a goal allows or forbids a command that does not exist */
    static void validate(Goal goal) {
        List<String> names = CommandUse.all();
        Stream.concat(goal.allowed().stream(), goal.forbidden().stream())
                .filter(name -> !names.contains(name))
                .findFirst()
                .ifPresent(name -> {
                    throw new WrongLine(goal.line(), "there is no command '" + name + "'" + Nearest.hint(name, names));
                });
    }

    static boolean allows(Goal goal, String verb) {
        return forbiddenAs(goal, verb).isEmpty()
                && (!UNUSUAL.contains(verb) || goal.allowed().contains(verb));
    }

    private static Optional<String> forbiddenAs(Goal goal, String verb) {
        return goal.forbidden().stream()
                .filter(name -> kind(name).equals(kind(verb)))
                .findFirst();
    }

    /** Explains the refusal of a command that the goal does not list. */
    private static String reason(Goal goal, String verb) {
        return goal.forbidden().contains(verb)
                ? ""
                : forbiddenAs(goal, verb)
                        .map(name -> ", which counts as '" + name + "'")
                        .orElse(", which goals forbid by default");
    }

    /** Commands that do the same are forbidden together. */
    private static String kind(String verb) {
        return switch (verb) {
            case "lose-one", "loss" -> "drop";
            case "deliver-one" -> "deliver";
            case "next-timer" -> "timeout";
            case "isolate", "disconnect", "partition" -> "cut";
            case "connect", "mend" -> "heal";
            default -> verb;
        };
    }

    /**
     * Checks a command before it is performed.
     *
     * @throws InputException if a student must not give it
     */
    static void check(Goal goal, Group<?, ?> group, List<String> command) {
        if (!allows(goal, command.getFirst())) {
            throw new InputException("this goal must be reached without '" + command.getFirst() + "'"
                    + reason(goal, command.getFirst()));
        }
        if (command.getFirst().equals("timeout") && !PossibleCommands.isSet(group, command.get(1), command.get(2))) {
            throw new InputException("on the way to a goal only timers that are set can fire, and the " + command.get(2)
                    + " timer of " + command.get(1) + " is not");
        }
    }
}
