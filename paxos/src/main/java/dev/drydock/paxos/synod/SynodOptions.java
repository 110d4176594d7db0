package dev.drydock.paxos.synod;

import static dev.drydock.protocol.OptionChecks.require;
import static dev.drydock.protocol.OptionChecks.requireAtLeast;

import dev.drydock.protocol.About;
import dev.drydock.protocol.Samples;
import dev.drydock.protocol.TimeRange;
import java.time.Duration;

/**
 * Options of a Synod group; all nodes have the same.
 *
 * @param backoff range from which a preempted proposer draws its waiting time (section 2.4); longer than 0
 * @param backoffDoublings maximum number of times that the upper end of that range doubles while proposals are
 *     preempted in a row; 0 to 20
 * @param retransmit time after which an unanswered message is sent again; longer than 0
 * @param pipeline maximum number of slots for which a node proposes at the same time; at least 1
 * @param maxPending maximum number of requests that wait at a node; at least 1
 * @param checkpointEvery number of slots after which a node takes a snapshot and trims its journal; at least 1
 */
public record SynodOptions(
        @About("Range from which a preempted proposer draws its waiting time.")
        TimeRange backoff,

        @About("Maximum number of times that the upper end of backoff doubles while proposals are preempted in a row.")
        // With fewer, the pause can stay below a round trip, and proposers then preempt each other for ever (section
        // 2.4).
        @Samples({"4", "10"})
        int backoffDoublings,

        @About("Time after which an unanswered message is sent again.")
        Duration retransmit,

        @About("Maximum number of slots for which a node proposes at the same time; 1 means no pipelining.")
        int pipeline,

        @About("Maximum number of requests that wait at a node.")
        int maxPending,

        @About("Number of slots after which a node takes a snapshot and trims its journal.")
        int checkpointEvery) {

    /** For a local network. */
    public static final SynodOptions DEFAULTS =
            new SynodOptions(TimeRange.millis(2, 10), 6, Duration.ofMillis(100), 8, 4_096, 1_000);

    private static final int MOST_DOUBLINGS = 20;

    /** @throws IllegalArgumentException if the options contradict each other; the message is for the user */
    public SynodOptions {
        require(
                backoff.maxNanos() > backoff.minNanos(),
                "backoff must be a range of times, or two proposers could preempt each other without end");
        require(
                backoffDoublings >= 0 && backoffDoublings <= MOST_DOUBLINGS,
                "backoffDoublings must be from 0 to " + MOST_DOUBLINGS + ", but is " + backoffDoublings);
        require(retransmit.toNanos() > 0, "retransmit must be longer than 0");
        requireAtLeast(1, pipeline, "pipeline");
        requireAtLeast(1, maxPending, "maxPending");
        requireAtLeast(1, checkpointEvery, "checkpointEvery");
    }

    /** Returns the range for a node whose proposals were preempted this many times in a row. */
    TimeRange backoffAfter(int preemptions) {
        return new TimeRange(backoff.minNanos(), backoff.maxNanos() << Math.min(preemptions, backoffDoublings));
    }
}
