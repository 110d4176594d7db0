package dev.drydock.player.balancing;

import dev.drydock.player.story.Goal;
import dev.drydock.player.story.WrongLine;
import dev.drydock.protocol.InputException;
import java.util.List;

/** Decides what a student may do on the way to a goal about services: only the offered controls can be set. */
final class AllowedControls {
    private AllowedControls() {}

    /** @throws WrongLine if a goal that begins at this frame forbids an unknown control, or leaves none to set */
    static void validate(Goal goal, Frame frame) {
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
        if (frame.controls().stream()
                .noneMatch(control -> control.options().size() > 1 && !forbids(goal, control.name()))) {
            throw new WrongLine(
                    goal.line(), "a goal needs a control that the student may set; offer a slider or a choice");
        }
    }

    /** True if this control, or this side, must stay as it is. */
    static boolean forbids(Goal goal, String name) {
        return goal.forbidden().contains(name);
    }

    /** Refuses a command that a student must not give. */
    static void check(Goal goal, String command) {
        List<String> words = List.of(command.split(" ", -1));
        if (!words.getFirst().equals("set")) {
            throw new InputException("this goal must be reached with 'set' alone, not with '" + words.getFirst() + "'");
        }
        boolean sided = words.size() > 1 && Frame.SIDES.contains(words.get(1));
        for (String name : words.subList(1, Math.min(words.size(), sided ? 3 : 2))) {
            if (forbids(goal, name)) {
                throw new InputException("this goal must be reached without changing "
                        + (Frame.SIDES.contains(name) ? "the " + name + " side" : name));
            }
        }
    }
}
