package dev.drydock.manifest.lint;

import dev.drydock.manifest.Finding;
import java.util.Comparator;

/**
 * A problem found by lint.
 *
 * @param rule its name
 * @param line from 1; 0, like column, if it concerns the whole file
 * @param workload or other object that has the problem; empty if it concerns a file
 * @param sentence describes the consequence
 * @param instead suggested replacement; empty if the sentence says it all
 */
public record LintProblem(
        String rule, Level level, String file, int line, int column, String workload, String sentence, String instead) {
    static final Comparator<LintProblem> BY_POSITION = Comparator.comparing(LintProblem::file)
            .thenComparingInt(LintProblem::line)
            .thenComparingInt(LintProblem::column)
            .thenComparing(LintProblem::rule);

    static LintProblem of(String rule, Level level, String subject, Finding finding, String instead) {
        return new LintProblem(
                rule, level, finding.file(), finding.line(), finding.column(), subject, finding.text(), instead);
    }
}
