package dev.drydock.regression.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.regression.Benchmark;
import dev.drydock.regression.ProcessTurn;
import dev.drydock.regression.comparison.BenchmarkOutcome.Compared;
import dev.drydock.regression.counts.AcceptedCounts;
import dev.drydock.regression.counts.CountFinding;
import dev.drydock.regression.counts.CountsCheck;
import dev.drydock.regression.decision.DecisionRule;
import dev.drydock.regression.history.Curve;
import dev.drydock.regression.history.ResultHistory;
import dev.drydock.regression.history.ResultJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Files as releases before 0.6.0 wrote them, on machines of other speeds. */
class OldBytesTest {
    private static final Benchmark BENCHMARK = new Benchmark("a", "avgt", new TreeMap<>());

    @TempDir
    private Path folder;

    /**
     * @param then the operations of each thread in a turn of the release
     * @param now those of today
     * @param ofJmh what JMH allocated in each thread of a turn
     */
    private record Case(double bytes, int then, int now, int threads, double ofJmh) {
        double saved(int length) {
            double all = bytes * then * length + ofJmh;
            return all <= 600 ? 0 : all / then / length;
        }

        /** Returns bytes that the release would have told from the saved ones on any of these machines. */
        double more() {
            return saved(1) + 8 + (saved(1) == 0 ? Math.min(200, 1000.0 / now) : 0);
        }

        ProcessTurn turn(int side, int length, double allocated) {
            Map<String, ProcessTurn.Part> parts =
                    ofJmh > 600 ? Map.of("p99", new ProcessTurn.Part(Double.NaN, 0)) : Map.of();
            long operations = (long) now * length * threads;
            return new ProcessTurn(
                    side,
                    length > 1,
                    operations,
                    1,
                    1,
                    Double.NaN,
                    allocated,
                    Map.of(),
                    false,
                    parts,
                    0,
                    threads,
                    allocated);
        }
    }

    private static List<Case> cases() {
        List<Case> all = new ArrayList<>();
        for (int bytes : new int[] {0, 24, 96, 1000}) {
            for (int then : new int[] {1, 4, 20, 4000}) {
                for (int now : new int[] {1, then, 4 * then}) {
                    all.add(new Case(bytes, then, now, 1, 450));
                    all.add(new Case(bytes, then, now, 8, 590));
                    all.add(new Case(bytes, then, now, 1, 30_000));
                }
            }
        }
        return all;
    }

    @Test
    void countsPassUntilTheyChange() throws IOException {
        for (Case each : cases()) {
            AcceptedCounts file = counts(each);

            assertThat(check(file, false, each, each.bytes)).as("%s", each).isInstanceOf(CountFinding.Same.class);
            assertThat(check(file, false, each, each.more())).as("%s", each).isInstanceOf(CountFinding.Changed.class);
        }
        Case fast = new Case(1000, 4000, 4000, 1, 450);
        assertThat(check(counts(fast), false, fast, 992)).isInstanceOf(CountFinding.Changed.class);
    }

    @Test
    void aMeanOfSingleCallsBesideExactBytesOfABatchStillPasses() throws IOException {
        Case batch = new Case(1000, 4000, 4000, 1, 450);
        AcceptedCounts file = AcceptedCounts.read(Files.writeString(
                folder.resolve("counts.json"),
                "{\"jdk\": 25, \"counts\": [{\"benchmark\":\"a\",\"counts\":{\"bytes\":1000},\"meanBytes\":100}]}"));

        assertThat(check(file, false, batch, 1000)).isInstanceOf(CountFinding.Same.class);
        assertThat(check(file, false, batch, 1016)).isInstanceOf(CountFinding.Changed.class);
    }

    @Test
    void acceptingMakesExactOnlyTheCountsThatItMeasured() throws IOException {
        Path file = folder.resolve("accepted.json");
        for (Case each : cases()) {
            counts(each).accepting(List.of(), 25).write(file);
            AcceptedCounts old = AcceptedCounts.read(file);
            assertThat(old).isEqualTo(counts(each));

            old.accepting(List.of(check(old, true, each, each.bytes)), 25).write(file);
            for (int more : new int[] {-16, 0, 16}) {
                double now = Math.max(0, each.bytes + more);
                assertThat(check(AcceptedCounts.read(file), false, each, now))
                        .as("%s with %d more", each, more)
                        .isInstanceOf(now == each.bytes ? CountFinding.Same.class : CountFinding.Changed.class);
            }
        }
    }

    private AcceptedCounts counts(Case old) throws IOException {
        return AcceptedCounts.read(Files.writeString(
                folder.resolve("counts.json"),
                String.format(
                        Locale.ROOT,
                        "{\"jdk\": 25, \"counts\": [{\"benchmark\":\"a\",\"counts\":{\"bytes\":%d},\"meanBytes\":%d}]}",
                        Math.round(old.saved(1)),
                        Math.round(old.saved(15)))));
    }

