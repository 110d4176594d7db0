package dev.drydock.cli.play;

import dev.drydock.protocol.InputException;
import dev.drydock.report.text.TextStyle;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

/** Tells a story at the right places, and asks its questions. */
final class StoryText {
    private static final int WIDEST = 80;

    private final List<Map<?, ?>> parts = new ArrayList<>();
    private final TextStyle style;

    /** The part whose question is open; null if none is. */
    private Map<?, ?> asked;

    /** @param story of an overview; null if there is none */
    StoryText(Map<?, ?> story, TextStyle style) {
        this.style = style;
        if (story != null) {
            ((List<?>) story.get("parts")).forEach(part -> parts.add((Map<?, ?>) part));
        }
    }

    boolean isEmpty() {
        return parts.isEmpty();
    }

    /** Returns the place of the first part at or after a position; empty after the last one. */
    OptionalInt next(int position) {
        return parts.stream()
                .mapToInt(part -> (int) part.get("position"))
                .filter(each -> each >= position)
                .findFirst();
    }

    /** Returns what is told at a position, with the question if there is one. */
    String at(int position) {
        asked = null;
        StringBuilder text = new StringBuilder();
        for (Map<?, ?> part : parts) {
            if ((int) part.get("position") == position) {
                ((List<?>) part.get("say")).forEach(each -> text.append('\n').append(wrapped((String) each)));
                if (part.get("question") instanceof Map<?, ?> question) {
                    asked = part;
                    text.append('\n').append(style.bold(wrapped((String) question.get("text"))));
                    int number = 0;
                    for (Object answer : (List<?>) question.get("answers")) {
                        String words = style.shown((String) ((Map<?, ?>) answer).get("text"));
                        text.append("  ").append(++number).append("  ");
                        text.append(TextStyle.wrap(words, Math.min(WIDEST, style.width()) - 5, "     "))
                                .append('\n');
                    }
                }
            }
        }
        return text.toString();
    }

    boolean asks() {
        return asked != null;
    }

    /**
     * Returns what follows an answer.
     *
     * @throws InputException if there is no answer with this number, counted from 1
     */
    String answer(int number) {
        List<?> answers = answers();
        if (number < 1 || number > answers.size()) {
            throw new InputException("the answer must be between 1 and " + answers.size());
        }
        String then = (String) asked.get("then");
        asked = null;
        return wrapped((isRight(answers.get(number - 1)) ? "Right. " : "Not quite. ") + then);
    }

    /** Returns the right answer to the open question; empty if none is open. */
    String solution() {
        if (!asks()) {
            return "";
        }
        List<?> answers = answers();
        int right = 0;
        while (!isRight(answers.get(right))) {
            right++;
        }
        return wrapped("Answer " + (right + 1) + ". " + asked.get("then"));
    }

    private List<?> answers() {
        return (List<?>) ((Map<?, ?>) asked.get("question")).get("answers");
    }

    private static boolean isRight(Object answer) {
        return Boolean.TRUE.equals(((Map<?, ?>) answer).get("right"));
    }

    private String wrapped(String paragraph) {
        return TextStyle.wrap(style.shown(paragraph), Math.min(WIDEST, style.width()), "") + "\n";
    }
}
