package dev.drydock.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.report.text.TextStyle;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class RankingTableTest {
    @Test
    void longOptionsGoOnFurtherLinesBeforeAColumnIsLeftOut() {
        RunRecord run = SampleServices.compared();
        List<VariantRecord> variants = new ArrayList<>(run.variants());
        VariantRecord best = variants.get(4);
        variants.set(
                4,
                new VariantRecord(
                        new TreeMap<>(Map.of(
                                "services.api.balancer.policy", "{power-of-d: {d: 2, replacement: true, memory: 1}}")),
                        best.traceHash(),
                        best.trialsDone(),
                        best.summary(),
                        best.verdicts(),
                        best.expectations(),
                        best.trials(),
                        best.latencies()));

        assertThat(TextReport.render(run.withVariants(variants), TextStyle.PLAIN))
                .containsPattern("vs. random +gap closed\n")
                .containsPattern("★ power-of-d .*\n {6}\\{d: 2,")
                .doesNotContain("…");
    }
}
