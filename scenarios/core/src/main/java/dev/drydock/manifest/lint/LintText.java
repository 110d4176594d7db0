package dev.drydock.manifest.lint;

import dev.drydock.report.text.TextStyle;
import dev.drydock.scenario.text.Visible;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Output of lint as text and as trees for JSON. */
public final class LintText {
    /** The answer about files without workloads. */
    public static final String NOTHING_CHECKED = "nothing was checked: the files contain no workloads";

    private LintText() {}

    /**
     * Prints {@code file:line:column rule}, the problem, and what to write instead.
     *
     * @param width of lines with sentences; places and advice stay on one line, for programs and for copying
     */
    public static String of(LintedFiles files, int width) {
        StringBuilder text = new StringBuilder();
        List<LintProblem> problems = files.problems();
        for (LintProblem problem : problems) {
            text.append(Visible.of(problem.file()));
            if (problem.line() > 0) {
                text.append(':').append(problem.line()).append(':').append(problem.column());
            }
            text.append(' ')
                    .append(problem.rule())
                    .append(" (")
                    .append(word(problem.level()))
                    .append(")\n    ")
                    .append(TextStyle.wrap(
                            Visible.of(problem.workload() + ": " + problem.sentence()), width - 4, "    "))
                    .append("\n    instead: ")
                    .append(Visible.of(problem.instead()))
                    .append("\n\n");
        }
        text.append(summary(files));
        files.warnings()
                .forEach(each -> text.append(TextStyle.wrap(each, width, "")).append('\n'));
        return text.toString();
    }

    private static String summary(LintedFiles files) {
        List<LintProblem> problems = files.problems();
        int workloads = files.imported().workloads().size();
        String looked = workloads == 1 ? "1 workload" : workloads + " workloads";
        if (problems.isEmpty()) {
            return (workloads == 0 ? NOTHING_CHECKED : "no problems found in " + looked) + "\n";
        }
        List<String> counts = new ArrayList<>();
        for (Level level : Level.values()) {
            long count = problems.stream()
                    .filter(problem -> problem.level() == level)
                    .count();
            if (count > 0) {
                counts.add(
                        level == Level.ADVICE
                                ? count + (count == 1 ? " piece" : " pieces") + " of advice"
                                : count + " " + word(level) + (count == 1 ? "" : "s"));
            }
        }
        return String.join(", ", counts) + " in " + looked + "\n";
    }

    public static String of(List<LintRule> rules) {
        StringBuilder text = new StringBuilder();
        rules.forEach(rule -> text.append(rule.name())
                .append(" (")
                .append(word(rule.level()))
                .append(")\n    ")
                .append(rule.advice())
                .append("\n    source: ")
                .append(rule.source())
                .append("\n"));
        return text.toString();
    }

    public static Map<String, Object> tree(LintedFiles files) {
        List<Map<String, Object>> found = new ArrayList<>();
        for (LintProblem problem : files.problems()) {
            Map<String, Object> tree = new LinkedHashMap<>();
            tree.put("rule", problem.rule());
            tree.put("level", word(problem.level()));
            tree.put("file", problem.file());
            tree.put("line", problem.line());
            tree.put("column", problem.column());
            tree.put("workload", problem.workload());
            tree.put("sentence", problem.sentence());
            tree.put("instead", problem.instead());
            found.add(tree);
        }
        Map<String, Object> tree = new LinkedHashMap<>();
        tree.put("found", found);
        tree.put("checked", files.imported().workloads().size());
        tree.put("warnings", files.warnings());
        return tree;
    }

    public static Map<String, Object> tree(List<LintRule> rules) {
        List<Map<String, Object>> all = new ArrayList<>();
        for (LintRule rule : rules) {
            Map<String, Object> tree = new LinkedHashMap<>();
            tree.put("rule", rule.name());
            tree.put("level", word(rule.level()));
            tree.put("advice", rule.advice());
            tree.put("source", rule.source());
            all.add(tree);
        }
        return Map.of("rules", all);
    }

    private static String word(Level level) {
        return level.name().toLowerCase(Locale.ROOT);
    }
}
