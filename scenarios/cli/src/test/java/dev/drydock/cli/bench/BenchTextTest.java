package dev.drydock.cli.bench;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.cli.PrintedJson;
import dev.drydock.regression.Benchmark;
import dev.drydock.regression.BuildVerdict;
import dev.drydock.regression.ComparedBenchmark;
import dev.drydock.regression.ComparedBenchmark.Change;
import dev.drydock.regression.ComparedBenchmark.Count;
import dev.drydock.regression.comparison.BenchmarkOutcome;
import dev.drydock.regression.comparison.BenchmarkOutcome.Broken;
import dev.drydock.regression.comparison.BenchmarkOutcome.Compared;
import dev.drydock.regression.comparison.ComparisonOrigin;
import dev.drydock.regression.history.ResultJson;
import dev.drydock.report.text.TextStyle;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a comparison prints, on a terminal of 80 columns. */
class BenchTextTest {
    private static final SortedMap<String, Count> NONE = new TreeMap<>();

    private static Benchmark benchmark(String name, String... params) {
        SortedMap<String, String> values = new TreeMap<>();
        for (String param : params) {
            values.put(param.substring(0, param.indexOf('=')), param.substring(param.indexOf('=') + 1));
        }
        return new Benchmark("org.example." + name, "avgt", values);
    }

    private static Change change(BuildVerdict verdict, double percent, double low, double high, int pairs, int more) {
        return new Change(
                verdict,
                "cpu",
                percent / 100,
                low / 100,
                high / 100,
                0.99,
                0.03,
                Collections.nCopies(pairs, percent / 100),
                more);
    }

    private static ComparedBenchmark result(
            Benchmark benchmark, BuildVerdict verdict, Optional<Change> time, Optional<Change> other) {
        int pairs = time.map(change -> change.pairs().size()).orElse(2);
        return new ComparedBenchmark(
                benchmark,
                verdict,
                time,
                other,
                NONE,
                "old",
                "new",
                9.5 * pairs,
                "",
                "",
                Optional.empty(),
                new TreeMap<>(),
                "",
                0,
                new TreeMap<>(),
                "");
    }

    private static Compared compared(Benchmark benchmark, Change time) {
        return new Compared(
                result(benchmark, time.verdict(), Optional.of(time), Optional.empty()),
                NONE,
                time.pairs().size(),
                Optional.empty(),
                List.of(),
                9.5,
                false);
    }

    private static String text(BenchmarkOutcome... outcomes) {
        List<Benchmark> all =
                List.of(outcomes).stream().map(BenchmarkOutcome::benchmark).toList();
        BenchText text = new BenchText(all, new TextStyle(false, true, 80), true);
        StringBuilder lines = new StringBuilder();
        for (BenchmarkOutcome outcome : outcomes) {
            lines.append(text.of(outcome));
        }
        assertThat(lines.toString().lines()).allMatch(line -> line.length() <= 80);
        return lines.toString();
    }

    @Test
    void aChangedCountThatTheJsonLacksIsPrintedBesideIt() {
        Benchmark benchmark = benchmark("A.a");
        StringWriter err = new StringWriter();
        BenchText text = new BenchText(List.of(benchmark), new TextStyle(false, true, 80), true);
        ComparisonOrigin origin = new ComparisonOrigin("old", "new", "", "", "");

        new BenchResults(
                        new PrintWriter(new StringWriter()), new PrintWriter(err), text, true, Optional.empty(), origin)
                .accept(new Compared(
                        result(benchmark, BuildVerdict.OTHER_WORK, Optional.empty(), Optional.empty()),
                        new TreeMap<>(Map.of("probes", new Count(2, 102))),
                        2,
                        Optional.empty(),
                        List.of(),
                        9.5,
                        false));

        assertThat(err.toString()).contains("2 probes before, 102 now");
    }

    @Test
    void aForecastIsRounded() {
        assertThat(BenchWords.change(change(BuildVerdict.UNCLEAR, -2, -18, 18, 6, 18), 153.6))
                .endsWith("about 18 more pairs (46 min)");
    }

