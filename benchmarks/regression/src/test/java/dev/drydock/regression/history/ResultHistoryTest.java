package dev.drydock.regression.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.drydock.regression.Benchmark;
import dev.drydock.regression.BuildVerdict;
import dev.drydock.regression.ComparedBenchmark;
import dev.drydock.regression.ComparedBenchmark.Change;
import dev.drydock.regression.ComparedBenchmark.Count;
import dev.drydock.regression.history.Curve.Point;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ResultHistoryTest {
    private static final double MARGIN = 0.03;

    @TempDir
    private Path folder;

    private final List<String> lines = new ArrayList<>();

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
                new TreeMap<>())));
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
}
