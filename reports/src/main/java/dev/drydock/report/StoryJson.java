package dev.drydock.report;

import dev.drydock.record.Json;
import dev.drydock.record.ShortStory;
import java.util.List;
import java.util.Optional;

/** The short story of a failed trial as JSON. */
public record StoryJson(
        @Json("What the counterexample shows and how it was found, or why there is none.")
        String summary,

        @Json("Empty if there is no counterexample.") List<Step> steps,

        @Json(value = "The invariant that the last step breaks, and how.", omitEmpty = true)
        String violation,

        @Json("Whether it was shown that no step can be left out.")
        boolean minimal,

        @Json(value = "The text of the script.", omitEmpty = true)
        String script,

        @Json("Plays the script in the folder of the run.") Optional<String> command) {

    record Step(
            @Json("The command of the script.") String command,
            @Json("What it does.") String text) {}

    static StoryJson of(ShortStory story, Optional<String> command) {
        return new StoryJson(
                story.summary(),
                story.steps().stream()
                        .map(step -> new Step(step.command(), step.text()))
                        .toList(),
                story.violation(),
                story.minimal(),
                story.script(),
                command.filter(any -> story.isTold()));
    }
}
