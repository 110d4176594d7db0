package dev.drydock.player.homework;

import dev.drydock.player.homework.Grade.Outcome;
import dev.drydock.player.lecture.Chapters;
import dev.drydock.player.story.Attempt;
import dev.drydock.player.story.Chapter;
import dev.drydock.player.story.Lesson;
import dev.drydock.player.story.Passage;
import dev.drydock.player.story.Playable;
import dev.drydock.player.story.WrongLine;
import dev.drydock.protocol.InputException;
import dev.drydock.protocol.text.ShortText;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.text.ScenarioText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Grades scripts against the goals of a teacher's lesson. Only the commands after each goal are taken from a script; the
 * set-up, the goal and its restrictions are always the teacher's. Not thread-safe.
 */
public final class Homework {
    private static final int MOST_LINES = 10_000;
    private static final int LONGEST_QUOTE = 80;
    private static final int LONGEST_REASON = 400;

    private final Protocols protocols;
    private final Lesson lesson;
    private final Function<String, ScenarioText> scenarios;
    private final List<Integer> goals;

    /** Chapters of services by their numbers. Their set-up takes many simulations, and undoing a command takes none. */
    private final Map<Integer, Playable> services = new HashMap<>();

    /**
     * Plays the set-up of every goal once.
     *
     * @param scenarios finds a scenario by its name in the lesson
     * @throws InputException if the lesson has no goal, or a chapter with a goal does not play
     */
    public Homework(Protocols protocols, Lesson lesson, Function<String, ScenarioText> scenarios) {
        this.protocols = protocols;
        this.lesson = lesson;
        this.scenarios = scenarios;
        goals = IntStream.rangeClosed(1, lesson.chapters().size())
                .filter(number -> lesson.chapter(number).goal().isPresent())
                .boxed()
                .toList();
        if (goals.isEmpty()) {
            throw new InputException("homework needs a lesson with a goal, and this one has none; end a chapter with"
                    + " lines such as '! Make n2 the leader.' and '! goal: n2 leader'");
        }
        goals.forEach(this::setUp);
    }

    /** The numbers of the chapters that have a goal. */
    public List<Integer> goals() {
        return goals;
    }

    /** Returns a grade for each goal, whatever the text contains. */
    public List<Grade> grade(String script) {
        Map<Integer, Chapter> copies;
        try {
            copies = copies(script);
        } catch (InputException wrong) {
            return unreadable(wrong instanceof WrongLine at ? at.line() : 0, wrong.getMessage());
        }
        return goals.stream().map(number -> grade(number, copies.get(number))).toList();
    }

    /** Returns the grades of a file that is not text. */
    public List<Grade> unreadable(String reason) {
        return unreadable(0, reason);
    }

    private List<Grade> unreadable(int line, String reason) {
        return goals.stream()
                .map(number -> new Grade(
                        number, Outcome.UNREADABLE, 0, line, ShortText.cut(reason, LONGEST_REASON), List.of()))
                .toList();
    }

    /**
     * Returns the teacher's lesson with those commands of a script that were played for its grades.
     *
     * @throws InputException if the script is unreadable
     */
    public String replayed(String script, List<Grade> grades) {
        Map<Integer, Chapter> copies = copies(script);
        List<String> texts = new ArrayList<>();
        lesson.chapters()
                .forEach(
                        chapter -> texts.add(Passage.script(chapter.unanswered().passages())));
        for (Grade grade : grades) {
            int number = grade.chapter();
            if (grade.commands() > 0) {
                List<Passage> played = Answer.of(lesson.chapter(number), copies.get(number)).commands().stream()
                        .limit(grade.commands())
                        .map(passage -> Passage.of(passage.command()))
                        .toList();
                texts.set(number - 1, texts.get(number - 1).stripTrailing() + "\n" + Passage.script(played));
            }
        }
        return String.join("", texts);
    }

    private Map<Integer, Chapter> copies(String text) {
        if (text.isBlank()) {
            throw new InputException("the file is empty");
        }
        if (text.lines().count() > MOST_LINES) {
            throw new InputException("a script must have at most 10,000 lines");
        }
        Lesson script = Lesson.read(text);
        Map<Integer, Chapter> copies = Copies.in(script, lesson);
        if (copies.isEmpty()) {
            throw new InputException(
                    script.title().isEmpty() || script.title().equals(lesson.title())
                            ? "it has no chapter of this lesson"
                            : "it belongs to another lesson, '" + brief(script.title()) + "'");
        }
        return copies;
    }

    /** @param copy null if the script lacks the chapter */
    private Grade grade(int number, Chapter copy) {
        if (copy == null) {
            return new Grade(number, Outcome.NOT_ATTEMPTED, 0, 0, "the script lacks this chapter", List.of());
        }
        Answer answer = Answer.of(lesson.chapter(number), copy);
        if (answer.commands().isEmpty()) {
            return new Grade(number, Outcome.NOT_ATTEMPTED, 0, 0, "", answer.differences());
        }
        BoundedPlay play = new BoundedPlay(setUp(number), lesson.chapter(number).isOfServices());
        for (Passage passage : answer.commands()) {
            try {
                play.perform(passage.command());
            } catch (InputException wrong) {
                String reason = "line " + passage.line() + ": " + brief(passage.command()) + ": "
                        + ShortText.cut(wrong.getMessage(), LONGEST_REASON);
                return new Grade(
                        number, Outcome.REFUSED, play.commands(), passage.line(), reason, answer.differences());
            }
            if (play.attempt().isReached()) {
                return new Grade(number, Outcome.REACHED, play.commands(), 0, "", answer.differences());
            }
        }
        return new Grade(
                number, Outcome.NOT_REACHED, play.commands(), 0, missing(play.attempt()), answer.differences());
    }

    private static String missing(Attempt attempt) {
        int done = attempt.reachedAt().size();
        return ShortText.cut(attempt.missing(), LONGEST_REASON)
                + (done == 0 ? "" : " (" + done + " of " + attempt.stages().size() + " conditions met)");
    }

    /** Returns a chapter at its goal. A solution in the teacher's file must not count for the student. */
    private Playable setUp(int number) {
        Chapter chapter = lesson.chapter(number).unanswered();
        if (!chapter.isOfServices()) {
            return Chapters.play(protocols, lesson, chapter, scenarios);
        }
        Playable play = services.computeIfAbsent(number, first -> Chapters.play(protocols, lesson, chapter, scenarios));
        int from = play.attempt().orElseThrow().from();
        while (play.lastFrame() > from) {
            play.undo();
        }
        return play;
    }

    /** Shortens a student's words for a message. */
    static String brief(String words) {
        return ShortText.cut(words, LONGEST_QUOTE);
    }
}
