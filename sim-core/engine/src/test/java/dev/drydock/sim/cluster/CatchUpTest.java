package dev.drydock.sim.cluster;

import static dev.drydock.sim.cluster.Clusters.MILLI;
import static dev.drydock.sim.cluster.Clusters.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.KeyValueResult;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Reply;
import dev.drydock.protocol.Start;
import dev.drydock.protocol.guest.Guest;
import dev.drydock.protocol.guest.Host;
import dev.drydock.record.Checks;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.Verdict;
import dev.drydock.record.Verdict.Status;
import dev.drydock.record.Violation;
import dev.drydock.sim.fault.Fault;
import dev.drydock.sim.fault.FaultSpec;
import dev.drydock.sim.fault.NodeSelector;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The law Catches Up, with guests that copy a count from n1. */
class CatchUpTest {
    private static final NodeSelector N3 = new NodeSelector.Named(List.of("n3"));

    /** n3 is down from 1 s until after the load, and so misses the last count. */
    private static final FaultSpec MISSES = Clusters.at(SECOND, 60 * SECOND, new Fault.Crash(N3, false));

    /** n1 counts requests, and sends the count after each; with {@code every} above 0 also periodically. */
    private static final class Counter implements Guest {
        private final Start start;
        private final Host host;
        private int count;

        Counter(Start start, Host host, long every, int idleStep) {
            this.start = start;
            this.host = host;
            if (every > 0 && start.self().number() == 1) {
                repeat(every, idleStep);
            }
        }

        private void repeat(long every, int idleStep) {
            host.schedule(every, () -> {
                count += idleStep;
                spread();
                repeat(every, idleStep);
            });
        }

        private void spread() {
            start.members().stream().skip(1).forEach(other -> host.send(other, count));
        }

        @Override
        public void receive(NodeId from, Object message) {
            count = (Integer) message;
        }

        @Override
        public void request(ClientRequest request) {
            if (start.self().number() == 1) {
                count++;
                spread();
                host.reply(request.id(), new Reply.Answered(new KeyValueResult.Stored()));
            } else {
                host.reply(request.id(), new Reply.NotLeader(Optional.of(new NodeId(1))));
            }
        }

        @Override
        public Optional<String> reached() {
            return Optional.of("count " + count);
        }
    }

    private static ClusterSpec counters(long every, FaultSpec... faults) {
        return Guests.cluster(2 * SECOND, (start, host) -> new Counter(start, host, every, 0))
                .with(List.of(faults));
    }

    private static ClusterSpec quiet(ClusterSpec spec, long nanos) {
        return spec.with(spec.workload().orElseThrow().withQuiet(nanos));
    }

    private static Verdict law(ClusterSpec spec) {
        return Trial.run(spec, 1, 1).record().verdicts().stream()
                .filter(verdict -> verdict.name().equals(Checks.CATCHES_UP))
                .findFirst()
                .orElseThrow();
    }

    private static void assertNotChecked(ClusterSpec spec, String why) {
        Verdict verdict = law(spec);
        assertThat(verdict.status()).isEqualTo(Status.UNDECIDED);
        assertThat(verdict.detail()).contains(why);
    }

    @Test
    void aNodeThatStaysBehindIsNamed() {
        assertThat(law(counters(0, MISSES)))
                .isEqualTo(Verdict.broken(
                        Checks.CATCHES_UP,
                        "at 12.000 s, n3 has been at 'count 0' since 2.000 s, but n1 and n2 are at 'count 99', after 10 s"
                                + " without new operations or faults",
                        Violation.of("", 12_000_000_000L)));
    }

    @Test
    void itHoldsIfTheNodeHearsAgainInTheQuietTime() {
        Verdict verdict = law(counters(3 * SECOND, MISSES));

        assertThat(verdict.status()).isEqualTo(Status.HELD);
        assertThat(verdict.detail()).isEqualTo("3 nodes at 'count 99' after 10 s of quiet");
    }

    @Test
    void aNodeThatIsDownForGoodDoesNotCount() {
        assertThat(law(counters(0, Clusters.at(SECOND, new Fault.Crash(N3, false))))
                        .detail())
                .startsWith("2 nodes at 'count 99'");
    }

    @Test
    void tooLittleQuietTimeProvesNothing() {
        assertNotChecked(quiet(counters(0, MISSES), 4 * SECOND), "it may still catch up, so raise workload.quiet");
        assertNotChecked(quiet(counters(0, MISSES), 0), "no quiet time");
    }

    @Test
    void aFaultWithoutAnEndProvesNothing() {
        assertNotChecked(counters(0, Clusters.at(SECOND, new Fault.Pause(N3))), "has no end");
    }

    @Test
    void aChangeInTheLastMomentDoesNotBreakIt() {
        // n1 moves on half a millisecond before the end, after a long calm.
        ClusterSpec spec =
                Guests.cluster(2 * SECOND, (start, host) -> new Counter(start, host, 12 * SECOND - MILLI / 2, 1));

        assertNotChecked(spec, "it may still catch up");
    }

    @Test
    void guestsThatReportNothingHaveNeitherTheLawNorAQuietEnding() {
        TrialRecord trial = Trial.run(Guests.cluster(SECOND, (start, host) -> Guests.serving(request -> {})), 1, 1)
                .record();

        assertThat(trial.verdicts()).noneMatch(verdict -> verdict.name().equals(Checks.CATCHES_UP));
        assertThat(trial.simulatedNanos()).isLessThan(2 * SECOND);
    }
}
