package dev.drydock.program.node;

import dev.drydock.engine.node.guest.ClientTrace;
import dev.drydock.engine.node.guest.PreparedGuest;
import dev.drydock.program.child.Child;
import dev.drydock.program.child.Turn;
import dev.drydock.program.service.ProgramService;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.InputException;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Reply;
import dev.drydock.protocol.StateView;
import dev.drydock.protocol.guest.GuestFailure;
import dev.drydock.protocol.guest.Host;
import dev.drydock.protocol.text.ShortText;
import dev.drydock.protocol.text.TimeText;
import dev.drydock.protocol.workload.WorkloadCommand;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * One boot of a program as a node. Clients' requests wait until it has answered {@code init} and {@code topology}. Messages
 * of nodes and services do not, because it may need them to answer.
 */
public final class ProgramGuest implements PreparedGuest {
    /** The time for an answer to {@code init} or {@code topology}, as in Maelstrom. */
    private static final long SETUP_NANOS = 10_000_000_000L;

    /**
     * The shorter limit for a program that only waits for input: it has no timer, and has sent nothing to a node or a
     * service. It is unlikely to answer later, and a short trial would end before {@link #SETUP_NANOS}.
     */
    private static final long IDLE_NANOS = 1_000_000_000L;

    private static final int LONGEST_ID = 40;

    private final NodeId self;
    private final NodeNames names;
    private final MessageIds messageIds;
    private final Child child;
    private final Host host;
    private final Deque<ClientRequest> held = new ArrayDeque<>();
    private final Inflow inflow = new Inflow();
    private final LastLines input = new LastLines("Its last input", 0, 1);
    private final LastLines output = new LastLines("Its last lines on standard output", 0, 3);
    private final LastLines errors = new LastLines("Its last lines on standard error", 8, 12);

    /** The request that must be answered before those of clients are delivered; null once the node is ready. */
    private Rpc awaited = Rpc.INIT;

    private Host.Scheduled impatience = () -> {};
    private Host.Scheduled wake = () -> {};
    private long delivered;
    private boolean hasAsked;

    /** Takes over a program that has just been started. Its first turn is a task, so that a failure in it still closes it. */
    public ProgramGuest(NodeId self, NodeNames names, MessageIds messageIds, Child child, Host host) {
        this.self = self;
        this.names = names;
        this.messageIds = messageIds;
        this.child = child;
        this.host = host;
        host.execute(() -> prepare(Rpc.INIT, Call.init(self, names, messageIds)));
    }

    private void prepare(Rpc rpc, Envelope request) {
        awaited = rpc;
        impatience = failAfter(SETUP_NANOS);
        deliverFromClient(request);
    }

    private Host.Scheduled failAfter(long nanos) {
        return host.schedule(nanos, () -> {
            throw failure("did not answer " + awaited.type() + " within " + TimeText.seconds(nanos) + ". It must print "
                    + awaited.type() + "_ok with in_reply_to, end the line, and flush standard output");
        });
    }

    @Override
    public void receive(NodeId from, Object message) {
        Envelope envelope = (Envelope) message;
        try {
            if (ProgramService.named(envelope.src()).isEmpty()) {
                inflow.addMessage(host.now());
            }
            // A service replies to src, where a node that forwards a request may have left the client's id.
            if (envelope.dest().equals(names.id(self))) {
                deliver(envelope);
            } else {
                route(envelope);
            }
        } catch (Violation violation) {
            throw failure(violation.getMessage());
        }
    }

    @Override
    public void request(ClientRequest request) {
        inflow.addRequest(host.now());
        held.add(request);
        release();
    }

    @Override
    public boolean isReady() {
        return awaited == null;
    }

    private void release() {
        while (awaited == null && !held.isEmpty()) {
            ClientRequest request = held.remove();
            Envelope message = Call.message(request, self, names, messageIds);
            if (request.command() instanceof WorkloadCommand.Neighbours) {
                prepare(Rpc.TOPOLOGY, message);
            } else {
                deliverFromClient(message);
            }
        }
    }

    private void deliverFromClient(Envelope message) {
        if (host instanceof ClientTrace trace) {
            trace.fromClient(message.src(), message);
        }
        deliver(message);
    }

