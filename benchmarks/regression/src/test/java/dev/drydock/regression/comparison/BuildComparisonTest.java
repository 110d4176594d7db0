package dev.drydock.regression.comparison;

import static dev.drydock.regression.comparison.GivenRace.pair;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.drydock.regression.Benchmark;
import dev.drydock.regression.BrokenBenchmark;
import dev.drydock.regression.BuildVerdict;
import dev.drydock.regression.ComparedBenchmark;
import dev.drydock.regression.ComparedBenchmark.Change;
import dev.drydock.regression.ComparedBenchmark.Count;
import dev.drydock.regression.ProcessTurn;
import dev.drydock.regression.comparison.BenchmarkOutcome.Broken;
import dev.drydock.regression.comparison.BenchmarkOutcome.Compared;
import dev.drydock.regression.comparison.GivenRace.Given;
import dev.drydock.regression.decision.DecisionRule;
import dev.drydock.regression.history.ResultFile;
import dev.drydock.regression.history.ResultHistory;
import dev.drydock.regression.history.ResultJson;
import dev.drydock.stats.Steps.Step;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.DoubleSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The loop over benchmarks, with the turns of the pairs given. */
class BuildComparisonTest {
    private static final double[] SAME = {0.4, -0.9, 1.1, 0.2, -0.6, 0.7};
    private static final double[] SLOWER = {10.2, 11.9, 9.6, 12.4, 11.1, 10.7};

    private final GivenRace race = new GivenRace();
    private final List<String> heard = new ArrayList<>();
    private Runnable afterPair = () -> {};

    private final ComparisonProgress progress = new ComparisonProgress() {
        @Override
        public void pair(Benchmark benchmark, int number, int pair, Optional<Change> soFar) {
            heard.add(benchmark.name() + " " + pair);
            afterPair.run();
        }

        @Override
        public void countsChanged(Benchmark benchmark, Map<String, Count> changed) {
            heard.add("changed " + changed.keySet());
        }

        @Override
        public void again(Benchmark benchmark, Change slower) {
            heard.add("again");
        }

        @Override
        public void done(BenchmarkOutcome outcome) {
            heard.add("done");
        }
    };

    private BuildComparison comparison;
    private Shard shard = Shard.ALL;
    private TimeBudget budget = TimeBudget.NONE;

    /** A budget for this many pairs, of ten seconds each. */
    private void allow(int pairs) {
        budget = new TimeBudget(
                Optional.of(Duration.ofSeconds(10L * pairs)), () -> race.measured.size() * 10_000_000_000L);
    }

    private static String verdict(BenchmarkOutcome outcome) {
        return outcome.benchmark().name() + " "
                + (outcome instanceof Compared compared ? compared.result().verdict() : "left");
    }

    private List<BenchmarkOutcome> run() {
        comparison = new BuildComparison(
                race,
                shard,
                DecisionRule.of(0.03, 20),
                new ComparisonOrigin("old", "new", "a machine", "", ""),
                result -> List.of("because of " + result.benchmark().name()));
        return comparison.run(progress, budget);
    }

    private Compared only() {
        List<BenchmarkOutcome> outcomes = run();
        assertThat(outcomes).singleElement().isInstanceOf(Compared.class);
        return (Compared) outcomes.getFirst();
    }

    private String savedAt = "";
    private boolean savedMean;
    private boolean savedWithJmh;

    @Test
    void aCountOfZeroIsDifferentWorkToo() {
        race.with("a", pair(1, 8, 8, 0, 5)).with("b", pair(1, 8, 8, 5, 0));

        assertThat(run()).extracting(BuildComparisonTest::verdict).containsExactly("a OTHER_WORK", "b OTHER_WORK");
    }

    @Test
    void aCountThatIsNoLongerExactIsNamed() {
        race.with("a", pair(1, 8, 8, 5, 5), pair(1, 8, 8, 5, 50));

        Compared compared = only();
        assertThat(compared.reasons()).containsExactly("events: not checked, because the new build has no exact count");
        assertThat(compared.with(List.of("a reason")).lacksCounts()).isTrue();
    }

    /** Half the work in half the time leaves the total of a turn as it was. */
    @Test
    void aCounterWithTheSameTotalInEveryTurnIsDifferentWork() {
        ProcessTurn old = new ProcessTurn(0, false, 1, 2e6, 2e6, 0, Map.of("steps", 2.0));
        ProcessTurn now = new ProcessTurn(1, false, 2, 1e6, 1e6, 0, Map.of("steps", 1.0));
        race.with("a", () -> List.of(old, now, old, now));

        Compared compared = only();
        assertThat(compared.result().verdict()).isEqualTo(BuildVerdict.OTHER_WORK);
        assertThat(compared.result().counts()).containsEntry("steps", new Count(2, 1));
    }

    @Test
    void timesThatStopBeingComparableRefuteNothing() {
        race.with("a", () -> {
            boolean late = heard.contains("again");
            double nanos = late ? 1000 : 2000;
            ProcessTurn old = new ProcessTurn(0, false, 50, 1000, 1000, 0, late ? Map.of("steps", 1.0) : Map.of());
            ProcessTurn now = new ProcessTurn(1, false, 50, nanos, nanos, 0, late ? Map.of("steps", 2.0) : Map.of());
            return List.of(old, now, old, now);
        });

        Compared compared = only();
        assertThat(compared.result().verdict()).isEqualTo(BuildVerdict.OTHER_WORK);
        assertThat(compared.refuted()).isEmpty();
    }

