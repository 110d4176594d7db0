package dev.drydock.report;

import static dev.drydock.report.SampleSweep.COUNT;
import static dev.drydock.report.SampleSweep.LOAD;
import static dev.drydock.report.SampleSweep.P99;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.Measures;
import dev.drydock.record.RunRecord;
import dev.drydock.report.answer.Answer;
import dev.drydock.report.text.TextStyle;
import dev.drydock.verdict.Variants;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The headline of a sweep over a number is about the curve, and says no more than its numbers. */
class CurveAnswerTest {
    private static String answer(SampleSweep sweep) {
        return Answer.of(sweep.run()).orElseThrow();
    }

    @Test
    void aCurveIsStatedFromEndToEnd() {
        assertThat(answer(SampleSweep.overLoad(10, 11, 12, 13, 40)))
                .isEqualTo("The p99 latency rose from 10.0 ms at `load: 10%` to 40.0 ms at `load: 50%`, mostly between"
                        + " `40%` and `50%`.");
        assertThat(answer(SampleSweep.overLoad(90, 30, 10, 10, 10)))
                .contains("fell from 90.0 ms")
                .endsWith("to 10.0 ms at `load: 30%`, then levelled off.");
        assertThat(answer(SampleSweep.overLoad(10, 20, 30, 40, 50))).endsWith("at `load: 50%`.");
    }

    @Test
    void aPlateauIsNoPeakHoweverExactItsValuesAre() {
        SampleSweep sweep = new SampleSweep();
        List<Double> millis = List.of(900.0, 1985.0, 1984.0);
        IntStream.range(0, 3)
                .forEach(i -> sweep.at(LOAD, (i + 1) + "0%")
                        .samples(
                                P99,
                                IntStream.range(0, 5)
                                        .mapToObj(trial -> millis.get(i) * 1e6 + trial * i)
                                        .toList(),
                                List.of()));

        assertThat(answer(sweep)).endsWith("at `load: 20%`, then levelled off.");
    }

    @Test
    void aTurnIsNamedOnlyIfItIsSignificant() {
        assertThat(answer(SampleSweep.overLoad(30, 10, 20, 30)))
                .matches(".* fell from 30.0 .* to 10.0 .* at `load: 20%`, then rose to 30.0 .*");
        assertThat(answer(SampleSweep.overLoad(10, 9.95, 20, 30)))
                .contains("rose from 10.0")
                .doesNotContain("fell");
    }

    @Test
    void noiseHasNoDirection() {
        assertThat(answer(SampleSweep.overLoad(10, 10.02, 10.05)))
                .contains("`load` had no significant effect")
                .doesNotContain("rose", "fell");
        assertThat(answer(SampleSweep.overLoad().curve("a", 10, 20, 30).curve("b", 5, 5, 5.02)))
                .contains("with `b`, it went from 5.00 ms", "a negligible change");
    }

    @Test
    void aFlatCurveComesAfterOneThatRises() {
        assertThat(answer(new SampleSweep().curve("a", 4, 5, 6).curve("b", 4, 60, 1600)))
                .containsSubsequence(
                        "the p99 latency rose from 4.00 ms to 1.60 s with `b`, and from 4.00 ms to 6.00 ms with `a`.");
        assertThat(answer(new SampleSweep().curve("a", 5, 5, 5.02).curve("b", 10, 20, 30)))
                .containsSubsequence("With `b`, the p99", "with `a`, it went");
    }

    @Test
    void aCurveThatIsConstantStays() {
        assertThat(answer(new SampleSweep().trials(1).curve("a", 10, 20, 30).curve("b", 5, 5, 5)))
                .endsWith("; with `b`, it stayed at 5.00 ms from `10%` to `30%`.");
    }

    @Test
    void singleTrialsHaveNeitherDirectionNorIntervalNorCrossing() {
        assertThat(answer(new SampleSweep().trials(1).curve("a", 10, 50, 30).curve("b", 30, 20, 10)))
                .startsWith("Based on single trials, with `a`,"
                        + " the p99 latency went from 10.0 ms at `load: 10%` to 50.0 ms")
                .doesNotContain("rose", "fell", "interval", "% CI", "cross");
    }

    @Test
    void curvesCrossOnlyIfEachIsSignificantlyLowerSomewhere() {
        assertThat(answer(new SampleSweep().curve("a", 10, 20, 30, 40).curve("b", 15, 20, 25, 30)))
                .endsWith("; the curves cross between `10%` and `30%`.");
        assertThat(answer(new SampleSweep().curve("a", 10, 20, 30).curve("b", 10.05, 15, 20)))
                .doesNotContain("cross");
    }

    @Test
    void aCurveThatLosesRequestsSaysSoAndCrossesNone() {
        SampleSweep sweep =
                new SampleSweep().curve("a", 10, 20, 30).curve("b", 15, 25, 20).with(Measures.LOST, 0.2);

        assertThat(answer(sweep))
                .contains("at `30%`. With `b` and `load: 30%`, 20 %")
                .doesNotContain("cross");
    }

