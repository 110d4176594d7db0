package dev.drydock.cli.stored;

import dev.drydock.cli.junit.TestCase;
import dev.drydock.cli.junit.TestSuite;
import dev.drydock.record.Verdict;
import dev.drydock.report.pair.PairAnswer;
import dev.drydock.report.pair.PairSections;
import dev.drydock.report.wording.Quantities;
import dev.drydock.verdict.pair.MeasurePair;
import dev.drydock.verdict.pair.RunPair;
import dev.drydock.verdict.pair.VariantPair;
import dev.drydock.verdict.pair.VerdictPair;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Two compared runs as tests: one for the whole, and one for each verdict and measure. Those in which B is worse fail. */
final class PairTests {
    private PairTests() {}

    static TestSuite of(RunPair pair) {
        String name = "B is not worse than A";
        List<String> sentences = PairAnswer.of(pair);
        String headline = sentences.getFirst();
        String answer = String.join("\n", sentences);
        List<TestCase> tests = new ArrayList<>();
        tests.add(
                switch (pair.outcome()) {
                    case WORSE -> TestCase.failed(name, headline, answer);
                    case NOT_CHECKED -> TestCase.error(name, headline, answer);
                    case UNDECIDED -> TestCase.skipped(name, headline);
                    case BETTER, DIFFERENT, NO_DIFFERENCE -> TestCase.passed(name);
                });
        for (VariantPair.Judged variant : pair.variants()) {
            String place = variant.label().isEmpty() ? "" : variant.label() + ": ";
            variant.verdicts().forEach(verdict -> tests.add(of(place + verdict.name(), verdict)));
            variant.measures().forEach(measure -> tests.add(of(place + measure.measure(), measure, pair.margin())));
        }
        return new TestSuite(
                pair.b().scenario(),
                "drydock.compare",
                new TreeMap<>(Map.of("a", pair.a().folder(), "b", pair.b().folder())),
                tests);
    }

    private static TestCase of(String name, VerdictPair verdict) {
        String text = PairSections.word(verdict.a()) + " in A, " + PairSections.word(verdict.b()) + " in B";
        if (verdict.isWorse()) {
            return TestCase.failed(name, text, text);
        }
        return verdict.b().equals(Optional.of(Verdict.Status.HELD))
                ? TestCase.passed(name)
                : TestCase.skipped(name, text);
    }

    private static TestCase of(String name, MeasurePair.Judged measure, double margin) {
        String text = PairSections.word(measure, margin) + ": " + Quantities.format(measure.a(), measure.unit())
                + " in A, " + Quantities.format(measure.b(), measure.unit()) + " in B, difference "
                + PairSections.difference(measure);
        return switch (measure.result()) {
            case WORSE -> TestCase.failed(name, text, text);
            case UNDECIDED, NOT_CHECKED, DIFFERENT -> TestCase.skipped(name, text);
            case BETTER, EQUAL, WITHIN_MARGIN -> TestCase.passed(name);
        };
    }
}
