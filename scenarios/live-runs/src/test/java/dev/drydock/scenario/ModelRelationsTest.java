package dev.drydock.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.drydock.scenario.run.RunInputs;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.run.StoredInputs;
import dev.drydock.scenario.text.ScenarioFiles;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.sim.service.spec.ServiceSpec;
import dev.drydock.sim.service.traffic.RequestDraws;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Draws models, settings and sweeps together, and compares each scenario with the same one without its model. */
class ModelRelationsTest {
    private static final String SCENARIO = """
            scenario: x
            services:
              api: { traffic: { load: 20% }, work: { exponential: 5ms }, balancer: { policy: random } }
            """;
    private static final String MODELLED = SCENARIO + "model: model.yaml";
    private static final List<String> MODELS = List.of(
            "work: 10ms",
            "work: { exponential: 8ms }, balancer: { latency: 3ms }",
            "work: { lognormal: { median: 6ms, p99: 9ms } }, servers: { count: 4 }",
            "servers: { speed: 0.5 }, balancer: { latency: { exponential: 3ms } }");

    /** A key of the service, two values, and what a model must not change once the key is set. */
    private record Key(String name, String first, String second, Function<ServiceSpec, Object> value) {}

    private static final List<List<Key>> KEYS = List.of(
            List.of(
                    new Key("traffic.load", "10%", "30%", ServiceSpec::name),
                    new Key("traffic", "{ load: 10% }", "{ arrivals: { poisson: 7/s } }", ServiceSpec::name)),
            List.of(
                    new Key("work", "2ms", "1ms..5ms", ServiceSpec::work),
                    new Key("work.exponential", "2ms", "4ms", ServiceSpec::work),
                    new Key("balancer.latency.exponential", "2ms", "4ms", ServiceSpec::name)),
            List.of(
                    new Key("servers", "{ count: 2 }", "{ speed: 2 }", ServiceSpec::servers),
                    new Key("servers.cores", "1", "2", ServiceSpec::name)));

    @TempDir
    private Path folder;

    @TestFactory
    Stream<DynamicTest> aModelChangesOnlyWhatItMay() {
        return IntStream.range(0, 20).mapToObj(seed -> dynamicTest("seed " + seed, () -> check(seed)));
    }

    private void check(int seed) throws IOException {
        SplittableRandom random = new SplittableRandom(seed);
        String model = MODELS.get(random.nextInt(MODELS.size()));
        Files.writeString(folder.resolve("model.yaml"), "services: { api: { " + model + " } }");
        List<Key> keys = KEYS.stream()
                .filter(any -> random.nextInt(3) > 0)
                .map(some -> some.get(random.nextInt(some.size())))
                .toList();
        List<String> settings = new ArrayList<>();
        for (Key key : keys) {
            String way = List.of("K=A", "sweep.K=[A, B]", "sweep.points.a.K=A;sweep.points.b.K=B")
                    .get(random.nextInt(3));
            settings.addAll(List.of(way.replace("A", key.first())
                    .replace("B", key.second())
                    .replace("K", "services.api." + key.name())
                    .split(";")));
        }
        String what = model + " with " + settings;
        ScenarioRun plain = run(SCENARIO, settings);
        ScenarioRun modelled = run(MODELLED, settings);
        List<Variant> variants = modelled.loaded().variants();

        for (int i = 0; i < variants.size(); i++) {
            ServiceSpec with = api(variants.get(i));
            ServiceSpec without = api(plain.loaded().variants().get(i));
            assertThat(rate(with)).as(what).isCloseTo(rate(without), withinPercentage(1e-6));
            keys.forEach(key -> assertThat(key.value().apply(with))
                    .as(what)
                    .isEqualTo(key.value().apply(without)));
        }
        Path copies = folder.resolve("inputs" + seed);
        RunInputs.of(modelled).copyTo(copies);
        Files.delete(folder.resolve("model.yaml"));
        StoredInputs inputs = StoredInputs.in(copies);
        String text = inputs.index().fromSource() ? MODELLED : modelled.resolved();
        ScenarioRun stored = ScenarioRun.of(
                new ScenarioText("run", text, inputs.files(ScenarioFiles.beside("run"))),
                inputs.index().settings().toArray(String[]::new));
        assertThat(stored.loaded().variants()).as("stored " + what).isEqualTo(variants);
        assertThat(stored.unmodelled().loaded().variants())
                .as("live " + what)
                .isEqualTo(plain.loaded().variants());
    }

    private ScenarioRun run(String text, List<String> settings) {
        return ScenarioRun.of(
                new ScenarioText(folder.resolve("x.yaml").toString(), text), settings.toArray(String[]::new));
    }

    private static ServiceSpec api(Variant variant) {
        return variant.scenario().services().getFirst();
    }

    private static double rate(ServiceSpec service) {
        return RequestDraws.arrivals(service, service.traffic().orElseThrow())
                .meanPerSecond()
                .orElseThrow();
    }
}
