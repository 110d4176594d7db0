package dev.drydock.raft;

import static dev.drydock.protocol.OptionChecks.require;
import static dev.drydock.protocol.OptionChecks.requireAtLeast;

import dev.drydock.protocol.About;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Samples;
import dev.drydock.protocol.TimeRange;
import dev.drydock.protocol.text.TimeText;
import dev.drydock.raft.read.ReadMode;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;

/**
 * Options of a Raft group; all nodes have the same.
 *
 * @param electionTimeout range from which each election timeout is drawn (§5.2)
 * @param heartbeat interval between heartbeats; less than the shortest election timeout
 * @param preVote whether a node first asks if it could win before it starts an election (dissertation §9.6)
 * @param checkQuorum whether a leader steps down if a majority has not replied within the shortest election timeout
 *     (dissertation §6.2), and nodes that hear from their leader ignore candidates (dissertation §4.2.3)
 * @param maxEntriesPerAppend maximum number of entries in one AppendEntries; at least 1
 * @param maxBytesPerAppend maximum size of the entries in one AppendEntries, in bytes; at least 1. A single larger
 *     entry is sent alone
 * @param maxInflightAppends maximum number of unanswered AppendEntries per follower, beyond which the leader batches
 *     entries; at least 1, which means no pipelining
 * @param maxPending maximum number of unfinished writes, and of unfinished reads, that a leader accepts, and of reads
 *     that a follower accepts; at least 1
 * @param maxInflightBytes maximum size of the unacknowledged entries, or snapshot chunks, per follower, in bytes; at
 *     least 1. One message may always be sent
 * @param snapshotEvery number of applied entries after which a node takes a snapshot and discards the log before it
 *     (§7); 0 for never
 * @param snapshotTrailing number of entries before the latest snapshot that a node keeps for followers that lag
 *     slightly; at least 0
 * @param snapshotChunk maximum size of the snapshot data in one InstallSnapshot, in bytes; at least 1
 * @param reads how a leader confirms that it still leads before it answers a read
 * @param clockErrorBound maximum difference between any two clocks over the shortest election timeout; at least 0. A
 *     lease lasts the shortest election timeout less this bound, by the leader's clock, counted from just before it
 *     sent the heartbeats that a majority answered (dissertation §6.4.1)
 * @param followerReads whether followers answer reads themselves, with a read index from the leader (dissertation §6.4)
 * @param membership how the members of the group are changed
 * @param catchUpRounds maximum number of replication rounds in which a new member must catch up (dissertation §4.2.1);
 *     at least 1
 * @param catchUpTimeout maximum time in which a new member must catch up, counted in whole election timeouts
 * @param preferredLeaders names of nodes, the most preferred first, such as {@code n1 n3}: any other leader, or one
 *     further down the list, transfers its leadership to a preferred node that has caught up (dissertation §3.10);
 *     empty for no preference
 * @param ticks whether timeouts count heartbeat intervals, as in etcd: an election timeout is E to 2E - 1 ticks, where E
 *     is the number of whole intervals in the shortest one, and starts again in every new term
 * @param watchConnections whether a follower gives up its leader as soon as their connection closes, as in ZooKeeper
 * @param electionDelay if above 0, elections are ranked, as in ZooKeeper: a node asks for pre-votes this long after it
 *     has lost its leader, and gets them only from nodes with a worse log, or with the same log and a lower number
 * @param stopWithoutQuorum with {@code watchConnections}: whether nodes serve only while they are part of a quorum, as in
 *     ZooKeeper. A leader steps down as soon as it has lost its majority, and a node without a leader disconnects its
 *     clients. A candidate repeats its requests, as its connections would
 * @param batchDelay longest time that a leader holds a write before it appends, stores and sends it together with later
 *     ones; 0 for none. A batch that fills one AppendEntries goes at once
 * @param learners names of nodes, such as {@code n4,n5}, that receive the log but have no vote until an operator adds them
 */