    @Test
    void ofManyCurvesTheOutermostAreStated() {
        SampleSweep sweep = new SampleSweep();
        IntStream.of(3, 1, 5, 2, 4).forEach(i -> sweep.curve("p" + i, i, 2 * i, 3 * i));

        assertThat(answer(sweep)).contains("with `p1`, ", "with `p5`.").doesNotContain("p3");
        assertThat(Answer.to(sweep.run(), Optional.empty()).rest().getFirst())
                .contains("Of the 5 curves, only those with the highest and lowest", "at `load: 30%` are described");
    }

    @Test
    void aCurveEndsWhereItHasNoSteadyState() {
        SampleSweep sweep = SampleSweep.overLoad(10, 20, 30, 900).overloaded();
        sweep.at(LOAD, "50%").p99(2_000).overloaded();
        SampleSweep none = new SampleSweep();
        IntStream.of(1, 2, 3).forEach(i -> none.at(LOAD, i + "00%").p99(100 * i).overloaded());

        assertThat(answer(sweep))
                .contains("at `load: 30%`. At `load: 40%` and above, the system never reached a steady state")
                .doesNotContain("900");
        assertThat(answer(none))
                .contains("The system never reached a steady state")
                .doesNotContain("rose");
    }

    @Test
    void aRangeOverTwoKeysEndsWhereThereIsASteadyState() {
        SampleSweep sweep = new SampleSweep();
        sweep.at(LOAD, "10%", COUNT, "2").p99(10).at(LOAD, "20%", COUNT, "2").p99(20);
        sweep.at(LOAD, "10%", COUNT, "1")
                .p99(30)
                .at(LOAD, "20%", COUNT, "1")
                .p99(900)
                .overloaded();

        assertThat(answer(sweep))
                .contains("ranged from 10.0 ms", "to 30.0 ms", "the system never reached a steady state")
                .doesNotContain("900");
    }

    @Test
    void lowerBoundsAndMissingValuesAreNoPartOfACurve() {
        SampleSweep sweep = SampleSweep.overLoad(10, 20, 30);
        sweep.at(LOAD, "40%").samples(P99, List.of(1e6, 1e6, 1e6, 1e6, 2e6), List.of(4));
        sweep.at(LOAD, "50%");

        assertThat(answer(sweep))
                .endsWith(
                        "at `load: 30%`; with `load: 40%`, it is a lower bound in some trials; it could not be measured"
                                + " with `load: 50%`.")
                .doesNotContain("fell");
    }

    @Test
    void keysThatChangeTogetherAreNotBlamedOnOne() {
        SampleSweep sweep = new SampleSweep();
        IntStream.of(1, 2, 3)
                .forEach(i -> sweep.at(LOAD, i + "0%", COUNT, "" + i).p99(10 * i));

        assertThat(answer(sweep)).endsWith("; `count` changes along with `load`.");
    }

    @Test
    void aZeroThatMeansNeverIsOnNoCurve() {
        SampleSweep sweep = new SampleSweep();
        IntStream.of(500, 5_000, 0)
                .forEach(i -> sweep.at("nodes.raft.snapshotEvery", "" + i).p99(10 + i));

        assertThat(answer(sweep)).contains("was 10.0 ms with `snapshotEvery: 0`, 510 ms with `snapshotEvery: 500`");
    }

    @Test
    void withoutFaultsItIsNotAboutOutagesEvenIfOperationsAreLost() {
        SampleSweep sweep = new SampleSweep();
        IntStream.of(1, 2, 4)
                .forEach(i -> sweep.at("workload.arrivals.closed.clients", "" + i)
                        .with(Measures.OPERATIONS_OK, 100)
                        .with(Measures.LOST_OPERATIONS, 0.02)
                        .with(Measures.OUTAGE, 1e7 * i)
                        .with("write.p99", 1e6 * i)
                        .with("write.mean", 5e5 * i));

        assertThat(answer(sweep)).contains("write latency rose").doesNotContain("outage");
        assertThat(TextReport.render(sweep.run(), new TextStyle(false, true, 80)))
                .contains("mean", "500 ±8 µs");
    }

    @Test
    void variantsThatStoppedAtTheirPrecisionAreCompleteAndCanBeCompared() {
        SampleSweep sweep = new SampleSweep();
        IntStream.of(1, 2, 3)
                .forEach(i -> sweep.trials(5 * i).at(LOAD, i + "0%").p99(10));
        RunRecord run = sweep.run();

        assertThat(TextReport.render(run, new TextStyle(false, true, 400)))
                .contains("3 variants, each 5 to 15 trials of 20 s", "In every variant");
        assertThat(HtmlReport.render(run))
                .contains("5 to 15 for each of 3 variants")
                .doesNotContain("fewer than 15");
        assertThat(Variants.trialsPlanned(run)).isEqualTo(30);
        assertThat(Variants.trialsPlanned(run.stopped(List.of()))).isEqualTo(45);
    }
}
