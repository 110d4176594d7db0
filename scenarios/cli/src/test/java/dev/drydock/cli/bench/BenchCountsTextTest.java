package dev.drydock.cli.bench;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.cli.terminal.Exit;
import dev.drydock.regression.Benchmark;
import dev.drydock.regression.ProcessTurn;
import dev.drydock.regression.counts.AcceptedCounts;
import dev.drydock.regression.counts.CountFinding;
import dev.drydock.regression.counts.Counted;
import dev.drydock.regression.counts.Counts;
import dev.drydock.regression.counts.CountsCheck;
import dev.drydock.regression.turns.BenchmarkJava;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BenchCountsTextTest {
    private static final Benchmark STEP = new Benchmark("A.step", "", new TreeMap<>());
    private static final CountFinding UNCHECKED = new CountFinding.NotChecked(STEP);
    private static final CountFinding SAME =
            new CountFinding.Same(STEP, new Counts(new TreeMap<>(Map.of("events", 7.0)), new TreeSet<>()));

    private final StringWriter out = new StringWriter();

    private int summary(int jdkOfFile, CountFinding... findings) {
        return new BenchCountsText(new PrintWriter(out), new PrintWriter(out), List.of())
                .summary(
                        List.of(findings),
                        Path.of("c.json"),
                        false,
                        new BenchmarkJava(Path.of("jdk"), "25.0.1", 25),
                        jdkOfFile);
    }

    @Test
    void nothingComparedIsNoMatch() {
        assertThat(summary(21, UNCHECKED)).isEqualTo(Exit.ENVIRONMENT);
        assertThat(summary(25)).isEqualTo(Exit.ENVIRONMENT);
        assertThat(out.toString())
                .startsWith("Nothing was compared with c.json, 1 not checked (JDK 25.0.1)")
                .contains("the file has those of JDK 21")
                .doesNotContain("match");
    }

    @Test
    void bytesAreEitherCheckedOrNamed() {
        Counts exact = new Counts(new TreeMap<>(Map.of("bytes", 8.0)), new TreeSet<>(), OptionalDouble.of(8));
        Counts varying =
                new Counts(new TreeMap<>(Map.of("events", 7.0)), new TreeSet<>(List.of("bytes")), OptionalDouble.of(8));
        Counts uncounted = new Counts(varying.exact(), new TreeSet<>());
        for (Counts counts : List.of(exact, varying, uncounted)) {
            for (CountFinding finding : List.of(
                    new CountFinding.Same(STEP, counts),
                    new CountFinding.New(STEP, counts),
                    new CountFinding.Changed(STEP, counts, counts, new TreeSet<>(List.of("events"))))) {
                out.getBuffer().setLength(0);
                summary(25, finding);

                assertThat(out.toString().lines().filter(line -> line.matches(".*not checked.*A.step")))
                        .as("%s", finding)
                        .hasSize(counts.equals(exact) ? 0 : 1);
            }
        }
    }

    /** Earlier releases saved no mean, or that of a warm-up batch, which may be smaller than a measured one. */
    @ParameterizedTest
    @CsvSource({"1000, true, false", "100, true, true", ", true, true", ", false, true"})
    void anOldMeanIsEitherCheckedOrNamed(Double mean, boolean old, boolean named) {
        Counts saved = new Counts(
                new TreeMap<>(Map.of("bytes", 1000.0)),
                new TreeSet<>(),
                mean == null ? OptionalDouble.empty() : OptionalDouble.of(mean),
                old);
        CountsCheck check = new CountsCheck(new AcceptedCounts(25, List.of(new Counted(STEP, saved))), 25, false);
        for (int bytes : new int[] {1000, 2000}) {
            out.getBuffer().setLength(0);
            CountFinding finding = check.check(
                    STEP,
                    any -> List.of(new ProcessTurn(0, false, 4000, 1, 1, bytes, Map.of())),
                    any -> Collections.nCopies(5, new ProcessTurn(0, true, 4000, 1, 1, bytes, Map.of())));

            assertThat(summary(25, finding)).isEqualTo(bytes == 1000 ? Exit.OK : Exit.FAILED);
            assertThat(out.toString().lines().filter(line -> line.matches(".*not checked.*meanBytes.*A.step")))
                    .hasSize(named ? 1 : 0);
        }
    }

    @Test
    void aCounterMayHaveTheNameOfTheMean() {
        Counts before = new Counts(new TreeMap<>(Map.of(Counts.MEAN_BYTES, 1.0)), new TreeSet<>());
        Counts now = new Counts(new TreeMap<>(Map.of(Counts.MEAN_BYTES, 2.0)), new TreeSet<>());

        new BenchCountsText(new PrintWriter(out), new PrintWriter(out), List.of())
                .print(new CountFinding.Changed(
                        STEP, before, now, new TreeSet<>(now.exact().keySet())));

        assertThat(out.toString()).contains("1 meanBytes before, 2 now");
    }

    /** A new file has the version 0. */
    @ParameterizedTest
    @CsvSource({"21, true", "25, false", "0, false"})
    void bytesThatAcceptingCannotReplaceAreNamed(int jdkOfFile, boolean named) {
        new BenchCountsText(new PrintWriter(out), new PrintWriter(out), List.of())
                .summary(
                        List.of(new CountFinding.Broken(STEP, "it threw")),
                        Path.of("c.json"),
                        true,
                        new BenchmarkJava(Path.of("jdk"), "25.0.1", 25),
                        jdkOfFile);

        assertThat(out.toString().contains("were removed for failed benchmarks"))
                .isEqualTo(named);
    }

    @Test
    void whatWasLeftOutIsCounted() {
        assertThat(summary(21, SAME, UNCHECKED)).isEqualTo(Exit.OK);
        assertThat(out.toString()).startsWith("1 benchmark matches c.json in all but bytes, 1 not checked");
    }
}
