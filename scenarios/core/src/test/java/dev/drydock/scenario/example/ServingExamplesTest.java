package dev.drydock.scenario.example;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.check.HistoryChecks;
import dev.drydock.check.explore.Explorer;
import dev.drydock.check.schedule.ClientLaws;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.ForwardingProvider;
import dev.drydock.protocol.Input;
import dev.drydock.protocol.KeyValueCommand;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.ProtocolProvider;
import dev.drydock.protocol.RecordedEffects;
import dev.drydock.protocol.RequestId;
import dev.drydock.protocol.SearchBounds;
import dev.drydock.protocol.SearchBounds.Bound;
import dev.drydock.protocol.SearchBounds.Switch;
import dev.drydock.protocol.Start;
import dev.drydock.record.Verdict;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.load.ScenarioLoader;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.trial.TrialSpec;
import dev.drydock.trial.Trials;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The examples that serve clients, ABD and chain replication, in searches and in scenarios. */
class ServingExamplesTest {
    private static final AbdProvider ABD = new AbdProvider();

    private static ScenarioText scenario(String protocol, String options) {
        return new ScenarioText("example.yaml", """
                scenario: An example
                duration: 1s
                network: { latency: { exponential: 3ms }, loss: 2%%, duplicate: 2%% }
                nodes: { group: { protocol: %s, count: 5 }, disk: { sync: 1ms }, %s }
                workload:
                  clients: { latency: 10us }
                  arrivals: { closed: { clients: 5 } }
                  keys: { uniform: 1 }
                  operations: { read: 70%%, write: 30%% }
                  timeout: 20ms
                faults: [{ at: 300ms, crash: n1, for: 20ms }, { at: 600ms, crash: n5, for: 20ms }]
                """.formatted(protocol, options));
    }

    private static TrialSpec trial(ScenarioText text, Protocols protocols) {
        return new ScenarioLoader(protocols)
                .load(text, List.of())
                .variants()
                .getFirst()
                .scenario()
                .trial(protocols);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            abd               |                   | HELD
            abd               | writeBack: false  | BROKEN
            abd               | multiWriter: true | BROKEN
            chain-replication |                   | HELD
            chain-replication | reads: any        | BROKEN
            """)
    @Tag("simulation")
    void trialsWithFaultsAndRetriesShowEachFlaw(String protocol, String option, Verdict.Status status) {
        TrialSpec spec =
                trial(scenario(protocol, option == null ? "" : protocol + ": { " + option + " }"), Protocols.builtIn());
        Verdict.Status worst = Verdict.Status.HELD;
        for (int seed = 1; seed <= (option == null ? 2 : 20) && worst == Verdict.Status.HELD; seed++) {
            worst = HistoryChecks.linearizable(Trials.run(spec, seed, 1).history())
                    .status();
        }
        assertThat(worst).isEqualTo(status);
    }

    @Test
    void aPlugInWithTheNameOfAnExampleWins() {
        ProtocolProvider<?, ?, ?> own = new ForwardingProvider<>(new PrimaryLog()) {
            @Override
            public String name() {
                return "abd";
            }
        };
        SortedMap<String, ProtocolProvider<?, ?, ?>> byName = new TreeMap<>(Map.of("abd", own));
        Protocols protocols = new Protocols(byName, new TreeMap<>(), new TreeMap<>(), new TreeMap<>());

        assertThat(protocols.withExamples().get("abd")).isSameAs(own);
        TrialSpec spec = trial(scenario("abd", ""), protocols);
        assertThat(spec.cluster().orElseThrow().group().protocol().provider()).isSameAs(own);
    }

    @Test
    void onlyAnExampleInUseIsPartOfAResolvedScenario() {
        assertThat(ScenarioRun.of(scenario("raft", "")).resolved()).doesNotContain("abd", "chain-replication");
        assertThat(ScenarioRun.of(scenario("abd", "")).resolved())
                .contains("writeBack: true")
                .doesNotContain("chain-replication");
    }

    @Test
    void abdRefusesToCompareAndSet() {
        Abd abd = new Abd(ABD.defaults());
        NodeId only = new NodeId(1);
        RequestId id = new RequestId(1, 1);
        RecordedEffects<Abd.AbdMessage> effects = new RecordedEffects<>();
        Abd.State state = abd.start(Start.fresh(only, List.of(only)), effects);
        effects.take();

        ClientRequest swap = new ClientRequest(id, new KeyValueCommand.Cas("k", "a", "b"));
        assertThat(abd.step(state, new Input.Request<>(swap), effects)).isEqualTo(state);
        assertThat(effects.take().toString()).contains("Refused", "a register can only be read and written");
    }

    @Test
    @Tag("simulation")
    void onlyTheSingleWriterSurvivesARepeatedWrite() {
        SearchBounds bounds = ABD.searchBounds()
                .with(Bound.MEMBERS, 2)
                .with(Bound.WRITES, 2)
                .with(Bound.READS, 1)
                .with(Switch.PROGRESS, false);
        AbdProvider.Options many = new AbdProvider.Options(true, true);

        assertThat(Explorer.of(ABD, many).with(bounds).run().status()).isEqualTo(Verdict.Status.HELD);
        bounds = bounds.with(Bound.RETRIES, 1);
        assertThat(Explorer.of(ABD, many).with(bounds).run().violations())
                .extracting(violation -> violation.failure().law())
                .containsExactly(ClientLaws.READS);
        assertThat(Explorer.of(ABD).with(bounds).run().status()).isEqualTo(Verdict.Status.HELD);
    }
}
