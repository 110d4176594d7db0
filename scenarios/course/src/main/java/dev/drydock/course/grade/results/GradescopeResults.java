package dev.drydock.course.grade.results;

import dev.drydock.course.grade.Grade;
import dev.drydock.course.grade.Grade.Mark;
import dev.drydock.protocol.text.CountText;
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

    /** Extra credit has a maximum of 0, so it does not raise the possible points. Any other optional check has no score. */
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
        Feedback feedback = new Feedback(grade.visible(), Feedback.PLAIN, true);
        int hidden = grade.marks().size() - feedback.grade().marks().size();
        Grade.Score extra = feedback.grade().extra();
        String output = (grade.build().isPassed() ? feedback.ofFiles() : feedback.ofBuild()) + "\n"
                + new GradeText(feedback).headline()
                + (extra.possible().signum() == 0 ? "" : "\nYour score includes " + extra.text() + " extra points.")
                + (hidden == 0 ? "" : "\nThis summary leaves out " + CountText.of(hidden, "hidden check") + ".");
        return new GradescopeResults(
                grade.total().earned().add(grade.extra().earned()).doubleValue(),
                output,
                TEXT,
                VISIBLE,
                // The grader's own output has the teacher's seed.
                "hidden",
                grade.marks().stream().map(mark -> test(mark, feedback)).toList());
    }

    private static Test test(Mark mark, Feedback feedback) {
        boolean extra = mark.check().extra();
        boolean counts = extra || !mark.check().optional();
        return new Test(
                mark.check().number(),
                mark.check().name() + (extra ? " (extra points)" : counts ? "" : " (optional)"),
                Optional.of(mark.earned().doubleValue()).filter(any -> counts),
                Optional.of(extra ? 0.0 : mark.possible().doubleValue()).filter(any -> counts),
                mark.outcome().isPassed() ? "passed" : "failed",
                feedback.of(mark),
                TEXT,
                mark.check().visibility().word());
    }
}
