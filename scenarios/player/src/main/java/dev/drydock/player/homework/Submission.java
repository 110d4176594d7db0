package dev.drydock.player.homework;

import dev.drydock.player.homework.Grade.Remark;
import dev.drydock.player.story.Chapter;
import dev.drydock.player.story.Lesson;
import dev.drydock.player.story.Passage;
import dev.drydock.player.story.WrongLine;
import dev.drydock.protocol.InputException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Finds the answers in a student's file: in its chapters, in commands that stand alone, and in links of the lab page. */
final class Submission {
    private static final Remark NO_SET_UP =
            new Remark("the commands came without the set-up", Optional.of(Routine.NO_SET_UP));

    private static final int MOST_LINES = 10_000;

    private final Lesson lesson;
    private final List<Integer> goals;
    private final Map<Integer, List<Answer>> readings = new TreeMap<>();

    /**
     * @param goals the numbers of the chapters that have one
     * @throws InputException if the text has nothing of this lesson
     */
    Submission(String text, Lesson lesson, List<Integer> goals) {
        this.lesson = lesson;
        this.goals = goals;
        if (text.isBlank()) {
            throw new InputException("the file is empty");
        }
        checkLength(text);
        InputException problem = null;
        try {
            read(text);
        } catch (InputException wrong) {
            problem = wrong;
        }
        InputException ofLink = readLinks(text);
        if (problem != null && readings.isEmpty()) {
            throw ofLink == null ? problem : ofLink;
        }
    }

    /**
     * Returns the ways to read the answer to a goal, the most literal first; empty if the file lacks the chapter. So a script
     * that is right as it stands is never reinterpreted.
     */
    List<Answer> readings(int chapter) {
        return readings.getOrDefault(chapter, List.of());
    }

    private static void checkLength(String text) {
        if (text.lines().count() > MOST_LINES) {
            throw new InputException("a script must have at most 10,000 lines");
        }
    }

    /** A reading without commands only counts while there is no other. */
    private void add(int chapter, Answer answer) {
        List<Answer> known = readings.computeIfAbsent(chapter, first -> new ArrayList<>());
        if (answer.hasCommands()) {
            known.removeIf(other -> !other.hasCommands());
        }
        if (known.isEmpty() || (answer.hasCommands() && known.stream().noneMatch(answer::hasSameCommands))) {
            known.add(answer);
        }
    }

    private void read(String text) {
        Optional<Lesson> literal = literal(text);
        literal.ifPresent(script -> addCopies(script, new Remarks()));
        TidyScript tidy = new TidyScript(text, lesson);
        Lesson script;
        try {
            script = tidy.script();
        } catch (WrongLine wrong) {
            script = literal.orElseThrow(() -> wrong);
        }
        boolean hasCopies = addCopies(script, tidy.remarks()) || !readings.isEmpty();
        boolean isForeign = !script.title().isEmpty() && !script.title().equals(lesson.title());
        if (!hasCopies && isForeign) {
            throw new InputException("it belongs to another lesson, '" + Homework.brief(script.title()) + "'");
        }
        addLoose(tidy);
        if (!hasCopies && readings.isEmpty()) {
            throw new InputException("it has no chapter of this lesson, and no line that is only commands");
        }
    }

    private static Optional<Lesson> literal(String text) {
        try {
            return Optional.of(Lesson.read(text));
        } catch (WrongLine untidy) {
            return Optional.empty();
        }
    }

    /** Returns true if the script has any chapter of the lesson, with or without a goal. */
    private boolean addCopies(Lesson script, Remarks remarks) {
        Map<Integer, Chapter> copies = Copies.in(script, lesson);
        for (int number : goals) {
            if (copies.containsKey(number)) {
                Answer answer = Answer.of(lesson.chapter(number), copies.get(number));
                add(number, answer.with(remarks.about(answer.commands())));
            }
        }
        return !copies.isEmpty();
    }

    /** Commands under no title are tried for each open goal, and also block by block if there is one block for each. */
    private void addLoose(TidyScript tidy) {
        List<Integer> open = new ArrayList<>();
        for (int number : goals) {
            if (readings(number).stream().noneMatch(Answer::hasCommands)) {
                if (tidy.loose().containsKey(number)) {
                    add(number, loose(tidy.loose().get(number), tidy, false));
                } else {
                    open.add(number);
                }
            }
        }
        List<Passage> commands = tidy.loose().getOrDefault(TidyScript.NO_CHAPTER, List.of());
        List<List<Passage>> blocks = blocks(commands);
        for (int place = 0; place < open.size() && !commands.isEmpty(); place++) {
            if (blocks.size() == open.size()) {
                add(open.get(place), loose(blocks.get(place), tidy, false));
            }
            add(open.get(place), loose(commands, tidy, open.size() > 1));
        }
    }

    private static Answer loose(List<Passage> commands, TidyScript tidy, boolean isGuess) {
        return new Answer(Answer.single(commands), List.of(), List.of(NO_SET_UP), isGuess)
                .with(tidy.remarks().about(commands));
    }

    private static List<List<Passage>> blocks(List<Passage> commands) {
        List<List<Passage>> blocks = new ArrayList<>();
        for (Passage command : commands) {
            if (blocks.isEmpty() || command.line() > blocks.getLast().getLast().line() + 1) {
                blocks.add(new ArrayList<>());
            }
            blocks.getLast().add(command);
        }
        return blocks;
    }

    /** Takes each answer from the last link that has one. Returns the problem of the last link that has any, or null. */
    private InputException readLinks(String text) {
        InputException problem = null;
        List<Integer> open = new ArrayList<>(goals);
        for (Link link : Link.in(text)) {
            try {
                Submission inLink = new Submission(lesson, goals, link);
                for (int number : List.copyOf(open)) {
                    for (Answer answer : inLink.readings(number)) {
                        add(number, answer.inLink(link.line()));
                        open.removeIf(each -> each == number && answer.hasCommands());
                    }
                }
            } catch (InputException wrong) {
                problem = problem == null ? wrong : problem;
            }
        }
        return problem;
    }

    private Submission(Lesson lesson, List<Integer> goals, Link link) {
        this.lesson = lesson;
        this.goals = goals;
        String script = link.script();
        checkLength(script);
        read(script);
    }
}