    @Test
    void bytesThatEitherBuildLacksAreMissed() {
        race.with("a", pair(1, 8, Double.NaN, 5, 5))
                .with("b", pair(1, Double.NaN, 8, 5, 5))
                .with("c", pair(1, Double.NaN, Double.NaN, 5, 5))
                .with("d", pair(1, 8.01, Double.NaN, 5, 5), pair(1, 8, Double.NaN, 5, 5));

        assertThat(run()).map(Compared.class::cast).allSatisfy(each -> {
            assertThat(each.lacksCounts()).isTrue();
            assertThat(each.reasons()).singleElement().asString().startsWith("bytes: not checked");
        });
    }

    @Test
    void aNewCountIsNamedButNotMissed() {
        ProcessTurn old = new ProcessTurn(0, false, 50, 1000, 1000, 0, Map.of());
        ProcessTurn now = new ProcessTurn(1, false, 50, 1000, 1000, 0, Map.of("hits", 5.0));
        race.with("a", () -> List.of(old, now, old, now));

        Compared compared = only();
        assertThat(compared.reasons()).containsExactly("hits: not checked, because the old build lacks it");
        assertThat(compared.lacksCounts()).isFalse();
    }

    @Test
    void aCountThatIsExactInTheNewBuildAloneIsCheckedNextTime() {
        for (List<Map<String, Double>> old : List.of(
                List.of(Map.<String, Double>of(), Map.<String, Double>of()),
                List.of(Map.of("hits", 1.0), Map.of("hits", 2.0)))) {
            ProcessTurn now = turn(1, Map.of("hits", 5.0));
            race.with("a", () -> List.of(turn(0, old.getFirst()), now, turn(0, old.getLast()), now));
            ComparedBenchmark saved = only().result();
            assertThat(saved.counts()).containsOnlyKeys("bytes");

            race.with("a", () -> List.of(turn(0, Map.of("hits", 6.0))));
            assertThat(sinceSaved(List.of(saved)).getFirst().changed()).isEqualTo(Map.of("hits", new Count(5, 6)));
        }
    }

    private static ProcessTurn turn(int side, Map<String, Double> counts) {
        return new ProcessTurn(side, false, 50, 1000, 1000, 0, counts);
    }

    @Test
    void severalThreadsAreComparedByWallTimeAlsoPerEvent() {
        for (double events : new double[] {5, 10}) {
            race.with(
                    "a",
                    () -> IntStream.range(0, 20)
                            .mapToObj(i -> new ProcessTurn(
                                    i % 2,
                                    false,
                                    50,
                                    1000,
                                    1000,
                                    0,
                                    0,
                                    Map.of("events", i % 2 == 0 ? 5 : events),
                                    false,
                                    Map.of(),
                                    0,
                                    2,
                                    0))
                            .toList());

            assertThat(only().result().time().orElseThrow().clock()).isEqualTo("wall");
        }
    }

    @Test
    void aCountThatVanishedIsNamed() {
        ExactCounts counts = new ExactCounts(new Benchmark("a", "avgt", new TreeMap<>()));
        counts.add(0, "hits", 5);

        assertThat(counts.remarks()).containsExactly("hits: not checked, because the new build has no exact count");
    }

    @Test
    void aCountThatWasNeverExactIsNamedButNotMissed() {
        race.with("a", pair(1, 8, 8, 5, 5), pair(1, 8, 8, 50, 50))
                .with("b", pair(1, 8, 8, 5, 500), pair(1, 8, 8, 50, 500));

        assertThat(run()).map(Compared.class::cast).allSatisfy(each -> {
            assertThat(each.lacksCounts()).isFalse();
            assertThat(each.reasons()).containsExactly("events: not checked, because it varies in the old build");
        });
    }

    @Test
    void stopsAsSoonAsThereIsAnAnswer() {
        race.with("a", SAME);

        Compared compared = only();

        assertThat(compared.result().verdict()).isEqualTo(BuildVerdict.NO_DIFFERENCE);
        assertThat(compared.result().oldBuild()).isEqualTo("old");
        assertThat(compared.result().newBuild()).isEqualTo("new");
        assertThat(compared.result().at()).matches("\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\dZ");
        assertThat(compared.pairs()).isEqualTo(6);
        assertThat(compared.reasons()).isEmpty();
        assertThat(heard).containsExactly("a 1", "a 2", "a 3", "a 4", "a 5", "a 6", "done");
    }

    @Test
    void freshPairsConfirmASlowdownAndAreWhatIsReported() {
        race.with("a", 10.2, 11.9, 9.6, 12.4, 11.1, 10.7, 8.1, 8.3, 7.9, 8.2, 8.0, 8.1);

        Compared compared = only();

        assertThat(compared.result().verdict()).isEqualTo(BuildVerdict.SLOWER);
        assertThat(compared.result().time().orElseThrow().value()).isCloseTo(0.081, within(0.001));
        assertThat(compared.pairs()).isEqualTo(12);
        assertThat(compared.refuted()).isEmpty();
        assertThat(compared.reasons()).containsExactly("because of a");
        assertThat(heard).contains("again").endsWith("a 6", "done");
    }

