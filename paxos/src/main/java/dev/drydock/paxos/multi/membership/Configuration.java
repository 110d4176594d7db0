package dev.drydock.paxos.multi.membership;

import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.RequestId;
import java.util.List;

/**
 * The acceptors of a range of slots.
 *
 * @param from the first slot of the range
 * @param members in ascending order, at least one
 * @param requests the latest request of each recent operator
 */
public record Configuration(long from, List<NodeId> members, List<RequestId> requests) {
    public Configuration {
        members = List.copyOf(members);
        requests = List.copyOf(requests);
    }
}
