package dev.drydock.player.tape;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.protocol.Input;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.NodeId;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.load.ScenarioLoader;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.sim.cluster.ProtocolSpec;
import dev.drydock.trial.TrialSpec;
import dev.drydock.trial.Trials;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TapeTest {
    private static final long SEED = 7;

    /** Crashes, pauses, losses and clients, all within a second and a half. */
    private static TrialSpec trial(String protocol) {
        return trial(protocol, "{ at: 900ms, pause: n2, for: 100ms }");
    }

    private static TrialSpec trial(String protocol, String lastFault) {
        Protocols protocols = Protocols.builtIn();
        return new ScenarioLoader(protocols)
                .load(new ScenarioText("test.yaml", """
                        scenario: Faults
                        duration: 1500ms
                        network: { loss: 2%% }
                        nodes:
                          group: { protocol: %s, count: 3 }
                          disk: { write: 50us, sync: 1ms }
                        workload: { arrivals: { poisson: 100/s } }
                        faults:
                          - { at: 500ms, crash: n1 }
                          - { at: 800ms, restart: all }
                          - %s
                        """.formatted(protocol, lastFault)), List.of())
                .scenario()
                .trial(protocols);
    }

    /** A tape that also remembers every state. */
    private static final class WholeTape {
        private final List<Object> states = new ArrayList<>();
        private final Tape tape = new Tape(3);
        private final String hash;

        WholeTape(TrialSpec spec) {
            Tape plain = tape;
            Stretch all = new Stretch(plain, 0, Integer.MAX_VALUE) {
                @Override
                public void stepped(long now, NodeId node, Input<?> input, Object state) {
                    while (states.size() < plain.count()) {
                        states.add(null);
                    }
                    states.add(state);
                    super.stepped(now, node, input, state);
                }
            };
            hash = Trials.of(spec, SEED, null, all)
                    .run(SEED, 1, () -> false)
                    .record()
                    .traceHash();
        }
    }

    @ParameterizedTest
    @Tag("simulation")
    @ValueSource(strings = {"raft", "multi-paxos", "synod", "fast-paxos", "epaxos"})
    void everyStateIsRebuiltExactly(String protocol) {
        TrialSpec spec = trial(protocol);
        WholeTape whole = new WholeTape(spec);
        States<?, ?> states =
                states(whole.tape, spec.cluster().orElseThrow().group().protocol());

        int inputs = 0;
        for (int step = 0; step < whole.states.size(); step++) {
            if (whole.states.get(step) != null) {
                inputs++;
                assertThat(states.at(whole.tape.node(step), step + 1))
                        .as("state after step %s", step)
                        .isEqualTo(whole.states.get(step));
            }
        }
        assertThat(inputs).isGreaterThan(500);
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "epaxos"})
    void watchingChangesNothing(String protocol) {
        TrialSpec spec = trial(protocol);

        assertThat(new WholeTape(spec).hash)
                .isEqualTo(Trials.run(spec, SEED, 1).record().traceHash());
    }

    @Test
    void aStretchKnowsTheDisksAndTimersFromBeforeItsBeginning() {
        TrialSpec spec = trial("raft");
        Tape whole = new WholeTape(spec).tape;
        Tape part = new Tape(3);
        Trials.of(spec, SEED, null, new Stretch(part, 600_000_000, 400)).run(SEED, 1, () -> false);
        int before = whole.after(600_000_000 - 1);

        assertThat(part.disk(1, 2)).isPresent().isEqualTo(whole.disk(1, before));
        assertThat(part.timers().orElseThrow().at(2, 2))
                .isNotEmpty()
                .isEqualTo(whole.timers().orElseThrow().at(2, before));
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "synod"})
    void aStretchHasTheSameStatesAsTheWhole(String protocol) {
        TrialSpec spec = trial(protocol);
        ProtocolSpec<?, ?, ?> of = spec.cluster().orElseThrow().group().protocol();
        WholeTape whole = new WholeTape(spec);
        Tape part = new Tape(3);
        Stretch stretch = new Stretch(part, 850_000_000, 400);
        Trials.of(spec, SEED, null, stretch).run(SEED, 1, () -> false);

        assertThat(part.count()).isEqualTo(400);
        assertThat(stretch.fullAt()).isGreaterThan(850_000_000);
        for (int position = 3; position <= 400; position++) {
            int same = stretch.sinceStart(position);
            for (int node = 1; node <= 3; node++) {
                assertThat(states(part, of).at(node, position))
                        .as("n%s at %s", node, position)
                        .isEqualTo(states(whole.tape, of).at(node, same));
            }
        }
    }

    @Test
    void aPausedNodeThatCrashesLosesWhatItHasNotHandled() {
        WholeTape whole = new WholeTape(trial("raft", "{ at: 900ms, pause: n2 }\n  - { at: 1200ms, crash: n2 }"));

        Messages messages = whole.tape.messages();
        assertThat(messages.underWay(whole.tape.count()))
                .filteredOn(row -> messages.to(row) == 2)
                .isEmpty();
    }

    private static <S, M extends Message, O extends Record> States<S, M> states(
            Tape tape, ProtocolSpec<S, M, O> protocol) {
        return new States<>(tape, protocol.create());
    }
}
