package dev.drydock.manifest.lint;

import dev.drydock.manifest.KubeFacts.Listed;
import dev.drydock.manifest.Omissions;
import dev.drydock.protocol.text.CountText;
import dev.drydock.record.Block;
import dev.drydock.report.block.BlockText;
import dev.drydock.report.block.Listing;
import dev.drydock.report.block.Screen;
import dev.drydock.report.block.Screen.Need;
import dev.drydock.report.text.TextStyle;
import dev.drydock.scenario.text.Visible;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Output of lint for people. */
public final class LintText {
    /** The answer about files without workloads. */
    public static final String NOTHING_CHECKED = "nothing was checked: the files contain no workloads";

    private static final int INDENT = 4;

    private LintText() {}

    /** Returns the whole text, for lines of this width. */
    public static String of(LintedFiles files, int width) {
        return of(files, new TextStyle(false, true, width));
    }

    /** Returns {@code file:line:column rule}, the problem, and what to write instead; a short screen has the worst. */
    public static String of(LintedFiles files, TextStyle style) {
        Screen screen = new Screen(style);
        List<LintProblem> worstFirst = files.problems().stream()
                .sorted(Comparator.comparing(LintProblem::level))
                .toList();
        screen.add(Need.MAIN, problems(files.problems(), style.width())).shortly(problems(worstFirst, style.width()));
        screen.say(Need.ESSENTIAL, summary(files)).last(2);
        coverage(files)
                .ifPresent(text -> screen.say(Need.ESSENTIAL, text).joined().last(1));
        Listing.of(
                        screen,
                        Need.ESSENTIAL,
                        "",
                        warnings(files).stream()
                                .map(each -> BlockText.of(List.of(each), "", style))
                                .toList())
                .joined()
                .last(1);
        return screen.render();
    }

    /** Returns the same for a page, which begins with the summary. */
    public static List<Block> blocks(LintedFiles files) {
        String summary = summary(files);
        List<Block> blocks = new ArrayList<>();
        blocks.add(new Block.Heading(summary.substring(0, 1).toUpperCase(Locale.ROOT) + summary.substring(1)));
        coverage(files).ifPresent(text -> blocks.add(new Block.Sentence(text)));
        blocks.addAll(warnings(files));
        blocks.addAll(problems(files.problems(), Integer.MAX_VALUE));
        return blocks;
    }

    /** Says how far the objects of manifests were checked; empty for Compose files. */
    public static Optional<String> coverage(LintedFiles files) {
        if (files.objects().isEmpty()) {
            return Optional.empty();
        }
        List<String> names = files.unchecked().stream().map(Listed::title).toList();
        String unchecked = names.isEmpty() ? "" : Visible.of("Not checked: " + Omissions.listed(names) + ". ");
        return Optional.of(unchecked
                + files.server()
                        .map(version -> "The API server of Kubernetes " + version + " checked "
                                + CountText.of(files.objects().size() - names.size(), "object")
                                + (names.isEmpty() ? "." : "; custom kinds need their definitions among the files."))
                        .orElse("To validate against a real API server, run drydock lint --live."));
    }

    private static List<Block> problems(List<LintProblem> problems, int width) {
        return problems.stream().map(each -> item(each, width)).toList();
    }

    private static List<Block> warnings(LintedFiles files) {
        return files.warnings().stream().<Block>map(Block.Note::new).toList();
    }

    private static Block item(LintProblem problem, int width) {
        String place =
                Visible.of(problem.file()) + (problem.line() > 0 ? ":" + problem.line() + ":" + problem.column() : "");
        return item(
                place + " " + problem.rule(),
                problem.level(),
                Visible.of(problem.workload() + ": " + problem.sentence()),
                problem.instead().isEmpty() ? "" : "instead: " + Visible.of(problem.instead()),
                width);
    }

    /** @param width of lines; code that is longer is wrapped like a sentence */
    private static Block item(String heading, Level level, String sentence, String code, int width) {
        Block.Item.Level shown = switch (level) {
            case ERROR -> Block.Item.Level.ERROR;
            case WARNING -> Block.Item.Level.WARNING;
            case ADVICE -> Block.Item.Level.PLAIN;
        };
        return new Block.Item(
                heading + " (" + word(level) + ")",
                shown,
                code.isEmpty()
                        ? List.of(new Block.Sentence(sentence))
                        : List.of(
                                new Block.Sentence(sentence),
                                code.length() + INDENT > width ? new Block.Sentence(code) : new Block.Code(code)));
    }

    private static String summary(LintedFiles files) {
        List<LintProblem> problems = files.problems();
        int workloads = files.imported().workloads().size();
        String looked = files.server().isPresent()
                ? CountText.of(files.objects().size() - files.unchecked().size(), "object")
                : CountText.of(workloads, "workload");
        if (problems.isEmpty()) {
            return files.hasChecked() ? "no problems found in " + looked : NOTHING_CHECKED;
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

    /** Returns every rule with its advice and source; a short screen has their names. */
    public static String of(List<LintRule> rules, TextStyle style) {
        List<Block> items = rules.stream()
                .map(rule -> item(rule.name(), rule.level(), rule.advice(), "source: " + rule.source(), style.width()))
                .toList();
        Screen screen = new Screen(style);
        Listing.ofNames(
                screen,
                Need.ESSENTIAL,
                BlockText.of(items, "", style),
                "Rules",
                rules.stream().map(LintRule::name).toList());
        screen.say(Need.ESSENTIAL, CountText.of(rules.size(), "rule") + ".")
                .shortOnly()
                .last();
        return screen.render();
    }

    private static String word(Level level) {
        return level.name().toLowerCase(Locale.ROOT);
    }
}
