package dev.drydock.player.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.check.explore.Explorer;
import dev.drydock.check.schedule.guided.GuidedSearch;
import dev.drydock.check.schedule.guided.Limits;
import dev.drydock.paxos.multi.MultiPaxosTimer;
import dev.drydock.protocol.ForwardingEffects;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.MistakenStep;
import dev.drydock.protocol.ProtocolProvider;
import dev.drydock.protocol.SeededMistake;
import dev.drydock.protocol.TimerName;
import dev.drydock.record.Verdict;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.load.ScenarioLoader;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.trial.Trials;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A trial, random schedules and a complete search all report a cause, without the crash or election that makes it harmful. */
class CauseInvariantsTest {
    @ParameterizedTest
    @ValueSource(strings = {"raft", "multi-paxos", "synod", "fast-paxos", "epaxos"})
    void aMessageThatDoesNotWaitForItsRecord(String protocol) {
        sendEarly(World.of(protocol, "writes=1 timeouts=1 crashes=0"));
    }

    @Test
    void aLeaseWithoutATimer() {
        forgetLeaseTimer(World.of("multi-paxos reads=lease", "writes=1 timeouts=1 crashes=0"));
    }

    private static <S, M extends Message, O extends Record> void sendEarly(World<S, M, O> world) {
        assertAllReport("Durable Before Sending", world, "{}", MistakenStep::takeSendingEarly);
    }

    private static <S, M extends Message, O extends Record> void forgetLeaseTimer(World<S, M, O> world) {
        assertAllReport(
                "Leases Are Honoured",
                world,
                "{ reads: lease }",
                step -> step.withEffects(new ForwardingEffects<>(step.effects()) {
                            @Override
                            public void setTimer(TimerName timer, long minNanos, long maxNanos) {
                                if (timer != MultiPaxosTimer.LEASE) {
                                    super.setTimer(timer, minNanos, maxNanos);
                                }
                            }
                        })
                        .take());
    }

    private static <S, M extends Message, O extends Record> void assertAllReport(
            String invariant, World<S, M, O> world, String yamlOptions, Function<MistakenStep<S, M, O>, S> step) {
        ProtocolProvider<S, M, O> correct = world.spec().provider();
        ProtocolProvider<S, M, O> mistaken = SeededMistake.of(
                        "wrong", invariant, "Wrong.", "Right.", correct::create, step)
                .in(correct);
        O options = world.spec().options();

        assertThat(new GuidedSearch<>(mistaken, options, Limits.of(3), 1).run(32))
                .hasValueSatisfying(failure -> assertThat(failure.law()).isEqualTo(invariant));
        assertThat(Explorer.of(mistaken, options).with(world.bounds()).run().violations())
                .anyMatch(violation -> violation.toString().contains(invariant));
        assertThat(trial(mistaken, correct.name(), yamlOptions))
                .anyMatch(verdict -> verdict.name().equals(invariant) && verdict.status() == Verdict.Status.BROKEN);
    }

    private static List<Verdict> trial(ProtocolProvider<?, ?, ?> provider, String name, String options) {
        Protocols only =
                new Protocols(new TreeMap<>(Map.of(name, provider)), new TreeMap<>(), new TreeMap<>(), new TreeMap<>());
        String text = """
                scenario: Is the cause reported?
                duration: 5s
                network: { latency: 1ms }
                nodes: { group: { protocol: %s, count: 3 }, %s: %s }
                workload: { arrivals: { poisson: 20/s } }
                """.formatted(name, name, options);
        return Trials.run(
                        new ScenarioLoader(only)
                                .load(new ScenarioText("wrong.yaml", text), List.of())
                                .scenario()
                                .trial(only),
                        1,
                        1)
                .record()
                .verdicts();
    }
}
