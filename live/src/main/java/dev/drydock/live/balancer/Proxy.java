package dev.drydock.live.balancer;

import dev.drydock.engine.balance.BulletinBoard;
import dev.drydock.engine.balance.Dispatcher;
import dev.drydock.engine.balance.Roster;
import dev.drydock.engine.balance.TimelineNotes;
import dev.drydock.live.discovery.Unserved;
import dev.drydock.live.http.Draws;
import dev.drydock.live.http.Exchange;
import dev.drydock.live.http.HashKeys;
import dev.drydock.live.http.HeaderText;
import dev.drydock.live.http.Headers;
import dev.drydock.live.http.HttpException;
import dev.drydock.live.http.Loop;
import dev.drydock.live.http.LoopWorld;
import dev.drydock.live.http.WorkHeaders;
import dev.drydock.live.plan.BalancerPart;
import dev.drydock.live.plan.BalancerPart.BoardPlan;
import dev.drydock.protocol.balance.Ended;
import dev.drydock.protocol.balance.Load;
import dev.drydock.protocol.balance.Policy;
import dev.drydock.protocol.balance.Policy.Hears;
import dev.drydock.protocol.balance.Servers;
import dev.drydock.protocol.balance.Setup;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A live balancer: carries out the decisions of its policy over HTTP. For the loop's thread. */
final class Proxy extends Dispatcher<ProxyRequest, ProxyAttempt> implements AutoCloseable {
    private final Loop loop;
    private final BalancerPart part;
    private final List<Upstream> upstreams;
    private final Roster roster;
    private final HealthChecks checks;
    private final Prober prober;
    private final BulletinBoard board;

    private final BalancerMeasures measures;
    private final List<ProxyRequest> pending = new ArrayList<>();
    private final Deque<Integer> free = new ArrayDeque<>();
    /** By server: number of attempts and checks at the server or in transit. */
    private final int[] present;

    private final ReportedState reported;

    /** With a registry: the choices for each request that has failed. */
    private final List<List<Unserved.Pick>> failed = new ArrayList<>();

    private int inProgress;
    private long hedgeIds;
    /** True until the servers are first asked for reports, or this balancer is closed. */
    private boolean boardWaits = true;

    /**
     * Creates a balancer without any measurements.
     *
     * @param reported reports received before; kept up to date
     */
    Proxy(
            Loop loop,
            BalancerPart part,
            List<Upstream> upstreams,
            TimelineNotes notes,
            Draws seeds,
            ReportedState reported) {
        super(
                new LoopWorld(loop, seeds.nextLong()),
                new Setup(part.number(), part.count(), part.zone(), part.zones(), seeds.split()),
                setup -> Policies.create(part, setup),
                part.caller(),
                seeds.split());
        this.loop = loop;
        this.part = part;
        this.upstreams = upstreams;
        this.reported = reported;
        this.present = new int[upstreams.size()];
        this.measures = new BalancerMeasures(part, loop.now());
        this.prober = new Prober(loop, part, upstreams, this, seeds.split());
        this.board = new LoadReports(world(), part.board().orElse(BoardPlan.CURRENT), upstreams).board();
        this.checks = new HealthChecks(this, upstreams.size());
        List<Servers.Server> all = part.servers().stream()
                .map(server -> new Servers.Server(server.name(), server.weight(), server.zone()))
                .toList();
        this.roster = new Roster(world(), this, setup(), all, part.health().orElse(null), notes);
        roster.start();
        int[] first = reported.listed();
        roster.alreadyRunning(
                server -> part.startsRunning() && IntStream.of(first).anyMatch(each -> each == server));
        roster.listed(first);
        List<Hears> hears = Policies.neededEvents(part);
        if (part.board().isPresent() && (hears.contains(Hears.REQUESTS) || hears.contains(Hears.WORK))) {
            startBoard();
        }
        reported.idle().forEach(this::idle);
    }

    /** Starts the reports of servers; for a policy that does not declare that it reads them, with its first read. */
    private void startBoard() {
        if (boardWaits) {
            boardWaits = false;
            // All processes share the clock, so the balancers of a service refresh together, as if they had one board.
            board.start(loop.now());
        }
    }

