package dev.drydock.paxos.fast;

import static dev.drydock.protocol.OptionChecks.require;
import static dev.drydock.protocol.OptionChecks.requireAtLeast;

import dev.drydock.protocol.About;
import dev.drydock.protocol.Samples;
import dev.drydock.protocol.TimeRange;
import java.time.Duration;

/**
 * Options of a Fast Paxos group; all nodes have the same.
 *
 * @param fastQuorum number of acceptors in a fast quorum; 0 for three quarters of them, rounded up
 * @param classicQuorum number of acceptors in a classic quorum; 0 for a majority
 * @param coordinatorTimeout range from which a node draws how long it waits for a coordinator's message before it
 *     becomes coordinator itself
 * @param heartbeat interval between a coordinator's heartbeats; less than the shortest coordinator timeout
 * @param retransmit time after which an unanswered proposal is sent again; longer than 0
 * @param pipeline maximum number of slots for which a node proposes at the same time; at least 1
 * @param maxPending maximum number of requests that wait at a node; at least 1
 * @param checkpointEvery number of slots after which a node takes a snapshot and trims its journal; at least 1
 */
public record FastOptions(
        @About("Number of acceptors in a fast quorum; 0 for three quarters, rounded up.") @Samples({"3", "4", "5", "7"})
        int fastQuorum,

        @About("Number of acceptors in a classic quorum; 0 for a majority.") @Samples({"2", "3", "4", "5"})
        int classicQuorum,

        @About("Range from which a node draws how long it waits for a coordinator's message.")
        TimeRange coordinatorTimeout,

        @About("Interval between a coordinator's heartbeats; less than the shortest coordinatorTimeout.")
        Duration heartbeat,

        @About("Time after which an unanswered proposal is sent again.")
        Duration retransmit,

        @About("Maximum number of slots for which a node proposes at the same time; 1 means no pipelining.")
        int pipeline,

        @About("Maximum number of requests that wait at a node.")
        int maxPending,

        @About("Number of slots after which a node takes a snapshot and trims its journal.")
        int checkpointEvery) {

    /** For a local network. */
    public static final FastOptions DEFAULTS = new FastOptions(
            0, 0, TimeRange.millis(150, 300), Duration.ofMillis(50), Duration.ofMillis(100), 64, 4_096, 1_000);

    /** @throws IllegalArgumentException if the options contradict each other; the message is for the user */
    public FastOptions {
        require(fastQuorum >= 0 && classicQuorum >= 0, "fastQuorum and classicQuorum must not be negative");
        require(heartbeat.toNanos() > 0, "heartbeat must be longer than 0");
        require(
                heartbeat.toNanos() < coordinatorTimeout.minNanos(),
                "heartbeat must be shorter than the shortest coordinatorTimeout, or nodes would replace a healthy"
                        + " coordinator");
        require(retransmit.toNanos() > 0, "retransmit must be longer than 0");
        requireAtLeast(1, pipeline, "pipeline");
        requireAtLeast(1, maxPending, "maxPending");
        requireAtLeast(1, checkpointEvery, "checkpointEvery");
    }
}
