package dev.drydock.regression.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.regression.AllocatedBytes;
import dev.drydock.regression.Benchmark;
import dev.drydock.regression.ComparedBenchmark;
import dev.drydock.regression.ComparedBenchmark.Count;
import dev.drydock.regression.ProcessTurn;
import dev.drydock.regression.comparison.BenchmarkOutcome.Compared;
import dev.drydock.regression.comparison.DrawnBenchmark.Forks;
import dev.drydock.regression.comparison.DrawnBenchmark.Quantity;
import dev.drydock.regression.counts.AcceptedCounts;
import dev.drydock.regression.counts.CountFinding;
import dev.drydock.regression.counts.Counted;
import dev.drydock.regression.counts.Counts;
import dev.drydock.regression.counts.CountsCheck;
import dev.drydock.regression.decision.DecisionRule;
import dev.drydock.regression.history.Curve;
import dev.drydock.regression.history.ResultHistory;
import dev.drydock.regression.history.ResultJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Takes {@link DrawnBenchmark}s through every path that gives a verdict on forks, and counts the wrong answers. The property
 * {@code rates} prints them, and {@code benchmarks} sets the number of tries.
 */
class GeneratedForksTest {
    private static final int JDK = 21;
    private static final Benchmark BENCHMARK = new Benchmark("a", "avgt", new TreeMap<>());
    private static final List<Quantity> COUNTS = List.of(Quantity.BYTES, Quantity.HITS);

    /** The share of wrong answers that a confidence of 99 % allows. */
    private static final double RARE = 0.01;

    private final Map<String, Rate> rates = new TreeMap<>();

    @TempDir
    private Path folder;

    private DrawnBenchmark drawn;

    private enum Answer {
        LESS,
        SAME,
        MORE,
        UNDECIDED;

        static Answer of(double change) {
            return change == 0 ? SAME : change > 0 ? MORE : LESS;
        }

        boolean mirrors(Answer other) {
            return isChange() ? other.isChange() && other != this : this == SAME && other == SAME;
        }

        boolean isChange() {
            return this == LESS || this == MORE;
        }
    }

    private static final class Rate {
        final List<DrawnBenchmark> wrong = new ArrayList<>();
        int tries;

        @Override
        public String toString() {
            return wrong.size() + " of " + tries + ", such as " + wrong.subList(0, Math.min(3, wrong.size()));
        }
    }

    @Test
    void chanceDecidesNoVerdict() throws IOException {
        judge(Integer.getInteger("benchmarks", 250));
    }

    @Test
    @Tag("long")
    void chanceDecidesNoVerdictInManyTries() throws IOException {
        judge(Math.max(250, 50 * Integer.getInteger("drydock.long.percent", 100)));
    }

    private void judge(int benchmarks) throws IOException {
        for (int seed = 0; seed < benchmarks; seed++) {
            drawn = DrawnBenchmark.of(seed);
            Compared change = compare(1, drawn.forks(false, 0), drawn.forks(true, 1));
            twoBuilds(change);
            Compared earlier = compare(0, drawn.forks(false, 2), drawn.forks(false, 3));
            savedCounts(earlier, change);
            history(earlier, change);
            acceptedCounts();
        }
        assertRare();
    }

    /** Either level may gain a majority by chance, and another one in each build. */
    @Test
    void twoLevelsOfBytesAreNoChange() throws IOException {
        for (int seed = 0; seed < Integer.getInteger("benchmarks", 250); seed++) {
            drawn = DrawnBenchmark.withTwoLevels(seed);
            Compared earlier = compare(0, drawn.forks(false, 2), drawn.forks(false, 3));
            Compared change = compare(0, drawn.forks(false, 0), drawn.forks(true, 1));
            Compared alone = sinceSaved(earlier, drawn.forks(true, 1));
            Compared again = sinceSaved(alone, drawn.forks(true, 4));
            // Levels that are further apart overlap after a change.
            boolean clear = drawn.isClear(Quantity.BYTES) && drawn.removed() < 0.1;
            expect("two builds", Quantity.BYTES, clear, answer(change, Quantity.BYTES));
            expect("saved counts", Quantity.BYTES, clear, answer(alone, Quantity.BYTES));
            count("same builds", answer(earlier, Quantity.BYTES).isChange());
            Compared brief = compare(0, 1, drawn.forks(false, 2), drawn.forks(false, 3), DecisionRule.of(0.5, 2));
            count(
                    "same builds, two pairs",
                    brief.hasWorseCounts() && brief.reasons().isEmpty());
            count("next saved counts", answer(again, Quantity.BYTES).isChange());
            count(
                    "history of the same builds",
                    !curveOfBytes(List.of(earlier)).steps().isEmpty());
        }
        assertRare();
    }

