package dev.drydock.regression.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.drydock.regression.history.Doubt.Reason;
import dev.drydock.stats.Steps.Step;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.IntToDoubleFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Times whose results have intervals, verdicts and environments. A history must not contradict any of them in silence. */
class TrueTimesTest {
    private static final double MARGIN = 0.03;
    private static final int HISTORIES = Integer.getInteger("histories", 200);
    private static final String USUAL = "\"machine\":\"EPYC, JDK 25\"";

    @TempDir
    private Path folder;

    private final List<String> lines = new ArrayList<>();

    /** Changes are near the margin, at any distance from each other, and beside unclear results or pull requests. */
    @Test
    void aChainListsOrNamesEveryProvenChangeAndBlamesNoOtherBuild() throws IOException {
        int listed = 0;
        for (int seed = 0; seed < HISTORIES; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            lines.clear();
            List<String> proven = new ArrayList<>();
            for (int build = 1; build <= 30; build++) {
                boolean changes = random.nextInt(12) == 0;
                double size = random.nextDouble(0.035, 0.06) * (random.nextInt(4) == 0 ? -1 : 1);
                boolean vague = !changes && random.nextInt(8) == 0;
                double change = changes ? size : random.nextDouble(-1, 1) * (vague ? 0.04 : 0.015);
                if (seed % 4 == 3 && build > 1) {
                    add("c" + (build - 1), "pull" + build, 0, 0.015, 6, USUAL);
                }
                add("c" + (build - 1), "c" + build, change, vague ? 0.05 : 0.015, 6, USUAL);
                if (changes) {
                    proven.add("c" + build);
                }
            }

            Curve curve = curve();
            assertThat(Stream.concat(blamed(curve), named(curve)))
                    .as("seed %d", seed)
                    .containsAll(proven);
            assertThat(blamed(curve).filter(build -> named(curve).noneMatch(build::equals)))
                    .as("seed %d", seed)
                    .isSubsetOf(proven);
            listed += curve.steps().size();
        }
        assertThat(listed).isGreaterThan(HISTORIES);
    }

    /** The result just before or just after a step has one pair, or a wide interval. */
    @Test
    void aVagueResultDecidesNoBuild() throws IOException {
        for (int seed = 0; seed < HISTORIES; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            lines.clear();
            for (int build = 1; build <= 18; build++) {
                boolean vague = build == 8 + seed % 2;
                double change = (build < 9 ? 0 : 0.1) + random.nextDouble(-1, 1) * (vague ? 0.12 : 0.005);
                add("v1", "c" + build, change, vague ? 0.25 : 0.01, vague && seed % 4 < 2 ? 1 : 6, USUAL);
            }

            Curve curve = curve();
            assertThat(curve.unsettled() || blamed(curve).toList().equals(List.of("c9")))
                    .as("seed %d", seed)
                    .isTrue();
        }
    }

    /** All builds are much slower than the first release. The level of the second rests on one noisy result. */
    @Test
    void aNewBaselineRarelyMakesAFirmStep() throws IOException {
        int wrong = 0;
        for (int seed = 0; seed < HISTORIES; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            lines.clear();
            int moves = 13 + seed % 4;
            for (int build = 1; build <= 30; build++) {
                double level = build < moves ? 1.5 : 1;
                double noise = build < moves ? 0.015 : 0.005;
                double change = level * (1 + noise * random.nextGaussian()) - 1;
                add(build < moves ? "v1" : "c12", "c" + build, change, 3 * noise * level, 6, USUAL);
            }

            Curve curve = curve();
            wrong += curve.unsettled() || curve.steps().isEmpty() ? 0 : 1;
        }
        assertThat(wrong).isLessThanOrEqualTo(HISTORIES / 200);
    }

    /** One result is far off, although its interval is narrow. Its build becomes the baseline some commits later. */
    @ParameterizedTest
    @ValueSource(doubles = {-0.1, 0.1})
    void anOutlierAsABaselineMakesOrHidesNoFirmStep(double error) throws IOException {
        for (int release = 1; release < 12; release++) {
            for (double later : List.of(0.0, 1 / (1 + error) - 1)) {
                lines.clear();
                for (int build = 1; build <= 20; build++) {
                    double change = build == release ? error : build > 12 ? later : 0;
                    add(build <= 12 ? "v1" : "c" + release, "c" + build, change, 0.01, 6, USUAL);
                }
                assertThat(curve().unsettled()).as("c%d", release).isTrue();
            }
        }
    }

