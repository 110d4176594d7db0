package dev.drydock.live.node;

import dev.drydock.live.http.Exchange;
import dev.drydock.live.http.HeaderText;
import dev.drydock.live.http.HttpException;
import dev.drydock.live.http.HttpPort;
import dev.drydock.live.http.Loop;
import dev.drydock.live.node.PendingRequest.Outcome;
import dev.drydock.live.plan.Address;
import dev.drydock.live.plan.HttpLimits;
import dev.drydock.live.process.InternalErrors;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.Reply;
import java.io.IOException;

/** Serves clients: JSON over HTTP/1.1, on one thread. */
final class ClientPort implements AutoCloseable {
    private final Handler handler;
    private final Loop loop;
    private final HttpPort port;

    /** Processes the requests that the port reads. */
    interface Handler {
        /** Accepts a request; returns false when too many are waiting. */
        boolean accept(PendingRequest pending);

        /** The client of an accepted request has disconnected. */
        void disconnected(PendingRequest pending);

        /** Returns the state of the node as JSON. */
        byte[] status();

        /** Returns true if this {@code Authorization} header permits administration of the group. */
        boolean mayAdministrate(String authorization);

        /** Counts a request that has ended. */
        void ended(String kind, Outcome how);
    }

    /**
     * Opens a port that listens immediately.
     *
     * @param events receives refused connections
     * @throws IOException when it cannot listen
     */
    ClientPort(Address at, Handler handler, HttpLimits limits, HttpPort.Refusals events) throws IOException {
        this.handler = handler;
        this.loop = new Loop("clients", InternalErrors::report);
        try {
            port = HttpPort.open(loop, at, limits, this::handle, events);
        } catch (IOException e) {
            loop.close();
            throw e;
        }
    }

    /**
     * Returns the limits for clients that write values of this length. A compare-and-set has two of them. With short
     * values, the limits bound the memory of a port to about 64 MiB.
     */
    static HttpLimits limits(int valueBytes) {
        return new HttpLimits(1_024, 1_024, 8_192, (64 << 10) + 2 * valueBytes, 10_000_000_000L);
    }

    /** Returns the number of open connections. */
    int connections() {
        return loop.call(port::connections);
    }

    private void handle(Exchange exchange) throws HttpException {
        String path = exchange.path();
        switch (path) {
            case "/kv/get", "/kv/put", "/kv/cas" -> ask(path.substring(4), exchange);
            case "/admin/members" -> {
                if (!handler.mayAdministrate(exchange.headers().value("authorization"))) {
                    handler.ended("admin", Outcome.REFUSED);
                    throw HttpException.unauthorized();
                }
                ask("admin", exchange);
            }
            case "/status" -> {
                exchange.require("GET, HEAD");
                exchange.answer(200, HeaderText.json(), handler.status());
            }
            default ->
                throw new HttpException(404, "unknown path; use /kv/get, /kv/put, /kv/cas, /admin/members or /status");
        }
    }

    private void ask(String kind, Exchange exchange) throws HttpException {
        exchange.require("POST");
        ClientRequest asked;
        try {
            asked = kind.equals("admin")
                    ? ClientJson.administration(exchange.body())
                    : ClientJson.request(kind, exchange.body());
        } catch (IllegalArgumentException e) {
            handler.ended(kind, Outcome.REFUSED);
            throw new HttpException(400, e.getMessage());
        }
        Waiting waiting = new Waiting(asked, kind, exchange);
        exchange.onDisconnect(() -> handler.disconnected(waiting));
        if (!handler.accept(waiting)) {
            waiting.answered(new Reply.Refused("too many requests are waiting"));
        }
    }

    /** A request that the node is processing. */
    private final class Waiting extends PendingRequest {
        private final String kind;
        private final Exchange exchange;

        Waiting(ClientRequest request, String kind, Exchange exchange) {
            super(request, exchange.arrived());
            this.kind = kind;
            this.exchange = exchange;
        }

        @Override
        void answered(Reply reply) {
            send(ClientAnswer.to(reply));
        }

        @Override
        void givenUp(String why) {
            send(ClientAnswer.unknown(why));
        }

        @Override
        void refusedAsHalted(String reason) {
            send(ClientAnswer.halted(reason));
        }

        private void send(ClientAnswer answer) {
            loop.execute(() -> {
                handler.ended(kind, answer.outcome());
                exchange.answer(answer.status(), HeaderText.json(), answer.body());
            });
        }
    }

    @Override
    public void close() {
        loop.call(() -> {
            port.close();
            return true;
        });
        loop.close();
    }
}
