package dev.drydock.scenario.example;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.protocol.ProtocolProvider;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.text.ScenarioText;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UncountedEntriesTest {
    @ParameterizedTest
    @CsvSource({
        "primary, true",
        "raft, false",
        "multi-paxos, false",
        "synod, false",
        "fast-paxos, false",
        "epaxos, false"
    })
    void aCostPerEntryWarnsIfMessagesReportNone(String protocol, boolean warns) {
        SortedMap<String, ProtocolProvider<?, ?, ?>> byName =
                new TreeMap<>(Protocols.builtIn().byName());
        byName.put("primary", new PrimaryLog());
        String text = """
                scenario: x
                duration: 1s
                nodes: { group: { protocol: %s }, cpu: { perEntry: 5us } }
                workload: { arrivals: { poisson: 50/s } }
                """.formatted(protocol);
        ScenarioRun run = ScenarioRun.of(
                new ScenarioText("x.yaml", text),
                List.of(),
                new Protocols(byName, new TreeMap<>(), new TreeMap<>(), new TreeMap<>()));

        assertThat(run.loaded().remarks().toString().contains("carriedEntries()"))
                .isEqualTo(warns);
    }
}