    @Test
    void aSlowdownThatFreshPairsDoNotConfirmIsNone() {
        race.with("a", 10.2, 11.9, 9.6, 12.4, 11.1, 10.7, 0.4, -0.9, 1.1, 0.2, -0.6, 0.7);

        Compared compared = only();

        assertThat(compared.result().verdict()).isEqualTo(BuildVerdict.NO_DIFFERENCE);
        assertThat(compared.refuted().orElseThrow().value()).isCloseTo(0.11, within(0.001));
        assertThat(compared.reasons()).isEmpty();
    }

    @Test
    void aBrokenBenchmarkDoesNotEndTheOthers() {
        Given broken = () -> {
            throw new BrokenBenchmark("no");
        };
        race.with("a", SAME).with("b", pair(1, 1, 1, 1, 1), broken).with("c", SAME);

        List<BenchmarkOutcome> outcomes = run();

        assertThat(outcomes).hasSize(3);
        assertThat(outcomes.get(1)).isEqualTo(new Broken(race.benchmarks().get(1), "no"));
        assertThat(race.measured).filteredOn("b"::equals).hasSize(2);
    }

    @Test
    void timesAreThoseOfOneEventWhenTheirNumberChanged() {
        race.with("a", pair(1.1, 100, 100, 1000, 1100));

        Compared compared = only();

        assertThat(compared.result().verdict()).isEqualTo(BuildVerdict.OTHER_WORK);
        assertThat(compared.changed()).isEqualTo(Map.of("events", new Count(1000, 1100)));
        assertThat(compared.hasWorseCounts()).isTrue();
        assertThat(compared.result().time().orElseThrow().verdict()).isEqualTo(BuildVerdict.NO_DIFFERENCE);
        assertThat(heard).startsWith("a 1", "changed [events]", "a 2");
    }

    @Test
    void allocatedBytesAreComparedInTheLowestTurns() {
        race.with("a", pair(1, 200, 216, 7, 7), pair(1, 200.5, 216.4, 7, 7))
                .with("b", pair(1, 200, 200.9, 7, 7))
                .with("c", pair(1, 200, 203, 7, 7), pair(1, 204, 200, 7, 7))
                .with("d", pair(1, 216, 200, 7, 7))
                .with("e", pair(1, 0.001, 0.004, 7, 7));

        List<Compared> outcomes = run().stream().map(Compared.class::cast).toList();

        assertThat(outcomes.get(0).changed()).isEqualTo(Map.of("bytes", new Count(200, 216)));
        assertThat(outcomes.get(0).result().verdict()).isEqualTo(BuildVerdict.NO_DIFFERENCE);
        assertThat(outcomes).extracting(Compared::hasWorseCounts).containsExactly(true, false, false, false, false);
        assertThat(outcomes.get(0).reasons()).isNotEmpty();
        assertThat(outcomes.get(3).changed()).isNotEmpty();
        assertThat(outcomes.get(4).changed()).isEmpty();
    }

    @Test
    void oneUnusualForkOfEitherBuildDecidesNothingAboutBytes() {
        for (int unusual : new int[] {50, 96, 100, 150, 200}) {
            for (int now : new int[] {100, 108, 150}) {
                race.with(now + " old " + unusual, pair(1, unusual, now, 7, 7), pair(1, 100, now, 7, 7))
                        .with(now + " new " + unusual, pair(1, 100, unusual, 7, 7), pair(1, 100, now, 7, 7));
            }
        }

        assertThat(run())
                .allMatch(each -> ((Compared) each).hasWorseCounts()
                        != each.benchmark().name().startsWith("100"));
    }

    @Test
    void oneUnusualForkDecidesNothingWithinABudgetEither() {
        race.with("a", pair(1, 100, 100, 7, 7))
                .with("b", pair(1, 100, 150, 7, 7), pair(1, 100, 100, 7, 7))
                .with("c", pair(1, 100, 100, 7, 8), pair(1, 100, 100, 7, 7))
                .with("d", pair(1, 100, 150, 7, 7))
                .with("e", pair(1, 100, 150, 7, 7));
        allow(9);

        List<Compared> outcomes = run().stream().map(Compared.class::cast).toList();

        assertThat(outcomes).extracting(Compared::hasWorseCounts).containsExactly(false, false, false, true, true);
        assertThat(outcomes.get(3).reasons()).noneMatch(reason -> reason.contains("too few pairs"));
        assertThat(outcomes.get(4).reasons()).anyMatch(reason -> reason.contains("too few pairs"));
    }

