package dev.drydock.player.homework;

import dev.drydock.protocol.text.CountText;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * What one script achieves for one goal.
 *
 * @param chapter of the teacher's lesson, from 1
 * @param commands number of the student's commands that were played; none is played after the goal is reached
 * @param line of the student's file that was refused or cannot be read; otherwise 0
 * @param reason why the goal is not reached; may be empty
 * @param differences between the student's copy of the chapter and the teacher's; they do not affect the outcome
 * @param remarks on lines that were left out, or not read as they were written
 */
public record Grade(
        int chapter,
        Outcome outcome,
        int commands,
        int line,
        String reason,
        List<String> differences,
        List<Remark> remarks) {
    /** A remark, with its kind if it concerns only the form of the file. */
    public record Remark(String text, Optional<Routine> routine) {
        Remark(String text) {
            this(text, Optional.empty());
        }

        public boolean is(Routine kind) {
            return routine.equals(Optional.of(kind));
        }
    }

    /** How an answer ends. */
    public enum Outcome {
        REACHED,
        NOT_REACHED,
        NOT_ATTEMPTED,
        /** A command is forbidden, impossible, or beyond a limit. */
        REFUSED,
        /** The file is not a script of this lesson. */
        UNREADABLE;

        /** Returns its name in plain words, such as {@code not reached}. */
        public String words() {
            return name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }
    }

    public Grade {
        differences = List.copyOf(differences);
        remarks = List.copyOf(remarks);
    }

    public boolean isReached() {
        return outcome == Outcome.REACHED;
    }

    /** Returns the outcome with its evidence, such as {@code not reached: n2 is a follower}. */
    public String sentence() {
        return outcome.words()
                + (isReached() ? " with " + CountText.of(commands, "command") : "")
                + (reason.isEmpty() ? "" : ": " + reason);
    }
}
