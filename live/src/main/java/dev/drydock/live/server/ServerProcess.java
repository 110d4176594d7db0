package dev.drydock.live.server;

import dev.drydock.engine.World;
import dev.drydock.engine.server.Condition;
import dev.drydock.engine.server.Trouble;
import dev.drydock.live.discovery.Registrant;
import dev.drydock.live.http.Draws;
import dev.drydock.live.http.Exchange;
import dev.drydock.live.http.HashKeys;
import dev.drydock.live.http.HeaderText;
import dev.drydock.live.http.Headers;
import dev.drydock.live.http.HttpException;
import dev.drydock.live.http.HttpPort;
import dev.drydock.live.http.Loop;
import dev.drydock.live.http.LoopWorld;
import dev.drydock.live.http.WorkHeaders;
import dev.drydock.live.load.Callees;
import dev.drydock.live.load.Demand;
import dev.drydock.live.plan.Plans;
import dev.drydock.live.plan.ServerPart;
import dev.drydock.live.process.Events;
import dev.drydock.live.process.InternalErrors;
import dev.drydock.live.process.LiveEvent.What;
import dev.drydock.live.process.ProcessContext;
import dev.drydock.protocol.balance.Admission;
import dev.drydock.protocol.balance.Ended;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/**
 * A server as a process. Answers {@code POST /work} after the amount of work in its headers, {@code GET /healthz}
 * likewise (without work unless its headers specify some), and {@code GET /load} immediately with the server's load
 * report.
 */
public final class ServerProcess implements AutoCloseable, JobQueue.Listener {
    /** A year. Longer work is cut to this, and no live run can tell the difference. */
    private static final long MOST_WORK_NANOS = 365 * 86_400_000_000_000L;

    private static final long DRAWN = -1;

    /** By this long after its deadline, a caller has certainly noticed its timeout. */
    private static final long OVERDUE_NANOS = 1_000_000_000;

    /** These are not requests of the scenario, so they are answered even in a silent crash. */
    private static final Set<String> SIDE_PATHS = Set.of(WorkHeaders.REPORT_PATH, WorkHeaders.REPLACED_PATH);

    private final Loop loop;
    private final ServerPart part;
    private final Draws draws;
    private final JobQueue queue;
    private final Cores cores;
    private final ServerMeasures measures;
    private final Pacer pacer;
    private final IdleNotices notices;
    private final byte[] signature;
    private final Events events;

    /** Empty if it makes no calls. */
    private final Optional<Callees> callees;

    /** The unanswered jobs that can be replaced, by their identifiers. */
    private final Map<Long, Job> hedged = new HashMap<>();

    /** The jobs whose clients wait for an answer. */
    private final Set<Job> open = new LinkedHashSet<>();

    /** Not a monitor, because virtual threads wait for the loop while they hold it. */
    private final Lock changing = new ReentrantLock();

    private Optional<Registrant> registrant = Optional.empty();
    private boolean held = true;
    private volatile boolean begun;

    /** Null while it is held, or refuses connections after a crash. */
    private volatile HttpPort port;

    private ServerProcess(Loop loop, ProcessContext context, ServerPart part) {
        this.loop = loop;
        this.part = part;
        this.events = context.events();
        this.draws = new Draws(part.seed());
        World world = new LoopWorld(loop, part.seed());
        this.cores = switch (part.manner()) {
            case SLEEP -> new SleepingCores(world, part.speed());
            case SPIN, METERED ->
                new SpinningCores(loop, part.cores(), part.speed(), part.manner() == ServerPart.Manner.METERED);
        };

        this.queue = new JobQueue(world, part, cores, this::admission, draws.split(), this);
        String name = part.service() + "-" + part.name();
        this.measures = new ServerMeasures(part.service(), name);
        measures.begin(queue, loop.now());
        this.pacer = new Pacer(loop, part.pace(), queue);
        this.notices = new IdleNotices(loop, part, context.plan().token(), draws.split(), queue);
        this.callees =
                part.calls().calls().isEmpty() ? Optional.empty() : Optional.of(new Callees(loop, context, part));
        this.signature = ("{\"server\":\"" + name + "\"}").getBytes(StandardCharsets.UTF_8);
    }

    /**
     * Starts the server.
     *
     * @throws IOException when it cannot listen
     */
    public static ServerProcess start(ProcessContext context, ServerPart part) throws IOException {
        Loop loop = new Loop("server", InternalErrors::report);
        try {
            ServerProcess server = loop.call(() -> new ServerProcess(loop, context, part));
            if (!context.plan().held()) {
                server.release();
            }
            server.registrant = part.registry().map(link -> Registrant.start(part, link));
            ServerControl.registerAll(context, loop, server);
            return server;
        } catch (IOException | RuntimeException e) {
            loop.close();
            throw e;
        }
    }

    private Admission admission() {
        return part.admission().map(rules -> rules.create(draws.split())).orElse(null);
    }

    /** Lets it serve from now on, unless it is down. For any thread except the loop's. */
    void release() throws IOException {
        changing.lock();
        try {
            if (held) {
                held = false;
                listen(loop.call(queue::condition));
            }
        } finally {
            changing.unlock();
        }
    }

