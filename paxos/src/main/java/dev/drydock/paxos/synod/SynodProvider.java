package dev.drydock.paxos.synod;

import dev.drydock.paxos.Ballot;
import dev.drydock.paxos.invariant.Agreement;
import dev.drydock.paxos.invariant.Changes;
import dev.drydock.paxos.invariant.OneValuePerBallot;
import dev.drydock.paxos.invariant.OnlyChosenIsLearned;
import dev.drydock.paxos.invariant.PromisesKept;
import dev.drydock.paxos.invariant.Validity;
import dev.drydock.paxos.log.LogRecord;
import dev.drydock.paxos.log.Value;
import dev.drydock.protocol.Display;
import dev.drydock.protocol.Invariant;
import dev.drydock.protocol.JournalRecord;
import dev.drydock.protocol.Protocol;
import dev.drydock.protocol.ProtocolProvider;
import dev.drydock.protocol.SearchBounds;
import dev.drydock.protocol.SeededMistake;
import dev.drydock.protocol.Tuning;
import java.util.List;
import java.util.Optional;

/** Offers a log of Synod instances to scenario files as {@code synod}. */
public final class SynodProvider implements ProtocolProvider<SynodState, SynodMessage, SynodOptions> {

    @Override
    public String name() {
        return "synod";
    }

    @Override
    public String summary() {
        return "Paxos Made Simple without a leader: every slot an instance of the Synod of its own, for any node to propose";
    }

    @Override
    public SynodOptions defaults() {
        return SynodOptions.DEFAULTS;
    }

    @Override
    public Protocol<SynodState, SynodMessage> create(SynodOptions options) {
        return new Synod(options);
    }

    @Override
    public List<Class<? extends JournalRecord>> records() {
        return List.of(LogRecord.class, SynodRecord.class);
    }

    @Override
    public Display<SynodState, SynodMessage> display() {
        return new SynodDisplay();
    }

    @Override
    public Tuning tuning(SynodOptions options) {
        return new Tuning("", Optional.empty(), "", "", "maxPending");
    }

    @Override
    public int maxPending(SynodOptions options) {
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
    public List<Invariant<SynodState>> invariants() {
        Changes<SynodState, Ballot, Value> changes = new Changes<>(new SynodEvidence());
        return List.of(
                new Agreement<>(changes),
                new Validity<>(changes),
                new OneValuePerBallot<>(changes),
                new PromisesKept<>(changes),
                new OnlyChosenIsLearned<>(
                        changes, (node, ballot) -> node.group().majority()),
                new DurableClaims());
    }

    @Override
    public long term(SynodState state) {
        long[] highest = {0};
        state.instances().forEach((slot, instance) -> {
            long own = instance.proposer()
                    .map(proposer -> proposer.ballot().round())
                    .orElse(0L);
            highest[0] = Math.max(
                    highest[0],
                    Math.max(own, instance.acceptor().promisedBallot().round()));
        });
        return highest[0];
    }

    @Override
    public boolean servesAnywhere() {
        return true;
    }

    @Override
    public SearchBounds searchBounds() {
        return SearchBounds.DEFAULTS.with(SearchBounds.Bound.TIMEOUTS, 0);
    }

    @Override
    public List<SeededMistake<SynodState, SynodMessage, SynodOptions>> mistakes() {
        return SynodMistakes.all();
    }
}
