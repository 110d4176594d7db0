package dev.example.kraft;

import dev.drydock.protocol.About;
import dev.drydock.protocol.Range;

/** The keys under {@code nodes.kraft}. The times default to Kafka's. */
public record KraftOptions(
        @About("Kafka's controller.quorum.fetch.timeout.ms.") @Range(min = 1)
        int fetchTimeoutMs,

        @About("Kafka's controller.quorum.election.timeout.ms.") @Range(min = 1)
        int electionTimeoutMs,

        @About("Kafka's controller.quorum.append.linger.ms.") @Range(min = 0)
        int lingerMs,

        @About("Number of records between two snapshots.") @Range(min = 1)
        int snapshotEvery,

        @About("Whether the log is flushed when KRaft asks. Turn it off to see the checks fail.")
        boolean flush,

        @About("Whether the run fails when KRaft refuses a snapshot with a response that cannot be encoded.")
        boolean strict) {
    static final KraftOptions DEFAULTS = new KraftOptions(2000, 1000, 25, 1000, true, false);
}