    @ParameterizedTest
    @CsvSource({"p99, too few operations", "read, only one build has it"})
    void aPartThatWasNotCheckedFailsOnlyIfStrict(String part, String why) {
        Change same = change(BuildVerdict.NO_DIFFERENCE, 0, -1, 1, 6, 0);
        ComparedBenchmark result = new ComparedBenchmark(
                benchmark("A.a"),
                same.verdict(),
                Optional.of(same),
                Optional.empty(),
                NONE,
                "old",
                "new",
                57,
                "",
                "",
                Optional.empty(),
                new TreeMap<>(Map.of(part, change(BuildVerdict.NOT_CHECKED, 0, 0, 0, 0, 0))),
                "",
                0,
                new TreeMap<>(),
                "");
        List<BenchmarkOutcome> outcomes =
                List.of(new Compared(result, NONE, 6, Optional.empty(), List.of(), 9.5, false));
        BenchLabels labels = new BenchLabels(List.of(result.benchmark()));

        assertThat(text(outcomes.getFirst())).contains(part + ": not checked, " + why);
        assertThat(new BenchSummary(outcomes, 0, false, labels, false).exitStatus())
                .isZero();
        assertThat(new BenchSummary(outcomes, 0, false, labels, true).exitStatus())
                .isOne();
    }

    @Test
    void aCountThatWasNotCheckedFailsOnlyIfStrict() {
        Compared same = compared(benchmark("A.a"), change(BuildVerdict.NO_DIFFERENCE, 0, -1, 1, 6, 0));
        Compared lacking =
                new Compared(same.result(), NONE, 6, Optional.empty(), List.of("hits: not checked"), 1, true);
        BenchLabels labels = new BenchLabels(List.of(same.benchmark()));
        BiFunction<Compared, Boolean, Integer> status =
                (outcome, strict) -> new BenchSummary(List.of(outcome), 0, false, labels, strict).exitStatus();

        assertThat(text(lacking)).contains("hits: not checked");
        assertThat(status.apply(lacking, false)).isZero();
        assertThat(status.apply(lacking, true)).isOne();
        assertThat(status.apply(same, true)).isZero();
    }

    @Test
    void eachBenchmarkHasItsAnswerInALine() {
        Benchmark other = benchmark("SameWork.run");
        assertThat(text(
                        compared(
                                benchmark("EventQueue.events"), change(BuildVerdict.NO_DIFFERENCE, 0.2, -1, 1.4, 6, 0)),
                        compared(benchmark("MapStep.steps"), change(BuildVerdict.SLOWER, 10.97, 8.2, 13.8, 6, 0)),
                        compared(benchmark("MapStep.fewer"), change(BuildVerdict.FASTER, -10.97, -13.8, -8.2, 16, 0)),
                        compared(benchmark("Pick.pick"), change(BuildVerdict.UNCLEAR, 3.49, -3.3, 10.8, 20, 5)),
                        new Compared(
                                result(other, BuildVerdict.OTHER_WORK, Optional.empty(), Optional.empty()),
                                new TreeMap<>(Map.of("events", new Count(169_607, 177_887))),
                                2,
                                Optional.empty(),
                                List.of(),
                                9.5,
                                false),
                        new Broken(benchmark("Other.broken"), "the new build failed:\njava.lang.Error: \u001b[31mno")))
                .isEqualTo("""
                        EventQueue.events  no difference (within 3 %)                  6 pairs, 57 s
                        MapStep.steps      slower by 11 % (8 to 14 %)                  6 pairs, 57 s
                        MapStep.fewer      faster by 11 % (8 to 14 %)               16 pairs, 2 min 32 s
                        Pick.pick          unclear: 3 % slower (-3 to 11 %), about 5 more pairs (48 s)
                        SameWork.run       different work: 169,607 events before, 177,887 now
                        Other.broken       failed
                            the new build failed:
                            java.lang.Error: \\u001b[31mno
                        """);
    }

    @Test
    void aPartOrARareCostIsNamed() {
        Change same = change(BuildVerdict.NO_DIFFERENCE, 0.2, -1, 1.4, 6, 0);
        Change slower = change(BuildVerdict.SLOWER, 85, 80, 90, 6, 0);
        BiFunction<Change, Map<String, Change>, Compared> compared = (time, parts) -> new Compared(
                new ComparedBenchmark(
                        benchmark(parts.isEmpty() ? "A.a" : "B.b"),
                        BuildVerdict.SLOWER,
                        Optional.of(time),
                        Optional.empty(),
                        NONE,
                        "old",
                        "new",
                        57,
                        "",
                        "",
                        Optional.of(same).filter(any -> parts.isEmpty()),
                        new TreeMap<>(parts),
                        "",
                        0,
                        new TreeMap<>(),
                        ""),
                NONE,
                12,
                Optional.empty(),
                List.of(),
                9.5,
                false);
        Compared group = compared.apply(same, Map.of("read", same, "write", slower));

        assertThat(text(compared.apply(slower, Map.of()), group)).isEqualTo("""
                A.a  slower by 85 % (80 to 90 %)                 12 pairs, 57 s
                    most turns: no difference (within 3 %); the total includes waiting, and
                    costs that come now and then
                B.b  write: slower by 85 % (80 to 90 %)          12 pairs, 57 s
                    score: no difference (within 3 %)
                    read: no difference (within 3 %)
                """);
        ComparedBenchmark read = ResultJson.read(ResultJson.write(group.result()));
        assertThat(read.parts()).containsEntry("write", slower);
        assertThat(read.time().orElseThrow().verdict()).isEqualTo(BuildVerdict.NO_DIFFERENCE);
        PrintedJson.assertMatchesSchema("bench", ResultJson.write(group.result()));
    }

