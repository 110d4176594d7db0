package dev.drydock.course.grade.results;

import dev.drydock.course.grade.Check;
import dev.drydock.course.grade.Grade;
import dev.drydock.course.grade.Grade.Mark;
import dev.drydock.course.grade.Grade.Score;
import dev.drydock.course.grade.Outcome;
import dev.drydock.course.grade.Points;
import dev.drydock.protocol.text.CountText;
import dev.drydock.record.Verdict;
import dev.drydock.report.block.Screen;
import dev.drydock.report.block.Screen.Need;
import dev.drydock.report.text.TextStyle;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** The points of one submission as a table, and its failures. */
public record GradeText(Feedback feedback) {
    /** How many failures are shown in full when the output goes to a file or a pipe. */
    private static final int TOLD = 3;

    private static final int MOST_LISTED = 8;
    private static final int SHORTEST_NAME = 28;
    private static final int LONGEST_NAME = 48;

    private Grade grade() {
        return feedback.grade();
    }

    private TextStyle style() {
        return feedback.style();
    }

    /** Returns the table and every failure. */
    public String full() {
        return screen(GradeText::isLost).render();
    }

    /** Returns the report for the student, which has only the sum of the hidden checks. */
    public static String report(Grade grade, boolean isSent) {
        Feedback feedback = new Feedback(grade.visible(), Feedback.PLAIN, isSent);
        int hidden = grade.marks().size() - feedback.grade().marks().size();
        return new GradeText(feedback).full()
                + (hidden == 0
                        ? ""
                        : feedback.words("With " + CountText.of(hidden, "hidden check") + ": " + total(grade, "")));
    }

    /** Returns the table and every failure, with the evidence and the prints of one check even if it has passed. */
    public String withDetails(Check check) {
        return screen(mark -> isLost(mark) || mark.check().equals(check)).render();
    }

    /**
     * Returns the table and the first failures.
     *
     * @param command grades the same submission again
     */
    public String brief(String command) {
        List<Mark> distinct = new ArrayList<>();
        for (Mark mark : lost()) {
            if (mark.check().optional() == grade().isFull()
                    && alike(mark, distinct).isEmpty()) {
                distinct.add(mark);
            }
        }
        // An optional part that was not attempted is no reason for a long answer.
        int shown = grade().isFull() ? 0 : Math.min(distinct.size(), style().isShort() ? 1 : TOLD);
        Screen screen = screen(distinct.subList(0, shown)::contains);
        if (shown > 0) {
            screen.hint("For details of this failure, add --only "
                    + distinct.getFirst().check().number() + "; for everything, --full.");
        }
        if (shown < distinct.size()) {
            String opening = shown == 0 ? "For the optional part:" : "For the next failure:";
            String only = " --only " + distinct.get(shown).check().number();
            screen.add(Need.ESSENTIAL, style().command(opening, command + only))
                    .joined()
                    .last();
        }
        return screen.render();
    }

    private Screen screen(Predicate<Mark> chosen) {
        Screen screen = new Screen(style());
        if (grade().build().isPassed()) {
            // A terminal has few rows, and its user knows the usual file.
            if (feedback.isSent() || !grade().origin().ignored().isEmpty() || !hasUsualFiles()) {
                feedback.addFiles(screen);
            }
            addTable(screen);
        } else {
            feedback.addBuild(screen);
        }
        List<Mark> told = new ArrayList<>();
        for (Mark mark : grade().marks().stream().filter(chosen).toList()) {
            if (alike(mark, told).isEmpty()) {
                feedback.add(
                        screen,
                        style().bold(feedback.words(mark.check().label()).stripTrailing()) + "\n",
                        mark);
                addAlike(screen, mark);
                told.add(mark);
            }
        }
        screen.add(Need.ESSENTIAL, style().bold(headline())).last();
        return screen;
    }

    private boolean hasUsualFiles() {
        Points points = grade().points();
        List<String> graded = grade().origin().graded();
        return grade().build().reason().lines().count() <= 1
                && (graded.equals(points.sources())
                        || points.programs().stream().anyMatch(program -> graded.contains(program.file())));
    }

    /** Names the other checks that have the same cause, in one sentence. */
    private void addAlike(Screen screen, Mark first) {
        List<Mark> others = grade().marks().stream()
                .filter(mark ->
                        !mark.equals(first) && alike(mark, List.of(first)).isPresent())
                .toList();
        if (!others.isEmpty()) {
            String opening = first.outcome().status() == Outcome.Status.FAILED
                    ? "Failed in the same way: "
                    : "Not checked for the same reason: ";
            screen.add(Need.MAIN, feedback.words(opening + numbers(others) + "."));
        }
    }

    private static String numbers(List<Mark> marks) {
        return String.join(
                ", ", marks.stream().map(mark -> mark.check().number()).toList());
    }

    /** Returns the failed checks, the most telling first: one that was not checked often only follows from a failure. */
    private List<Mark> lost() {
        return grade().marks().stream()
                .filter(GradeText::isLost)
                .sorted(Comparator.<Mark, Boolean>comparing(mark -> mark.check().optional())
                        .thenComparing(mark -> mark.outcome().status()))
                .toList();
    }