    /** Opens the port after a start or during a crash, if this condition lets connections in. */
    private void listen(Condition condition) throws IOException {
        boolean restarts = begun && !condition.down();
        if (restarts) {
            loop.execute(pacer::restart);
        }
        boolean opens = port == null && (!condition.down() || condition.silent());
        if (opens) {
            port = HttpPort.open(loop, part.address(), part.limits(), this::handle, this::refused);
        }
        if (restarts) {
            events.emit(What.STARTED, "");
        }
        if (opens) {
            loop.execute(notices::start);
        }
    }

    private void refused(String who, String why) {
        events.emit(What.REFUSED, who + ": " + why);
        if (port != null && port.connections() >= part.limits().connections()) {
            measures.turnedAway();
        }
    }

    private void closePort() {
        if (port != null) {
            port.close();
            port = null;
        }
    }

    private void handle(Exchange exchange) throws HttpException {
        if (queue.condition().down() && !SIDE_PATHS.contains(exchange.path())) {
            Job ignored = new Job(exchange, 0, 0, deadline(exchange), false, exchange.arrived());
            ignored.state = Job.State.GONE;
            noteHedge(ignored);
            exchange.onDisconnect(() -> hedged.remove(ignored.hedgeId));
            neverAnswer(ignored);
            return;
        }
        switch (exchange.path()) {
            case "/work" -> work(exchange, DRAWN);
            case "/healthz" -> {
                exchange.require("GET, HEAD");
                work(exchange, 0);
            }
            case "/load" -> {
                exchange.require("GET, HEAD");
                probe(exchange);
            }
            case WorkHeaders.REPORT_PATH -> report(exchange);
            case WorkHeaders.REPLACED_PATH -> replaced(exchange);
            default -> throw new HttpException(404, "unknown path; use /work, /healthz or /load");
        }
    }

    /**
     * @param absent amount of work if the headers do not specify it
     */
    private void work(Exchange exchange, long absent) throws HttpException {
        long given = Math.min(MOST_WORK_NANOS, exchange.headers().number(WorkHeaders.WORK, absent, 0, Long.MAX_VALUE));
        Job job = new Job(
                exchange,
                given == DRAWN ? part.work().sample(draws::nextDouble) : given,
                (int) exchange.headers().number(WorkHeaders.PRIORITY, 0, 0, Integer.MAX_VALUE),
                deadline(exchange),
                exchange.headers().number(WorkHeaders.BEGUN, 0, 0, 1) == 1,
                exchange.arrived());
        job.check = exchange.path().equals("/healthz");
        if (callees.isPresent() && !job.check) {
            job.calls = calls(job, callees.get());
        }
        if (open.size() >= part.limits().requests()) {
            throw new HttpException(
                    503, "this server has reached its limit of " + part.limits().requests() + " requests");
        }
        noteHedge(job);
        open.add(job);
        exchange.onDisconnect(() -> {
            if (open.contains(job)) {
                drop(job);
                wasted(job);
            }
        });
        queue.arrive(job);
        if (open.contains(job) && job.isLost()) {
            neverAnswer(job);
        }
    }

    private static long deadline(Exchange exchange) throws HttpException {
        return exchange.headers().number(WorkHeaders.DEADLINE, Long.MAX_VALUE, Long.MIN_VALUE, Long.MAX_VALUE);
    }

    private void noteHedge(Job job) throws HttpException {
        job.hedgeId = hedgeId(job.exchange);
        if (job.hedgeId != 0) {
            hedged.put(job.hedgeId, job);
        }
    }

    /** Closes a lost job's connection after its caller has timed out, because the port's connections are limited. */
    private void neverAnswer(Job job) {
        Runnable hangUp = () -> {
            open.remove(job);
            hedged.remove(job.hedgeId, job);
            job.exchange.hangUp();
        };
        if (job.replaced) {
            loop.execute(hangUp);
        } else if (job.deadline < loop.now() + MOST_WORK_NANOS) {
            loop.timer(hangUp).at(Math.max(job.deadline, loop.now()) + OVERDUE_NANOS);
        }
    }

    /** Forgets a job without answering it. */
    private void drop(Job job) {
        open.remove(job);
        hedged.remove(job.hedgeId);
        queue.withdraw(job);
        measures.withdrawn();
    }

    private static long hedgeId(Exchange exchange) throws HttpException {
        return exchange.headers().number(WorkHeaders.HEDGED, 0, 0, Long.MAX_VALUE);
    }

    /** Notes that the work for an attempt is wasted, and goes on with it. */
    private void replaced(Exchange exchange) throws HttpException {
        Job job = hedged.remove(hedgeId(exchange));
        if (job != null) {
            job.replaced = true;
            wasted(job);
            if (job.isLost()) {
                neverAnswer(job);
            }
        }
        exchange.answer(200, HeaderText.json(), signature);
    }

