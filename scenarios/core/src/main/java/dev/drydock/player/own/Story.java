package dev.drydock.player.own;

import java.util.List;
import java.util.Optional;

/**
 * What a script tells its reader.
 *
 * @param title may be empty
 * @param about what it shows, in a sentence or two; may be empty
 * @param parts in the order of their positions
 */
public record Story(String title, String about, List<Part> parts) {

    /**
     * What is told at a position, before the next step.
     *
     * @param say paragraphs
     */
    public record Part(int position, List<String> say, Optional<Question> question) {
        public Part {
            say = List.copyOf(say);
        }
    }

    /**
     * A question that the next steps answer.
     *
     * @param then what is told after an answer; may be empty
     */
    public record Question(String text, List<Answer> answers, String then) {
        public Question {
            answers = List.copyOf(answers);
        }
    }

    /** A possible answer. */
    public record Answer(String text, boolean right) {}

    public Story {
        parts = List.copyOf(parts);
    }
}
