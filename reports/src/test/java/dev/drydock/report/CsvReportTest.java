package dev.drydock.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.VariantRecord;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class CsvReportTest {

    @Test
    void measuresAreOneRowForEachMeasureOfEachVariant() throws IOException {
        StringBuilder out = new StringBuilder();
        CsvReport.measures(SampleRuns.swept(), out);

        assertThat(out.toString().lines())
                .startsWith(
                        "variant,nodes.raft.heartbeat,nodes.raft.preVote,measure,unit,trials,mean,mean.low,mean.high,"
                                + "mean.confidence,median,median.low,median.high,median.confidence,min,max,missing,censored,"
                                + "nodes.raft.heartbeat.number,nodes.raft.heartbeat.unit")
                .anyMatch(line -> line.startsWith("3,200ms,true,write.p99,nanoseconds,20,39")
                        && line.endsWith(",200000000,nanoseconds"))
                .hasSize(1 + 3 * SampleRuns.measuresOfGroups().size())
                .allSatisfy(line -> assertThat(line.split(",", -1)).hasSize(20));
    }

    @Test
    void cellsWithCommasAndQuotesAreQuoted() throws IOException {
        StringBuilder out = new StringBuilder();
        CsvReport.measures(SampleRuns.hostile(), out);

        assertThat(out.toString())
                .contains("\"</script><script>alert(1)</script><img src=x onerror=alert(2)>\"\"'&${x}\"");
    }

    /** Spreadsheets run cells that begin with these characters; negative numbers stay numbers. */
    @Test
    void textsAreNoFormulas() throws IOException {
        assertThat(rowOf("=HYPERLINK(\"http://127.0.0.1\")")).contains("1,\"'=HYPERLINK(\"\"http://127.0.0.1\"\")\",");
        assertThat(rowOf("@SUM(A1)")).contains("1,'@SUM(A1),");
        assertThat(rowOf("+1+2")).contains("1,'+1+2,");
        assertThat(rowOf("-200ppm")).contains("1,'-200ppm,");
        assertThat(rowOf("-0.5")).contains("1,-0.5,");
        assertThat(rowOf("+3")).contains("1,+3,");
        assertThat(rowOf("a=b")).contains("1,a=b,");
    }

    private static String rowOf(String value) throws IOException {
        VariantRecord one = SampleRuns.swept().variants().get(0);
        VariantRecord named = new VariantRecord(
                new TreeMap<>(Map.of("nodes.raft.preVote", value)),
                one.traceHash(),
                one.trialsDone(),
                one.summary(),
                List.of(),
                List.of(),
                List.of(),
                one.latencies());
        StringBuilder out = new StringBuilder();
        CsvReport.measures(SampleRuns.swept().withVariants(List.of(named)), out);
        return out.toString().lines().skip(1).findFirst().orElseThrow();
    }
}
