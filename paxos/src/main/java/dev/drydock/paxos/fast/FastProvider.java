package dev.drydock.paxos.fast;

import dev.drydock.paxos.DiskMistakes;
import dev.drydock.paxos.invariant.Agreement;
import dev.drydock.paxos.invariant.BallotsArePreparedOnce;
import dev.drydock.paxos.invariant.Changes;
import dev.drydock.paxos.invariant.OneValuePerBallot;
import dev.drydock.paxos.invariant.OnlyChosenIsLearned;
import dev.drydock.paxos.invariant.PromisesKept;
import dev.drydock.paxos.invariant.Validity;
import dev.drydock.paxos.log.LogRecord;
import dev.drydock.paxos.log.Value;
import dev.drydock.protocol.Display;
import dev.drydock.protocol.Input;
import dev.drydock.protocol.Invariant;
import dev.drydock.protocol.JournalRecord;
import dev.drydock.protocol.Protocol;
import dev.drydock.protocol.ProtocolProvider;
import dev.drydock.protocol.SearchBounds;
import dev.drydock.protocol.SeededMistake;
import dev.drydock.protocol.Tuning;
import java.util.List;
import java.util.Optional;

/** Offers Fast Paxos to scenario files as {@code fast-paxos}. */
public final class FastProvider implements ProtocolProvider<FastState, FastMessage, FastOptions> {

    @Override
    public String name() {
        return "fast-paxos";
    }

    @Override
    public String summary() {
        return "Fast Paxos: any node proposes directly to the acceptors, the coordinator recovers from collisions";
    }

    @Override
    public FastOptions defaults() {
        return FastOptions.DEFAULTS;
    }

    @Override
    public Protocol<FastState, FastMessage> create(FastOptions options) {
        return new FastPaxos(options);
    }

    @Override
    public void check(FastOptions options, int members) {
        Quorums.of(members, options.fastQuorum(), options.classicQuorum());
    }

    @Override
    public List<Class<? extends JournalRecord>> records() {
        return List.of(LogRecord.class, FastRecord.class);
    }

    @Override
    public Display<FastState, FastMessage> display() {
        return new FastDisplay();
    }

    @Override
    public Tuning tuning(FastOptions options) {
        Tuning.Quorum classic = new Tuning.Quorum("classicQuorum", options.classicQuorum());
        return new Tuning(
                "coordinatorTimeout",
                Optional.of(options.coordinatorTimeout()),
                "",
                "",
                "maxPending",
                classic,
                classic);
    }

    @Override
    public int maxPending(FastOptions options) {
        return options.maxPending();
    }

    @Override
    public boolean replicatesLog() {
        return true;
    }

    @Override
    public boolean inspectsCommands() {
        return false;
    }

    @Override
    public List<Invariant<FastState>> invariants() {
        Changes<FastState, Round, Value> changes = new Changes<>(new FastEvidence());
        return List.of(
                new Agreement<>(changes),
                new Validity<>(changes),
                new OneValuePerBallot<>(changes),
                new PromisesKept<>(changes),
                new OnlyChosenIsLearned<>(
                        changes, (node, round) -> node.quorums().of(round)),
                new BallotsArePreparedOnce<>(changes, Round::ballot),
                new DurableClaims());
    }

    @Override
    public boolean servesAnywhere() {
        return true;
    }

    @Override
    public boolean hasCoordinator() {
        return true;
    }

    @Override
    public SearchBounds searchBounds() {
        return SearchBounds.DEFAULTS.with(SearchBounds.Bound.WRITES, 1).with(SearchBounds.Bound.TIMEOUTS, 1);
    }

    @Override
    public List<SeededMistake<FastState, FastMessage, FastOptions>> mistakes() {
        return List.of(
                DiskMistakes.forgetsPromise(this::create, FastRecord.PromisedBallot.class),
                DiskMistakes.forgetsAccepted(this::create, FastRecord.AcceptedVote.class),
                DiskMistakes.answersBeforeDurable(this::create, "Agreement"),
                SeededMistake.of(
                        "prepares-before-durable",
                        "Agreement",
                        "A coordinator asks for promises before its ballot is on its disk, so it can use that ballot again after a crash.",
                        "A coordinator remembers its highest round on disk, and never starts one twice (Fast Paxos §2.1).",
                        this::create,
                        step -> step.input().equals(new Input.Timeout<FastMessage>(FastTimer.COORDINATOR))
                                ? step.takeSendingEarly()
                                : step.take()));
    }
}
