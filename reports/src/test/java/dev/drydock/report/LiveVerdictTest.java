package dev.drydock.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.Circumstance;
import dev.drydock.record.Estimate;
import dev.drydock.record.LiveComparison;
import dev.drydock.record.LiveComparison.AgainstItself;
import dev.drydock.record.LiveComparison.Agreement;
import dev.drydock.record.LiveComparison.Basis;
import dev.drydock.record.LiveComparison.Compared;
import dev.drydock.record.LiveComparison.OfVariant;
import dev.drydock.record.LiveComparison.Pair;
import dev.drydock.record.LiveComparison.Ranking;
import dev.drydock.record.LiveComparison.Status;
import dev.drydock.record.LiveRecord;
import dev.drydock.record.Measures;
import dev.drydock.record.RunRecord;
import dev.drydock.record.RunRecordBuilder;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.Verdict;
import dev.drydock.record.course.LowerBounds;
import dev.drydock.record.files.LiveFiles;
import dev.drydock.record.files.RunFolder;
import dev.drydock.report.block.Screen;
import dev.drydock.report.live.LiveAnswer;
import dev.drydock.report.live.LiveResults;
import dev.drydock.report.live.LiveText;
import dev.drydock.report.text.TextStyle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** What a live run concludes about its simulation. */
class LiveVerdictTest {
    private static final String BUSY = "The machine was too busy for this run.";
    private static final RunRecord RUN = RunRecordBuilder.builder(SampleRuns.leaderCrash())
            .command("drydock live 'my file.yaml' --trials 2 --seed 3")
            .build();

    private static final RunRecord PASSED = RunRecordBuilder.builder(RUN)
            .variants(RUN.variants().stream()
                    .map(v -> new VariantRecord(
                            v.settings(),
                            v.traceHash(),
                            v.trialsDone(),
                            v.summary(),
                            v.verdicts(),
                            v.expectations().stream()
                                    .filter(each -> each.status() == Verdict.Status.HELD)
                                    .toList(),
                            v.trials(),
                            v.latencies(),
                            v.known(),
                            v.durationNanos(),
                            v.causes(),
                            v.times()))
                    .toList())
            .build();
    private static final Compared CLOSE = compared("write.p99", 1.02, 0.03, Status.INSIDE);
    private static final Compared GAP = compared(Measures.UNAVAILABILITY, 1, 0.03, Status.INSIDE);
    private static final Compared RATE = compared(Measures.THROUGHPUT, 1, 0.03, Status.INSIDE);
    private static final String ALL_CLOSE =
            "✓ The simulation is within tolerance for the longest gap between successes,"
                    + " the p99 write latency and the throughput.\n";

    @Test
    void theKeyMeasuresDecideAndOthersThatAreOffAreNamed() {
        String text = summary(RUN, single(CLOSE, GAP, RATE, compared("leaderless.bytes", 2.8, 0.1, Status.OUTSIDE)));

        assertThat(text)
                .contains("1 more measure was compared, with 1 out of tolerance: Bytes without a leader.")
                .contains("drydock compare-live 'runs/my run'")
                .endsWith(ALL_CLOSE);
    }

    @Test
    void whatIsUndecidedComesWithTheCommandThatDecidesIt() {
        String text = summary(RUN, single(CLOSE, compared("leaderless.mean", 1.1, 0.3, Status.UNDECIDED)));

        assertThat(text)
                .contains("? The simulation is within tolerance for")
                .contains("2 trials are too few to judge the mean leaderless time; 25 should be enough")
                .endsWith("\n  drydock live 'my file.yaml' --seed 3 --trials 25 --simulated-trials 125\n");
    }

    @Test
    void aDifferenceAtTheEdgeOfItsToleranceIsNotPromisedAVerdict() {
        assertThat(summary(RUN, single(compared("write.p99", 1.199, 0.05, Status.UNDECIDED))))
                .contains("30 would help, but may not be enough");
    }

    @Test
    void aFlawOfTheRunIsNamedInPlaceOfMoreTrials() {
        AgainstItself flaw = new AgainstItself(Verdict.Status.BROKEN, 0, "A crash had no effect.");
        List<Compared> open = List.of(compared("write.p99", 3, 0, Status.UNDECIDED));
        OfVariant variant = new OfVariant("", 20, 2, List.of(), open, List.of(), flaw);

        assertThat(summary(RUN, new LiveComparison(0.95, List.of(variant), List.of(), List.of(), List.of())))
                .containsIgnoringWhitespaces("? This run does not judge the simulation. A crash had no effect.")
                .doesNotContain("too few to judge");
    }

