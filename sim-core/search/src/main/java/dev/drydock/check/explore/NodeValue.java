package dev.drydock.check.explore;

import dev.drydock.check.schedule.Envelope;
import dev.drydock.protocol.Bytes;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.Input;
import dev.drydock.protocol.JournalRecord;
import dev.drydock.protocol.Reply;
import dev.drydock.protocol.RequestId;
import dev.drydock.protocol.Result;
import dev.drydock.protocol.Role;
import dev.drydock.protocol.Start;
import dev.drydock.protocol.TimerName;
import java.util.ArrayList;
import java.util.List;

/**
 * All that one node has, as a value.
 *
 * @param state of the protocol; null while the node is down
 * @param role the latest that it has reported; null if there is none
 * @param timers those that are set, in the protocol's order
 * @param store the state machine and its sessions; null before the first command
 * @param disk null if the bounds allow no further crash
 * @param writes the unfinished ones, oldest first
 * @param ready inputs that wait for the next sync, but for no write
 * @param crashed whether it is down after a crash, and not because it has halted
 * @param nonces number of nonces that it has drawn
 */
record NodeValue<S>(
        int number,
        S state,
        Role role,
        List<TimerName> timers,
        Bytes store,
        Disk disk,
        List<Write> writes,
        List<Input<?>> ready,
        boolean crashed,
        int nonces) {

    /** What the next start finds. */
    record Disk(List<JournalRecord> records, Start.Condition condition) {
        static final Disk EMPTY = new Disk(List.of(), Start.Condition.INTACT);

        Disk after(Write write) {
            List<JournalRecord> all = new ArrayList<>(write.replacesAll() ? List.of() : records);
            all.addAll(write.records());
            return new Disk(List.copyOf(all), Start.Condition.INTACT);
        }
    }

    /** An unfinished write, and the effects that are held back until it is durable. */
    record Write(List<JournalRecord> records, boolean replacesAll, List<Held> held) {
        Write holding(Held effect) {
            List<Held> more = new ArrayList<>(held);
            more.add(effect);
            return new Write(records, replacesAll, List.copyOf(more));
        }
    }

    /** An effect that may have to wait for the disk. */
    sealed interface Held {}

    record Send(Envelope<?> envelope) implements Held {}

    /** An answer of the state machine to a client. */
    record Answer(ClientRequest request, Result result) implements Held {}

    /** A reply that the protocol has made itself. */
    record OwnReply(RequestId request, Reply reply) implements Held {}

    record Follow(Input<?> input) implements Held {}

    /** Returns a node that has never started. */
    static <S> NodeValue<S> fresh(int number) {
        return new NodeValue<>(number, null, null, List.of(), null, Disk.EMPTY, List.of(), List.of(), false, 0);
    }

    boolean isUp() {
        return state != null;
    }

    boolean awaitsSync() {
        return !writes.isEmpty() || !ready.isEmpty();
    }
}
