package dev.drydock.scenario.remark;

import dev.drydock.check.schedule.ClientStyle;
import dev.drydock.check.schedule.FairEnding;
import dev.drydock.check.schedule.PlainGroups;
import dev.drydock.protocol.Effects;
import dev.drydock.protocol.Input;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.Protocol;
import dev.drydock.protocol.Start;
import dev.drydock.sim.cluster.ProtocolSpec;
import java.util.List;

/** Finds out whether a protocol's messages report their entries, by making a write in a group without faults. */
final class EntryProbe<S, M extends Message> implements Protocol<S, M> {
    private final Protocol<S, M> protocol;
    private boolean sawMessage;
    private boolean sawEntry;

    private EntryProbe(Protocol<S, M> protocol) {
        this.protocol = protocol;
    }

    /** Returns true if the write succeeded with messages, none of which reported an entry. */
    static <S, M extends Message, O extends Record> boolean findsNone(ProtocolSpec<S, M, O> spec, int members) {
        try {
            EntryProbe<S, M> probe = new EntryProbe<>(spec.provider().create(spec.options()));
            ClientStyle style = ClientStyle.of(spec.provider(), spec.options());
            return FairEnding.acknowledgesWrite(PlainGroups.open(members, 0, probe, List.of(), style))
                    && probe.sawMessage
                    && !probe.sawEntry;
        } catch (RuntimeException | StackOverflowError | AssertionError thrown) {
            // If this is a fault, a trial meets it too, and reports it.
            return false;
        }
    }

    @Override
    public S start(Start start, Effects<M> effects) {
        return protocol.start(start, effects);
    }

    @Override
    public S step(S state, Input<M> input, Effects<M> effects) {
        if (input instanceof Input.Receive<M> received) {
            sawMessage = true;
            sawEntry |= received.message().carriedEntries() > 0;
        }
        return protocol.step(state, input, effects);
    }
}