    private JobCalls calls(Job job, Callees others) throws HttpException {
        Headers headers = job.exchange.headers();
        Demand demand = new Demand(
                headers.number(WorkHeaders.REQUEST, draws.nextLong(), Long.MIN_VALUE, Long.MAX_VALUE),
                part.calls().drawsAttempts() ? (int) headers.number(WorkHeaders.ATTEMPT, 0, 0, Integer.MAX_VALUE) : 0,
                HashKeys.of(headers.value(WorkHeaders.KEY), draws),
                job.priority);
        return new JobCalls(part.calls(), (call, number, then) -> others.send(demand, call, number, then));
    }

    /** Counts the time of a request on a core as wasted, once. */
    private void wasted(Job job) {
        if (!job.check && !job.isCost()) {
            measures.wasted(job.spent);
            job.spent = 0;
        }
    }

    @Override
    public void held(Job job) {
        if (open.contains(job)) {
            neverAnswer(job);
        }
    }

    /** A caller with a deadline will give the request up, but need not say so. */
    @Override
    public void lost(Job job) {
        if (job.deadline != Long.MAX_VALUE || job.replaced) {
            wasted(job);
        }
        held(job);
    }

    private void probe(Exchange exchange) throws HttpException {
        Condition condition = queue.condition();
        if (condition.refuses()) {
            throw new HttpException(503, "this server is shutting down");
        }
        if (condition.stalled()) {
            return;
        }
        double cost = exchange.headers().number(WorkHeaders.COST, 0, 0, MOST_WORK_NANOS);
        report(exchange);
        if (cost > 0) {
            queue.arrive(Job.cost(cost, loop.now()));
        }
    }

    private void report(Exchange exchange) throws HttpException {
        // Work stops a moment before the process is frozen, and the requests that pile up must not be reported.
        if (queue.condition().down() || queue.condition().paused()) {
            throw new HttpException(503, "this server is down or paused");
        }
        HeaderText headers =
                WorkHeaders.writeLoad(queue.load(), HeaderText.json()).with(WorkHeaders.BACKLOG, queue.backlogNanos());
        exchange.answer(200, headers, signature);
    }

    @Override
    public void begun(Job job) {
        if (job.tellsBegin && !job.isCost()) {
            job.exchange.begun();
        }
    }

    @Override
    public void calls(Job job) {
        measures.worked(job);
    }

    @Override
    public void left(Job job, Ended ended) {
        if (queue.condition().down()) {
            // It ends with its connection.
            return;
        }
        open.remove(job);
        hedged.remove(job.hedgeId);
        measures.left(job, ended);
        HeaderText headers = HeaderText.json();
        if (queue.condition().speaks()) {
            WorkHeaders.writeLoad(queue.load(), headers);
        }
        headers.with(WorkHeaders.WAITED, job.waited).with(WorkHeaders.WORKED, job.spent);
        switch (ended) {
            case OK -> job.exchange.answer(200, headers, signature);
            case REJECTED -> job.exchange.answer(503, headers, signature);
            default -> job.exchange.answer(500, headers, signature);
        }
    }

    @Override
    public void idle() {
        if (port != null) {
            notices.idle();
        }
    }

    /**
     * Changes the condition of the server. While it is down it has no port, or in a silent crash one that never answers. For any
     * thread except the loop's.
     */
    void change(Condition next) throws IOException {
        changing.lock();
        try {
            boolean hasCrash = loop.call(() -> {
                boolean wasDown = queue.condition().down();
                condition(next);
                if (next.down() && !wasDown) {
                    callees.ifPresent(Callees::crash);
                }
                if (next.down() && !next.silent()) {
                    List.copyOf(open).forEach(this::drop);
                    closePort();
                }
                return wasDown || next.down();
            });
            if (hasCrash && !held) {
                listen(next);
            }
        } finally {
            changing.unlock();
        }
    }

    /** Loses its jobs as in a silent crash, so that their work can be counted before the process is killed. */
    void fallSilent() {
        queue.condition(Condition.of(List.of(new Trouble.Crash(true))));
    }

    /** Also changes its registration. */
    private void condition(Condition next) {
        if (registrant.isPresent()) {
            events.emit(What.CONDITION, Plans.json().writeValueAsString(next));
            registrant.get().became(next);
        }
        queue.condition(next);
    }

    Optional<Registrant> registrant() {
        return registrant;
    }

    /** Returns its cores if their processor time is {@linkplain ServerPart.Manner#METERED metered}. */
    Optional<SpinningCores> metered() {
        return part.manner() == ServerPart.Manner.METERED ? Optional.of((SpinningCores) cores) : Optional.empty();
    }

    JobQueue queue() {
        return queue;
    }

    ServerMeasures measures() {
        return measures;
    }

    ServerPart part() {
        return part;
    }

    /** Sets the beginning of the run, unless it is known. Earlier measurements are discarded. */
    void begin(long at) {
        if (begun) {
            return;
        }
        begun = true;
        loop.timer(() -> measures.begin(queue, loop.now())).at(at);
        pacer.begin(at);
    }

    @Override
    public void close() {
        registrant.ifPresent(Registrant::close);
        loop.call(() -> {
            closePort();
            cores.close();
            notices.close();
            return true;
        });
        loop.close();
    }
}
