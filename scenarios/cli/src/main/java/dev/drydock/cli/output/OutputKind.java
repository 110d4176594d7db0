package dev.drydock.cli.output;

import dev.drydock.record.ShortStory;
import java.util.regex.Pattern;

/** The kinds of {@link OutputFile}. Each is recognised by how its files begin, in this release and in all earlier ones. */
public enum OutputKind {
    JUNIT(
            "--junit",
            "JUnit file",
            "<\\?xml [^>]*>\n<testsuites tests=\\S+ failures=\\S+ errors=\\S+ time=\\S+>\n  <testsuite name=\"[^\"]*\""
                    + " tests=\\S+ failures=\\S+ errors=\\S+ time=\\S+ skipped=\\S+ timestamp=\\S+>"),
    SCRIPT_TABLE("--csv", "result of --check", "(script|lesson),chapter,"),
    GRADE_TABLE("--csv", "table of points", "submission,status,"),

    /** Includes the placeholder that {@code run_autograder} writes first, whose sentence a teacher may have changed. */
    GRADESCOPE(
            "--gradescope",
            "result for Gradescope",
            "\\{\\s*\"score\" ?: [^,]+,\\s*\"output\" ?: \"([^\"]*\"}\\s*\\z|[^\n]*\n\\s*\"output_format\" : \"text\",)"),
    AUTOGRADER("--autograder", "autograder", "PK.{1,28}setup\\.sh.*run_autograder.*lab/points\\.yaml"),
    HISTORY(
            "--history",
            "history",
            "\\{:index 0, :time \\d+, :process \\d+, :type :invoke, :f :\\w+, :value \\["
                    + "|invokedNanos,completedNanos,client,node,"),
    HISTORY_PAGE("--html", "page of a history", "<!DOCTYPE html>.*\"eyebrow\">Drydock history check<"),
    BENCHMARK_PAGE("--history", "page of benchmarks", "<!DOCTYPE html>.*\"eyebrow\">Drydock benchmark history<"),

    /** The player shows a comment as a caption, but skips an indented line. */
    SCRIPT("--save", "script", "# title: [^\n]*\n(# regression: [^\n]*\n)?\\$ protocol ", "    # "),
    STORY("--save", "scenario", Pattern.quote(ShortStory.SCENARIO_MARK), "# "),
    MODEL("--out", "model", "# (Measured in a live run|The world as a live run measured it): ", "# "),
    ROLLOUT(
            "--scenario",
            "scenario of an update",
            "scenario: [^\n]*\nabout: How long does it take, and how many replicas serve meanwhile",
            "# ");

    final String option;
    final String noun;
    private final String beginning;

    /** Begins the line with the checksum; empty if files of this kind are not made to be edited. */
    final String comment;

    OutputKind(String option, String noun, String beginning) {
        this(option, noun, beginning, "");
    }

    OutputKind(String option, String noun, String beginning, String comment) {
        this.option = option;
        this.noun = noun;
        this.beginning = beginning;
        this.comment = comment;
    }

    boolean begins(String text) {
        return Pattern.compile(beginning, Pattern.DOTALL).matcher(text).lookingAt();
    }

    boolean isEditable() {
        return !comment.isEmpty();
    }
}
