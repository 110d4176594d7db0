package dev.drydock.player.homework;

import dev.drydock.player.lecture.Chapters;
import dev.drydock.player.story.Attempt;
import dev.drydock.player.story.Chapter;
import dev.drydock.player.story.Lesson;
import dev.drydock.player.story.Playable;
import dev.drydock.player.story.WrongLine;
import dev.drydock.protocol.InputException;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.text.ScenarioText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Whether a chapter of a lesson plays as it is written.
 *
 * @param chapter from 1
 * @param steps number that were played; 0 if it does not play
 * @param expectations number that held; 0 if it does not play
 * @param attempt at its goal, by the commands that follow it in the lesson; empty without a goal
 * @param problems each begins with its line, if it has one; commands that do nothing are among them
 * @param warnings about a goal that can be reached without understanding it; the chapter holds all the same
 */
public record ChapterCheck(
        int chapter,
        String title,
        int steps,
        int expectations,
        Optional<Attempt> attempt,
        List<String> problems,
        List<String> warnings) {
    public ChapterCheck {
        problems = List.copyOf(problems);
        warnings = List.copyOf(warnings);
    }

    /**
     * Plays every chapter.
     *
     * @param scenarios finds a scenario by its name in the lesson
     */
    public static List<ChapterCheck> of(Protocols protocols, Lesson lesson, Function<String, ScenarioText> scenarios) {
        List<ChapterCheck> checks = new ArrayList<>();
        for (Chapter chapter : lesson.chapters()) {
            int number = checks.size() + 1;
            try {
                checks.add(of(number, chapter, each -> Chapters.play(protocols, lesson, each, scenarios)));
            } catch (InputException wrong) {
                checks.add(new ChapterCheck(
                        number, chapter.title(), 0, 0, Optional.empty(), List.of(wrong.getMessage()), List.of()));
            }
        }
        return checks;
    }

    private static ChapterCheck of(int number, Chapter chapter, Function<Chapter, Playable> player) {
        Playable play = player.apply(chapter);
        List<String> problems = new ArrayList<>(
                play.warnings().stream().map(WrongLine::getMessage).toList());
        play.attempt()
                .filter(attempt -> !chapter.answer().isEmpty() && !attempt.isReached())
                .ifPresent(attempt -> problems.add("line " + attempt.goal().line()
                        + ": the commands after the goal do not reach it: " + attempt.shortfall()));
        int expectations = (int) chapter.commands().stream()
                .filter(passage -> passage.verb().equals("expect"))
                .count();
        int steps = play.stepOf(play.lastFrame());
        Optional<Attempt> attempt = play.attempt();
        Optional<String> giveaway = attempt.flatMap(
                any -> Giveaway.of(chapter, chapter.answer().isEmpty() ? play : player.apply(chapter.unanswered())));
        return new ChapterCheck(
                number,
                chapter.title(),
                steps,
                expectations,
                attempt,
                problems,
                giveaway.stream().toList());
    }

    /** True if it has no problem. */
    public boolean holds() {
        return problems.isEmpty();
    }
}
