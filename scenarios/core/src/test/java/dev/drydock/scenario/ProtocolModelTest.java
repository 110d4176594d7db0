package dev.drydock.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.protocol.ForwardingProvider;
import dev.drydock.protocol.GroupInvariant;
import dev.drydock.protocol.Invariant;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.ProtocolProvider;
import dev.drydock.protocol.SearchBounds;
import dev.drydock.protocol.SearchBounds.Switch;
import dev.drydock.record.RunRecord;
import dev.drydock.record.Verdict;
import dev.drydock.scenario.remark.Remark;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.verdict.RunVerdict;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** What a trial does with the channels that a provider assumes, and with its invariants over all nodes. */
class ProtocolModelTest {
    private static <S, M extends Message, O extends Record> ProtocolProvider<S, M, O> overTcp(
            ProtocolProvider<S, M, O> raft) {
        return new ForwardingProvider<>(raft) {
            @Override
            public SearchBounds searchBounds() {
                return SearchBounds.DEFAULTS.with(Switch.ORDERED, true).with(Switch.LOSSLESS, true);
            }

            @Override
            public List<Invariant<S>> invariants() {
                return List.of(GroupInvariant.<S, M>of("Whole", group -> Optional.of("always broken")));
            }
        };
    }

    private static ScenarioRun read(String more) {
        SortedMap<String, ProtocolProvider<?, ?, ?>> byName = new TreeMap<>();
        byName.put("raft", overTcp(Protocols.builtIn().byName().get("raft")));
        String text =
                "scenario: x\nduration: 1s\nnodes: { group: { protocol: raft } }\nmeasure: { trials: 1 }\n" + more;
        return ScenarioRun.of(
                new ScenarioText("x.yaml", text),
                List.of(),
                new Protocols(byName, new TreeMap<>(), new TreeMap<>(), new TreeMap<>()));
    }

    @Test
    void aNetworkThatBreaksTheAssumptionsGetsWarnings() {
        ScenarioRun run = read("""
                network: { loss: 1%, duplicate: 1% }
                faults:
                  - { at: 100ms, isolate: n1, for: 100ms }
                  - { at: 300ms, crash: n1, for: 100ms }
                  - { at: 500ms, network: { reorder: 5% }, for: 100ms }
                """);
        assertThat(run.loaded().remarks())
                .extracting(Remark::key)
                .containsExactly(
                        "faults[0]",
                        "faults[2]",
                        "network.duplicate",
                        "network.loss",
                        "network.ordered",
                        "nodes.group.protocol");
        assertThat(run.loaded().remarks().getFirst())
                .hasToString(
                        "faults[0] loses messages, which raft assumes never happens; remove it, unless you want to see what breaks.");
    }

    @Test
    void anInvariantOverAllNodesIsNamedAsNotCheckedAndDecidesNothing() {
        ScenarioRun run = read("network: { ordered: true }");
        assertThat(run.loaded().remarks())
                .extracting(Remark::what)
                .containsExactly("has an invariant over all nodes, Whole, which trials do not check");
        RunRecord record = run.run();
        assertThat(record.variants().getFirst().verdicts())
                .extracting(Verdict::name)
                .doesNotContain("Whole");
        assertThat(RunVerdict.status(record)).isEqualTo(Verdict.Status.HELD);
    }
}
