package dev.drydock.engine.node;

import dev.drydock.engine.node.SeenEffects.EarlyMessage;
import dev.drydock.protocol.DurabilityInvariant;
import dev.drydock.protocol.Effect;
import dev.drydock.protocol.EffectInvariant;
import dev.drydock.protocol.Input;
import dev.drydock.protocol.Invariant;
import dev.drydock.protocol.JournalRecord;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.TimerName;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/** Collects from one node's {@link NodeEffects} what an {@link EffectInvariant} or a {@link DurabilityInvariant} checks. */
final class EffectWatch {
    /** The most unfinished records that one step is checked against, so that a long queue at the disk costs no more. */
    private static final int MOST_ASKED = 4;

    private record Write(long number, JournalRecord record) {}

    private final DurabilityInvariant<?>[] durability;
    private final boolean records;

    /** The appended records that may not be durable yet, oldest first. */
    private final Deque<Write> unfinished = new ArrayDeque<>();

    // Those of the current step.
    private final List<Message> claims = new ArrayList<>();
    private final List<Effect<?>> effects = new ArrayList<>();
    private final List<EarlyMessage> early = new ArrayList<>();

    /** Whether this step has sent a claim. */
    private boolean busy;

    EffectWatch(List<? extends Invariant<?>> invariants) {
        durability = invariants.stream()
                .filter(DurabilityInvariant.class::isInstance)
                .toArray(DurabilityInvariant<?>[]::new);
        records = invariants.stream().anyMatch(EffectInvariant.class::isInstance);
    }

    /** @param awaited the number up to which writes are durable when the message leaves */
    void sends(NodeId to, Message message, long awaited) {
        if (records) {
            effects.add(new Effect.Send<>(to, message));
        }
        if (makesClaim(message)) {
            busy = true;
            claims.add(message);
            if (!unfinished.isEmpty() && unfinished.getLast().number() > awaited) {
                checkWritesAfter(awaited, message);
            }
        }
    }

    private boolean makesClaim(Message message) {
        for (DurabilityInvariant<?> invariant : durability) {
            if (invariant.makesClaim(message)) {
                return true;
            }
        }
        return false;
    }

    private void checkWritesAfter(long awaited, Message message) {
        for (Iterator<Write> newestFirst = unfinished.descendingIterator(); newestFirst.hasNext(); ) {
            Write write = newestFirst.next();
            if (write.number() <= awaited) {
                return;
            }
            check(message, write.record());
        }
    }

    private void check(Message message, JournalRecord record) {
        for (DurabilityInvariant<?> invariant : durability) {
            if (invariant.makesClaim(message) && invariant.reliesOn(message, record)) {
                early.add(new EarlyMessage(message, record));
            }
        }
    }

    /**
     * Takes a record that is appended after the messages that this step has sent so far.
     *
     * @param durable the number up to which writes are durable now
     */
    void appends(long number, JournalRecord record, long durable) {
        for (int place = 0; busy && place < claims.size(); place++) {
            check(claims.get(place), record);
        }
        forgetUpTo(durable);
        if (number > durable) {
            unfinished.add(new Write(number, record));
        }
    }

    void setsTimer(TimerName timer, long minNanos, long maxNanos) {
        if (records) {
            effects.add(new Effect.SetTimer<>(timer, minNanos, maxNanos));
        }
    }

    void cancelsTimer(TimerName timer) {
        if (records) {
            effects.add(new Effect.CancelTimer<>(timer));
        }
    }

    /** Ends a step, or a boot if the input is null. Returns null if there is nothing to check. */
    SeenEffects endStep(Input<?> input, Object state, long durable) {
        // Most steps end here.
        return busy || records || input instanceof Input.Persisted ? collect(input, state, durable) : null;
    }

    private SeenEffects collect(Input<?> input, Object state, long durable) {
        if (busy) {
            busy = false;
            claims.clear();
        }
        List<JournalRecord> counted =
                input instanceof Input.Persisted && !unfinished.isEmpty() ? counted(state, durable) : List.of();
        if (!records && early.isEmpty() && counted.isEmpty()) {
            return null;
        }
        SeenEffects seen =
                new SeenEffects(Optional.ofNullable(input), List.copyOf(effects), List.copyOf(early), counted);
        effects.clear();
        early.clear();
        return seen;
    }

    @SuppressWarnings("unchecked") // The invariants are those of the protocol whose state this is.
    private List<JournalRecord> counted(Object state, long durable) {
        forgetUpTo(durable);
        int left = MOST_ASKED;
        for (Iterator<Write> oldestFirst = unfinished.iterator(); left-- > 0 && oldestFirst.hasNext(); ) {
            JournalRecord record = oldestFirst.next().record();
            for (DurabilityInvariant<?> invariant : durability) {
                if (((DurabilityInvariant<Object>) invariant).counts(state, record)) {
                    return List.of(record);
                }
            }
        }
        return List.of();
    }

    private void forgetUpTo(long durable) {
        while (!unfinished.isEmpty() && unfinished.getFirst().number() <= durable) {
            unfinished.removeFirst();
        }
    }

    /** Forgets all, as a crash does. */
    void reset() {
        unfinished.clear();
        endStep(null, null, 0);
    }
}
