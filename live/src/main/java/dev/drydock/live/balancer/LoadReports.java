package dev.drydock.live.balancer;

import dev.drydock.engine.World;
import dev.drydock.engine.balance.BulletinBoard;
import dev.drydock.live.http.Draws;
import dev.drydock.live.http.HeaderText;
import dev.drydock.live.http.Headers;
import dev.drydock.live.http.HttpException;
import dev.drydock.live.http.HttpPeer;
import dev.drydock.live.http.WorkHeaders;
import dev.drydock.live.plan.BalancerPart.BoardPlan;
import dev.drydock.live.plan.Delays;
import dev.drydock.protocol.balance.Load;
import java.util.List;

/**
 * Collects load reports of the servers at {@link WorkHeaders#REPORT_PATH}, for policies that use periodic reports.
 * As in the simulator, the latency between balancer and server does not delay them.
 */
final class LoadReports {
    /** A server whose machine has died neither answers nor closes its connections. */
    private static final long PATIENCE_NANOS = 1_000_000_000L;

    private final World world;
    private final List<Upstream> upstreams;
    private final BulletinBoard board;
    /** By server: the request for a report that is in transit; null if there is none. */
    private final Asked[] asked;

    private record Asked(long at, HttpPeer.Call call) {}

    LoadReports(World world, BoardPlan plan, List<Upstream> upstreams) {
        this.world = world;
        this.upstreams = upstreams;
        this.asked = new Asked[upstreams.size()];
        this.board = new BulletinBoard(
                world, asked.length, plan.refreshNanos(), plan.apart(), new Draws(plan.seed()), this::ask);
    }

    BulletinBoard board() {
        return board;
    }

    private void ask(int server) {
        long at = world.now();
        if (asked[server] != null) {
            if (at - asked[server].at() < PATIENCE_NANOS) {
                return;
            }
            asked[server].call().cancel();
        }
        HttpPeer.Call call = upstreams
                .get(server)
                .send(
                        Upstream.Message.get(WorkHeaders.REPORT_PATH, new HeaderText()),
                        Delays.NONE,
                        new Upstream.Listener() {
                            @Override
                            public void answered(int status, Headers headers, byte[] body) {
                                asked[server] = null;
                                try {
                                    Load load = status == 200 ? WorkHeaders.readLoad(headers) : null;
                                    if (load != null) {
                                        long busyNanos = headers.number(WorkHeaders.BACKLOG, 0, 0, Long.MAX_VALUE);
                                        board.report(server, at, load.requests(), busyNanos);
                                    }
                                } catch (HttpException e) {
                                    // The last report remains valid.
                                }
                            }

                            @Override
                            public void failed(boolean refused) {
                                asked[server] = null;
                            }
                        });
        asked[server] = new Asked(at, call);
    }
}
