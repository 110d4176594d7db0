package dev.drydock.paxos.multi;

import static dev.drydock.protocol.OptionChecks.require;
import static dev.drydock.protocol.OptionChecks.requireAtLeast;

import dev.drydock.paxos.quorum.QuorumSystem;
import dev.drydock.protocol.About;
import dev.drydock.protocol.Samples;
import dev.drydock.protocol.TimeRange;
import dev.drydock.protocol.text.TimeText;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;

/**
 * Options of a Multi-Paxos group; all nodes have the same.
 *
 * @param leaderTimeout range from which a node draws how long it waits for a leader's message before it tries to lead
 *     itself; its minimum is the length of a lease
 * @param heartbeat interval between a leader's heartbeats; less than the shortest leader timeout
 * @param window alpha ("Paxos Made Simple", section 3): slot i + alpha is proposed once slot i is known to be chosen,
 *     and a configuration chosen in slot i is that of slot i + alpha; at least 1
 * @param maxValuesPerMessage maximum number of values in one message; at least 1
 * @param maxBytesPerMessage maximum size of the values, or of the part of a snapshot, in one message, in bytes; at
 *     least 1. A single larger value is sent alone
 * @param maxInflightAccepts maximum number of unanswered Accepts per acceptor, beyond which the leader batches values;
 *     at least 1
 * @param maxPending maximum number of unfinished writes, and of unfinished reads, that a leader accepts; at least 1
 * @param reads how reads are served
 * @param clockErrorBound maximum error of a leader's clock over the length of a lease; shorter than a lease
 * @param snapshotEvery number of slots after which a node takes a snapshot; 0 for never
 * @param phase1Quorum number of acceptors in a phase-1 quorum; 0 for a majority
 * @param phase2Quorum number of acceptors in a phase-2 quorum; 0 for a majority
 * @param grid rows and columns of a grid of acceptors, such as {@code 2x3}; empty for none
 * @param thrifty whether the leader sends each proposal at once only to the quickest phase-2 quorum
 * @param batchDelay longest time for which the leader holds a command back to fill a message; 0 for none
 */
@RecordBuilder
public record MultiPaxosOptions(
        @About("Range from which a node draws how long it waits for a leader's message before it tries to lead itself.")
        TimeRange leaderTimeout,

        @About("Interval between a leader's heartbeats; less than the shortest leaderTimeout.")
        Duration heartbeat,

        @About("Alpha: maximum number of open slots, and number of slots after which a change of members takes effect.")
        int window,

        @About("Maximum number of values in one message.") int maxValuesPerMessage,

        @About("Maximum bytes of values, or of a snapshot, in one message.") @Samples({"256"})
        int maxBytesPerMessage,

        @About("Maximum number of unanswered Accepts per acceptor, beyond which values are batched.")
        int maxInflightAccepts,

        @About("Maximum number of unfinished writes, and of unfinished reads, that a leader accepts.")
        int maxPending,

        @About(
                "How reads are served: through the log, confirmed by a quorum, under a lease of the leader, or by any node from its own state, which may be stale.")
        ReadMode reads,

        @About("Maximum error of a leader's clock over the length of a lease.")
        Duration clockErrorBound,

        @About("Number of slots after which a node takes a snapshot; 0 for never.")
        int snapshotEvery,

        @About("Number of acceptors in a phase-1 quorum; 0 for a majority.") @Samples({"1", "2", "3", "4", "5"})
        int phase1Quorum,

        @About("Number of acceptors in a phase-2 quorum; 0 for a majority.") @Samples({"1", "2", "3", "4", "5"})
        int phase2Quorum,

        @About("A grid of acceptors such as 2x3, with columns as phase-1 and rows as phase-2 quorums; empty for none.")
        @Samples({"2x2", "2x3", "3x2", "1x3"})
        String grid,

        @About(
                "Whether the leader sends proposals only to the quickest phase-2 quorum; the others get them in a batch with each heartbeat.")
        boolean thrifty,

        @About("Longest time for which the leader holds a write back to fill a batch; 0 to propose it at once.")
        Duration batchDelay)
        implements MultiPaxosOptionsBuilder.With {

    /** For a local network, with majorities. */
    public static final MultiPaxosOptions DEFAULTS = MultiPaxosOptionsBuilder.builder()
            .leaderTimeout(TimeRange.millis(150, 300))
            .heartbeat(Duration.ofMillis(50))
            .window(1_024)
            .maxValuesPerMessage(1_024)
            .maxBytesPerMessage(256 * 1_024)
            .maxInflightAccepts(128)
            .maxPending(16_384)
            .reads(ReadMode.QUORUM)
            .clockErrorBound(Duration.ofMillis(10))
            .snapshotEvery(10_000)
            .phase1Quorum(0)
            .phase2Quorum(0)
            .grid("")
            .thrifty(false)
            .batchDelay(Duration.ZERO)
            .build();

    /** @throws IllegalArgumentException if the options contradict each other; the message is for the user */
    public MultiPaxosOptions {
        long shortest = leaderTimeout.minNanos();
        require(shortest > 0, "leaderTimeout must be longer than 0, or nodes would start elections without end");
        require(!heartbeat.isNegative() && !heartbeat.isZero(), "heartbeat must be longer than 0");
        require(
                heartbeat.toNanos() < shortest,
                "heartbeat must be shorter than the shortest leaderTimeout, or followers would depose a healthy leader;"
                        + " it is " + TimeText.millis(heartbeat.toNanos()) + ", and the shortest leaderTimeout is "
                        + TimeText.millis(shortest));
        requireAtLeast(1, window, "window");
        requireAtLeast(1, maxValuesPerMessage, "maxValuesPerMessage");
        requireAtLeast(1, maxBytesPerMessage, "maxBytesPerMessage");
        requireAtLeast(1, maxInflightAccepts, "maxInflightAccepts");
        requireAtLeast(1, maxPending, "maxPending");
        require(!batchDelay.isNegative(), "batchDelay must not be less than 0");
        require(!clockErrorBound.isNegative(), "clockErrorBound must not be less than 0");
        require(
                clockErrorBound.toNanos() < shortest,
                "clockErrorBound must be shorter than a lease, which lasts as long as the shortest leaderTimeout: "
                        + TimeText.millis(shortest));
        require(snapshotEvery >= 0, "snapshotEvery must be at least 1, or 0 for no snapshots, but is " + snapshotEvery);
        QuorumSystem.of(phase1Quorum, phase2Quorum, grid);
    }

    /** The quorums that these options define. */
    public QuorumSystem quorums() {
        return QuorumSystem.of(phase1Quorum, phase2Quorum, grid);
    }
}
