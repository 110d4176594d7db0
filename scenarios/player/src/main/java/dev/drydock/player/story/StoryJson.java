package dev.drydock.player.story;

import dev.drydock.protocol.SeededMistake;
import dev.drydock.report.text.JsonMap;
import java.util.Map;

/** Stories and goals as pages and terminals get them. */
public final class StoryJson {
    private StoryJson() {}

    /** Describes a story. */
    public static Map<String, Object> of(Story story) {
        return JsonMap.of(
                "title", story.title(),
                "about", story.about(),
                "parts", story.parts().stream().map(StoryJson::of).toList());
    }

    private static Map<String, Object> of(Story.Part part) {
        Map<String, Object> json = JsonMap.of(
                "position", part.position(), "frame", part.frame(), "say", part.say(), "picture", part.picture());
        part.question().ifPresent(question -> {
            json.put(
                    "question",
                    JsonMap.of(
                            "text", question.text(),
                            "answers",
                                    question.answers().stream()
                                            .map(StoryJson::of)
                                            .toList()));
            json.put("then", question.then());
        });
        return json;
    }

    private static Map<String, Object> of(Story.Answer answer) {
        return JsonMap.of("text", answer.text(), "right", answer.right(), "why", answer.why());
    }

    /** Describes a rule that is switched off, for a banner. */
    public static Map<String, Object> of(SeededMistake<?, ?, ?> mistake) {
        return JsonMap.of("name", mistake.name(), "description", mistake.description(), "rule", mistake.rule());
    }

    /** Describes a goal, and how far the student is. */
    public static Map<String, Object> of(Attempt attempt) {
        Goal goal = attempt.goal();
        return JsonMap.of(
                "task", goal.task(),
                "hints", goal.hints(),
                "forbidden", goal.forbidden(),
                "praise", goal.praise(),
                "from", attempt.from(),
                "stages", attempt.stages(),
                "reachedAt", attempt.reachedAt(),
                "missing", attempt.missing(),
                "commands", attempt.commands());
    }
}
