package dev.drydock.scenario.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

class QueryResultTest {
    private static final MeasuredTimes TEXT = Reading.of(
                    "t_seconds_bucket{le=\"0.1\"} 30\nt_seconds_bucket{le=\"0.5\"} 40\nt_seconds_bucket{le=\"+Inf\"} 40\n")
            .times();

    private static String result(String first, String others) {
        return ("{'status':'success','data':{'resultType':'any',\n'result':[{'metric':{'le':'+Inf'}," + others
                        + "},{'metric':{'le':'0.1'}," + first + "},{'metric':{'le':'0.5'}," + others + "}]}}\n")
                .replace('\'', '"');
    }

    @Test
    void allFormsGiveTheSameHistogram() {
        for (String text : List.of(
                result("'value':[1,'30']", "'value':[1,'40']"),
                result("'value':[1,'0.375']", "'value':[1,'0.5']"),
                result("'values':[[1,'0.5'],[2,'NaN'],[3,'2.5']]", "'values':[[1,'1'],[2,'NaN'],[3,'3']]"),
                result(
                        "'values':[[1,'100'],[2,'110'],[3,'5'],[4,'20']]",
                        "'values':[[1,'900'],[2,'910'],[3,'9'],[4,'30']]"),
                "le,count\n0.1,30\n0.5,40\n+Inf,40\n",
                "\"le_ms\";\"count\"\r\n100,0;30\r\n500;40\r\n+Inf;40")) {
            Reading reading = Reading.of(text);
            assertThat(reading.times()).as(text).isEqualTo(TEXT);
            assertThat(reading.notes().contains("for seconds")).isEqualTo(!text.contains("le_ms"));
        }
    }

    @Test
    void brokenFilesAreRefused() {
        String whole = result("'value':[1,'30']", "'value':[1,'40']");
        for (int end = 50; end < whole.length() - 1; end++) {
            assertThatThrownBy(Reading.of(whole.substring(0, end))::times).isExactlyInstanceOf(DataFault.class);
        }
        assertThatThrownBy(Reading.of(whole.replace("\"le\"", "\"job\""))::times)
                .hasMessageContaining("the label le");
        assertThatThrownBy(Reading.of("le,count\n0.1,30\n0.5,10\n")::times).hasMessageContaining("cumulative");
        assertThatThrownBy(Reading.of("le,count\n0.1\n")::times).hasMessageContaining("line 2");
        assertThatThrownBy(Reading.of("{\"resourceSpans\":[{}]}")::times).hasMessageContaining("drydock import f");
    }
}
