package dev.drydock.course.grade.results;

import dev.drydock.course.grade.Author;
import dev.drydock.course.grade.Check;
import dev.drydock.course.grade.Grade;
import dev.drydock.course.grade.Grade.Score;
import dev.drydock.course.grade.Outcome;
import dev.drydock.course.grade.Points;
import dev.drydock.protocol.text.CountText;
import dev.drydock.report.block.Listing;
import dev.drydock.report.block.Screen;
import dev.drydock.report.block.Screen.Need;
import dev.drydock.report.text.TextStyle;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The points of submissions, a row for each.
 *
 * @param checks those that were chosen
 */
public record GradeTable(Points points, List<Check> checks, List<Grade> grades) {
    private static final int LONGEST_NAME = 36;
    private static final String FILE = "  file";

    /** Returns "graded", "not built", or "unfinished" if its grading was stopped or the teacher must look at it. */
    static String status(Grade grade) {
        return isUnfinished(grade) ? "unfinished" : grade.build().isPassed() ? "graded" : "not built";
    }

    static boolean isUnfinished(Grade grade) {
        return grade.build().status() == Outcome.Status.NOT_RUN
                || misfit(grade).isPresent()
                || grade.marks().stream().anyMatch(mark -> mark.outcome().obstacle() == Outcome.Obstacle.WAITING);
    }

    private List<Points.Part> parts() {
        return points.parts().stream()
                .filter(part -> part.checks().stream().anyMatch(checks::contains))
                .toList();
    }

    /** Returns the rows of the CSV file, with a column for each part and each check. */
    public List<List<String>> rows() {
        List<String> header = new ArrayList<>(List.of("submission", "status", "points", "possible", "optional"));
        parts().forEach(part -> header.add(part.number() + " " + part.title()));
        checks.forEach(check -> header.add(check.label()));
        header.addAll(List.of("remark", "id", "student", "late", "graded", "ignored"));
        List<List<String>> rows = new ArrayList<>(List.of(header));
        for (Grade grade : grades) {
            List<String> row = new ArrayList<>(List.of(
                    grade.name(),
                    status(grade),
                    Score.text(grade.total().earned()),
                    Score.text(grade.total().possible()),
                    Score.text(Score.of(grade.marks(true)).earned())));
            parts().forEach(part -> row.add(earned(grade, part)));
            grade.marks().forEach(mark -> row.add(Score.text(mark.earned())));
            Grade.Origin origin = grade.origin();
            row.addAll(List.of(
                    remark(grade),
                    origin.author().id(),
                    origin.author().name(),
                    origin.author().late() ? "late" : "",
                    String.join("; ", origin.graded()),
                    String.join("; ", origin.ignored())));
            rows.add(row);
        }
        return rows;
    }

    private static String earned(Grade grade, Points.Part part) {
        return Score.text(Score.of(grade.of(part)).earned());
    }

    private static Optional<Grade.Mark> misfit(Grade grade) {
        return grade.marks().stream()
                .filter(mark -> mark.outcome().obstacle() == Outcome.Obstacle.MISFIT)
                .findFirst();
    }

    /** Says why a submission was not built, was not graded in full, or has no points. Of a compiler's errors, it has the first. */
    private static String remark(Grade grade) {
        if (!grade.build().isPassed()) {
            return grade.build().reason().lines().limit(2).map(String::strip).collect(Collectors.joining(" "));
        }
        return misfit(grade)
                .or(() -> grade.marks().stream()
                        .findFirst()
                        .filter(any -> grade.marks().stream()
                                .noneMatch(mark -> mark.outcome().isPassed())))
                .map(mark -> mark.check().number() + ": "
                        + mark.outcome().reason().lines().findFirst().orElse(""))
                .orElse("");
    }

    /**
     * Returns the table, and why submissions were not built.
     *
     * @param notes sentences about what was not graded
     * @param reports says where the details are, with NAME for the folder of a submission
     */
    public String text(TextStyle style, List<String> notes, String reports) {
        int longest =
                grades.stream().mapToInt(grade -> label(grade).length()).max().orElse(0);
        String name = "%-" + Math.clamp(longest, "submission".length(), LONGEST_NAME) + "s %7s";
        // A status takes the place of the parts' points.
        int widest =
                grades.stream().mapToInt(grade -> status(grade).length()).max().orElse(0);
        String cell = " %" + Math.max(7, (widest + 1) / parts().size()) + "s";
        StringBuilder header = new StringBuilder(String.format(name, "submission", "points"));
        parts().forEach(part -> header.append(String.format(cell, "part " + part.number())));
        List<String> rows = new ArrayList<>();
        List<String> remarks = new ArrayList<>(notes);
        for (Grade grade : grades) {
            StringBuilder row = new StringBuilder(String.format(
                    name, style.shown(label(grade)), Score.text(grade.total().earned())));
            if (status(grade).equals("graded")) {
                parts().forEach(part -> row.append(String.format(cell, earned(grade, part))));
            } else {
                row.append("  ").append(status(grade));
            }
            String files = style.shown(String.join(", ", grade.origin().graded()));
            String line = row + " ".repeat(Math.max(0, header.length() - row.length())) + "  " + files;
            rows.add((line.length() <= style.width() ? line : row + "\n  " + files).stripTrailing() + "\n");
            if (!grade.build().isPassed() || misfit(grade).isPresent()) {
                remarks.add(label(grade) + ": " + remark(grade));
            }
            if (!grade.origin().ignored().isEmpty()) {
                remarks.add(label(grade) + ": ignored "
                        + String.join(", ", grade.origin().ignored()) + ".");
            }
        }
        Screen screen = new Screen(style);
        Listing.of(
                screen,
                Need.ESSENTIAL,
                style.bold(header + (header.length() + FILE.length() <= style.width() ? FILE : "")) + "\n",
                rows);
        Listing.of(
                screen,
                Need.MAIN,
                "",
                remarks.stream()
                        .map(remark -> TextStyle.wrap(style.shown(remark), style.width() - 2, "  ") + "\n")
                        .toList());
        screen.add(Need.ESSENTIAL, style.bold(Listing.lines(headline(), style).stripTrailing()))
                .last();
        screen.add(Need.ESSENTIAL, Listing.lines(reports + style.shown(folderHint()), style))
                .joined()
                .last();
        return screen.render();
    }

    /** Says how to find the folder of a row, unless each has the row's label as its name. */
    private String folderHint() {
        return grades.stream()
                .filter(grade -> !label(grade).equals(grade.name()))
                .findFirst()
                .map(grade -> ", where NAME contains the row's id: " + grade.name() + " for " + label(grade) + ".")
                .orElse("");
    }

    /** Returns the student's name, with what a learning platform adds. */
    private static String label(Grade grade) {
        Author author = grade.origin().author();
        return author.name()
                + (author.id().equals(author.name()) ? "" : " (" + author.id() + (author.late() ? ", late)" : ")"));
    }

    private String headline() {
        long full = grades.stream().filter(Grade::isFull).count();
        String possible =
                grades.isEmpty() ? "" : Score.text(grades.getFirst().total().possible()) + " ";
        return points.title() + ": " + full + " of " + CountText.of(grades.size(), "submission") + " "
                + CountText.form(grades.size() == 1 ? 1 : full, "has", "have") + " all " + possible + "points.";
    }
}
