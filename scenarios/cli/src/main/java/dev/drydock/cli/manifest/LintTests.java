package dev.drydock.cli.manifest;

import dev.drydock.cli.junit.TestCase;
import dev.drydock.cli.junit.TestSuite;
import dev.drydock.manifest.Finding;
import dev.drydock.manifest.KubeFacts.Listed;
import dev.drydock.manifest.lint.Level;
import dev.drydock.manifest.lint.LintProblem;
import dev.drydock.manifest.lint.LintText;
import dev.drydock.manifest.lint.LintedFiles;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Findings of lint as tests, and a test that passed for each file without any. Advice and what was ignored count as
 * skipped.
 */
final class LintTests {
    private static final String GROUP = "drydock.lint";

    private LintTests() {}

    static TestSuite of(List<Path> files, LintedFiles linted) {
        List<LintProblem> problems = linted.problems();
        List<TestCase> tests = new ArrayList<>();
        linted.warnings().forEach(warning -> tests.add(TestCase.skipped(warning, "not checked")));
        problems.forEach(problem -> tests.add(test(problem).in(problem.file())));
        String why = linted.server().isEmpty() ? "not checked without --live" : "not checked: its kind is not defined";
        linted.unchecked()
                .forEach(each -> tests.add(
                        TestCase.skipped(each.file() + " " + each.title(), why).in(each.file())));
        if (linted.server().isEmpty() && !linted.objects().isEmpty()) {
            tests.add(TestCase.skipped("validation by a real API server", why));
        }
        for (Path file : files) {
            String name = file.toString();
            if (problems.stream().anyMatch(problem -> problem.file().equals(name))) {
                continue;
            }
            List<Listed> objects = linted.objects().stream()
                    .filter(each -> each.file().equals(name))
                    .toList();
            if (!linted.hasChecked()) {
                tests.add(TestCase.failed(name, LintText.NOTHING_CHECKED, LintText.NOTHING_CHECKED));
            } else if (objects.isEmpty() || objects.stream().anyMatch(Listed::isChecked)) {
                tests.add(TestCase.passed(name));
            }
        }
        return new TestSuite("drydock lint", GROUP, tests);
    }

    /** Errors for which the files were refused. */
    static TestSuite refused(List<Finding> errors) {
        return new TestSuite(
                "drydock lint",
                GROUP,
                errors.stream()
                        .map(error -> TestCase.error(
                                        error.file() + (error.path().isEmpty() ? "" : " " + error.path()),
                                        error.text(),
                                        error.headline())
                                .in(error.file()))
                        .toList());
    }

    private static TestCase test(LintProblem problem) {
        String name = String.join(" ", problem.file(), problem.workload(), problem.rule())
                .replace("  ", " ");
        String place = problem.line() > 0 ? ":" + problem.line() + ":" + problem.column() : "";
        String text = problem.file() + place + "\n" + problem.sentence()
                + (problem.instead().isEmpty() ? "" : "\nInstead: " + problem.instead());
        return problem.level() == Level.ADVICE
                ? new TestCase(name, TestCase.Outcome.SKIPPED, "advice: " + problem.sentence(), text)
                : TestCase.failed(name, problem.sentence(), text);
    }
}