    /** Only a comparison with the previous build measures both sides of a step in one environment. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "\"machine\":\"EPYC, JDK 26\"",
                "\"machine\":\"Xeon, JDK 25\"",
                USUAL + ",\"flags\":\"-t 4\"",
                USUAL + ",\"bytes\":{\"old\":0,\"new\":0}"
            })
    void aStepWhereTheEnvironmentChangesIsInDoubt(String other) throws IOException {
        for (boolean chain : List.of(false, true)) {
            for (int moves : List.of(4, 9, 14)) {
                lines.clear();
                for (int build = 1; build <= 18; build++) {
                    double change = (chain ? build == 9 : build >= 9) ? 0.3 : 0;
                    add(chain ? "c" + (build - 1) : "v1", "c" + build, change, 0.01, 6, build < moves ? USUAL : other);
                }

                assertThat(blamed(curve())).containsExactly("c9");
                assertThat(curve().doubts())
                        .isEqualTo(chain || moves != 9 ? List.of() : List.of(new Doubt(Reason.ENVIRONMENT, "c9")));
            }
        }
    }

    /** Two JDKs take turns in a chain, and a last result compares a build with a release on either. */
    @Test
    void aForkKeepsEveryStepAndMarksThoseOfAnotherJdk() throws IOException {
        for (int seed = 0; seed < HISTORIES; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            lines.clear();
            int slower = random.nextInt(7, 11);
            int moves = random.nextInt(6, 15);
            int last = slower + random.nextInt(4, 9);
            for (int build = 1; build <= last; build++) {
                add("c" + (build - 1), "c" + build, build == slower ? 0.3 : 0, 0.01, 6, jdk(build < moves ? 21 : 25));
            }
            add("c0", "c" + last, 0.3, 0.01, 6, jdk(random.nextBoolean() ? 21 : 25));

            String measuredOn = slower < moves ? "21" : "25";
            assertThat(curves())
                    .as("seed %d", seed)
                    .filteredOn(curve -> blamed(curve).anyMatch(("c" + slower)::equals))
                    .isNotEmpty()
                    .allMatch(curve -> curve.doubts().contains(new Doubt(Reason.BORROWED, "c" + slower))
                            != curve.benchmark()
                                    .params()
                                    .getOrDefault("Java version", measuredOn)
                                    .equals(measuredOn));
        }
    }

    private static String jdk(int version) {
        return "\"machine\":\"JDK " + version + "\"";
    }

    /** On a second machine, all builds differ from the first release by some factor. Any result may run there, and any be the next baseline. */
    @Test
    void noLevelFromAnotherMachineMakesOrHidesAFirmStep() throws IOException {
        int firm = 0;
        for (int seed = 0; seed < HISTORIES; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            lines.clear();
            int release = random.nextInt(6, 16);
            int elsewhere = random.nextBoolean() ? release : random.nextInt(2, 16);
            double factor = random.nextBoolean() ? 1.15 : 1 / 1.15;
            boolean slower = random.nextBoolean();
            for (int build = 1; build <= 30; build++) {
                double change = build == elsewhere ? factor - 1 : build > 15 && slower ? 0.15 : 0;
                String machine = build == elsewhere ? USUAL.replace("EPYC", "Xeon") : USUAL;
                add(build <= 15 ? "v1" : "c" + release, "c" + build, change, 0.01, 6, machine);
            }

            if (!curve().unsettled()) {
                firm++;
                assertThat(blamed(curve())).as("seed %d", seed).isEqualTo(slower ? List.of("c16") : List.of());
            }
        }
        assertThat(firm).isGreaterThan(HISTORIES / 5);
    }

    /**
     * One commit is slower, but only on the JDK to which the results move. Each commit is compared with its parent, the release, or both,
     * and some are retried after the move.
     */
    @Test
    void noMixOfBaselinesBlamesABuildForTheEnvironment() throws IOException {
        int firm = 0;
        for (int seed = 0; seed < 5 * HISTORIES; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            lines.clear();
            int slower = random.nextInt(2, 20);
            int moves = random.nextInt(2, 20);
            int parentUntil = random.nextInt(30);
            int releaseEvery = random.nextInt(1, 12);
            for (int build = 1; build <= 26; build++) {
                boolean slow = build >= slower && build >= moves;
                String jdk = jdk(25).replace("25", build < moves ? "25.0.1" : "25.0.2");
                if (build <= parentUntil) {
                    add("c" + (build - 1), "c" + build, slow && build == slower ? 0.2 : 0, 0.01, 6, jdk);
                }
                if (build > parentUntil || build % releaseEvery == 0) {
                    add("c0", "c" + build, slow ? 0.2 : 0, 0.01, 6, jdk);
                }
                int again = build - random.nextInt(1, 12);
                if (build == moves && again > 0) {
                    add("c0", "c" + again, again >= slower ? 0.2 : 0, 0.01, 6, jdk);
                }
            }
            if (!curve().unsettled()) {
                firm++;
                assertThat(blamed(curve())).as("seed %d", seed).isSubsetOf("c" + slower);
            }
        }
        assertThat(firm).isGreaterThan(HISTORIES);
    }

    @Test
    void aStepThatItsOwnTwoBuildsDenyIsInDoubt() throws IOException {
        for (int build = 1; build <= 20; build++) {
            add("c" + (build - 1), "c" + build, build < 10 ? 0.007 : 0, 0.02, 6, USUAL);
            if (build == 10) {
                add("c0", "c10", 0.065, 0.01, 6, USUAL);
            }
        }
        assertThat(curve().doubts()).containsExactly(new Doubt(Reason.GRADUAL, "c10"));
    }

    @ParameterizedTest
    @ValueSource(ints = {5, 13, 14, 30})
    void aBenchmarkThatStopsIsInDoubtWheneverTheJdkChanges(int moves) throws IOException {
        for (int build = 1; build <= 24; build++) {
            add("v1", "c" + build, 0, 0.01, 6, jdk(build < moves ? 21 : 25));
            lines.add(lines.getLast().replace("A.a", "B.b"));
            if (build >= 13) {
                lines.remove(lines.size() - 2);
            }
        }
        assertThat(curves()).map(Curve::doubts).containsExactly(List.of(new Doubt(Reason.MISSING, "c13")), List.of());
    }

