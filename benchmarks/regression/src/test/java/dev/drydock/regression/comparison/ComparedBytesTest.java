package dev.drydock.regression.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.regression.ComparedBenchmark.Count;
import dev.drydock.regression.ProcessTurn;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Forks that {@link GeneratedForksTest} draws too rarely to notice a wrong answer. A fork is written as its lowest turn, followed by
 * its mean if that differs.
 */
class ComparedBytesTest {
    private static final List<Double> TWO_LEVELS = List.of(100.0, 120.0, 100.0, 120.0, 100.0, 100.0);

    private final ComparedBytes bytes = new ComparedBytes(0.005);

    @ParameterizedTest(name = "{3}")
    @CsvSource(delimiter = '|', textBlock = """
            100 100 | 104/112 120 | unclear | forks that differ are judged by their means
            100 100 | 100/116 120 | unclear | two means are too few
            100 100 | 120 200     | more    | lowest turns that are all higher confirm the means
            100 104 | 104 104     | same    | a rise to a level that the old build has too
            100 120 | 120 120     | unclear | the same, but the means are far apart
            100/116 100/116 100/116 100/116 100/116 100/116 | 104/120 104/120 120 120 120 104/120 | more | bursts hide no rise
            """)
    void twoBuilds(String old, String now, String answer, String why) {
        String[] before = old.split(" ", -1);
        String[] after = now.split(" ", -1);
        for (int i = 0; i < before.length; i++) {
            bytes.add(Stream.concat(fork(0, before[i]), fork(1, after[i])).toList(), 0);
        }

        assertThat(answer()).as(why).isEqualTo(answer);
    }

    @Test
    void aChangeInFewForksNeedsMore() {
        since(new Count(100, 100), "104 104");

        assertThat(bytes.isUnsettled()).isTrue();
    }

    @Test
    void savedLevelsAreKeptAndNeedMoreForks() {
        since(new Count(100, 100, false, 0, false, TWO_LEVELS, false), "100 100");

        assertThat(bytes.isUnsettled()).isTrue();
        assertThat(bytes.count().orElseThrow().forks()).hasSize(8).contains(120.0);
    }

    @Test
    void aLowestTurnAmongTheSavedForksIsNoRise() {
        since(new Count(100, 100, true, 0, false, TWO_LEVELS, false), "104 104");

        assertThat(answer()).isEqualTo("same");
    }

    @Test
    void forksThatDifferAreComparedWithASavedMeanByTheirs() {
        since(new Count(100, 100, true), "104 120");

        assertThat(answer()).isEqualTo("unclear");
    }

    @Test
    void ofTwoMiddleForksTheOneNearerToTheSavedBytesCounts() {
        since(new Count(120, 120), "100/116 104/112");

        assertThat(bytes.changed()).map(Count::after).contains(104.0);
    }

    @Test
    void aSavedScatterFadesGradually() {
        since(new Count(100, 100, false, 0.02, false, List.of(), false), "100 100");

        assertThat(bytes.count().orElseThrow().scatter()).isEqualTo(0.01);
    }

    @Test
    void bytesThatAnOldResultHidAreNoReasonForDoubt() {
        since(new Count(0, 0, false, 0, false, List.of(), true), "24 24");

        assertThat(answer()).isEqualTo("same");
    }

    private void since(Count saved, String forks) {
        bytes.addSaved(saved, "2027-01-01");
        for (String each : forks.split(" ", -1)) {
            bytes.add(fork(0, each).toList(), 1);
        }
    }

    private static Stream<ProcessTurn> fork(int side, String text) {
        String[] figures = text.split("/", -1);
        double lowest = Double.parseDouble(figures[0]);
        return Stream.of(lowest, 2 * Double.parseDouble(figures[figures.length - 1]) - lowest)
                .map(each -> new ProcessTurn(side, false, 10, 1, 1, each, Map.of()));
    }

    private String answer() {
        return bytes.changed()
                .map(count -> count.after() > count.before() ? "more" : "less")
                .orElse(bytes.isUnclear() ? "unclear" : "same");
    }
}
