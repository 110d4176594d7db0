package dev.drydock.report;

import static dev.drydock.report.SampleSweep.LOAD;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.RunRecord;
import dev.drydock.record.RunRecordBuilder;
import dev.drydock.record.SearchRecord;
import dev.drydock.record.SearchRecord.Boundary;
import dev.drydock.record.SearchRecord.Point;
import dev.drydock.record.SearchRecord.Series;
import dev.drydock.record.SearchRecord.Side;
import dev.drydock.record.SearchRecord.Value;
import dev.drydock.report.text.TextStyle;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class SearchSectionTest {
    @Test
    void aColumnIsCalledLatencyButKeepsItsReleasedNameInJson() {
        Value low = new Value("10%", 0.1);
        Value high = new Value("20%", 0.2);
        Series series = new Series(
                new TreeMap<>(),
                List.of(),
                SearchRecord.Result.BOUNDARY,
                List.of(new Boundary(low, new Value("15%", 0.15), high)),
                List.of(new Point(low, 1, Side.MEETS, ""), new Point(high, 2, Side.BREAKS, "")));
        RunRecord run = RunRecordBuilder.builder(SampleSweep.overLoad(10, 20).run())
                .search(new SearchRecord(
                        List.of("latency.mean < 3ms"),
                        List.of(),
                        List.of("sojourn.mean"),
                        LOAD,
                        "10%..20%",
                        0.95,
                        5,
                        "",
                        List.of(series)))
                .build();

        assertThat(TextReport.render(run, TextStyle.PLAIN))
                .containsPattern("load +latency[.]mean +trials +condition")
                .doesNotContain("sojourn");
        assertThat(JsonReport.of(run, null)).contains("[ \"load\", \"sojourn.mean\", \"trials\", \"condition\" ]");
    }
}
