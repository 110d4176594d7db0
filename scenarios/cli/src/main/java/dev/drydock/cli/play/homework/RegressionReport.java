package dev.drydock.cli.play.homework;

import static dev.drydock.cli.play.homework.Report.beside;

import dev.drydock.cli.junit.TestCase;
import dev.drydock.cli.junit.TestSuite;
import dev.drydock.player.story.Regression;
import dev.drydock.player.story.Regression.Outcome;
import dev.drydock.protocol.text.CountText;
import dev.drydock.record.CommandLineText;
import dev.drydock.report.text.TextStyle;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Says whether the bugs of regression scripts are gone.
 *
 * @param scripts at least one
 * @param plugins what a command that opens one needs at its end
 */
record RegressionReport(List<Checked> scripts, List<Submissions.LeftOut> leftOut, String plugins) implements Report {

    /** @param file as a command names it */
    record Checked(String file, Regression verdict) {}

    @Override
    public boolean isGood() {
        return with(Outcome.PASSED).size() == scripts.size();
    }

    private List<Checked> with(Outcome outcome) {
        return scripts.stream()
                .filter(each -> each.verdict().outcome() == outcome)
                .toList();
    }

    @Override
    public String text(TextStyle style) {
        StringBuilder text = new StringBuilder();
        if (scripts.size() == 1) {
            text.append(beside("", scripts.getFirst().verdict().text(), style));
        } else {
            text.append(style.bold(headline())).append("\n\n");
            scripts.forEach(each -> text.append(style.shown(each.file()))
                    .append('\n')
                    .append(beside("  ", each.verdict().text(), style)));
        }
        text.append(leftOut.isEmpty() ? "" : "\nLeft out:\n");
        leftOut.forEach(each -> text.append(beside("  ", each.name() + ": " + each.reason(), style)));
        with(Outcome.FAILED).stream()
                .findFirst()
                .ifPresent(first -> text.append("\nTo see it happen:\n  ")
                        .append(command(first))
                        .append('\n'));
        return text.toString();
    }

    private String command(Checked script) {
        return "drydock play " + CommandLineText.quoted(script.file()) + plugins;
    }

    private String headline() {
        Outcome worst =
                isGood() ? Outcome.PASSED : with(Outcome.FAILED).isEmpty() ? Outcome.NOT_CHECKED : Outcome.FAILED;
        return worst.sentence() + " " + CountText.of(scripts.size(), "regression script") + ": "
                + Stream.of(Outcome.values())
                        .filter(outcome -> !with(outcome).isEmpty())
                        .map(outcome -> with(outcome).size() + " " + outcome.words())
                        .collect(Collectors.joining(", "))
                + ".";
    }

    @Override
    public RegressionsJson json() {
        return new RegressionsJson(
                isGood(), scripts.stream().map(RegressionReport::json).toList());
    }

    private static RegressionsJson.RegressionScript json(Checked script) {
        Regression verdict = script.verdict();
        return new RegressionsJson.RegressionScript(
                script.file(),
                verdict.law(),
                verdict.outcome().words(),
                verdict.reason(),
                Optional.of(verdict.line()).filter(line -> line > 0),
                verdict.commands(),
                verdict.skipped());
    }

    @Override
    public TestSuite tests() {
        return new TestSuite(
                "regression scripts",
                "drydock.play",
                scripts.stream().map(this::test).toList());
    }

    private TestCase test(Checked script) {
        String message = script.verdict().text();
        TestCase test = switch (script.verdict().outcome()) {
            case PASSED -> TestCase.passed(script.file());
            case FAILED -> TestCase.failed(script.file(), message, message + "\n" + command(script));
            case NOT_CHECKED -> TestCase.error(script.file(), message, message);
        };
        return test.in(script.file());
    }

    @Override
    public List<List<String>> rows() {
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("script", "law", "outcome", "line", "commands", "skipped", "reason"));
        for (Checked script : scripts) {
            Regression verdict = script.verdict();
            rows.add(List.of(
                    script.file(),
                    verdict.law(),
                    verdict.outcome().words(),
                    verdict.line() == 0 ? "" : Integer.toString(verdict.line()),
                    Integer.toString(verdict.commands()),
                    Integer.toString(verdict.skipped()),
                    verdict.reason()));
        }
        return rows;
    }
}
