package dev.drydock.cli.play;

import dev.drydock.cli.play.homework.GivenLesson;
import dev.drydock.player.Player;
import dev.drydock.player.Situation;
import dev.drydock.player.lecture.Chapters;
import dev.drydock.player.story.Attempt;
import dev.drydock.player.story.Chapter;
import dev.drydock.player.story.Lesson;
import dev.drydock.player.story.Passage;
import dev.drydock.player.story.WrongLine;
import dev.drydock.protocol.InputException;
import dev.drydock.record.CommandLineText;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Plays the chapters of a script in turn, and keeps the commands that were given in each. If no person types, it shows
 * chapters up to the next open goal, to which the commands from the pipe then apply.
 */
final class LessonSession implements Dialogue {
    private final GivenLesson given;
    private final String text;
    private final Screen screen;
    private final PrintWriter out;
    private final Function<WrongLine, String> located;
    private final Consumer<String> warn;

    /** Each chapter with the commands so far. A goal is never lost from it. */
    private final List<String> scripts = new ArrayList<>();

    private int number;
    private ChapterDialogue chapter;

    /** False if only the chapters that are asked for are shown. */
    private boolean whole;

    /**
     * @param text of the lesson
     * @param located adds the file to a message about a line
     */
    LessonSession(
            GivenLesson given, String text, Screen screen, Function<WrongLine, String> located, Consumer<String> warn) {
        this.given = given;
        this.text = text;
        this.screen = screen;
        this.out = screen.out();
        this.located = located;
        this.warn = warn;
        given.lesson().chapters().forEach(each -> scripts.add(Passage.script(each.passages())));
    }

    /**
     * Opens the lesson.
     *
     * @param first the chapter, from 1; empty for all in turn
     * @param step at which it opens; negative for the usual one
     */
    void begin(Optional<Integer> first, int step) {
        whole = first.isEmpty() && step < 0;
        Lesson lesson = given.lesson();
        open(
                first.orElse(1),
                (lesson.title().isEmpty() ? "" : screen.bold(lesson.title()))
                        + (lesson.about().isEmpty() ? "" : screen.wrapped(lesson.about())),
                step);
        if (screen.converses()) {
            out.print("\n" + screen.faint(chapter instanceof Session group ? group.hint() : Session.STORY_HINT));
        }
        tellOn();
        offerNext();
        out.flush();
    }

    private void open(int wanted, String before, int step) {
        Chapter original = given.lesson().chapter(wanted);
        boolean unchanged = scripts.get(wanted - 1).equals(Passage.script(original.passages()));
        ChapterDialogue opened =
                unchanged ? play(given.name(), text, wanted) : play("", String.join("", scripts), wanted);
        opened.warnings().stream().map(located).forEach(warn);
        String name = scripts.size() == 1 ? original.title() : name(wanted);
        opened.begin(
                name.isEmpty()
                        ? before
                        : before + (before.isEmpty() && chapter == null ? "" : "\n") + screen.bold(name),
                step);
        chapter = opened;
        number = wanted;
    }

    private ChapterDialogue play(String name, String script, int wanted) {
        try {
            Lesson lesson = Lesson.read(script);
            if (lesson.chapter(wanted).isOfServices()) {
                return new ServiceSession(
                        Chapters.play(given.protocols(), lesson, lesson.chapter(wanted), given.scenarios()), screen);
            }
            Player player = new Player(given.protocols(), file -> file);
            player.open(new Situation.OfScript(name, script, Optional.empty(), wanted), given.scenarios());
            return new Session(player, screen);
        } catch (WrongLine wrong) {
            throw new InputException(located.apply(wrong), wrong);
        }
    }

    private String name(int wanted) {
        String title = given.lesson().chapter(wanted).title();
        return "Chapter " + wanted + " of " + scripts.size() + (title.isEmpty() ? "" : ": " + title);
    }

    private boolean hasNext() {
        return number < scripts.size();
    }

    private void tellOn() {
        while (whole
                && !screen.converses()
                && hasNext()
                && chapter.attempt().map(Attempt::isReached).orElse(true)) {
            go(number + 1);
        }
    }

    private void go(int wanted) {
        given.lesson().chapter(wanted);
        chapter.end();
        open(wanted, "", -1);
    }

    private void offerNext() {
        if (screen.converses() && hasNext() && chapter.isOver()) {
            out.print(
                    "\n" + screen.faint("Enter goes on to c" + name(number + 1).substring(1)));
        }
    }

    @Override
    public boolean execute(String typed) {
        TypedLine line = new TypedLine(typed);
        PlayUse.checkLength(line);
        boolean wasOver = chapter.isOver();
        if (line.name().equals("chapter") || (line.name().isEmpty() && wasOver && hasNext())) {
            if (line.size() < 2 && !hasNext()) {
                throw new InputException("this is the last chapter; 'chapter 1' goes to the first");
            }
            go(line.size() < 2 ? number + 1 : line.number(1));
            if (line.size() < 2) {
                tellOn();
            }
            wasOver = false;
        } else if (line.name().equals("save") && (line.size() > 1 || chapter instanceof ServiceSession)) {
            save(line);
        } else if (!play(typed)) {
            whole = false;
            return false;
        }
        if (!wasOver) {
            offerNext();
        }
        out.flush();
        return true;
    }

    private boolean play(String typed) {
        boolean hadGoal = chapter.attempt().isPresent();
        boolean goesOn = chapter.execute(typed);
        if (!hasLostGoal()) {
            scripts.set(number - 1, chapter.script());
        } else if (hadGoal) {
            out.print(
                    "\n" + screen.faint("You left the story before its goal; 'chapter " + number + "' returns to it."));
        }
        return goesOn;
    }

    private boolean hasLostGoal() {
        return chapter.attempt().isEmpty()
                && given.lesson().chapter(number).goal().isPresent();
    }

    private void save(TypedLine line) {
        String place = number > 1 ? " --chapter " + number : "";
        if (line.size() > 1) {
            List<String> all = new ArrayList<>(scripts);
            all.set(number - 1, chapter.script());
            out.println("Saved. To reopen it: " + SavedPlay.in(line.word(1), String.join("", all)) + place
                    + screen.plugins());
            if (hasLostGoal()) {
                out.print(screen.wrapped("This chapter was saved without its goal, so it does not count as homework."));
            }
        } else if (given.name().isEmpty()
                || !chapter.script()
                        .equals(Passage.script(given.lesson().chapter(number).passages()))) {
            throw new InputException("this session needs a file name: save FILE");
        } else {
            out.println("To reopen it: drydock play " + CommandLineText.quoted(given.name()) + place + " --step "
                    + ((ServiceSession) chapter).step() + screen.plugins());
        }
    }

    @Override
    public void end() {
        while (whole && !screen.converses() && hasNext()) {
            go(number + 1);
        }
        chapter.end();
    }

    /** Returns what can be written for a word of a usage, such as NODE. */
    List<String> values(String word) {
        return chapter.values(word);
    }
}
