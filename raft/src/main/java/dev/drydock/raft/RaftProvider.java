package dev.drydock.raft;

import dev.drydock.protocol.Display;
import dev.drydock.protocol.Hold;
import dev.drydock.protocol.Invariant;
import dev.drydock.protocol.JournalRecord;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Protocol;
import dev.drydock.protocol.ProtocolProvider;
import dev.drydock.protocol.SearchBounds;
import dev.drydock.protocol.SeededMistake;
import dev.drydock.protocol.TimerName;
import dev.drydock.protocol.Tuning;
import dev.drydock.raft.invariant.ElectionSafety;
import dev.drydock.raft.invariant.LeaderAppendOnly;
import dev.drydock.raft.invariant.LeaderCompleteness;
import dev.drydock.raft.invariant.LeasesAreHonoured;
import dev.drydock.raft.invariant.LogMatching;
import dev.drydock.raft.invariant.OneConfigurationChange;
import dev.drydock.raft.invariant.OneMarkPerCorruption;
import dev.drydock.raft.invariant.QuorumOverlap;
import dev.drydock.raft.invariant.SnapshotAgreement;
import dev.drydock.raft.invariant.StateLaws;
import dev.drydock.raft.invariant.StateMachineSafety;
import dev.drydock.raft.log.LogEntry;
import dev.drydock.raft.read.ReadMode;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Offers Raft to scenario files as {@code raft}. */
public final class RaftProvider implements ProtocolProvider<RaftState, RaftMessage, RaftOptions> {

    @Override
    public String name() {
        return "raft";
    }

    @Override
    public String summary() {
        return "Raft: pre-vote, check-quorum, pipelining, snapshots, members changed one by one or jointly, leadership"
                + " transfer, reads by ReadIndex, by lease and by followers";
    }

    @Override
    public Duration clockErrorBound(RaftOptions options) {
        return options.clockErrorBound();
    }

    @Override
    public Duration tick(RaftOptions options) {
        return options.ticks() ? options.heartbeat() : Duration.ZERO;
    }

    @Override
    public Optional<TimerName> leaderTimer(RaftOptions options) {
        return options.watchConnections() ? Optional.of(RaftTimer.ELECTION) : Optional.empty();
    }

    @Override
    public Optional<TimerName> quorumTimer(RaftOptions options) {
        return options.servesOnlyInQuorum() ? Optional.of(RaftTimer.CHECK_QUORUM) : Optional.empty();
    }

    @Override
    public boolean administrable() {
        return true;
    }

    @Override
    public boolean readsMayBeStale(RaftOptions options) {
        return options.reads() == ReadMode.STALE;
    }

    @Override
    public List<NodeId> learners(RaftOptions options) {
        return PermanentLearners.of(options).named();
    }

    @Override
    public RaftOptions withLearners(RaftOptions options, List<NodeId> learners) {
        return options.withLearners(
                String.join(",", learners.stream().map(NodeId::toString).toList()));
    }

    @Override
    public void check(RaftOptions options, int members) {
        List<NodeId> learners = learners(options);
        if (!learners.isEmpty()
                && (learners.size() >= members || learners.getLast().number() > members)) {
            throw new IllegalArgumentException("learners must be some of the members n1 to n" + members
                    + ", and leave a voter, but they are " + options.learners() + "; use more members");
        }
    }

    @Override
    public RaftOptions defaults() {
        return RaftOptions.DEFAULTS;
    }

    @Override
    public Protocol<RaftState, RaftMessage> create(RaftOptions options) {
        return new Raft(options);
    }

    @Override
    public Display<RaftState, RaftMessage> display() {
        return new RaftDisplay();
    }

    @Override
    public List<Class<? extends JournalRecord>> records() {
        return List.of(RaftRecord.class);
    }

    @Override
    public Tuning tuning(RaftOptions options) {
        Tuning tuning = new Tuning(
                "electionTimeout",
                Optional.of(options.electionTimeout()),
                options.checkQuorum() ? "" : "checkQuorum",
                options.preVote() ? "" : "preVote",
                "maxPending");
        return options.watchConnections() && options.ranked()
                ? tuning.withDelayAfterCrash(new Tuning.Delay(
                        "electionDelay", options.electionDelay().toNanos()))
                : tuning;
    }

    @Override
    public int maxPending(RaftOptions options) {
        return options.maxPending();
    }

    @Override
    public Optional<Hold> hold(RaftOptions options, RaftState state) {
        return Holds.of(options, state);
    }

    @Override
    public String retentionKey() {
        return "snapshotTrailing";
    }

    @Override
    public boolean inspectsCommands() {
        return false;
    }

    @Override
    public List<Invariant<RaftState>> invariants() {
        return List.of(
                new ElectionSafety(),
                new LeaderAppendOnly(),
                new LogMatching(),
                new LeaderCompleteness(),
                new StateMachineSafety(),
                new OneConfigurationChange(),
                new QuorumOverlap(),
                new SnapshotAgreement(),
                new OneMarkPerCorruption(),
                new StateLaws());
    }

    @Override
    public List<Invariant<RaftState>> optionInvariants(RaftOptions options) {
        return options.reads() == ReadMode.LEASE
                ? List.of(
                        new DurableClaims(true),
                        new LeasesAreHonoured(options.timeouts().minNanos()))
                : List.of(new DurableClaims(false));
    }

    @Override
    public SearchBounds searchBounds() {
        return SearchBounds.DEFAULTS.with(SearchBounds.Bound.WRITES, 1);
    }

    @Override
    public List<SeededMistake<RaftState, RaftMessage, RaftOptions>> mistakes() {
        return RaftMistakes.all();
    }

    /** {@inheritDoc} All entries are no-ops of term 1. */
    @Override
    public List<JournalRecord> journalHolding(int entries) {
        List<LogEntry> log = Collections.nCopies(entries, new LogEntry.NoOp(1));
        return entries == 0
                ? List.of()
                : List.of(new RaftRecord.TermAndVote(1, Optional.empty()), new RaftRecord.AppendedEntries(0, log));
    }
}
