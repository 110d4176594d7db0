package dev.drydock.paxos.epaxos;

import dev.drydock.paxos.epaxos.invariant.EPaxosLaws;
import dev.drydock.protocol.Display;
import dev.drydock.protocol.Invariant;
import dev.drydock.protocol.JournalRecord;
import dev.drydock.protocol.Protocol;
import dev.drydock.protocol.ProtocolProvider;
import dev.drydock.protocol.SearchBounds;
import dev.drydock.protocol.SeededMistake;
import dev.drydock.protocol.Tuning;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Offers EPaxos to scenario files as {@code epaxos}. */
public final class EPaxosProvider implements ProtocolProvider<EPaxosState, EPaxosMessage, EPaxosOptions> {

    @Override
    public String name() {
        return "epaxos";
    }

    @Override
    public String summary() {
        return "EPaxos: Egalitarian Paxos; no leader, one round trip without conflicts, recovery and checkpoints";
    }

    @Override
    public EPaxosOptions defaults() {
        return EPaxosOptions.DEFAULTS;
    }

    @Override
    public Protocol<EPaxosState, EPaxosMessage> create(EPaxosOptions options) {
        return new EPaxos(options);
    }

    /** {@inheritDoc} A set of replicas is the bits of one {@code long}. */
    @Override
    public void check(EPaxosOptions options, int nodes) {
        if (nodes > Long.SIZE) {
            throw new IllegalArgumentException("an EPaxos group must have at most " + Long.SIZE + " replicas, not "
                    + nodes + "; use fewer, or another protocol");
        }
    }

    @Override
    public List<Class<? extends JournalRecord>> records() {
        return List.of(EPaxosRecord.class);
    }

    @Override
    public Display<EPaxosState, EPaxosMessage> display() {
        return new EPaxosDisplay();
    }

    @Override
    public Tuning tuning(EPaxosOptions options) {
        return new Tuning("recoveryTimeout", Optional.of(options.recoveryTimeout()), "", "", "maxPending")
                .withConflicts();
    }

    @Override
    public int maxPending(EPaxosOptions options) {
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
    public List<Invariant<EPaxosState>> invariants() {
        List<Invariant<EPaxosState>> all = new ArrayList<>(EPaxosLaws.all());
        all.add(new DurableClaims());
        return List.copyOf(all);
    }

    @Override
    public boolean servesAnywhere() {
        return true;
    }

    @Override
    public SearchBounds searchBounds() {
        return SearchBounds.DEFAULTS.with(SearchBounds.Bound.WRITES, 1);
    }

    @Override
    public List<SeededMistake<EPaxosState, EPaxosMessage, EPaxosOptions>> mistakes() {
        return EPaxosMistakes.all();
    }
}
