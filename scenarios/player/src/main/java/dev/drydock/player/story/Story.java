package dev.drydock.player.story;

import java.util.List;
import java.util.Optional;

/**
 * The text of one chapter of a script, page by page.
 *
 * @param title of the whole script; may be empty
 * @param about what it shows, in a sentence or two; may be empty
 * @param parts in the order of their frames; several can have the same
 */
public record Story(String title, String about, List<Part> parts) {

    /**
     * One page of text, shown before the next step.
     *
     * @param position number of steps so far
     * @param frame see {@link Playable}
     * @param say paragraphs
     * @param picture the one that is large, one of {@link Page#PICTURES}; empty if the story has not chosen
     */
    public record Part(int position, int frame, List<String> say, Optional<Question> question, String picture) {
        public Part {
            say = List.copyOf(say);
        }
    }

    /**
     * A question that the next steps answer.
     *
     * @param then what is shown after an answer without an explanation of its own, or after none; may be empty
     */
    public record Question(String text, List<Answer> answers, String then) {
        public Question {
            answers = List.copyOf(answers);
        }
    }

    /**
     * A possible answer.
     *
     * @param why its own explanation; may be empty
     */
    public record Answer(String text, boolean right, String why) {}

    public Story {
        parts = List.copyOf(parts);
    }
}