    private static boolean isLost(Mark mark) {
        return !mark.outcome().isPassed() && mark.outcome().status() != Outcome.Status.NOT_RUN;
    }

    /** One exception, or one loop, often costs many checks. */
    private static Optional<Mark> alike(Mark mark, List<Mark> earlier) {
        return earlier.stream()
                .filter(other -> isLost(mark) && isLost(other) && cause(other).equals(cause(mark)))
                .findFirst();
    }

    /** An exception is known by its class and its line, whatever its message. */
    private static String cause(Mark mark) {
        return mark.outcome()
                .reason()
                .replaceFirst("(?s).*?(\\w+(?:Exception|Error))\\b.*?( \\S+\\.java:\\d+\\)).*", "$1$2");
    }

    /** Returns the total in a sentence. */
    String headline() {
        int counted = (int) grade().marks().stream().filter(Mark::counts).count();
        boolean isPart = counted < grade().points().checks().size();
        String state = GradeTable.isUnfinished(grade()) ? ", not graded to the end: " : ": ";
        return feedback.words(grade().points().title()
                        + state
                        + total(grade(), isPart ? " in " + CountText.of(counted, "check") : ""))
                .stripTrailing();
    }

    private static String total(Grade grade, String scope) {
        List<Mark> optional = grade.marks(true).stream().filter(Mark::counts).toList();
        return grade.total().text() + " points" + scope
                + (optional.isEmpty() ? "" : ", and " + Score.of(optional).text() + " optional points") + ".";
    }

    /** A short screen has the line of each part, and as many of the checks that were lost as fit. */
    private void addTable(Screen screen) {
        List<Mark> lost = lost();
        screen.add(Need.ESSENTIAL, table(grade().marks()))
                .shortly(1, Math.min(lost.size(), MOST_LISTED), count -> table(lost.subList(0, count)));
        List<Mark> needed =
                grade().marks().stream().filter(mark -> !mark.counts()).toList();
        if (!needed.isEmpty()) {
            screen.add(
                    Need.MAIN,
                    feedback.words("Not counted, and run only because your selection needs "
                            + (needed.size() == 1 ? "it: " : "them: ") + numbers(needed) + "."));
        }
    }

    private String table(List<Mark> listed) {
        int longest = grade().marks().stream()
                .mapToInt(mark -> mark.check().name().length())
                .max()
                .orElse(0);
        int width = Math.clamp(longest, SHORTEST_NAME, LONGEST_NAME);
        StringBuilder text = new StringBuilder();
        for (Points.Part part : grade().points().parts()) {
            List<Mark> marks = grade().of(part);
            List<Mark> rows = marks.stream().filter(listed::contains).toList();
            if (!marks.isEmpty()) {
                String title = part.number() + " " + part.title() + (part.optional() ? " (optional)" : "");
                long hidden = marks.stream()
                        .filter(GradeText::isLost)
                        .filter(mark -> !rows.contains(mark))
                        .count();
                text.append(style().bold(padded(title, width + 9) + score(marks)))
                        .append(
                                hidden > 0
                                        ? "  "
                                                + style().faint(hidden
                                                        + (rows.isEmpty() ? " not passed" : " more not passed"))
                                        : "")
                        .append(hidden == 0 && rows.isEmpty() ? firstNote(marks) : "")
                        .append('\n');
            }
            for (Mark mark : rows) {
                text.append("  " + sign(mark.outcome()) + " "
                        + padded(mark.check().number(), 5) + padded(mark.check().name(), width) + score(List.of(mark))
                        + note(mark) + "\n");
            }
        }
        return text.toString();
    }

    private String firstNote(List<Mark> marks) {
        return marks.stream()
                .map(this::note)
                .filter(note -> !note.isEmpty())
                .findFirst()
                .orElse("");
    }

    private String padded(String text, int width) {
        String shown = style().shown(text);
        return shown + " ".repeat(Math.max(0, width - shown.length()));
    }

    private static String score(List<Mark> marks) {
        if (marks.stream().noneMatch(Mark::counts)) {
            return "   -";
        }
        Score score = Score.of(marks);
        return String.format(" %3s/%s", Score.text(score.earned()), Score.text(score.possible()));
    }

    private String sign(Outcome outcome) {
        Verdict.Status status = switch (outcome.status()) {
            case PASSED -> Verdict.Status.HELD;
            case FAILED -> Verdict.Status.BROKEN;
            case NOT_CHECKED, NOT_RUN -> Verdict.Status.UNDECIDED;
        };
        return outcome.status() == Outcome.Status.NOT_RUN ? "-" : style().of(status, style().sign(status));
    }

    private String note(Mark mark) {
        return switch (mark.outcome().status()) {
            case PASSED, FAILED -> "";
            case NOT_CHECKED -> "  " + style().faint("not checked");
            case NOT_RUN ->
                "  "
                        + style().faint(mark.unmetNeed()
                                .map(need -> "needs " + need.number())
                                .orElse("not run"));
        };
    }
}
