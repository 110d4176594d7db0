package dev.drydock.report.failure;

import dev.drydock.record.ShortStory;
import dev.drydock.report.text.TextStyle;
import java.util.Optional;

/** The short story of a failure, for a terminal. */
public final class StoryText {
    /** Of a longer story, only this number of last steps is shown. */
    private static final int MOST = 60;

    private StoryText() {}

    /**
     * Returns the lines.
     *
     * @param command plays the story; empty if its script was not saved
     */
    public static String of(ShortStory story, Optional<String> command, TextStyle style) {
        StringBuilder text = new StringBuilder(wrapped(story.summary(), "", style));
        if (!story.isTold()) {
            return text.toString();
        }
        int first = Math.max(0, story.steps().size() - MOST);
        if (first > 0) {
            text.append("  The script has the steps before these:\n");
        }
        for (int place = first; place < story.steps().size(); place++) {
            String number = "%4d  ".formatted(place + 1);
            text.append(number).append(wrapped(story.steps().get(place).text(), " ".repeat(number.length()), style));
        }
        text.append("      ").append(wrapped(ending(story), "      ", style));
        text.append(wrapped(story.claim(), "", style));
        command.ifPresent(play -> text.append(style.command("Play the story:", play)));
        return text.toString();
    }

    /** Returns what the last step breaks, as a sentence. */
    static String ending(ShortStory story) {
        boolean thrown = story.violation().matches("(?s)\\S*(Exception|Error):.*");
        return (thrown ? "The protocol throws " : "This breaks ") + story.violation() + ".";
    }

    private static String wrapped(String words, String indent, TextStyle style) {
        return TextStyle.wrap(style.shown(words), style.width() - indent.length(), indent) + "\n";
    }
}