    /** Events are counted from c4 on. The first baseline has none, and the second may. */
    @ParameterizedTest
    @CsvSource({"2, 2, 16", "0.5, 0.75, 16", "0.5, 1, 16", "1, 1.5, 16", "2, 2, 3", "0.5, 1, 3"})
    void timesArePerEventWhicheverBaselineCountsThem(double events, double time, int second) throws IOException {
        for (int build = 1; build <= 24; build++) {
            double now = 100 * (build < 9 ? 1 : events);
            boolean uncounted = build <= 16 || second < 4;
            String counted = uncounted
                    ? ",\"onlyNew\":{\"events\":" + now + "}"
                    : ",\"counts\":{\"events\":{\"old\":" + now + ",\"new\":" + now + "}}";
            add(
                    build <= 16 ? "v1" : "c" + second,
                    "c" + build,
                    build >= 9 && uncounted ? time - 1 : 0,
                    0.01,
                    6,
                    USUAL + (build < 4 ? "" : counted));
        }

        assertThat(curve().steps()).isEqualTo(time == events ? List.of() : List.of(new Step(8, 1, time / events)));
    }

    /** The counter comes at c3, and doubles with the time at c6. In one later result, it is exact only in the newer build. */
    @Test
    void aChainKnowsTheEventsOfEachBaseline() throws IOException {
        for (int build = 1; build <= 20; build++) {
            int before = build <= 6 ? 100 : 200;
            int after = build < 6 ? 100 : 200;
            String counted = build == 3 || build == 12
                    ? ",\"onlyNew\":{\"events\":%d}".formatted(after)
                    : ",\"counts\":{\"events\":{\"old\":%d,\"new\":%d}}".formatted(before, after);
            add("c" + (build - 1), "c" + build, 0, 0.01, 6, USUAL + (build < 3 ? "" : counted));
        }
        assertThat(curve().points()).allMatch(point -> point.value() == 1);
    }

    @Test
    void anotherMachineWithdrawsNoStepInSilence() throws IOException {
        for (int build = 1; build <= 18; build++) {
            add("c" + (build - 1), "c" + build, build == 9 ? 0.3 : 0, 0.01, 6, USUAL);
            add("c" + (build - 1), "c" + build, 0, 0.01, 6, USUAL.replace("EPYC", "Xeon"));
        }

        assertThat(curve().doubts()).containsExactly(new Doubt(Reason.ENVIRONMENT, "c9"));
    }

    @ParameterizedTest
    @ValueSource(doubles = {-0.02, 0, 0.01, 0.02})
    void smallChangesThatAddUpAreNamedAndNoiseIsNot(double each) throws IOException {
        SplittableRandom random = new SplittableRandom(1);
        for (int build = 1; build <= 300; build++) {
            double change = (build > 200 && build <= 220 ? each : 0) + 0.003 * random.nextGaussian();
            add("c" + (build - 1), "c" + build, change, 0.008, 6, USUAL);
        }

        assertThat(curve().doubts().stream().anyMatch(doubt -> doubt.reason() == Reason.CREEP))
                .isEqualTo(each != 0);
    }

    /** Every few commits add a little, which is measured well. Pull requests may be saved between them. */
    @Test
    void smallChangesAreNamedHoweverTheyAreSpread() throws IOException {
        for (int seed = 0; seed < HISTORIES; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            lines.clear();
            int every = random.nextInt(1, 8);
            for (int build = 1; build <= 5 * every; build++) {
                double change = (build % every == 0 ? 0.02 : 0) + 0.001 * random.nextGaussian();
                if (seed % 2 == 0) {
                    add("c" + (build - 1), "pull" + build, 0.001 * random.nextGaussian(), 0.002, 6, USUAL);
                }
                add("c" + (build - 1), "c" + build, change, 0.002, 6, USUAL);
            }
            assertThat(curve().doubts()).as("seed %d", seed).map(Doubt::reason).contains(Reason.CREEP);
        }
    }

