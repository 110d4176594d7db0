package dev.drydock.report;

import static dev.drydock.report.SampleSweep.COUNT;
import static dev.drydock.report.SampleSweep.LOAD;
import static dev.drydock.report.SampleSweep.POLICY;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.Block;
import dev.drydock.record.Cell;
import dev.drydock.record.Column;
import dev.drydock.record.Measures;
import dev.drydock.report.block.BlockText;
import dev.drydock.report.text.TextStyle;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SweepTablesTest {
    private static String text(SampleSweep sweep) {
        return TextReport.render(sweep.run(), new TextStyle(false, true, 80));
    }

    private static SampleSweep over(String key, String unit) {
        SampleSweep sweep = new SampleSweep();
        IntStream.of(1, 2, 3).forEach(i -> sweep.at(key, i + unit).p99(10 * i));
        return sweep;
    }

    @Test
    void aValueThatLeavesOutLostRequestsIsMarked() {
        SampleSweep sweep = new SampleSweep().curve("a", 10, 20).curve("b", 30, 40);
        assertThat(text(sweep)).doesNotContain("!");

        sweep.with(Measures.LOST, 0.6);
        assertThat(text(sweep))
                .contains("40.0 ms !", "! The value excludes lost")
                .doesNotContain("30.0 ms !");
    }

    @Test
    void theLowestLoadAndTheShortestRunEarnNoStar() {
        assertThat(text(over(COUNT, ""))).contains("★ 10.0");
        assertThat(text(over(LOAD, "%"))).doesNotContain("★");
        assertThat(text(over("duration", "s"))).doesNotContain("★");
    }

    @Test
    void longLabelsKeepAllTheirValues() {
        SampleSweep sweep = new SampleSweep();
        IntStream.of(1, 2, 3)
                .forEach(i -> sweep.at(POLICY, "random", COUNT, "" + i, LOAD, i + "0%")
                        .p99(i));

        assertThat(text(sweep))
                .contains("policy, count, load", "random, 2, 20%")
                .doesNotContain("…");
    }

    @Test
    void aLongNameOfARowIsWrapped() {
        Block table = new Block.Table(
                List.of(Column.text(""), Column.number("p99")),
                List.of(List.of(Cell.of("random, count = 2, poisson = 160/s"), Cell.of("5 ms"))));

        assertThat(BlockText.of(List.of(table), "", new TextStyle(false, true, 31)))
                .endsWith("random, count = 2,   5 ms\n  poisson = 160/s\n");
    }
}
