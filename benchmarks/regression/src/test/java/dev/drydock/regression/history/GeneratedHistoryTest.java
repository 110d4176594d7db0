package dev.drydock.regression.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.drydock.regression.Benchmark;
import dev.drydock.regression.BuildVerdict;
import dev.drydock.regression.ComparedBenchmark;
import dev.drydock.regression.ComparedBenchmark.Change;
import dev.drydock.stats.Steps;
import dev.drydock.stats.Steps.Step;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Histories of builds whose true times are known. The property {@code histories} sets their number. */
class GeneratedHistoryTest {
    private static final double MARGIN = 0.03;
    private static final Pattern BUILD = Pattern.compile("(\"(?:old|new)\":\")(\\d+)");

    @TempDir
    private Path folder;

    private final List<Double> truth = new ArrayList<>(List.of(1.0));
    private final List<Integer> baselines = new ArrayList<>(List.of(0));
    private final List<String> planted = new ArrayList<>();
    private final List<String> lines = new ArrayList<>();
    private Random random;
    private Shape shape;

    private enum Shape {
        CHAIN,
        FIXED,
        RELEASES,
        TREE
    }

    static IntStream seeds() {
        return IntStream.range(0, Integer.getInteger("histories", 40));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void resultsWithoutACountAreTooFewAndMakeNoStep(int seed) throws IOException {
        random = new Random(seed);
        int from = random.nextInt(1, 12);
        int until = from + random.nextInt(1, 4);
        int later = random.nextBoolean() ? 24 : 240;
        for (int old = 0; old < 12; old++) {
            int bytes = old < from ? 24 : later;
            addBytes(old, old + 1, bytes, bytes, 25);
            if (old >= from && old < until) {
                lines.add(lines.removeLast().replaceFirst("\"bytes\":\\{.*?},", ""));
            }
        }

        assertThat(curves())
                .filteredOn(curve -> curve.quantity().equals("bytes"))
                .isNotEmpty()
                .allMatch(curve -> curve.unsettled() && curve.steps().isEmpty());
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void showsThePlantedStepsAndNoOthers(int seed) throws IOException {
        random = new Random(seed);
        shape = Shape.values()[seed % Shape.values().length];
        addLevel(1);
        for (int steps = random.nextInt(3); steps > 0; steps--) {
            addLevel(factor());
        }
        assertTrueSteps("planted steps");

        addLevel(1.2 + random.nextDouble());
        Curve curve = assertTrueSteps("a further regression");

        List<String> plain = List.copyOf(lines);
        lines.replaceAll(line -> BUILD.matcher(line)
                .replaceAll(name ->
                        "$1%07x%s".formatted(Integer.parseInt(name.group(2)), "abc".substring(0, random.nextInt(4)))));
        assertThat(curve().steps()).as("hashes of any length").isEqualTo(curve.steps());
        Collections.copy(lines, plain);

        for (String line : List.copyOf(lines)) {
            int after = random.nextInt(lines.indexOf(line), lines.size()) + 1;
            lines.addAll(after, Collections.nCopies(random.nextInt(8) == 0 ? 6 : 0, line));
        }
        assertThat(curve()).as("repeated results").isEqualTo(curve);

        for (String name : planted) {
            int build = Integer.parseInt(name);
            lines.add(unclear(build, factor()));
            lines.add(line(-1, build, BuildVerdict.SLOWER, 1, 0.01, 6));
        }
        assertThat(curve()).as("unclear repetitions and unrelated baselines").isEqualTo(curve);

        IntStream.range(1, truth.size()).forEach(build -> lines.add(clear(build, factor())));
        IntStream.range(1, truth.size()).forEach(build -> lines.add(clear(build, 1)));
        assertThat(assertTrueSteps("corrected results").doubts()).isEmpty();
    }

    /** Builds change by less or more than the margin, and are measured exactly. */
    @ParameterizedTest
    @MethodSource("seeds")
    void movingTheBaselineToEachReleaseChangesNoPoint(int seed) throws IOException {
        random = new Random(seed);
        int perRelease = random.nextInt(Steps.SHORTEST, 11);
        for (int build = 1; build <= 40; build++) {
            truth.add(truth.getLast() * (random.nextInt(3) == 0 ? random.nextDouble(0.96, 1.05) : 1));
            int old = (build - 1) / perRelease * perRelease;
            double change = truth.get(build) / truth.get(old) - 1;
            lines.add(line(old, build, verdict(change), change, 0, 6));
        }

        List<Curve.Point> points = curve().points();
        for (int build = 1; build <= 40; build++) {
            assertThat(points.get(build - 1).value()).isCloseTo(truth.get(build), withinPercentage(0.1));
        }
    }

    /** Every result may be a baseline, or only each of several, as with pull requests and releases. */
    @ParameterizedTest
    @MethodSource("seeds")
    void noiseAddsUpToNoStepHoweverOftenTheBaselineMoves(int seed) throws IOException {
        random = new Random(seed);
        int perBaseline = 1 + seed % 10;
        for (int build = 1; build <= 150; build++) {
            int old = (build - 1) / perBaseline * perBaseline;
            lines.add(line(old, build, BuildVerdict.NO_DIFFERENCE, random.nextGaussian(0, 0.005), 0.013, 6));
        }

        assertThat(curve().steps()).isEmpty();
    }

    @Test
    void aVagueOffsetThatManyResultsShareIsKept() throws IOException {
        for (int build = 1; build <= 16; build++) {
            lines.add(line(build <= 8 ? 0 : 8, build, BuildVerdict.NO_DIFFERENCE, build <= 8 ? 0.04 : 0, 0.05, 6));
        }

        assertThat(curve().points()).allMatch(point -> Math.abs(point.value() - 1.04) < 1e-9);
    }

    @ParameterizedTest
    @ValueSource(doubles = {0.01, MARGIN, 0.1})
    void aChainKeepsUnclearChangesAboveTheirOwnMargin(double shownMargin) throws IOException {
        for (int build = 1; build <= 16; build++) {
            double change = build > 6 && build <= 10 ? 0.08 : 0;
            lines.add(line(build - 1, build, change > 0 ? BuildVerdict.UNCLEAR : verdict(0), change, 0.01, 4));
        }

        Curve curve = curves(shownMargin).getFirst();
        assertThat(curve.points().getLast().value()).isCloseTo(1.36, withinPercentage(1));
        assertThat(curve.steps()).isNotEmpty();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void preciseResultsGiveOneCurveWhateverMarginTheyWereSavedWith(int seed) throws IOException {
        random = new Random(seed);
        List<String> wide = new ArrayList<>();
        for (int build = 1; build <= 24; build++) {
            int old = seed % 2 == 0 ? build - 1 : (build - 1) / 8 * 8;
            double change = random.nextInt(4) == 0 ? 0.06 : 0;
            BuildVerdict clear = change > 0 ? BuildVerdict.SLOWER : BuildVerdict.NO_DIFFERENCE;
            lines.add(line(old, build, clear, change, 0.01, 6));
            wide.add(line(old, build, BuildVerdict.NO_DIFFERENCE, change, 0.01, 6)
                    .replace("\"margin\":0.03", "\"margin\":0.2"));
        }
        Curve narrow = curve();
        Collections.copy(lines, wide);

        assertThat(curve()).isEqualTo(narrow);
    }

    /** Any build but the first of a level may have only counts, as when its baseline could no longer be run. */
    @ParameterizedTest
    @MethodSource("seeds")
    void resultsWithoutTimesHideNoStep(int seed) throws IOException {
        random = new Random(seed);
        shape = Shape.values()[seed % 3];
        List<Integer> untimed = new ArrayList<>();
        for (int level = 0; level < 3; level++) {
            addLevel(level == 0 ? 1 : factor());
            for (int left = 1 + random.nextInt(2); left > 0; left--) {
                int build = truth.size();
                untimed.add(build);
                truth.add(truth.getLast());
                baselines.add(shape == Shape.CHAIN ? build - 1 : baselines.getLast());
                addBytes(baselines.getLast(), build, 24, 24, 21);
                lines.add(lines.removeLast().replace("\"verdict", "\"mode\":\"avgt\",\"verdict"));
            }
        }

        Curve curve = curve();
        assertThat(curve.steps().stream().map(step -> curve.since(step).build()))
                .containsExactlyElementsOf(planted);
        assertThat(curve.points()).hasSize(lines.size() - untimed.size());
        assertThat(curve.unsettled()).isTrue();

        untimed.forEach(build -> lines.add(clear(build, 1)));
        assertTrueSteps("times that were measured later");
    }

    /** Slowdowns of any size above the noise, however close to each other, and the history after every result. */
    @ParameterizedTest
    @MethodSource("seeds")
    void aFurtherSlowdownHidesNoOtherAndBlamesNoOtherBuild(int seed) throws IOException {
        random = new Random(seed);
        List<Step> shown = List.of();
        for (int slowdowns = 0; slowdowns < 7; slowdowns++) {
            double factor = slowdowns == 0 ? 1 : 1.06 + random.nextDouble() * (random.nextBoolean() ? 0.1 : 1);
            double level = truth.getLast() * factor;
            planted.add(String.valueOf(truth.size()));
            for (int left = (slowdowns == 0 && seed % 4 < 2 ? 5 : 1) + random.nextInt(7); left > 0; left--) {
                baselines.add(seed % 2 == 0 ? truth.size() - 1 : 0);
                truth.add(level);
                lines.add(clear(truth.size() - 1, 1));
                Curve curve = curve();
                assertThat(curve.steps())
                        .as(() -> truth.toString())
                        .hasSizeGreaterThanOrEqualTo(shown.size())
                        .allMatch(step -> step.change() > MARGIN
                                && planted.contains(curve.since(step).build()));
                shown = curve.steps();
            }
        }
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aChangeThatWasRevertedHidesNoLaterSlowdown(int seed) {
        random = new Random(seed);
        for (int run = 0; run < 20; run++) {
            int length = 1 + random.nextInt(4);
            int from = random.nextInt(16 - length);
            double reverted = random.nextDouble(0.7, 1.5);
            double slower = random.nextDouble(1.06, 1.3);
            double[] times = new double[25 + random.nextInt(30)];
            for (int i = 0; i < times.length; i++) {
                double level = i >= from && i < from + length ? reverted : 1;
                times[i] = (i >= 20 ? slower : level) + random.nextDouble(-0.003, 0.003);
            }

            assertThat(PlainTimes.steps(times, MARGIN)).as("run %d", run).anyMatch(step -> step.at() == 20);
        }
    }

    /** Unclear results are far off, and come at any place. */
    @ParameterizedTest
    @MethodSource("seeds")
    void aSlowdownAfterUnclearResultsHidesNoOther(int seed) {
        random = new Random(seed);
        for (int run = 0; run < 200; run++) {
            boolean chain = run % 2 == 0;
            List<Change> times = new ArrayList<>();
            double level = 1;
            for (int build = 1; build <= 24; build++) {
                double factor = random.nextInt(6) == 0 ? random.nextDouble(1.06, 1.3) : 1;
                level *= factor;
                boolean unclear = factor == 1 && random.nextBoolean();
                double width = unclear ? 0.1 : 0.02;
                double change = (chain ? factor : level) * random.nextDouble(1 - width, 1 + width) - 1;
                BuildVerdict clear = change > MARGIN ? BuildVerdict.SLOWER : BuildVerdict.NO_DIFFERENCE;
                long shown = factor > 1 ? slowdowns(times, chain) : 0;
                times.add(time(unclear ? BuildVerdict.UNCLEAR : clear, change, width, unclear ? 1 : 6));
                if (shown > 0) {
                    assertThat(slowdowns(times, chain)).as("run %d", run).isGreaterThanOrEqualTo(shown);
                }
            }
        }
    }

    private static long slowdowns(List<Change> times, boolean chain) {
        TimeLevels levels = new TimeLevels(new Benchmark("A.a", "avgt", new TreeMap<>()));
        for (int i = 0; i < times.size(); i++) {
            levels.add(
                    new Comparison("c" + (chain ? i : 0), "c" + (i + 1), i, i),
                    "",
                    PlainTimes.ENVIRONMENT,
                    times.get(i));
        }
        return levels.curves(Curve.TIME, MARGIN).stream()
                .flatMap(curve -> curve.steps().stream())
                .filter(step -> step.change() > 0)
                .count();
    }

    @Test
    void anUnclearSlowdownIsTooFewUntilLaterResultsConfirmIt() throws IOException {
        for (int build = 1; build <= 26; build++) {
            truth.add(build < 21 ? 1 : 1.3);
            baselines.add(0);
            random = new Random(build);
            lines.add(build == 21 ? unclear(build, 1) : clear(build, 1));
            if (build == 21) {
                assertThat(curve().steps()).isEmpty();
                assertThat(curve().unsettled()).isTrue();
            }
        }
        planted.add("21");
        assertTrueSteps("an unclear first result");
    }

    /** Mean bytes differ in every measurement, also of the same build. */
    @ParameterizedTest
    @MethodSource("seeds")
    void noiseInBytesDoesNotAddUp(int seed) throws IOException {
        random = new Random(seed);
        int newJdk = 20 + random.nextInt(100);
        for (int build = 1; build <= 80; build++) {
            int old = seed % 2 == 0 ? build - 1 : 0;
            double unit = build < newJdk ? 1000 : 700;
            for (int left = seed % 4 < 2 ? 1 : 2; left > 0; left--) {
                addBytes(
                        old,
                        build,
                        unit * (old < 10 ? 1 : 2) * random.nextDouble(0.99, 1.01),
                        unit * (build < 10 ? 1 : 2) * random.nextDouble(0.99, 1.01),
                        build < newJdk ? 21 : 25);
            }
        }

        Curve curve = curve();
        assertThat(curve.steps()).extracting(step -> curve.since(step).build()).containsExactly("10");
    }

    /** Bursts come and go, so that some results are exact. The history is read after every result. */
    @ParameterizedTest
    @MethodSource("seeds")
    void bytesChangeWhereTheirComparisonsWouldSaySo(int seed) throws IOException {
        random = new Random(seed);
        List<String> expected = new ArrayList<>();
        for (int build = 1; build <= 12; build++) {
            boolean mean = seed % 3 == 0 || random.nextBoolean();
            boolean rises = random.nextInt(4) == 0;
            truth.add(truth.getLast() * (!rises ? 1 : mean ? 1.3 : 1.02));
            double noise = mean ? 0.01 : 1e-9;
            addBytes(
                    build - 1,
                    build,
                    1000 * truth.get(build - 1) * random.nextDouble(1 - noise, 1 + noise),
                    1000 * truth.get(build) * random.nextDouble(1 - noise, 1 + noise),
                    21);
            lines.add(lines.removeLast().replace("},", ",\"mean\":" + mean + "},"));
            if (rises) {
                expected.add(String.valueOf(build));
            }

            Curve curve = curve();
            assertThat(curve.steps().stream().map(step -> curve.since(step).build()))
                    .as(() -> String.join("\n", lines))
                    .containsExactlyElementsOf(expected);
        }
    }

    /** Below 200 bytes, a single one fails a comparison. */
    @ParameterizedTest
    @MethodSource("seeds")
    void everyWholeByteOfASmallAllocationIsAStep(int seed) throws IOException {
        random = new Random(seed);
        truth.set(0, 12.0 * random.nextInt(16));
        for (int build = 1; build <= 8; build++) {
            truth.add(truth.getLast() + random.nextInt(3));
            int old = seed % 2 == 0 ? build - 1 : 0;
            // A stray byte in both builds is no change.
            int stray = build > 1 && truth.get(old).equals(truth.get(build)) ? random.nextInt(2) : 0;
            addBytes(old, build, truth.get(old) + stray, truth.get(build) + stray, 21);
            if (truth.get(build) > truth.get(build - 1)) {
                planted.add(String.valueOf(build));
            }
        }

        Curve curve = curve();
        assertThat(curve.steps().stream().map(step -> curve.since(step).build()))
                .containsExactlyElementsOf(planted);
    }

    /** Means drift within their tolerance, in both directions. */
    @ParameterizedTest
    @MethodSource("seeds")
    void everyRiseThatFailedItsComparisonIsListed(int seed) throws IOException {
        random = new Random(seed);
        int rising = 2 + random.nextInt(6);
        for (int build = 1; build <= 8; build++) {
            truth.add(
                    truth.getLast() * (build == rising ? random.nextDouble(1.11, 1.2) : random.nextDouble(0.94, 1.02)));
            addBytes(build - 1, build, 1000 * truth.get(build - 1), 1000 * truth.get(build), 21);
            lines.add(lines.removeLast().replace("},", ",\"mean\":true},"));
        }

        assertThat(curve().steps()).anyMatch(step -> step.at() == rising && step.change() > 0.1);
    }

    /** The means of a build are above its lowest turns, by more or less than their tolerance. */
    @ParameterizedTest
    @MethodSource("seeds")
    void meansAmongExactBytesNeitherAddNorHideSteps(int seed) throws IOException {
        random = new Random(seed);
        for (int build = 1; build <= 12; build++) {
            boolean mean = random.nextInt(3) == 0;
            boolean rises = !mean && planted.isEmpty() && random.nextInt(8) == 0;
            truth.add(truth.getLast() * (rises ? 1.02 : 1));
            int old = seed % 2 == 0 ? build - 1 : 0;
            addBytes(
                    old,
                    build,
                    truth.get(old) * (mean ? random.nextDouble(1090, 1110) : 1000),
                    truth.get(build) * (mean ? random.nextDouble(1090, 1110) : 1000),
                    21);
            lines.add(lines.removeLast().replace("},", ",\"mean\":" + mean + "},"));
            if (rises) {
                planted.add(String.valueOf(build));
            }
        }
        Curve curve = curve();
        assertThat(curve.steps().stream().map(step -> curve.since(step).build()))
                .as(() -> String.join("\n", lines))
                .containsExactlyElementsOf(planted);
    }

    /** However short the history of mean bytes is, and whatever its noise has shown. */
    @ParameterizedTest
    @MethodSource("seeds")
    void aFurtherRiseOfBytesKeepsTheEarlierPoints(int seed) throws IOException {
        random = new Random(seed);
        for (int build = 1; build <= 12; build++) {
            addBytes(build - 1, build, random.nextDouble(990, 1010), random.nextDouble(990, 1010), 21);
            Curve before = curve();
            addBytes(build, build + 1, random.nextDouble(990, 1010), 2000, 21);

            assertThat(curve().points()).startsWith(before.points().toArray(Curve.Point[]::new));
            assertThat(curve().steps()).hasSizeGreaterThan(before.steps().size());
            lines.removeLast();
        }
    }

    /** Exact bytes change often, some by less than their tolerance, and the JDK changes once or all the time. */
    @ParameterizedTest
    @MethodSource("seeds")
    void theJdksOfAHistoryDoNotChangeItsSteps(int seed) throws IOException {
        random = new Random(seed);
        double share = random.nextDouble();
        double onOtherJdk = seed % 5 < 2 ? 90_000 : 99_600;
        for (int build = 1; build <= 24; build++) {
            double rise = random.nextBoolean() ? random.nextDouble(0.004) : random.nextDouble(0.1);
            double factor = seed % 3 == 0 && random.nextBoolean() ? 1 - rise : 1 + rise;
            truth.add(truth.getLast() * (random.nextDouble() < share ? factor : 1));
            double unit = build > 1 && (seed % 4 < 2 || random.nextBoolean()) ? onOtherJdk : 100_000;
            int old = seed % 2 == 0 ? build - 1 : 0;
            addBytes(old, build, unit * truth.get(old), unit * truth.get(build), unit < 100_000 ? 25 : 21);

            double[] bytes = truth.stream().mapToDouble(each -> 100_000 * each).toArray();
            assertThat(curve().steps().stream().map(Step::at).toList())
                    .as(() -> String.join("\n", lines))
                    .isEqualTo(PlainCounts.of(bytes, any -> 0.005).steps().stream()
                            .map(Step::at)
                            .toList());
        }
    }

    /** Of some outliers only the way there, or only the way back, is far beyond the noise. */
    @ParameterizedTest
    @MethodSource("seeds")
    void everyStepOfANoisyCountIsAChange(int seed) {
        random = new Random(seed);
        for (int run = 0; run < 20; run++) {
            double[] counts = IntStream.range(0, 40)
                    .mapToDouble(i -> Math.rint(random.nextGaussian(1000, random.nextInt(12) == 0 ? 100 : 25)))
                    .toArray();
            assertThat(PlainCounts.of(counts, any -> 0.005).steps()).allMatch(step -> Math.abs(step.change()) > 0.005);
        }
    }

    private void addBytes(int old, int build, double before, double after, int jdk) {
        lines.add(String.format(
                Locale.ROOT,
                "{\"benchmark\":\"A.a\",\"verdict\":\"faster\",\"old\":\"%d\",\"new\":\"%d\","
                        + "\"bytes\":{\"old\":%f,\"new\":%f},\"machine\":\"EPYC, JDK %d.0.1\"}",
                old,
                build,
                before,
                after,
                jdk));
    }

    @Test
    void aResultWithoutATimeIsTooFewWhereverItIs() throws IOException {
        for (int untimed = 0; untimed < 14; untimed++) {
            lines.clear();
            for (int old = 0; old < 14; old++) {
                lines.add(line(old, old + 1, BuildVerdict.NO_DIFFERENCE, 0, 0.01, 6));
            }
            String timed = lines.get(untimed);
            addBytes(untimed, untimed + 1, 24, 24, 21);
            lines.set(untimed, lines.removeLast().replace("\"verdict", "\"mode\":\"avgt\",\"verdict"));
            assertThat(curve().unsettled()).as("result %d", untimed).isTrue();

            lines.add(timed);
            assertThat(curve().unsettled())
                    .as("result %d, timed later", untimed)
                    .isFalse();
        }
    }

    @Test
    void earlySlowdownsAreNoNoiseThatHidesLaterOnes() throws IOException {
        double[] changes = {0, .09, .08, .62, .6, .59, .84, .81, .82, .83, .83, .84, .82, 1, 1.23, 1.24, 1.22, 1.46};
        for (double change : changes) {
            lines.add(line(0, lines.size() + 1, BuildVerdict.SLOWER, change, 0.01, 6));
            if (lines.size() >= 11) {
                assertThat(curve().steps()).extracting(Step::at).contains(6);
            }
        }
    }

    @Test
    void outliersAmongManyUnclearResultsHideNoStep() throws IOException {
        for (int build = 1; build <= 18; build++) {
            truth.add(build < 13 ? 1 : 1.3);
            double change = build == 6 ? 0.6 : build == 7 ? -0.3 : truth.getLast() - 1;
            BuildVerdict clear = build < 13 ? BuildVerdict.NO_DIFFERENCE : BuildVerdict.SLOWER;
            lines.add(
                    line(0, build, build > 1 && build < 8 ? BuildVerdict.UNCLEAR : clear, change + build * 1e-4, 0, 1));
        }
        planted.add("13");
        assertTrueSteps("six unclear results");
    }

    /** Adds builds of equal speed. Unclear results are far off only where they leave five good ones beside a step. */
    private void addLevel(double factor) {
        double level = truth.getLast() * factor;
        if (factor != 1) {
            planted.add(String.valueOf(truth.size()));
        }
        int length = 5 + random.nextInt(14);
        for (int i = 0; i < length; i++) {
            int build = truth.size();
            truth.add(level);
            baselines.add(
                    switch (shape) {
                        case CHAIN -> build - 1;
                        case FIXED -> 0;
                        case RELEASES -> random.nextInt(4) == 0 ? build - 1 : baselines.getLast();
                        case TREE -> random.nextInt(build);
                    });
            double error = i >= 5 && i < length - 5 ? factor() : 1;
            lines.add(i > 0 && random.nextInt(4) == 0 ? unclear(build, error) : clear(build, 1));
        }
    }

    private Curve assertTrueSteps(String relation) throws IOException {
        Curve curve = curve();
        assertThat(curve.steps().stream().map(step -> curve.since(step).build()).toList())
                .as(() ->
                        relation + ", " + shape + ", unsettled: " + curve.unsettled() + "\n" + String.join("\n", lines))
                .isEqualTo(planted);
        curve.steps()
                .forEach(step -> assertThat(1 + step.change())
                        .isCloseTo(truth.get(step.at() + 1) / truth.get(step.at()), withinPercentage(3)));
        return curve;
    }

    private double factor() {
        double size = 1.2 + random.nextDouble() / 2;
        return random.nextBoolean() ? size : 1 / size;
    }

    private double measure(int build, double error) {
        return truth.get(build) / truth.get(baselines.get(build)) * error * random.nextDouble(0.995, 1.005) - 1;
    }

    private String clear(int build, double error) {
        double change = measure(build, error);
        return line(baselines.get(build), build, verdict(change), change, 0.01 * (1 + change), 6);
    }

    private static BuildVerdict verdict(double change) {
        return Math.abs(change) < MARGIN
                ? BuildVerdict.NO_DIFFERENCE
                : change > 0 ? BuildVerdict.SLOWER : BuildVerdict.FASTER;
    }

    /** Returns a single pair, or an interval that includes the truth. */
    private String unclear(int build, double error) {
        double change = measure(build, error);
        boolean single = random.nextBoolean();
        double width = single ? 0 : 0.9 * (1 + change);
        return line(baselines.get(build), build, BuildVerdict.UNCLEAR, change, width, single ? 1 : 6);
    }

    private static Change time(BuildVerdict verdict, double change, double width, int pairs) {
        List<Double> values = Collections.nCopies(pairs, change);
        return new Change(verdict, "cpu", change, change - width, change + width, 0.99, MARGIN, values, 0);
    }

    private static String line(int old, int build, BuildVerdict verdict, double change, double width, int pairs) {
        return ResultJson.write(new ComparedBenchmark(
                new Benchmark("A.a", "avgt", new TreeMap<>()),
                verdict,
                Optional.of(time(verdict, change, width, pairs)),
                Optional.empty(),
                new TreeMap<>(),
                String.valueOf(old),
                String.valueOf(build),
                1,
                "2026-05-03T10:00:00Z",
                "",
                Optional.empty(),
                new TreeMap<>(),
                "",
                0,
                new TreeMap<>(),
                ""));
    }

    private Curve curve() throws IOException {
        return curves().getFirst();
    }

    private List<Curve> curves() throws IOException {
        return curves(MARGIN);
    }

    private List<Curve> curves(double margin) throws IOException {
        return ResultHistory.read(Files.write(folder.resolve("results.jsonl"), lines), margin, any -> true)
                .curves();
    }

    @Test
    void jobsThatSaveOnlyCountsHaveTheirOwnCurves() throws IOException {
        for (int build = 1; build <= 20; build++) {
            addBytes(0, build, 120, build < 6 ? 120 : 216, 21);
            addBytes(0, build, 120, 120, 25);
        }

        assertThat(curves()).map(curve -> curve.steps().size()).containsExactly(1, 0);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void revertedRegressionsNeitherHideNorMoveALaterStep(int seed) {
        random = new Random(seed);
        List<Double> levels = new ArrayList<>(Collections.nCopies(random.nextInt(1, 9), 1.0));
        for (int left = random.nextInt(1, 4); left > 0; left--) {
            levels.addAll(Collections.nCopies(random.nextInt(1, Steps.SHORTEST), random.nextDouble(1.4, 3)));
            levels.addAll(Collections.nCopies(random.nextInt(3, 10), 1.0));
        }
        int step = levels.size();
        levels.addAll(Collections.nCopies(random.nextInt(Steps.SHORTEST, 30), random.nextDouble(1.06, 1.2)));
        double[] times = levels.stream()
                .mapToDouble(level -> level * random.nextDouble(0.995, 1.005))
                .toArray();

        assertThat(PlainTimes.steps(times, MARGIN))
                .as("%s", levels)
                .filteredOn(each -> each.change() > 0)
                .map(Step::at)
                .containsExactly(step);
    }

    /** Reverted changes may be listed, but only at their own borders. */
    @ParameterizedTest
    @MethodSource("seeds")
    void onlyABuildThatChangedIsBlamed(int seed) {
        random = new Random(seed);
        for (int run = 0; run < 20; run++) {
            List<Double> levels = new ArrayList<>(Collections.nCopies(random.nextInt(5, 20), 1.0));
            for (double factor : run % 2 == 0 ? new double[] {2, 1.5} : new double[] {0.8}) {
                levels.addAll(Collections.nCopies(random.nextInt(1, Steps.SHORTEST), factor));
                levels.addAll(Collections.nCopies(random.nextInt(1, 8), 1.0));
            }
            levels.addAll(Collections.nCopies(
                    random.nextInt(Steps.SHORTEST, 30), run % 4 < 2 ? random.nextDouble(1.05, 1.2) : 1));
            double[] times = levels.stream()
                    .mapToDouble(level -> level * (1 + 0.002 * random.nextGaussian()))
                    .toArray();

            assertThat(PlainTimes.steps(times, MARGIN))
                    .as("%s", levels)
                    .allMatch(step -> (levels.get(step.at()) - levels.get(step.at() - 1)) * step.change() > 0);
        }
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aPeakAtTheStartOfAnEarlyStepDoesNotHideIt(int seed) {
        random = new Random(seed);
        int from = random.nextInt(Steps.SHORTEST, 9);
        int until = from + random.nextInt(1, 4);
        double[] times = IntStream.range(0, random.nextInt(25, 60))
                .mapToDouble(at -> random.nextDouble(0.99, 1.01) * (at < from ? 1 : at < until ? 2 : 1.05))
                .toArray();

        // The lasting change may have begun anywhere beneath the peak.
        assertThat(PlainTimes.steps(times, MARGIN))
                .anyMatch(step -> from <= step.at() && step.at() <= until && step.change() > 0);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void noScaleHidesAnExactRise(int seed) throws IOException {
        random = new Random(seed);
        int first = 1 << random.nextInt(16);
        int later = seed % 3 == 0 ? 0 : 1 << random.nextInt(11);
        int from = random.nextInt(5, 8);
        for (int build = 1; build <= 12; build++) {
            boolean chain = seed % 2 == 0;
            int level = build < 5 ? first : later;
            addBytes(
                    chain ? build - 1 : 0,
                    build,
                    level + (chain && build > from ? 8 : 0),
                    level + (build >= from ? 8 : 0),
                    build < 5 ? 21 : 25);
        }

        assertThat(curves())
                .anyMatch(curve -> curve.unsettled() || !curve.steps().isEmpty());
    }

    @ParameterizedTest
    @ValueSource(ints = {100, 400})
    void anUnconfirmedChangeOfBytesIsMarked(int bytes) throws IOException {
        for (int build = 1; build <= 12; build++) {
            addBytes(build - 1, build, build <= 7 ? 200 : bytes, build < 7 ? 200 : bytes, 25);
        }
        lines.set(6, lines.get(6).replace("},", ",\"chance\":true},"));

        assertThat(curve().unsettled()).isTrue();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aFallOnAnotherJdkKeepsTheEarlierSteps(int seed) throws IOException {
        random = new Random(seed);
        double bytes = 10_000;
        for (int build = 1; build <= 10; build++) {
            double next = build == 10 ? 0 : bytes + random.nextInt(-1, 80);
            addBytes(build - 1, build, bytes, next, 21);
            bytes = next;
        }
        List<Integer> earlier = curve().steps().stream().map(Step::at).toList();
        addBytes(10, 11, 100 << random.nextInt(10), 50, 25);

        assertThat(curve().steps()).map(Step::at).containsAll(earlier).endsWith(11);
    }

    @Test
    void aSmallSlowdownAfterNoiseInAChainKeepsARegression() throws IOException {
        double[] percent = {-.2, -.2, -.2, -.8, -.4, 0, -1, .5, 9.9, -.3, .4, .7, -10.5, 10.8, -10.6, .6, .7, 3.5};
        long listed = 0;
        for (double each : percent) {
            listed = lines.isEmpty() ? 0 : KeptSteps.regressions(curve().steps());
            lines.add(line(lines.size(), lines.size() + 1, verdict(each / 100), each / 100, 0.01, 6));
        }

        assertThat(KeptSteps.regressions(curve().steps())).isGreaterThanOrEqualTo(listed);
        assertThat(curve().doubts()).map(Doubt::build).contains("9", "14", "18");
    }
}
