package dev.drydock.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.check.schedule.contract.ProtocolContract;
import dev.drydock.protocol.ForwardingProvider;
import dev.drydock.protocol.Invariant;
import dev.drydock.protocol.ProtocolProvider;
import dev.drydock.protocol.TimeRange;
import dev.drydock.raft.read.ReadMode;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Few schedules suffice here, because the tests of random schedules run many. */
@Tag("simulation")
class RaftContractTest {
    private static final RaftOptions AS_IN_FIGURE_2 =
            RaftOptions.DEFAULTS.withPreVote(false).withCheckQuorum(false);

    @TestFactory
    Stream<DynamicTest> keepsTheContract() {
        return new ProtocolContract<>(new RaftProvider())
                .withSchedules(12).checks().stream().map(check -> DynamicTest.dynamicTest(check.name(), check::run));
    }

    @TestFactory
    Stream<DynamicTest> keepsItWithALearnerBatchesAndStaleReads() {
        RaftOptions options = RaftOptions.DEFAULTS
                .withLearners("n3")
                .withBatchDelay(Duration.ofMillis(2))
                .withMaxEntriesPerAppend(2)
                .withReads(ReadMode.STALE);
        return new ProtocolContract<>(new RaftProvider())
                .withOptions(options).withSchedules(3).checks().stream()
                        .map(check -> DynamicTest.dynamicTest(check.name(), check::run));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "votes-twice | Keeps Its Laws | laws=raft",
                "reads-without-asking | Keeps Its Laws | Linearizable Reads",
                "repeats-before-durable | Durable Before Answered | awaitPersisted",
                "refusal-resets-timer | Makes Progress | always times out first",
                "no-second-election | Makes Progress | start a new election"
            })
    void findsAMistakeInARaftWithoutLawsOfItsOwn(String mistake, String check, String words) {
        RaftProvider raft = new RaftProvider();
        ProtocolProvider<RaftState, RaftMessage, RaftOptions> mistaken = raft.mistakes().stream()
                .filter(each -> each.name().equals(mistake))
                .findFirst()
                .orElseThrow()
                .in(raft);

        assertThat(problem(mistaken, AS_IN_FIGURE_2, check)).contains(words);
    }

    @Test
    void endsQuietlyWithSnapshotsAndOneRequestInFlight() {
        RaftOptions options = RaftOptionsBuilder.builder(RaftOptions.DEFAULTS)
                .snapshotEvery(3)
                .snapshotTrailing(0)
                .snapshotChunk(256)
                .maxInflightAppends(1)
                .build();

        assertThat(problem(new RaftProvider(), options, "Makes Progress")).isEqualTo("nothing was found");
    }

    @Test
    void equalTimeoutsNeverElectALeader() {
        RaftOptions fixed = AS_IN_FIGURE_2.withElectionTimeout(TimeRange.millis(150, 150));

        assertThat(problem(new RaftProvider(), fixed, "Makes Progress")).contains("draw each from a range");
    }

    private static String problem(
            ProtocolProvider<RaftState, RaftMessage, RaftOptions> provider, RaftOptions options, String check) {
        var withoutLaws = new ForwardingProvider<>(provider) {
            @Override
            public List<Invariant<RaftState>> invariants() {
                return List.of();
            }

            @Override
            public List<Invariant<RaftState>> optionInvariants(RaftOptions given) {
                return List.of();
            }
        };
        return new ProtocolContract<>(withoutLaws)
                .withOptions(options).withSchedules(40).checks().stream()
                        .filter(each -> each.name().equals(check))
                        .flatMap(each -> each.problem().stream())
                        .findFirst()
                        .orElse("nothing was found");
    }
}
