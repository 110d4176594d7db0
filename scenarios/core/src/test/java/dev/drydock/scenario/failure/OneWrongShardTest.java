package dev.drydock.scenario.failure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.Effects;
import dev.drydock.protocol.ForwardingProvider;
import dev.drydock.protocol.Input;
import dev.drydock.protocol.KeyValueCommand;
import dev.drydock.protocol.KeyValueResult;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Protocol;
import dev.drydock.protocol.ProtocolProvider;
import dev.drydock.protocol.Reply;
import dev.drydock.protocol.Start;
import dev.drydock.raft.RaftMessage;
import dev.drydock.raft.RaftOptions;
import dev.drydock.raft.RaftProvider;
import dev.drydock.raft.RaftState;
import dev.drydock.record.Checks;
import dev.drydock.record.RunRecord;
import dev.drydock.report.wording.Failure;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.scenario.text.Setting;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A mistake that only one shard of a hundred makes is found, and its shard is named. */
@Tag("simulation")
class OneWrongShardTest {
    private static final ScenarioText HUNDRED = new ScenarioText("hundred.yaml", """
            scenario: Shard 37 has the key k36
            duration: 3s
            measure: { trials: 1 }
            machines: { count: 10 }
            nodes: { group: { protocol: raft, count: 3, shards: { count: 100, by: range } }, raft: { heartbeat: 100ms } }
            workload: { arrivals: { poisson: 800/s }, keys: { uniform: 100 }, timeout: 200ms, giveUp: 200ms }
            """);

    private enum Mistake {
        FORGETS_ALL,
        READS_NOTHING,
        IGNORES_WRITES,
        INVENTS_VALUES,
        THROWS
    }

    /** Raft, except for requests whose key matches a pattern. */
    private record Mistaken(Protocol<RaftState, RaftMessage> raft, Mistake mistake, String keys)
            implements Protocol<RaftState, RaftMessage> {
        @Override
        public RaftState start(Start start, Effects<RaftMessage> effects) {
            return raft.start(start, effects);
        }

        @Override
        public RaftState step(RaftState state, Input<RaftMessage> input, Effects<RaftMessage> effects) {
            if (!(input instanceof Input.Request<RaftMessage>(ClientRequest request))
                    || !(request.command() instanceof KeyValueCommand command ? command.key() : "").matches(keys)
                    || request.command().readOnly()
                            != (mistake == Mistake.READS_NOTHING || mistake == Mistake.INVENTS_VALUES)) {
                return raft.step(state, input, effects);
            }
            if (mistake == Mistake.THROWS) {
                throw new IllegalStateException("no writes");
            } else if (mistake == Mistake.READS_NOTHING) {
                effects.reply(request.id(), new Reply.Answered(new KeyValueResult.Found(Optional.empty())));
            } else if (mistake == Mistake.INVENTS_VALUES) {
                effects.reply(request.id(), new Reply.Answered(new KeyValueResult.Found(Optional.of("invented"))));
            }
            return mistake == Mistake.FORGETS_ALL
                    ? raft.start(
                            Start.fresh(
                                    state.membership().self(), List.of(new NodeId(1), new NodeId(2), new NodeId(3))),
                            effects)
                    : state;
        }
    }

    private static ScenarioRun run(Mistake mistake, String keys, Setting... settings) {
        Protocols own = Protocols.builtIn();
        SortedMap<String, ProtocolProvider<?, ?, ?>> all = new TreeMap<>();
        all.put("raft", new ForwardingProvider<>(new RaftProvider()) {
            @Override
            public Protocol<RaftState, RaftMessage> create(RaftOptions options) {
                return new Mistaken(super.create(options), mistake, keys);
            }
        });
        return ScenarioRun.of(
                HUNDRED, List.of(settings), new Protocols(all, own.policies(), own.placements(), own.orchestrators()));
    }

    private static List<Failure> failures(Mistake mistake, String... settings) {
        List<Failure> all = Failure.of(
                run(mistake, "k36", Stream.of(settings).map(Setting::parse).toArray(Setting[]::new))
                        .run());
        assertThat(all).isNotEmpty().allSatisfy(failure -> {
            assertThat(failure.cause()).startsWith("in shard 37, ").doesNotContain("other shard");
            assertThat(failure.violation().orElseThrow().shard()).isEqualTo(37);
        });
        return all;
    }

    @Test
    void theLawsOfEveryShardAreChecked() {
        assertThat(failures(Mistake.FORGETS_ALL)).anyMatch(Failure::isOfInvariant);
    }

    /** Stories have no keys, so all shards have the mistake here, and only one gets requests. */
    @Test
    void theStoryIsThatOfTheShardThatFailed() {
        ScenarioRun run = run(
                Mistake.FORGETS_ALL,
                ".*",
                Setting.parse("nodes.group.shards={ count: 4, by: hash }"),
                Setting.parse("workload={ keys: { uniform: 1 }, operations: { write: 100% } }"),
                Setting.parse("duration=100ms"));
        RunRecord record = run.run();
        assertThat(ShortStories.ofFailure(record, run)
                        .orElseThrow()
                        .until(() -> false)
                        .orElseThrow()
                        .summary())
                .startsWith("Shard 4 of trial 1")
                .contains("can be reduced to");
    }

    @Test
    void onlyTheHistoryShowsAWrongRead() {
        assertThat(failures(Mistake.READS_NOTHING)).extracting(Failure::what).containsExactly(Checks.LINEARIZABLE);
    }

    @Test
    void theAnswersOfOtherShardsDoNotHideWritesThatHang() {
        assertThat(failures(Mistake.IGNORES_WRITES)).extracting(Failure::what).containsExactly(Checks.PROGRESS);
    }

    @Test
    void theShardIsNamedIfReadsMayBeStale() {
        assertThat(failures(Mistake.INVENTS_VALUES, "nodes.raft.reads=stale", "duration=1s"))
                .extracting(Failure::what)
                .containsExactly(Checks.LINEARIZABLE_WRITES);
    }

    @Test
    void theShardIsNamedInAHistoryThatIsCheckedInPieces() {
        assertThat(failures(
                        Mistake.INVENTS_VALUES,
                        "nodes.group.count=1",
                        "workload.operations={ read: 100% }",
                        "workload.arrivals={ constant: 90000/s }"))
                .extracting(Failure::what)
                .containsExactly(Checks.LINEARIZABLE);
    }

    @Test
    void aFewLostOperationsLeaveProgressUndecided() {
        RunRecord record = run(
                        Mistake.IGNORES_WRITES,
                        "k36",
                        Setting.parse("workload.operations={ write: 100% }"),
                        Setting.parse("duration=300ms"))
                .run();

        assertThat(record.variants().getFirst().trials().getFirst().verdicts())
                .filteredOn(verdict -> verdict.name().equals(Checks.PROGRESS))
                .singleElement()
                .satisfies(verdict -> assertThat(verdict.detail()).startsWith("not checked: shard 37 did not answer"));
    }

    @Test
    void anExceptionNamesItsShardAndHasItsStory() {
        ScenarioRun run = run(
                Mistake.THROWS,
                ".*",
                Setting.parse("nodes.group.shards={ count: 4, by: hash }"),
                Setting.parse("workload.keys={ uniform: 1 }"));

        assertThatThrownBy(run::run).hasMessageContaining(" s in shard 4: ");
        assertThat(ShortStories.ofException(run, 0, 1)
                        .orElseThrow()
                        .until(() -> false)
                        .orElseThrow()
                        .summary())
                .startsWith("Shard 4 of trial 1");
    }
}
