package dev.drydock.player.story;

import java.util.List;

/**
 * A task that hands control to the student.
 *
 * @param line where it begins
 * @param task in the teacher's words
 * @param stages conditions that must hold one after the other; at least one
 * @param allowed names of commands that students cannot usually give
 * @param forbidden names of commands that they usually can
 * @param praise shown when it is reached; may be empty
 */
public record Goal(
        int line,
        String task,
        List<Stage> stages,
        List<String> hints,
        List<String> allowed,
        List<String> forbidden,
        String praise) {

    /** A condition as it is written, with its line. */
    public record Stage(int line, String condition) {}

    public Goal {
        stages = List.copyOf(stages);
        hints = List.copyOf(hints);
        allowed = List.copyOf(allowed);
        forbidden = List.copyOf(forbidden);
    }
}