    @Test
    void savedCountsAllowForForksThatDiffer() {
        for (int seed = 0; seed < Integer.getInteger("benchmarks", 250); seed++) {
            for (DrawnBenchmark each :
                    List.of(DrawnBenchmark.withVaryingBursts(seed, 0.2), DrawnBenchmark.withSparedForks(seed))) {
                drawn = each;
                Compared earlier = compare(0, drawn.forks(false, 2), drawn.forks(false, 3));
                Answer answer = answer(sinceSaved(earlier, drawn.forks(true, 1)), Quantity.BYTES);
                count(
                        "saved counts, " + drawn.changed(),
                        answer != Answer.UNDECIDED && answer != Answer.of(drawn.size()));
            }
        }
        assertRare();
    }

    /** Only the first build may change the bytes. The second is slower. */
    @Test
    void aHistoryBlamesNoLaterBuild() throws IOException {
        for (int seed = 0; seed < Integer.getInteger("benchmarks", 250); seed++) {
            drawn = switch (seed % 5) {
                case 0 -> DrawnBenchmark.withVaryingBursts(seed, 0.2);
                case 1 -> DrawnBenchmark.withTwoLevels(seed);
                default -> DrawnBenchmark.of(seed);
            };
            boolean chain = seed % 2 == 0;
            List<Compared> results = new ArrayList<>();
            DrawnBenchmark old = drawn;
            for (int build = 1; build <= 3; build++) {
                DrawnBenchmark now = drawn.atSpeed(build == 2 ? 0.8 : 1);
                results.add(compare(
                        chain ? build - 1 : 0,
                        build,
                        old.forks(chain && build > 1, build),
                        now.forks(true, 4 + build)));
                old = chain ? now : old;
            }
            Curve curve = curveOfBytes(results);
            if (drawn.isClear(Quantity.BYTES) || drawn.changed() != Quantity.BYTES) {
                for (int build : List.of(2, 3)) {
                    count("history, chain " + chain, curve.steps().stream().anyMatch(step -> step.at() == build));
                }
            }
        }
        assertRare();
    }

    /** A few pairs often cannot confirm a rise. */
    @Test
    void aHistoryShowsARiseOrSaysThatItHasTooFewResults() throws IOException {
        for (int seed = 0; seed < Integer.getInteger("benchmarks", 250); seed++) {
            drawn = DrawnBenchmark.of(seed);
            if (drawn.isClear(Quantity.BYTES) && drawn.size() > 0) {
                Compared change = compare(0, 1, drawn.forks(false, 0), drawn.forks(true, 1), DecisionRule.of(0.5, 6));
                Curve curve = curveOfBytes(List.of(change));
                count(
                        "few pairs",
                        answer(change, Quantity.BYTES) != Answer.SAME
                                && curve.steps().isEmpty()
                                && !curve.unsettled());
            }
        }
        assertRare();
    }

    /** The rise of the first build is far beyond noise. Later builds are equal, or the third has the drawn change. */
    @Test
    void aHistoryJudgesBuildsThatWereNotComparedWithEachOther() throws IOException {
        for (int seed = 0; seed < Integer.getInteger("benchmarks", 250); seed++) {
            drawn = switch (seed % 3) {
                case 0 -> DrawnBenchmark.withSparedForks(seed);
                case 1 -> DrawnBenchmark.withTwoLevels(seed);
                default -> DrawnBenchmark.of(seed);
            };
            DrawnBenchmark old = drawn.withBytes(drawn.bytes() / 4);
            List<Compared> results = IntStream.rangeClosed(1, 3)
                    .mapToObj(build -> compare(0, build, old.forks(false, build), drawn.forks(build == 3, 4 + build)))
                    .toList();
            Curve curve = curveOfBytes(results);
            if (results.getFirst().hasWorseCounts()) {
                count("step at an equal build", answer(curve, "c2").isChange());
                if (drawn.isClear(Quantity.BYTES) && drawn.hasSteadyBytes()) {
                    count("missed step", answer(curve, "c3") != Answer.of(drawn.size()));
                }
            }
        }
        assertRare();
    }

