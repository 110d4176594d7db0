package dev.drydock.cli.play;

import dev.drydock.player.story.Attempt;
import dev.drydock.player.story.Goal;
import dev.drydock.protocol.InputException;
import java.util.List;
import java.util.Optional;

/** Sets a student the task of a goal, gives its hints, and says how far the student is. */
final class GoalText {
    private final Screen screen;
    private int hints;

    GoalText(Screen screen) {
        this.screen = screen;
    }

    /** Returns the task where the student takes over, the progress at the last frame, and otherwise nothing. */
    String at(Optional<Attempt> goal, int frame, int lastFrame) {
        if (goal.isEmpty()) {
            return "";
        }
        Attempt attempt = goal.get();
        String text = frame == attempt.from() ? "\n" + task(attempt) : "";
        if (frame == lastFrame && attempt.commands() > 0) {
            return text + "\n" + progress(attempt);
        }
        return frame == attempt.from() && frame < lastFrame && screen.converses()
                ? text + screen.wrapped("There is an answer already: Enter plays it, and a command replaces it.")
                : text;
    }

    /** Returns the task and the progress. */
    String whole(Optional<Attempt> goal) {
        return task(required(goal)) + progress(required(goal));
    }

    private String task(Attempt attempt) {
        Goal goal = attempt.goal();
        return screen.bold("Your turn: " + goal.task())
                + screen.wrapped("  Goal: ", String.join("; then ", attempt.stages()))
                + commands("  Not allowed: ", goal.forbidden())
                + commands("  Also allowed: ", goal.allowed())
                + (screen.converses()
                        ? screen.faint((goal.hints().isEmpty() ? "" : "'hint' gives a hint; ")
                                + "'undo' reverts a command; 'save FILE' saves your work.")
                        : "");
    }

    private String commands(String label, List<String> names) {
        return names.isEmpty() ? "" : screen.wrapped(label, String.join(", ", names));
    }

    String progress(Attempt attempt) {
        if (attempt.isReached()) {
            String praise = attempt.goal().praise();
            return screen.bold("Goal reached.") + (praise.isEmpty() ? "" : screen.wrapped(praise));
        }
        return screen.wrapped("Goal not reached yet: " + attempt.shortfall() + ".");
    }

    /** Returns the next hint; after the last one, the first again. */
    String hint(Optional<Attempt> goal) {
        List<String> all = required(goal).goal().hints();
        if (all.isEmpty()) {
            throw new InputException("this goal has no hints; 'goal' shows what is missing");
        }
        int number = hints++ % all.size();
        return screen.wrapped("Hint " + (number + 1) + " of " + all.size() + ": " + all.get(number));
    }

    private static Attempt required(Optional<Attempt> goal) {
        return goal.orElseThrow(() -> new InputException("there is no goal here"));
    }
}
