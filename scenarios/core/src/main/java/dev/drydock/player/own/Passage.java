package dev.drydock.player.own;

import java.util.List;
import java.util.Optional;

/**
 * One command of a script, with the text before it.
 *
 * @param line number of the command's line, or of the last line if there is no command; 0 if it was not in the script
 * @param text the lines before the command, as they were written
 * @param say the paragraphs among them
 * @param command without {@code $}; empty after the last command
 */
record Passage(int line, List<String> text, List<String> say, Optional<Story.Question> question, String command) {
    Passage {
        text = List.copyOf(text);
        say = List.copyOf(say);
    }

    /** Returns a command without any text. */
    static Passage of(String command) {
        return new Passage(0, List.of(), List.of(), Optional.empty(), command);
    }

    /** Returns the same text before another command. */
    Passage before(String other) {
        return new Passage(line, text, say, question, other);
    }

    boolean tells() {
        return !say.isEmpty() || question.isPresent();
    }
}
