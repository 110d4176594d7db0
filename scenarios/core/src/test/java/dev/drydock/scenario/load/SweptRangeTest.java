package dev.drydock.scenario.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.scenario.text.Setting;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SweptRangeTest {
    private static final ScenarioLoader LOADER = new ScenarioLoader(Protocols.builtIn());

    private static ScenarioLoader.Loaded load(String sweep, String... settings) throws Mistakes {
        List<Setting> all = new java.util.ArrayList<>();
        for (String setting : settings) {
            all.add(Setting.parse(setting));
        }
        String text = """
                scenario: x
                services:
                  api: { traffic: { arrivals: { poisson: 100/s } }, servers: { count: 4 }, balancer: { policy: random } }
                """ + (sweep.isEmpty() ? "" : "sweep: { " + sweep + " }\n");
        return LOADER.load(new ScenarioText("x.yaml", text), all);
    }

    private static List<String> labels(ScenarioLoader.Loaded loaded) {
        return loaded.variants().stream()
                .map(variant -> String.join(" ", variant.settings().values()))
                .toList();
    }

    private static String wrong(String range) {
        Mistakes mistakes = catchThrowableOfType(Mistakes.class, () -> load("services.api.traffic.load: " + range));
        assertThat(mistakes).as(range).isNotNull();
        assertThat(mistakes.all()).as(mistakes.text()).hasSize(1);
        return mistakes.getMessage();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    services.api.traffic.load        | { from: 20%, to: 35%, step: 5% }       | 20% 25% 30% 35%
                    services.api.traffic.load        | { from: 0.1, to: 0.5, step: 0.1 }      | 0.1 0.2 0.3 0.4 0.5
                    services.api.traffic.load        | { from: 0.1, to: 30%, step: 10% }      | 10% 20% 30%
                    services.api.balancer.latency    | { from: 0, to: 1s, step: 400ms }       | 0ms 400ms 800ms
                    services.api.balancer.latency    | { from: 1ms, to: 1s, factor: 10 }      | 1ms 10ms 100ms 1000ms
                    services.api.traffic.arrivals.poisson | { from: 30/m, to: 1/s, step: 15/m } | 30/m 45/m 60/m
                    services.api.servers.count       | { from: 2, to: 9, step: 3 }            | 2 5 8
                    services.api.servers.count       | { from: 1, to: 70, factor: 4 }         | 1 4 16 64
                    seed                             | { from: -1, to: 1, step: 1 }           | -1 0 1
                    services.api.servers.count       | { from: 3, to: 3, step: 1 }            | 3
                    """)
    void goesFromOneEndToTheOther(String key, String range, String values) throws Mistakes {
        assertThat(labels(load(key + ": " + range))).containsExactly(values.split(" "));
    }

    @Test
    void theValuesAreThoseOfTheKey() throws Mistakes {
        ScenarioLoader.Loaded loaded = load("services.api.traffic.load: { from: 0.1, to: 0.9, step: 0.1 }");

        assertThat(loaded.variants())
                .extracting(variant -> variant.scenario()
                        .services()
                        .getFirst()
                        .traffic()
                        .orElseThrow()
                        .load()
                        .orElseThrow())
                .containsExactly(0.1, 0.2, 0.3, 0.4, 0.5, 0.6, 0.7, 0.8, 0.9);
    }

    @Test
    void sizesHaveBinaryUnitsToo() throws Mistakes {
        ScenarioLoader.Loaded loaded = LOADER.load(
                new ScenarioText(
                        "x.yaml",
                        "scenario: x\nnodes: { group: { protocol: raft } }\nworkload: {}\n"
                                + "sweep: { workload.valueSize: { from: 512B, to: 2KiB, step: 512B } }"),
                List.of());

        assertThat(labels(loaded)).containsExactly("512B", "1024B", "1536B", "2048B");
    }

    @Test
    void twoRangesMakeEveryCombination() throws Mistakes {
        ScenarioLoader.Loaded loaded = load("services.api.traffic.load: { from: 10%, to: 90%, step: 10% },"
                + " services.api.servers.count: { from: 1, to: 8, factor: 2 }");

        assertThat(loaded.variants()).hasSize(36);
    }

    @Test
    void aRangeMayComeFromTheCommandLine() throws Mistakes {
        assertThat(labels(load("", "sweep.services.api.traffic.load={from: 10%, to: 30%, step: 10%}")))
                .containsExactly("10%", "20%", "30%");
        assertThat(labels(load("", "sweep={services.api.traffic.load: {from: 10%, to: 30%, step: 10%}}")))
                .containsExactly("10%", "20%", "30%");
        assertThat(labels(load("services.api.traffic.load: [10%, 20%]", "sweep.services.api.traffic.load=[70%, 80%]")))
                .containsExactly("70%", "80%");
    }

    @Test
    void namesAndListsStayWhatTheyAre() throws Mistakes {
        assertThat(labels(load("services.api.traffic.load: { low: 10%, high: 90% }")))
                .containsExactly("low", "high");
        assertThat(labels(load("services.api.traffic.load: { from: 10%, to: 90%, between: 50% }")))
                .containsExactly("from", "to", "between");
        // Maps that are values of the key itself.
        assertThat(labels(load("services.api.servers.warmup: [{ from: 10%, over: 30s }, { from: 20%, over: 5s }]")))
                .containsExactly("{from: 10%, over: 30s}", "{from: 20%, over: 5s}");
        assertThat(labels(load(
                        "services.api.servers.warmup: { from: { from: 10%, over: 9s }, to: { from: 1%, over: 5s } }")))
                .containsExactly("from", "to");
    }

    @Test
    void saysWhatIsWrongWithARange() {
        assertThat(wrong("{ from: 5%, step: 5% }")).contains("needs both ends: add 'to'");
        assertThat(wrong("{ from: 5%, to: 10% }")).contains("needs a step").contains("[5%, 10%]");
        assertThat(wrong("{ from: 5%, to: 50%, step: 0 }")).contains("step of a range must be above 0, not 0");
        assertThat(wrong("{ from: 5%, to: 50%, step: -5% }")).contains("must be above 0, not -5%");
        assertThat(wrong("{ from: 50%, to: 5%, step: 5% }")).contains("write from: 5%, to: 50%");
        assertThat(wrong("{ from: 5%, to: 50%, step: 5ms }")).contains("compatible units, not %, ms");
        assertThat(wrong("{ from: 5%, to: 50%, step: big }"))
                .contains("must be a number")
                .contains("'big'");
        assertThat(wrong("{ from: 5%, to: 50%, stp: 5% }")).contains("did you mean 'step'?");
        assertThat(wrong("{ from: 5%, to: 50%, step: 5%, factor: 2 }")).contains("not both");
        assertThat(wrong("{ from: 5%, to: 50%, factor: 1 }")).contains("a number above 1");
        assertThat(wrong("{ from: 0%, to: 50%, factor: 2 }")).contains("must start above 0");
        assertThat(wrong("{ from: 0%, to: 100%, step: 0.001% }")).contains("at most 1000 values; a step of 0.11%");
        assertThat(wrong("{ from: 2, to: 2500, step: 1 }")).contains("a step of 3 would do");
        assertThat(wrong("{ from: 0ms, to: 1s, step: 1ms }")).contains("a step of 2ms would do");
        assertThat(wrong("{ from: 1e-30, to: 1, factor: 1.0001 }")).contains("a larger factor");
        assertThat(wrong("{ from: 1, to: 1e99999999, step: 1 }")).contains("must be a number");
    }

    @Test
    @Tag("simulation")
    void suggestsAStepThatIsLargeEnough() throws Mistakes {
        List<String> labels = labels(load("services.api.traffic.load: { from: 0.11%, to: 100%, step: 0.11% }"));

        assertThat(labels).hasSize(909).startsWith("0.11%", "0.22%");
        assertThat(IntStream.range(0, 909).mapToObj(labels::get)).allMatch(label -> label.length() <= 6);
    }
}
