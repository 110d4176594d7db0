package dev.drydock.regression.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.drydock.regression.history.Doubt.Reason;
import dev.drydock.stats.Steps.Step;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Draws builds that allocate two kinds of objects, and measures them with any mix of troubles. Whatever a history says about a
 * build must be true, unless it names a doubt there. The property {@code histories} sets their number.
 */
class TrueCountsTest {
    private static final int BUILDS = 16;

    @TempDir
    private Path folder;

    private enum Trouble {
        /** The size of each kind of object changes with the JDK. */
        OTHER_JDK,
        /** The same, for a reason that results do not show. */
        OTHER_MACHINE,
        /** An object is no longer optimized away with other flags, in builds that have the larger kind. */
        OTHER_FLAGS,
        MEANS,
        UNCONFIRMED,
        ONE_PAIR,
        NO_COUNT,
        NO_RESULT,
        REPEATED
    }

    @Test
    void whatItSaysAboutABuildIsTrueOrInDoubt() throws IOException {
        int firm = 0;
        int histories = Integer.getInteger("histories", 1_500);
        for (int seed = 0; seed < histories; seed++) {
            Drawn drawn = new Drawn(seed);
            List<Curve> curves = curves(drawn.lines);
            String about = "seed " + seed + ", " + drawn.troubles + "\n" + String.join("\n", drawn.lines);
            for (Curve curve : curves) {
                for (int at = 1; at < curve.points().size(); at++) {
                    if (!isInDoubt(curve, at)) {
                        firm++;
                        assertTrue(drawn, curve, at, about);
                    }
                }
            }
            assertThat(curves.stream().flatMap(TrueCountsTest::named)).as(about).containsAll(drawn.measured);
            assertThat(curves.stream().flatMap(curve -> curve.steps().stream()))
                    .as(about)
                    .allMatch(step -> step.before() != step.after() && Math.min(step.before(), step.after()) >= 0);
            assertThat(curves.stream().skip(1)).as(about).allMatch(Curve::unsettled);
            if (EnumSet.of(Trouble.REPEATED).containsAll(drawn.troubles)
                    && curves.stream().noneMatch(TrueCountsTest::isNoisy)) {
                assertThat(curves).as(about).noneMatch(Curve::unsettled);
            }
        }
        assertThat(firm).isGreaterThan(histories * BUILDS * 2 / 3);
    }

    @Test
    void aFurtherRegressionAddsOne() throws IOException {
        for (int seed = 0; seed < Integer.getInteger("histories", 300); seed++) {
            Drawn drawn = new Drawn(seed);
            long listed = regressions(curves(drawn.lines));

            drawn.addRegression();

            assertThat(regressions(curves(drawn.lines)))
                    .as("seed %d\n%s", seed, String.join("\n", drawn.lines))
                    .isGreaterThan(listed);
        }
    }

    /** Each commit adds less than its own tolerance, which changes from result to result. */
    @Test
    void noGrowthInSmallPartsGoesUnnoticed() throws IOException {
        String[] kinds = {"", ",\"mean\":true", ",\"scatter\":0.002", ",\"scatter\":0.02"};
        double[] tolerances = {0.005, 0.1, 0.011, 0.065};
        for (int seed = 0; seed < 100; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            List<String> lines = new ArrayList<>();
            double bytes = 10_000;
            while (bytes < 13_000) {
                int kind = random.nextInt(kinds.length);
                double next = bytes * (1 + tolerances[kind] * random.nextDouble(0.9));
                String keys = "\"bytes\":{\"old\":" + bytes + ",\"new\":" + next + kinds[kind] + "},";
                lines.add(line("c" + lines.size(), "c" + (lines.size() + 1), keys, 25));
                bytes = next;
            }

            assertThat(curves(lines).getFirst().doubts())
                    .as("seed %d", seed)
                    .map(Doubt::reason)
                    .containsAnyOf(Reason.GRADUAL, Reason.CREEP);
        }
    }

    /** Older releases saved only the lowest turn, or JMH's bytes too. */
    @Test
    void aStepWhereTheWayOfCountingChangesIsInDoubt() throws IOException {
        List<String> ways = List.of(
                "},\"at\":\"2026-06-01\",", "},\"at\":\"2026-12-31\",", ",\"withoutJmh\":true},\"at\":\"2027-01-05\",");
        for (int way = 1; way < ways.size(); way++) {
            List<String> lines = List.of(
                    line("v1", "c1", "\"bytes\":{\"old\":24,\"new\":24" + ways.get(way - 1), 25),
                    line("v1", "c2", "\"bytes\":{\"old\":24,\"new\":80" + ways.get(way), 25));

            assertThat(curves(lines).getFirst().doubts()).containsExactly(new Doubt(Reason.ENVIRONMENT, "c2"));
        }
    }

