package dev.drydock.scenario.data;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.zip.DeflaterOutputStream;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;

/** Seeded damage to logs and histograms: each is read into valid times, or refused with the name of the file. */
class DamagedFilesTest {
    private static final int ROUNDS = Integer.getInteger("drydock.rounds", 60);
    private static final List<String> PIECES = List.of(
            "\n",
            "\r",
            " ",
            "\"",
            "\\",
            ",",
            "[",
            "]",
            "{",
            "}",
            ":",
            "=",
            "-",
            "#",
            ".",
            "0",
            "9",
            "e99",
            "e-99",
            "NaN",
            "+Inf",
            "999999999999",
            "\u00e9",
            "\u0663",
            "\u001b",
            "Tag=",
            " : ");

    @Test
    @org.junit.jupiter.api.Tag("simulation")
    void damagedTextIsReadOrRefused() {
        Random random = new Random(1);
        for (String whole : List.of(
                LogsTest.K6,
                LogsTest.JMETER,
                ProxyLogsTest.HTTP + ProxyLogsTest.TCP + ProxyLogsTest.CLF,
                ProxyLogsTest.ENVOY + ProxyLogsTest.ISTIO,
                ProxyLogsTest.JSON,
                LogsTest.log(" \"-\" \"curl\" 0.012", " \"-\" \"curl\" 0.250").repeat(2),
                LogsTest.log(" rt=0.012", " rt=0.250"),
                HistogramsTest.BUCKETS,
                HistogramsTest.wrk2("Recorded", HistogramsTest.PERCENTILES),
                "#[Drydock latencies]\n" + HistogramsTest.intervals("", "v1/read"))) {
            for (int round = 0; round < ROUNDS; round++) {
                StringBuilder text = new StringBuilder(whole);
                for (int i = random.nextInt(4); i >= 0; i--) {
                    int at = random.nextInt(text.length());
                    int length = random.nextInt(random.nextInt(8) == 0 ? 200 : 3);
                    text.replace(at, at + length, PIECES.get(random.nextInt(PIECES.size())));
                }
                check(text.toString(), random.nextBoolean());
            }
        }
    }

    /** Damage to the text of an interval rarely gets past its checksum. */
    @Test
    void damagedHistogramsAreReadOrRefused() throws IOException {
        Random random = new Random(1);
        Histogram histogram = new Histogram(2);
        LongStream.of(1, 70, 9_000, 5_000_000).forEach(histogram::recordValue);
        ByteBuffer buffer = ByteBuffer.allocate(histogram.getNeededByteBufferCapacity());
        int length = histogram.encodeIntoByteBuffer(buffer);
        for (int round = 0; round < 3 * ROUNDS; round++) {
            byte[] bytes = Arrays.copyOf(buffer.array(), length);
            for (int i = random.nextInt(3); i >= 0; i--) {
                bytes[random.nextInt(length)] = (byte) random.nextInt();
            }
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            out.writeBytes(ByteBuffer.allocate(8).putInt(0x1c849314).array());
            try (DeflaterOutputStream packed = new DeflaterOutputStream(out)) {
                packed.write(bytes);
            }
            check("0.0,1.0,2.0," + Base64.getEncoder().encodeToString(out.toByteArray()), true);
        }
    }

    private static void check(String text, boolean unit) {
        for (Function<Reading, List<Long>> reader : List.<Function<Reading, List<Long>>>of(
                reading -> reading.times().nanos(),
                reading -> reading.arrivals().atNanos())) {
            Reading reading = unit ? Reading.of(text).unit(1_000) : Reading.of(text);
            try {
                assertThat(reader.apply(reading)).as(text).isNotEmpty().allMatch(nanos -> nanos >= 0);
                assertThat(reading.notes()).as(text).doesNotContain("\u001b");
            } catch (IllegalArgumentException e) {
                assertThat(e.getMessage()).as(text).matches("(?s)(the file 'f' |f, line \\d+).*");
                assertThat(e.getMessage()).as(text).doesNotContain("\u001b");
            }
        }
    }
}
