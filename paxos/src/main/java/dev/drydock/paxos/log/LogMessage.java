package dev.drydock.paxos.log;

import dev.drydock.protocol.Message;
import java.util.List;

/** Messages about decided slots. */
public sealed interface LogMessage extends Message {

    /**
     * The decided values of consecutive slots.
     *
     * @param first the slot of the first value
     * @param more whether the sender has further decisions, to be requested by {@link Missing}
     */
    record Decided(long first, List<Value> values, boolean more) implements LogMessage {
        public Decided {
            values = List.copyOf(values);
        }

        @Override
        public int bytes() {
            int bytes = 10;
            for (Value value : values) {
                bytes += value.bytes();
            }
            return bytes;
        }

        @Override
        public int carriedEntries() {
            return values.size();
        }
    }

    /** The sender has all slots before this one and requests those that follow. */
    record Missing(long firstUndecided) implements LogMessage {
        @Override
        public int bytes() {
            return 9;
        }
    }

    /** A snapshot for a node that lacks slots which the sender has discarded. */
    record InstallSnapshot(Snapshot snapshot) implements LogMessage {
        @Override
        public int bytes() {
            return 9 + snapshot.bytes().size();
        }
    }
}