    @Override
    public Roster roster() {
        return roster;
    }

    @Override
    public long sendCheck(int server, int round, long costNanos) {
        checks.send(server, round, costNanos);
        return round;
    }

    @Override
    public void withdrawCheck(int server, long check) {
        checks.withdraw(server);
    }

    /**
     * Accepts a client's request.
     *
     * @throws HttpException when its headers are invalid, or too many requests are in progress
     */
    void begin(Exchange exchange) throws HttpException {
        if (inProgress >= part.limits().requests()) {
            measures.over(Ended.REJECTED, 0);
            throw new HttpException(
                    503,
                    "this balancer has reached its limit of " + part.limits().requests() + " requests");
        }
        Headers headers = exchange.headers();
        long key = HashKeys.of(headers.value(WorkHeaders.KEY), random());
        int priority = (int) headers.number(WorkHeaders.PRIORITY, 0, 0, Integer.MAX_VALUE);
        AttemptWork attemptWork = AttemptWork.of(headers);
        int number = free.isEmpty() ? pending.size() : free.pop();
        if (number == pending.size()) {
            pending.add(null);
        }
        ProxyRequest request = new ProxyRequest(number, exchange, key, priority, attemptWork);
        pending.set(number, request);
        inProgress++;
        request.arriving = true;
        begin(request);
        request.arriving = false;
    }

    @Override
    protected ProxyRequest request(int number) {
        return pending.get(number);
    }

    @Override
    protected int pick(ProxyRequest request) {
        int server = super.pick(request);
        if (part.registry().isPresent()) {
            request.picked(new Unserved.Pick(loop.now(), server));
        }
        return server;
    }

    /** Returns the requests that have failed or are still in progress; none without a registry. */
    Unserved unserved() {
        Stream<List<Unserved.Pick>> open = pending.stream()
                .filter(Objects::nonNull)
                .map(request -> List.copyOf(request.picks))
                .filter(picks -> !picks.isEmpty());
        return new Unserved(Stream.concat(failed.stream(), open).toList(), failed.size() <= Unserved.MOST);
    }

    @Override
    protected ProxyAttempt open(ProxyRequest request, int server, long deadline) {
        if (request.attempts() > 0 && "1".equals(request.exchange.headers().value(WorkHeaders.ANNOUNCE))) {
            request.exchange.begun();
        }
        return new ProxyAttempt(this, request, server, deadline);
    }

    @Override
    protected void send(ProxyRequest request, ProxyAttempt attempt) {
        int server = attempt.server();
        request.tried = server;
        request.broken = null;
        measures.picked(server);
        reported.idle().remove(server);
        arrives(server);
        attempt.calls(upstreams.get(server).send(message(request, attempt), attempt));
    }

    @Override
    protected void answerUnrouted(ProxyRequest request, ProxyAttempt attempt) {
        loop.execute(() -> {
            if (attempt.isAwaited()) {
                answered(request, attempt, Ended.UNROUTED, null);
            }
        });
    }

    private Upstream.Message message(ProxyRequest request, ProxyAttempt attempt) {
        HeaderText headers = new HeaderText();
        request.attemptWork.pass(attempt.number(), headers);
        ForwardedHeaders.request(request.exchange.headers(), headers);
        if (attempt.number() > 0) {
            headers.with(WorkHeaders.ATTEMPT, attempt.number());
        }
        if (attempt.deadline() != Long.MAX_VALUE) {
            headers.with(WorkHeaders.DEADLINE, attempt.deadline());
        }
        if (part.caller()
                .filter(caller -> caller.hedge().isPresent() && !caller.tell())
                .isPresent()) {
            attempt.hedgeId = ++hedgeIds * part.count() + part.number();
            headers.with(WorkHeaders.HEDGED, attempt.hedgeId);
        }
        if (hearsBegun()) {
            headers.with(WorkHeaders.BEGUN, 1);
        }
        return new Upstream.Message(
                request.exchange.method(), request.exchange.target(), headers, request.exchange.body());
    }

    /** Handles the end of an attempt that is still awaited. */
    void ended(ProxyRequest request, ProxyAttempt attempt, Ended ended, Load load) {
        measures.ended(attempt.server(), ended);
        answered(request, attempt, ended, load);
    }