    /** The compiler removes an allocation in few forks. */
    @ParameterizedTest
    @ValueSource(ints = {100, 60, 96, 104, 200})
    void oneUnusualForkIsNeitherAStepNorTheNextBaseline(int now, @TempDir Path folder) throws IOException {
        for (double unusual : new double[] {0.5, 0.92, 0.96, 1.04, 2}) {
            Given usual = pair(1, 100, now, 7, 7);
            race.with("old " + unusual, pair(1, 100 * unusual, now, 7, 7), usual)
                    .with("new " + unusual, pair(1, 100, now * unusual, 7, 7), usual)
                    .with("both " + unusual, pair(1, 100 * unusual, now * unusual, 7, 7), usual);
        }
        ResultFile file = ResultFile.of(folder.resolve("results.jsonl"));
        for (BenchmarkOutcome each : run()) {
            file.add(((Compared) each).result());
        }
        assertThat(ResultHistory.read(file.path(), 0.03, any -> true).curves())
                .filteredOn(curve -> curve.quantity().equals("bytes"))
                .allSatisfy(curve -> assertThat(curve.steps())
                        .as(curve.benchmark().name())
                        .isEqualTo(now == 100 ? List.of() : List.of(new Step(1, 100, now))));

        List<ComparedBenchmark> saved = ResultFile.read(file.path()).results();
        for (double first : new double[] {1, 0.96, 1}) {
            saved = sinceSaved(saved, false, pair(1, first * now, 0, 7, 0), pair(1, now, 0, 7, 0));
        }
        saved = sinceSaved(saved, true, pair(1, 1.92 * now, 0, 7, 0), pair(1, 2 * now, 0, 7, 0));
        sinceSaved(saved, false, pair(1, 2 * now, 0, 7, 0));
    }

    /** Gives these rounds to all benchmarks, checks whether their counts have changed, and returns what would be saved. */
    private List<ComparedBenchmark> sinceSaved(List<ComparedBenchmark> saved, boolean changed, Given... rounds) {
        race.benchmarks().forEach(each -> race.with(each.name(), rounds));
        List<Compared> outcomes = sinceSaved(saved);
        assertThat(outcomes).allMatch(each -> each.changed().isEmpty() != changed);
        return outcomes.stream().map(Compared::result).toList();
    }

    @ParameterizedTest
    @ValueSource(ints = {500, 910, 1090, 1500})
    void oneUnusualForkOfBurstsIsNotTheNextBaseline(int unusual) {
        race.with("a", rarely(1000, 1000));
        List<ComparedBenchmark> saved = List.of(only().result());

        saved = sinceSaved(saved, false, rarely(unusual, 0), rarely(1000, 0));

        assertThat(saved.getFirst().counts().get("bytes"))
                .extracting(Count::before, Count::after, Count::mean)
                .containsExactly(100.0, 100.0, true);
    }

    /** Each fork draws other input data. */
    @ParameterizedTest
    @ValueSource(doubles = {0.005, 0.01, 0.03})
    void bytesThatDifferInEveryForkDoNotFailTheSameCode(double spread) {
        Random random = new Random(1);
        DoubleSupplier bytes = () -> 10_000 * random.nextGaussian(1, spread);
        for (int i = 0; i < 200; i++) {
            race.with(
                    "b" + i,
                    () -> pair(1, bytes.getAsDouble(), bytes.getAsDouble(), 7, 7)
                            .turns());
        }

        List<Compared> outcomes = run().stream().map(Compared.class::cast).toList();
        for (int build = 0; build < 4; build++) {
            assertThat(outcomes.stream().filter(Compared::hasWorseCounts).count())
                    .as("build %d", build)
                    .isLessThan(6);
            outcomes = sinceSaved(outcomes.stream().map(Compared::result).toList());
        }
    }

    /** Histories of 16 builds, of which the ninth allocates more by some times the scatter. */
    @ParameterizedTest
    @ValueSource(strings = {"parent", "release", "saved"})
    void bytesThatDifferInEveryForkHaveOnlyTheirTrueStep(String baseline, @TempDir Path folder) throws IOException {
        Random random = new Random(1);
        List<ComparedBenchmark> results = List.of();
        List<String> lines = new ArrayList<>();
        for (int build = 1; build <= 16; build++) {
            int old = baseline.equals("release") ? 0 : build - 1;
            boolean alone = baseline.equals("saved") && build > 1;
            for (int i = 0; i < 40; i++) {
                double spread = new double[] {0.001, 0.003, 0.005, 0.01, 0.02}[i % 5];
                double rise = spread < 0.002 ? 0.03 : spread < 0.004 ? 0.06 : 0.2;
                double now = 10_000 * (build < 9 ? 1 : 1 + rise);
                double first = alone ? now : 10_000 * (old < 9 ? 1 : 1 + rise);
                race.with(
                        "b" + i,
                        () -> pair(
                                        1,
                                        first * random.nextGaussian(1, spread),
                                        now * random.nextGaussian(1, spread),
                                        7,
                                        7)
                                .turns());
            }
            ComparisonOrigin origin = new ComparisonOrigin("c" + old, "c" + build, "", "", "");
            comparison = alone
                    ? new BuildComparison(race, shard, results, origin)
                    : new BuildComparison(race, shard, DecisionRule.of(0.03, 20), origin, any -> List.of());
            results = comparison.run(progress, budget).stream()
                    .map(each -> ((Compared) each).result())
                    .toList();
            results.forEach(each -> lines.add(ResultJson.write(each)));
        }

        Path file = Files.write(folder.resolve("results.jsonl"), lines);
        List<Step> steps = ResultHistory.read(file, 0.03, any -> true).curves().stream()
                .flatMap(curve -> curve.steps().stream())
                .toList();
        assertThat(steps).filteredOn(step -> step.at() != 9).hasSizeLessThan(3);
        assertThat(steps).filteredOn(step -> step.at() == 9).hasSizeGreaterThan(35);
    }