    @Test
    void acceptedBytesBesideBurstsDoNotDependOnTheMachine() {
        for (int seed = 0; seed < Integer.getInteger("benchmarks", 250); seed++) {
            drawn = DrawnBenchmark.withVaryingBursts(seed, 0.2).withBytes(24).atSpeed(0.02);
            DrawnBenchmark slow = drawn.atSpeed(0.25);
            AcceptedCounts none = new AcceptedCounts(0, List.of());
            AcceptedCounts file = accept(none, drawn.forks(false, 0));
            count("slower", !(check(file, slow.forks(false, 1), false) instanceof CountFinding.Same));
            AcceptedCounts ofSlow = accept(none, slow.forks(false, 2));
            // A burst may leave only a cold turn, so that the bytes are said to vary.
            if (ofSlow.of(BENCHMARK).orElseThrow().varying().isEmpty()) {
                CountFinding rise = check(ofSlow, drawn.withBytes(28).forks(false, 3), false);
                count("rise on a faster one", !(rise instanceof CountFinding.Changed));
            }
            // Earlier releases accepted JMH's bytes too.
            Counts inflated = new Counts(
                    new TreeMap<>(Map.of("bytes", 28.0, "hits", 100.0)), new TreeSet<>(), OptionalDouble.empty(), true);
            AcceptedCounts older = new AcceptedCounts(JDK, List.of(new Counted(BENCHMARK, inflated)));
            count("older file", !(check(older, slow.forks(false, 4), false) instanceof CountFinding.Same));
        }
        assertRare();
    }

    @Test
    void meansThatScatterAreNoStep() throws IOException {
        for (int seed = 0; seed < Integer.getInteger("benchmarks", 250); seed++) {
            drawn = DrawnBenchmark.withVaryingBursts(seed, 0.4);
            List<Compared> results = IntStream.range(0, 3)
                    .mapToObj(old -> compare(old, old + 1, drawn.forks(false, old), drawn.forks(false, 4 + old)))
                    .toList();
            count("chain", !curveOfBytes(results).steps().isEmpty());
        }
        assertRare();
    }

    /** A budget or -f may end any comparison early. It is then repeated, before or after a whole one. */
    @Test
    void fewPairsGiveNoFirmWrongAnswer() throws IOException {
        for (int seed = 0; seed < Integer.getInteger("benchmarks", 250); seed++) {
            drawn = DrawnBenchmark.withSparedForks(seed);
            Compared six = compare(0, 1, drawn.forks(false, 0), drawn.forks(true, 1), DecisionRule.of(0.5, 6));
            List<Double> forks = six.result().counts().get(AllocatedBytes.NAME).forks();
            if (forks.stream().filter(fork -> fork < 1.01 * drawn.bytes()).count() < 3) {
                count("most forks rise, but it passes", answer(six, Quantity.BYTES) == Answer.SAME);
            }
            Compared whole = compare(0, 1, drawn.forks(false, 2), drawn.forks(true, 3));
            Compared next = compare(1, 2, drawn.forks(true, 4), drawn.forks(true, 5));
            if (whole.hasWorseCounts()
                    && six.result().counts().get(AllocatedBytes.NAME).chance()) {
                Curve late = curveOfBytes(List.of(six, whole, next));
                count(
                        "a build is blamed after itself",
                        late.steps().stream()
                                .anyMatch(step -> !late.before(step).build().equals("c0")));
                Curve early = curveOfBytes(List.of(whole, six, next));
                count(
                        "the curve dips",
                        early.points().getLast().value() < early.points().get(1).value() - 1);
            }
            Compared one = compare(0, 1, drawn.forks(true, 6), drawn.forks(true, 7), DecisionRule.of(0.5, 1));
            for (Compared few : List.of(one, sinceSaved(next, drawn.forks(true, 9), 1))) {
                String kind = few.equals(one) ? "pair" : "fork";
                Compared since = sinceSaved(few, drawn.forks(true, 8));
                count("saved " + kind, since.hasWorseCounts() && since.reasons().isEmpty());
                Curve curve = curveOfBytes(List.of(few));
                count("history of a " + kind, !curve.steps().isEmpty() && !curve.unsettled());
            }
        }
        assertRare();
    }

    private static Answer answer(Curve curve, String build) {
        return Answer.of(curve.steps().stream()
                .filter(step -> curve.since(step).build().equals(build))
                .mapToDouble(step -> step.after() - step.before())
                .sum());
    }

    private Curve curveOfBytes(List<Compared> results) throws IOException {
        Path file = Files.write(
                folder.resolve("bytes.jsonl"),
                results.stream().map(each -> ResultJson.write(each.result())).toList());
        return ResultHistory.read(file, 0.03, any -> true).curves().stream()
                .filter(curve -> curve.quantity().equals(AllocatedBytes.NAME))
                .findFirst()
                .orElseThrow();
    }

