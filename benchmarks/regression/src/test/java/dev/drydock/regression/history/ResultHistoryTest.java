package dev.drydock.regression.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.drydock.regression.Benchmark;
import dev.drydock.regression.BuildVerdict;
import dev.drydock.regression.ComparedBenchmark;
import dev.drydock.regression.ComparedBenchmark.Change;
import dev.drydock.regression.ComparedBenchmark.Count;
import dev.drydock.regression.history.Curve.Point;
import dev.drydock.stats.Steps.Step;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ResultHistoryTest {
    private static final double MARGIN = 0.03;

    @TempDir
    private Path folder;

    private final List<String> lines = new ArrayList<>();

    @Test
    void aChangeOfOneIsAStepInACountOfAnySize() throws Exception {
        for (double size = 1; size < 1e11; size *= 100) {
            lines.clear();
            count("c0", "c1", "events", size, size);
            count("c1", "c2", "events", size, size + 1);

            assertThat(only(history()).steps()).as("at %s", size).hasSize(1);
        }
    }

    @Test
    void theLastClearResultOfAComparisonCountsWhereverItIs() throws Exception {
        for (BuildVerdict first : List.of(BuildVerdict.UNCLEAR, BuildVerdict.NO_DIFFERENCE, BuildVerdict.SLOWER)) {
            for (int again = 8; again < 30; again += 7) {
                for (double truth : new double[] {0, 0.2}) {
                    lines.clear();
                    for (int i = 0; i < 30; i++) {
                        time(
                                "c" + i,
                                "c" + (i + 1),
                                i == 8 && first == BuildVerdict.SLOWER ? 0.2 : 0,
                                i == 8 ? first : BuildVerdict.NO_DIFFERENCE);
                        if (i == again) {
                            time("c8", "c9", truth);
                        }
                    }

                    Curve curve = only(history());
                    assertThat(curve.steps().stream()
                                    .map(step -> curve.since(step).build())
                                    .toList())
                            .as("%s, again at %d", first, again)
                            .isEqualTo(truth > 0 ? List.of("c9") : List.of());
                }
            }
        }
    }

    /** The last line gets these keys. */
    private void measuredWith(String flags, int jdk) {
        lines.add(lines.removeLast()
                .replace("\"machine\":\"\"", "\"machine\":\"JDK %d\",\"flags\":\"%s\"".formatted(jdk, flags)));
    }

    /** The job with four threads is always four times slower than the baseline, and the other one doubles at c6. */
    @ParameterizedTest
    @CsvSource({"-t 1, 25, 25", "'', 25, 25", "'', 17, 25", "-t 4, 21, 21"})
    void jobsWithOtherFlagsOrAnotherJdkKeepTheirStepsInAnyOrder(String flags, int firstJdk, int laterJdk)
            throws Exception {
        for (int seed = 0; seed < 20; seed++) {
            lines.clear();
            Random random = new Random(seed);
            for (int own = 0, other = random.nextInt(7); own < 12 || other < 12; ) {
                if (other == 12 || (own < 12 && random.nextBoolean())) {
                    time("v1", "c" + own, own < 6 ? 0 : 1);
                    measuredWith(flags, own++ < 6 ? firstJdk : laterJdk);
                } else {
                    time("v1", "c" + other, 3);
                    measuredWith("-t 4", other++ < 6 && firstJdk == 17 ? 17 : 25);
                }
            }

            assertThat(stepsOfAllCurves()).as("seed %d", seed).containsExactly("c6");
        }
    }

    @Test
    void aCurveGoesOnWhenItsFlagsChange() throws Exception {
        for (int i = 0; i < 12; i++) {
            time("v1", "c" + i, i < 6 ? 0 : 0.5);
            measuredWith(i < 6 ? "" : "-Xmx1g", 25);
        }

        assertThat(only(history()).steps()).hasSize(1);
    }

    @Test
    void theLastClearResultReplacesAllOthers() throws Exception {
        for (int repeats = 1; repeats < 8; repeats++) {
            for (double truth : new double[] {0, 0.2}) {
                lines.clear();
                for (int i = 0; i < 20; i++) {
                    for (int n = 0; n < (i == 8 ? repeats : 1); n++) {
                        time("c" + i, "c" + (i + 1), i == 8 ? 0.2 - truth : 0);
                    }
                }
                time("c8", "c9", truth);
                vague("c8", "c9", 0.2 - truth, BuildVerdict.UNCLEAR);

                Curve curve = only(history());
                assertThat(curve.steps()).isEqualTo(truth > 0 ? List.of(new Step(8, 1, 1.2)) : List.of());
                assertThat(curve.unsettled()).isFalse();
            }
        }
    }

    @Test
    void aComparisonWithAnUnrelatedBuildDoesNotCutAChain() throws Exception {
        for (BuildVerdict verdict : List.of(BuildVerdict.UNCLEAR, BuildVerdict.NO_DIFFERENCE)) {
            lines.clear();
            for (int i = 0; i < 20; i++) {
                if (i == 7) {
                    vague("c7", "c8", 0, BuildVerdict.UNCLEAR);
                    vague("v1", "c8", 0, verdict);
                } else {
                    time("c" + i, "c" + (i + 1), i == 8 ? 0.2 : 0);
                }
            }
            assertThat(history().curves().getFirst().steps()).containsExactly(new Step(8, 1, 1.2));
        }
    }

    @Test
    void theBuildBeforeAStepHadTheOldCount() throws Exception {
        count("c0", "c1", "bytes", 100, 200);
        count("c0", "c1", "bytes", 100, 100);

        Curve curve = only(history());
        assertThat(curve.steps()).extracting(step -> curve.before(step).value()).containsExactly(100.0, 200.0);
    }

    @Test
    void aRepetitionWithTheSameVerdictCorrectsTheSize() throws Exception {
        for (BuildVerdict verdict : List.of(BuildVerdict.UNCLEAR, BuildVerdict.OTHER_WORK, BuildVerdict.SLOWER)) {
            for (int again = 8; again < 30; again += 7) {
                lines.clear();
                for (int i = 0; i < 30; i++) {
                    time("c" + i, "c" + (i + 1), i == 8 ? 0.04 : 0, i == 8 ? verdict : BuildVerdict.NO_DIFFERENCE);
                    if (i == again) {
                        time("c8", "c9", 0.5, verdict);
                    }
                }
                assertThat(only(history()).steps())
                        .as("%s, again at %d", verdict, again)
                        .containsExactly(new Step(8, 1, 1.5));
            }
        }
    }

    @Test
    void laterCountsRestOnTheLastResult() throws Exception {
        count("c0", "c1", "bytes", 100, 100);
        count("c0", "c1", "bytes", 100, 200);
        count("c1", "c2", "bytes", 200, 200);

        assertThat(only(history()).steps()).containsExactly(new Step(2, 100, 200));
    }

    @Test
    void noiseWithinAWiderMarginLeavesAChainSettled() throws Exception {
        for (int i = 0; i < 30; i++) {
            vague("c" + i, "c" + (i + 1), i % 5 == 2 ? 0.04 : 0, BuildVerdict.NO_DIFFERENCE);
        }

        assertThat(only(history()).points().getLast().value()).isEqualTo(1);
        assertThat(only(history()).unsettled()).isFalse();
    }

    @Test
    void aNewBaselineIsNoStep() throws Exception {
        for (double change : new double[] {-0.25, 0.25}) {
            lines.clear();
            for (int i = 1; i <= 30; i++) {
                vague(i <= 20 ? "c0" : "c20", "c" + i, i > 10 && i <= 20 ? change : 0, BuildVerdict.UNCLEAR);
            }
            assertThat(only(history()).steps()).containsExactly(new Step(10, 1, 1 + change));
        }
    }

    private void vague(String oldBuild, String newBuild, double change, BuildVerdict verdict) {
        add(
                oldBuild,
                newBuild,
                Optional.of(new Change(verdict, "cpu", change, -0.3, 0.3, 0.99, 0.3, List.of(), 0)),
                Map.of());
    }

    @Test
    void singleUnclearPairsAreNoStepsAndDoNotCancel() throws Exception {
        for (int i = 0; i < 30; i++) {
            double change = i == 8 ? 0.25 : i == 20 ? -0.2 : 0;
            add(
                    "c" + i,
                    "c" + (i + 1),
                    Optional.of(new Change(
                            i < 15 ? BuildVerdict.OTHER_WORK : BuildVerdict.UNCLEAR,
                            "cpu",
                            change,
                            change,
                            change,
                            0,
                            MARGIN,
                            List.of(change),
                            5)),
                    Map.of());
        }

        assertThat(only(history()).steps()).isEmpty();
        assertThat(only(history()).unsettled()).isTrue();
    }

    @Test
    void theRatioToOneReferenceIsTheLevel() throws Exception {
        for (int i = 0; i < 40; i++) {
            time("v1", "c" + i, i < 25 ? 0.01 : 0.12);
        }

        Curve curve = only(history());

        assertThat(curve.quantity()).isEqualTo(Curve.TIME);
        assertThat(curve.reference()).isEqualTo("v1");
        assertThat(curve.points()).hasSize(40);
        assertThat(curve.points().getFirst()).isEqualTo(new Point("c0", "2026-05-03T10:00:00Z", 1.01));
        assertThat(curve.steps()).singleElement().satisfies(step -> {
            assertThat(curve.since(step).build()).isEqualTo("c25");
            assertThat(curve.before(step).build()).isEqualTo("c24");
            assertThat(step.change()).isCloseTo(0.12 / 1.01 - 0.01 / 1.01, within(1e-9));
        });
    }

    @Test
    void aMeasuredReferenceBringsItsOwnLevel() throws Exception {
        time("v1", "v2", 0.2);
        time("v2", "v3", 0.1);
        time("v3", "v4", -0.5);

        assertThat(only(history()).points()).extracting(Point::value).containsExactly(1.2, 1.2 * 1.1, 1.2 * 1.1 * 0.5);
    }

    @Test
    void anUnmeasuredReferenceStartsACurveOfItsOwn() throws Exception {
        time("v1", "v2", 0.2);
        time("w1", "w2", 0.1);
        time("v2", "v3", 0.1);

        assertThat(history().curves()).extracting(Curve::reference).containsExactly("v1", "w1");
    }

    /** Each commit is compared with the one before it. */
    @Test
    void smallErrorsInAChainDoNotAddUpToSteps() throws Exception {
        Random random = new Random(3);
        for (int i = 0; i < 1_000; i++) {
            time("c" + i, "c" + (i + 1), i == 500 ? 0.1 : 0.04 * (random.nextDouble() - 0.5));
        }

        Curve curve = only(history());

        assertThat(curve.steps()).extracting(step -> curve.since(step).build()).containsExactly("c501");
    }

    @Test
    void everyChangeOfAnExactCountIsAStep() throws Exception {
        count("v1", "c1", "events", 169_607, 169_607);
        count("v1", "c2", "events", 169_607, 169_608);
        count("v1", "c3", "events", 169_607, 169_608);

        Curve curve = only(history());

        assertThat(curve.quantity()).isEqualTo("events");
        assertThat(curve.steps()).singleElement().satisfies(step -> {
            assertThat(curve.since(step).build()).isEqualTo("c2");
            assertThat(step.before()).isEqualTo(169_607);
            assertThat(step.after()).isEqualTo(169_608);
        });
    }

    @Test
    void allocatedBytesVaryALittleAndWithTheJavaVersion() throws Exception {
        count("v1", "c1", "bytes", 1_000, 1_001);
        count("v1", "c2", "bytes", 1_002, 1_001);
        count("v1", "c3", "bytes", 900, 901);
        assertThat(only(history()).steps()).isEmpty();

        count("v1", "c4", "bytes", 900, 990);
        assertThat(only(history()).steps())
                .singleElement()
                .satisfies(step -> assertThat(step.change()).isCloseTo(0.1, within(0.002)));
    }

    @Test
    void aBenchmarkThatStartsToAllocateIsAStepToo() throws Exception {
        count("v1", "c1", "bytes", 0, 0);
        count("v1", "c2", "bytes", 0, 24);
        count("c2", "c3", "bytes", 24, 24);

        assertThat(only(history()).points()).extracting(Point::value).containsExactly(0.0, 0.0, 24.0, 24.0);
        assertThat(only(history()).steps()).hasSize(1);
    }

    @Test
    void oneResultIsEnoughForAStepOfACount() throws Exception {
        count("v1", "c1", "bytes", 216, 258);

        Curve curve = only(history());
        assertThat(curve.steps()).singleElement().satisfies(step -> {
            assertThat(curve.since(step).build()).isEqualTo("c1");
            assertThat(curve.before(step).build()).isEqualTo("v1");
        });
    }

    @Test
    void aCountThatAlwaysChangesIsNotExact() throws Exception {
        Random random = new Random(4);
        for (int i = 0; i < 100; i++) {
            count("v1", "c" + i, "collisions", 1_000, 1_000 + random.nextInt(9));
        }
        assertThat(only(history()).steps()).isEmpty();
    }

    @Test
    void everyRiseOfBytesIsAStep() throws Exception {
        for (int[] bytes :
                new int[][] {{100, 200, 200, 400, 400, 400, 800}, {0, 0, 64, 64, 64, 128, 128, 128, 256, 256}}) {
            lines.clear();
            Arrays.stream(bytes).forEach(each -> count("v1", "c" + lines.size(), "bytes", bytes[0], each));

            assertThat(only(history()).steps()).hasSize(3);
        }
    }

    @Test
    void aBaselineNearZeroScalesNothing() throws Exception {
        count("v1", "c1", "bytes", 0, 0);
        count("v1", "c2", "bytes", 1, 500);
        count("v1", "c3", "bytes", 16, 516);

        assertThat(only(history()).steps()).containsExactly(new Step(2, 0, 500));
    }

    /** Releases before 0.6.0 saved 0 for the few bytes of a slow operation. */
    @Test
    void changesStayStepsWhenABaselineLeavesZero() throws Exception {
        for (int bytes : new int[] {0, 24, 88, 120}) {
            for (boolean chain : new boolean[] {false, true}) {
                lines.clear();
                count("v1", "c1", "bytes", 0, 0);
                count(chain ? "c1" : "v1", "c2", "bytes", 96, 96);
                count(chain ? "c2" : "v1", "c3", "bytes", 96, bytes);
                count(chain ? "c3" : "v1", "c4", "bytes", chain ? bytes : 96, 96);

                assertThat(only(history()).steps())
                        .as("%d, chain: %s", bytes, chain)
                        .extracting(step -> List.of(step.at(), Long.signum(Math.round(step.after() - step.before()))))
                        .containsExactly(List.of(3, Long.signum(bytes - 96)), List.of(4, Long.signum(96 - bytes)));
            }
        }
    }

    @Test
    void anUnclearChangeStaysInAChainButIsNoStepIfItMayBeChance() throws Exception {
        for (double low : new double[] {0.01, -0.05}) {
            lines.clear();
            for (int i = 0; i < 30; i++) {
                if (i == 8) {
                    add(
                            "c8",
                            "c9",
                            Optional.of(new Change(
                                    BuildVerdict.UNCLEAR, "cpu", 0.25, low, 0.5, 0.99, MARGIN, List.of(), 1)),
                            Map.of());
                } else {
                    time("c" + i, "c" + (i + 1), 0);
                }
            }

            Curve curve = only(history());
            assertThat(curve.points().subList(8, 30)).extracting(Point::value).containsOnly(1.25);
            assertThat(curve.steps()).hasSize(low > 0 ? 1 : 0);
            assertThat(curve.unsettled()).isEqualTo(low < 0);
        }
    }

    /** Whatever the verdict of the change, and whatever an unclear first attempt measured. */
    @Test
    void aChainHasTheTrueSteps() throws Exception {
        for (BuildVerdict verdict : List.of(BuildVerdict.SLOWER, BuildVerdict.OTHER_WORK, BuildVerdict.NO_DIFFERENCE)) {
            for (int unclear : new int[] {-1, 8, 16}) {
                lines.clear();
                for (int i = 0; i < 30; i++) {
                    if (i == unclear) {
                        time("c" + i, "c" + (i + 1), i == 8 ? 0.01 : 0.1, BuildVerdict.UNCLEAR);
                    }
                    time("c" + i, "c" + (i + 1), i == 8 ? 0.2 : 0, i == 8 ? verdict : BuildVerdict.NO_DIFFERENCE);
                }

                Curve curve = only(history());
                assertThat(curve.steps())
                        .as("%s, unclear at %d", verdict, unclear)
                        .extracting(step -> curve.before(step).build() + ".."
                                + curve.since(step).build())
                        .containsExactly("c8..c9");
            }
        }
    }

    @Test
    void aSlowdownAtAnyPlaceIsAStepOrLeavesTheCurveUnsettled() throws Exception {
        for (int at = 1; at < 40; at++) {
            lines.clear();
            for (int i = 0; i < 40; i++) {
                time("v1", "c" + i, (i < at ? 1 : 1.3) * (i < 20 ? 1 : 2) + 0.002 * (i % 3) - 1);
            }

            Curve curve = only(history());
            boolean found = curve.steps().stream().map(Step::at).toList().containsAll(List.of(at, 20));
            assertThat(curve.unsettled()).as("at %d: %s", at, curve.steps()).isEqualTo(!found);
        }
    }

    /** Each build is compared with any earlier one; the oracle compares the true counts of neighbours. */
    @Test
    @Tag("simulation")
    void stepsOfCountsAreTheTrueChanges() throws Exception {
        Random random = new Random(5);
        for (int run = 0; run < 300; run++) {
            lines.clear();
            String name = random.nextBoolean() ? "bytes" : "events";
            double[] truth = new double[2 + random.nextInt(20)];
            truth[0] = 64 * random.nextInt(2);
            List<Step> expected = new ArrayList<>();
            int falls = 0;
            for (int i = 1; i < truth.length; i++) {
                boolean fall = random.nextInt(6) == 0 && falls++ < 2;
                truth[i] = fall ? 8 * random.nextInt(2) : truth[i - 1] + 32 * random.nextInt(3);
                int old = random.nextInt(i);
                double environment = i > 1 && truth[old] > 0 ? 1 + random.nextInt(2) : 1;
                double stray = i > 1 && truth[old] == 0 && name.equals("bytes") ? random.nextInt(2) : 0;
                count("c" + old, "c" + i, name, environment * truth[old] + stray, environment * truth[i]);
                if (truth[i] != truth[i - 1]) {
                    expected.add(new Step(i, environment * truth[i - 1], environment * truth[i]));
                }
            }
            assertThat(only(history()).steps()).as(Arrays.toString(truth)).isEqualTo(expected);
        }
    }

    /** After every result, all steps are true, and none with five results on each side is missing. */
    @Test
    @Tag("simulation")
    void aFurtherSlowdownHidesNoEarlierOne() throws Exception {
        Random random = new Random(6);
        for (int run = 0; run < 40; run++) {
            lines.clear();
            boolean chain = random.nextBoolean();
            List<Integer> expected = new ArrayList<>();
            List<Integer> truth = new ArrayList<>();
            double level = 1;
            int shown = 0;
            for (int step = 0; step < 4; step++) {
                double factor = step == 0 ? 1 : 1.1 + random.nextDouble();
                level *= factor;
                truth.add(lines.size());
                int length = 5 + random.nextInt(4);
                for (int i = 0; i < length; i++) {
                    int build = lines.size();
                    double ratio = !chain ? level : i == 0 ? factor : 1;
                    time(
                            chain ? "c" + build : "c0",
                            "c" + (build + 1),
                            ratio * (0.99 + 0.02 * random.nextDouble()) - 1);
                    if (step > 0 && i == 4) {
                        expected.add(build - 4);
                    }
                    List<Integer> found =
                            only(history()).steps().stream().map(Step::at).toList();
                    assertThat(found)
                            .as("run %d, result %d", run, build)
                            .containsAll(expected)
                            .isSubsetOf(truth)
                            .hasSizeGreaterThanOrEqualTo(shown);
                    shown = found.size();
                }
            }
        }
    }

    /** Steps as small as the noise, which may be missed or blamed on a neighbour. */
    @Test
    @Tag("simulation")
    void noFurtherResultOfANoisyHistoryHidesASlowdown() {
        Random random = new Random(9);
        int found = 0;
        for (int run = 0; run < 300; run++) {
            double noise = random.nextDouble(0.01, 0.04);
            double[] times = {};
            double level = 1;
            long shown = 0;
            for (int step = 0; step < 5; step++) {
                for (int left = 3 + random.nextInt(20); left > 0; left--) {
                    times = Arrays.copyOf(times, times.length + 1);
                    times[times.length - 1] = level * (1 + noise * random.nextGaussian());
                    long slowdowns = slowdowns(times);

                    assertThat(slowdowns)
                            .as("run %d, result %d", run, times.length)
                            .isGreaterThanOrEqualTo(shown);
                    shown = slowdowns;
                }
                level *= 1.04 + random.nextDouble(random.nextBoolean() ? 0.1 : 0.5);
            }
            found += (int) shown;
        }
        assertThat(found).isBetween(900, 1_200);
    }

    /** Wild times, with slowdowns, fixes and outliers. */
    @Test
    @Tag("simulation")
    void aNewSlowestResultHidesNoSlowdownWhateverCameBefore() {
        Random random = new Random(10);
        for (int run = 0; run < Integer.getInteger("histories", 40) * 100; run++) {
            double noise = random.nextDouble(0.1);
            double level = 1;
            double[] times = new double[10 + random.nextInt(60)];
            for (int i = 0; i < times.length; i++) {
                level *= random.nextInt(8) == 0 ? random.nextDouble(0.85, 1.2) : 1;
                times[i] = level * Math.exp(noise * random.nextGaussian()) * (random.nextInt(30) == 0 ? 1.3 : 1);
            }
            long shown = slowdowns(times);
            double slowest = Arrays.stream(times).max().orElseThrow() * random.nextDouble(1.03, 1.3);
            for (int added = 0; added < 6; added++) {
                times = Arrays.copyOf(times, times.length + 1);
                times[times.length - 1] = slowest * random.nextDouble(1, 1.02);

                assertThat(slowdowns(times)).as("run %d", run).isGreaterThanOrEqualTo(shown);
            }
        }
    }

    /** A slowdown is fixed in two parts, and the second is too near for a step of its own. */
    @Test
    void aSlowdownStaysOneHoweverLongItsFixLasts() {
        Random random = new Random(11);
        for (int run = 0; run < 200; run++) {
            double slow = random.nextDouble(1.2, 1.5);
            double fixed = random.nextDouble(0.96, 1.03);
            double[] times = IntStream.range(0, 20)
                    .mapToDouble(
                            i -> (i < 5 ? 1 : i == 5 ? slow : i < 10 ? 1.06 : fixed) * random.nextDouble(0.99, 1.01))
                    .toArray();
            for (int length = 10; length <= times.length; length++) {
                assertThat(PlainTimes.steps(Arrays.copyOf(times, length), MARGIN))
                        .as(Arrays.toString(times))
                        .allMatch(step -> step.at() != 5 || step.change() > MARGIN);
            }
        }
    }

    private static long slowdowns(double[] times) {
        return PlainTimes.steps(times, MARGIN).stream()
                .filter(step -> step.change() > 0)
                .count();
    }

    /** Slowdowns that are soon fixed, too soon for steps of their own, must not borrow the border of a smaller step. */
    @Test
    void aFurtherSlowdownAfterAFixHidesNoOther() {
        double[] times = {
            .997, .997, .997, .997, 1.0085, 1.0432, .997, 1.0995, 1.0804, 1.0894, 1.0804, 1.0804, 1.0804, 1.0804, 1.091,
            1.0966, 1.1416, 1.0458, 1.0458, 1.0458, 1.0458, 1.064, 1.464, 1.49, 1.623, 1.46, 1.118, 1.113, .823, .848,
            .801, 1.305
        };
        long shown = 0;
        for (int length = 1; length <= times.length; length++) {
            long slowdowns = slowdowns(Arrays.copyOf(times, length));
            assertThat(slowdowns).as("result %d", length).isGreaterThanOrEqualTo(shown);
            shown = slowdowns;
        }
    }

    @Test
    @Tag("simulation")
    void aFurtherRiseOfAnyCountAddsARegression() {
        Random random = new Random(7);
        for (int run = 0; run < 1_000; run++) {
            int noise = 1 + random.nextInt(20);
            int start = 1_000 * random.nextInt(2);
            double[] counts = random.ints(1 + random.nextInt(40), start, start + noise)
                    .asDoubleStream()
                    .toArray();
            for (int added = 0; added < 4; added++) {
                long before = rises(counts);
                counts = Arrays.copyOf(counts, counts.length + 1);
                counts[counts.length - 1] = 6 * counts[counts.length - 2] + 100;

                assertThat(rises(counts)).as(Arrays.toString(counts)).isGreaterThan(before);
            }
        }
    }

    private static long rises(double[] counts) {
        return PlainCounts.of(counts, any -> 0).steps().stream()
                .filter(step -> step.after() > step.before())
                .count();
    }

    @Test
    @Tag("simulation")
    void noiseInTimesIsRarelyAStep() {
        Random random = new Random(8);
        int alarms = 0;
        for (int run = 0; run < 400; run++) {
            boolean twoLevels = run % 2 == 0;
            double[] times = DoubleStream.generate(
                            () -> 1 + 0.05 * (twoLevels ? random.nextInt(2) : random.nextGaussian()))
                    .limit(60)
                    .toArray();
            alarms += PlainTimes.steps(times, MARGIN).isEmpty() ? 0 : 1;
        }
        assertThat(alarms).isLessThanOrEqualTo(20);
    }

    @Test
    void aTailHasTheMarginOfAComparison() throws Exception {
        for (String part : List.of("read", "p99", "read p99")) {
            for (double size : new double[] {0.06, 0.15}) {
                lines.clear();
                double margin = part.equals("read") ? MARGIN : 0.1;
                for (int i = 0; i < 20; i++) {
                    double change = i < 10 ? 0 : size;
                    BuildVerdict verdict = change > margin ? BuildVerdict.SLOWER : BuildVerdict.NO_DIFFERENCE;
                    Change time = new Change(verdict, "wall", change, change, change, 0.99, margin, List.of(), 0);
                    add("v1", "c" + i, Optional.of(time), Map.of(), Map.of(part, time));
                }

                assertThat(history().curves())
                        .as("%s, slower by %s", part, size)
                        .map(curve -> curve.steps().size())
                        .containsExactly(1, size > margin ? 1 : 0);
            }
        }
    }

    @Test
    void choosesBenchmarksAndCountsResults() throws Exception {
        time("v1", "c1", 0);
        Path file = write();

        assertThat(ResultHistory.read(file, MARGIN, benchmark -> false).curves())
                .isEmpty();
        assertThat(ResultHistory.read(file, MARGIN, benchmark -> true).results())
                .isEqualTo(1);
    }

    private void time(String oldBuild, String newBuild, double change) {
        BuildVerdict verdict = Math.abs(change) < MARGIN
                ? BuildVerdict.NO_DIFFERENCE
                : change > 0 ? BuildVerdict.SLOWER : BuildVerdict.FASTER;
        time(oldBuild, newBuild, change, verdict);
    }

    private void time(String oldBuild, String newBuild, double change, BuildVerdict verdict) {
        add(
                oldBuild,
                newBuild,
                Optional.of(new Change(verdict, "cpu", change, change, change, 0.99, MARGIN, List.of(), 0)),
                Map.of());
    }

    private void count(String oldBuild, String newBuild, String name, double before, double after) {
        add(oldBuild, newBuild, Optional.empty(), Map.of(name, new Count(before, after)));
    }

    private void add(String oldBuild, String newBuild, Optional<Change> time, Map<String, Count> counts) {
        add(oldBuild, newBuild, time, counts, Map.of());
    }

    private void add(
            String oldBuild,
            String newBuild,
            Optional<Change> time,
            Map<String, Count> counts,
            Map<String, Change> parts) {
        lines.add(ResultJson.write(new ComparedBenchmark(
                new Benchmark("MapStep.steps", "avgt", new TreeMap<>()),
                time.map(Change::verdict).orElse(BuildVerdict.NO_DIFFERENCE),
                time,
                Optional.empty(),
                new TreeMap<>(counts),
                oldBuild,
                newBuild,
                1,
                "2026-05-03T10:00:00Z",
                "",
                Optional.empty(),
                new TreeMap<>(parts),
                "",
                0,
                new TreeMap<>(),
                "")));
    }

    private Path write() throws IOException {
        return Files.write(folder.resolve("results.jsonl"), lines);
    }

    private ResultHistory history() throws IOException {
        return ResultHistory.read(write(), MARGIN, benchmark -> true);
    }

    private static Curve only(ResultHistory history) {
        assertThat(history.curves()).hasSize(1);
        return history.curves().getFirst();
    }

    /** One commit is slower under all conditions, which change at random before any are repeated or come back. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aForkWithdrawsNoStep(boolean chain) throws Exception {
        for (int seed = 0; seed < 400; seed++) {
            lines.clear();
            Random random = new Random(seed);
            int slower = random.nextInt(6, 15);
            List<String> flags = new ArrayList<>(List.of(""));
            for (int i = 1; i <= 20; i++) {
                flags.add(random.nextInt(6) == 0 ? "-Xmx" + i + "g" : flags.getLast());
                time(chain ? "c" + (i - 1) : "v1", "c" + i, i == slower || (!chain && i > slower) ? 0.5 : 0);
                measuredWith(flags.getLast(), 25);
            }
            int again = random.nextBoolean() ? 21 : random.nextInt(1, 21);
            time(
                    chain ? "c" + (again - 1) : "v1",
                    "c" + again,
                    again == slower || (!chain && again > slower) ? 0.5 : 0);
            measuredWith(random.nextBoolean() ? "-t 4" : flags.get(random.nextInt(20)), 25);

            assertThat(stepsOfAllCurves()).as("seed %d", seed).contains("c" + slower);
        }
    }

    @Test
    void jobsThatBuildTheirOwnJarsHaveTheirOwnCurves() throws Exception {
        for (int i = 0; i < 20; i++) {
            time("v1", "a" + i, 0);
            measuredWith("", 25);
            time("v1", "b" + i, i < 10 ? 0 : 0.3);
            measuredWith("", 21);
        }

        assertThat(stepsOfAllCurves()).containsExactly("b10");
    }

    /** Either job is the slower one from c11 on, where all jobs change, or where one has a single other run. */
    @ParameterizedTest
    @CsvSource({"flags, true", "flags, false", "jdk, true", "jdk, false", "once, true", "once, false"})
    void eachJobOfAMatrixKeepsItsPast(String change, boolean sameJars) throws Exception {
        for (int slower = 0; slower < 2; slower++) {
            lines.clear();
            for (int i = 1; i <= 21; i++) {
                for (int job = 0; job < 2; job++) {
                    time("v1", (sameJars || job == slower ? "c" : "d") + i, i >= 11 && job == slower ? 0.3 : 0);
                    if (change.equals("jdk")) {
                        measuredWith("-t " + (job + 1), i < 11 ? 21 : 25);
                    } else {
                        measuredWith(change.equals("flags") && i >= 11 ? "-Xmx2g" : "", 21 + 4 * job);
                    }
                }
                if (change.equals("once") && i == 10) {
                    time("v1", "try", 0);
                    measuredWith("-t 4", 25);
                }
            }

            assertThat(stepsOfAllCurves()).as("job %d", slower).containsExactly("c11");
        }
    }

    @Test
    void aNightlyJobWithItsOwnBaselinesHasItsOwnCurve() throws Exception {
        for (int i = 1; i <= 30; i++) {
            time("c" + (i - 1), "c" + i, i == 13 ? 0.3 : 0);
            measuredWith("", 25);
            if (i % 5 == 0) {
                time("c" + (i - 5), "c" + i, 0);
                measuredWith("-t 4", 25);
            }
        }

        assertThat(stepsOfAllCurves()).containsExactly("c13");
    }

    /** The conditions change and come back, and commits are measured again under any of them. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void noResultThatAgreesWithAStepWithdrawsIt(boolean chain) throws Exception {
        for (int seed = 0; seed < Integer.getInteger("histories", 60); seed++) {
            lines.clear();
            Random random = new Random(seed);
            int conditions = 0;
            boolean listed = false;
            for (int last = 0; last < 20; ) {
                int i = last > 6 && random.nextInt(5) == 0 ? last - random.nextInt(6) : ++last;
                conditions = random.nextInt(i == last ? 6 : 2) == 0 ? random.nextInt(3) : conditions;
                time(chain ? "c" + (i - 1) : "v1", "c" + i, i == 8 || (!chain && i > 8) ? 0.5 : 0);
                measuredWith(conditions == 2 ? "-Xmx2g" : "", conditions == 1 ? 25 : 21);

                boolean now = !stepsOfAllCurves().isEmpty();
                assertThat(now || !listed)
                        .as("seed %d, line %d", seed, lines.size())
                        .isTrue();
                listed = now;
            }
        }
    }

    private List<String> stepsOfAllCurves() throws Exception {
        return history().curves().stream()
                .flatMap(curve ->
                        curve.steps().stream().map(step -> curve.since(step).build()))
                .toList();
    }
}
