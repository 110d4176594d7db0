package dev.drydock.live.load;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.Outcome;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class ClientMetricsTest {
    private final ClientMetrics metrics = new ClientMetrics();

    private static String text(MetricSnapshots snapshots) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        PrometheusTextFormatWriter.builder().build().write(out, snapshots);
        return out.toString(StandardCharsets.UTF_8);
    }

    @Test
    void quantilesAreThoseOfTheLastCompleteInterval() throws IOException {
        metrics.interval(1_000);
        metrics.ended(Outcome.OK, 0, 100);
        metrics.ended(Outcome.OK, 500, 700);
        metrics.ended(Outcome.INFO, 0, 900);
        assertThat(text(metrics.ofGroup(999))).contains("{quantile=\"0.5\"} NaN");

        metrics.ended(Outcome.OK, 1_100, 1_150);
        assertThat(text(metrics.ofGroup(1_500)))
                .contains("drydock_operation_duration_seconds{quantile=\"0.5\"} 1.0E-7", "{quantile=\"0.99\"} 2.0E-7")
                .contains("drydock_operation_duration_seconds_count 3", "drydock_operation_duration_seconds_sum 3.5E-7")
                .contains(
                        "drydock_operations_total{outcome=\"ok\"} 3.0",
                        "{outcome=\"unknown\"} 1.0",
                        "{outcome=\"failed\"} 0.0");
        assertThat(text(metrics.ofGroup(3_000))).contains("{quantile=\"0.5\"} NaN");
    }

    @Test
    void requestsHaveTheirService() throws IOException {
        metrics.ended(Outcome.FAIL, 0, 1);

        assertThat(text(metrics.ofService("api", 7, 2)))
                .contains("drydock_service_requests_total{outcome=\"failed\",service=\"api\"} 1.0")
                .contains("drydock_service_requests_in_flight{service=\"api\"} 7.0");
    }
}
