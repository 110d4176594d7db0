package dev.drydock.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.scenario.load.ScenarioLoader;
import dev.drydock.scenario.remark.Remark;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What is said about an overload before the run. */
class OverloadWarningTest {
    private static List<String> warnings(String web, String store, String more) {
        String scenario = """
                services:
                  web: { traffic: { arrivals: { poisson: 70/s } }, work: 1ms, balancer: { policy: random }, calls: [ { service: store, fanOut: 2 } ], %s }
                  store: { work: 8ms, balancer: { policy: random }, %s }
                %s
                """.formatted(web, store, more);
        return new ScenarioLoader(InlineTrials.PROTOCOLS)
                .load(InlineTrials.text(scenario), List.of()).remarks().stream()
                        .map(Remark::toString)
                        .toList();
    }

    @ParameterizedTest
    @CsvSource({"'', ''", "'caller: { timeout: 1s }', ''", "'', 'caller: { timeout: 1s }'"})
    void namesTheTierWithItsLoadAndItsCapacity(String web, String store) {
        assertThat(warnings(web, store, ""))
                .containsExactly(
                        "services.store is overloaded: `store` receives 140/s from web but can handle only 125/s.");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            servers: { queue: 0 }                       | ''
            caller: { limit: { requests: 1 } }          | ''
            servers: { faults: [ { errors: all, share: 50% } ] } | ''
            ''                                          | servers: { queue: 10 }
            ''                                          | servers: { count: 2 }
            ''                                          | servers: { drift: [ { at: 1s, speed: 2 } ] }
            """)
    void saysNothingIfTheLoadMayFitOrIsShedOnPurpose(String web, String store) {
        assertThat(warnings(web, store, "")).isEmpty();
    }

    @Test
    void aSweepGetsAWarningOnlyIfNoVariantKeepsUp() {
        assertThat(warnings("", "", "sweep: { services.store.work: [5ms, 9ms] }"))
                .isEmpty();
        assertThat(warnings("", "", "sweep: { services.store.work: [20ms, 10ms, 40ms] }"))
                .singleElement()
                .asString()
                .contains("in every variant: at best, `store` receives 140/s from web but can handle only 100/s");
    }
}
