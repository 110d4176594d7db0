package dev.drydock.report.failure;

import dev.drydock.record.Block;
import dev.drydock.record.Cell;
import dev.drydock.record.Column;
import dev.drydock.record.ShortStory;
import dev.drydock.report.block.BlockText;
import dev.drydock.report.text.TextStyle;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Describes the short story of a failure, for terminal and page. */
public final class StoryText {
    /** Of a longer story, a terminal shows only this number of last steps. */
    private static final int MOST = 60;

    private StoryText() {}

    /**
     * Returns the lines for a terminal.
     *
     * @param command plays the story; empty if its script was not saved
     */
    public static String of(ShortStory story, Optional<String> command, TextStyle style) {
        return BlockText.of(blocks(story, MOST), "", style)
                + command.filter(any -> story.isTold())
                        .map(play -> style.command("Play the counterexample:", play))
                        .orElse("");
    }

    /** The steps of a scenario are no commands of the player, and their texts begin with their times. */
    private static Cell cell(ShortStory story, ShortStory.Step step) {
        return story.isScenario() ? Cell.of(step.text()) : Cell.of(step.text()).withDetail(step.command());
    }

    /** Returns the summary, at most this many last steps, and what they break. */
    static List<Block> blocks(ShortStory story, int most) {
        if (!story.isTold()) {
            return List.of(new Block.Sentence(story.summary()));
        }
        int first = Math.max(0, story.steps().size() - most);
        List<List<Cell>> rows = IntStream.range(first, story.steps().size())
                .mapToObj(place -> List.of(
                        Cell.of(Integer.toString(place + 1)),
                        cell(story, story.steps().get(place))))
                .toList();
        return List.of(
                new Block.Sentence(story.summary()),
                new Block.Table(
                        List.of(
                                Column.number("step"),
                                Column.text(first > 0 ? "the script has the steps before these" : "what happens")),
                        rows),
                new Block.Sentence(
                        (story.isThrown() ? "The protocol throws " : "This breaks ") + story.violation() + "."),
                new Block.Note(story.claim()));
    }
}
