package dev.drydock.imports.fit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.drydock.imports.ImportChoices;
import dev.drydock.imports.Importer;
import dev.drydock.imports.draft.Timings;
import dev.drydock.scenario.Scenario;
import dev.drydock.scenario.run.MeasuredLoad;
import dev.drydock.sim.service.spec.ServiceSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Fits traces of {@link ThreeTiers} at 40 % load, and predicts its latency at 80 %. */
@Tag("long")
class PredictionTest {
    @TempDir
    Path folder;

    @Test
    void medianAndTailAreWithinAFifth() throws IOException {
        Timings truth = new ThreeTiers(0.8, 400_000, 9).latency();
        System.out.printf("true: p50 %.0f ms, p99 %.0f ms%n", 1e3 * truth.quantile(0.5), 1e3 * truth.quantile(0.99));
        List<String> given = IntStream.range(0, 3)
                .mapToObj(i -> "services." + ThreeTiers.NAMES.get(i) + ".servers.cores=" + ThreeTiers.THREADS.get(i))
                .toList();
        for (double sampling : List.of(1.0, 0.05)) {
            Path file = Files.writeString(
                    folder.resolve("traces.json"), new ThreeTiers(0.4, (int) (20_000 / sampling), 1).traces(sampling));
            for (List<String> settings : List.of(given, List.<String>of())) {
                Importer.Result result = Importer.read(
                        List.of(file),
                        new ImportChoices(
                                Optional.of(Double.toString(sampling)), List.of(), List.of(), settings, Map.of()));
                Map<String, Double> predicted = atHighLoad(result.scenario());
                double median = predicted.get("sojourn.p50") / 1e6;
                double tail = predicted.get("sojourn.p99") / 1e6;
                System.out.printf(
                        "%ssampling %s, %s: p50 %.0f ms, p99 %.0f ms%n",
                        result.text(), sampling, settings, median, tail);
                assertThat(result.draft().notes().toString().contains("cannot tell the number of threads"))
                        .isEqualTo(settings.isEmpty());
                assertThat(median).isCloseTo(1e3 * truth.quantile(0.5), withinPercentage(20));
                assertThat(tail).isCloseTo(1e3 * truth.quantile(0.99), withinPercentage(20));
            }
        }
    }

    private static Map<String, Double> atHighLoad(Scenario scenario) {
        List<ServiceSpec> services = new ArrayList<>(scenario.services());
        services.set(0, MeasuredLoad.at(services.getFirst(), 0.8 * ThreeTiers.CAPACITY));
        return MeasuredLoad.simulate(scenario, services, 600_000, Rig.PROTOCOLS)
                .record()
                .measures();
    }
}
