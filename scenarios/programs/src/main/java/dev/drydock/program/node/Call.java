package dev.drydock.program.node;

import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.CommandText;
import dev.drydock.protocol.InputException;
import dev.drydock.protocol.KeyValueCommand;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.RequestId;
import dev.drydock.protocol.workload.WorkloadCommand;
import java.util.List;
import java.util.function.Consumer;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** A request to a program. */
record Call(RequestId id, Rpc rpc) {
    /** Requests that prepare a node come from c0, and have the sequence number 0, which no client uses. */
    private static final RequestId SETUP = new RequestId(0, 0);

    String client() {
        return "c" + id.session();
    }

    boolean isSetup() {
        return rpc == Rpc.INIT || rpc == Rpc.TOPOLOGY;
    }

    /** Returns the first message of each boot. */
    static Envelope init(NodeId to, NodeNames names, MessageIds ids) {
        return new Draft(
                        SETUP,
                        Rpc.INIT,
                        body -> names.ids()
                                .forEach(body.put("node_id", names.id(to)).putArray("node_ids")::add))
                .to(names.id(to), ids);
    }

    /** Returns the message for a request. */
    static Envelope message(ClientRequest request, NodeId node, NodeNames names, MessageIds ids) {
        return draft(request, names).to(names.id(node), ids);
    }

    private static Draft draft(ClientRequest request, NodeNames names) {
        RequestId id = request.id();
        return switch (request.command()) {
            case KeyValueCommand.Get get -> new Draft(id, Rpc.READ, body -> body.set("key", Numbers.key(get.key())));
            case KeyValueCommand.Put put ->
                new Draft(
                        id,
                        Rpc.WRITE,
                        body -> body.set("key", Numbers.key(put.key())).set("value", Numbers.value(put.value())));
            case KeyValueCommand.Cas cas ->
                new Draft(
                        id,
                        Rpc.CAS,
                        body -> body.set("key", Numbers.key(cas.key()))
                                .set("from", Numbers.expected(cas.expected()))
                                .set("to", Numbers.value(cas.value())));
            case WorkloadCommand.Echo echo -> new Draft(id, Rpc.ECHO, body -> body.put("echo", echo.text()));
            case WorkloadCommand.Generate generate -> new Draft(id, Rpc.GENERATE, body -> {});
            case WorkloadCommand.Neighbours all ->
                new Draft(SETUP, Rpc.TOPOLOGY, body -> topology(all, names, body.putObject("topology")));
            case WorkloadCommand.Broadcast sent ->
                new Draft(id, Rpc.BROADCAST, body -> body.put("message", sent.message()));
            case WorkloadCommand.ReadMessages read -> new Draft(id, Rpc.READ_MESSAGES, body -> {});
            case WorkloadCommand.AddElement add -> new Draft(id, Rpc.ADD, body -> body.put("element", add.element()));
            case WorkloadCommand.ReadElements read -> new Draft(id, Rpc.READ_ELEMENTS, body -> {});
            case WorkloadCommand.AddDelta add -> new Draft(id, Rpc.ADD, body -> body.put("delta", add.delta()));
            case WorkloadCommand.ReadCounter read -> new Draft(id, Rpc.READ_COUNTER, body -> {});
            case WorkloadCommand.Send send ->
                new Draft(id, Rpc.SEND, body -> body.put("key", send.key()).put("msg", send.message()));
            case WorkloadCommand.Poll poll ->
                new Draft(id, Rpc.POLL, body -> poll.offsets().forEach(body.putObject("offsets")::put));
            case WorkloadCommand.CommitOffsets commit ->
                new Draft(id, Rpc.COMMIT_OFFSETS, body -> commit.offsets().forEach(body.putObject("offsets")::put));
            case WorkloadCommand.ListCommittedOffsets list ->
                new Draft(id, Rpc.LIST_COMMITTED_OFFSETS, body -> list.keys().forEach(body.putArray("keys")::add));
            case WorkloadCommand.Transaction transaction ->
                new Draft(
                        id,
                        TransactionFields.rpc(transaction.steps()),
                        body -> TransactionFields.write(transaction.steps(), body.putArray("txn")));
            default ->
                throw new InputException("a program takes only the requests of Maelstrom's workloads, not "
                        + CommandText.of(request.command()));
        };
    }

    /** Gives the places to the ids in their order, so that n0 is the corner of a grid and the root of a tree. */
    private static void topology(WorkloadCommand.Neighbours all, NodeNames names, ObjectNode map) {
        List<String> ids = names.ids();
        for (int i = 0; i < ids.size(); i++) {
            ArrayNode list = map.putArray(ids.get(i));
            all.neighbours().get(i).forEach(other -> list.add(ids.get(other.number() - 1)));
        }
    }

    private record Draft(RequestId id, Rpc rpc, Consumer<ObjectNode> fields) {
        Envelope to(String node, MessageIds ids) {
            ObjectNode body = Envelope.body(rpc.type());
            fields.accept(body);
            Call call = new Call(id, rpc);
            return Envelope.of(call.client(), node, body.put("msg_id", ids.of(call)));
        }
    }
}
