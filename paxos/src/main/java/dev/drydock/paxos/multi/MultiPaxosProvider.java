package dev.drydock.paxos.multi;

import dev.drydock.paxos.Ballot;
import dev.drydock.paxos.invariant.Agreement;
import dev.drydock.paxos.invariant.BallotsArePreparedOnce;
import dev.drydock.paxos.invariant.Changes;
import dev.drydock.paxos.invariant.OneValuePerBallot;
import dev.drydock.paxos.invariant.PromisesKept;
import dev.drydock.paxos.invariant.Validity;
import dev.drydock.paxos.multi.MultiPaxosRecord.ChosenValues;
import dev.drydock.paxos.multi.MultiPaxosRecord.Promised;
import dev.drydock.paxos.multi.invariant.ChosenStaysChosen;
import dev.drydock.paxos.multi.invariant.LeaderIsUpToDate;
import dev.drydock.paxos.multi.invariant.LeasesAreHonoured;
import dev.drydock.paxos.multi.invariant.OneLeaderPerBallot;
import dev.drydock.paxos.multi.invariant.StateLaws;
import dev.drydock.paxos.multi.log.Value;
import dev.drydock.protocol.Display;
import dev.drydock.protocol.Hold;
import dev.drydock.protocol.Invariant;
import dev.drydock.protocol.JournalRecord;
import dev.drydock.protocol.Protocol;
import dev.drydock.protocol.ProtocolProvider;
import dev.drydock.protocol.SearchBounds;
import dev.drydock.protocol.SeededMistake;
import dev.drydock.protocol.Tuning;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Offers Multi-Paxos, with the quorums of Flexible Paxos, to scenario files as {@code multi-paxos}. */
public final class MultiPaxosProvider
        implements ProtocolProvider<MultiPaxosState, MultiPaxosMessage, MultiPaxosOptions> {

    @Override
    public String name() {
        return "multi-paxos";
    }

    @Override
    public String summary() {
        return "Multi-Paxos: a stable leader, pipelined slots, flexible quorums, reads by log, quorum or lease";
    }

    @Override
    public MultiPaxosOptions defaults() {
        return MultiPaxosOptions.DEFAULTS;
    }

    @Override
    public Protocol<MultiPaxosState, MultiPaxosMessage> create(MultiPaxosOptions options) {
        return new MultiPaxos(options);
    }

    /** {@inheritDoc} Every phase-1 quorum must meet every phase-2 quorum. */
    @Override
    public void check(MultiPaxosOptions options, int nodes) {
        options.quorums().objection(nodes).ifPresent(sentence -> {
            throw new IllegalArgumentException(sentence);
        });
    }

    @Override
    public List<Class<? extends JournalRecord>> records() {
        return List.of(MultiPaxosRecord.class);
    }

    @Override
    public Display<MultiPaxosState, MultiPaxosMessage> display() {
        return new MultiPaxosDisplay();
    }

    @Override
    public Tuning tuning(MultiPaxosOptions options) {
        return new Tuning(
                "leaderTimeout",
                Optional.of(options.leaderTimeout()),
                "",
                "",
                "maxPending",
                new Tuning.Quorum("phase1Quorum", options.phase1Quorum()),
                new Tuning.Quorum("phase2Quorum", options.phase2Quorum()));
    }

    @Override
    public int maxPending(MultiPaxosOptions options) {
        return options.maxPending();
    }

    @Override
    public boolean inspectsCommands() {
        return false;
    }

    @Override
    public List<Invariant<MultiPaxosState>> invariants() {
        Changes<MultiPaxosState, Ballot, Value> changes = new Changes<>(new MultiPaxosEvidence());
        return List.of(
                new Agreement<>(changes),
                new Validity<>(changes),
                new OneValuePerBallot<>(changes),
                new PromisesKept<>(changes),
                new ChosenStaysChosen(changes),
                new BallotsArePreparedOnce<>(changes, ballot -> ballot),
                new OneLeaderPerBallot(),
                new StateLaws(),
                new DurableClaims());
    }

    @Override
    public List<Invariant<MultiPaxosState>> optionInvariants(MultiPaxosOptions options) {
        Invariant<MultiPaxosState> upToDate = new LeaderIsUpToDate(options.quorums());
        return options.reads() == ReadMode.LEASE
                ? List.of(
                        upToDate, new LeasesAreHonoured(options.leaderTimeout().minNanos()))
                : List.of(upToDate);
    }

    @Override
    public Duration clockErrorBound(MultiPaxosOptions options) {
        return options.clockErrorBound();
    }

    @Override
    public boolean readsMayBeStale(MultiPaxosOptions options) {
        return options.reads() == ReadMode.STALE;
    }

    @Override
    public Optional<Hold> hold(MultiPaxosOptions options, MultiPaxosState state) {
        return Holds.of(options, state);
    }

    @Override
    public String retentionKey() {
        return "snapshotEvery";
    }

    @Override
    public boolean administrable() {
        return true;
    }

    /** {@inheritDoc} All of them are no-ops that are known to be chosen. */
    @Override
    public List<JournalRecord> journalHolding(int entries) {
        return entries == 0
                ? List.of()
                : List.of(
                        new Promised(new Ballot(1, 1)),
                        new ChosenValues(1, Collections.nCopies(entries, new Value.NoOp())));
    }

    @Override
    public SearchBounds searchBounds() {
        return SearchBounds.DEFAULTS.with(SearchBounds.Bound.WRITES, 1);
    }

    @Override
    public List<SeededMistake<MultiPaxosState, MultiPaxosMessage, MultiPaxosOptions>> mistakes() {
        return MultiPaxosMistakes.all();
    }
}