    @Test
    void aBenchmarkThatOthersHaveLeftBehindIsInDoubt() throws IOException {
        List<String> lines = new ArrayList<>();
        for (int build = 1; build <= 6; build++) {
            String line = line("v1", "c" + build, "\"bytes\":{\"old\":24,\"new\":24},", 25);
            // The other benchmark lacks one of its builds, and repeats an early one.
            lines.addAll(build == 3 ? List.of(lines.getFirst()) : List.of(line));
            lines.addAll(build <= 3 ? List.of(line.replace("A.a", "B.b")) : List.of());
        }

        assertThat(curves(lines))
                .map(Curve::doubts)
                .containsExactly(List.of(), List.of(new Doubt(Reason.MISSING, "c4")));
    }

    /** The counter is newer than the first release, and the second has it. */
    @Test
    void aCounterThatABaselineLacksHasItsSteps() throws IOException {
        List<String> lines = new ArrayList<>();
        for (int build = 3; build <= 9; build++) {
            int probes = build < 5 ? 2 : build < 8 ? 20 : 30;
            lines.add(
                    build <= 6
                            ? line("v1", "c" + build, "\"onlyNew\":{\"probes\":" + probes + "},", 25)
                            : line(
                                    "c6",
                                    "c" + build,
                                    "\"counts\":{\"probes\":{\"old\":20,\"new\":" + probes + "}},",
                                    25));
        }

        assertThat(curves(lines)).singleElement().satisfies(curve -> {
            assertThat(curve.steps())
                    .map(step -> curve.since(step).build() + " " + step.after())
                    .containsExactly("c5 20.0", "c8 30.0");
            assertThat(curve.doubts()).isEmpty();
        });
    }

    @Test
    void aJarThatComesBackIsARevert() throws IOException {
        List<String> lines = new ArrayList<>();
        for (int bytes : new int[] {200, 100, 100, 200}) {
            lines.add(line("v1", "a.jar@00000" + bytes, "\"bytes\":{\"old\":200,\"new\":" + bytes + "},", 25));
        }

        assertThat(curves(lines).getFirst().steps()).containsExactly(new Step(2, 200, 100), new Step(4, 100, 200));
    }

    private static void assertTrue(Drawn drawn, Curve curve, int at, String about) {
        int build = number(curve, at);
        double before = drawn.bytes(number(curve, at - 1), build);
        double after = drawn.bytes(build, build);
        Optional<Step> step =
                curve.steps().stream().filter(each -> each.at() == at).findFirst();
        String place = "c" + build + ", " + about;
        if (step.isEmpty()) {
            double tolerance = drawn.troubles.contains(Trouble.MEANS) ? 0.2 : 0.005;
            // A change cannot be noticed if the old environment hides it, or the new one makes up for it exactly.
            int previous = number(curve, at - 1);
            double was = drawn.bytes(previous, previous);
            assertThat(was != after
                            && was != drawn.bytes(build, previous)
                            && CountLevel.isStep(before, after, tolerance))
                    .as(place)
                    .isFalse();
        } else {
            double percent = drawn.troubles.contains(Trouble.MEANS) ? 10 : 0.5;
            assertThat(Math.signum(step.get().after() - step.get().before()))
                    .as(place)
                    .isEqualTo(Math.signum(after - before));
            assertThat(step.get().after()).as(place).isCloseTo(after, withinPercentage(percent));
            assertThat(step.get().before()).as(place).isCloseTo(before, withinPercentage(percent));
        }
    }

    /** A doubt about a build also concerns the change to the next one. */
    private static boolean isInDoubt(Curve curve, int at) {
        List<String> builds = List.of("c" + number(curve, at - 1), "c" + number(curve, at));
        return isNoisy(curve) || curve.doubts().stream().anyMatch(doubt -> builds.contains(doubt.build()));
    }

    private static int number(Curve curve, int at) {
        return Integer.parseInt(curve.points().get(at).build().substring(1));
    }

    private static Stream<String> named(Curve curve) {
        return Stream.concat(
                curve.points().stream().map(Curve.Point::build),
                curve.doubts().stream().map(Doubt::build));
    }

    private static boolean isNoisy(Curve curve) {
        return curve.doubts().contains(new Doubt(Reason.NOISY, ""));
    }

    private static long regressions(List<Curve> curves) {
        return curves.stream()
                .mapToLong(curve -> KeptSteps.regressions(curve.steps()))
                .sum();
    }

    private List<Curve> curves(List<String> lines) throws IOException {
        return ResultHistory.read(Files.write(folder.resolve("results.jsonl"), lines), 0.03, _ -> true)
                .curves();
    }

