package dev.drydock.live.conduct;

import dev.drydock.engine.node.ClientReply;
import dev.drydock.live.load.ClientNetwork;
import dev.drydock.live.load.NodeReplies;
import dev.drydock.live.plan.Address;
import dev.drydock.live.plan.StoreLoadPart;
import dev.drydock.protocol.Administration;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Reply;
import dev.drydock.protocol.RequestId;
import dev.drydock.sim.node.Membership;
import dev.drydock.sim.operator.Agenda;
import dev.drydock.sim.operator.Operator;
import dev.drydock.sim.operator.OperatorObserver;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/** The operator of a live group. Sends its requests to the nodes over HTTP, as a user would. */
final class LiveOperator extends Operator {
    /** A session number that neither clients nor nodes use. */
    private static final long LIVE_SESSION = (1L << 62) - 1;

    final Membership membership;

    private final RunWorld world;
    private final List<Address> addresses;
    private final Control control;
    private final ClientNetwork network;

    /**
     * Creates an operator that has not started.
     *
     * @param addresses client address of each node, ordered by node number
     */
    LiveOperator(
            RunWorld world,
            Agenda agenda,
            LiveNodes group,
            OperatorObserver observer,
            List<Address> addresses,
            StoreLoadPart.Site site,
            Control control) {
        super(world, agenda, group, group.membership(), observer);
        this.membership = group.membership();
        this.world = world;
        this.addresses = addresses;
        this.control = control;
        this.network = new ClientNetwork(
                List.of(site), world, (time, action) -> world.timer(action).arm(time - world.now()));
        group.onImpair(worse -> network.impair(worse.loss(), worse.reorder(), worse.slower()));
    }

    @Override
    protected void send(int node) {
        ClientRequest request = request();
        network.carry(0, node + 1, false, request.bytes(), () -> post(node, request));
    }

    private void post(int node, ClientRequest request) {
        control.post(
                addresses.get(node),
                "/admin/members",
                json(request),
                answer -> NodeReplies.read(answer.statusCode(), answer.body(), LiveOperator::done)
                        .ifPresent(reply -> world.execute(() -> handle(node, request.id(), reply))));
    }

    private static Optional<Administration.Done> done(JsonNode json) {
        return json.path("done").asBoolean(false) ? Optional.of(new Administration.Done()) : Optional.empty();
    }

    private void handle(int node, RequestId id, Reply reply) {
        network.carry(0, node + 1, true, new ClientReply(id, reply).bytes(), () -> {
            if (isAsking(id)) {
                receive(node, reply);
            }
        });
    }

    private static Map<String, Object> json(ClientRequest request) {
        Map<String, Object> json = new TreeMap<>();
        json.put("session", LIVE_SESSION);
        json.put("sequence", request.id().sequence());
        switch ((Administration) request.command()) {
            case Administration.AddMember(NodeId member) -> json.put("add", member.toString());
            case Administration.RemoveMember(NodeId member) -> json.put("remove", member.toString());
            case Administration.ChangeMembers(List<NodeId> members) ->
                json.put("members", members.stream().map(NodeId::toString).toList());
            case Administration.TransferLeadership(Optional<NodeId> to) ->
                json.put("transfer", to.map(NodeId::toString).orElse(null));
        }
        return json;
    }
}
