package dev.drydock.scenario.limit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.Circumstance;
import dev.drydock.record.RunRecord;
import dev.drydock.report.JsonReport;
import dev.drydock.report.wording.LimitNotes;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.text.ScenarioText;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A run names the version of the proxy that it modelled or measured. */
class ProxyVersionsTest {
    private static final Protocols PROTOCOLS = Protocols.builtIn();

    private static RunRecord run(String balancer) {
        String scenario = "scenario: a test\nduration: 1s\nmeasure: { trials: 1, warmup: 0s }\n"
                + "services: { api: { traffic: { arrivals: { constant: 5/s } }, balancer: { " + balancer + " } } }";
        return ScenarioRun.of(new ScenarioText("test.yaml", scenario), List.of(), PROTOCOLS)
                .run();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            policy: haproxy-random                                          | HAProxy 3.4.0
            policy: { haproxy-random: { ties: random } }                    | HAProxy 2.6.12
            policy: round-robin, maxconn: 5                                 | HAProxy 2.6.12
            policy: ring-hash, maxconn: 5, hashPreserveAffinity: maxconn    | HAProxy 3.4.0
            policy: envoy-least-request                                     | Envoy 1.36.4
            policy: nginx-least-conn, health: { outliers: {} }              | Envoy 1.36.4 and nginx 1.22.1
            policy: round-robin, maxconn: 0, health: {}                     |
            """)
    void modelled(String balancer, String systems) {
        assertThat(LimitNotes.systems(run(balancer)).orElse(null)).isEqualTo(systems);
    }

    @Test
    void measured() {
        RunRecord run = run("policy: random");

        assertThat(LimitNotes.versions(run.under(Map.of(Circumstance.SYSTEM, "nginx 1.31.1"))))
                .contains("Measured with nginx 1.31.1.");
        assertThat(LimitNotes.versions(run.under(Map.of(Circumstance.REGISTRY, "Consul 1.7.3"))))
                .contains("Measured with Consul 1.7.3.");
        assertThat(JsonReport.of(run.under(Map.of(Circumstance.SYSTEM, "nginx 1.31.1")), null))
                .containsPattern("measuredSystem\\W+nginx 1.31.1");
        assertThat(JsonReport.of(run, null)).doesNotContain("measuredSystem");
    }
}
