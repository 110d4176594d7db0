package dev.drydock.player.balancing;

import dev.drydock.player.story.Attempt;
import dev.drydock.player.story.Goal;
import dev.drydock.player.story.Stages;
import dev.drydock.player.story.WrongLine;
import dev.drydock.protocol.InputException;
import java.util.List;
import java.util.function.Predicate;

/** Follows a student on the way to a goal, on which only the offered controls can be set. */
final class Pursuit {
    private final Goal goal;
    private final Stages<Condition> stages;

    /**
     * Begins at a frame.
     *
     * @throws WrongLine if the goal is invalid, or reached already
     */
    Pursuit(Goal goal, int from, Frame frame, Simulator simulator) {
        this.goal = goal;
        stages = new Stages<>(
                goal, from, text -> Condition.read(text, frame, simulator), Condition::claim, holdsAt(frame));
        if (!goal.allowed().isEmpty()) {
            throw new WrongLine(goal.line(), "a goal about services is reached by its controls alone; remove allow:");
        }
        try {
            goal.forbidden().stream()
                    .filter(name -> frame.sides() == 1 || !Frame.SIDES.contains(name))
                    .forEach(frame::control);
        } catch (InputException wrong) {
            throw new WrongLine(goal.line(), "forbid: " + wrong.getMessage(), wrong);
        }
        if (frame.controls().stream().noneMatch(control -> control.options().size() > 1 && !forbids(control.name()))) {
            throw new WrongLine(
                    goal.line(), "a goal needs a control that the student may set; offer a slider or a choice");
        }
    }

    /** The frame at which the student takes over. */
    int from() {
        return stages.from();
    }

    /** True if this control, or this side, must stay as it is. */
    boolean forbids(String name) {
        return goal.forbidden().contains(name);
    }

    /** Refuses a command that a student must not give. */
    void check(String command) {
        List<String> words = List.of(command.split(" ", -1));
        if (!words.getFirst().equals("set")) {
            throw new InputException("this goal must be reached with 'set' alone, not with '" + words.getFirst() + "'");
        }
        boolean sided = words.size() > 1 && Frame.SIDES.contains(words.get(1));
        for (String name : words.subList(1, Math.min(words.size(), sided ? 3 : 2))) {
            if (forbids(name)) {
                throw new InputException("this goal must be reached without changing "
                        + (Frame.SIDES.contains(name) ? "the " + name + " side" : name));
            }
        }
    }

    /** Looks whether the next conditions hold at a frame. */
    void look(int number, Frame frame) {
        stages.look(number, holdsAt(frame));
    }

    private static Predicate<Condition> holdsAt(Frame frame) {
        return condition -> condition.objection().apply(frame).isEmpty();
    }

    /** Forgets what was reached after a frame. */
    void backTo(int number) {
        stages.backTo(number);
    }

    Attempt attempt(int number, Frame frame) {
        return stages.attempt(condition -> condition.objection().apply(frame).orElse(""), number - from());
    }
}
