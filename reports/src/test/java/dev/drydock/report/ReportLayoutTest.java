package dev.drydock.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.Block;
import dev.drydock.record.Cell;
import dev.drydock.record.Column;
import dev.drydock.record.RunRecord;
import dev.drydock.report.block.BlockHtml;
import dev.drydock.report.figure.Line;
import dev.drydock.report.figure.LineChart;
import dev.drydock.report.figure.Look;
import dev.drydock.report.figure.PaperFigure;
import dev.drydock.report.figure.Picture;
import dev.drydock.report.figure.Scale;
import dev.drydock.report.figure.Ticks;
import dev.drydock.report.page.PageFrame;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ReportLayoutTest {
    private static final Scale CLIENTS =
            new Scale("Clients", 1, 1, 24, Scale.Kind.LOG, List.of(1.0, 4.0, 12.0, 24.0), List.of());

    private static LineChart chart(String row) {
        Line line = new Line("Raft", Line.Style.POINTS, Look.of(0), List.of(Line.Point.at(4, 0)));
        return new LineChart(CLIENTS, new LineChart.Plot("", Scale.rows(List.of(row)), List.of(line)));
    }

    @Test
    void onlyPairedBackticksBecomeMarkup() {
        assertThat(PageFrame.sentence("`a\u00a0<b>` or <i>, `c").render())
                .isEqualTo("<p><code>a &lt;b&gt;</code> or &lt;i&gt;, `c</p>");
    }

    @Test
    void theVerdictIsRightAboveTheAnswer() {
        for (RunRecord run : List.of(SampleRuns.leaderCrash(), SampleFailures.twoLeaders())) {
            assertThat(HtmlReport.render(run))
                    .containsPattern(
                            "id=\"verdict\"><strong>[^<]+</strong>[^<]*</div>(<div[^>]*>)?<p class=\"answer\">");
        }
    }

    @Test
    void aTableHasTheChartsNamesAndNoColumnOfDashes() {
        Block table = new Block.Table(
                List.of(Column.text("variant"), Column.number("share")),
                List.of(List.of(Cell.of("3, raft"), Cell.of("–"))));

        assertThat(new BlockHtml(Map.of("3, raft", "Raft, 3 nodes"))
                        .of(List.of(table))
                        .render())
                .contains(">Raft, 3 nodes<")
                .doesNotContain("Share");
    }

    @Test
    void panelsShareOneLegend() {
        assertThat(LineChart.sharingLegend("", List.of(chart("a"), chart("b")), 160, 80))
                .extracting(picture -> picture.svg().contains(">Raft<"))
                .containsExactly(true, false, false);
    }

    @Test
    void aLongNameIsWrapped() {
        PaperFigure narrow = new PaperFigure("", "", "", chart("least-response-time {itself: true}"), 80);

        assertThat(narrow.picture().texts())
                .extracting(Picture.Text::text)
                .contains("least-response-time", "{itself: true}");
    }

    @Test
    void aLogarithmicAxisHasRoundTicks() {
        assertThat(Ticks.of(CLIENTS, 300, true)).containsExactly(1.0, 2.0, 5.0, 10.0, 20.0);
    }
}
