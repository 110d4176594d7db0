package dev.drydock.live.balancer;

import dev.drydock.live.http.Draws;
import dev.drydock.live.http.HeaderText;
import dev.drydock.live.http.Headers;
import dev.drydock.live.http.HttpPeer;
import dev.drydock.live.http.Loop;
import dev.drydock.live.plan.BalancerPart.ServerPlace;
import dev.drydock.live.plan.Delays;
import dev.drydock.live.plan.HttpLimits;

/** The connection to one server, with the planned network delay in both directions. */
final class Upstream implements AutoCloseable {
    private final Loop loop;
    private final ServerPlace place;
    private final HttpPeer peer;
    private final Draws draws;

    Upstream(Loop loop, ServerPlace place, HttpLimits limits, Draws draws) {
        this.loop = loop;
        this.place = place;
        this.peer = new HttpPeer(loop, place.address(), limits);
        this.draws = draws;
    }

    /** Receives the result of a request. */
    interface Listener extends HttpPeer.Listener {
        /** This delay was added on the way to the server. */
        default void added(long nanos) {}

        /** The server answered before a cancellation reached it. */
        default void discarded(Headers answer) {}
    }

    ServerPlace place() {
        return place;
    }

    /** Sends a request with this delay. */
    HttpPeer.Call send(Message message, Delays delay, Listener listener) {
        if (delay.isNone()) {
            return message.to(peer, listener);
        }
        Delayed delayed = new Delayed(message, delay, listener);
        delayed.start();
        return delayed;
    }

    /** Sends a request with the server's delay. */
    HttpPeer.Call send(Message message, Listener listener) {
        return send(message, place.delay(), listener);
    }

    /** Sends a request with the server's delay, and ignores what becomes of it. */
    void tell(Message message) {
        send(message, new Listener() {
            @Override
            public void answered(int status, Headers headers, byte[] body) {}

            @Override
            public void failed(boolean refused) {}
        });
    }

    /** Handles a message that the server sent unasked, after the server's delay. */
    void receive(Runnable handler) {
        if (place.delay().isNone()) {
            handler.run();
        } else {
            loop.timer(handler).arm(place.delay().sample(draws::nextDouble));
        }
    }

    @Override
    public void close() {
        peer.close();
    }

    /** A request. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Message(String method, String path, HeaderText headers, byte[] body) {
        static final byte[] NOTHING = {};

        static Message get(String path, HeaderText headers) {
            return new Message("GET", path, headers, NOTHING);
        }

        private HttpPeer.Call to(HttpPeer peer, HttpPeer.Listener listener) {
            return peer.send(method, path, headers, body, listener);
        }
    }

    private final class Delayed implements HttpPeer.Call, HttpPeer.Listener {
        private final Message message;
        private final Delays delay;
        private final Listener listener;
        private HttpPeer.Call call;
        private boolean cancelled;

        /** True once the cancellation has reached the server, which it may do before the request. */
        private boolean withdrawn;

        Delayed(Message message, Delays delay, Listener listener) {
            this.message = message;
            this.delay = delay;
            this.listener = listener;
        }

        void start() {
            listener.added(travel(() -> {
                if (!withdrawn) {
                    call = message.to(peer, this);
                }
            }));
        }

        /** Runs an action after one way, and returns how long that takes. */
        private long travel(Runnable then) {
            long nanos = delay.sample(draws::nextDouble);
            loop.timer(then).arm(nanos);
            return nanos;
        }

        @Override
        public void sent() {
            if (!cancelled) {
                listener.sent();
            }
        }

        @Override
        public void begun() {
            if (!cancelled) {
                listener.begun();
            }
        }

        @Override
        public void answered(int status, Headers headers, byte[] body) {
            travel(() -> {
                if (cancelled) {
                    listener.discarded(headers);
                } else {
                    listener.answered(status, headers, body);
                }
            });
        }

        @Override
        public void failed(boolean refused) {
            travel(() -> {
                if (!cancelled) {
                    listener.failed(refused);
                }
            });
        }

        @Override
        public void cancel() {
            cancelled = true;
            travel(() -> {
                withdrawn = true;
                if (call != null) {
                    call.cancel();
                }
            });
        }
    }
}
