package dev.drydock.scenario.data;

import static dev.drydock.scenario.data.Reading.MS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.within;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.zip.DataFormatException;
import java.util.zip.DeflaterOutputStream;
import org.HdrHistogram.DoubleHistogram;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.HistogramLogWriter;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Histograms of HdrHistogram, wrk2 and Prometheus. */
class HistogramsTest {
    static final String PERCENTILES = """
               Value     Percentile TotalCount 1/(1-Percentile)

               1.000 0.000000000000          1           1.00
               2.000 0.500000000000        500           2.00
               4.000 0.900000000000        900          10.00
              20.000 0.990000000000        990         100.00
              50.000 1.000000000000       1000
        #[Mean    =        4.900, StdDeviation   =        6.800]
        """;
    static final String BUCKETS = """
        sync_seconds_bucket{le="0.001"} 900
        sync_seconds_bucket{le="0.002"} 950
        sync_seconds_bucket{le="0.004"} 990
        sync_seconds_bucket{le="0.512"} 1000
        sync_seconds_bucket{le="+Inf"} 1000
        sync_seconds_sum 3.4
        sync_seconds_count 1000
        """;

    static String wrk2(String title, String percentiles) {
        return "  Latency Distribution (HdrHistogram - " + title + " Latency)\n 50.000%    2.00ms\n\n"
                + "  Detailed Percentile spectrum:\n" + percentiles + "------------\n";
    }

    private static Histogram histogram(int digits, long lowest, int seed) {
        Histogram histogram = new Histogram(lowest, 1L << 50, digits);
        Random random = new Random(seed);
        for (int i = 0; i < 300; i++) {
            histogram.recordValueWithCount((long) Math.exp(14 + 2 * random.nextGaussian()), 1 + random.nextInt(500));
        }
        return histogram;
    }