    @Test
    void largeChangesAreNoPercentages() {
        assertThat(text(
                        compared(benchmark("A.a"), change(BuildVerdict.SLOWER, 119_240, 119_240, 119_240, 1, 0)),
                        compared(benchmark("B.b"), change(BuildVerdict.FASTER, -96, -97.5, -87.5, 2, 0)),
                        compared(benchmark("C.c"), change(BuildVerdict.UNCLEAR, 1_400, 1_400, 1_400, 1, 5))))
                .isEqualTo("""
                        A.a  slower by a factor of 1,200                 1 pair, 10 s
                        B.b  faster by a factor of 25 (8.0 to 40)        2 pairs, 19 s
                        C.c  unclear: slower by a factor of 15 so far, about 5 more pairs (48 s)
                        """);
        assertThat(BenchWords.bytes(new Count(0.5, 4))).startsWith("allocates more: ");
        assertThat(BenchWords.bytes(new Count(2, 4_000))).isEqualTo("allocates more: 2 bytes before, 4,000 now");
        assertThat(BenchWords.bytes(new Count(4_000, 200))).startsWith("allocates 95 % less");
    }

    /** With JMH's {@code @OperationsPerInvocation}, exact counts are fractions. */
    @Test
    void differentCountsNeverLookEqual() {
        assertThat(BenchWords.count("hits", new Count(1_234, 1_234.25))).isEqualTo("1,234 hits before, 1,234.25 now");
        assertThat(BenchWords.count("hits", new Count(1.231, 1.234))).isEqualTo("1.231 hits before, 1.234 now");
        assertThat(BenchWords.count("hits", new Count(1.231, 1.3))).isEqualTo("1.23 hits before, 1.30 now");
    }

    @Test
    void theRangeOfAFewPairsDoesNotLookLikeAConfidenceInterval() {
        Change few = new Change(BuildVerdict.SLOWER, "cpu", 0.8, 0.7, 0.9, 0.75, 0.03, List.of(0.7, 0.8, 0.9), 0);
        Change far = new Change(BuildVerdict.SLOWER, "cpu", 24, 19, 29, 0.5, 0.03, List.of(19.0, 29.0), 0);

        assertThat(BenchWords.change(few, 1)).isEqualTo("slower by 80 % (pairs: 70 to 90 %)");
        assertThat(BenchWords.change(far, 1)).isEqualTo("slower by a factor of 25 (pairs: 20 to 30)");
    }

    @Test
    void longNamesHaveLinesOfTheirOwn() {
        assertThat(text(
                        compared(
                                benchmark("PickBenchmark.pick", "policy=power-of-two-choices", "servers=100"),
                                change(BuildVerdict.SLOWER, 4.0, 3.5, 4.5, 6, 0)),
                        compared(
                                benchmark("PickBenchmark.pick", "policy=random", "servers=100"),
                                change(BuildVerdict.NO_DIFFERENCE, 0.2, -1, 1.4, 6, 0))))
                .isEqualTo("""
                        PickBenchmark.pick policy=power-of-two-choices
                            slower by 4.0 % (3.5 to 4.5 %)              6 pairs, 57 s
                        PickBenchmark.pick policy=random
                            no difference (within 3 %)                  6 pairs, 57 s
                        """);
    }

    @Test
    void whatElseIsKnownFollowsTheAnswer() {
        Benchmark benchmark = benchmark("A.a");
        Change same = change(BuildVerdict.NO_DIFFERENCE, 0.2, -1, 1.4, 6, 0);
        Change slower = change(BuildVerdict.SLOWER, 5, 3.5, 7, 6, 0);
        assertThat(text(new Compared(
                        result(benchmark, BuildVerdict.NO_DIFFERENCE, Optional.of(same), Optional.of(slower)),
                        new TreeMap<>(Map.of("bytes", new Count(216, 262))),
                        12,
                        Optional.of(slower),
                        List.of("the reason"),
                        9.5,
                        false)))
                .isEqualTo("""
                        A.a  no difference (within 3 %)                  12 pairs, 57 s
                            the first 6 pairs seemed slower by 5 % (4 to 7 %); further ones did not
                            confirm it
                            by CPU time: slower by 5 % (4 to 7 %)
                            allocates 21 % more: 216 bytes before, 262 now
                            the reason
                        """);
    }
}
