package dev.drydock.course.grade.examine;

import dev.drydock.course.grade.Occasional;
import dev.drydock.protocol.DurabilityInvariant;
import dev.drydock.protocol.Effect;
import dev.drydock.protocol.EffectInvariant;
import dev.drydock.protocol.GroupInvariant;
import dev.drydock.protocol.GroupState;
import dev.drydock.protocol.Input;
import dev.drydock.protocol.Invariant;
import dev.drydock.protocol.JournalRecord;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.WatchedParts;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** An invariant that adds its name to a set once it has had something to check. */
class CountedLaw<S> implements Invariant<S> {
    private final Invariant<S> law;
    private final Set<String> evidence;
    private boolean counted;

    private CountedLaw(Invariant<S> law, Set<String> evidence) {
        this.law = law;
        this.evidence = evidence;
    }

    static <S> Invariant<S> of(Invariant<S> law, Set<String> evidence) {
        return switch (law) {
            case GroupInvariant<S, ?> ofGroup -> new OfGroup<>(ofGroup, evidence);
            case DurabilityInvariant<S> ofDurability -> new OfDurability<>(ofDurability, evidence);
            case EffectInvariant<S> ofEffects -> new OfEffects<>(ofEffects, evidence);
            default -> new CountedLaw<>(law, evidence);
        };
    }

    /** @param isOccasion whether the call counts, unless the law decides that itself */
    final Optional<String> counted(Optional<String> violation, boolean isOccasion) {
        if (!counted && (law instanceof Occasional some ? some.hadOccasion() : isOccasion)) {
            counted = true;
            evidence.add(law.name());
        }
        return violation;
    }

    @Override
    public String name() {
        return law.name();
    }

    @Override
    public Optional<WatchedParts<S>> watches() {
        return law.watches();
    }

    @Override
    public Object memory() {
        return law.memory();
    }

    @Override
    public Optional<String> started(NodeId node, S state) {
        return counted(law.started(node, state), false);
    }

    @Override
    public Optional<String> stepped(NodeId node, S before, S after) {
        return counted(law.stepped(node, before, after), !(law instanceof GroupInvariant));
    }

    private static final class OfGroup<S, M extends Message> extends CountedLaw<S> implements GroupInvariant<S, M> {
        private final GroupInvariant<S, M> ofGroup;

        OfGroup(GroupInvariant<S, M> law, Set<String> evidence) {
            super(law, evidence);
            this.ofGroup = law;
        }

        @Override
        public Optional<String> check(GroupState<S, M> group) {
            return counted(ofGroup.check(group), true);
        }
    }

    private static final class OfEffects<S> extends CountedLaw<S> implements EffectInvariant<S> {
        private final EffectInvariant<S> ofEffects;

        OfEffects(EffectInvariant<S> law, Set<String> evidence) {
            super(law, evidence);
            this.ofEffects = law;
        }

        @Override
        public Optional<String> acted(NodeId node, Optional<Input<?>> input, S state, List<Effect<?>> effects) {
            return counted(ofEffects.acted(node, input, state, effects), input.isPresent());
        }
    }

    /** It watches the effects for evidence, because a driver does not ask about a message that waits for all records. */
    private static final class OfDurability<S> extends CountedLaw<S>
            implements DurabilityInvariant<S>, EffectInvariant<S> {
        private final DurabilityInvariant<S> ofDurability;

        OfDurability(DurabilityInvariant<S> law, Set<String> evidence) {
            super(law, evidence);
            this.ofDurability = law;
        }

        @Override
        public Optional<String> stepped(NodeId node, S before, S after) {
            return counted(ofDurability.stepped(node, before, after), false);
        }

        @Override
        public Optional<String> acted(NodeId node, Optional<Input<?>> input, S state, List<Effect<?>> effects) {
            return counted(
                    ofDurability instanceof EffectInvariant<S> both
                            ? both.acted(node, input, state, effects)
                            : Optional.empty(),
                    effects.stream()
                            .anyMatch(each -> each instanceof Effect.Send<?> send && makesClaim(send.message())));
        }

        @Override
        public boolean makesClaim(Message message) {
            return ofDurability.makesClaim(message);
        }

        @Override
        public boolean counts(S state, JournalRecord record) {
            return ofDurability.counts(state, record);
        }

        @Override
        public boolean reliesOn(Message message, JournalRecord record) {
            return ofDurability.reliesOn(message, record);
        }
    }
}
