package dev.drydock.live.balancer;

import dev.drydock.engine.balance.TimelineNotes;
import dev.drydock.live.discovery.ListFollower;
import dev.drydock.live.http.Draws;
import dev.drydock.live.http.Exchange;
import dev.drydock.live.http.HeaderText;
import dev.drydock.live.http.HttpException;
import dev.drydock.live.http.HttpPort;
import dev.drydock.live.http.Loop;
import dev.drydock.live.http.WorkHeaders;
import dev.drydock.live.plan.BalancerPart;
import dev.drydock.live.plan.Plans;
import dev.drydock.live.process.Events;
import dev.drydock.live.process.InternalErrors;
import dev.drydock.live.process.LiveEvent.What;
import dev.drydock.live.process.ProcessContext;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A balancer as a process. Forwards {@code /work} to a server, answers {@code GET /healthz} itself, and accepts {@code
 * POST /idle} from servers that have the run's token.
 */
public final class BalancerProcess implements AutoCloseable {
    private final Loop loop;
    private final BalancerPart part;
    private final byte[] authorization;
    private final List<Upstream> upstreams = new ArrayList<>();
    private final TimelineNotes notes;
    private final Draws draws;
    private final ReportedState reported;

    private Proxy proxy;
    private HttpPort port;
    private Optional<ListFollower> follower = Optional.empty();

    private BalancerProcess(Loop loop, ProcessContext context, BalancerPart part) {
        this.loop = loop;
        this.part = part;
        this.authorization = ("Bearer " + context.plan().token()).getBytes(StandardCharsets.UTF_8);
        this.draws = new Draws(part.seed());
        part.servers().forEach(server -> upstreams.add(new Upstream(loop, server, part.limits(), draws.split())));
        this.notes = new TimelineNotes(
                part.service(), part.count(), text -> context.events().emit(What.REMARK, text));
        this.reported = new ReportedState(part.registry().isPresent() ? 0 : upstreams.size());
        this.proxy = new Proxy(loop, part, upstreams, notes, draws.split(), reported);
    }

    /**
     * Starts the balancer.
     *
     * @throws IOException when it cannot listen
     * @throws IllegalArgumentException when its policy cannot be used live; the message is for the user
     */
    public static BalancerProcess start(ProcessContext context, BalancerPart part) throws IOException {
        Loop loop = new Loop("balancer", InternalErrors::report);
        try {
            BalancerProcess balancer = loop.call(() -> new BalancerProcess(loop, context, part));
            balancer.port = HttpPort.open(
                    loop,
                    part.address(),
                    part.limits(),
                    balancer::handle,
                    (who, why) -> context.events().emit(What.REFUSED, who + ": " + why));
            balancer.follower = part.registry()
                    .map(link -> ListFollower.start(
                            part, link, servers -> loop.execute(() -> balancer.listed(servers, context.events()))));
            BalancerControl.registerAll(context, loop, balancer);
            return balancer;
        } catch (IOException | RuntimeException e) {
            loop.close();
            throw e;
        }
    }

    private void listed(List<Integer> servers, Events events) {
        events.emit(What.LISTED, Plans.json().writeValueAsString(servers));
        proxy.list(servers.stream().mapToInt(Integer::intValue).toArray());
    }

    /** Returns the numbers of the listed servers. */
    int[] listed() {
        return reported.listed();
    }

    private void handle(Exchange exchange) throws HttpException {
        switch (exchange.path()) {
            case "/work" -> proxy.begin(exchange);
            case "/healthz" -> {
                exchange.require("GET, HEAD");
                exchange.answer(200, new HeaderText());
            }
            case "/idle" -> {
                exchange.require("POST");
                handleIdle(exchange);
            }
            default -> throw new HttpException(404, "unknown path; use /work or /healthz");
        }
    }

    private void handleIdle(Exchange exchange) throws HttpException {
        String shown = exchange.headers().value("authorization");
        if (shown == null || !MessageDigest.isEqual(shown.getBytes(StandardCharsets.UTF_8), authorization)) {
            throw HttpException.unauthorized();
        }
        int server = (int) exchange.headers().number(WorkHeaders.SERVER, -1, 0, upstreams.size() - 1);
        if (server < 0) {
            throw new HttpException(400, WorkHeaders.SERVER + " must be the number of the idle server");
        }
        upstreams.get(server).receive(() -> proxy.markIdle(server));
        exchange.answer(200, new HeaderText());
    }

    /** Sets the beginning of the run. Everything learned or measured before is discarded. */
    void begin(long at) {
        follower.ifPresent(ListFollower::begin);
        loop.timer(() -> {
                    proxy.close();
                    proxy = new Proxy(loop, part, upstreams, notes, draws.split(), reported);
                })
                .at(at);
    }

    /** Returns the current proxy. */
    Proxy proxy() {
        return proxy;
    }

    BalancerPart part() {
        return part;
    }

    @Override
    public void close() {
        follower.ifPresent(ListFollower::close);
        loop.call(() -> {
            port.close();
            proxy.close();
            upstreams.forEach(Upstream::close);
            return true;
        });
        loop.close();
    }
}
