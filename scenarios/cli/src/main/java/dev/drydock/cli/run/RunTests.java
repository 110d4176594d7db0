package dev.drydock.cli.run;

import dev.drydock.cli.junit.TestCase;
import dev.drydock.cli.junit.TestSuite;
import dev.drydock.record.Circumstance;
import dev.drydock.record.Expectation;
import dev.drydock.record.RunRecord;
import dev.drydock.record.SearchRecord;
import dev.drydock.record.VariantNames;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.Verdict;
import dev.drydock.report.answer.FailureAnswer;
import dev.drydock.report.cure.CureText;
import dev.drydock.report.text.TextStyle;
import dev.drydock.report.wording.EndingWords;
import dev.drydock.report.wording.Failure;
import dev.drydock.report.wording.Interrupted;
import dev.drydock.report.wording.RunOutcome;
import dev.drydock.report.wording.SearchWords;
import dev.drydock.verdict.Endings;
import dev.drydock.verdict.RunVerdict;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Results of a run as tests: whether its trials finished, and each expectation and check of each variant. A test fails
 * exactly if it fails the run.
 */
public final class RunTests {
    private final RunRecord run;
    private final List<Failure> failures;
    private final List<TestCase> tests = new ArrayList<>();

    private RunTests(RunRecord run) {
        this.run = run;
        this.failures = Failure.of(run);
    }

    public static TestSuite of(RunRecord run) {
        Map<String, String> properties = new LinkedHashMap<>();
        properties.put("drydock", run.version());
        properties.put("scenario", run.file());
        properties.put("seed", String.valueOf(run.seed()));
        properties.put("command", run.command());
        return new TestSuite(run.title(), "drydock." + name(run.file()), properties, new RunTests(run).all());
    }

    /** Name of the scenario without folder and extension. Jenkins would take what follows a dot for a class. */
    private static String name(String file) {
        String last = file.substring(Math.max(file.lastIndexOf('/'), file.lastIndexOf('\\')) + 1);
        return last.replaceFirst("\\.(ya?ml|json)(\\.gz)?$", "").replace('.', '_');
    }

    private List<TestCase> all() {
        Circumstance.BUSY
                .of(run)
                .ifPresent(note -> tests.add(TestCase.skipped("the machine was fit to measure", note)));
        run.warnings()
                .forEach(warning ->
                        tests.add(TestCase.skipped("warning: " + warning.substring(0, warning.indexOf(' ')), warning)));
        String finished = "all trials finished";
        String stopped = "The run was interrupted " + Interrupted.when(run) + ".";
        tests.add(
                run.interrupted()
                        ? TestCase.error(finished, stopped, stopped + again(run.command()))
                        : TestCase.passed(finished));
        if (run.search() != null) {
            run.search().series().forEach(series -> tests.add(boundary(series)));
        }
        List<String> labels = VariantNames.labels(run);
        for (int i = 0; i < labels.size(); i++) {
            add(i, labels.size() == 1 ? "" : labels.get(i) + ": ");
        }
        return tests;
    }

    private TestCase boundary(SearchRecord.Series series) {
        String label = new SearchWords(run).label(series);
        String name = (label.isEmpty() ? "" : label + ": ") + "a boundary was found";
        String sentence = "There is no single boundary: " + SearchWords.sides(series) + ".";
        return series.result() == SearchRecord.Result.BOUNDARY
                ? TestCase.passed(name)
                : TestCase.failed(name, sentence, sentence + again(run.command()));
    }

    private void add(int number, String place) {
        VariantRecord variant = run.variants().get(number);
        for (Expectation expectation : variant.expectations()) {
            String name = place + expectation.text();
            tests.add(
                    expectation.status() == Verdict.Status.HELD
                            ? TestCase.passed(name)
                            : failed(name, expectation.status(), expectation.detail(), number, expectation.text()));
        }
        Endings.of(variant).stream()
                .filter(ending -> !ending.fails())
                .map(ending -> EndingWords.counted(ending, variant))
                .reduce((one, other) -> one + "; " + other)
                .ifPresent(text -> tests.add(TestCase.skipped(place + "the system is whole at the end", text)));
        for (Verdict verdict : RunOutcome.furtherChecks(variant)) {
            String name = place + verdict.name();
            tests.add(
                    switch (verdict.status()) {
                        case HELD -> TestCase.passed(name);
                        case BROKEN -> failed(name, verdict.status(), verdict.detail(), number, verdict.name());
                        case UNDECIDED ->
                            TestCase.skipped(
                                    name,
                                    (RunVerdict.applies(verdict) ? "undecided: " : "not applicable: ")
                                            + verdict.detail());
                    });
        }
    }

    private TestCase failed(String name, Verdict.Status status, String detail, int variant, String check) {
        Optional<Failure> failure = failures.stream()
                .filter(each -> each.variant() == variant && each.what().equals(check))
                .findFirst();
        String sentence = failure.map(each -> FailureAnswer.sentence(run, each))
                .orElse(check + (status == Verdict.Status.UNDECIDED ? " is undecided: " : " failed: ") + detail);
        String cause = failure.filter(Failure::isOfCheck)
                .map(each -> "\n" + each.cause())
                .orElse("");
        String command =
                failure.map(Failure::command).filter(each -> !each.isEmpty()).orElse(run.command());
        return TestCase.failed(name, sentence, sentence + cause + cures(variant) + again(command));
    }

    private String cures(int variant) {
        boolean wasRerun = run.cures() != null && run.cures().variant() == variant;
        return wasRerun ? "\n\n" + CureText.of(run, TextStyle.PLAIN).stripTrailing() : "";
    }

    private static String again(String command) {
        return "\n\nTo repeat it:\n  " + command;
    }
}
