package dev.drydock.scenario.load;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.remark.Remark;
import dev.drydock.scenario.text.Mistake;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.scenario.text.Slips;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SlipsTest {
    private static final ScenarioLoader LOADER = new ScenarioLoader(Protocols.builtIn());
    private static final String VALID = """
            scenario: Which timeouts shorten an outage?
            duration: 12s
            network: { latency: 20ms..30ms }
            nodes:
              group: { protocol: raft, count: 3 }
            workload:
              arrivals: { poisson: 10/s }
              timeout: 250ms
            faults: [ { at: 5s, crash: leader, for: 4s } ]
            measure: { trials: 3 }
            expect:
              - linearizable
              - outage < 1s
            """;

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            count: 3    | count:3      | 5: a space is missing after the colon
            - outage    | -outage      | 13: a space is missing after the dash
            - outage    | "  - outage" | 13: this line is indented too far: remove 2 spaces
            arrivals    | " arrivals"  | 7: this line is indented too far: remove 1 space
            "  timeout" | timeout      | 8: this line is not indented far enough: add 2 spaces
            250ms       | 250m         | 8: 250m is 250 minutes: write 250ms if you mean milliseconds
            250ms       | 20s          | 8: giveUp must be at least timeout, the duration of one attempt; giveUp is 10s by default, so set it too or change timeout
            30ms        | 30m          | network.latency outlasts the run: 30m is 30 minutes; write 30ms if you mean milliseconds.
            < 1s        | < 900m       | expect[1] outlasts the run: 900m is 900 minutes; write 900ms if you mean milliseconds.
            duration:   | duration     | 2: expected a key and a value; is a colon missing after 'duration'?
            """)
    void namesTheSlipAtItsLine(String right, String wrong, String message) {
        assertThat(messages(VALID.replace(right, wrong))).containsExactly(message);
    }

    @Test
    void warnsOfAKeyThatSlippedIntoAText() {
        assertThat(messages(VALID.replace("duration", "about: >\n  A text.\n  duration")))
                .containsExactly("about has 'duration:' in its text; if that is a key, remove its indent.");
    }

    @Test
    void findsMissingSpacesBesideOtherErrors() {
        assertThat(messages(VALID.replace(": 3", ":3").replace("duration", "duraton")))
                .containsExactly(
                        "2: unknown key; did you mean 'duration'?",
                        "5: a space is missing after the colon",
                        "10: a space is missing after the colon");
    }

    @Test
    void hidesNoErrorInAText() {
        assertThat(messages(VALID.replace("duration", "about: >\n  Note: a text.\nduraton")))
                .containsExactly("4: unknown key; did you mean 'duration'?");
    }

    @Test
    void acceptsUsualLimitsAndTextsInMinutes() {
        assertThat(messages(VALID.replace("250ms", "250ms\n  giveUp: 5m") + "about: 250m\n"))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "error_rate, errors, lost.operations", "p99, latency.p99, all.p99", "avg response time, latency.mean, all.mean",
        "QPS, goodput, throughput", "downtime, lost, outage", "availability, lost, lost.operations"
    })
    void leadsFromASynonymToMeasuresThatExist(String synonym, String ofService, String ofGroup) {
        assertThat(messages(VALID.replace("- outage", "- " + synonym)))
                .singleElement()
                .asString()
                .endsWith("write " + ofService + " for a service, or " + ofGroup + " for a group");
        assertThat(List.of(ofService, ofGroup))
                .allMatch(name -> Protocols.builtIn().measures().meant(name).isPresent());
    }

    @Test
    void givesUpAfterAFewRepairs() {
        List<ScenarioText> read = new ArrayList<>();
        Mistakes error = new Mistakes("x", List.of(new Mistake("x", 1, 1, 1, "", "wrong", "")));

        assertThat(Slips.behind(error, new ScenarioText("x", "a:1m\n".repeat(100)), text -> {
                    read.add(text);
                    throw error;
                }))
                .isSameAs(error);
        assertThat(read).hasSize(12);
    }

    private static List<String> messages(String yaml) {
        try {
            return LOADER.load(new ScenarioText("x.yaml", yaml), List.of()).remarks().stream()
                    .map(Remark::toString)
                    .toList();
        } catch (Mistakes e) {
            return e.all().stream()
                    .map(each -> each.line() + ": " + each.message())
                    .toList();
        }
    }
}
