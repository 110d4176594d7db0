package dev.drydock.paxos.multi.log;

import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.RequestId;
import java.util.List;

/** A value that can be chosen for a slot. */
public sealed interface Value {

    /** The approximate size in a message or on disk, in bytes. */
    int bytes();

    /** A command without effect, which fills a gap ("Paxos Made Simple", section 3). */
    record NoOp() implements Value {
        @Override
        public int bytes() {
            return 4;
        }
    }

    /** A client's command. */
    record Command(ClientRequest request) implements Value {
        @Override
        public int bytes() {
            return 4 + request.bytes();
        }
    }

    /**
     * The acceptors of slot i + alpha and all later slots, where i is the slot for which this value is chosen ("Paxos
     * Made Simple", section 3).
     *
     * @param members in ascending order, at least one
     * @param requests the latest request of each recent operator, with the one that asked for this change
     */
    record Reconfiguration(List<NodeId> members, List<RequestId> requests) implements Value {
        public Reconfiguration {
            members = List.copyOf(members);
            requests = List.copyOf(requests);
        }

        @Override
        public int bytes() {
            return 4 + 4 * members.size() + 16 * requests.size();
        }
    }

    /** The approximate size of these values together, in bytes. */
    static int bytes(List<Value> values) {
        int bytes = 0;
        for (int i = 0; i < values.size(); i++) {
            bytes += values.get(i).bytes();
        }
        return bytes;
    }
}
