package dev.drydock.live.load;

import dev.drydock.live.http.Headers;
import dev.drydock.live.http.HttpPeer;
import dev.drydock.live.http.Loop;
import dev.drydock.live.http.LoopTimer;
import dev.drydock.live.plan.Address;
import dev.drydock.live.plan.HttpLimits;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** HTTP connections to several addresses, with a limit for each. Further requests wait for a free connection. */
final class Connections {
    private static final long SWEEP_NANOS = 50_000_000;

    private final Loop loop;
    private final int most;
    private final HttpLimits limits;
    private final Map<Address, AddressQueue> queues = new LinkedHashMap<>();
    private final LoopTimer sweep;
    private boolean ranOut;

    /**
     * @param most connections per address
     */
    Connections(Loop loop, int most, HttpLimits limits) {
        this.loop = loop;
        this.most = most;
        this.limits = limits;
        this.sweep = loop.timer(this::sweep);
    }

    /** Sends a request when a connection is free. On the loop. */
    void send(Address to, OutgoingRequest exchange) {
        if (!sweep.isArmed()) {
            sweep.arm(SWEEP_NANOS);
        }
        queues.computeIfAbsent(to, AddressQueue::new).send(exchange);
    }

    /** Returns true if a request has ever waited for a connection. */
    boolean ranOut() {
        return ranOut;
    }

    private void sweep() {
        sweep.arm(SWEEP_NANOS);
        long now = loop.now();
        queues.values().forEach(queue -> queue.sweep(now));
    }

    /** Requests to one address, sent and waiting. */
    private final class AddressQueue {
        private final HttpPeer peer;
        private final Set<OutgoingRequest> sent = new LinkedHashSet<>();
        private final ArrayDeque<OutgoingRequest> waiting = new ArrayDeque<>();

        AddressQueue(Address address) {
            peer = new HttpPeer(loop, address, limits);
        }

        void send(OutgoingRequest exchange) {
            if (sent.size() >= most) {
                ranOut = true;
                waiting.add(exchange);
                return;
            }
            sent.add(exchange);
            exchange.call =
                    peer.send(exchange.method, exchange.path, exchange.headers, exchange.body, new HttpPeer.Listener() {
                        @Override
                        public void begun() {
                            exchange.begun();
                        }

                        @Override
                        public void answered(int status, Headers headers, byte[] body) {
                            over(exchange, () -> exchange.answered(status, headers, body));
                        }

                        @Override
                        public void failed(boolean refused) {
                            over(exchange, () -> exchange.failed(refused));
                        }
                    });
        }

        private void over(OutgoingRequest exchange, Runnable end) {
            sent.remove(exchange);
            end.run();
            if (!waiting.isEmpty() && sent.size() < most) {
                send(waiting.remove());
            }
        }

        private void sweep(long now) {
            boolean crowded = !waiting.isEmpty();
            while (!waiting.isEmpty() && waiting.peek().crowdedDeadline() - now <= 0) {
                waiting.remove().givenUp();
            }
            for (OutgoingRequest exchange : List.copyOf(sent)) {
                if ((crowded ? exchange.crowdedDeadline() : exchange.deadline) - now <= 0) {
                    exchange.call.cancel();
                    over(exchange, exchange::givenUp);
                }
            }
        }
    }
}
