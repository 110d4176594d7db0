package dev.drydock.scenario.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.scenario.Scenario;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.text.ScenarioText;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Data files that are compressed with gzip. */
class CompressedDataTest {
    private static final String LOG = LogsTest.log(" 0.012", " 0.250");
    private static final String MEBIBYTE = ("#" + " ".repeat(1022) + "\n").repeat(1024);

    @TempDir
    Path folder;

    private static byte[] gzip(String text) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(bytes)) {
            out.write(text.getBytes(StandardCharsets.UTF_8));
        }
        return bytes.toByteArray();
    }

    private static byte[] padded(int mebibytes) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        byte[] padding = gzip(MEBIBYTE);
        bytes.writeBytes(gzip(LOG.repeat(100)));
        for (int i = 0; i < mebibytes; i++) {
            bytes.writeBytes(padding);
        }
        bytes.writeBytes(gzip(LOG));
        return bytes.toByteArray();
    }

    private Scenario with(byte[] log) throws IOException {
        Files.write(folder.resolve("access.log.2.gz"), log);
        return ScenarioRun.of(new ScenarioText(folder.resolve("s.yaml").toString(), """
                scenario: Compressed
                duration: 2s
                services:
                  api:
                    traffic: { arrivals: { poisson: 1/s } }
                    work: { empirical: access.log.2.gz }
                    servers: { count: 1 }
                    balancer: { policy: random }
                """))
                .loaded()
                .scenario();
    }

    @Test
    void theyGiveTheSameScenario() throws IOException {
        assertThat(with(gzip(LOG))).isEqualTo(with(LOG.getBytes(StandardCharsets.UTF_8)));
    }

    @Test
    @Tag("simulation")
    void oneThatIsLargeWhenUnpackedIsStreamed() throws IOException {
        assertThat(with(padded(65))).isEqualTo(with(gzip(LOG.repeat(101))));
    }

    @Test
    @Tag("simulation")
    void theLimitHoldsForTheContent() {
        assertThatThrownBy(() -> with(padded(1025)))
                .hasMessageContaining("at most 1024 MiB, but has more when unpacked");
    }

    @Test
    void aTruncatedOneIsRefused() {
        assertThatThrownBy(() -> with(Arrays.copyOf(gzip(LOG), 60)))
                .hasMessageContaining("cannot read the file 'access.log.2.gz': this compressed file is truncated");
    }
}
