package dev.drydock.paxos.epaxos;

import static dev.drydock.protocol.OptionChecks.require;
import static dev.drydock.protocol.OptionChecks.requireAtLeast;

import dev.drydock.protocol.About;
import dev.drydock.protocol.TimeRange;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;

/**
 * Options of an EPaxos group; all replicas have the same.
 *
 * @param resend interval at which a replica repeats unanswered messages and reports its progress; longer than a round
 *     trip
 * @param recoveryTimeout range from which a replica draws the time after which it recovers uncommitted instances; at
 *     least {@code resend}, and preferably several round trips
 * @param maxPending maximum number of unfinished commands that a replica leads; at least 1
 * @param checkpointEvery number of executed commands after which a replica writes a checkpoint; at least 1
 * @param maxRetained number of executed instances that a replica keeps for replicas that lag or are down; beyond it,
 *     those that a majority has in checkpoints are dropped; at least 0
 * @param thrifty whether a command leader sends PreAccept and Accept only to its nearest quorum at first
 */
@RecordBuilder
public record EPaxosOptions(
        @About("Interval at which a replica repeats unanswered messages; longer than a round trip.")
        Duration resend,

        @About("Range from which a replica draws the time after which it recovers uncommitted commands.")
        TimeRange recoveryTimeout,

        @About("Maximum number of unfinished commands that a replica leads.")
        int maxPending,

        @About("Number of executed commands after which a replica writes a checkpoint.")
        int checkpointEvery,

        @About("Number of executed instances that a replica keeps for replicas that lag or are down.")
        int maxRetained,

        @About("Whether a replica proposes only to its nearest quorum; the others get just the commit.")
        boolean thrifty)
        implements EPaxosOptionsBuilder.With {

    /** For round trips of up to about 300 ms, as between continents. */
    public static final EPaxosOptions DEFAULTS =
            new EPaxosOptions(Duration.ofMillis(400), TimeRange.millis(1_000, 2_000), 16_384, 10_000, 20_000, false);

    /** @throws IllegalArgumentException if the options contradict each other; the message is for the user */
    public EPaxosOptions {
        require(resend.toNanos() > 0, "resend must be longer than 0");
        require(
                recoveryTimeout.minNanos() >= resend.toNanos(),
                "recoveryTimeout must not be shorter than resend, or replicas would recover commands that are only slow");
        requireAtLeast(1, maxPending, "maxPending");
        requireAtLeast(1, checkpointEvery, "checkpointEvery");
        requireAtLeast(0, maxRetained, "maxRetained");
    }
}
