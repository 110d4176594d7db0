package dev.drydock.course.grade.results;

import dev.drydock.course.grade.Grade;
import dev.drydock.course.grade.Grade.Mark;
import dev.drydock.record.Json;
import java.util.List;
import java.util.Optional;

/** Gradescope's {@code results.json}. Students see nothing else of the run, so each script is in its test's output. */
public record GradescopeResults(
        double score,
        String output,
        @Json(name = "output_format") String outputFormat,
        String visibility,
        @Json(name = "stdout_visibility") String stdoutVisibility,
        List<Test> tests) {
    private static final String TEXT = "text";
    private static final String VISIBLE = "visible";

    /** An optional check has no score, or Gradescope would count it. */
    record Test(
            String number,
            String name,
            Optional<Double> score,
            @Json(name = "max_score") Optional<Double> maxScore,
            String status,
            String output,
            @Json(name = "output_format") String outputFormat,
            String visibility) {}

    public static GradescopeResults of(Grade grade) {
        Feedback feedback = new Feedback(grade, Feedback.PLAIN, true);
        return new GradescopeResults(
                grade.total().earned().doubleValue(),
                (grade.build().isPassed()
                                ? feedback.words("Graded: " + grade.build().reason())
                                : feedback.ofBuild()) + "\n" + new GradeText(feedback).headline(),
                TEXT,
                VISIBLE,
                // The grader's own output has the teacher's seed.
                "hidden",
                grade.marks().stream().map(mark -> test(mark, feedback)).toList());
    }

    private static Test test(Mark mark, Feedback feedback) {
        boolean counts = !mark.check().optional();
        return new Test(
                mark.check().number(),
                mark.check().name() + (counts ? "" : " (optional)"),
                Optional.of(mark.earned().doubleValue()).filter(any -> counts),
                Optional.of(mark.possible().doubleValue()).filter(any -> counts),
                mark.outcome().isPassed() ? "passed" : "failed",
                feedback.of(mark),
                TEXT,
                VISIBLE);
    }
}
