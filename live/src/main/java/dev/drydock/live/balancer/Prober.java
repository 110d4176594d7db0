package dev.drydock.live.balancer;

import dev.drydock.live.http.Draws;
import dev.drydock.live.http.HeaderText;
import dev.drydock.live.http.Headers;
import dev.drydock.live.http.HttpException;
import dev.drydock.live.http.HttpPeer;
import dev.drydock.live.http.Loop;
import dev.drydock.live.http.LoopTimer;
import dev.drydock.live.http.WorkHeaders;
import dev.drydock.live.plan.BalancerPart;
import dev.drydock.live.plan.BalancerPart.ProbePlan;
import dev.drydock.live.plan.Delays;
import dev.drydock.protocol.balance.Load;
import java.util.List;

/** Sends the probes that the policy requests: {@code GET /load}, independent of any client request. */
final class Prober {
    /**
     * Limits for each server: the number of probes in progress, and the time for an answer besides the planned
     * delays. Further probes count as lost.
     */
    private static final int MOST_OPEN = 1_000;

    private static final long PATIENCE_NANOS = 1_000_000_000L;

    private final Loop loop;
    private final ProbePlan plan;
    private final List<Upstream> upstreams;
    private final Proxy proxy;
    private final Draws draws;
    private final int[] open;

    Prober(Loop loop, BalancerPart part, List<Upstream> upstreams, Proxy proxy, Draws draws) {
        this.loop = loop;
        this.plan = part.probes();
        this.upstreams = upstreams;
        this.proxy = proxy;
        this.draws = draws;
        this.open = new int[upstreams.size()];
    }

    void send(int server) {
        if (open[server] < MOST_OPEN && !(plan.loss() > 0 && draws.nextDouble() < plan.loss())) {
            new Probe(server).send();
        }
    }

    private final class Probe implements Upstream.Listener {
        private final int server;
        private final LoopTimer patience = loop.timer(this::giveUp);
        private HttpPeer.Call call;

        Probe(int server) {
            this.server = server;
        }

        void send() {
            open[server]++;
            HeaderText headers = new HeaderText();
            if (plan.costNanos() > 0) {
                headers.with(WorkHeaders.COST, plan.costNanos());
            }
            Upstream upstream = upstreams.get(server);
            Delays delay = plan.delay().orElse(upstream.place().delay());
            patience.arm(PATIENCE_NANOS + 2 * delay.longest());
            call = upstream.send(Upstream.Message.get("/load", headers), delay, this);
        }

        private void giveUp() {
            open[server]--;
            call.cancel();
        }

        @Override
        public void answered(int status, Headers headers, byte[] body) {
            over();
            try {
                Load load = status == 200 ? WorkHeaders.readLoad(headers) : null;
                if (load != null) {
                    proxy.probed(server, load);
                }
            } catch (HttpException e) {
                // Counts as lost.
            }
        }

        @Override
        public void failed(boolean refused) {
            over();
        }

        private void over() {
            open[server]--;
            patience.cancel();
        }
    }
}
