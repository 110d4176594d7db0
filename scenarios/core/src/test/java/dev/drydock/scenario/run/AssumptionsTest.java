package dev.drydock.scenario.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.scenario.text.ScenarioText;
import org.junit.jupiter.api.Test;

class AssumptionsTest {
    private static final ScenarioText TEXT = new ScenarioText("shop.yaml", """
            scenario: Shop
            duration: 1s
            services:
              api:
                traffic: { arrivals: { poisson: 10/s } }
                work:  # guess: not measured
                  exponential: 5ms
                servers:
                  groups:
                    - count: 2
                      cores: 4  # guess: threads
                balancer: { policy: random }
                ignored: ["cookie (haproxy.cfg:7)", "cookie (haproxy.cfg:9)"]
            """);

    @Test
    void aRunNamesGuessesAndWhatIsIgnored() {
        assertThat(ScenarioRun.of(TEXT).run().warnings())
                .containsExactly("Guessed: work and cores of api.", "Ignored or approximated: cookie.");
    }

    @Test
    void aValueThatIsSetOrSweptIsNoGuess() {
        assertThat(Assumptions.of(ScenarioRun.of(TEXT, "work.exponential=5ms", "servers.queue=9", "ignored=[]")))
                .containsExactly("Guessed: cores of api.");
        assertThat(Assumptions.of(ScenarioRun.of(TEXT, "sweep.services.api.servers.groups[0].cores=[1, 2]")))
                .contains("Guessed: work of api.");
    }

    @Test
    void aStoredRunKeepsTheGuessesThatItDidNotReplace() {
        ScenarioText stored =
                new ScenarioText("shop.yaml", ScenarioRun.of(TEXT, "work=1ms").resolved());
        assertThat(Assumptions.of(ScenarioRun.of(stored).writtenAs(TEXT)))
                .containsExactly("Guessed: cores of api.", "Ignored or approximated: cookie.");
    }
}
