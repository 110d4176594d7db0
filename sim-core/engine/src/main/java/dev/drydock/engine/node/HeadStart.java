package dev.drydock.engine.node;

import dev.drydock.protocol.Effects;
import dev.drydock.protocol.ForwardingEffects;
import dev.drydock.protocol.Input;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Note;
import dev.drydock.protocol.Protocol;
import dev.drydock.protocol.RecordedEffects;
import dev.drydock.protocol.Start;
import dev.drydock.protocol.TimerName;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Decides which node wins the first election, in any protocol that elects by timeouts. At its first boot the chosen node's
 * election timers fire at once, and those of the others take ten times as long. Nothing else changes, and no protocol may
 * rely on timers for its safety at a first boot, when it has promised nothing.
 *
 * <p>A protocol has a leader if a node reports a role when it boots. Its election timers are those that the node then sets with a
 * random range, or all that it sets if none has one.
 *
 * <p>Unlike a protocol, an instance serves only one node, and remembers that it has booted.
 */
public final class HeadStart<S, M extends Message> implements Protocol<S, M> {
    private static final int PATIENCE = 10;

    /** Keeps the longer timeouts from overflowing. */
    private static final long LONGEST_NANOS = Long.MAX_VALUE / 8 / PATIENCE;

    private final Protocol<S, M> protocol;
    private final NodeId chosen;
    private boolean booted;

    /** Wraps the protocol of a node that has never booted. */
    public HeadStart(Protocol<S, M> protocol, NodeId chosen) {
        this.protocol = protocol;
        this.chosen = chosen;
    }

    /** Returns true if the nodes of a protocol report a role when they boot. */
    public static <S, M extends Message> boolean hasLeader(Protocol<S, M> protocol, List<NodeId> members) {
        Boot<M> boot = new Boot<>(new RecordedEffects<>());
        protocol.start(Start.fresh(members.getFirst(), members), boot);
        return boot.hasRole;
    }

    @Override
    public S start(Start start, Effects<M> effects) {
        if (booted) {
            return protocol.start(start, effects);
        }
        booted = true;
        Boot<M> boot = new Boot<>(effects);
        S state = protocol.start(start, boot);
        boolean first = start.self().equals(chosen);
        List<Timeout> timers = boot.electionTimers();
        for (Timeout timer : timers) {
            effects.setTimer(timer.name(), first ? 0 : longer(timer.minNanos()), first ? 0 : longer(timer.maxNanos()));
        }
        if (first && !timers.isEmpty()) {
            effects.note(new Note.Remark("does not wait for its first timeout, because it is to be the leader"));
        }
        return state;
    }

    private static long longer(long nanos) {
        return Math.max(nanos, PATIENCE * Math.min(nanos, LONGEST_NANOS));
    }

    @Override
    public S step(S state, Input<M> input, Effects<M> effects) {
        return protocol.step(state, input, effects);
    }

    private record Timeout(TimerName name, long minNanos, long maxNanos) {}

    /** Passes on the effects of a boot, and notes its timers and whether it has a role. */
    private static final class Boot<M extends Message> extends ForwardingEffects<M> {
        private final SortedMap<Integer, Timeout> timers = new TreeMap<>();
        private boolean hasRole;

        Boot(Effects<M> effects) {
            super(effects);
        }

        @Override
        public void setTimer(TimerName timer, long minNanos, long maxNanos) {
            timers.put(timer.ordinal(), new Timeout(timer, minNanos, maxNanos));
            super.setTimer(timer, minNanos, maxNanos);
        }

        @Override
        public void cancelTimer(TimerName timer) {
            timers.remove(timer.ordinal());
            super.cancelTimer(timer);
        }

        @Override
        public void note(Note note) {
            hasRole |= note instanceof Note.RoleChanged;
            super.note(note);
        }

        List<Timeout> electionTimers() {
            boolean anyRandom = timers.values().stream().anyMatch(timer -> timer.minNanos() < timer.maxNanos());
            return timers.values().stream()
                    .filter(timer -> hasRole && (!anyRandom || timer.minNanos() < timer.maxNanos()))
                    .toList();
        }
    }
}
