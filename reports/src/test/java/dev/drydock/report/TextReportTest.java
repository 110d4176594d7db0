package dev.drydock.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.Expectation;
import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.Verdict;
import dev.drydock.report.text.TextStyle;
import dev.drydock.report.wording.RunOutcome;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TextReportTest {

    @Test
    void aCheckThatFailedAsExpectedDoesNotCountAsHeld() {
        RunRecord run = SampleRuns.leaderCrash();
        VariantRecord variant = run.variants().getFirst();
        List<Verdict> verdicts = new ArrayList<>(variant.verdicts());
        verdicts.set(
                0, Verdict.broken(verdicts.getFirst().name(), "a stale read").expected());

        assertThat(RunOutcome.sentence(
                        run.withVariants(List.of(new VariantRecord(
                                variant.settings(),
                                variant.traceHash(),
                                variant.trialsDone(),
                                variant.summary(),
                                verdicts,
                                variant.expectations(),
                                variant.trials(),
                                variant.latencies(),
                                variant.known(),
                                variant.durationNanos()))),
                        true))
                .endsWith("1 check failed as expected; all 4 other checks held.");
    }

    @Test
    void measuresExpectationsAndTheOutcomeStandInOrder() {
        assertThat(TextReport.render(SampleRuns.leaderCrash(), TextStyle.PLAIN).lines())
                .containsSubsequence(
                        "A leader crash under load, five regions",
                        "The p99 write latency was 245 ms on average (expected: less than 200 ms).",
                        "20 trials of 60 s, warm-up 5 s, seed 42",
                        "Unavailability                   1.46 s      1.35 – 1.58 s     1.41 s      1.12 – 2.02 s",
                        "Throughput                      474.4/s    473.0 – 475.8/s      474/s        470 – 481/s",
                        "  ✓ unavailability < 5s   2.91 s at most, in trial 6",
                        "  ✗ p99(write) < 200ms    mean 245.4 ms",
                        "Failed. 1 of 4 expectations failed; all 5 checks held.");
    }

    @Test
    void sharesOfRequestsStandByServer() {
        String text = TextReport.render(SampleServices.single(), new TextStyle(false, true, 100));

        assertThat(text.lines())
                .containsSubsequence(
                        "Requests accepted by server, in %",
                        "service    s1    s2    s3    s4     s5     s6     s7     s8     s9    s10",
                        "api       9.8   9.8   9.9   9.9   10.0   10.0   10.1   10.1   10.2   10.2");
        assertThat(TextReport.render(SampleRuns.leaderCrash(), TextStyle.PLAIN)).doesNotContain("accepted by server");
    }

    @Test
    void variantsStandSideBySide() {
        assertThat(TextReport.render(SampleRuns.elections(2_000), TextStyle.PLAIN)
                        .lines())
                .containsSubsequence(
                        "3 variants, each 2,000 trials of 60 s, warm-up 5 s, seed 42",
                        "electionTimeout                150ms..155ms       150ms..300ms       150ms..450ms",
                        "First leader                      373.31 ms           ★ 272 ms             291 ms",
                        "                         373.24 – 373.38 ms       268 – 275 ms       287 – 295 ms",
                        "No expectations. All 3 checks held.");
    }

    @ParameterizedTest
    @ValueSource(ints = {60, 80, 100})
    void noLineIsWiderThanTheTerminal(int width) {
        TextStyle style = new TextStyle(false, true, width);

        assertThat(SamplePages.all().entrySet().stream()
                        .filter(sample -> !sample.getKey().equals("hostile"))
                        .flatMap(sample ->
                                TextReport.render(sample.getValue(), style).lines()))
                .allSatisfy(line -> assertThat(line.length()).as(line).isLessThanOrEqualTo(width));
    }

    @Test
    void shortLinesHaveFewerColumns() {
        String start = "Unavailability                   1.46 s      1.35 – 1.58 s";

        assertThat(TextReport.render(SampleRuns.leaderCrash(), new TextStyle(false, true, 80)))
                .contains(start + "      1.12 – 2.02 s\n");
        assertThat(TextReport.render(SampleRuns.leaderCrash(), new TextStyle(false, true, 72)))
                .contains(start + "     1.41 s\n");
        assertThat(TextReport.render(SampleRuns.leaderCrash(), new TextStyle(false, true, 60)))
                .contains(start + "\n");
    }

    @Test
    void aRunWithoutATrialIsNotPassed() {
        assertThat(TextReport.render(SampleRuns.nothingDone(), TextStyle.PLAIN))
                .endsWith("Undecided. No trial finished.\n");
        assertThat(TextReport.render(SampleRuns.interrupted(), TextStyle.PLAIN))
                .contains("interrupted after 7 of 20 trials of 60 s");
    }

    @Test
    void anInterruptedRunSaysWhatIsMissingAndNeverThatItPassed() {
        String text = TextReport.render(SampleRuns.interruptedSweep(), new TextStyle(false, true, 200));

        assertThat(text.lines())
                .containsSubsequence(
                        "interrupted after 25 of 60 trials of 60 s, warm-up 5 s, seed 42",
                        "1 of 3 variants has no finished trial: heartbeat = 200ms, preVote = true.",
                        "1 of 3 variants has fewer than 20 trials (5 each): heartbeat = 50ms, preVote = false.");
        assertThat(text).contains("Interrupted after 25 of 60 trials; so far: ").doesNotContain("Passed");
    }

    @Test
    void coloursComeOnlyWhenAsked() {
        assertThat(TextReport.render(SampleRuns.swept(), TextStyle.PLAIN)).doesNotContain("\u001b");
        assertThat(TextReport.render(SampleRuns.swept(), new TextStyle(true, true, 100)))
                .contains("\u001b[1;31mFailed.\u001b[0m");
    }

    @Test
    void anAsciiTerminalGetsAscii() {
        String text = TextReport.render(SampleRuns.swept(), new TextStyle(false, false, 100));

        assertThat(text).isASCII().contains("ok linearizable", "FAILED p99(write) < 200ms");
    }

    @Test
    void aScenarioCannotCommandTheTerminal() {
        var run = SampleRuns.leaderCrash();
        var variant = run.variants().get(0);
        var hostile = new VariantRecord(
                variant.settings(),
                variant.traceHash(),
                1,
                variant.summary(),
                variant.verdicts(),
                List.of(new Expectation("\u001b[2J", Verdict.Status.HELD, "a\rb\u009b2J")),
                variant.trials(),
                variant.latencies());

        assertThat(TextReport.render(run.withVariants(List.of(hostile)), TextStyle.PLAIN))
                .doesNotContain("\u001b", "\r", "\u009b");
    }

    @Test
    void wrapsLongNotes() {
        String text = TextReport.render(
                SampleRuns.leaderCrash().noting(List.of("A long note. ".repeat(12))), new TextStyle(false, true, 80));
        assertThat(text.lines().filter(line -> line.contains("long note")))
                .hasSize(2)
                .allMatch(line -> line.length() <= 80);
    }
}
