package dev.drydock.player.own;

import dev.drydock.check.schedule.Group;
import dev.drydock.player.story.Attempt;
import dev.drydock.player.story.Goal;
import dev.drydock.player.story.Stages;
import dev.drydock.player.story.WrongLine;
import dev.drydock.protocol.InputException;
import dev.drydock.scenario.text.Nearest;
import java.util.List;
import java.util.stream.Stream;

/** Follows a student on the way to a goal, and refuses the commands that it does not allow. */
final class Pursuit {
    /** They break what protocols assume, or change the task. */
    private static final List<String> UNUSUAL =
            List.of("corrupt", "wipe", "lying-disk", "jump-clock", "spare", "log", "term", "expect");

    private final Goal goal;
    private final Stages<Condition> stages;
    private int commands;

    /**
     * Begins at a frame.
     *
     * @throws WrongLine if the goal is invalid, or reached already
     */
    Pursuit(Goal goal, Conditions conditions, int from) {
        this.goal = goal;
        stages = new Stages<>(
                goal, from, text -> conditions.ofGoal(text, this::lastReached), Condition::claim, Condition::holds);
        List<String> names = CommandUse.all();
        Stream.concat(goal.allowed().stream(), goal.forbidden().stream())
                .filter(name -> !names.contains(name))
                .findFirst()
                .ifPresent(name -> {
                    throw new WrongLine(goal.line(), "there is no command '" + name + "'" + Nearest.hint(name, names));
                });
    }

    /** The first condition is tested once before the stages exist. */
    private int lastReached() {
        return stages == null ? -1 : stages.lastReached();
    }

    /** The frame at which the student takes over. */
    int from() {
        return stages.from();
    }

    boolean allows(String verb) {
        return goal.forbidden().stream().noneMatch(name -> kind(name).equals(kind(verb)))
                && (!UNUSUAL.contains(verb) || goal.allowed().contains(verb));
    }

    /** Commands that do the same are forbidden together. */
    private static String kind(String verb) {
        return switch (verb) {
            case "lose-one" -> "drop";
            case "deliver-one" -> "deliver";
            case "next-timer" -> "timeout";
            case "isolate", "disconnect", "partition" -> "cut";
            case "connect" -> "mend";
            default -> verb;
        };
    }

    /**
     * Checks a command before it is performed.
     *
     * @throws InputException if a student must not give it
     */
    void check(Group<?, ?> group, List<String> command) {
        if (!allows(command.getFirst())) {
            throw new InputException("this goal must be reached without '" + command.getFirst() + "'");
        }
        if (command.getFirst().equals("timeout") && !CommandUse.isSet(group, command.get(1), command.get(2))) {
            throw new InputException("on the way to a goal only timers that are set can fire, and the " + command.get(2)
                    + " timer of " + command.get(1) + " is not");
        }
    }

    void count() {
        commands++;
    }

    /** Looks whether the next conditions hold at this frame. */
    void look(int frame) {
        stages.look(frame, Condition::holds);
    }

    Attempt attempt() {
        return stages.attempt(condition -> condition.actual().get(), commands);
    }
}
