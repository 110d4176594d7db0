package dev.drydock.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.Measures;
import dev.drydock.record.NodeResource;
import dev.drydock.record.RunRecord;
import dev.drydock.record.RunRecordBuilder;
import dev.drydock.report.answer.Answer;
import dev.drydock.report.figure.LineChart;
import dev.drydock.report.figure.PaperFigure;
import dev.drydock.report.sweep.SweepFigures;
import dev.drydock.report.text.TextStyle;
import dev.drydock.verdict.LoadCurves;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What reports say about a group over its load, and about the places of its clients. */
class LoadCurvesTest {
    private static final String CLIENTS = "workload.arrivals.closed.clients";
    private static final String COUNT = "nodes.group.count";
    private static final String FIGURE = "sweep-all.mean-over-throughput-by-clients";

    private final SampleSweep sweep = new SampleSweep();

    /** Adds a curve over 1, 2, 4 and more clients, whose leader is fully busy at the given capacity. */
    private void curve(int nodes, double capacity, double... rates) {
        for (int i = 0; i < rates.length; i++) {
            sweep.at(COUNT, "" + nodes, CLIENTS, "" + (1 << i))
                    .with(Measures.THROUGHPUT, rates[i])
                    .with("all.mean", (1 << i) * 1e9 / rates[i])
                    .with(NodeResource.WINDOW_FULL, 0)
                    .with("utilisation.cpu.leader", rates[i] / capacity)
                    .with("utilisation.cpu.max", rates[i] / capacity)
                    .with("utilisation.cpu.follower", 0.2);
        }
    }

    private String answer() {
        return Answer.of(sweep.run()).orElseThrow();
    }

    private String text() {
        return TextReport.render(sweep.run(), new TextStyle(false, true, 120)).replaceAll(" +", " ");
    }

    @Test
    void theAnswerNamesTheBestCurveAndTheTableHasTheKneeOfEach() {
        curve(5, 2_040, 800, 1_500, 2_000, 2_001);
        curve(3, 3_060, 900, 1_800, 3_000, 2_999);

        assertThat(answer())
                .isEqualTo("The variant with 3 nodes had the highest throughput, 3,000 ops/s. The bottleneck at peak"
                        + " load was the leader's CPU, at 98 % utilisation (`nodes.cpu`).");
        assertThat(text())
                .contains("\n3 3,000/s 1.33 ms 4 the leader's CPU, 98 %\n5 2,000/s 2.00 ms 4 ", "\n3 98 % (20 %)");
    }

    @Test
    void aCurveThatStillRisesHasNoCapacity() {
        curve(3, 10_000, 900, 1_800, 3_000);

        assertThat(answer())
                .contains("reached 3,000 ops/s", "had not levelled off at `clients: 4`")
                .doesNotContain("throughput levelled off", "bottleneck");
        assertThat(text()).contains("≥ 3,000/s");
        assertThat(HtmlReport.render(sweep.run()))
                .containsPattern("(?s)<figure class=.lead.*>Highest throughput</h2>.*>Curves</h2></summary>");
    }

    @Test
    void aLowerCurveThatStillRisesMayOvertakeTheBest() {
        curve(3, 1_000, 900, 990, 990);
        curve(5, 10_000, 200, 400, 800);

        assertThat(answer()).contains("The variant with 5 nodes had not levelled off");
    }

    @Test
    void aCollapseIsNoPlateau() {
        curve(3, 10_000, 900, 1_800, 300);

        assertThat(answer()).contains("reached 1,800 ops/s", "fell to 300 ops/s at `clients: 4`");
    }

    @Test
    void theCapacityMayLieBetweenASteadyLoadAndAnOverload() {
        curve(3, 1_000, 400, 800, 790);
        sweep.overloaded();

        assertThat(answer()).contains("reached 800 ops/s", "may reach more");
    }

    @Test
    void equalCurvesHaveNoWinner() {
        curve(3, 1_000, 900, 990, 990);
        curve(5, 1_000, 800, 991, 991);

        assertThat(answer()).contains("on every curve").doesNotContain("count", "3 nodes", "5 nodes");
    }

    @Test
    void smallStepsOfTheLoadShowNoPlateau() {
        for (int clients : List.of(100, 102, 104)) {
            sweep.at(CLIENTS, "" + clients).with(Measures.THROUGHPUT, clients).with("all.mean", 1e9);
        }

        assertThat(answer()).contains("had not levelled off");
    }

    @Test
    void aThinkTimeIsNoLoad() {
        for (int millis : List.of(1, 2, 4)) {
            sweep.at("workload.arrivals.closed.think", millis + "ms")
                    .with(Measures.THROUGHPUT, 1e3 / millis)
                    .with("all.mean", 1e5);
        }

        assertThat(LoadCurves.of(sweep.run())).isEmpty();
    }

    @Test
    void aQuestionAboutTheLatencyKeepsItsAnswer() {
        curve(3, 1_000, 900, 990, 990);
        RunRecord run = RunRecordBuilder.builder(sweep.run())
                .answer(List.of("all.mean"))
                .build();

        assertThat(Answer.of(run).orElseThrow()).contains("rose from 1.11 ms");
    }

    @Test
    void nineCurvesShareTheFirstFigureAndNameTheirBottlenecks() {
        IntStream.rangeClosed(1, 9).forEach(nodes -> curve(nodes, 1e4 / nodes, 500, 9e3 / nodes, 9.5e3 / nodes));
        PaperFigure first = new SweepFigures(sweep.run()).inFiles().getFirst();

        assertThat(first.name()).isEqualTo(FIGURE);
        assertThat(((LineChart) first.chart()).plots())
                .hasSize(2)
                .flatExtracting(LineChart.Plot::lines)
                .hasSize(9)
                .allMatch(line -> line.name().contains("leader's CPU"));
        assertThat(Figures.of(sweep.run(), Optional.empty()).pictures()).containsKeys(FIGURE + ".png", FIGURE + ".pdf");
    }

    @Test
    void placesHaveABarForEachVariantThatSucceededThere() {
        sweep.at(COUNT, "3").with("from.eu.all.p50", 1e7).with("from.eu.all.p99", 2e7);
        sweep.with("from.us.all.p50", 8e7).with("from.us.all.p99", 9e7);
        sweep.at(COUNT, "5").with("from.us.all.p50", 3e7).with("from.us.all.p99", 4e7);
        PaperFigure figure = Figures.described(sweep.run(), Optional.empty()).getLast();

        assertThat(FigureData.of(figure.chart()))
                .hasLineCount(4)
                .contains(
                        "3,median-to-p99,10,10,20,eu,", "3,median-to-p99,80,80,90,us,", "5,median-to-p99,30,30,40,us,");
        assertThat(figure.caption()).contains("A bar is missing");
        assertThat(HtmlReport.render(sweep.run())).contains(figure.picture().svg());
    }
}