    private void deliver(Envelope message) {
        String line = message.line(delivered++);
        input.add(line);
        advance(Optional.of(line));
    }

    private void advance(Optional<String> line) {
        wake.cancel();
        Turn turn = child.advance(host.now(), host.wallClock(), line);
        turn.errors().forEach(host::log);
        errors.addAll(turn.errors());
        for (String written : turn.output()) {
            output.add(written);
            try {
                Envelope message = Envelope.parse(written);
                requireSource(message.src());
                route(message);
            } catch (Violation violation) {
                throw failure(violation.getMessage());
            }
        }
        if (turn.end().isPresent()) {
            throw ended(turn.end().get());
        }
        if (turn.deadline().isPresent()) {
            wake = host.schedule(turn.deadline().getAsLong() - host.now(), () -> advance(Optional.empty()));
        } else if (awaited != null && !hasAsked) {
            wake = failAfter(IDLE_NANOS);
        }
    }

    private void requireSource(String id) {
        if (names.node(id).isEmpty()
                && !messageIds.isClient(id)
                && ProgramService.named(id).isEmpty()) {
            throw new Violation("sent a message from \"" + ShortText.start(id, LONGEST_ID)
                    + "\", which does not exist; set src to the node_id that init gave it, \"" + names.id(self) + "\"");
        }
    }

    /** The network sees this node as the sender, whatever {@code src} says. */
    private void route(Envelope message) {
        Optional<NodeId> node = names.node(message.dest());
        Optional<ProgramService> service = ProgramService.named(message.dest());
        if (node.isPresent()) {
            hasAsked = true;
            host.send(node.get(), message);
        } else if (messageIds.isClient(message.dest())) {
            toClient(message);
        } else if (service.isPresent()) {
            hasAsked = true;
            host.ask(new ServiceNode(service.get()), message);
        } else {

            throw new Violation("sent a message to \"" + ShortText.start(message.dest(), LONGEST_ID)
                    + "\", which does not exist; dest must be a node of node_ids ("
                    + names.naming().range(names.count()) + "), a client or a service");
        }
    }

    /** Clients ignore messages that are not replies, such as gossip that a node sends back to the client. */
    private void toClient(Envelope message) {
        if (host instanceof ClientTrace trace) {
            trace.toClient(message.dest(), message);
        }
        ObjectNode body = message.fields();
        JsonNode replyTo = body.path("in_reply_to");
        Optional<Call> call =
                Rpc.isWhole(replyTo) ? messageIds.call(message.dest(), replyTo.longValue()) : Optional.empty();
        String type = body.path("type").isString() ? body.get("type").asString() : "";
        if (call.isPresent()) {
            answer(call.get(), call.get().rpc().reply(body));
        } else if (type.endsWith("_ok") || type.equals("error")) {
            throw new Violation("sent " + ShortText.start(type, LONGEST_ID) + " to " + message.dest()
                    + (replyTo.isMissingNode() ? " without in_reply_to" : " with an in_reply_to that fits no request")
                    + "; it must be the msg_id of the client's request. Maelstrom only ignores such an answer");
        }
    }

    private void answer(Call call, Reply reply) {
        if (!call.isSetup()) {
            host.reply(call.id(), reply);
        } else if (call.rpc() == awaited) {
            if (!Rpc.isSuccess(reply)) {
                throw new Violation(
                        "answered " + awaited.type() + " with an error; it must send " + awaited.type() + "_ok");
            }
            awaited = null;
            impatience.cancel();
            host.execute(this::release);
        }
    }

    private InputException ended(Turn.End end) {
        return switch (end.kind()) {
            case EXITED ->
                failure(end.what() + (awaited == Rpc.INIT ? " before it answered init" : "")
                        + ". A node must run until the trial ends");
            case LOOPED, FLOODED -> failure(end.what());
            // The program has done nothing wrong.
            case REFUSED -> new InputException(told(end.what()));
        };
    }

    private GuestFailure failure(String what) {
        return new GuestFailure(told(what));
    }

    private String told(String what) {
        return names.id(self) + " " + what + "." + input.text() + output.text() + errors.text();
    }

    @Override
    public StateView view() {
        return StateView.of(List.of(new StateView.Fact("node_id", names.id(self))));
    }

    @Override
    public void close() {
        child.close();
    }
}
