package dev.drydock.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.RunRecord;
import dev.drydock.report.figure.Look;
import dev.drydock.report.lead.MainPicture;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MainPictureTest {
    private static String picture(RunRecord run) {
        return picture(run, Optional.empty());
    }

    private static String picture(RunRecord run, Optional<RunRecord> before) {
        return MainPicture.html(run, before, any -> false);
    }

    @Test
    void theQuestionChoosesThePicture() {
        assertThat(picture(SampleFailures.twoLeaders())).contains("over time", ">Leader<");
        assertThat(picture(SampleRuns.leaderCrash())).contains("by percentile");
        assertThat(picture(SampleServices.compared())).contains("best first", "confidence intervals");
        assertThat(picture(SampleSweep.overLoad(10, 20, 30).run())).containsPattern("by [a-z ]*load");
        assertThat(picture(SampleSweep.overLoad(10, 20).run())).contains("by variant");
    }

    @Test
    void aRunHasAPictureFromItsFirstTrialOn() {
        assertThat(picture(SampleRuns.nothingDone())).isEmpty();
        assertThat(picture(SampleRuns.interruptedSweep())).contains("<svg");
    }

    @Test
    void thePreviousRunIsDrawnBelowOnAxesThatHoldBoth() {
        RunRecord now = SampleSweep.overLoad(10, 20, 30).run();

        assertThat(picture(now)).doesNotContain("Previous run", ">400<");
        assertThat(picture(now, Optional.of(SampleSweep.overLoad(100, 200, 450).run())))
                .contains("Previous run", ">400<");
        assertThat(picture(now, Optional.of(SampleRuns.leaderCrash()))).isEqualTo(picture(now));
        assertThat(picture(SampleServices.compared(), Optional.of(SampleServices.compared())))
                .contains("Previous run");
    }

    @Test
    void thePreviousRunHasOneColourInTheLegend() {
        String sample = "d='M[0-9. ]+L[0-9. ]+' fill='none' stroke='";

        assertThat(picture(SampleRuns.leaderCrash(), Optional.of(SampleRuns.leaderCrash())))
                .contains(Look.VERMILION + "55")
                .containsPattern(sample + Look.BLUE + "55")
                .doesNotContainPattern(sample + Look.VERMILION + "55");
    }

    @Test
    void barsShowTheirValuesAndWholeNames() {
        assertThat(picture(SampleServices.compared()))
                .containsPattern(">[0-9.]+ ms</text>")
                .doesNotContain("…");
    }

    @Test
    void noVariantHasTheColourOfAFault() {
        assertThat(IntStream.range(0, 16).mapToObj(i -> Look.of(i).colour())).doesNotContain(Look.VERMILION);
        assertThat(HtmlReport.resource("charts.js"))
                .contains(IntStream.range(0, 7)
                        .mapToObj(i -> Look.of(i).colour())
                        .collect(Collectors.joining("', '", "['", "']")));
    }
}
