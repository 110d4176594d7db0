package dev.drydock.check.schedule;

import dev.drydock.protocol.Invariant;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.Protocol;
import dev.drydock.protocol.TimerName;
import java.util.List;

/** Opens groups for searches and contracts, which read no script. Transcripts show values as {@code toString} does. */
public final class PlainGroups {
    private PlainGroups() {}

    private record PlainWords<S, M extends Message>() implements Words<S, M> {
        @Override
        public Group<S, M> open(int members, List<String> options) {
            throw new IllegalArgumentException("a search or a contract check opens its groups itself");
        }

        @Override
        public List<? extends TimerName> timers() {
            return List.of();
        }
    }

    /** Returns a group whose nodes are all down, with its spares added. */
    public static <S, M extends Message> Group<S, M> open(
            int members, int spares, Protocol<S, M> protocol, List<Invariant<S>> invariants, ClientStyle style) {
        Group<S, M> group = new Group<>(members, protocol, invariants, new PlainWords<>(), style);
        for (int spare = 0; spare < spares; spare++) {
            group.addSpare();
        }
        return group;
    }
}