    /** Six commits add 5.5 %. Further results branch off anywhere, before or after those of the chain. */
    @Test
    void noBranchHidesSmallChanges() throws IOException {
        for (int seed = 0; seed < HISTORIES; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            lines.clear();
            for (int build = 1; build <= 11; build++) {
                add("c" + (build - 1), "c" + build, build > 5 ? 0.009 : 0, 0.002, 6, USUAL);
            }
            int fork = random.nextInt(1, 12);
            int length = random.nextInt(9);
            for (int build = 1; build <= length; build++) {
                add(build == 1 ? "c" + fork : "fix" + (build - 1), "fix" + build, 0, 0.002, 6, USUAL);
            }
            if (length == 0 && fork < 10) {
                add("c" + fork, "c11", Math.pow(1.009, 11 - Math.max(5, fork)) - 1, 0.002, 6, USUAL);
            }

            assertThat(curve().doubts()).as("seed %d", seed).map(Doubt::reason).contains(Reason.CREEP);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.005", "0.01", "0.02", "0.03"})
    void smallChangesAddUpWhateverMarginTheyWereSavedWith(String margin) throws IOException {
        for (int build = 1; build <= 30; build++) {
            add("c" + (build - 1), "c" + build, build % 24 == 1 ? 0.025 : 0, 0.002, 6, USUAL);
        }
        lines.replaceAll(line -> line.replace("\"margin\":0.03", "\"margin\":" + margin));
        if (!margin.equals("0.03")) {
            lines.replaceAll(line -> line.replace("no difference\",\"change\":0.025", "slower\",\"change\":0.025"));
        }

        assertThat(curve().doubts()).map(Doubt::reason).contains(Reason.CREEP);
    }

    /** Each commit is compared with the same ancestors, so several comparisons span each change of 2 %. */
    @ParameterizedTest
    @ValueSource(strings = {"1", "2", "5", "1 2", "1 3 5"})
    void aSmallChangeCountsOnceHoweverManyComparisonsSpanIt(String distances) throws IOException {
        for (List<Integer> slower : List.of(List.of(20), List.of(12, 20, 28))) {
            IntToDoubleFunction level = build -> Math.pow(
                    1.02, (double) slower.stream().filter(at -> at <= build).count());
            lines.clear();
            for (int build = 1; build <= 40; build++) {
                for (String distance : distances.split(" ", -1)) {
                    int old = Math.max(0, build - Integer.parseInt(distance));
                    add(
                            "c" + old,
                            "c" + build,
                            level.applyAsDouble(build) / level.applyAsDouble(old) - 1,
                            0.002,
                            6,
                            USUAL);
                }
            }

            assertThat(curve().doubts().stream().anyMatch(doubt -> doubt.reason() == Reason.CREEP))
                    .isEqualTo(slower.size() > 1);
        }
    }

    /** The estimate of an unclear result may be anywhere, also at 0. */
    @ParameterizedTest
    @ValueSource(doubles = {-0.1, -0.02, 0, 0.02, 0.1})
    void aChainIsInDoubtUntilEachLinkIsClear(double estimate) throws IOException {
        for (int vague = 1; vague <= 14; vague++) {
            lines.clear();
            for (int build = 1; build <= 14; build++) {
                add(
                        "c" + (build - 1),
                        "c" + build,
                        build == vague ? estimate : 0,
                        build == vague ? 0.2 : 0.01,
                        6,
                        USUAL);
            }
            assertThat(curve().unsettled()).as("c%d", vague).isTrue();
            add("c" + (vague - 1), "c" + vague, 0, 0.01, 6, USUAL);
            assertThat(curve().doubts()).as("c%d", vague).isEmpty();
        }
    }

    /** Times and bytes rise once. At any later place, some commits are compared with any other. */
    @Test
    void measuringCommitsAgainChangesNoStep() throws IOException {
        for (int seed = 0; seed < HISTORIES; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            lines.clear();
            boolean reversed = false;
            for (int build = 1; build <= 20; build++) {
                addDoublingAt(9, seed % 2 == 0 ? build - 1 : 0, build);
                for (int left = random.nextInt(8) == 0 ? 6 : 0; left > 0; left--) {
                    int again = random.nextInt(1, build + 1);
                    int old = random.nextInt(seed % 3 == 0 ? build : again);
                    reversed |= old > again;
                    addDoublingAt(9, old, again);
                }
            }
            assertThat(curves())
                    .as("seed %d", seed)
                    .hasSize(2)
                    .allMatch(curve -> blamed(curve).toList().equals(List.of("c9")));
            assertThat(curve().doubts().stream().anyMatch(doubt -> doubt.reason() == Reason.REVERSED))
                    .isEqualTo(reversed);
        }
    }

    /** Two benchmarks move between the files of two shards, which are then joined. A shard may miss a commit, or retry it later. */
    @Test
    void noFileOfShardsChangesTheOrderOfCommits() throws IOException {
        for (int seed = 0; seed < HISTORIES; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            List<List<String>> shards = List.of(new ArrayList<>(), new ArrayList<>());
            List<String> retried = new ArrayList<>();
            int moves = random.nextInt(1, 30);
            int lost = random.nextInt(2, 7);
            for (int build = 1; build <= 20; build++) {
                for (int shard = 0; shard < 2; shard++) {
                    boolean late = build == lost && shard == seed % 2;
                    addDoublingAt(9, 0, build);
                    String line = lines.removeLast()
                            .replace("A.a", build < moves == (shard == 0) ? "A.a" : "B.b")
                            .replace("\"old\":\"", "\"at\":\"2027-01-%02d\",\"old\":\"".formatted(late ? 30 : build));
                    (late ? retried : shards.get(seed % 4 < 2 ? shard : 0)).add(line);
                }
            }
            lines.clear();
            shards.forEach(lines::addAll);
            lines.addAll(random.nextBoolean() ? retried : List.of());
            assertThat(curves())
                    .as("seed %d", seed)
                    .hasSize(4)
                    .allMatch(curve -> blamed(curve).toList().equals(List.of("c9")));
        }
    }

    /** One of two benchmarks has no result for one commit. Both double at c9. */
    @Test
    void aStepIsMarkedIfASkippedCommitMayHaveCausedIt() throws IOException {
        for (int skipped = 2; skipped < 20; skipped++) {
            lines.clear();
            for (int build = 1; build <= 20; build++) {
                addDoublingAt(9, 0, build);
                String line = lines.getLast();
                if (build == skipped) {
                    lines.removeLast();
                }
                lines.add(line.replace("A.a", "B.b"));
            }
            assertThat(curves().stream()
                            .flatMap(curve -> curve.doubts().stream())
                            .distinct())
                    .as("without c%d", skipped)
                    .isEqualTo(
                            skipped == 8 || skipped == 9
                                    ? List.of(new Doubt(Doubt.Reason.MISSING, "c" + skipped))
                                    : List.of());
        }
    }

    /**
     * Two benchmarks run on two JDKs. One JDK lags behind, and the other may skip a build. Any job of another build may come late, or twice. The jobs save to one file, or each to its own,
     * and those are joined.
     */
    @Test
    void noLateJobOrJoinedFileMovesAStep() throws IOException {
        for (int seed = 0; seed < HISTORIES; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            boolean jars = seed % 3 == 0;
            SortedMap<Integer, String> dated = new TreeMap<>();
            int lag = 1000 * random.nextInt(4);
            int skipped = seed % 2 == 0 ? 0 : List.of(7, 10).get(random.nextInt(2));
            for (int build = 1; build <= 20; build++) {
                int late = build == skipped ? -1 : random.nextInt(16);
                for (int job = build == skipped ? 1 : 0; job < 4; job += build == skipped ? 2 : 1) {
                    addDoublingAt(9, seed % 2 == 0 ? build - 1 : 0, build);
                    String line = lines.removeLast()
                            .replace("A.a", job < 2 ? "A.a" : "B.b")
                            .replace("JDK 25", job % 2 == 0 ? "JDK 21" : "JDK 25")
                            .replaceAll("\"c(\\d)\"", "\"c0$1\"")
                            .replaceAll("\"c(\\d\\d)\"", jars ? "\"a.jar@000000$1\"" : "$0");
                    boolean retried = job == late && build > 1;
                    if (!retried || (!jars && random.nextBoolean())) {
                        dated.put(1000 * build + job % 2 * lag + job, line);
                    }
                    if (retried) {
                        dated.put(1000 * (build + random.nextInt(1, 9)) + lag + 4 + build, line);
                    }
                }
            }
            lines.clear();
            dated.forEach((second, line) -> lines.add(
                    line.replace("{\"benchmark", "{\"at\":\"" + Instant.ofEpochSecond(second) + "\",\"benchmark")));
            if (random.nextBoolean()) {
                lines.sort(Comparator.comparing(line -> line.contains("B.b") + " " + line.contains("JDK 21")));
            }
            assertThat(curves())
                    .as("seed %d", seed)
                    .hasSize(8)
                    .allMatch(curve -> blamed(curve).toList().equals(List.of(jars ? "a.jar@00000009" : "c09")));
        }
    }

    /**
     * Any result may be measured late, and the line of one that is first measured so is moved to its place. A benchmark may stop.
     * Whatever else disagrees, each benchmark is right or marked, and it is not marked if nothing depends on the order.
     */
    @Test
    void movedLinesAndLateJobsGiveTheRightStepOrAMark() throws IOException {
        for (int seed = 0; seed < HISTORIES; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            int slower = seed % 4 == 0 ? 99 : 9;
            int moved = seed % 2 == 0 ? 0 : random.nextInt(7, 12);
            int stops = random.nextInt(16, 30);
            SortedMap<Integer, String> placed = new TreeMap<>();
            for (int build = 1; build <= 20; build++) {
                int late = build == moved || build >= stops ? -1 : random.nextInt(12);
                for (int job = build < stops ? 0 : 1; job < 2; job++) {
                    int place = 1000 * (build + (job == late ? random.nextInt(1, 9) : 0)) + 2 * build + job;
                    Instant at = Instant.ofEpochSecond(build == moved ? 99_000 + job : place);
                    addDoublingAt(slower, 0, build);
                    placed.put(
                            place,
                            lines.removeLast()
                                    .replace("A.a", job == 0 ? "A.a" : "B.b")
                                    .replace("{\"benchmark", "{\"at\":\"" + at + "\",\"benchmark"));
                }
            }
            lines.clear();
            lines.addAll(placed.values());
            List<BenchmarkHistory> all = history(MARGIN).benchmarks();
            List<String> right = slower == 9 ? List.of("c9") : List.of();
            assertThat(all)
                    .as("seed %d", seed)
                    .allMatch(own -> own.hasTooFew()
                            || own.curves().stream()
                                    .allMatch(curve -> blamed(curve).toList().equals(right)));
            assertThat(all.getFirst().hasTooFew() || stops > 20)
                    .as("seed %d", seed)
                    .isTrue();
            assertThat(all.getLast().hasTooFew() && right.isEmpty())
                    .as("seed %d", seed)
                    .isFalse();
        }
    }

    /** The history's margin is wider than that of the results, so that only some of their changes are steps. */
    @Test
    void aFirmStepHasTheSizeThatItsBuildWasMeasuredWith() throws IOException {
        for (int seed = 0; seed < HISTORIES; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            double[] changes = random.doubles(25, -0.1, 0.2)
                    .map(size -> random.nextInt(8) == 0 ? size : 0)
                    .toArray();
            lines.clear();
            double level = 1;
            for (int build = 1; build < changes.length; build++) {
                boolean chain = seed % 2 == 0;
                level = (chain ? 1 : level) * (1 + changes[build]);
                add(chain ? "c" + (build - 1) : "v1", "c" + build, level - 1, 0.005, 6, USUAL);
            }
            Curve curve = history(0.1).curves().getFirst();
            assertThat(curve.steps())
                    .as("seed %d", seed)
                    .allMatch(step ->
                            curve.unsettled() || Math.abs(step.change() - changes[step.at() + 1]) < 1.2 * MARGIN);
        }
    }

    /** All commits are compared with any one of them, which may be a later one. */
    @Test
    void noBaselineMakesAStepInSilence() throws IOException {
        for (int baseline = 0; baseline <= 20; baseline++) {
            lines.clear();
            for (int build = 1; build <= 20; build++) {
                addDoublingAt(9, baseline, build);
            }
            assertThat(curves())
                    .as("c%d", baseline)
                    .allMatch(
                            curve -> curve.unsettled() || blamed(curve).toList().equals(List.of("c9")));
        }
    }

    /** Each run has a new jar or an earlier one, and measures some of the benchmarks. */
    @Test
    void otherBenchmarksTakeNoStepInSilenceFromOneWhoseJarsReturn() throws IOException {
        for (int seed = 0; seed < HISTORIES; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            boolean always = seed % 2 == 0;
            lines.clear();
            for (int run = 1, newest = 0; run <= 16; run++) {
                boolean returns = run > 2 && random.nextInt(4) == 0;
                int jar = returns ? newest - random.nextInt(2) : ++newest;
                int first = random.nextInt(3) == 0 ? 4 : random.nextInt(2);
                int until = always || run == 1 || random.nextInt(4) > 0 ? 5 : 4;
                for (int job = first; job < until; job++) {
                    String bytes = "\"bytes\":{\"old\":9,\"new\":%d0}".formatted(jar);
                    add("v1", "a.jar@%08d".formatted(jar), 0, 0.01, 6, bytes);
                    lines.add(lines.removeLast().replace("A.a", "A.a" + job));
                }
            }
            BenchmarkHistory together = history(MARGIN).benchmarks().getLast();
            lines.removeIf(line -> !line.contains("A.a4"));
            if (always || !together.hasTooFew()) {
                assertThat(blamed(together.curves().getLast()))
                        .as("seed %d", seed)
                        .containsExactlyElementsOf(blamed(curves().getLast()).toList());
            }
        }
    }

    /** Either benchmark may have missed the jar's first run. */
    @ParameterizedTest
    @ValueSource(strings = {"A.a", "B.b", "none"})
    void aJarThatReturnsIsARevertForEveryBenchmark(String skipped) throws IOException {
        int[] jars = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 5, 11, 12, 13, 14, 15};
        for (int i = 0; i < jars.length; i++) {
            for (String name : List.of("A.a", "B.b")) {
                add("v1", "a.jar@%08d".formatted(jars[i]), i >= 5 && i < 10 ? -0.5 : 0, 0.01, 6, USUAL);
                String line = lines.removeLast().replace("A.a", name);
                lines.addAll(i == 4 && name.equals(skipped) ? List.of() : List.of(line));
            }
        }
        assertThat(curves()).hasSize(2).allMatch(curve -> blamed(curve).anyMatch("a.jar@00000005"::equals));
    }

    /** The file of a shard that began later comes first. The other shard's benchmark stops. */
    @Test
    void joinedFilesShowWhichBenchmarkHasStopped() throws IOException {
        for (int line = 11; line <= 35; line++) {
            int build = line <= 20 ? line : line - 20;
            add("v1", "c" + build, 0, 0.01, 6, "\"at\":\"2027-01-%02d\"".formatted(build));
            lines.add(lines.removeLast().replace("A.a", line <= 20 ? "A.a" : "B.b"));
        }
        assertThat(curves()).map(Curve::doubts).containsExactly(List.of(), List.of(new Doubt(Reason.MISSING, "c16")));
    }

    private void addDoublingAt(int slower, int old, int build) {
        int before = old < slower ? 100 : 200;
        int after = build < slower ? 100 : 200;
        String bytes = ",\"bytes\":{\"old\":%d,\"new\":%d}".formatted(before, after);
        add("c" + old, "c" + build, (double) after / before - 1, 0.01, 6, USUAL + bytes);
    }

    /** A budget leaves some results with two pairs, whose interval is very wide although they agree. */
    @Test
    void neitherSlownessNorFewPairsHideChangesThatAddUp() throws IOException {
        for (int build = 1; build <= 200; build++) {
            boolean cut = build % 3 == 0;
            add("c" + (build - 1), "c" + build, 0.002, cut ? 0.3 : 0.015, cut ? 2 : 6, USUAL + ",\"level\":0.99");
        }

        assertThat(curve().doubts()).map(Doubt::reason).contains(Reason.CREEP);
    }

    @Test
    void aJarThatComesBackIsBlamedWhereItDoes() throws IOException {
        int[] jars = {1, 2, 3, 4, 5, 6, 7, 8, 9, 8, 10, 11, 12, 13, 14, 8, 9, 15, 16, 17, 18, 19};
        for (int i = 1; i < jars.length; i++) {
            double change = jars[i] == 9 ? 0.3 : i == 9 ? 1 / 1.3 - 1 : 0;
            add("a.jar@%08d".formatted(jars[i - 1]), "a.jar@%08d".formatted(jars[i]), change, 0.01, 6, USUAL);
        }

        assertThat(blamed(curve())).containsExactly("a.jar@00000009");
    }

    @Test
    void neitherAJarsNameNorADotInAPathSplitsACurve() throws IOException {
        for (int jar = 1; jar <= 18; jar++) {
            add("old.jar@%08d".formatted(jar - 1), "new.jar@%08d".formatted(jar), jar == 9 ? 0.3 : 0, 0.01, 6, USUAL);
            lines.add(lines.removeLast().replace("A.a", (jar < 9 ? "s.yaml" : "./s.yaml") + "\",\"mode\":\"run"));
        }

        assertThat(blamed(curve())).containsExactly("new.jar@00000009");
        assertThat(curve().doubts()).isEmpty();
    }

    /** A later jar has the bytes of the baseline, or of the first build. */
    @ParameterizedTest
    @CsvSource({"v1.jar@00000000", "new.jar@00000000", "c11@00000000+changes", "c11@00000001+changes"})
    void aRevertHasItsOwnNameAndMovesNoBaseline(String revert) throws IOException {
        for (int build = 1; build <= 20; build++) {
            String name = build == 11 ? revert : "c%d@%08d+changes".formatted(build, build);
            add("v1.jar@00000000", name, build > 1 && build < 11 ? -0.05 : 0, 0.025, 6, USUAL);
        }

        assertThat(blamed(curve())).containsExactly(revert);
        assertThat(curve().points().getLast().value()).isEqualTo(1);
    }

    /** The chain's change comes too early for a step. */
    @ParameterizedTest
    @CsvSource({"0.011, 0.01", "0.04, 0.1", "0.04, 0.01"})
    void noComparisonOfABuildWithItselfRemovesAMark(double noise, double reach) throws IOException {
        for (int own = 0; own < 20; own++) {
            lines.clear();
            for (int build = 1; build <= 20; build++) {
                if (build == own + 1) {
                    add("c" + own, "c" + own, noise, reach, 6, USUAL);
                }
                add("c" + (build - 1), "c" + build, build == 1 ? 0.04 : 0, 0.005, 6, USUAL);
            }
            assertThat(named(curve())).as("c%d", own).contains("c1");
            lines.replaceAll(line -> line.replaceAll("\"(old|new)\":\"c(\\d)\"", "\"$1\":\"c0$2\"")
                    .replaceAll("\"(old|new)\":\"c(\\d\\d)\"", "\"$1\":\"$1.jar@000000$2\""));
            assertThat(named(curve())).as("jar %d", own).contains("new.jar@00000001");
        }
    }

    /** A release has a stray result, and later becomes the baseline. Its own job compares it with itself, sooner or later. */
    @Test
    void aMeasuredBuildThatIsComparedWithItselfChangesNoTime() throws IOException {
        for (int seed = 0; seed < HISTORIES; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            int release = random.nextInt(2, 10);
            int used = release + random.nextInt(1, 8);
            lines.clear();
            for (int build = 1; build <= 22; build++) {
                double change = build == release ? random.nextDouble(-0.1, 0.1) : 0;
                add(build < used ? "v1" : "c" + release, "c" + build, change, 0.005, 6, USUAL);
            }
            Curve without = curve();
            add("c" + release, "c" + release, random.nextDouble(-0.02, 0.02), 0.005, 6, USUAL);
            lines.add(random.nextInt(release - 1, 22), lines.removeLast());

            assertThat(curve()).as("seed %d", seed).isEqualTo(without);
        }
    }

    /** Each commit is compared with its parent, and some with a release too, in any order. The slowdown is just below the margin in the chain. */
    @Test
    void aChainErasesNothingThatResultsAgainstAReleaseProve() throws IOException {
        for (int seed = 0; seed < HISTORIES; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            int slower = random.nextInt(12, 25);
            int every = random.nextInt(1, 9);
            List<String> shuffled = new ArrayList<>();
            lines.clear();
            for (int build = 1; build <= 45; build++) {
                add("c" + (build - 1), "c" + build, build == slower ? 0.027 : 0, 0.002, 6, USUAL);
                shuffled.add(lines.getLast());
                if (build % every == 0) {
                    add("c0", "c" + build, build >= slower ? 0.04 : 0, 0.01, 6, USUAL);
                    shuffled.add(shuffled.size() - random.nextInt(2), lines.getLast());
                }
            }
            Curve curve = curve();
            assertThat(curve.unsettled() || blamed(curve).toList().equals(List.of("c" + slower)))
                    .as("seed %d", seed)
                    .isTrue();

            lines.clear();
            lines.addAll(shuffled);
            assertThat(curve()).as("seed %d", seed).isEqualTo(curve);
        }
    }

    /** The chain leaves the release's level and comes back near it, so that some comparisons with the release show no difference. */
    @Test
    void resultsAgainstAReleaseThatAgreeWithAChainChangeNoStep() throws IOException {
        for (int seed = 0; seed < HISTORIES; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            double away = random.nextDouble(1.07, 1.12);
            double near = random.nextDouble(0.976, 1.024);
            double slower = near * random.nextDouble(1.04, 1.1);
            int every = random.nextInt(1, 12);
            List<Double> levels = new ArrayList<>(Collections.nCopies(8, 1.0));
            Stream.of(away, near, slower)
                    .forEach(level -> levels.addAll(Collections.nCopies(random.nextInt(7, 30), level)));
            lines.clear();
            for (int build = 1; build < levels.size(); build++) {
                add("c" + (build - 1), "c" + build, levels.get(build) / levels.get(build - 1) - 1, 0.01, 6, USUAL);
                if (build % every == 0) {
                    add("c0", "c" + build, levels.get(build) - 1, 0.005, 6, USUAL);
                }
            }

            Curve curve = curve();
            assertThat(blamed(curve))
                    .as("seed %d", seed)
                    .containsExactly("c8", "c" + levels.indexOf(near), "c" + levels.indexOf(slower));
            assertThat(curve.steps().getLast().change()).as("seed %d", seed).isCloseTo(slower / near - 1, within(1e-4));
        }
    }

    /** All builds are a little slower or faster than the release. A chain moves to that release, or runs beside it. */
    @Test
    void anOffsetFromAReleaseNeitherAddsUpNorResizesAFirmStep() throws IOException {
        for (int seed = 0; seed < HISTORIES; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            double offset = random.nextDouble(0.976, 1.024);
            int slower = random.nextInt(8, 25);
            int moves = random.nextInt(2, 30);
            boolean both = random.nextBoolean();
            lines.clear();
            for (int build = 1; build <= 30; build++) {
                if (build > 1 && (both || build < moves)) {
                    add("c" + (build - 1), "c" + build, build == slower ? 0.06 : 0, 0.005, 6, USUAL);
                }
                if (build == 1 || both || build >= moves) {
                    add("c0", "c" + build, offset * (build < slower ? 1 : 1.06) - 1, 0.005, 6, USUAL);
                }
            }

            Curve curve = curve();
            assertThat(curve.doubts()).as("seed %d", seed).map(Doubt::reason).doesNotContain(Reason.CREEP);
            // Where the chain ends, its lost offset and the slowdown are one change.
            if (!curve.unsettled() && (both || moves != slower)) {
                assertThat(blamed(curve)).as("seed %d", seed).containsExactly("c" + slower);
                assertThat(curve.steps().getFirst().change())
                        .as("seed %d", seed)
                        .isCloseTo(0.06, within(0.016));
            }
        }
    }

    /**
     * Nothing changes, but one result strays. Up to three builds after it are compared with their parents, and any of these becomes the
     * baseline. A vague result on either side of them may stray too.
     */
    @Test
    void noStrayResultMakesAFirmStepThroughALaterBaseline() throws IOException {
        for (int seed = 0; seed < 3 * HISTORIES; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            int stray = random.nextInt(2, 10);
            int chained = stray + random.nextInt(4);
            int release = random.nextInt(stray, chained + 1);
            int used = chained + random.nextInt(2, 8);
            int vague = List.of(0, stray > 2 ? stray - 1 : 0, used > chained + 2 ? chained + 1 : 0)
                    .get(seed % 3);
            lines.clear();
            for (int build = 1; build <= 28; build++) {
                int old = build >= used ? release : build > stray && build <= chained ? build - 1 : 0;
                double change = build == stray || build == vague ? (seed % 2 == 0 ? 0.06 : -0.06) : 0;
                add(
                        "c" + old,
                        "c" + build,
                        change,
                        build == vague ? 0.3 : 0.005,
                        build == vague && seed % 5 == 0 ? 1 : 6,
                        USUAL);
            }
            Curve curve = curve();
            assertThat(curve.steps().isEmpty() || curve.unsettled())
                    .as("seed %d", seed)
                    .isTrue();
        }
    }

    @ParameterizedTest
    @CsvSource({"v1, 0", "v1, 1", "v1.jar@00000000, 0", "v1.jar@00000000, 1"})
    void aBaselineThatIsLaterComparedWithItselfIsNoFirmRevert(String baseline, int offset) throws IOException {
        for (int build = 1; build <= 12; build++) {
            String bytes = "\"bytes\":{\"old\":100,\"new\":%d}".formatted(build % 5 == offset ? 100 : 200);
            add(baseline, build % 5 == offset ? baseline : "c" + build, 0, 0.01, 6, bytes);
        }

        Curve bytes = curves().getLast();
        assertThat(named(bytes).anyMatch(baseline::equals))
                .isEqualTo(blamed(bytes).anyMatch(baseline::equals));
    }

    @Test
    void aBaselineIsTheSameUnderEveryName() throws IOException {
        for (int build = 1; build <= 18; build++) {
            add((build < 9 ? "" : "../") + "v1.jar@00000000", "c" + build, build < 9 ? 0 : 0.2, 0.01, 6, USUAL);
        }

        assertThat(blamed(curve())).containsExactly("c9");
    }

    @Test
    void aJobDoesNotLackTheJarsOfAnother() throws IOException {
        for (int jar = 2; jar < 26; jar++) {
            add("v1", "a.jar@%08d".formatted(jar), 0, 0.01, 6, USUAL.replace("25", jar % 2 == 0 ? "21" : "25"));
        }

        assertThat(curves()).hasSize(2).noneMatch(Curve::unsettled);
    }

    @Test
    void aFileThatWasMergedWithItsCopyHasTheSameCurve() throws IOException {
        for (int jar = 1; jar <= 18; jar++) {
            add(
                    "v1",
                    "a.jar@%08d".formatted(jar),
                    jar < 9 ? 0 : 0.3,
                    0.01,
                    6,
                    "\"at\":\"2027-01-%02d\"".formatted(jar));
        }
        Curve once = curve();

        lines.addAll(List.copyOf(lines));

        assertThat(curve()).isEqualTo(once);
    }

    @ParameterizedTest
    @ValueSource(doubles = {1, 1e-2, 1e-5, 1e-8})
    void savingKeepsAStepHoweverFarTheBaselineIs(double ratio) throws IOException {
        for (int build = 1; build <= 18; build++) {
            add("v1", "c" + build, ratio * (build < 9 ? 1 : 1.08) - 1, 0.01 * ratio, 6, USUAL);
        }
        lines.replaceAll(line -> ResultJson.write(ResultJson.read(line)));

        assertThat(blamed(curve())).containsExactly("c9");
    }

    private static Stream<String> blamed(Curve curve) {
        return curve.steps().stream().map(step -> curve.since(step).build());
    }

    private static Stream<String> named(Curve curve) {
        return curve.doubts().stream().map(Doubt::build);
    }

    /** Adds a result with the verdict that its interval allows. */
    private void add(String old, String build, double change, double reach, int pairs, String environment) {
        String verdict = "unclear";
        if (pairs > 1 && Math.abs(change) >= Math.max(MARGIN, reach)) {
            verdict = change > 0 ? "slower" : "faster";
        } else if (pairs > 1 && Math.abs(change) + reach <= MARGIN) {
            verdict = "no difference";
        }
        double half = pairs == 1 ? 0 : reach;
        lines.add(String.format(
                Locale.ROOT,
                "{\"benchmark\":\"A.a\",\"verdict\":\"%s\",\"change\":%s,\"interval\":[%s,%s],\"margin\":%s,"
                        + "\"pairValues\":%s,\"old\":\"%s\",\"new\":\"%s\",%s}",
                verdict,
                change,
                change - half,
                change + half,
                MARGIN,
                Collections.nCopies(pairs, change),
                old,
                build,
                environment));
    }

    private ResultHistory history(double margin) throws IOException {
        return ResultHistory.read(Files.write(folder.resolve("results.jsonl"), lines), margin, _ -> true);
    }

    private List<Curve> curves() throws IOException {
        return history(MARGIN).curves();
    }

    private Curve curve() throws IOException {
        List<Curve> curves = curves();
        assertThat(curves).filteredOn(Curve::isTime).hasSize(1);
        return curves.getFirst();
    }
}
