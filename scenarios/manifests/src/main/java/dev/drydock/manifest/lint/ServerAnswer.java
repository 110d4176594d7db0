package dev.drydock.manifest.lint;

import java.util.ArrayList;
import java.util.List;

/**
 * What a real API server said about an object.
 *
 * @param object such as {@code ConfigMap/settings}
 * @param reason of a refusal
 */
public record ServerAnswer(
        String file, int line, String object, Outcome outcome, String reason, List<String> warnings) {
    /** Whether the object is valid. */
    public enum Outcome {
        ACCEPTED,
        REFUSED,
        /** The server cannot tell, as for a custom kind without its definition. */
        UNCHECKED
    }

    List<LintProblem> problems() {
        List<LintProblem> problems = new ArrayList<>();
        if (outcome == Outcome.REFUSED) {
            problems.add(problem(ServerRefuses.NAME, Level.ERROR, reason));
        }
        warnings.forEach(warning -> problems.add(problem("server-warns", Level.ADVICE, warning)));
        return problems;
    }

    private LintProblem problem(String rule, Level level, String sentence) {
        return new LintProblem(rule, level, file, line, Math.min(line, 1), object, sentence, "");
    }
}
