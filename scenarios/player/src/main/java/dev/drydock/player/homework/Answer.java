package dev.drydock.player.homework;

import dev.drydock.player.homework.Grade.Remark;
import dev.drydock.player.story.Chapter;
import dev.drydock.player.story.Goal;
import dev.drydock.player.story.Passage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A student's commands for one goal.
 *
 * @param differences between the student's copy of the chapter and the teacher's
 * @param remarks on what was not read as it was written
 * @param isGuess true if the commands may be meant for another goal
 */
record Answer(List<Passage> commands, List<String> differences, List<Remark> remarks, boolean isGuess) {

    private Answer(List<Passage> commands, List<String> differences) {
        this(single(commands), differences, List.of(), false);
    }

    /** Returns a command at a line of the student's file. */
    static Passage command(int line, String command) {
        return new Passage(line, List.of(), List.of(), Optional.empty(), command, List.of());
    }

    /** Splits the lines that have several commands. */
    static List<Passage> single(List<Passage> lines) {
        return lines.stream()
                .flatMap(line -> Stream.of(line.command().split(Spelling.SEPARATOR, -1))
                        .map(command -> command(line.line(), command)))
                .toList();
    }

    boolean hasCommands() {
        return !commands.isEmpty();
    }

    boolean hasSameCommands(Answer other) {
        return isGuess == other.isGuess && commands.equals(other.commands);
    }

    Answer with(List<Remark> more) {
        return new Answer(
                commands,
                differences,
                Stream.concat(remarks.stream(), more.stream()).toList(),
                isGuess);
    }

    /** Returns the answer as one that a link holds, whose line all its commands then have. */
    Answer inLink(int line) {
        return new Answer(
                commands.stream().map(each -> command(line, each.command())).toList(),
                differences,
                List.of(new Remark("read from the link in line " + line)),
                isGuess);
    }

    /** Takes the commands from a copy of a chapter. If the copy lacks the goal, they are those after the set-up. */
    static Answer of(Chapter original, Chapter copy) {
        List<Passage> wanted = setUp(original);
        List<Passage> given = setUp(copy);
        int same = sameStart(wanted, given);
        List<String> differences = new ArrayList<>();
        if (!copy.title().equals(original.title())) {
            differences.add("the chapter has another title");
        }
        if (copy.goal().isPresent() && copy.answer().isEmpty() && same == wanted.size() && same < given.size()) {
            return new Answer(given.subList(same, given.size()), differences)
                    .with(List.of(new Remark("the commands stand before the goal instead of after it")));
        }
        if (same < wanted.size() || (same < given.size() && copy.goal().isPresent())) {
            differences.add(setUpDifference(wanted, given, same));
        }
        if (copy.goal().isEmpty()) {
            differences.add("the goal is missing");
            return new Answer(same == wanted.size() ? given.subList(same, given.size()) : List.of(), differences);
        }
        Goal goal = original.goal().orElseThrow();
        Goal other = copy.goal().orElseThrow();
        compare("goal", goal, other, each -> String.join(", then ", conditions(each)), differences);
        compare("forbid", goal, other, each -> String.join(", ", each.forbidden()), differences);
        compare("allow", goal, other, each -> String.join(", ", each.allowed()), differences);
        return new Answer(copy.answer(), differences);
    }

    /** True if two chapters have the same commands before their goals. */
    static boolean haveSameSetUp(Chapter one, Chapter other) {
        List<Passage> first = setUp(one);
        List<Passage> second = setUp(other);
        return first.size() == second.size() && sameStart(first, second) == first.size();
    }

    /** Expectations change nothing, so a teacher may add some after the lesson is handed out. */
    private static List<Passage> setUp(Chapter chapter) {
        return chapter.setUp().stream()
                .filter(passage -> !passage.verb().equals("expect"))
                .toList();
    }

    private static int sameStart(List<Passage> wanted, List<Passage> given) {
        int same = 0;
        while (same < Math.min(wanted.size(), given.size())
                && words(wanted.get(same)).equals(words(given.get(same)))
                && wanted.get(same).body().equals(given.get(same).body())) {
            same++;
        }
        return same;
    }

    private static String words(Passage passage) {
        return passage.command().equals("mend") ? "heal" : passage.command().replaceAll(" +", " ");
    }

    private static String setUpDifference(List<Passage> wanted, List<Passage> given, int place) {
        if (place == given.size()) {
            return "the set-up lacks '" + words(wanted.get(place)) + "'";
        }
        String line = "line " + given.get(place).line() + " of the set-up ";
        String found = words(given.get(place));
        if (place == wanted.size()) {
            return line + "adds '" + Homework.brief(found) + "'";
        }
        return found.equals(words(wanted.get(place)))
                ? line + "opens another scenario"
                : line + "is '" + Homework.brief(found) + "' instead of '" + words(wanted.get(place)) + "'";
    }

    private static List<String> conditions(Goal goal) {
        return goal.stages().stream().map(Goal.Stage::condition).toList();
    }

    private static void compare(
            String key, Goal wanted, Goal given, Function<Goal, String> value, List<String> differences) {
        String original = value.apply(wanted);
        String copy = value.apply(given);
        if (copy.equals(original)) {
            return;
        }
        String found = "'" + key + ": " + Homework.brief(copy) + "'";
        String expected = "'" + key + ": " + original + "'";
        differences.add(
                copy.isEmpty()
                        ? expected + " is missing"
                        : original.isEmpty() ? found + " is added" : found + " replaces " + expected);
    }
}