    /** An interval log with one interval for each tag. */
    static String intervals(String... tags) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        HistogramLogWriter log = new HistogramLogWriter(out);
        log.outputLegend();
        for (int i = 0; i < tags.length; i++) {
            Histogram histogram = new Histogram(3);
            histogram.recordValue(100L * (i + 1));
            histogram.setTag(tags[i].isEmpty() ? null : tags[i]);
            log.outputIntervalHistogram(histogram);
        }
        return out.toString(StandardCharsets.UTF_8);
    }

    @Test
    void percentilesWithCountsAreAHistogram() {
        assertThat(Reading.of(PERCENTILES).column("Value").unit(MS).mean()).isCloseTo(4.9, within(0.002));
        assertThat(Reading.of(PERCENTILES.replace('.', ',')).unit(MS).mean()).isCloseTo(4.9, within(0.002));
        assertThat(Reading.of(PERCENTILES.replace("Value", "Value(ms)")).mean()).isCloseTo(4.9, within(0.002));
        assertRefused(Reading.of(PERCENTILES)::times, "does not say in which unit");
        assertRefused(Reading.of(PERCENTILES.replace(" 900 ", " 400 ")).unit(MS)::times, "line 5: Value and Total");
        assertRefused(Reading.of(PERCENTILES)::arrivals, "do not say when requests arrived");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void whatHdrHistogramPrintsIsReadWithoutANote(boolean csv) {
        Histogram histogram = histogram(3, 1, 1);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        histogram.outputPercentileDistribution(new PrintStream(out, true, StandardCharsets.UTF_8), 20, 1e6, csv);
        Reading printed = Reading.of(out.toString(StandardCharsets.UTF_8)).unit(MS);

        assertThat(printed.mean() * MS / histogram.getMean()).isCloseTo(1, within(csv ? 0.15 : 0.001));
        assertThat(printed.notes()).isEmpty();
    }

    @Test
    void percentilesThatAreCutOffAreNamed() {
        Reading cut = Reading.of(PERCENTILES.substring(0, PERCENTILES.indexOf("20.000")))
                .unit(MS);

        assertThat(cut.times().nanos().getLast()).isEqualTo(4 * MS);
        assertThat(cut.notes()).contains("10% of times", "above 4ms, so the tail is too short");
    }

    @Test
    void theOutputOfWrk2IsReadWhole() {
        String recorded = "Running 30s test @ http://localhost\n" + wrk2("Recorded", PERCENTILES);
        String both = recorded + wrk2("Uncorrected", PERCENTILES.replace("4.900", "3.000"));
        Reading failed = Reading.of(recorded + "  1000 requests in 30.00s, 1MB read\n  Non-2xx or 3xx responses: 3\n");

        assertThat(failed.mean()).isCloseTo(4.9, within(0.002));
        assertThat(failed.notes()).contains("Non-2xx or 3xx responses: 3");
        assertRefused(Reading.of(both)::times, "has 2 series (recorded, uncorrected)");
        assertThat(Reading.of(both).series("uncorrected").mean()).isCloseTo(3, within(0.002));
        assertRefused(Reading.of("  Thread Stats   Avg\nRequests/sec: 7\n")::times, "only a summary by wrk");
    }

    @Test
    void bucketsKeepTheRecordedMean() {
        Reading summed = Reading.of(BUCKETS);
        Reading bare = Reading.of(BUCKETS.replace("sync_seconds_sum 3.4\n", ""));
        Reading wrong = Reading.of(BUCKETS.replace("3.4", "340"));

        assertThat(summed.mean()).isCloseTo(3.4, within(1e-4));
        assertThat(summed.times().nanos()).allMatch(nanos -> nanos > 0 && nanos <= 512 * MS);
        assertThat(summed.notes()).contains("1% of them may be anywhere from 4ms to 512ms");
        assertThat(bare.mean()).isCloseTo(3.225, within(1e-4));
        assertThat(wrong.mean()).isCloseTo(3.225, within(1e-4));
        assertThat(wrong.notes()).contains("ignores the mean of 340ms");
    }

    @Test
    void timesAboveTheLastBucketAreNamed() {
        String open = BUCKETS.replace("sync_seconds_bucket{le=\"0.512\"} 1000\n", "");
        Reading summed = Reading.of(open);
        Reading unbounded = Reading.of(open.substring(0, open.indexOf("sync_seconds_bucket{le=\"+Inf")));

        assertThat(summed.mean()).isCloseTo(3.4, within(1e-4));
        assertThat(summed.notes()).contains("takes 275500us for the 1% of times");
        assertThat(unbounded.times().nanos().getLast()).isLessThan(4 * MS);
        assertThat(unbounded.notes()).contains("assumes that no time is above the last bucket");
    }

    @Test
    void aBucketFarAboveAllTimesIsNamed() {
        Reading wide = Reading.of("""
            a_seconds_bucket{le="0.1"} 1000
            a_seconds_bucket{le="+Inf"} 1000
            a_seconds_sum 1
            """);

        assertThat(wide.mean()).isCloseTo(1, within(1e-4));
        assertThat(wide.times().nanos()).allMatch(nanos -> nanos > 0 && nanos < 2 * MS);
        assertThat(wide.notes()).contains("100% of them may be anywhere from");
    }

    @Test
    void summariesOfLoadToolsAreRefused() {
        assertRefused(
                Reading.of("Percentage served,Time in ms\n50,22\n90,30\n100,300\n")::times, "contains percentiles");
        assertRefused(Reading.of("Summary:\n  Slowest:\t0.3 secs\nResponse time histogram:\n")::times, "hey -o csv");
        assertRefused(Reading.of("Bucket    #   %   Histogram\n[0s, 5ms]  25  5%  ###\n")::arrivals, "vegeta encode");
        assertRefused(Reading.of("time\n1798273319\n1798273320000\n")::arrivals, "must have one unit");
        assertRefused(Reading.of("1798273319944668928,200,10410070,0,2,,,,0\n")::times, "the CSV of vegeta");
        assertRefused(
                Reading.of("{\"ts\": 1798273319.9, \"status\": 200, \"duration\": 0.01}\n")::times,
                "column: duration, unit: 1s");
    }

    @Test
    void theLongestOfSeveralDurationsIsThatOfTheRequest() {
        String line = "a - - [17/Mar/2024:09:15:00 +0000] \"GET /\" 200 1 \"-\" \"-\" 1710666900.250 ";

        assertThat(Reading.of(line + "0.011 0.018\n" + line + "- 0.002\n")
                        .times()
                        .nanos())
                .containsExactly(18 * MS, 2 * MS);
    }

    @Test
    void oneOfSeveralSeriesIsChosen() {
        String text = """
            # TYPE rpc_seconds histogram
            up 1
            rpc_seconds_bucket{le="0.002",path="/a, \\"b\\"}",} 1.0e+03 1709802900000
            rpc_seconds_bucket{le="+Inf",path="/a, \\"b\\"}",} 1000.0
            rpc_seconds_bucket{path="/c", le="0.01"} 3000 # {trace_id="7"} 0.004
            rpc_seconds_bucket{path="/c", le="+Inf"} 3000
            """;

        assertRefused(Reading.of(text)::times, "or add them up with series: rpc_seconds");
        assertRefused(Reading.of(text + BUCKETS)::times, "has 2 series (rpc_seconds, sync_seconds)");
        assertRefused(Reading.of(text).series("rpc")::times, "has no series rpc; it has rpc_seconds{path=");
        assertRefused(Reading.of(text).series("rpc_seconds{path!=\"/c\"}")::times, "with =, not with !=");
        assertThat(Reading.of(text).series("rpc_seconds{path=\"/c\"}").mean()).isCloseTo(5, within(1e-4));
        assertThat(Reading.of(text + BUCKETS).series("rpc_seconds_bucket").mean())
                .isCloseTo(4, within(1e-4));
        assertThat(Reading.of(text.replace("3000", "0")).mean()).isCloseTo(1, within(1e-4));
    }

    @Test
    void bucketsThatShowNoDistributionAreRefused() {
        assertRefused(Reading.of(BUCKETS.replaceAll(" [\\d.]+\n", " 0\n"))::times, "all counts are 0");
        assertRefused(Reading.of(BUCKETS.replace("950", "50"))::times, "must have cumulative buckets");
        assertRefused(Reading.of(BUCKETS + BUCKETS)::times, "line 8: a bucket must occur once");
        assertRefused(Reading.of(BUCKETS.replace("seconds", "bytes"))::times, "does not give the unit");
        assertRefused(Reading.of("a_seconds{quantile=\"0.5\"} 1\n")::times, "but no histogram");
        assertRefused(Reading.of("a_seconds_bucket{le=\"+Inf\"} 1\n")::times, "a bound between 0 and +Inf");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4})
    void intervalsAreDecodedAsHdrHistogramDoes(int digits) {
        Histogram histogram = histogram(digits, digits % 2 == 0 ? 1 : 1000, digits);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        new HistogramLogWriter(out).outputIntervalHistogram(histogram);
        List<Long> nanos = new ArrayList<>();
        List<Long> counts = new ArrayList<>();
        histogram.recordedValues().forEach(each -> {
            nanos.add(histogram.medianEquivalentValue(each.getValueIteratedTo()));
            counts.add(2 * each.getCountAtValueIteratedTo());
        });

        assertThat(Reading.of(out.toString(StandardCharsets.UTF_8).repeat(2))
                        .unit(1)
                        .times())
                .isEqualTo(new MeasuredTimes(nanos, counts));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void olderEncodingsAreDecodedAsHdrHistogramDoes(int version) throws IOException, DataFormatException {
        ByteBuffer plain = ByteBuffer.allocate((version == 0 ? 32 : 40) + 8 * 700);
        if (version == 0) {
            plain.putInt(0x1c849388).putInt(2).putLong(1).putLong(1_000_000).putLong(7);
        } else {
            plain.putInt(0x1c849381).putInt(8 * 700).putInt(0).putInt(2);
            plain.putLong(1).putLong(1_000_000).putDouble(1);
        }
        plain.putLong(plain.capacity() - 8, 7);
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (DeflaterOutputStream out = new DeflaterOutputStream(packed)) {
            out.write(plain.array());
        }
        ByteBuffer whole = ByteBuffer.allocate(8 + packed.size());
        whole.putInt(version == 0 ? 0x1c849389 : 0x1c849382)
                .putInt(packed.size())
                .put(packed.toByteArray());
        long median = Math.round(
                Histogram.decodeFromCompressedByteBuffer(whole.rewind(), 0).getMean());

        assertThat(Reading.of("0.0,1.0,2.0," + Base64.getEncoder().encodeToString(whole.array()))
                        .unit(1)
                        .times())
                .isEqualTo(new MeasuredTimes(List.of(median), List.of(7L)));
    }

    @Test
    void intervalsOfFractionsAreDecoded() {
        DoubleHistogram histogram = new DoubleHistogram(3);
        histogram.recordValue(0.25);
        histogram.recordValue(12.5);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        new HistogramLogWriter(out).outputIntervalHistogram(histogram);

        assertThat(Reading.of(out.toString(StandardCharsets.UTF_8)).unit(MS).mean())
                .isCloseTo(6.375, within(0.01));
    }

    @Test
    void oneOfSeveralTagsIsChosen() {
        String log = intervals("read", "write", "read");

        assertRefused(Reading.of(log)::times, "has 2 series (read, write)");
        assertRefused(Reading.of(log).series("read")::times, "of which the largest is 300: add 'unit: 1ns'");
        assertThat(Reading.of(log).series("read").unit(MS).times().nanos()).containsExactly(100 * MS, 300 * MS);
        assertRefused(Reading.of(log.substring(0, log.length() - 13)).series("read")::times, "line 4: the histogram");
        assertRefused(Reading.of(intervals())::times, "at least one interval");
    }

    @Test
    void theLogOfARunNeedsNoUnit() {
        String head = "#[Drydock latencies, CRC-32 0]\n";
        Reading service = Reading.of(head + intervals("", "v1/sojourn", "v1/wait"));
        Reading group = Reading.of(head + intervals("", "v1/read", "v1/write"));
        Reading swept = Reading.of(head + intervals("", "v1/read", "", "v2/read"));

        assertThat(service.times().nanos()).containsExactly(100L);
        assertThat(service.notes()).isEmpty();
        assertThat(group.times().nanos()).containsExactly(100L);
        assertThat(group.notes()).contains("adds up v1/read, v1/write");
        assertRefused(swept::times, "has 4 series (v1, v1/read, v2, v2/read)");
        assertThat(swept.series("v2").times().nanos()).containsExactly(300L);
    }

    private static void assertRefused(ThrowingCallable reading, String reason) {
        assertThatIllegalArgumentException().isThrownBy(reading).withMessageContaining(reason);
    }
}
