package dev.drydock.player.story;

import dev.drydock.protocol.InputException;
import java.util.List;

/**
 * A whole script or story as it is written.
 *
 * @param title may be empty
 * @param about what it shows, in a sentence or two; may be empty
 * @param place in lists of stories; those without one come last
 * @param regression the law that it once broke, if it is a {@linkplain Regression regression script}; otherwise empty
 * @param chapters at least one
 */
public record Lesson(String title, String about, int place, String regression, List<Chapter> chapters) {
    public Lesson {
        chapters = List.copyOf(chapters);
    }

    /**
     * Reads a text, without playing it.
     *
     * @throws WrongLine if a line makes no sense
     */
    public static Lesson read(String text) {
        return ScriptText.read(text);
    }

    /**
     * Returns a chapter, counted from 1.
     *
     * @throws InputException if there is none with this number
     */
    public Chapter chapter(int number) {
        if (number < 1 || number > chapters.size()) {
            throw new InputException("the chapter must be " + (chapters.size() == 1 ? "1" : "1 to " + chapters.size())
                    + ", not " + number);
        }
        return chapters.get(number - 1);
    }

    /** True if it has the line {@code # regression: LAW}. */
    public boolean isRegression() {
        return !regression.isEmpty();
    }

    /**
     * True if a command that does nothing is an error. Scripts without chapters, goals and expectations have such commands
     * and must still open, so they only get a warning.
     */
    public boolean isStrict() {
        return chapters.stream()
                .anyMatch(chapter -> !chapter.title().isEmpty()
                        || chapter.goal().isPresent()
                        || chapter.passages().stream()
                                .anyMatch(passage -> passage.verb().equals("expect")));
    }
}