    private void assertRare() {
        if (Boolean.getBoolean("rates")) {
            rates.forEach((name, rate) -> System.out.println(name + ": " + rate));
        }
        assertThat(rates)
                .allSatisfy((name, rate) -> assertThat((double) rate.wrong.size())
                        .as(name + ": " + rate)
                        .isLessThanOrEqualTo(Math.ceil(RARE * rate.tries)));
    }

    private void count(String name, boolean wrong) {
        Rate rate = rates.computeIfAbsent(name, any -> new Rate());
        rate.tries++;
        if (wrong) {
            rate.wrong.add(drawn);
        }
    }

    /** The rule for every path: no change without a true one, none in the wrong direction, and no clear one that passes. */
    private void expect(String path, Quantity quantity, boolean clear, Answer answer) {
        Answer truth = Answer.of(drawn.direction(quantity));
        String name = path + ", " + quantity;
        count(name + ", false change", answer.isChange() && answer != truth);
        if (clear) {
            count(name + ", missed " + truth, answer != truth && answer != Answer.UNDECIDED);
        }
        if (clear || (truth == Answer.SAME && drawn.hasSteadyBytes())) {
            count(name + ", undecided", answer == Answer.UNDECIDED);
        }
    }

    private void twoBuilds(Compared change) {
        if (drawn.lucky() >= 0.2 && drawn.size() == 0.02 && drawn.isClear(Quantity.BYTES)) {
            count("two builds, small rise beside lucky forks, not caught", !change.hasWorseCounts());
        }
        Compared swapped = compare(1, drawn.forks(true, 1), drawn.forks(false, 0));
        for (Quantity quantity : List.of(Quantity.BYTES, Quantity.HITS, Quantity.TIME)) {
            if (quantity != Quantity.TIME || drawn.changed() != Quantity.HITS) {
                Answer answer = answer(change, quantity);
                expect("two builds", quantity, drawn.isClear(quantity), answer);
                if (drawn.changed() != quantity || drawn.isClear(quantity)) {
                    count(
                            "two builds, " + quantity + ", not mirrored by a swap",
                            !answer(swapped, quantity).mirrors(answer));
                }
            }
        }
    }

    /** The new build has the forks that it had beside the old one. What is saved is the baseline of the same code again. */
    private void savedCounts(Compared earlier, Compared change) {
        Compared alone = sinceSaved(earlier, drawn.forks(true, 1));
        Compared again = sinceSaved(alone, drawn.forks(true, 4));
        for (Quantity quantity : COUNTS) {
            Answer answer = answer(alone, quantity);
            expect("saved counts", quantity, drawn.isClear(quantity), answer);
            count(
                    "saved counts, " + quantity + ", false change of the next",
                    answer(again, quantity).isChange());
            count(
                    "saved counts, " + quantity + ", contradicts two builds",
                    answer.isChange() && answer(change, quantity).mirrors(answer));
        }
    }

    /** Four builds, each compared with its parent, of which the third has the change. */
    private void history(Compared earlier, Compared change) throws IOException {
        Compared later = compare(2, drawn.forks(true, 5), drawn.forks(true, 6));
        Path file = Files.write(
                folder.resolve(drawn.seed() + ".jsonl"),
                Stream.of(earlier, change, later)
                        .map(each -> ResultJson.write(each.result()))
                        .toList());
        List<Curve> curves = ResultHistory.read(file, 0.03, any -> true).curves();
        Files.delete(file);
        for (Quantity quantity : COUNTS) {
            List<Curve> own = curves.stream()
                    .filter(curve -> curve.quantity().equals(name(quantity)))
                    .toList();
            Function<String, Answer> at = build -> Answer.of(own.stream()
                    .flatMap(curve -> curve.steps().stream()
                            .filter(step -> curve.since(step).build().equals(build)))
                    .mapToDouble(step -> step.after() - step.before())
                    .sum());
            expect("history", quantity, drawn.isClear(quantity), at.apply("c2"));
            for (String same : List.of("c1", "c3")) {
                count(
                        "history, " + quantity + ", step at another build",
                        at.apply(same).isChange());
            }
            if (drawn.isClear(quantity)) {
                count("history, " + quantity + ", differs from two builds", at.apply("c2") != answer(change, quantity));
            }
        }
    }

