package dev.drydock.scenario.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.drydock.scenario.data.MeasuredTimes.Named;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MeasuredTimesTest {
    private static final long MS = 1_000_000;
    private static final Named NOTHING =
            new Named(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());

    private static MeasuredTimes read(String text, Named named) {
        return MeasuredTimes.of(DataFile.of("f.csv", text), named, Optional.empty());
    }

    /** Each contains 1.5, 12 and 3.25 ms. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "1.5ms\n12ms\n3.25ms\n",
                "1.5ms\r\n12ms\r\n3.25ms",
                "1.5ms\r12ms\r3.25ms\r",
                "latency_ms\n1.5\n12\n3.25\n",
                "Latency (ms)\n1.5\n12\n3.25\n",
                "latency [s]\n0.0015\n12e-3\n3.25E-3\n",
                "tookMicros\n1500\n12000\n3250\n",
                "latency_ms\n1,5\n12\n3,25\n",
                "\"1,5ms\"\n\"12ms\"\n\"3,25ms\"\n",
                "1.5ms,12ms,3.25ms\n",
                "latency_ms;1,5;12;3,25",
                "1.5ms 12ms 3.25ms",
                "1.5 ms\n12 ms\n3.25 ms\n",
                ",latency_ms\n0,1.5\n1,12\n2,3.25\n",
                "host,latency_ms,bytes\na,1.5,1\nb,12,10\nc,3.25,100\n",
                "host;latency_ms;bytes\na;1,5;1.000\nb;12,0;1\nc;3,25;100\n",
                "sep=;\nhost;latency_ms\na;1,5\nb;12,0\nc;3,25\n",
                "Latencies of today\n\nlatency_ms\n1.5\n12\n3.25\n",
                """
                Report;
                Date;2024-03-07

                Host;Latency;Code
                ;ms;
                a;1,5;x
                b;12;x
                c;3,25;x
                Total;16,75;
                (3 rows)
                """,
                "latency_ms,host\n1.5,a\n\n12,b\n,\n3.25,c\n , \n",
                "latency_ms,host\n1.5,a\nlatency_ms,host\n12,b\n3.25,c\n",
                "latency_ms,host\n1.5,a\n12,b\n3.25,c\n16.75,\n",
                "latency_ms\n1.5\n12\n3.25\n\n16.75\n",
                "# measured at night\nlatency_ms\n1.5\n# a \"pause\"\n12\n3.25\n",
                "# host latency_ms\na 1.5\nb 12\nc 3.25\n",
                "```csv\nlatency_ms\n1.5\n12\n3.25\n```\n",
                "| latency_ms | host |\n|---:|---|\n| 1.5 | a |\n| 12 | b |\n| 3.25 | c |\n",
                """
                timeStamp,elapsed,label,Latency
                1509841690552,1.5,a,1
                1509841690553,12,a,1
                1509841690554,3.25,a,1
                """,
                """
                metric_name,timestamp,metric_value
                http_reqs,15,1
                http_req_duration,15,1.5
                http_req_duration,15,12
                http_req_blocked,15,7
                http_req_duration,16,3.25
                """,
                """
                response-time,DNS+dialup,DNS,status-code,offset
                0.0015,0,0,200,0
                0.012,0,0,200,1
                0.00325,0,0,200,2
                """
            })
    void readsTimesHoweverTheyWereSaved(String text) {
        MeasuredTimes read = read(text, NOTHING);

        assertThat(read.nanos()).containsExactly(1_500_000L, 12 * MS, 3_250_000L);
        assertThat(read.counts()).isEmpty();
    }

    @Test
    void countsSayHowOftenATimeWasMeasured() {
        assertThat(read("latency,count\n2ms,30\n80ms,7\n", NOTHING))
                .isEqualTo(new MeasuredTimes(List.of(2 * MS, 80 * MS), List.of(30L, 7L)));
        assertThat(read("latency_ms;weight\n2;97,5%\n80;2,5%\n", NOTHING).counts())
                .containsExactly(975L, 25L);
        assertThat(read(
                                "ms,seen\n2,5\n80,1\n",
                                new Named(Optional.empty(), Optional.empty(), Optional.of("seen"), Optional.empty()))
                        .counts())
                .containsExactly(5L, 1L);
    }

    @Test
    void theUserNamesColumnAndUnit() {
        String text = "first,second\n1.5,7\n12,8\n";
        Named second = new Named(Optional.of("second"), Optional.of(1_000L), Optional.empty(), Optional.empty());

        assertThat(read(text, second).nanos()).containsExactly(7_000L, 8_000L);
        assertThat(read(
                                "1.5,7\n12,8\n",
                                new Named(Optional.of("2"), Optional.of(1_000L), Optional.empty(), Optional.empty()))
                        .nanos())
                .containsExactly(7_000L, 8_000L);
        assertThat(read(
                                "Latency (ms),x\n1.5,7\n",
                                new Named(Optional.of("latency"), Optional.empty(), Optional.empty(), Optional.empty()))
                        .nanos())
                .containsExactly(1_500_000L);
    }

    @Test
    void refusesWhatMayMeanSomethingElse() {
        assertRefused("latency\n1.5\n", "f.csv, line 2: the time '1.5' needs a unit");
        assertRefused("1ms,990\n100ms,10\n", "2 columns of numbers without names");
        assertRefused("1,5ms\n2,5ms\n", "f.csv, line 1: '1,5ms' may be one number with a decimal comma, or two values");
        assertRefused("latency_ms;x\n1.285;a\n2.500;b\n", "f.csv, line 2: '1.285' can mean 1.285 or 1285");
        assertRefused("a_ms,b_ms\n1,2\n3,4\n", "several columns of times: name one of a_ms, b_ms");
        assertRefused("p50,1ms\np90,5ms\np99,20ms\n", "contains percentiles");
        assertRefused("percentile,latency_ms\n50,1\n99,20\n", "contains percentiles");
        assertRefused("latency,cumulative\n0.005,10\n0.01,20\n", "contains percentiles or other summaries");
        assertRefused("latency_ms,share\n1,0.99\n100,0.01\n", "may give in column share how often");
        assertRefused("latency_ms\n0,5\n0.5\n", "there are 2 values");
        assertRefused("latency_ms;x\n0,5;a\n0.5;b\n", "'0.5' has a decimal point, but '0,5' in line 2 does not");
    }

    @Test
    void theUserNamesTheDecimalSign() {
        Named ms = new Named(Optional.empty(), Optional.of(MS), Optional.empty(), Optional.empty());

        assertThat(MeasuredTimes.of(DataFile.of("f.csv", "1,5\n2,5\n"), ms, Optional.of(DecimalSign.COMMA))
                        .nanos())
                .containsExactly(1_500_000L, 2_500_000L);
        assertThat(MeasuredTimes.of(DataFile.of("f.csv", "t\n1,285\n"), ms, Optional.of(DecimalSign.POINT))
                        .nanos())
                .containsExactly(1_285 * MS);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> read("latency\n1,285\n2,500\n", ms))
                .withMessageContaining("'1,285' can mean 1.285 or 1285");
    }

    /** A rule that is too general would silently misread each of these. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "op,latency_ms\nget,1.5\nput,12\ncount,13.5\n",
                "latency_ms\n1.5\n12\n13.5\n",
                "latency_ms,Min\n1.5,1\n12,2\n13.5,3\n",
                "latency_ms,cpu\n1.5,20%\n12,10%\n13.5,95%\n",
                "latency_ms,item_count\n1.5,3\n12,1\n13.5,2\n"
            })
    void leavesOutNothingThatWasMeasured(String text) {
        assertThat(read(
                                text,
                                new Named(
                                        Optional.of("latency_ms"),
                                        Optional.empty(),
                                        Optional.empty(),
                                        Optional.empty()))
                        .nanos())
                .containsExactly(1_500_000L, 12 * MS, 13_500_000L);
    }

    @Test
    void aFaultIsNamedWithItsLine() {
        assertRefused("1.5ms\n2ms\ntimeout, aborted\n3ms\n", "f.csv, line 3: there are 2 values, but line 1 has 1");
        assertRefused("5 123\n6 456\n", "f.csv, line 1: '5 123' may be one number or several values");
        assertRefused("latency_ms,host\n1.5,a\n2,b,c\n", "f.csv, line 3: there are 3 values, but line 1 names 2");
        assertRefused(
                "latency_ms,host\n1.5,\"a\nb\"\nNaN,c\n",
                "f.csv, line 4: latency_ms must have a value here, not 'NaN'");
        assertRefused("latency_ms,host\n1.5,a\n,c\n", "f.csv, line 3: latency_ms has no value here");
        assertRefused(
                "latency_ms,n\n#DIV/0!,c\n2,d\n", "f.csv, line 2: expected a duration such as 12.5ms, found '#DIV/0!'");
        assertRefused("latency_ms\n-3\n2\n", "f.csv, line 2: a duration must not be negative");
        assertRefused("latency_ms,host\n1.5,a\n2,\"b\n", "f.csv, line 3: the quote (\") that begins a value here");
        assertRefused("latency_ms,host\n", "at least one line with values below the names");
        assertRefused("\n\n", "is empty");
        assertRefused("[1, 2]", "not JSON");
    }

    private static void assertRefused(String text, String reason) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> read(text, NOTHING))
                .withMessageContaining(reason);
    }
}
