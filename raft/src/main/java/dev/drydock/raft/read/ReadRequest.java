package dev.drydock.raft.read;

import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.RequestId;
import java.util.List;

/** A read that a leader has not confirmed yet. */
public sealed interface ReadRequest {

    /** The read of a client, which waits for the result. */
    record OfClient(ClientRequest request) implements ReadRequest {}

    /** An operator's request that the leader lead. A deposed leader could be wrong about that, as about a read. */
    record OfOperator(RequestId request) implements ReadRequest {}

    /** Reads of a follower's clients. The follower waits for a read index to answer them itself (dissertation §6.4). */
    record OfFollower(NodeId follower, List<RequestId> reads) implements ReadRequest {
        public OfFollower {
            reads = List.copyOf(reads);
        }
    }
}
