package dev.drydock.manifest.lint;

import dev.drydock.manifest.KubeFacts.Listed;
import dev.drydock.record.Json;
import java.util.List;

/** What lint prints as JSON. */
public final class LintJson {
    static final String LEVEL = "Errors and warnings set exit status 1.";
    static final String POSITION = "From 1; 0 for the whole file.";

    private LintJson() {}

    /** The problems of some files. */
    @Json(name = "problems", value = "What lint found.")
    public record Problems(
            List<Problem> found,

            @Json("Number of workloads; without --live, 0 sets exit status 1.")
            int checked,

            @Json("What is ignored in the files although it can change the answer; whole sentences.")
            List<String> warnings,

            @Json("Kubernetes objects whose fields were not checked, as Kind/name.")
            List<String> unchecked,

            @Json("How far Kubernetes objects were checked, in sentences; empty for Compose files.")
            String coverage,

            @Json("Version of the API server that --live asked; empty without it.")
            String server) {}

    @Json("A problem.")
    record Problem(
            @Json("See drydock lint --rules; --live adds server-warns and unreadable.")
            String rule,

            @Json(LEVEL) Level level,
            String file,
            @Json(POSITION) int line,
            @Json(POSITION) int column,

            @Json("Or another object or key; empty if it concerns a file.")
            String workload,

            @Json("The consequence.") String sentence,
            @Json("What to write instead; may be empty.") String instead) {
        static Problem of(LintProblem problem) {
            return new Problem(
                    problem.rule(),
                    problem.level(),
                    problem.file(),
                    problem.line(),
                    problem.column(),
                    problem.workload(),
                    problem.sentence(),
                    problem.instead());
        }
    }

    /** The list of rules. */
    @Json(name = "rules", value = "The rules of lint, printed by --rules.")
    public record Rules(List<Rule> rules) {}

    @Json("A rule.")
    record Rule(
            @Json("Its name.") String rule,
            @Json(LEVEL) Level level,
            String advice,
            @Json("Documentation that it is based on.") String source) {}

    public static Problems of(LintedFiles files) {
        return new Problems(
                files.problems().stream().map(Problem::of).toList(),
                files.imported().workloads().size(),
                files.warnings(),
                files.unchecked().stream().map(Listed::title).toList(),
                LintText.coverage(files).orElse(""),
                files.server().orElse(""));
    }

    public static Rules of(List<LintRule> rules) {
        return new Rules(rules.stream()
                .map(rule -> new Rule(rule.name(), rule.level(), rule.advice(), rule.source()))
                .toList());
    }
}