    @Test
    void theNamedMeasureAnswersAndJudges() {
        RunRecord named =
                RunRecordBuilder.builder(PASSED).answer(List.of("read.p99")).build();
        LiveComparison both =
                single(compared("all.p50", 1, 0.03, Status.INSIDE), compared("read.p99", 1.8, 0.03, Status.OUTSIDE));

        assertThat(LiveAnswer.of(named, both).orElseThrow())
                .startsWith("The p99 read latency was 1.80 ms in the live run");
        assertThat(summary(named, both)).contains("✗ The simulation is off for the p99 read latency.");
    }

    @Test
    void aLargeOrSmallRatioHasNoExponent() {
        Map.of(117.2, "117", 1234.0, "1,234", 9.97, "10", 3.0, "3.0", 0.0341, "0.034")
                .forEach((ratio, text) -> assertThat(
                                LiveAnswer.of(RUN, single(compared("write.p99", ratio, 0, Status.OUTSIDE)))
                                        .orElseThrow())
                        .contains(", " + text + " times the "));
    }

    @Test
    void agreementInOneMeasureDoesNotHideThatNothingWasAnswered() {
        LiveComparison dead = single(CLOSE, compared(Measures.THROUGHPUT, 0, 0, Status.OUTSIDE));

        assertThat(LiveAnswer.of(RUN, dead).orElseThrow()).contains(" However, the throughput was 0/s in the live run");
        assertThat(summary(RUN, dead)).contains("✗ The simulation is off for the throughput.");
    }

    @Test
    void latenciesDoNotPassWithoutTheShareThatTheyLeaveOut() {
        for (String lost : List.of(Measures.LOST, Measures.LOST_OPERATIONS, "db." + Measures.LOST)) {
            assertThat(summary(RUN, single(CLOSE, GAP, RATE, compared(lost, 3, 0.1, Status.OUTSIDE))))
                    .contains("✗ The simulation is off for the share of");
        }
    }

    @Test
    void aMeasureWithoutARatioIsNotPassedOver() {
        Compared none = new Compared(
                Measures.THROUGHPUT,
                Measures.named(Measures.THROUGHPUT).orElseThrow().unit(),
                estimate(22, 1),
                estimate(0, 0),
                Basis.RATIO,
                null,
                0.2,
                Status.UNDECIDED,
                List.of());

        assertThat(LiveAnswer.of(RUN, single(CLOSE, none)).orElseThrow())
                .contains(" However, the throughput was 0/s in the live run and 22");
    }

    @Test
    void moreLiveTrialsAreNotAdvisedForVariantsThatTheSimulationDoesNotOrder() {
        LiveComparison alike = new LiveComparison(
                0.95,
                List.of(variant("a", CLOSE), variant("b", CLOSE)),
                List.of(new Ranking("write.p99", Verdict.Status.UNDECIDED, List.of())),
                List.of(),
                List.of());

        assertThat(summary(RUN, alike))
                .contains("There is no ranking to confirm")
                .doesNotContain("too few");
    }

    @Test
    void aValueWithoutAnIntervalClaimsAndPromisesNothing() {
        LiveComparison once = single(compared("all.p99", 1.55, 0, Status.UNDECIDED));

        assertThat(LiveAnswer.of(PASSED, once).orElseThrow())
                .endsWith(" in the live run and 1.00 ms in the simulation.");
        assertThat(summary(PASSED, once)).contains("too few").doesNotContain("should be enough");
    }

    @Test
    void aLowerBoundIsNotStatedAsAValue() {
        RunRecord unended = new SampleSweep()
                .trials(2)
                .at()
                .samples(Measures.LEADERLESS_MEAN, List.of(1e6, 2e6), List.of(1))
                .run();

        assertThat(LiveAnswer.of(unended, single(compared(Measures.LEADERLESS_MEAN, 1.5, 0, Status.UNDECIDED)))
                        .orElseThrow())
                .contains(" was 1.50 ms or more in the live run; the trial ended too early");
    }

    @Test
    void aSimulatedLowerBoundIsNotStatedAsAValue() {
        Compared plain = compared("write.p99", 0.5, 0.03, Status.OUTSIDE);
        LiveComparison comparison = single(new Compared(
                plain.name(),
                plain.unit(),
                LowerBounds.of(plain.simulated()),
                plain.measured(),
                plain.basis(),
                plain.apart(),
                plain.tolerance(),
                plain.status(),
                List.of()));
        Screen screen = new Screen(new TextStyle(false, true, 300));
        new LiveText(RUN, comparison).addAll(screen);

        assertThat(LiveAnswer.of(RUN, comparison).orElseThrow())
                .endsWith(" in the live run and 1.00 ms or more in the simulation.");
        assertThat(screen.render()).containsOnlyOnce("≥").contains("≥ 1.00 ms");
    }

