package dev.drydock.sim.registry.lease;

import dev.drydock.engine.Boot;
import dev.drydock.engine.Life;
import dev.drydock.engine.client.Client;
import dev.drydock.engine.client.LeaderSearch;
import dev.drydock.engine.node.ClientReply;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.Command;
import dev.drydock.protocol.RequestId;
import dev.drydock.protocol.Result;
import dev.drydock.protocol.Sessions;
import dev.drydock.record.TraceEvent.What;
import dev.drydock.sim.network.Network;
import dev.drydock.sim.node.Surroundings;
import dev.drydock.sim.registry.ClientSessions;
import dev.drydock.sim.trace.Tracing;
import java.util.function.Consumer;

/**
 * A client of the group with a session of its own. It has at most one request at a time, which it repeats until it is
 * answered or replaced by the next one.
 */
final class GroupClient extends Client {
    /** That of the process in which it runs. */
    final Life life = new Life();

    private final Surroundings around;
    private final ClientSessions sessions;
    private final int number;
    private final String name;
    private long session;
    private long lastWrite;
    private long lastRead;
    private ClientRequest request;
    private Consumer<Result> then;

    /**
     * Creates a client without a request.
     *
     * @param number among the clients of the registry, from 0
     * @param name in traces
     */
    GroupClient(Surroundings around, ClientSessions sessions, int number, String name, long timeoutNanos) {
        super(around.simulation(), number % around.nodes().size(), timeoutNanos);
        this.around = around;
        this.sessions = sessions;
        this.number = number;
        this.name = name;
        this.session = sessions.first(number);
    }

    /** Sends a request, which replaces an earlier one without an answer. */
    void ask(Command command, Consumer<Result> whenAnswered) {
        // A node that has not answered the earlier request is skipped.
        int node = isAwaiting() ? after(target()) : target();
        request(command, whenAnswered, node);
    }

    private void request(Command command, Consumer<Result> whenAnswered, int node) {
        long sequence = command.readOnly() ? --lastRead : ++lastWrite;
        request = new ClientRequest(new RequestId(session, sequence), command);
        then = whenAnswered;
        ask(node);
    }

    /** Cancels the request. */
    void forget() {
        request = null;
        end();
    }

    /** True if the client waits for an answer. */
    boolean isAsking() {
        return request != null;
    }

    @Override
    protected Boot sender() {
        return life.boot();
    }

    @Override
    protected void send(int node) {
        Tracing tracing = around.tracing();
        if (tracing.on()) {
            tracing.tell(What.REQUEST, name, "n" + (node + 1), request);
        }
        Network network = around.network();
        network.send(network.site(session), node, request.bytes(), request);
    }

    /** Handles an answer of a node to one of this client's sessions. */
    void receive(int from, ClientReply answer) {
        if (request != null && request.id().equals(answer.request())) {
            if (around.tracing().on()) {
                around.tracing().tell(What.REPLY, name, "n" + (from + 1), answer.reply());
            }
            receive(from, answer.reply());
        }
    }

    @Override
    protected void answered(int from, Result result) {
        if (result instanceof Sessions.Expired) {
            // The group has forgotten the session, or does not know its start: the request is repeated in a new
            // session.
            session = sessions.next(session);
            lastWrite = 0;
            request(request.command(), then, target());
        } else {
            forget();
            target(from);
            then.accept(result);
        }
    }

    @Override
    protected int after(int node) {
        return around.membership().following(node);
    }

    @Override
    protected long pauseNanos(int times) {
        return LeaderSearch.pause(times, sessions.random());
    }

    @Override
    protected void giveUp() {
        throw new IllegalStateException("a client of the registry never gives up");
    }

    /** Returns the number among the clients of the registry, from 0. */
    int number() {
        return number;
    }
}
