package dev.drydock.check.explore;

import dev.drydock.check.schedule.Word;
import dev.drydock.protocol.Administration;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.Command;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.RequestId;
import dev.drydock.protocol.SearchBounds;
import dev.drydock.protocol.SearchBounds.Bound;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** The requests that clients and operators can send in a search. Writes are used in order, since their values are alike. */
final class Requests {
    final Stimulus[] writes;
    final Stimulus[] reads;
    /** For the first request of an operator, for the second, and so on: all that it could be. */
    final Stimulus[][] changes;
    /** By the number of records that are kept. */
    private final List<Stimulus> corruptions = new ArrayList<>();

    private final Nodes<?, ?> nodes;
    private long session;

    Requests(Nodes<?, ?> nodes, SearchBounds bounds) {
        this.nodes = nodes;
        writes = new Stimulus[bounds.get(Bound.WRITES)];
        Arrays.setAll(writes, write -> request(++session, 1, Word.write("w" + (write + 1))));
        reads = new Stimulus[bounds.get(Bound.READS)];
        Arrays.setAll(reads, read -> request(++session, -1, Word.read()));
        changes = new Stimulus[bounds.get(Bound.CHANGES)][];
        for (int change = 0; change < changes.length; change++) {
            session++;
            changes[change] = administrations(bounds.nodes()).stream()
                    .map(command -> request(session, 1, command))
                    .toArray(Stimulus[]::new);
        }
    }

    private Stimulus request(long client, long sequence, Command command) {
        return nodes.stimulus(new Stimulus.Request(new ClientRequest(new RequestId(client, sequence), command)));
    }

    synchronized Stimulus corruption(int kept) {
        while (corruptions.size() <= kept) {
            corruptions.add(nodes.stimulus(new Stimulus.Corruption(corruptions.size())));
        }
        return corruptions.get(kept);
    }

    private static List<Administration> administrations(int count) {
        List<Administration> all = new ArrayList<>();
        List<NodeId> ids = IntStream.rangeClosed(1, count).mapToObj(NodeId::new).toList();
        for (NodeId node : ids) {
            all.add(new Administration.AddMember(node));
            all.add(new Administration.RemoveMember(node));
            all.add(new Administration.TransferLeadership(Optional.of(node)));
        }
        for (int subset = 1; subset < 1 << count; subset++) {
            int bits = subset;
            all.add(new Administration.ChangeMembers(ids.stream()
                    .filter(node -> ((bits >> (node.number() - 1)) & 1) != 0)
                    .toList()));
        }
        return all;
    }
}