    @Test
    void variantsThatTieLiveAreNotPromisedARanking() {
        LiveComparison.Pair tie = new LiveComparison.Pair(
                "a", "b", estimate(-1e6, 1e4), estimate(0, 1e4), LiveComparison.Agreement.LEANS_AWAY);
        LiveComparison tied = new LiveComparison(
                0.95,
                List.of(variant("a", CLOSE), variant("b", CLOSE)),
                List.of(new Ranking("write.p99", Verdict.Status.UNDECIDED, List.of(tie))),
                List.of(),
                List.of());

        assertThat(summary(RUN, tied))
                .containsIgnoringWhitespaces("too few to judge the ranking; 6 would help, but may not be enough");
    }

    @Test
    void zeroInBothRunsNeitherConfirmsNorNeedsMoreTrials() {
        Compared zero = new Compared(
                Measures.LEADERLESS_MEAN,
                CLOSE.unit(),
                estimate(0, 0),
                estimate(0, 0),
                Basis.RATIO,
                estimate(1, 0),
                0.2,
                Status.UNDECIDED,
                List.of());

        assertThat(summary(RUN, single(CLOSE, GAP, RATE, zero)))
                .contains("both 0")
                .endsWith(ALL_CLOSE);
        assertThat(summary(RUN, single(zero))).contains("does not judge");
    }

    @Test
    void nothingComparedIsNoAgreement() {
        assertThat(summary(RUN, single(CLOSE, GAP)))
                .containsIgnoringWhitespaces(
                        "? The simulation", "The throughput was not compared, because at least one run has no value.");
        assertThat(summary(RUN, single()))
                .contains("? This run does not judge the simulation")
                .doesNotContain("✓");
        assertThat(page(RUN, single())).doesNotContain("within tolerance for");
    }

    @Test
    void anAskedMeasureThatOneVariantLacksIsNoAgreement() {
        List<OfVariant> variants = List.of(variant("a", CLOSE, GAP, RATE), variant("b", CLOSE, GAP));

        assertThat(summary(RUN, new LiveComparison(0.95, variants, List.of(), List.of(), List.of())))
                .containsIgnoringWhitespaces(
                        "? The simulation",
                        "The throughput of 'b' was not compared, because at least one run has no value.");
    }

    @Test
    void variantsAreListedInTheOrderOfTheSimulation() {
        Compared slow = new Compared(
                CLOSE.name(),
                CLOSE.unit(),
                estimate(9e9, 0),
                estimate(9e9, 0),
                Basis.RATIO,
                CLOSE.apart(),
                0.2,
                Status.INSIDE,
                List.of());
        Pair pair = new Pair("quick", "slow", estimate(-1, 0), estimate(-1, 2), Agreement.LEANS);
        LiveComparison both = new LiveComparison(
                0.95,
                List.of(variant("slow", slow), variant("quick", CLOSE)),
                List.of(new Ranking("write.p99", Verdict.Status.UNDECIDED, List.of(pair))),
                List.of(),
                List.of());

        assertThat(summary(RUN, both))
                .containsSubsequence(
                        "\nquick ", "\nslow ", "puts quick ahead of slow, as does the live run, but not significantly.")
                .contains("too few to judge the ranking")
                .doesNotContain("confirmed");
    }

    @Test
    void aBusyMachineComesFirstEverywhereAndPreventsAVerdict() {
        RunRecord busy = RUN.noting(List.of(BUSY)).under(Map.of(Circumstance.BUSY, BUSY));
        Optional<LiveComparison> beside = Optional.of(single(CLOSE));

        assertThat(TextReport.render(busy, beside, TextStyle.PLAIN))
                .startsWith(BUSY)
                .containsOnlyOnce(BUSY);
        assertThat(TextReport.render(busy, TextStyle.PLAIN)).startsWith(BUSY);
        assertThat(JsonReport.of(busy, beside, null)).contains("\"answer\" : \"" + BUSY, "\"machineTooBusy\" : true");
        assertThat(page(busy, single(CLOSE))).contains("</h1><p class=\"banner undecided\">" + BUSY);
        assertThat(summary(busy, single(CLOSE)))
                .endsWith("? This run does not judge the simulation, because the machine was too busy.\n");
        assertThat(JsonReport.of(RUN, beside, null)).doesNotContain("busy", "Busy");
    }

