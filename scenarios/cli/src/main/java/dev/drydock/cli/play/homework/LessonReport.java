package dev.drydock.cli.play.homework;

import static dev.drydock.cli.play.homework.Report.beside;

import dev.drydock.cli.junit.TestCase;
import dev.drydock.cli.junit.TestSuite;
import dev.drydock.player.homework.ChapterCheck;
import dev.drydock.player.story.Attempt;
import dev.drydock.protocol.text.CountText;
import dev.drydock.report.text.TextStyle;
import java.util.ArrayList;
import java.util.List;

/** Says whether every chapter of a lesson plays. */
record LessonReport(String lesson, List<ChapterCheck> chapters) implements Report {
    @Override
    public boolean isGood() {
        return chapters.stream().allMatch(ChapterCheck::holds);
    }

    @Override
    public String text(TextStyle style) {
        StringBuilder text = new StringBuilder(style.bold(headline())).append("\n\n");
        text.append(style.faint("chapter  result")).append('\n');
        for (ChapterCheck check : chapters) {
            String number = String.format("%7d  ", check.chapter());
            String blanks = " ".repeat(number.length());
            text.append(check.title().isEmpty() ? "" : beside(number, check.title(), style));
            text.append(beside(check.title().isEmpty() ? number : blanks, result(check), style));
        }
        return text.toString();
    }

    private String headline() {
        long failed = chapters.stream().filter(check -> !check.holds()).count();
        if (failed > 0) {
            return "Failed. " + failed + " of " + CountText.of(chapters.size(), "chapter") + " "
                    + CountText.form(failed, "does", "do") + " not play as written.";
        }
        int held = chapters.stream().mapToInt(ChapterCheck::expectations).sum();
        return held == 0
                ? "The lesson plays, but it has no 'expect' that checks what its text claims."
                : "Passed. " + CountText.of(chapters.size(), "chapter") + " played, and "
                        + CountText.of(held, "expectation") + " held.";
    }

    private static String result(ChapterCheck check) {
        if (!check.holds()) {
            return "failed: " + String.join("; ", check.problems());
        }
        return CountText.of(check.steps(), "step") + ", " + CountText.of(check.expectations(), "expectation")
                + check.attempt()
                        .map(attempt -> attempt.isReached()
                                ? "; goal reached with " + CountText.of(attempt.commands(), "command")
                                : "; goal not tried: no commands follow it")
                        .orElse("");
    }

    @Override
    public LessonJson json() {
        return new LessonJson(
                lesson,
                isGood(),
                chapters.stream()
                        .map(check -> new LessonJson.Chapter(
                                check.chapter(),
                                check.title(),
                                check.steps(),
                                check.expectations(),
                                check.attempt().map(Attempt::isReached),
                                check.problems()))
                        .toList());
    }

    @Override
    public TestSuite tests() {
        return new TestSuite(
                lesson,
                "drydock.play",
                chapters.stream().map(LessonReport::test).toList());
    }

    private static TestCase test(ChapterCheck check) {
        String name = "chapter " + check.chapter() + (check.title().isEmpty() ? "" : ": " + check.title());
        return check.holds()
                ? TestCase.passed(name)
                : TestCase.failed(name, check.problems().getFirst(), String.join("\n", check.problems()));
    }

    @Override
    public List<List<String>> rows() {
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("lesson", "chapter", "title", "outcome", "steps", "expectations", "problems"));
        for (ChapterCheck check : chapters) {
            rows.add(List.of(
                    lesson,
                    Integer.toString(check.chapter()),
                    check.title(),
                    check.holds() ? "passed" : "failed",
                    Integer.toString(check.steps()),
                    Integer.toString(check.expectations()),
                    String.join("; ", check.problems())));
        }
        return rows;
    }
}
