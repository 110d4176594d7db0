package dev.drydock.live.load;

import dev.drydock.live.http.HeaderText;
import dev.drydock.live.http.Loop;
import dev.drydock.live.outcome.TrialData;
import dev.drydock.live.plan.CallsPlan;
import dev.drydock.live.plan.LoadBounds;
import dev.drydock.live.plan.Plans;
import dev.drydock.live.plan.ServerPart;
import dev.drydock.live.plan.StoreScript;
import dev.drydock.live.process.Events;
import dev.drydock.live.process.ProcessContext;
import dev.drydock.protocol.balance.Ended;
import dev.drydock.protocol.balance.Setup;
import dev.drydock.protocol.hash.KeyHash;
import io.prometheus.metrics.model.registry.MultiCollector;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import tools.jackson.databind.ObjectWriter;

/**
 * Sends the requests of a server to other services and to the group, and reports them for {@link CallLog}. For the server's
 * loop.
 */
public final class Callees {
    /** The path of the command that lets calls begin, with a {@link Start}. Until then they wait. */
    public static final String START = "/control/calls";

    /** The path of the command that reports the open requests to services as unanswered, before the server is ended. */
    public static final String END = "/control/end-calls";

    /** The client processes of one life of a server. No other life uses their numbers, and so their sessions and values. */
    private static final int PROCESSES_PER_BLOCK = 1 << 21;

    /** Calls wait until {@link #END}: a server that thaws would give them up before it has read their answers. */
    private static final long NEVER = Long.MAX_VALUE / 2;

    private final ObjectWriter json = Plans.json().writerFor(CallLine.class);
    private final CallsPlan plan;
    private final LoadLoop loop;
    private final Events events;
    private final Setup setup;
    private final Optional<ServerClients> clients;

    /** By the number of the call. */
    private final Map<Integer, GroupCaller> callers = new TreeMap<>();

    /** By service: the number of requests that went to its balancers in turn. */
    private final Map<String, Integer> turns = new HashMap<>();

    /** The requests to services that are open and have not been reported. */
    private final Set<ServiceCall> unreported = new LinkedHashSet<>();

    private final List<Runnable> early = new ArrayList<>();
    private boolean started;
    private int outstanding;

    /**
     * What each life of a server must know before it calls.
     *
     * @param at the start of the run, by {@link System#nanoTime}
     * @param block the range of client numbers reserved for it, from 1
     */
    public record Start(long at, int block) {}

    /** Prepares the calls of a server, and registers their commands and metrics. */
    public Callees(Loop thread, ProcessContext context, ServerPart part) {
        this.plan = part.calls();
        this.events = context.events();
        this.loop = new LoadLoop(thread, LoadBounds.DEFAULT, part.seed());
        this.setup = new Setup(part.number(), plan.servers(), 0, loop.stream("calls"));
        this.clients = plan.store().map(store -> new ServerClients(store, loop, this::log));
        context.control().register(START, body -> {
            Start start = Plans.json().treeToValue(body, Start.class);
            return loop.call(() -> {
                start(start);
                return null;
            });
        });
        context.control()
                .register(
                        END,
                        body -> loop.call(() -> {
                            List.copyOf(unreported).forEach(call -> call.report(call.request.unanswered()));
                            return null;
                        }));
        context.control().register("/control/progress", body -> loop.call(() -> Map.of("over", isIdle())));
        clients.ifPresent(each -> {
            LoadProcesses.registerClients(context.control(), each.store);
            MultiCollector metrics = () -> loop.call(() -> loop.metrics.ofGroup(loop.now()));
            context.metrics().register(metrics);
        });
    }

    private void start(Start start) {
        if (!started) {
            started = true;
            loop.start(start.at());
            clients.ifPresent(each -> {
                each.store.firstProcess = Math.multiplyExact(start.block(), PROCESSES_PER_BLOCK);
                each.store.start();
            });
            early.forEach(Runnable::run);
            early.clear();
        }
    }

    private boolean isIdle() {
        return outstanding == 0
                && clients.map(each -> each.store.outstanding() == 0).orElse(true);
    }

    /**
     * Sends one request of a call, both from 0.
     *
     * @param then hears its end once, perhaps at once
     */
    public void send(Demand demand, int call, int part, Consumer<Ended> then) {
        if (!started) {
            early.add(() -> send(demand, call, part, then));
            return;
        }
        outstanding++;
        Consumer<Ended> ended = how -> {
            outstanding--;
            then.accept(how);
        };
        CallsPlan.Call planned = plan.calls().get(call);
        long key = KeyHash.ofPart(demand.key(), part);
        switch (planned.target()) {
            case CallsPlan.ToService service -> {
                Demand next = new Demand(demand.idOf(call, part, demand.attempt()), 0, key, demand.priority());
                request(planned, service, demand.id(), next, ended);
            }
            case CallsPlan.ToGroup group -> {
                // A write is still a write when its request is retried.
                long code = planned.draw(demand.idOf(call, part, 0));
                int own = group.ownKeys() ? KeyHash.rank(key) : -1;
                callers.computeIfAbsent(
                                call, any -> new GroupCaller(clients.orElseThrow(), setup, group.caller(), this::log))
                        .send(demand.id(), own < 0 ? code : StoreScript.code(StoreScript.kind(code), own), ended);
            }
        }
    }

    private void request(
            CallsPlan.Call call, CallsPlan.ToService service, long of, Demand demand, Consumer<Ended> then) {
        int count = service.balancers().size();
        int balancer = switch (service.spread()) {
            case RANDOM -> setup.random().nextInt(count);
            case ROUND_ROBIN -> turns.merge(service.name(), 1, Integer::sum) % count;
            case BY_KEY -> KeyHash.balancer(demand.key(), count);
        };
        String works = IntStream.range(0, service.works())
                .mapToObj(attempt -> Long.toString(call.draw(demand.id() + attempt)))
                .collect(Collectors.joining(","));
        long now = loop.now();
        WorkRequest.Sent sent =
                new WorkRequest.Sent(demand.id(), balancer, now, now, NEVER, TrialData.Served.PATIENCE_NANOS, true);
        ServiceCall made = new ServiceCall(
                of, service.name(), sent, WorkWire.headers(works, demand.key(), demand.priority()), then);
        unreported.add(made);
        loop.connections.send(service.balancers().get(balancer), made.request);
    }

    /** A request to a service, which is reported once. */
    private final class ServiceCall {
        private final long of;
        private final String callee;
        private final WorkRequest request;

        ServiceCall(long of, String callee, WorkRequest.Sent sent, HeaderText headers, Consumer<Ended> then) {
            this.of = of;
            this.callee = callee;
            this.request = new WorkRequest(loop, sent, headers, line -> {
                then.accept(line.how());
                report(line);
            });
        }

        void report(ResultLine.Arrived line) {
            if (unreported.remove(this)) {
                log(new CallLine(of, callee, null, false, line, loop.connections.ranOut()));
            }
        }
    }

    /** Loses the operations, budgets and breakers of a server that only acts a crash. */
    public void crash() {
        List<GroupCaller> lost = List.copyOf(callers.values());
        callers.clear();
        lost.forEach(GroupCaller::close);
        clients.ifPresent(ServerClients::drop);
    }

    private void log(CallLine line) {
        events.result(json.writeValueAsString(line));
    }
}