    @Test
    void aStoredRunThatHasTheNoteOnlyInItsComparisonSaysItFirstToo(@TempDir Path path) throws IOException {
        LiveComparison stored = new LiveComparison(0.95, single(CLOSE).variants(), List.of(), List.of(), List.of(BUSY));
        RunFolder folder = RunFolder.create(path);
        folder.write(RUN);
        new LiveFiles(folder).write(stored);
        Path file = folder.file(RunFolder.RUN);
        ObjectNode old = (ObjectNode) new JsonMapper().readTree(Files.readString(file));
        old.remove("setup");
        Files.writeString(file, old.toString());

        assertThat(TextReport.render(folder.read(), Optional.of(stored), TextStyle.PLAIN))
                .startsWith(BUSY);
    }

    @Test
    void aLiveRunHasOneEndingAndFitsAScreen() {
        List<OfVariant> many = IntStream.range(0, 30)
                .mapToObj(i -> variant("policy-" + i, compared("all.p99", 1.8, 0.1, Status.OUTSIDE)))
                .toList();
        Pair pair = new Pair("policy-0", "policy-1", estimate(-1, 0), estimate(-1, 2), Agreement.LEANS);
        List<Ranking> rankings = Stream.of("write.mean", "write.p50", "write.p99")
                .map(measure -> new Ranking(measure, Verdict.Status.UNDECIDED, List.of(pair)))
                .toList();
        Optional<LiveComparison> off = Optional.of(new LiveComparison(0.95, many, rankings, List.of(), List.of()));
        String screen = TextReport.render(PASSED, off, new TextStyle(false, true, 80, 22));

        assertThat(screen.lines()).hasSizeLessThanOrEqualTo(22).allMatch(line -> line.length() <= 80);
        assertThat(screen.substring(screen.lastIndexOf("\n\n")).replaceAll("\\s+", " "))
                .containsSubsequence("was 1.80 times the simulated value in every variant.", "✗ The simulation is off");
        assertThat(screen).contains("policy-0 ");
        assertThat(TextReport.render(PASSED, off, new TextStyle(false, true, 300)))
                .containsOnlyOnce("ahead of")
                .containsPattern("held\\.[^\\n]*\\n✗ The simulation is off")
                .doesNotContain("Passed");
    }

    @Test
    void tooFewTrialsAreSaidOnceInPlaceOfIntervals() {
        LiveComparison vague = single(compared("all.p99", 1.55, 1.55, Status.UNDECIDED));
        assertThat(LiveAnswer.of(PASSED, vague).orElseThrow())
                .endsWith(" was 1.55 ms in the live run and 1.00 ms in the simulation.");
        Screen screen = new Screen(new TextStyle(false, true, 300));
        new LiveText(PASSED, vague).addAll(screen);
        assertThat(screen.render()).contains("× 1.55").doesNotContain("interval", "% CI", "Too few");
        assertThat(TextReport.render(PASSED, Optional.of(vague), screen.style()))
                .containsOnlyOnce("too few")
                .doesNotContain("% interval", "% CI");
    }

    private static String summary(RunRecord run, LiveComparison comparison) {
        Screen screen = new Screen(new TextStyle(false, true, 300));
        LiveText text = new LiveText(run, comparison);
        text.addKeyMeasures(screen);
        LiveText.point(screen, Path.of("runs/my run"));
        return screen.render() + text.verdict(screen.style());
    }

    private static String page(RunRecord run, LiveComparison comparison) {
        LiveRecord live = new LiveRecord("Docker", List.of(), List.of(), List.of(), List.of());
        return HtmlReport.render(run, Optional.of(new LiveResults(live, Optional.empty(), Optional.of(comparison))));
    }

    private static LiveComparison single(Compared... measures) {
        return new LiveComparison(0.95, List.of(variant("", measures)), List.of(), List.of(), List.of());
    }

    private static OfVariant variant(String name, Compared... measures) {
        AgainstItself unknown = new AgainstItself(Verdict.Status.UNDECIDED, 1, "Too few.");
        return new OfVariant(name, 20, 2, List.of(), List.of(measures), List.of(), unknown);
    }

    private static Compared compared(String name, double ratio, double half, Status status) {
        return new Compared(
                name,
                Measures.named(name).orElseThrow().unit(),
                estimate(1e6, 1e4),
                estimate(1e6 * ratio, 0),
                Basis.RATIO,
                estimate(ratio, half),
                0.2,
                status,
                List.of());
    }

    private static Estimate estimate(double value, double half) {
        return new Estimate(value, value - half, value + half, 0.95, 20);
    }
}
