package dev.drydock.player.story;

import dev.drydock.protocol.InputException;
import java.util.List;
import java.util.Optional;

/**
 * One command of a script, with the text before it.
 *
 * @param line number of the command's line, or of the last line if there is no command; 0 if it was not in the script
 * @param text the lines before the command, as they were written
 * @param pages these lines as pages of text
 * @param goal set by them; this command and all later ones are the student's
 * @param command without {@code $}; empty after the last command
 * @param body the lines after the command that begin with {@code |}, without that sign and the space after it
 */
public record Passage(
        int line, List<String> text, List<Page> pages, Optional<Goal> goal, String command, List<String> body) {
    public Passage {
        text = List.copyOf(text);
        pages = List.copyOf(pages);
        body = List.copyOf(body);
    }

    /** Returns a command without any text. */
    public static Passage of(String command) {
        return new Passage(0, List.of(), List.of(), Optional.empty(), command, List.of());
    }

    /** Returns the same text before another command, which is not in the script. */
    public Passage before(String other) {
        return new Passage(0, text, pages, goal, other, List.of());
    }

    /** The first word of the command. */
    public String verb() {
        return command.split(" ", 2)[0];
    }

    /** Returns a problem with the command, together with its line if it has one. */
    public InputException located(InputException wrong) {
        return line == 0 || wrong instanceof WrongLine ? wrong : atLine(wrong);
    }

    /** Returns a problem with a command that has a line. */
    public WrongLine atLine(InputException wrong) {
        return new WrongLine(line, true, command + ": " + wrong.getMessage(), wrong);
    }

    /** Returns the lines of a script that give these passages. */
    public static String script(List<Passage> passages) {
        StringBuilder script = new StringBuilder();
        for (Passage passage : passages) {
            passage.text.forEach(line -> script.append(line).append('\n'));
            if (!passage.command.isEmpty()) {
                script.append("$ ").append(passage.command).append('\n');
            }
            passage.body.forEach(
                    line -> script.append(("| " + line).stripTrailing()).append('\n'));
        }
        return script.toString();
    }
}
