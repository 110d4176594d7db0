package dev.example.kraft;

import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Note;
import dev.drydock.protocol.Role;
import dev.drydock.protocol.Start;
import dev.drydock.protocol.StateView;
import dev.drydock.protocol.guest.Guest;
import dev.drydock.protocol.guest.Host;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.message.FetchSnapshotResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.raft.QuorumState;
import org.apache.kafka.raft.RaftResponse;

/** One voter of a static KRaft quorum, from its boot to its crash. */
final class KraftGuest implements Guest {
    private final Host host;
    private final boolean strict;
    private final Shim kraft;
    private final KeyValueMachine machine;
    private final QuorumState quorum;
    private Note.RoleChanged noted;

    KraftGuest(KraftOptions options, Start start, Host host) {
        this.host = host;
        this.strict = options.strict();
        if (start.condition() == Start.Condition.CORRUPT) {
            host.halt("its journal is corrupt");
        }
        kraft = new Shim(options, start, host, this::turn);
        quorum = Internals.quorum(kraft.client);
        machine = new KeyValueMachine(options, start, host, kraft);
        // This wakes the loop for its first turn.
        kraft.client.register(machine);
    }

    private void turn() {
        kraft.client.poll();
        kraft.transport.sendRequests();
        var now = new Note.RoleChanged(role(), quorum.epoch());
        if (!now.equals(noted)) {
            noted = now;
            host.note(now);
        }
    }

    private Role role() {
        if (quorum.isLeader()) {
            return Role.LEADER;
        } else if (quorum.isCandidate()) {
            return Role.CANDIDATE;
        }
        return Shim.asksForPreVotes(quorum) ? Role.PRE_CANDIDATE : Role.FOLLOWER;
    }

    @Override
    public void receive(NodeId from, Object message) {
        Packet packet = (Packet) message;
        if (packet.isRequest()) {
            kraft.transport.answer(
                    from, packet, kraft.handle(packet.call(), packet.decode()).thenApply(this::body));
        } else {
            kraft.transport.receive(packet);
        }
    }

    /** KRaft's refusal of a snapshot lacks a required field. A real controller then sends a general error instead. */
    private ApiMessage body(RaftResponse response) {
        boolean incomplete = response.data() instanceof FetchSnapshotResponseData snapshot
                && snapshot.topics().stream()
                        .flatMap(topic -> topic.partitions().stream())
                        .anyMatch(part -> part.unalignedRecords() == null);
        return incomplete && !strict
                ? new FetchSnapshotResponseData().setErrorCode(Errors.UNKNOWN_SERVER_ERROR.code())
                : response.data();
    }

    @Override
    public void request(ClientRequest request) {
        machine.serve(request);
    }

    @Override
    public Optional<String> reached() {
        return Optional.of(machine.reached());
    }

    @Override
    public StateView view() {
        return StateView.of(List.of(
                new StateView.Fact("epoch", String.valueOf(quorum.epoch())),
                new StateView.Fact("applied", machine.reached())));
    }
}