    private static CountFinding check(AcceptedCounts file, boolean accepting, Case now, double bytes) {
        return new CountsCheck(file, 25, accepting)
                .check(
                        BENCHMARK,
                        any -> List.of(now.turn(0, 1, bytes)),
                        any -> Collections.nCopies(5, now.turn(0, 15, bytes)));
    }

    @Test
    void resultsPassUntilTheyChangeAndTheNextOnesAreExact() throws IOException {
        for (Case each : cases()) {
            String old = result(each.saved(1));
            Compared same = since(old, List.of(each.turn(0, 1, each.bytes)));
            String next = ResultJson.write(same.result());

            assertThat(same.changed()).as("%s", each).isEmpty();
            assertThat(same.reasons()).as("%s", each).isEmpty();
            assertThat(history(old, next).steps()).as("%s", each).isEmpty();
            assertThat(since(old, List.of(each.turn(0, 1, 1.01 * each.more()))).hasWorseCounts())
                    .as("%s", each)
                    .isTrue();
            assertThat(since(next, List.of(each.turn(0, 1, each.bytes + 8))).hasWorseCounts())
                    .as("%s", each)
                    .isTrue();
        }
    }

    /** One turn in ten has a burst, and the others counted as 0. */
    @Test
    void aMeanMayLackTheBytesOfMostTurns() {
        Case slow = new Case(96, 1, 1, 1, 450);
        List<ProcessTurn> turns = IntStream.range(0, 10)
                .mapToObj(i -> slow.turn(0, 1, i == 4 ? 1096 : 96))
                .toList();

        assertThat(since(result((1096 + 450) / 10.0), turns).changed()).isEmpty();
    }

    /** A reader that allocates nothing runs beside a writer, and the release saved the mean of their calls. */
    @Test
    void aGroupPassesUntilItsWriterAllocatesMore() throws IOException {
        for (double writes : new double[] {0.1, 0.5, 0.95}) {
            Case old = new Case(240 * writes, 4000, 4000, 2, 450);
            for (int bytes : new int[] {240, 300, 4000}) {
                Function<Boolean, ProcessTurn> turn = warmup -> new ProcessTurn(
                        0, warmup, 8000, 1, 1, 0, bytes / 2.0, Map.of(), false, Map.of(), 0, 2, bytes * writes);
                CountFinding found = new CountsCheck(counts(old), 25, false)
                        .check(
                                BENCHMARK,
                                any -> List.of(turn.apply(false)),
                                any -> Collections.nCopies(5, turn.apply(true)));
                String saved = result(old.saved(1));
                Compared compared = since(saved, List.of(turn.apply(false)));

                assertThat(found instanceof CountFinding.Changed)
                        .as("%s", writes)
                        .isEqualTo(bytes > 240);
                assertThat(compared.hasWorseCounts()).as("%s", writes).isEqualTo(bytes > 240);
                String next = ResultJson.write(compared.result());
                assertThat(since(next, List.of(turn.apply(false))).changed()).isEmpty();
                assertThat(history(saved, next).steps()).hasSize(bytes > 240 ? 1 : 0);
            }
        }
    }

    @Test
    void aHistoryHasNoStepWhereTheReleaseChanges() throws IOException {
        for (Case each : cases()) {
            GivenRace race =
                    new GivenRace().with("a", () -> List.of(each.turn(0, 1, each.bytes), each.turn(1, 1, each.bytes)));
            Compared both =
                    only(new BuildComparison(race, Shard.ALL, DecisionRule.of(0.5, 6), origin(), any -> List.of()));

            assertThat(history(result(each.saved(1)), ResultJson.write(both.result()))
                            .steps())
                    .as("%s", each)
                    .isEmpty();
        }
    }

    private static String result(double bytes) {
        return "{\"benchmark\":\"a\",\"mode\":\"avgt\",\"verdict\":\"no difference\",\"bytes\":{\"old\":" + bytes
                + ",\"new\":" + bytes + "},\"old\":\"c0\",\"new\":\"c1\",\"at\":\"2027-01-01T12:00:00Z\"}";
    }

    private static Compared since(String line, List<ProcessTurn> turns) {
        GivenRace race = new GivenRace().with("a", () -> turns);
        return only(new BuildComparison(race, Shard.ALL, List.of(ResultJson.read(line)), origin()));
    }

    private static ComparisonOrigin origin() {
        return new ComparisonOrigin("c1", "c2", "", "", "");
    }

    private static Compared only(BuildComparison comparison) {
        return (Compared)
                comparison.run(new ComparisonProgress() {}, TimeBudget.NONE).getFirst();
    }

    private Curve history(String... lines) throws IOException {
        Path file = Files.write(folder.resolve("history.jsonl"), List.of(lines));
        return ResultHistory.read(file, 0.03, any -> true).curves().stream()
                .filter(curve -> !curve.isTime())
                .findFirst()
                .orElseThrow();
    }
}
