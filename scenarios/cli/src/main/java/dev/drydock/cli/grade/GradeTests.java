package dev.drydock.cli.grade;

import dev.drydock.cli.junit.TestCase;
import dev.drydock.cli.junit.TestSuite;
import dev.drydock.course.grade.Grade;
import dev.drydock.course.grade.Grade.Mark;
import dev.drydock.course.grade.results.Feedback;
import java.util.ArrayList;
import java.util.List;

/** Grades as tests: the build and each check. A test fails exactly if it makes the exit status 1. */
final class GradeTests {
    private GradeTests() {}

    /** @param named whether each test begins with the name of its submission */
    static TestSuite of(String title, List<Grade> grades, boolean named) {
        List<TestCase> tests = new ArrayList<>();
        for (Grade grade : grades) {
            String place = named ? grade.name() + ": " : "";
            Feedback feedback = new Feedback(grade, Feedback.PLAIN, true);
            String build = place + "the submission builds";
            tests.add(
                    grade.build().isPassed()
                            ? TestCase.passed(build)
                            : TestCase.failed(build, firstLine(grade.build().reason()), feedback.ofBuild()));
            grade.marks().forEach(mark -> tests.add(test(place + mark.check().label(), mark, feedback)));
        }
        return new TestSuite(title, "drydock.grade", tests);
    }

    private static TestCase test(String name, Mark mark, Feedback feedback) {
        String message = firstLine(mark.outcome().reason());
        if (mark.outcome().isPassed()) {
            return TestCase.passed(name);
        }
        return mark.check().optional()
                ? TestCase.skipped(name, "optional: " + message)
                : TestCase.failed(name, message, feedback.of(mark));
    }

    private static String firstLine(String text) {
        return text.lines().findFirst().orElse("");
    }
}
