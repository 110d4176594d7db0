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
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Collects from one node's {@link NodeEffects} what an {@link EffectInvariant} or a {@link DurabilityInvariant} checks. It runs
 * for every message and record, so the usual case only notes them, and asks no invariant.
 */
final class EffectWatch {
    /** The most unfinished records that one step is checked against, so that a long queue at the disk costs no more. */
    private static final int MOST_ASKED = 4;

    private final DurabilityInvariant<?>[] durability;
    private final boolean records;
    private final NodeWorld<?> world;

    /** The appended records that may not be durable yet, oldest first, and the numbers of their writes. */
    private Object[] unfinished = new Object[8];

    private long[] numbers = new long[8];
    private int first;
    private int end;

    // Those of the current step.
    private Object[] sent = new Object[8];
    private int sends;
    private final List<Effect<?>> effects = new ArrayList<>();
    private final List<EarlyMessage> early = new ArrayList<>();

    /** Whether {@link #endStep} has something to return. */
    private boolean reports;

    EffectWatch(List<? extends Invariant<?>> invariants, NodeWorld<?> world) {
        this.world = world;
        durability = invariants.stream()
                .filter(DurabilityInvariant.class::isInstance)
                .toArray(DurabilityInvariant<?>[]::new);
        records = invariants.stream().anyMatch(EffectInvariant.class::isInstance);
        reports = records;
    }

    /** @param awaited the number of the write for which the message is held back; 0 if none */
    void sends(NodeId to, Message message, long awaited) {
        if (sends == sent.length) {
            sent = Arrays.copyOf(sent, 2 * sends);
        }
        sent[sends++] = message;
        if (records) {
            effects.add(new Effect.Send<>(to, message));
        }
        if (first < end && numbers[end - 1] > awaited && makesClaim(message)) {
            checkWritesAfter(Math.max(awaited, world.durable()), message);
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
        for (int place = end - 1; place >= first && numbers[place] > awaited; place--) {
            check(message, recordAt(place));
        }
    }

    private void check(Message message, JournalRecord record) {
        for (DurabilityInvariant<?> invariant : durability) {
            if (invariant.makesClaim(message) && invariant.reliesOn(message, record)) {
                early.add(new EarlyMessage(message, record));
                reports = true;
            }
        }
    }

    /**
     * Takes a record that is appended after the messages that this step has sent so far.
     *
     * @param durable the number up to which writes are durable now
     */
    void appends(long number, JournalRecord record, long durable) {
        for (int place = 0; place < sends; place++) {
            check((Message) sent[place], record);
        }
        forgetUpTo(durable);
        if (number > durable) {
            if (end == numbers.length) {
                makeRoom();
            }
            unfinished[end] = record;
            numbers[end++] = number;
        }
    }

    /** The arrays hold objects because a store into an array of an interface needs a slow check of its type. */
    private JournalRecord recordAt(int place) {
        return (JournalRecord) unfinished[place];
    }

    private void makeRoom() {
        int length = Math.max(8, 2 * (end - first));
        unfinished = Arrays.copyOfRange(unfinished, first, first + length);
        numbers = Arrays.copyOfRange(numbers, first, first + length);
        end -= first;
        first = 0;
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
    SeenEffects endStep(Input<?> input, Object state) {
        sends = 0;
        JournalRecord counted = first < end && input instanceof Input.Persisted ? counted(state) : null;
        return reports || counted != null ? collect(input, counted) : null;
    }

    private SeenEffects collect(Input<?> input, JournalRecord counted) {
        SeenEffects seen = new SeenEffects(
                Optional.ofNullable(input),
                List.copyOf(effects),
                List.copyOf(early),
                counted == null ? List.of() : List.of(counted));
        effects.clear();
        early.clear();
        reports = records;
        return seen;
    }

    /** Returns an unfinished record that the state treats as durable; null if there is none. */
    @SuppressWarnings("unchecked") // The invariants are those of the protocol whose state this is.
    private JournalRecord counted(Object state) {
        forgetUpTo(world.durable());
        for (int place = first; place < Math.min(end, first + MOST_ASKED); place++) {
            for (DurabilityInvariant<?> invariant : durability) {
                if (((DurabilityInvariant<Object>) invariant).counts(state, recordAt(place))) {
                    return recordAt(place);
                }
            }
        }
        return null;
    }

    private void forgetUpTo(long durable) {
        while (first < end && numbers[first] <= durable) {
            first++;
        }
        if (first == end) {
            first = 0;
            end = 0;
        }
    }

    /** Forgets all, as a crash does. */
    void reset() {
        forgetUpTo(Long.MAX_VALUE);
        endStep(null, null);
    }
}
