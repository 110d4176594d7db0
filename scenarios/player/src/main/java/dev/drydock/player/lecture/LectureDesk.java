package dev.drydock.player.lecture;

import dev.drydock.player.story.Chapter;
import dev.drydock.player.story.Lesson;
import dev.drydock.player.story.Passage;
import dev.drydock.player.story.Playable;
import dev.drydock.player.story.StoryJson;
import dev.drydock.player.story.WrongLine;
import dev.drydock.protocol.InputException;
import dev.drydock.report.text.JsonMap;
import dev.drydock.report.text.JsonText;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.text.ScenarioText;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Answers the lecture view with JSON. It has one chapter open, apart from whatever the player has open. A problem with a
 * script or a command is an answer, {@code {problem, line}}, and changes nothing.
 */
public final class LectureDesk {
    private final Protocols protocols;
    private final BiFunction<String, String, ScenarioText> scenarios;
    private Playable open;

    /** @param scenarios makes a scenario of a name and a text; with an empty text, it looks for a file */
    public LectureDesk(Protocols protocols, BiFunction<String, String, ScenarioText> scenarios) {
        this.protocols = protocols;
        this.scenarios = scenarios;
    }

    /**
     * Opens a chapter, and describes it and the lesson.
     *
     * @param chapter from 1
     * @param scenario the text of the one that the chapter names; empty if the page does not have it
     */
    public String open(String script, int chapter, String scenario) {
        return answer(() -> {
            Lesson lesson = Lesson.read(script);
            Playable played =
                    Chapters.play(protocols, lesson, lesson.chapter(chapter), name -> scenarios.apply(name, scenario));
            open = played;
            Map<String, Object> json = state();
            json.put(
                    "chapters",
                    lesson.chapters().stream().map(LectureDesk::chapter).toList());
            json.put("story", StoryJson.of(played.story()));
            json.put(
                    "steps",
                    IntStream.rangeClosed(0, played.lastFrame())
                            .mapToObj(played::stepOf)
                            .toList());
            json.put(
                    "warnings",
                    played.warnings().stream()
                            .map(each -> JsonMap.of("text", each.getMessage(), "line", each.line()))
                            .toList());
            return json;
        });
    }

    private static Map<String, Object> chapter(Chapter chapter) {
        return JsonMap.of(
                "title", chapter.title(),
                "script", Passage.script(chapter.passages()),
                "unanswered", Passage.script(chapter.unanswered().passages()),
                "hasGoal", chapter.goal().isPresent());
    }

    /** Describes a frame; see {@link Playable#picture}. */
    public String picture(int frame) {
        return answer(() -> picture(open(), Math.clamp(frame, 0, open().lastFrame())));
    }

    private static Map<String, Object> picture(Playable play, int frame) {
        Map<String, Object> json = play.picture(frame);
        json.put("frame", frame);
        json.put("step", play.stepOf(frame));
        return json;
    }

    /** Performs a command at a frame, or {@code undo}, and describes the chapter as it is then. */
    public String perform(int frame, String command) {
        return answer(() -> {
            if (command.strip().equals("undo")) {
                open().undo();
            } else {
                open().performAt(Math.clamp(frame, 0, open().lastFrame()), command);
            }
            return state();
        });
    }

    private Map<String, Object> state() {
        return JsonMap.of(
                "lastFrame", open.lastFrame(),
                "script", open.script(),
                "goal", open.attempt().map(StoryJson::of).orElse(null));
    }

    private Playable open() {
        if (open == null) {
            throw new InputException("no lesson is open");
        }
        return open;
    }

    private static String answer(Supplier<Map<String, Object>> work) {
        try {
            return JsonText.inScript(work.get());
        } catch (InputException wrong) {
            return JsonText.inScript(
                    JsonMap.of("problem", wrong.getMessage(), "line", wrong instanceof WrongLine at ? at.line() : 0));
        }
    }
}