    private void acceptedCounts() {
        AcceptedCounts file = accept(new AcceptedCounts(0, List.of()), drawn.forks(false, 0));
        CountFinding finding = check(file, drawn.forks(true, 1), false);
        for (Quantity quantity : COUNTS) {
            String name = name(quantity);
            boolean ignored = file.of(BENCHMARK).orElseThrow().varying().contains(name);
            Answer answer = ignored ? Answer.UNDECIDED : Answer.SAME;
            if (finding instanceof CountFinding.Changed changed
                    && changed.names().contains(name)) {
                Double now = changed.now().exact().get(name);
                // A count that has begun to vary fails without a direction.
                answer = now == null
                        ? drawn.direction(quantity) < 0 ? Answer.LESS : Answer.MORE
                        : Answer.of(now - changed.before().exact().get(name));
            }
            boolean varies =
                    quantity == Quantity.BYTES ? drawn.scatter() > 0 || drawn.burst() > 0 : drawn.hitValues() > 1;
            if (!(ignored && varies)) {
                expect("accepted counts", quantity, drawn.isClear(quantity), answer);
            }
        }
        if (drawn.hasSteadyBytes()) {
            count(
                    "accepted counts, fail on a slower machine",
                    check(file, drawn.atSpeed(0.2).forks(false, 4), false) instanceof CountFinding.Changed);
        }
        count(
                "accepted counts, fail after --accept",
                check(accept(file, drawn.forks(true, 2)), drawn.forks(true, 3), false) instanceof CountFinding.Changed);
    }

    private static AcceptedCounts accept(AcceptedCounts file, Forks forks) {
        return file.accepting(List.of(check(file, forks, true)), JDK);
    }

    private static CountFinding check(AcceptedCounts file, Forks forks, boolean accepting) {
        return new CountsCheck(file, JDK, accepting).check(BENCHMARK, any -> forks.brief(), any -> forks.lengthy());
    }

    private static String name(Quantity count) {
        return count == Quantity.BYTES ? AllocatedBytes.NAME : DrawnBenchmark.HITS;
    }

    private static Answer answer(Compared compared, Quantity quantity) {
        if (quantity == Quantity.TIME) {
            return switch (compared.result().verdict()) {
                case SLOWER -> Answer.MORE;
                case FASTER -> Answer.LESS;
                case NO_DIFFERENCE -> Answer.SAME;
                default -> Answer.UNDECIDED;
            };
        }
        Count count = compared.changed().get(name(quantity));
        if (count != null) {
            return Answer.of(count.after() - count.before());
        }
        return compared.reasons().stream().anyMatch(line -> line.startsWith(name(quantity) + ": unclear"))
                ? Answer.UNDECIDED
                : Answer.SAME;
    }

    private static Compared compare(int parent, Forks old, Forks now) {
        // Only the times of the change are judged. The others get a wide margin, which saves pairs.
        double margin = parent == 1 ? DecisionRule.DEFAULT_MARGIN : 0.5;
        return compare(parent, parent + 1, old, now, DecisionRule.of(margin, DecisionRule.DEFAULT_MAX_PAIRS));
    }

    private static Compared compare(int baseline, int build, Forks old, Forks now) {
        return compare(baseline, build, old, now, DecisionRule.of(0.5, DecisionRule.DEFAULT_MAX_PAIRS));
    }

    private static Compared compare(int baseline, int build, Forks old, Forks now, DecisionRule rule) {
        GivenRace race = new GivenRace().with(BENCHMARK.name(), () -> {
            List<List<ProcessTurn>> sides = List.of(old.optimized(0), now.optimized(1));
            return IntStream.range(0, 2 * sides.getFirst().size())
                    .mapToObj(i -> sides.get(i % 2).get(i / 2))
                    .toList();
        });
        return only(new BuildComparison(race, Shard.ALL, rule, origin(baseline, build), any -> List.of()));
    }

    private static Compared sinceSaved(Compared saved, Forks now) {
        return sinceSaved(saved, now, DecisionRule.DEFAULT_MAX_PAIRS);
    }

    /** Has a budget for this many forks. */
    private static Compared sinceSaved(Compared saved, Forks now, int forks) {
        ComparedBenchmark read = ResultJson.read(ResultJson.write(saved.result()));
        GivenRace race = new GivenRace().with(BENCHMARK.name(), () -> now.optimized(0));
        TimeBudget budget = new TimeBudget(
                Optional.of(Duration.ofHours(1)), () -> race.measured.size() < forks ? 0 : Long.MAX_VALUE);
        return (Compared) new BuildComparison(race, Shard.ALL, List.of(read), origin(1, 2))
                .run(new ComparisonProgress() {}, budget)
                .getFirst();
    }

    private static ComparisonOrigin origin(int baseline, int build) {
        return new ComparisonOrigin("c" + baseline, "c" + build, "JDK " + JDK, "", "");
    }

    private static Compared only(BuildComparison comparison) {
        return (Compared)
                comparison.run(new ComparisonProgress() {}, TimeBudget.NONE).getFirst();
    }
}
