package dev.drydock.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.drydock.scenario.remark.Remark;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.trial.Trials;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CopiesTest {
    /** Two copies of each request, on servers that are almost always idle. */
    private static final String SCENARIO = """
            scenario: x
            duration: 2000s
            services:
              api:
                traffic: { arrivals: { poisson: 1/s } }
                work: { exponential: 2ms }
                fanOut: { count: 2, need: 1 }
                servers: { count: 4 }
                balancer: { policy: random }
            """;

    private static ScenarioRun read(String... settings) {
        return ScenarioRun.of(new ScenarioText("x.yaml", SCENARIO), settings);
    }

    /** The faster of two exponential times takes half as long as one. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            fanOut.cancel=true             | fanOut.need=1          | 1
            fanOut.cancel=true             | workPer=request        | 2
            fanOut.workPer=attempt         | workPer=request        | 1
            caller={ retries: { most: 1 }} | workPer=request        | 1
            caller={ retries: { most: 1 }} | fanOut.workPer=request | 2
            """)
    void copiesWithTheSameWorkAreNoFasterThanOne(String one, String other, double millis) {
        ScenarioRun run = read("services.api." + one, "services.api." + other);

        assertThat(Trials.run(run.loaded().scenario().trial(run.protocols()), 1, 1)
                                .record()
                                .measures()
                                .get("sojourn.mean")
                        / 1e6)
                .isCloseTo(millis, within(0.1 * millis));
    }

    @Test
    void aLoadThatCountsCancelledCopiesGetsAWarning() {
        String load = "services.api.traffic={ load: 50% }";

        assertThat(read(load, "services.api.workPer=request").loaded().remarks())
                .isEmpty();
        assertThat(read(load, "services.api.fanOut.cancel=true").loaded().remarks())
                .extracting(Remark::key)
                .containsExactly("services.api.traffic.load");
    }
}