    @Test
    void coldFirstForksHideNoSmallRiseOfBytes() {
        for (int now : new int[] {1000, 1008, 1080}) {
            race.with(now + " old", pair(1, 1100, now, 7, 7), pair(1, 1000, now, 7, 7))
                    .with(now + " new", pair(1, 1000, now + 100, 7, 7), pair(1, 1000, now, 7, 7))
                    .with(now + " both", pair(1, 1100, now + 100, 7, 7), pair(1, 1000, now, 7, 7));
        }

        assertThat(run())
                .allMatch(each -> ((Compared) each).hasWorseCounts()
                        != each.benchmark().name().startsWith("1000"));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 24, 64, 1000})
    void eightMoreBytesAreAChangeAtAnySpeed(int bytes, @TempDir Path folder) throws IOException {
        int[] speeds = {1, 3, 4, 8, 9, 4000};
        ResultFile file = ResultFile.of(folder.resolve("results.jsonl"));
        for (int old : speeds) {
            race.with("a", () -> List.of(turn(0, old, bytes), turn(1, old, bytes)));
            List<ComparedBenchmark> saved = List.of(ResultJson.read(ResultJson.write(only().result())));
            for (int now : speeds) {
                for (int more : new int[] {0, 8}) {
                    race.with("a", () -> List.of(turn(0, old, bytes), turn(1, now, bytes + more)));
                    Compared compared = unexplained();
                    race.with("a", () -> List.of(turn(0, now, bytes + more)));

                    assertThat(List.of(compared, sinceSaved(saved).getFirst()))
                            .as("%d more bytes in %d operations instead of %d", more, now, old)
                            .allMatch(each -> more > 0
                                    ? each.hasWorseCounts()
                                    : each.changed().isEmpty());
                    Files.writeString(file.path(), ResultJson.write(compared.result()));
                    assertThat(ResultHistory.read(file.path(), 0.03, any -> true)
                                    .curves())
                            .flatMap(curve -> curve.steps())
                            .hasSize(more > 0 ? 1 : 0);
                }
            }
        }
    }

    /** Skips the search for reasons, which waits for a signal. */
    private Compared unexplained() {
        ComparisonOrigin origin = new ComparisonOrigin("old", "new", "", "", "");
        return (Compared) new BuildComparison(race, shard, DecisionRule.of(0.03, 20), origin, any -> List.of())
                .run(progress, budget)
                .getFirst();
    }

    private static ProcessTurn turn(int side, long operations, double bytes) {
        return new ProcessTurn(side, false, operations, 1, 1, bytes, Map.of());
    }

    @Test
    void noisyBurstsAreMeasuredUntilTheyAreClearHoweverSoonTheTimeIs() {
        Random random = new Random(1);
        for (int i = 0; i < 40; i++) {
            double nanos = i % 2 == 0 ? 1 : 0.05;
            double mean = i < 20 ? 1000 : 1500;
            race.with(
                    (i < 20 ? "same" : "more") + i,
                    () -> rarely(random.nextGaussian(1000, 100), random.nextGaussian(mean, mean / 10), nanos)
                            .turns());
        }

        assertThat(run())
                .allMatch(each -> ((Compared) each).hasWorseCounts()
                        == each.benchmark().name().startsWith("more"));
    }

    @Test
    void burstsThatStayUnclearAreNamed() {
        allow(6);
        race.with(
                "a",
                IntStream.range(0, 6)
                        .mapToObj(i -> rarely(1000, i % 2 == 0 ? 4000 : 500))
                        .toArray(Given[]::new));

        Compared compared = only();

        assertThat(compared.lacksCounts()).isTrue();
        assertThat(compared.reasons()).singleElement().asString().startsWith("bytes: unclear");
    }

    @Test
    void countsThatVaryWithinABuildSayNothing() {
        race.with("a", pair(1, 100, 100, 7, 8), pair(1, 100, 100, 8, 7));

        Compared compared = only();

        assertThat(compared.result().verdict()).isEqualTo(BuildVerdict.NO_DIFFERENCE);
        assertThat(compared.result().counts()).containsOnlyKeys("bytes");
    }

    @Test
    void whatWasMeasuredBeforeAStopIsKept() {
        race.with("a", SAME).with("b", SAME).with("c", SAME);
        afterPair = () -> {
            if (heard.getLast().equals("b 4")) {
                comparison.stop();
            }
        };

        List<BenchmarkOutcome> outcomes = run();

        assertThat(race.closed).isTrue();
        assertThat(outcomes).hasSize(2);
        Compared last = (Compared) outcomes.getLast();
        assertThat(last.result().verdict()).isEqualTo(BuildVerdict.UNCLEAR);
        assertThat(last.pairs()).isEqualTo(3);
    }

    @Test
    void aStopWhileASlowdownIsCheckedKeepsTheFirstPairs() {
        race.with("a", SLOWER);
        afterPair = () -> {
            if (heard.contains("again") && heard.getLast().equals("a 3")) {
                comparison.stop();
            }
        };

        Compared compared = only();

        assertThat(compared.result().verdict()).isEqualTo(BuildVerdict.SLOWER);
        assertThat(compared.result().time().orElseThrow().pairs()).hasSize(6);
        assertThat(compared.reasons()).containsExactly("there was no time for fresh pairs to confirm it");
    }

    @Test
    void aBudgetGoesFirstToWhatSeemsSlower() {
        race.with("a", SAME).with("b", SLOWER).with("c", SAME).with("d", SAME);
        allow(14);

        assertThat(run().stream().map(BuildComparisonTest::verdict))
                .containsExactly("b SLOWER", "a UNCLEAR", "c UNCLEAR", "d left");
        assertThat(race.measured).hasSize(14);
    }

    @Test
    void aBudgetFinishesAnswersInsteadOfSpreadingThin() {
        race.with("a", SAME).with("b", SAME).with("c", SAME);
        allow(13);

        assertThat(run().stream().map(BuildComparisonTest::verdict))
                .containsExactly("a NO_DIFFERENCE", "b NO_DIFFERENCE", "c UNCLEAR");
    }

    @Test
    void shardsShareTheSuite() {
        race.with("a", SAME).with("b", SAME).with("c", SAME);
        List<String> compared = new ArrayList<>();
        for (int number = 1; number <= 2; number++) {
            shard = new Shard(number, 2);
            run().forEach(outcome -> compared.add(outcome.benchmark().name()));
        }

        assertThat(compared).containsExactly("a", "c", "b");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "b", "c", "d"})
    void shardsCoverTheSuiteWhateverTheirBaselinesLack(String added) {
        race.with("a", SAME).with("b", SAME).with("c", SAME).with("d", SAME);
        List<String> compared = new ArrayList<>();
        for (int number = 1; number <= 2; number++) {
            shard = new Shard(number, 2);
            run().forEach(outcome -> compared.add(outcome.benchmark().name()));
            race.added.add(added);
        }

        assertThat(compared).filteredOn(name -> !name.equals(added)).hasSize(3).doesNotHaveDuplicates();
    }

    /** An added or a removed benchmark moves those after it to other shards, which may not have their results. */
    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void shardsCompareAllSavedCountsWhereverTheSuiteChanges(int shards) {
        List<String> old = List.of("b", "d", "f", "h", "j", "l", "n");
        for (char letter = 'a'; letter <= 'o'; letter++) {
            String changed = String.valueOf(letter);
            GivenRace now = new GivenRace();
            old.stream().filter(name -> !name.equals(changed)).forEach(name -> now.with(name, SAME));
            if (!old.contains(changed)) {
                now.with(changed, SAME);
            }
            List<String> compared = new ArrayList<>();
            for (int number = 1; number <= shards; number++) {
                Shard runner = new Shard(number, shards);
                List<ComparedBenchmark> own =
                        runner.of(old).stream().map(name -> saved(name, 100, 7)).toList();
                new BuildComparison(now, runner, own, new ComparisonOrigin("old", "new", "", "", ""))
                        .benchmarks()
                        .forEach(each -> compared.add(each.name()));
            }

            assertThat(compared)
                    .as("with a change of %s", changed)
                    .containsExactlyInAnyOrderElementsOf(
                            old.stream().filter(name -> !name.equals(changed)).toList());
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aBenchmarkThatAShardDidNotSaveIsNamedAsNotChecked(boolean ownFiles) {
        List<String> suite = List.of("a", "b", "c", "d", "e");
        suite.forEach(name -> race.with(name, SAME));
        for (String missing : suite) {
            for (int number = 1; number <= 3; number++) {
                Shard runner = new Shard(number, 3);
                List<String> own = runner.of(suite);
                List<ComparedBenchmark> file = (ownFiles ? own : suite)
                        .stream()
                                .filter(name -> !name.equals(missing))
                                .map(name -> saved(name, 100, 7))
                                .toList();
                BuildComparison part =
                        new BuildComparison(race, runner, file, new ComparisonOrigin("old", "new", "", "", ""));

                assertThat(Stream.concat(part.benchmarks().stream(), part.unmatched().stream()))
                        .map(Benchmark::name)
                        .containsAll(own);
                assertThat(part.benchmarks()).map(Benchmark::name).doesNotContain(missing);
                assertThat(part.notes().contains("no saved counts: " + missing)).isEqualTo(own.contains(missing));
                assertThat(part.isLeftToOtherShards()).isFalse();
            }
        }
    }

    /** Runners may keep one file of results together, or one each. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shardsCompareAllSavedCounts(boolean ownFiles) {
        IntStream.range(0, 7).forEach(i -> race.with("b" + i, SAME));
        List<ComparedBenchmark> all =
                run().stream().map(each -> ((Compared) each).result()).toList();
        for (int number = 1; number <= 3; number++) {
            shard = new Shard(number, 3);
            List<ComparedBenchmark> own =
                    run().stream().map(each -> ((Compared) each).result()).toList();

            assertThat(sinceSaved(ownFiles ? own : all))
                    .map(Compared::benchmark)
                    .isEqualTo(own.stream().map(ComparedBenchmark::benchmark).toList());
        }
    }

    @Test
    void allocationsInAFewTurnsCount() {
        race.with("a", rarely(0, 1000)).with("b", rarely(1000, 1000), rarely(900, 1100), rarely(1100, 900));

        List<Compared> outcomes = run().stream().map(Compared.class::cast).toList();

        assertThat(outcomes.getFirst().changed()).isEqualTo(Map.of("bytes", new Count(0, 100, true)));
        assertThat(outcomes.getFirst().hasWorseCounts()).isTrue();
        assertThat(outcomes.getLast().changed()).isEmpty();
        assertThat(outcomes.getLast().result().counts().get("bytes").before()).isGreaterThan(90);
    }

    /** Ten turns of each build, of which one allocates. */
    private static Given rarely(double oldBytes, double newBytes) {
        return rarely(oldBytes, newBytes, 1);
    }

    private static Given rarely(double oldBytes, double newBytes, double ratio) {
        return () -> IntStream.range(0, 20)
                .mapToObj(i -> {
                    double nanos = i % 2 == 0 ? 1 : ratio;
                    return new ProcessTurn(
                            i % 2, false, 1000, nanos, nanos, i == 8 ? oldBytes : i == 9 ? newBytes : 0, Map.of());
                })
                .toList();
    }

    @Test
    void savedCountsAreComparedWithThoseOfTheNewBuildAlone() {
        race.with("a", SAME).with("b", SAME).with("c", SAME);
        BuildComparison counts = new BuildComparison(
                race,
                shard,
                List.of(saved("a", 100, 7), saved("b", 100, 6)),
                new ComparisonOrigin("old", "new", "", "", ""));

        List<BenchmarkOutcome> outcomes = counts.run(progress, budget);

        assertThat(outcomes)
                .extracting(outcome -> ((Compared) outcome).result().verdict())
                .containsExactly(BuildVerdict.NOT_CHECKED, BuildVerdict.OTHER_WORK);
        assertThat(counts.unmatched()).extracting(Benchmark::name).containsExactly("c");
        assertThat(((Compared) outcomes.getLast()).changed()).isEqualTo(Map.of("events", new Count(6, 7)));
        assertThat(race.measured).containsExactly("a", "a", "a", "b", "b", "b");
    }

    @Test
    void savedBytesAreComparedWithTheMeanOfBursts() {
        race.with("a", rarely(2000, 0))
                .with("b", rarely(1050, 0))
                .with("c", rarely(500, 0))
                .with("d", rarely(2000, 0), rarely(1000, 0));

        assertThat(changesSinceSaved())
                .containsExactly(
                        Map.of("bytes", new Count(100, 200, true)),
                        Map.of(),
                        Map.of("bytes", new Count(100, 50, true)),
                        Map.of());
    }

    @Test
    void bytesSavedByEarlyReleasesAreComparedWithTheLowestTurn() {
        race.with("a", rarely(2000, 0));
        savedWithJmh = true;
        savedAt = "2026-12-25T10:00:00Z";
        assertThat(changesSinceSaved()).containsExactly(Map.of("bytes", new Count(100, 0)));

        savedAt = "2026-12-29T10:00:00Z";
        assertThat(changesSinceSaved()).containsExactly(Map.of("bytes", new Count(100, 200, true)));
    }

    @Test
    void savedBytesMayBeThoseOfTheLowestTurnOrTheMean() {
        for (int lowest : new int[] {0, 100, 104}) {
            race.with(
                    "from" + lowest,
                    () -> IntStream.range(0, 10)
                            .mapToObj(
                                    i -> new ProcessTurn(0, false, 1000, 1, 1, lowest + (i == 4 ? 1000 : 0), Map.of()))
                            .toList());
        }

        assertThat(changesSinceSaved()).containsExactly(Map.of(), Map.of(), Map.of("bytes", new Count(100, 204, true)));
    }

    @Test
    void aSavedMeanIsNoFallUnlessTheMeanFalls() {
        savedMean = true;
        for (int mean = 82; mean <= 108; mean += 2) {
            for (int burst : new int[] {0, 4, 8, 12, 40}) {
                int lowest = mean - burst;
                if (lowest <= 100) {
                    race.with(
                            (mean <= 90 ? "less " : "same ") + mean + " " + burst,
                            () -> IntStream.range(0, 10)
                                    .mapToObj(i -> new ProcessTurn(
                                            0, false, 10_000, 1, 1, lowest + (i == 4 ? 10 * burst : 0), Map.of()))
                                    .toList());
                }
            }
        }

        assertThat(changesSinceSaved().stream().map(changed -> changed.isEmpty() ? "same" : "less"))
                .containsExactlyElementsOf(race.benchmarks().stream()
                        .map(each -> each.name().substring(0, 4))
                        .toList());
    }

    @Test
    void aCountThatBeginsToVaryHasChangedIfItLeavesItsValue() {
        race.with("a", GivenRace.pair(1, 100, 0, 70, 0), GivenRace.pair(1, 100, 0, 80, 0))
                .with("b", GivenRace.pair(1, 100, 0, 8, 0), GivenRace.pair(1, 100, 0, 6, 0));

        assertThat(changesSinceSaved()).containsExactly(Map.of("events", new Count(7, 70)), Map.of());
    }

    @Test
    void aCountThatVariesIsNotSavedAsExact() {
        ExactCounts counts = new ExactCounts(new Benchmark("a", "avgt", new TreeMap<>()));
        counts.add(GivenRace.pair(1, 100, 100, 7, 70).turns(), 0);
        counts.add(GivenRace.pair(1, 100, 100, 7, 80).turns(), 0);

        assertThat(counts.changed()).containsOnlyKeys("events");
        assertThat(counts.all()).containsOnlyKeys("bytes");
    }

    private List<Map<String, Count>> changesSinceSaved() {
        List<ComparedBenchmark> saved = race.benchmarks().stream()
                .map(each -> saved(each.name(), 100, 7))
                .toList();
        return sinceSaved(saved).stream()
                .<Map<String, Count>>map(Compared::changed)
                .toList();
    }

    private List<Compared> sinceSaved(List<ComparedBenchmark> saved) {
        return new BuildComparison(race, shard, saved, new ComparisonOrigin("old", "new", "", "", ""))
                .run(progress, budget).stream().map(Compared.class::cast).toList();
    }

    @Test
    void aCountThatWasNotSavedIsNamed() {
        race.with("a", () -> List.of(new ProcessTurn(0, false, 50, 1, 1, 100, Map.of("events", 7.0, "misses", 50.0))));

        Compared first = sinceSaved(List.of(saved("a", 100, 7))).getFirst();
        assertThat(first.reasons()).containsExactly("misses: not checked, because the last saved result lacks it");

        race.with("a", () -> List.of(new ProcessTurn(0, false, 50, 1, 1, 100, Map.of("events", 7.0, "misses", 99.0))));
        assertThat(sinceSaved(List.of(first.result())).getFirst().changed()).containsOnlyKeys("misses");

        race.with(
                "a",
                () -> List.of(
                        new ProcessTurn(0, false, 50, 1, 1, 100, Map.of("events", 7.0, "misses", 1.0)),
                        new ProcessTurn(0, false, 50, 1, 1, 100, Map.of("events", 7.0, "misses", 2.0))));
        assertThat(sinceSaved(List.of(saved("a", 100, 7))).getFirst().reasons())
                .containsExactly("misses: not checked, because it varies in the new build");
    }

    @Test
    void aCountThatIsOnlySavedIsNoComparison() {
        for (String name : List.of("events", "misses")) {
            race.with("a", () -> List.of(new ProcessTurn(0, false, 50, 1, 1, Double.NaN, Map.of(name, 7.0))));

            Compared compared = sinceSaved(List.of(saved("a", 100, 7))).getFirst();
            assertThat(compared.result().counts().containsKey(name)).isEqualTo(name.equals("events"));
            assertThat(compared.result().onlyNew().containsKey(name)).isEqualTo(name.equals("misses"));
            assertThat(compared.with(List.of("a reason")).isEmpty()).isEqualTo(name.equals("misses"));
        }
    }

    @Test
    void savedCountsAreThoseWithTheSameFlagsAndJdkIfThereAreAny() {
        race.with("a", SAME);
        ComparisonOrigin origin = new ComparisonOrigin("old", "new", "EPYC, JDK 21", "", "-t 4");
        ComparedBenchmark plain = saved("a", 100, 7);
        String line = ResultJson.write(plain).replace("\"machine\"", "\"flags\":\"-t 4\",\"machine\"");
        List<ComparedBenchmark> saved = new ArrayList<>(
                List.of(plain, ResultJson.read(line), ResultJson.read(line.replace("JDK 21", "JDK 25"))));

        for (int turn = 0; turn < saved.size(); turn++) {
            Collections.rotate(saved, 1);
            assertThat(new BuildComparison(race, shard, saved, origin).notes()).isEmpty();
        }
        assertThat(new BuildComparison(race, shard, List.of(plain), origin).notes())
                .singleElement()
                .asString()
                .contains("flags may explain");
    }

    @Test
    void whatSavedCountsCannotTellIsNamed() {
        race.with("a", SAME).with("c", SAME);
        List<ComparedBenchmark> saved = List.of(saved("a", 100, 7), saved("b", 100, 7));

        assertThat(new BuildComparison(
                                race, shard, saved, new ComparisonOrigin("old", "new", "Xeon, JDK 21.0.9", "", ""))
                        .notes())
                .containsExactly("no saved counts: c", "saved, but removed or not selected: b");
        assertThat(new BuildComparison(race, shard, saved, new ComparisonOrigin("old", "new", "EPYC, JDK 25", "", ""))
                        .notes())
                .anyMatch(note -> note.contains("another version of Java"));
    }

    private ComparedBenchmark saved(String name, double bytes, double events) {
        return new ComparedBenchmark(
                new Benchmark(name, "avgt", new TreeMap<>()),
                BuildVerdict.FASTER,
                Optional.empty(),
                Optional.empty(),
                new TreeMap<>(Map.of(
                        "bytes",
                        new Count(1, bytes, savedMean, 0, false, List.of(), savedWithJmh),
                        "events",
                        new Count(1, events))),
                "older",
                "old",
                1,
                savedAt,
                "EPYC, JDK 21.0.4",
                Optional.empty(),
                new TreeMap<>(),
                "",
                0,
                new TreeMap<>(),
                "");
    }
}
