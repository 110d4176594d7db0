package dev.drydock.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.drydock.scenario.load.ScenarioLoader;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.scenario.text.Setting;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SeriesIntervalTest {
    private static final long MILLI = 1_000_000;
    private static final ScenarioLoader LOADER = new ScenarioLoader(Protocols.builtIn());

    private static Scenario load(String text) throws Mistakes {
        return LOADER.load(
                        new ScenarioText("x.yaml", "scenario: x\nnodes: { group: { protocol: raft } }\n" + text),
                        List.of())
                .scenario();
    }

    @ParameterizedTest
    @CsvSource({
        "100ms, 500",
        "60s, 500",
        "1h, 500",
        "3601s, 1000",
        "2h, 1000",
        "30000s, 5000",
        "300000s, 60000",
        "8760h, 7200000",
        "100000h, 86400000"
    })
    void theUsualIntervalFollowsTheDuration(String duration, long millis) throws Mistakes {
        Scenario scenario = load("duration: " + duration);

        assertThat(scenario.measure().intervalNanos()).isEqualTo(millis * MILLI);
        assertThat(scenario.durationNanos() / scenario.measure().intervalNanos())
                .isLessThanOrEqualTo(SeriesInterval.USUAL_POINTS);
        assertThat(load("duration: " + duration + "\nmeasure: { trials: 3 }")
                        .measure()
                        .intervalNanos())
                .isEqualTo(millis * MILLI);
    }

    @Test
    void anIntervalThatIsNamedStays() throws Mistakes {
        assertThat(load("duration: 30000s\nmeasure: { interval: 100ms }")
                        .measure()
                        .intervalNanos())
                .isEqualTo(100 * MILLI);
    }

    @Test
    void sweptDurationsHaveTheirOwnIntervals() throws Mistakes {
        ScenarioLoader.Loaded loaded = LOADER.load(
                new ScenarioText(
                        "x.yaml", "scenario: x\nnodes: { group: { protocol: raft } }\nsweep: { duration: [60s, 10h] }"),
                List.of(Setting.parse("measure.trials=2")));

        assertThat(loaded.variants())
                .extracting(variant -> variant.scenario().measure().intervalNanos())
                .containsExactly(500 * MILLI, 60_000 * MILLI);
    }

    @Test
    void tooManyPointsAreRefusedWithAValueThatWorks() {
        Mistakes mistakes =
                catchThrowableOfType(Mistakes.class, () -> load("duration: 30000s\nmeasure: { interval: 10ms }"));

        assertThat(mistakes.text())
                .contains("x.yaml:4:22: measure.interval: ")
                .contains("3,000,000 points")
                .contains("write 5s");
        assertThat(catchThrowableOfType(Mistakes.class, () -> load("measure: { interval: 0s }"))
                        .text())
                .contains("must be above 0");
    }
}
