package dev.drydock.course.grade.results;

import dev.drydock.course.grade.Check;
import dev.drydock.course.grade.Grade;
import dev.drydock.course.grade.Grade.Score;
import dev.drydock.course.grade.Outcome;
import dev.drydock.record.Json;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** JSON output of {@code drydock grade}. */
@Json(name = "grades", value = "The points of one submission, or of each in a folder.")
public record GradeJson(
        @Json("The title of the rubric.") String title,

        @Json("Whether every submission was graded, and has all points outside the optional parts.")
        boolean passed,

        List<Graded> submissions) {

    record Graded(
            String name,

            @Json(oneOf = {"graded", "not built", "unfinished"})
            String status,

            @Json("The files that were graded, or why the submission was not built.")
            String build,

            @Json("Without the optional parts.") double points,
            double possible,
            double optionalPoints,
            List<Checked> checks,

            @Json("The student's id on the learning platform, or else their name.")
            String id,

            @Json("The student's name.") String student,

            @Json("Whether Canvas marks the submission as late.")
            boolean late,

            @Json("The files that were graded, without their helpers.")
            List<String> graded,

            @Json("Other copies, and archives that were not opened, each with the reason.")
            List<String> ignored) {}

    record Checked(
            String number,
            String name,
            String rule,

            @Json("Whether its points are apart from the total.")
            boolean optional,

            Outcome.Status status,
            double points,
            double possible,
            @Json("The evidence, or what went wrong.") String reason,

            @Json(value = "The text of a script or scenario that shows the failure.", omitEmpty = true)
            String script,

            @Json("Where that is saved.") Optional<String> file,
            @Json("Shows the failure.") Optional<String> command,

            @Json(value = "The last lines that the submission printed.", omitEmpty = true)
            String printed,

            @Json("Whether the student's report leaves it out.")
            boolean hidden) {}

    public static GradeJson of(String title, boolean passed, List<Grade> grades) {
        return new GradeJson(title, passed, grades.stream().map(GradeJson::of).toList());
    }

    private static Graded of(Grade grade) {
        Feedback feedback = new Feedback(grade, Feedback.PLAIN, false);
        Grade.Origin origin = grade.origin();
        return new Graded(
                grade.name(),
                GradeTable.status(grade),
                grade.build().reason(),
                grade.total().earned().doubleValue(),
                grade.total().possible().doubleValue(),
                Score.of(grade.marks(true)).earned().doubleValue(),
                grade.marks().stream()
                        .map(mark -> new Checked(
                                mark.check().number(),
                                mark.check().name(),
                                mark.check().rule(),
                                mark.check().optional(),
                                mark.outcome().status(),
                                mark.earned().doubleValue(),
                                mark.possible().doubleValue(),
                                mark.outcome().reason(),
                                mark.outcome().script(),
                                mark.script().map(Path::toString),
                                feedback.command(mark),
                                mark.outcome().printed(),
                                mark.check().visibility() != Check.Visibility.VISIBLE))
                        .toList(),
                origin.author().id(),
                origin.author().name(),
                origin.author().late(),
                origin.graded(),
                origin.ignored());
    }
}