    private static String line(String old, String build, String keys, int jdk) {
        return String.format(
                Locale.ROOT,
                "{\"benchmark\":\"A.a\",\"verdict\":\"not checked\",\"old\":\"%s\",\"new\":\"%s\",%s\"machine\":\"JDK %d\"}",
                old,
                build,
                keys,
                jdk);
    }

    private static final class Drawn {
        private final SplittableRandom random;
        private final Set<Trouble> troubles = EnumSet.noneOf(Trouble.class);
        private final List<String> lines = new ArrayList<>();
        private final int[][] objects = new int[BUILDS + 2][];
        private final int[] baselines = new int[BUILDS + 2];

        private final List<String> measured = new ArrayList<>();

        /** The first build that is measured in the second environment. */
        private final int moved;

        private final int[][] sizes;

        Drawn(int seed) {
            random = new SplittableRandom(seed);
            Arrays.stream(Trouble.values()).filter(_ -> random.nextInt(4) == 0).forEach(troubles::add);
            boolean moves = Stream.of(Trouble.OTHER_JDK, Trouble.OTHER_MACHINE, Trouble.OTHER_FLAGS)
                    .anyMatch(troubles::contains);
            moved = moves ? random.nextInt(2, BUILDS) : Integer.MAX_VALUE;
            // An environment that does not show in a baseline's count cannot be noticed, so all sizes move one way.
            int way = random.nextBoolean() ? 8 : -8;
            sizes = new int[][] {{24, 128}, {24 + way * random.nextInt(1, 3), 128 + way * random.nextInt(3, 10)}};
            if (troubles.contains(Trouble.OTHER_FLAGS)) {
                sizes[0][1] = 0;
                sizes[1][0] = sizes[0][0];
            }
            objects[0] = new int[] {random.nextInt(troubles.contains(Trouble.OTHER_MACHINE) ? 1 : 0, 4), 0};
            for (int build = 1; build <= BUILDS; build++) {
                objects[build] = objects[build - 1].clone();
                if (random.nextInt(4) == 0) {
                    objects[build][random.nextInt(2)] = random.nextInt(1, 8);
                }
                baselines[build] = switch (seed % 4) {
                    case 0 -> build - 1;
                    case 1 -> 0;
                    case 2 -> random.nextInt(4) == 0 ? build - 1 : baselines[build - 1];
                    default -> random.nextInt(Math.max(0, build - 3), build);
                };
                if (build == 1 || !has(Trouble.NO_RESULT)) {
                    measured.add("c" + build);
                    lines.add(measure(build));
                }
                // Jobs that overlap with another environment would fork the curve.
                int again = random.nextInt(build >= moved ? moved : 1, build + 1);
                if (has(Trouble.REPEATED) && measured.contains("c" + again)) {
                    lines.add(measure(again));
                }
            }
        }

        void addRegression() {
            int last = Integer.parseInt(measured.getLast().substring(1));
            int old = baselines[BUILDS] == 0 ? 0 : last;
            troubles.retainAll(Set.of(Trouble.OTHER_JDK, Trouble.OTHER_FLAGS));
            objects[BUILDS + 1] = new int[] {1_000_000, 1_000_000};
            baselines[BUILDS + 1] = old;
            lines.add(measure(BUILDS + 1));
        }

        private boolean has(Trouble trouble) {
            return troubles.contains(trouble) && random.nextInt(6) == 0;
        }

        /** Returns the bytes of a build in the environment of a result. */
        double bytes(int build, int result) {
            int[] size = sizes[result >= moved ? 1 : 0];
            return objects[build][0] * size[0] + objects[build][1] * size[1];
        }

        private String measure(int build) {
            double before = bytes(baselines[build], build);
            double after = bytes(build, build);
            String flag = "";
            String pairs = "";
            if (has(Trouble.MEANS)) {
                before *= random.nextDouble(1, 1.04);
                after *= random.nextDouble(1, 1.04);
                flag = ",\"mean\":true";
            } else if (has(Trouble.UNCONFIRMED)) {
                after += before == after ? 24 : 0;
                flag = ",\"chance\":true";
            } else if (has(Trouble.ONE_PAIR)) {
                // Luck that makes up for a change, or that comes three times in a row, cannot be noticed.
                after += 5_000 * random.nextInt(2) * (1 + lines.size());
                pairs = "\"pairs\":1,";
            }
            String keys =
                    String.format(Locale.ROOT, "%s\"bytes\":{\"old\":%f,\"new\":%f%s},", pairs, before, after, flag);
            return line(
                    "c" + baselines[build],
                    "c" + build,
                    (build < BUILDS && has(Trouble.NO_COUNT) ? "" : keys)
                            + (build >= moved && troubles.contains(Trouble.OTHER_FLAGS) ? "\"flags\":\"-Xint\"," : ""),
                    build >= moved && troubles.contains(Trouble.OTHER_JDK) ? 25 : 21);
        }
    }
}
