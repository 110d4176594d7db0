package dev.drydock.course.grade.examine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.protocol.DurabilityInvariant;
import dev.drydock.protocol.Effect;
import dev.drydock.protocol.EffectInvariant;
import dev.drydock.protocol.Invariant;
import dev.drydock.protocol.JournalRecord;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.NodeId;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class CountedLawTest {
    private static final NodeId NODE = new NodeId(1);

    private record Sent(boolean isVote, int bytes) implements Message {}

    private record Votes() implements DurabilityInvariant<String> {
        @Override
        public boolean makesClaim(Message message) {
            return ((Sent) message).isVote();
        }

        @Override
        public boolean reliesOn(Message message, JournalRecord record) {
            return true;
        }

        @Override
        public boolean counts(String state, JournalRecord record) {
            return state.equals("leader");
        }
    }

    private final Set<String> evidence = new HashSet<>();
    private final Invariant<String> counted = CountedLaw.of(new Votes(), evidence);

    @Test
    void durabilityHasEvidenceOnlyOnceAClaimIsSent() {
        send(false);
        assertThat(evidence).isEmpty();
        send(true);
        assertThat(evidence).containsExactly("Durable Before Sending");
    }

    @Test
    void noDefaultMethodHidesThatOfTheInvariant() {
        assertThat(counted.getClass().getMethods()).noneMatch(method -> method.isDefault());
        assertThat(((DurabilityInvariant<String>) counted).counts("leader", () -> 1))
                .isTrue();
    }

    private void send(boolean isVote) {
        assertThat(counted.stepped(NODE, "follower", "follower")).isEmpty();
        assertThat(((EffectInvariant<String>) counted)
                        .acted(
                                NODE,
                                Optional.empty(),
                                "follower",
                                List.of(new Effect.Send<>(NODE, new Sent(isVote, 1)))))
                .isEmpty();
    }
}
