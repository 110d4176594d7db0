package dev.drydock.manifest.lint;

import dev.drydock.protocol.text.CountText;
import dev.drydock.record.Block;
import dev.drydock.report.block.BlockText;
import dev.drydock.report.text.TextStyle;
import dev.drydock.scenario.text.Visible;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Output of lint for people. */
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
        List<Block> blocks = new ArrayList<>(problems(files));
        blocks.add(new Block.Sentence(summary(files)));
        blocks.addAll(warnings(files));
        return BlockText.of(blocks, "", new TextStyle(false, true, width));
    }

    /** Returns the same for a page, which begins with the summary. */
    public static List<Block> blocks(LintedFiles files) {
        String summary = summary(files);
        List<Block> blocks = new ArrayList<>();
        blocks.add(new Block.Heading(summary.substring(0, 1).toUpperCase(Locale.ROOT) + summary.substring(1)));
        blocks.addAll(warnings(files));
        blocks.addAll(problems(files));
        return blocks;
    }

    private static List<Block> problems(LintedFiles files) {
        return files.problems().stream().map(LintText::item).toList();
    }

    private static List<Block> warnings(LintedFiles files) {
        return files.warnings().stream().<Block>map(Block.Note::new).toList();
    }

    private static Block item(LintProblem problem) {
        String place =
                Visible.of(problem.file()) + (problem.line() > 0 ? ":" + problem.line() + ":" + problem.column() : "");
        return item(
                place + " " + problem.rule(),
                problem.level(),
                Visible.of(problem.workload() + ": " + problem.sentence()),
                "instead: " + Visible.of(problem.instead()));
    }

    private static Block item(String heading, Level level, String sentence, String code) {
        Block.Item.Level shown = switch (level) {
            case ERROR -> Block.Item.Level.ERROR;
            case WARNING -> Block.Item.Level.WARNING;
            case ADVICE -> Block.Item.Level.PLAIN;
        };
        return new Block.Item(
                heading + " (" + word(level) + ")", shown, List.of(new Block.Sentence(sentence), new Block.Code(code)));
    }

    private static String summary(LintedFiles files) {
        List<LintProblem> problems = files.problems();
        int workloads = files.imported().workloads().size();
        String looked = CountText.of(workloads, "workload");
        if (problems.isEmpty()) {
            return workloads == 0 ? NOTHING_CHECKED : "no problems found in " + looked;
        }
        List<String> counts = new ArrayList<>();
        for (Level level : Level.values()) {
            long count = problems.stream()
                    .filter(problem -> problem.level() == level)
                    .count();
            if (count > 0) {
                counts.add(
                        level == Level.ADVICE
                                ? CountText.of(count, "piece") + " of advice"
                                : CountText.of(count, word(level)));
            }
        }
        return String.join(", ", counts) + " in " + looked;
    }

    public static String of(List<LintRule> rules) {
        List<Block> items = rules.stream()
                .map(rule -> item(rule.name(), rule.level(), rule.advice(), "source: " + rule.source()))
                .toList();
        return BlockText.of(items, "", new TextStyle(false, true, Integer.MAX_VALUE));
    }

    private static String word(Level level) {
        return level.name().toLowerCase(Locale.ROOT);
    }
}
