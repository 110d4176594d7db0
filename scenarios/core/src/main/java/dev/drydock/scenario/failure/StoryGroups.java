package dev.drydock.scenario.failure;

import dev.drydock.check.schedule.Group;
import dev.drydock.check.schedule.Reducer;
import dev.drydock.check.schedule.Words;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.TimerName;
import dev.drydock.sim.cluster.ProtocolSpec;
import java.util.List;

/** Opens groups of a trial's protocol, whose transcripts show messages as the player does. */
record StoryGroups<S, M extends Message, O extends Record>(ProtocolSpec<S, M, O> protocol)
        implements Reducer.Groups, Words<S, M> {

    @Override
    public Group<S, M> open(int members, int spares) {
        protocol.provider().check(protocol.options(), members);
        Group<S, M> group =
                new Group<>(members, protocol.create(), protocol.provider().invariants(), this);
        for (int spare = 0; spare < spares; spare++) {
            group.addSpare();
        }
        return group;
    }

    @Override
    public Group<S, M> open(int members, List<String> options) {
        return open(members, 0);
    }

    @Override
    public List<? extends TimerName> timers() {
        return List.of();
    }

    @Override
    public String message(M message) {
        return protocol.provider().display().message(message);
    }

    @Override
    public String found(int writes, String last) {
        return last;
    }
}