    @Override
    protected void withdraw(ProxyAttempt attempt, Ended as, boolean tell) {
        attempt.giveUp(tell);
        if (!tell && attempt.hedgeId != 0 && as != Ended.TIMED_OUT) {
            HeaderText id = new HeaderText().with(WorkHeaders.HEDGED, attempt.hedgeId);
            upstreams.get(attempt.server()).tell(Upstream.Message.get(WorkHeaders.REPLACED_PATH, id));
        }
        if (attempt.server() != Policy.NOBODY) {
            measures.ended(attempt.server(), as);
        }
    }

    @Override
    protected void finish(ProxyRequest request, Ended ended) {
        inProgress--;
        pending.set(request.number(), null);
        free.push(request.number());
        measures.over(ended, request.attempts());
        if (!ended.isOk() && !request.picks.isEmpty() && failed.size() <= Unserved.MOST) {
            failed.add(request.picks);
        }
        HeaderText headers = new HeaderText()
                .with(WorkHeaders.ENDED, ended.name())
                .with(WorkHeaders.ANSWERED, loop.now())
                .with(WorkHeaders.ATTEMPTS, request.attempts())
                .with(WorkHeaders.WAITED, request.waited);
        ProxyRequest.Answer answer = request.answer;
        if (answer != null && ProxyAttempt.ended(answer.status()) == ended) {
            headers.with(WorkHeaders.SERVER, part.servers().get(answer.server()).name());
            ForwardedHeaders.answer(answer.headers(), headers);
            request.exchange.answer(answer.status(), headers, answer.body(), answer.length(request.exchange.method()));
        } else {
            if (request.tried != Policy.NOBODY) {
                headers.with(
                        WorkHeaders.TRIED, part.servers().get(request.tried).name());
            }
            if (request.broken != null) {
                headers.with(WorkHeaders.BROKEN, request.broken.name());
            }
            request.exchange.answer(status(ended), headers.with("Content-Type", "application/json"), reason(ended));
        }
    }

    private static int status(Ended ended) {
        return switch (ended) {
            case OK -> 200;
            case FAILED, CANCELLED -> 502;
            case REJECTED, UNROUTED -> 503;
            case TIMED_OUT -> 504;
        };
    }

    private static byte[] reason(Ended ended) {
        String text = switch (ended) {
            case OK -> "";
            case FAILED, CANCELLED -> "a server failed";
            case REJECTED -> "all attempts were rejected";
            case UNROUTED -> "no server is available";
            case TIMED_OUT -> "no server answered in time";
        };
        return ("{\"refused\":\"" + text + "\"}").getBytes(StandardCharsets.UTF_8);
    }

    /** Counts an attempt or check sent to a server. */
    void arrives(int server) {
        present[server]++;
    }

    /** Counts an attempt or check that has left its server. */
    void left(int server) {
        present[server]--;
    }

    /** Limits the choice to these servers from now on. */
    void list(int[] servers) {
        reported.list(servers);
        roster.listed(servers);
    }

    /** Handles the notice of a server that has become idle. Each notice goes to one balancer only. */
    void markIdle(int server) {
        reported.idle().add(server);
        measures.idleNotice();
        idle(server);
    }

    BalancerMeasures measures() {
        return measures;
    }

    List<Upstream> upstreams() {
        return upstreams;
    }

    /** Returns the number of requests in progress. */
    int inProgress() {
        return inProgress;
    }

    @Override
    public int requestsAt(int server) {
        if (part.board().isEmpty()) {
            return present[server];
        }
        startBoard();
        return board.requestsAt(server);
    }

    @Override
    public long workAt(int server) {
        startBoard();
        return board.workAt(server);
    }

    @Override
    public double speedOf(int server) {
        return part.servers().get(server).speed();
    }

    @Override
    protected void sendProbe(int server) {
        prober.send(server);
    }

    /** Stops checks, probes and load reports. Requests in progress are completed. */
    @Override
    public void close() {
        roster.close();
        boardWaits = false;
        board.close();
    }

    @Override
    public void count(String name, long amount) {
        measures.counts().add(name, amount);
    }
}
