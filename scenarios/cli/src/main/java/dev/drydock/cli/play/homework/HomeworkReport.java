package dev.drydock.cli.play.homework;

import static dev.drydock.cli.play.homework.Report.beside;

import dev.drydock.cli.junit.TestCase;
import dev.drydock.cli.junit.TestSuite;
import dev.drydock.cli.play.homework.Submissions.LeftOut;
import dev.drydock.cli.play.homework.Submissions.Script;
import dev.drydock.player.homework.Grade;
import dev.drydock.player.homework.Grade.Outcome;
import dev.drydock.player.homework.Routine;
import dev.drydock.protocol.text.CountText;
import dev.drydock.record.CommandLineText;
import dev.drydock.report.block.Listing;
import dev.drydock.report.block.Screen;
import dev.drydock.report.block.Screen.Need;
import dev.drydock.report.text.TextStyle;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * The grades of all scripts.
 *
 * @param goals the numbers of the chapters that have one
 * @param scripts at least one
 */
record HomeworkReport(GivenLesson given, List<Integer> goals, List<Graded> scripts, List<LeftOut> leftOut)
        implements Report {
    /** Longer names get a line of their own. */
    private static final int LONGEST_NAME = 24;

    /** A script with one grade for each goal. */
    record Graded(Script script, List<Grade> grades) {
        int reached() {
            return (int) grades.stream().filter(Grade::isReached).count();
        }
    }

    @Override
    public boolean isGood() {
        return complete() == scripts.size();
    }

    private long complete() {
        return scripts.stream().filter(each -> each.reached() == goals.size()).count();
    }

    private int reached(int chapter) {
        return (int) scripts.stream()
                .filter(each -> each.grades().get(goals.indexOf(chapter)).isReached())
                .count();
    }

    private String task(int chapter) {
        return given.lesson().chapter(chapter).goal().orElseThrow().task();
    }

    /** Returns the command that shows what was played for a grade; empty if the student has no commands there. */
    private Optional<String> open(Script script, Grade grade) {
        if (grade.outcome() == Outcome.UNREADABLE || grade.outcome() == Outcome.NOT_ATTEMPTED) {
            return Optional.empty();
        }
        return Optional.of("drydock play " + CommandLineText.quoted(given.name())
                + (given.lesson().chapters().size() > 1 ? " --chapter " + grade.chapter() : "")
                + " --answer " + CommandLineText.quoted(script.file().toString()) + given.plugins());
    }

    @Override
    public String text(TextStyle style) {
        Screen screen = new Screen(style);
        screen.add(Need.ESSENTIAL, style.bold(headline())).last();
        int digits = Math.max("reached".length(), (scripts.size() + " of " + scripts.size()).length());
        String columns = "%7s  %" + digits + "s  ";
        Listing.of(
                screen,
                Need.MAIN,
                style.faint(String.format(columns, "chapter", "reached") + "goal") + "\n",
                goals.stream()
                        .map(chapter -> beside(
                                String.format(columns, chapter, reached(chapter) + " of " + scripts.size()),
                                task(chapter),
                                style))
                        .toList());
        List<Routine> common = Stream.of(Routine.values())
                .filter(routine -> having(routine) > 1)
                .toList();
        table(screen, common);
        Listing.of(
                screen,
                Need.MAIN,
                "Accepted in several scripts (--csv has the remarks on each):\n",
                common.stream()
                        .map(routine -> beside("  ", having(routine) + " scripts have " + routine.words(), style))
                        .toList());
        Report.leftOut(screen, leftOut);
        scripts.stream()
                .flatMap(each -> each.grades().stream()
                        .filter(grade -> !grade.isReached())
                        .flatMap(grade -> open(each.script(), grade).stream()))
                .findFirst()
                .ifPresent(command ->
                        Report.command(screen, "To step through an answer, such as the first that failed:", command));
        return screen.render();
    }

    private long having(Routine routine) {
        return scripts.stream()
                .filter(each -> each.grades().stream()
                        .flatMap(grade -> grade.remarks().stream())
                        .anyMatch(remark -> remark.is(routine)))
                .count();
    }

    private String headline() {
        return complete() + " of " + CountText.of(scripts.size(), "script") + " reached "
                + (goals.size() == 1 ? "the goal" : goals.size() == 2 ? "both goals" : "all " + goals.size() + " goals")
                + (leftOut.isEmpty() ? "" : "; " + CountText.of(leftOut.size(), "file") + " left out") + ".";
    }

    /** Adds the grades without the common remarks; a short screen begins with the scripts that reached the fewest goals. */
    private void table(Screen screen, List<Routine> common) {
        TextStyle style = screen.style();
        int width = Math.max(
                "script".length(),
                scripts.stream()
                        .mapToInt(each -> each.script().name().length())
                        .filter(length -> length <= LONGEST_NAME)
                        .max()
                        .orElse(0));
        String columns = "%-" + width + "s  %7s  ";
        Listing.of(
                screen,
                Need.MAIN,
                style.faint(String.format(columns, "script", "chapter") + "result") + "\n",
                scripts.stream()
                        .map(each -> grades(each, common, columns, width, style))
                        .toList(),
                scripts.stream()
                        .sorted(Comparator.comparingInt(Graded::reached))
                        .map(each -> grades(each, common, columns, width, style))
                        .toList());
    }

    private static String grades(Graded each, List<Routine> common, String columns, int width, TextStyle style) {
        StringBuilder text = new StringBuilder();
        String name = style.shown(each.script().name());
        if (name.length() > width) {
            text.append(name).append('\n');
            name = "";
        }
        for (Grade grade : each.grades()) {
            boolean whole = grade.outcome() == Outcome.UNREADABLE;
            text.append(beside(String.format(columns, name, whole ? "all" : grade.chapter()), grade.sentence(), style));
            if (whole) {
                break;
            }
            name = "";
            for (String detail : details(grade, common)) {
                text.append(beside(String.format(columns, "", ""), detail, style));
            }
        }
        return text.toString();
    }

    private static List<String> remarks(Grade grade) {
        return grade.remarks().stream().map(Grade.Remark::text).toList();
    }

    private static List<String> details(Grade grade, List<Routine> omitted) {
        return Stream.concat(
                        grade.differences().stream().map(difference -> "edit ignored: " + difference),
                        grade.remarks().stream()
                                .filter(remark -> omitted.stream().noneMatch(remark::is))
                                .map(remark -> "remark: " + remark.text()))
                .toList();
    }

    @Override
    public HomeworkJson json() {
        return new HomeworkJson(
                given.name(),
                isGood(),
                goals.stream()
                        .map(chapter -> new HomeworkJson.Goal(chapter, task(chapter), reached(chapter)))
                        .toList(),
                scripts.stream().map(this::json).toList(),
                leftOut.stream()
                        .map(each -> new HomeworkJson.LeftOut(each.name(), each.reason()))
                        .toList());
    }

    private HomeworkJson.Script json(Graded each) {
        List<HomeworkJson.Result> results = each.grades().stream()
                .map(grade -> new HomeworkJson.Result(
                        grade.chapter(),
                        grade.outcome(),
                        grade.commands(),
                        grade.line() == 0 ? OptionalInt.empty() : OptionalInt.of(grade.line()),
                        Optional.of(grade.reason()).filter(reason -> !reason.isEmpty()),
                        grade.differences(),
                        open(each.script(), grade),
                        remarks(grade)))
                .toList();
        return new HomeworkJson.Script(
                each.script().name(), each.script().file().toString(), each.reached(), results);
    }

    @Override
    public TestSuite tests() {
        List<TestCase> cases = new ArrayList<>();
        scripts.forEach(each -> each.grades().forEach(grade -> cases.add(test(each.script(), grade))));
        leftOut.forEach(each -> cases.add(TestCase.skipped(each.name(), "left out: " + each.reason())));
        return new TestSuite(given.name(), "drydock.play", cases);
    }

    private TestCase test(Script script, Grade grade) {
        String name = script.name() + ", chapter " + grade.chapter();
        List<String> lines = new ArrayList<>(List.of(task(grade.chapter()), grade.sentence()));
        lines.addAll(details(grade, List.of()));
        open(script, grade).ifPresent(lines::add);
        TestCase test = switch (grade.outcome()) {
            case REACHED -> TestCase.passed(name);
            case UNREADABLE -> TestCase.error(name, grade.sentence(), String.join("\n", lines));
            case NOT_REACHED, NOT_ATTEMPTED, REFUSED ->
                TestCase.failed(name, grade.sentence(), String.join("\n", lines));
        };
        return test.in(script.file().toString());
    }

    @Override
    public List<List<String>> rows() {
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of(
                "script",
                "chapter",
                "outcome",
                "reached",
                "commands",
                "line",
                "reason",
                "differences",
                "open",
                "remarks"));
        for (Graded each : scripts) {
            for (Grade grade : each.grades()) {
                rows.add(List.of(
                        each.script().name(),
                        Integer.toString(grade.chapter()),
                        grade.outcome().words(),
                        grade.isReached() ? "1" : "0",
                        Integer.toString(grade.commands()),
                        grade.line() == 0 ? "" : Integer.toString(grade.line()),
                        grade.reason(),
                        String.join("; ", grade.differences()),
                        open(each.script(), grade).orElse(""),
                        String.join("; ", remarks(grade))));
            }
        }
        leftOut.forEach(each -> rows.add(List.of(each.name(), "", "left out", "0", "", "", each.reason(), "", "", "")));
        return rows;
    }
}