@RecordBuilder
@RecordBuilder.Options(enableWither = false)
public record RaftOptions(
        @About("Range from which each election timeout is drawn.")
        TimeRange electionTimeout,

        @About("Interval between a leader's heartbeats; less than the shortest election timeout.")
        Duration heartbeat,

        @About("Whether a node first asks if it could win before it starts an election.")
        boolean preVote,

        @About("Whether a leader steps down if no majority replies for an election timeout.")
        boolean checkQuorum,

        @About("Maximum number of entries in one AppendEntries.")
        int maxEntriesPerAppend,

        @About("Maximum bytes of entries in one AppendEntries.") @Samples({"1", "150"})
        int maxBytesPerAppend,

        @About("Maximum number of unanswered AppendEntries per follower; 1 means no pipelining.")
        int maxInflightAppends,

        @About("Maximum number of unfinished writes, and of unfinished reads, that a leader accepts.")
        int maxPending,

        @About("Maximum bytes of unacknowledged entries, or of a snapshot, per follower.") @Samples({"1", "512"})
        int maxInflightBytes,

        @About(
                "Number of applied entries after which a node takes a snapshot and discards the log before it; 0 for never.")
        int snapshotEvery,

        @About("Number of entries before its snapshot that a node keeps for followers that lag slightly.")
        int snapshotTrailing,

        @About("Maximum bytes of a snapshot in one message.") @Samples({"256"})
        int snapshotChunk,

        @About(
                "How a leader confirms that it still leads before it answers a read; lease needs checkQuorum. With stale,"
                        + " any node answers from its own state.")
        ReadMode reads,

        @About(
                "Maximum clock error; a lease lasts the shortest election timeout less this, and larger errors give stale reads.")
        Duration clockErrorBound,

        @About("Whether followers answer reads themselves, with a read index from the leader.")
        boolean followerReads,

        @About("How members are changed: one server at a time (single) or by joint consensus (joint).")
        MembershipChange membership,

        @About("Maximum number of replication rounds in which a new member must catch up.")
        int catchUpRounds,

        @About("Maximum time in which a new member must catch up.")
        Duration catchUpTimeout,

        @About("Nodes that should lead if possible, the most preferred first, such as n1 n3; empty for none.")
        @Samples({"n1", "n3 n1"})
        String preferredLeaders,

        @About("Whether timeouts count heartbeat intervals, as in etcd; they then reach up to twice the shortest.")
        boolean ticks,

        @About("Whether followers notice a crash of their leader at once, by the closed connection, as in ZooKeeper.")
        boolean watchConnections,

        @About(
                "Time from losing a leader to electing the node with the best log, as in ZooKeeper; 0s for random timeouts.")
        Duration electionDelay,

        @About(
                "Whether a leader steps down as soon as it has lost its majority, and a node without a leader disconnects"
                        + " its clients, as in ZooKeeper; needs watchConnections.")
        boolean stopWithoutQuorum,

        @About("Longest time that a leader holds a write to fill a batch of maxEntriesPerAppend or maxBytesPerAppend.")
        Duration batchDelay,

        @About("Nodes that do not vote, such as n4,n5, in scripts and searches; a scenario has nodes.group.learners.")
        @Samples({"n2", "n2,n4"})
        String learners) {

    /** For a local network: the paper's election timeouts of 150-300 ms (§9.3). */
    public static final RaftOptions DEFAULTS = RaftOptionsBuilder.builder()
            .electionTimeout(TimeRange.millis(150, 300))
            .heartbeat(Duration.ofMillis(50))
            .preVote(true)
            .checkQuorum(true)
            .maxEntriesPerAppend(1_024)
            .maxBytesPerAppend(256 * 1_024)
            .maxInflightAppends(128)
            .maxPending(16_384)
            .maxInflightBytes(32 * 1_024 * 1_024)
            .snapshotEvery(10_000)
            .snapshotTrailing(5_000)
            .snapshotChunk(64 * 1_024)
            .reads(ReadMode.READ_INDEX)
            .clockErrorBound(Duration.ofMillis(15))
            .followerReads(false)
            .membership(MembershipChange.SINGLE)
            .catchUpRounds(10)
            .catchUpTimeout(Duration.ofSeconds(10))
            .preferredLeaders("")
            .ticks(false)
            .watchConnections(false)
            .electionDelay(Duration.ZERO)
            .stopWithoutQuorum(false)
            .batchDelay(Duration.ZERO)
            .learners("")
            .build();

    /** @throws IllegalArgumentException if the options contradict each other; the message is for the user */
    public RaftOptions {
        long heartbeatNanos = heartbeat.toNanos();
        require(
                electionTimeout.minNanos() > 0,
                "electionTimeout must be longer than 0, or nodes would start elections without end");
        require(heartbeatNanos > 0, "heartbeat must be longer than 0");
        require(
                heartbeatNanos < electionTimeout.minNanos(),
                "heartbeat must be shorter than the shortest electionTimeout, or followers would depose a healthy"
                        + " leader; it is " + TimeText.millis(heartbeatNanos) + ", and the shortest electionTimeout is "
                        + TimeText.millis(electionTimeout.minNanos()));
        requireAtLeast(1, maxEntriesPerAppend, "maxEntriesPerAppend");
        requireAtLeast(1, maxBytesPerAppend, "maxBytesPerAppend");
        requireAtLeast(1, maxInflightAppends, "maxInflightAppends");
        requireAtLeast(1, maxPending, "maxPending");
        requireAtLeast(1, catchUpRounds, "catchUpRounds");
        require(catchUpTimeout.toNanos() > 0, "catchUpTimeout must be longer than 0");
        require(
                preferredLeaders.isBlank() || preferredLeaders.trim().matches("n[1-9]\\d{0,8}( +n[1-9]\\d{0,8})*"),
                "preferredLeaders must be node names separated by spaces, such as n1 n3, not " + preferredLeaders);
        require(
                learners.isEmpty() || learners.matches("n[1-9]\\d{0,8}(,n[1-9]\\d{0,8})*"),
                "learners must be node names separated by commas, such as n4,n5, not " + learners);
        requireAtLeast(0, batchDelay.toNanos(), "batchDelay");
        requireAtLeast(1, maxInflightBytes, "maxInflightBytes");
        requireAtLeast(0, snapshotEvery, "snapshotEvery");
        requireAtLeast(0, snapshotTrailing, "snapshotTrailing");
        requireAtLeast(1, snapshotChunk, "snapshotChunk");
        requireAtLeast(0, clockErrorBound.toNanos(), "clockErrorBound");
        require(
                reads != ReadMode.LEASE || checkQuorum,
                "reads by lease need checkQuorum: without it followers vote for others while the lease lasts");
        require(
                reads != ReadMode.LEASE || clockErrorBound.toNanos() < electionTimeout.minNanos(),
                "clockErrorBound must be shorter than the shortest electionTimeout, or leases would never be valid; it is "
                        + TimeText.millis(clockErrorBound.toNanos()) + ", and the shortest electionTimeout is "
                        + TimeText.millis(electionTimeout.minNanos()));
        requireAtLeast(0, electionDelay.toNanos(), "electionDelay");
        require(
                !ticks || electionDelay.isZero(),
                "ticks and electionDelay are two ways to time elections: set ticks to false, or electionDelay to 0s");
        long silence = silenceNanos(electionTimeout, heartbeat, ticks);
        require(
                !ticks || silence > 0,
                "with ticks, the shortest electionTimeout must be at least two heartbeats, "
                        + TimeText.millis(2 * heartbeatNanos) + ", not " + TimeText.millis(electionTimeout.minNanos()));
        require(
                reads != ReadMode.LEASE || clockErrorBound.toNanos() < silence,
                "with ticks, a timeout can end after " + TimeText.millis(silence)
                        + ", so clockErrorBound must be shorter than that, not "
                        + TimeText.millis(clockErrorBound.toNanos()));
    }

    /** Creates options without learners, and with a leader that sends each write at once. */
    public RaftOptions(
            TimeRange electionTimeout,
            Duration heartbeat,
            boolean preVote,
            boolean checkQuorum,
            int maxEntriesPerAppend,
            int maxBytesPerAppend,
            int maxInflightAppends,
            int maxPending,
            int maxInflightBytes,
            int snapshotEvery,
            int snapshotTrailing,
            int snapshotChunk,
            ReadMode reads,
            Duration clockErrorBound,
            boolean followerReads,
            MembershipChange membership,
            int catchUpRounds,
            Duration catchUpTimeout,
            String preferredLeaders,
            boolean ticks,
            boolean watchConnections,
            Duration electionDelay,
            boolean stopWithoutQuorum) {
        this(
                electionTimeout,
                heartbeat,
                preVote,
                checkQuorum,
                maxEntriesPerAppend,
                maxBytesPerAppend,
                maxInflightAppends,
                maxPending,
                maxInflightBytes,
                snapshotEvery,
                snapshotTrailing,
                snapshotChunk,
                reads,
                clockErrorBound,
                followerReads,
                membership,
                catchUpRounds,
                catchUpTimeout,
                preferredLeaders,
                ticks,
                watchConnections,
                electionDelay,
                stopWithoutQuorum,
                Duration.ZERO,
                "");
    }

    /** Creates options with which nodes keep their clients through an election. */
    public RaftOptions(
            TimeRange electionTimeout,
            Duration heartbeat,
            boolean preVote,
            boolean checkQuorum,
            int maxEntriesPerAppend,
            int maxBytesPerAppend,
            int maxInflightAppends,
            int maxPending,
            int maxInflightBytes,
            int snapshotEvery,
            int snapshotTrailing,
            int snapshotChunk,
            ReadMode reads,
            Duration clockErrorBound,
            boolean followerReads,
            MembershipChange membership,
            int catchUpRounds,
            Duration catchUpTimeout,
            String preferredLeaders,
            boolean ticks,
            boolean watchConnections,
            Duration electionDelay) {
        this(
                electionTimeout,
                heartbeat,
                preVote,
                checkQuorum,
                maxEntriesPerAppend,
                maxBytesPerAppend,
                maxInflightAppends,
                maxPending,
                maxInflightBytes,
                snapshotEvery,
                snapshotTrailing,
                snapshotChunk,
                reads,
                clockErrorBound,
                followerReads,
                membership,
                catchUpRounds,
                catchUpTimeout,
                preferredLeaders,
                ticks,
                watchConnections,
                electionDelay,
                false);
    }

    /** Creates options with the paper's random election timeouts. */
    public RaftOptions(
            TimeRange electionTimeout,
            Duration heartbeat,
            boolean preVote,
            boolean checkQuorum,
            int maxEntriesPerAppend,
            int maxBytesPerAppend,
            int maxInflightAppends,
            int maxPending,
            int maxInflightBytes,
            int snapshotEvery,
            int snapshotTrailing,
            int snapshotChunk,
            ReadMode reads,
            Duration clockErrorBound,
            boolean followerReads,
            MembershipChange membership,
            int catchUpRounds,
            Duration catchUpTimeout,
            String preferredLeaders) {
        this(
                electionTimeout,
                heartbeat,
                preVote,
                checkQuorum,
                maxEntriesPerAppend,
                maxBytesPerAppend,
                maxInflightAppends,
                maxPending,
                maxInflightBytes,
                snapshotEvery,
                snapshotTrailing,
                snapshotChunk,
                reads,
                clockErrorBound,
                followerReads,
                membership,
                catchUpRounds,
                catchUpTimeout,
                preferredLeaders,
                false,
                false,
                Duration.ZERO);
    }

    /** The shortest silence that ends a timeout; the first tick may follow a message at once. */
    private static long silenceNanos(TimeRange timeout, Duration heartbeat, boolean ticks) {
        long tick = heartbeat.toNanos();
        return ticks ? (timeout.minNanos() / tick - 1) * tick : timeout.minNanos();
    }

    /** The length of a lease (dissertation §6.4.1), in nanoseconds. */
    long leaseNanos() {
        return silenceNanos(electionTimeout, heartbeat, ticks) - clockErrorBound.toNanos();
    }

    /** Returns the range from which election timeouts are drawn, before a driver rounds them down to ticks. */
    TimeRange timeouts() {
        if (!ticks) {
            return electionTimeout;
        }
        long whole = electionTimeout.minNanos() - electionTimeout.minNanos() % heartbeat.toNanos();
        return new TimeRange(whole, 2 * whole - 1);
    }

    /** Whether the best node is elected, rather than the first to time out. */
    boolean ranked() {
        return !electionDelay.isZero();
    }

    /** Whether {@link #stopWithoutQuorum} takes effect. */
    boolean servesOnlyInQuorum() {
        return stopWithoutQuorum && watchConnections;
    }

    /** Returns these options with other ways to notice the loss of a leader and to time the election of the next. */
    public RaftOptions withElections(boolean countsTicks, boolean watches, Duration delay, boolean stops) {
        return changed()
                .ticks(countsTicks)
                .watchConnections(watches)
                .electionDelay(delay)
                .stopWithoutQuorum(stops)
                .build();
    }

    /** Returns these options with another range of election timeouts and another heartbeat interval. */
    public RaftOptions withTimes(TimeRange electionTimeouts, Duration heartbeats) {
        return changed().electionTimeout(electionTimeouts).heartbeat(heartbeats).build();
    }

    /** Returns these options with another range of election timeouts. */
    public RaftOptions withElectionTimeout(TimeRange value) {
        return changed().electionTimeout(value).build();
    }

    /** Returns these options with another heartbeat interval. */
    public RaftOptions withHeartbeat(Duration value) {
        return changed().heartbeat(value).build();
    }

    /** Returns these options with or without pre-vote. */
    public RaftOptions withPreVote(boolean value) {
        return changed().preVote(value).build();
    }

    /** Returns these options with or without check-quorum. */
    public RaftOptions withCheckQuorum(boolean value) {
        return changed().checkQuorum(value).build();
    }

    /** Returns these options with another maximum number of entries in one AppendEntries. */
    public RaftOptions withMaxEntriesPerAppend(int value) {
        return changed().maxEntriesPerAppend(value).build();
    }

    /** Returns these options with another maximum size of the entries in one AppendEntries, in bytes. */
    public RaftOptions withMaxBytesPerAppend(int value) {
        return changed().maxBytesPerAppend(value).build();
    }

    /** Returns these options with another maximum number of unanswered AppendEntries per follower. */
    public RaftOptions withMaxInflightAppends(int value) {
        return changed().maxInflightAppends(value).build();
    }

    /** Returns these options with another maximum number of unfinished writes, and of unfinished reads. */
    public RaftOptions withMaxPending(int value) {
        return changed().maxPending(value).build();
    }

    /** Returns these options with another way to change members. */
    public RaftOptions withMembership(MembershipChange value) {
        return changed().membership(value).build();
    }

    /** Returns these options with another maximum number of rounds for a new member to catch up. */
    public RaftOptions withCatchUpRounds(int value) {
        return changed().catchUpRounds(value).build();
    }

    /** Returns these options with another maximum time for a new member to catch up. */
    public RaftOptions withCatchUpTimeout(Duration value) {
        return changed().catchUpTimeout(value).build();
    }

    /** Returns these options with other preferred leaders, such as {@code n1 n3}. */
    public RaftOptions withPreferredLeaders(String value) {
        return changed().preferredLeaders(value).build();
    }

    /**
     * Returns these options with other snapshots: the entries between them, the entries kept before them, the bytes per
     * chunk.
     */
    public RaftOptions withSnapshots(int every, int trailing, int chunk) {
        return changed()
                .snapshotEvery(every)
                .snapshotTrailing(trailing)
                .snapshotChunk(chunk)
                .build();
    }

    /** Returns these options with another maximum of unacknowledged bytes per follower. */
    public RaftOptions withMaxInflightBytes(int limit) {
        return changed().maxInflightBytes(limit).build();
    }

    /** Returns these options with another way to confirm reads. */
    public RaftOptions withReads(ReadMode mode) {
        return changed().reads(mode).build();
    }

    /** Returns these options with another bound on clock errors. */
    public RaftOptions withClockErrorBound(Duration bound) {
        return changed().clockErrorBound(bound).build();
    }

    /** Returns these options with or without reads by followers. */
    public RaftOptions withFollowerReads(boolean whether) {
        return changed().followerReads(whether).build();
    }

    /** Returns these options with another longest wait for a batch to fill. */
    public RaftOptions withBatchDelay(Duration value) {
        return changed().batchDelay(value).build();
    }

    /** Returns these options with other learners, such as {@code n4,n5}. */
    public RaftOptions withLearners(String names) {
        return changed().learners(names).build();
    }

    /** Returns the nodes that an option names, in its order. */
    static List<NodeId> nodes(String names) {
        return Arrays.stream(names.trim().split("[ ,]+"))
                .filter(name -> !name.isEmpty())
                .map(name -> new NodeId(Integer.parseInt(name.substring(1))))
                .toList();
    }

    private RaftOptionsBuilder changed() {
        return RaftOptionsBuilder.builder(this);
    }

    /** Whether followers must track if they hear from their leader, as pre-vote and check-quorum need. */
    boolean followersTrackLeader() {
        return preVote || checkQuorum || watchConnections || ranked();
    }
}
