package dev.drydock.report.wording;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.Measure;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.Measures;
import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.Verdict;
import dev.drydock.report.CsvReport;
import dev.drydock.report.HtmlReport;
import dev.drydock.report.SampleRuns;
import dev.drydock.report.TextReport;
import dev.drydock.report.chart.Curves;
import dev.drydock.report.text.TextStyle;
import dev.drydock.stats.Summaries;
import dev.drydock.verdict.Stars;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Tables, pages and files say which trials have no value, and which count up to their end only. */
class MeansTest {
    private static final Measure LEADER = Measures.named(Measures.FIRST_LEADER).orElseThrow();
    private static final Measure CAS = Measures.named("cas.p99").orElseThrow();

    private static VariantRecord variant(String name, MeasureSummary... summary) {
        return new VariantRecord(
                new TreeMap<>(Map.of("nodes.group.protocol", name)),
                "00",
                4,
                List.of(summary),
                List.of(new Verdict("complete", Verdict.Status.HELD, "in all 4 trials")),
                List.of(),
                List.of(),
                new TreeMap<>());
    }

    private static MeasureSummary leader(Integer... censored) {
        return Summaries.summarise(LEADER, List.of(1e9, 2e9, 5e9, 5e9), List.of(censored), 5e9, 0.95);
    }

    private static MeasureSummary cas(Double... values) {
        return Summaries.summarise(CAS, List.of(values), 0.95);
    }

    private static RunRecord one() {
        return SampleRuns.oneTrial().withVariants(List.of(variant("raft", leader(2, 3), cas(4e6, 5e6, 6e6))));
    }

    @Test
    void aTableOfOneVariantSaysHowManyTrialsAreConcerned() {
        assertThat(TextReport.render(one(), new TextStyle(false, true, 200)))
                .contains("≥ 3.25 s")
                .contains("5.00 ms (3 of 4)")
                .contains("First leader: lower bound, because 2 of 4 trials ended first.")
                .contains("3 of 4 trials have a value; the others had nothing to measure.");
    }

    @Test
    void thePageSaysTheSame() {
        assertThat(HtmlReport.render(one()))
                .contains("≥ 3.25 s")
                .contains("4, 2 of them ≥")
                .contains("Compare-and-set latency, p99: 3 of 4 trials have a value")
                .contains("No expectations.");
    }

    @Test
    void theFilesCountThem() throws IOException {
        StringBuilder measures = new StringBuilder();
        CsvReport.measures(one(), measures);

        assertThat(measures.toString().lines())
                .anyMatch(line -> line.contains("firstLeader") && line.endsWith(",0,2"))
                .anyMatch(line -> line.contains("cas.p99") && line.endsWith(",1,0"));
    }

    @Test
    void aDistributionEndsBelowAllWhereTimesWereNotOver() {
        assertThat(Curves.cdf(leader(2, 3)))
                .containsExactly(
                        new Curves.CdfPoint(1e9, 0), new Curves.CdfPoint(1e9, 0.25), new Curves.CdfPoint(2e9, 0.5));
    }

    @Test
    void whoLacksValuesIsNotTheBest() {
        RunRecord run = SampleRuns.oneTrial()
                .withVariants(List.of(
                        variant("raft", cas(1e6, 1.01e6, 1.02e6)), variant("synod", cas(9e6, 9.1e6, 9.2e6, 9.1e6))));

        assertThat(Stars.best(run, CAS)).isEmpty();
        assertThat(TextReport.render(run, new TextStyle(false, true, 200)))
                .contains(" ms (3 of 4)")
                .doesNotContain("★ 1")
                .contains("The brackets show how many trials have a value");
    }
}
