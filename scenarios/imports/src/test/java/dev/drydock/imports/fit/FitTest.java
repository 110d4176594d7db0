package dev.drydock.imports.fit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.drydock.imports.ImportChoices;
import dev.drydock.imports.Importer;
import dev.drydock.protocol.InputException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FitTest {
    /** M/M/1 with 10 ms of work at 40/s. */
    private static final String BUCKETS =
            "le,count\n0.005,25918\n0.01,45119\n0.025,77687\n0.05,95021\n0.1,99752\n0.25,100000\n+Inf,100000\n";

    @TempDir
    Path folder;

    private Importer.Result imported(String text, List<String> rates, String... settings) throws IOException {
        return Importer.read(
                List.of(Files.writeString(folder.resolve("a.csv"), text)),
                new ImportChoices(Optional.empty(), rates, List.of(), List.of(settings), Map.of()));
    }

    @Test
    void aHistogramGivesTheWorkWithoutTheWaiting() throws IOException {
        Importer.Result result = imported(BUCKETS.replace("\n", ",\n") + ",,\n", List.of("40/s"));
        assertThat(result.scenario().services().getFirst().work().mean()).isCloseTo(1e7, withinPercentage(3));
        assertThat(result.text())
                .contains("exponential", "mean: 16.7ms, p50: 11.6ms, p99: 76.7ms")
                .containsPattern("cores: 1.*# guess");
        assertThat(result.draft().notes().toString())
                .contains("--set services.api.servers.cores=N")
                .doesNotContain("poorly");
    }

    @Test
    @Tag("simulation")
    void shortRequestsThatWaitBehindLongOnesAreNotTakenForLongWork() throws IOException {
        Random random = new Random(1);
        StringBuilder times = new StringBuilder("latency_s\n");
        double latency = 0;
        for (int i = 0; i < 5_000; i++) {
            latency = Math.max(0, latency + StrictMath.log(1 - random.nextDouble()) / 0.4)
                    + (random.nextInt(29) == 0 ? 15 : 0.5);
            times.append(latency).append('\n');
        }
        assertThat(imported(times.toString(), List.of("0.4/s"), "cores=1")
                        .scenario()
                        .services()
                        .getFirst()
                        .work()
                        .mean())
                .isCloseTo(1e9, withinPercentage(10));
    }

    @Test
    void aPoorFitIsReported() throws IOException {
        // So few requests keep the simulations short. One thread cannot answer them all in the same time.
        assertThat(imported("latency_s,count\n10,1000\n", List.of("0.08/s"), "cores=1")
                        .draft()
                        .notes())
                .anyMatch(note -> note.contains("fits poorly"));
        assertThat(imported("latency_s,count\n10,1000\n", List.of("0.08/s"))
                        .draft()
                        .notes())
                .noneMatch(note -> note.contains("fits poorly"));
    }

    @Test
    void theLogOfAProxyGivesBackendsRatesAndTheTimeInItsQueue() throws IOException {
        String log = IntStream.range(0, 60)
                .mapToObj(i -> String.format(
                        Locale.ROOT,
                        "haproxy[1]: 192.0.2.1:4 [06/Feb/2024:12:%02d:00.123] in %s/s1 5/10/0/20/35 200 9 - - ---- 1/1/1/1/0 0/0 \"GET /hunter2 HTTP/1.1\"\n",
                        i,
                        i % 4 == 0 ? "cart" : "shop"))
                .collect(Collectors.joining());
        assertThat(imported(log, List.of()).text())
                .contains("cart:", "shop:", "rate: 0.0125/s, mean: 30ms", "rate: 0.004167/s")
                .doesNotContain("hunter2", "192.0");
    }

    @Test
    void errorsAskForTheRateAndQuoteNoContent() {
        assertThatThrownBy(() -> imported(BUCKETS, List.of())).hasMessageContaining("--rate 200/s");
        assertThatThrownBy(() -> imported("le,count\n0.1,x\n", List.of()))
                .hasMessageContaining("a.csv:2: bounds and counts must be numbers");
        for (String text : List.of(
                "le,count\n0.1,hunter2\n",
                "latency_ms\n1\n2\nhunter2\n3\n",
                "count,le_ms\n5,10\n9,20\n",
                "hunter2,b\n1,7\n5,4\n",
                "hunter2\n7\n4\n",
                "t_seconds_bucket{a=\"hunter2\",le=\"1\" 7\n# TYPE t histogram\n",
                "t_seconds_bucket{a=\"hunter2\",le=\"1\"} 7\nt_seconds_bucket{a=\"hunter2\",le=\"2\"} 3\n",
                "{\"a\":\"hunter2\"}\n{\"a\":\"hunter2\"}\n")) {
            assertThatThrownBy(() -> imported(text, List.of("1/s")))
                    .isInstanceOf(InputException.class)
                    .hasMessageContaining("a.csv")
                    .hasMessageNotContaining("hunter2");
        }
    }
}
