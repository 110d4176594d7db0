package dev.drydock.live.comparison;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.drydock.record.Checks;
import dev.drydock.record.Circumstance;
import dev.drydock.record.LatencyBlock;
import dev.drydock.record.LiveComparison;
import dev.drydock.record.LiveComparison.Agreement;
import dev.drydock.record.LiveComparison.Compared;
import dev.drydock.record.LiveComparison.OfVariant;
import dev.drydock.record.LiveComparison.Status;
import dev.drydock.record.LiveRecord;
import dev.drydock.record.LiveRecord.Kind;
import dev.drydock.record.LiveRecord.Sampled;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.Measures;
import dev.drydock.record.RunRecord;
import dev.drydock.record.TimelineEvent;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.TrialRecordBuilder;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.VariantRecordBuilder;
import dev.drydock.record.Verdict;
import dev.drydock.record.course.Completeness;
import dev.drydock.record.course.LowerBounds;
import dev.drydock.record.course.Miss;
import dev.drydock.record.files.LiveFiles;
import dev.drydock.record.files.RunFolder;
import dev.drydock.sim.fault.ActiveFaults;
import dev.drydock.stats.Summaries;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;
import org.apache.commons.math3.stat.inference.KolmogorovSmirnovTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LiveComparerTest {
    private static final String BUSY = "The machine was too busy for this run.";

    @Test
    void everyFigureOfALatencyCanBeResampled() {
        BlockQuantile blocks = new BlockQuantile(new Runs(3, 1).run(1).blocks());
        for (String figure : Measures.SERVICE_FIGURES) {
            assertThat(blocks.widen(new ComparedSide(1, 1, 1, 1), BlockQuantile.percentile(figure), 0.95)
                            .low())
                    .as(figure)
                    .isStrictlyBetween(0.0, 1.0);
        }
    }

    @Test
    void aServiceMayHaveTheNameOfAKindOfOperation() {
        Runs.Made simulated = new Runs(1, 1).with("write.errors", 0.1).run(10);
        Runs.Made measured = new Runs(2, 1).with("write.errors", 0.1).run(2);

        assertThat(compare(simulated, measured, Runs.NOTHING_SEEN)
                        .variants()
                        .getFirst()
                        .named("write.errors"))
                .map(Compared::status)
                .contains(Status.INSIDE);
    }

    @ParameterizedTest
    @CsvSource({
        ",, false",
        "NO_TARGET crash,, true",
        "NO_TARGET crash, NO_TARGET crash, false",
        "NO_TARGET crash, NO_TARGET pause, true",
        "APPARATUS crash, NO_TARGET crash, true",
        "TOO_LATE a;TOO_LATE b;TOO_LATE c;APPARATUS d, TOO_LATE a;TOO_LATE b;TOO_LATE c;TOO_LATE d, true",
        "NO_TARGET crash, TOO_LATE pause;NO_TARGET crash, false",
        "NO_TARGET crash, old, false",
        "old, NO_TARGET crash, false",
        "old,, true",
        ", NO_TARGET crash, false"
    })
    void aFaultThatOnlyTheLiveRunMissedGivesNoVerdict(String live, String simulated, boolean undecided) {
        LiveComparison comparison = compare(
                missing(new Runs(1, 1).run(10), simulated, "at 2 s"),
                missing(new Runs(2, 3).run(3), live, "at 2.1 s"),
                Runs.NOTHING_SEEN);

        assertFlawed(comparison, undecided, "at 2.1 s");
    }

    @ParameterizedTest
    @CsvSource({"0, 0, false", "1, 0, true", "2, 2, false", "3, 2, true", "0, 1, false"})
    void aRepeatedFaultThatHitsLessOftenLiveGivesNoVerdict(int live, int simulated, boolean undecided) {
        LiveComparison comparison = compare(
                hitting(new Runs(1, 1).run(10), simulated), hitting(new Runs(2, 3).run(3), live), Runs.NOTHING_SEEN);

        assertFlawed(comparison, undecided, "found no node");
    }

    private static Runs.Made hitting(Runs.Made made, int misses) {
        VariantRecord only = made.run().variants().getFirst();
        List<TimelineEvent> remarks = Collections.nCopies(
                misses, new TimelineEvent(0, TimelineEvent.Kind.REMARK, "-", 0, ActiveFaults.NO_VICTIM));
        VariantRecord remarked = VariantRecordBuilder.builder(only)
                .trials(only.trials().stream()
                        .map(trial -> TrialRecordBuilder.builder(trial)
                                .timeline(remarks)
                                .build())
                        .toList())
                .build();
        return new Runs.Made(made.run().withVariants(List.of(remarked)), made.blocks());
    }

    /** Without a flaw, these runs differ beyond their tolerances. */
    private static void assertFlawed(LiveComparison comparison, boolean flawed, String why) {
        assertThat(comparison.holds()).isFalse();
        assertThat(comparison.variants().getFirst().againstItself().sentence().contains(why))
                .isEqualTo(flawed);
        assertThat(comparison.variants().getFirst().measures().stream()
                        .noneMatch(each -> each.status() == Status.OUTSIDE))
                .isEqualTo(flawed);
    }

    /** A verdict that is "old" has only its text. */
    private static Verdict incomplete(String misses, String text) {
        return misses.equals("old")
                ? Verdict.broken(Checks.COMPLETE, text)
                : Completeness.verdict(Stream.of(misses.split(";"))
                        .map(each -> each.split(" "))
                        .map(words -> new Miss(Miss.Kind.valueOf(words[0]), words[1], text))
                        .toList());
    }

    private static Runs.Made missing(Runs.Made made, String misses, String text) {
        VariantRecord only = made.run().variants().getFirst();
        List<Verdict> checks = misses == null ? List.of() : List.of(incomplete(misses, text));
        VariantRecord checked = VariantRecordBuilder.builder(only)
                .trials(only.trials().stream()
                        .map(trial -> trial.withVerdicts(checks))
                        .toList())
                .build();
        return new Runs.Made(made.run().withVariants(List.of(checked)), made.blocks());
    }

    /** The trials last 60 s, so the simulated ones wait longer. */
    @ParameterizedTest
    @CsvSource({"0.2, 40, 0, true", "0.2, 20, 0, false", "0, 40, 0, false", "0.2, 20, 0.2, true", "0, 20, 0.2, false"})
    void requestsThatOnlyOneRunWaitsForGiveNoVerdict(
            double openLive, double slowestSeconds, double errors, boolean undecided) {
        Runs.Made simulated = new Runs(1, 1)
                .with("sojourn.max", slowestSeconds * Runs.SECOND)
                .with(Measures.ERRORS, errors)
                .run(10);
        Runs.Made live = new Runs(2, 3).with(Measures.UNFINISHED, openLive).run(3);

        assertFlawed(compare(simulated, live, Runs.NOTHING_SEEN), undecided, "only one run waited");
    }

    @Test
    void aTrialThatWasStoppedWithOpenRequestsGivesNoVerdict() {
        for (double open : new double[] {0, 0.3}) {
            Runs.Made slow = new Runs(2, 3).with(Measures.UNFINISHED, open).run(1);
            Runs.Made stopped = new Runs.Made(slow.run().stopped(List.of()), slow.blocks());

            assertThat(compare(new Runs(1, 1).run(10), stopped, Runs.NOTHING_SEEN)
                            .holds())
                    .isEqualTo(open > 0);
        }
    }

    @Test
    void theSameDistributionsAreInside() {
        OfVariant variant = compared(1, 12, Runs.NOTHING_SEEN).variants().getFirst();
        assertThat(variant.measures())
                .hasSizeGreaterThan(5)
                .allMatch(each ->
                        each.status() == (each.name().equals(Measures.ERRORS) ? Status.UNDECIDED : Status.INSIDE));
        assertThat(variant.faults()).singleElement().satisfies(fault -> {
            assertThat(fault.name()).isEqualTo("1. crash");
            assertThat(fault.status()).isEqualTo(Status.INSIDE);
            assertThat(fault.apart().value()).isCloseTo(1, within(0.1));
        });
        assertThat(variant.kinds())
                .singleElement()
                .satisfies(kind -> assertThat(kind.distance()).isLessThan(0.03));
    }

    @Test
    void aFewLiveTrialsThatDifferDecideNothingHoweverSteadyTheSimulationIs() {
        VariantRecord steady = new Runs(1, 1).variant(new TreeMap<>(), 20);
        VariantRecord live = new Runs(2, 1).variant(new TreeMap<>(), 3);
        assertThat(throughput(steady, live, 99, 100, 101)).isEqualTo(Status.INSIDE);
        assertThat(throughput(steady, live, 80, 100, 120)).isEqualTo(Status.UNDECIDED);
    }

    @Test
    @Tag("simulation")
    void oneOutageOfARealStoreDecidesNothingHoweverSteadyItsModelIs() {
        Runs.Made simulated = new Runs(1, 1).run(20);
        for (double scale : List.of(1.0, 1.7)) {
            Runs.Made own = new Runs(2, scale).run(1);
            OfVariant real = compare(simulated, ofZooKeeper(own), Runs.NOTHING_SEEN)
                    .variants()
                    .getFirst();
            assertThat(real.named("leaderless.total").orElseThrow().status()).isEqualTo(Status.UNDECIDED);
            assertThat(real.faults().getFirst().status()).isEqualTo(Status.UNDECIDED);
        }
        LiveComparison far = compare(simulated, ofZooKeeper(new Runs(2, 5).run(1)), Runs.NOTHING_SEEN);
        assertThat(far.variants().getFirst().faults().getFirst().status()).isEqualTo(Status.OUTSIDE);
        assertThat(far.notes()).contains(RealStore.ASSUMPTION);
        assertThat(far.variants().getFirst().named("write.p50").orElseThrow().suggestions())
                .anyMatch(why -> why.contains("ZooKeeper 3.8.0 needs for its disk"));
    }

    private static Runs.Made ofZooKeeper(Runs.Made live) {
        return new Runs.Made(live.run().under(Map.of(Circumstance.SYSTEM, "ZooKeeper 3.8.0")), live.blocks());
    }

    @Test
    @Tag("simulation")
    void aDelayThatIsTooShortIsNoCause() {
        for (long start : List.of(100_000_000L, Runs.SECOND)) {
            List<Sampled> sampled = List.of(new Sampled(Kind.START, "n1", 1, List.of(start)));
            LiveRecord live = new LiveRecord("Docker", List.of(), sampled, List.of(), List.of());
            assertThat(compared(2, 1, live)
                            .variants()
                            .getFirst()
                            .faults()
                            .getFirst()
                            .suggestions())
                    .hasSize(start == Runs.SECOND ? 1 : 0);
        }
    }

    @Test
    void timesWithoutALeaderThatHadNotEndedAreNeverInside() {
        VariantRecord run = new Runs(1, 1).variant(new TreeMap<>(), 20);
        ComparedMeasures cut =
                new ComparedMeasures(run, run, List.of(), Tolerances.DEFAULT, 0.95, false, 0, 21_500_000_000L);

        assertThat(List.of(cut.measures().getFirst(), cut.faults().getFirst()))
                .allMatch(each ->
                        each.status() == Status.UNDECIDED && each.apart().low() < 1);
    }

    /** The simulated value is 100 in each case. */
    @ParameterizedTest
    @CsvSource({"true, 300, UNDECIDED", "true, 30, OUTSIDE", "false, 30, UNDECIDED", "false, 300, OUTSIDE"})
    void aLowerBoundDecidesOnlyIfItIsTheLargerValue(boolean isSimulated, double live, Status status) {
        Compared compared = new ComparedMeasures(
                        leaderless(100, isSimulated),
                        leaderless(live, !isSimulated),
                        List.of(),
                        Tolerances.DEFAULT,
                        0.95,
                        false,
                        0,
                        Long.MAX_VALUE)
                .measures()
                .getLast();

        assertThat(compared.status()).isEqualTo(status);
        assertThat(LowerBounds.includes(compared.simulated())).isEqualTo(isSimulated);
        assertThat(LowerBounds.includes(compared.measured())).isEqualTo(!isSimulated);
    }

    private static VariantRecord leaderless(double millis, boolean unended) {
        MeasureSummary summary = Summaries.summarise(
                Measures.named(Measures.LEADERLESS_TOTAL).orElseThrow(),
                Stream.of(0.98, 0.99, 1.0, 1.01, 1.02)
                        .map(each -> each * millis * 1e6)
                        .toList(),
                unended ? List.of(4) : List.of(),
                Double.POSITIVE_INFINITY,
                0.95);
        return VariantRecordBuilder.builder(new Runs(1, 1).variant(new TreeMap<>(), 5))
                .summary(List.of(summary))
                .build();
    }

    private static Status throughput(VariantRecord simulated, VariantRecord live, double... trials) {
        MeasureSummary summary = Summaries.summarise(
                Measures.named(Measures.THROUGHPUT).orElseThrow(),
                Arrays.stream(trials).boxed().toList(),
                0.95);
        VariantRecord changed = new VariantRecord(
                live.settings(),
                live.traceHash(),
                live.trialsDone(),
                List.of(summary),
                live.verdicts(),
                live.expectations(),
                live.trials(),
                live.latencies());
        return new ComparedMeasures(simulated, changed, List.of(), Tolerances.DEFAULT, 0.95, false, 0, Long.MAX_VALUE)
                .measures()
                .getLast()
                .status();
    }

    @Test
    void aShiftedOneIsOutsideAndTheRecordSaysWhy() {
        LiveRecord live = new LiveRecord(
                "Docker",
                List.of(),
                List.of(new Sampled(Kind.DISK_SYNC, "n1", 100, List.of(8_000_000L, 9_000_000L, 10_000_000L))),
                List.of(),
                List.of());
        LiveComparison comparison = onABusyMachine(live);
        OfVariant variant = comparison.variants().getFirst();
        for (String name : List.of("write.p50", "write.p99", "leaderless.total", Tolerances.LEADERLESS_MEDIAN)) {
            Compared compared = variant.named(name).orElseThrow();
            assertThat(compared.status()).as(name).isEqualTo(Status.OUTSIDE);
            assertThat(compared.apart().value()).isCloseTo(2, within(0.5));
            assertThat(compared.suggestions())
                    .as(name)
                    .anyMatch(why -> why.contains("Journal syncs took 9.00 ms at the median"))
                    .contains(BUSY);
        }
        assertThat(variant.named("throughput").orElseThrow().status()).isEqualTo(Status.INSIDE);
        assertThat(variant.kinds().getFirst().distance()).isCloseTo(0.51, within(0.04));
    }

    @Test
    void aBusyMachineAloneFailsNoComparison() {
        RunRecord run = new Runs(2, 1.1).run(3).run();
        Runs.Made busy = new Runs.Made(run.under(Map.of(Circumstance.BUSY, BUSY)), List.of());

        LiveComparison comparison = compare(new Runs(1, 1).run(10), busy, Runs.NOTHING_SEEN);

        assertThat(comparison.notes()).contains(BUSY);
        assertThat(comparison.holds()).isTrue();
    }

    @Test
    void aBusyMachineIsSaidFirstAndLinksAreOneReason() {
        List<Sampled> sampled = new ArrayList<>();
        sampled.add(new Sampled(Kind.DISK_SYNC, "n1", 100, List.of(8_000_000L, 9_000_000L, 10_000_000L)));
        sampled.add(new Sampled(Kind.LATE, "load", 100, List.of(0L, 40_000_000L)));
        for (int i = 2; i <= 5; i++) {
            sampled.add(new Sampled(Kind.DELAY_WANTED, "n1->n" + i, 100, List.of(10_000_000L)));
            sampled.add(new Sampled(Kind.DELAY_ADDED, "n1->n" + i, 100, List.of(i * 10_000_000L)));
        }
        LiveRecord live = new LiveRecord("Docker", List.of(), sampled, List.of(), List.of());
        List<String> suggestions = onABusyMachine(live).suggestions();

        assertThat(suggestions).hasSize(3).startsWith(BUSY);
        assertThat(suggestions.getLast())
                .isEqualTo("4 of 4 links added more delay than planned; the worst, n1->n5, should have added"
                        + " 10.0 ms at the median but added 50.0 ms.");
    }

    @Test
    @Tag("simulation")
    void oneLiveTrialIsJudgedByItsParts() {
        OfVariant same = compared(1, 1, Runs.NOTHING_SEEN).variants().getFirst();
        Compared median = same.named("write.p50").orElseThrow();
        assertThat(median.status()).isEqualTo(Status.INSIDE);
        assertThat(median.apart().low()).isLessThan(median.apart().value());
        assertThat(same.againstItself().status()).isEqualTo(Verdict.Status.UNDECIDED);
        assertThat(compared(2, 1, Runs.NOTHING_SEEN)
                        .variants()
                        .getFirst()
                        .named("write.p50")
                        .orElseThrow()
                        .status())
                .isEqualTo(Status.OUTSIDE);
    }

    @Test
    @Tag("simulation")
    void intervalsHoldTheTruthAsOftenAsTheySay() {
        for (int trials : new int[] {1, 6}) {
            int covered = 0;
            for (int seed = 0; seed < 25; seed++) {
                Compared median = compare(
                                new Runs(1_000 + seed, 1).run(20),
                                new Runs(9_000 + seed, 1).run(trials),
                                Runs.NOTHING_SEEN)
                        .variants()
                        .getFirst()
                        .named("write.p50")
                        .orElseThrow();
                covered += median.apart().low() <= 1 && median.apart().high() >= 1 ? 1 : 0;
            }
            // 95 % of 25 are 24; fewer than 20 occur once in two thousand runs.
            assertThat(covered).as(trials + " trials").isGreaterThan(19);
        }
    }

    @Test
    @Tag("simulation")
    void theSameThingTwiceRarelyAlarms() {
        int alarms = 0;
        int runs = 400;
        for (int seed = 0; seed < runs; seed++) {
            VariantRecord variant = new Runs(seed, 1).variant(new TreeMap<>(), 12);
            alarms += SplitTrials.of(variant, Tolerances.DEFAULT, 0.95).status() == Verdict.Status.BROKEN ? 1 : 0;
        }
        // At most 5 % with Holm's correction: more than 36 of 400 occur once in two thousand runs.
        assertThat(alarms).isBetween(1, 36);
    }

    @Test
    @Tag("simulation")
    void aSweepAlarmsNoMoreOftenThanOneVariant() {
        Random random = new Random(1);
        VariantRecord any = new Runs(1, 1).variant(new TreeMap<>(), 6);
        int alarms = 0;
        for (int seed = 0; seed < 400; seed++) {
            List<VariantRecord> variants = new ArrayList<>();
            for (int i = 0; i < 6; i++) {
                List<Double> steady = random.doubles(6, 5e6, 6e6).boxed().toList();
                variants.add(new VariantRecord(
                        named("v" + i),
                        "0",
                        6,
                        List.of(Summaries.summarise(Measures.named("write.p50").orElseThrow(), steady, 0.95)),
                        List.of(),
                        List.of(),
                        any.trials(),
                        new TreeMap<>()));
            }
            Runs.Made run = new Runs.Made(Runs.run(variants), List.of());
            alarms += compare(run, run, Runs.NOTHING_SEEN).holds() ? 0 : 1;
        }
        assertThat(alarms).isBetween(1, 36);
    }

    @Test
    void aMachineThatChangesFromTrialToTrialIsNotTrusted() {
        List<Double> alternating = List.of(6.5e6, 5.0e6, 6.6e6, 5.2e6, 6.4e6, 4.8e6);
        VariantRecord variant = new Runs(1, 1)
                .variant(new TreeMap<>(), 6)
                .withSummary(
                        List.of(Summaries.summarise(Measures.named("write.p50").orElseThrow(), alternating, 0.95)));
        LiveComparison.AgainstItself same = SplitTrials.of(variant, Tolerances.DEFAULT, 0.95);
        assertThat(same.status()).isEqualTo(Verdict.Status.BROKEN);
        assertThat(same.sentence())
                .startsWith("This comparison cannot be trusted")
                .contains("write.p50");
    }

    @Test
    void rankingsAgreeOrNot() {
        VariantRecord slow = new Runs(1, 1.5).variant(named("slow"), 10);
        VariantRecord fast = new Runs(2, 1).variant(named("fast"), 10);
        VariantRecord slower = new Runs(3, 2).variant(named("fast"), 10);
        assertThat(ranked(List.of(fast, slow), List.of(slow, fast))).containsExactly(Agreement.AGREES);
        assertThat(ranked(List.of(fast, slow), List.of(slow, slower))).containsExactly(Agreement.CONTRADICTS);
    }

    @Test
    void aVariantWithoutALiveValueLeavesTheRankingUndecided() {
        VariantRecord fast = new Runs(1, 1).variant(named("fast"), 10);
        VariantRecord slow = new Runs(2, 2).variant(named("slow"), 10);
        RunRecord simulated = Runs.run(List.of(fast, slow, new Runs(3, 4).variant(named("third"), 10)));

        assertThat(Rankings.of(simulated, Runs.run(List.of(fast, slow, losing("third", 1))), "write.p50", 0.95))
                .hasValueSatisfying(ranking -> assertThat(ranking.status()).hasToString("UNDECIDED"));
        assertThat(ranked(List.of(fast, slow), List.of(fast, losing("slow", 1))))
                .containsExactly(Agreement.LEANS_AWAY);
    }

    @Test
    void variantsAreRankedByLostRequestsIfTheSimulationTellsThemApart() {
        assertThat(compare(losing(0, 0.25), losing(0.25, 0), Runs.NOTHING_SEEN).rankings())
                .singleElement()
                .satisfies(ranking -> {
                    assertThat(ranking.measure()).isEqualTo(Measures.LOST);
                    assertThat(ranking.pairs().getFirst().agreement()).isEqualTo(Agreement.CONTRADICTS);
                });
        assertThat(compare(losing(0, 0), losing(0.25, 0), Runs.NOTHING_SEEN).rankings())
                .isEmpty();
    }

    @Test
    void aRealProxyIsAPossibleCauseInBothDirections() {
        RunRecord live = losing(0.5, 0.1).run().under(Map.of(Circumstance.SYSTEM, "haproxy"));
        assertThat(compare(losing(0.1, 0.5), new Runs.Made(live, List.of()), Runs.NOTHING_SEEN)
                        .variants())
                .hasSize(2)
                .allSatisfy(variant -> assertThat(
                                variant.named(Measures.LOST).orElseThrow().suggestions())
                        .singleElement()
                        .asString()
                        .startsWith("The model is not haproxy itself"));
    }

    private static Runs.Made losing(double first, double second) {
        return new Runs.Made(Runs.run(List.of(losing("a", first), losing("b", second))), List.of());
    }

    private static VariantRecord losing(String policy, double share) {
        VariantRecord base = new Runs(1, 1).variant(named(policy), 4);
        List<Double> shares = List.of(share, 1.01 * share, 1.02 * share, share);
        MeasureSummary lost = Summaries.summarise(Measures.named(Measures.LOST).orElseThrow(), shares, 0.95);
        List<TrialRecord> trials = base.trials().stream()
                .map(each -> new TrialRecord(
                        each.number(),
                        each.seed(),
                        "0",
                        1,
                        60 * Runs.SECOND,
                        new TreeMap<>(Map.of(Measures.LOST, shares.get(each.number() - 1))),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of()))
                .toList();
        return new VariantRecord(base.settings(), "0", 4, List.of(lost), List.of(), List.of(), trials, new TreeMap<>());
    }

    private static List<Agreement> ranked(List<VariantRecord> simulated, List<VariantRecord> measured) {
        return Rankings.of(Runs.run(simulated), Runs.run(measured), "write.p50", 0.95).orElseThrow().pairs().stream()
                .map(LiveComparison.Pair::agreement)
                .toList();
    }

    private static SortedMap<String, String> named(String policy) {
        return new TreeMap<>(Map.of("policy", policy));
    }

    @Test
    void theDistanceIsThatOfKolmogorovAndSmirnov() {
        Random random = new Random(7);
        double[] one = random.doubles(500, 1_000, 2_000).map(Math::rint).toArray();
        double[] other = random.doubles(300, 1_200, 2_040).map(Math::rint).toArray();
        assertThat(Distributions.distance(histogram(one), histogram(other)))
                .isCloseTo(new KolmogorovSmirnovTest().kolmogorovSmirnovStatistic(one, other), within(0.005));
    }

    private static Histogram histogram(double[] values) {
        Histogram histogram = new Histogram(3);
        for (double value : values) {
            histogram.recordValue((long) value);
        }
        return histogram;
    }

    @Test
    @Tag("simulation")
    void itsFilesReadBack(@TempDir Path folder) {
        LiveFiles files = new LiveFiles(RunFolder.create(folder));
        LiveComparison comparison = compared(2, 6, Runs.NOTHING_SEEN);
        files.write(comparison);
        files.write(Runs.NOTHING_SEEN);
        List<LatencyBlock> blocks = new Runs(3, 1).run(2).blocks();
        files.write(blocks, 0, 10_000_000_000L);
        assertThat(files.comparison()).contains(comparison);
        assertThat(files.live()).contains(Runs.NOTHING_SEEN);
        assertThat(files.blocks()).isEqualTo(blocks);
    }

    private static LiveComparison onABusyMachine(LiveRecord live) {
        Runs.Made slow = new Runs(2, 2).run(12);
        return compare(
                new Runs(1, 1).run(20),
                new Runs.Made(slow.run().noting(List.of(BUSY)).under(Map.of(Circumstance.BUSY, BUSY)), slow.blocks()),
                live);
    }

    private static LiveComparison compared(double scale, int trials, LiveRecord live) {
        return compare(new Runs(1, 1).run(20), new Runs(2, scale).run(trials), live);
    }

    private static LiveComparison compare(Runs.Made simulated, Runs.Made measured, LiveRecord live) {
        ModelAssumptions assumed =
                new ModelAssumptions(List.of(new Sampled(Kind.DISK_SYNC, "", 1, List.of(1_000_000L))), times -> false);
        return LiveComparer.of(
                new LiveComparer.Input(simulated.run(), measured.run(), measured.blocks(), live, assumed),
                Tolerances.DEFAULT);
    }
}
