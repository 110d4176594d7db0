package dev.drydock.live.load;

import dev.drydock.balance.caller.CallerOptions;
import dev.drydock.engine.balance.CallerDriver;
import dev.drydock.engine.balance.PendingRequest;
import dev.drydock.protocol.balance.Ended;
import dev.drydock.protocol.balance.Setup;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Applies the timeouts and retries of one call to the group. Each attempt is a new operation. */
final class GroupCaller extends CallerDriver<GroupCaller.Request, GroupCaller.Sent> {
    private final ServerClients clients;
    private final Consumer<CallLine> log;
    private final Map<Integer, Request> pending = new TreeMap<>();
    private final Deque<Integer> free = new ArrayDeque<>();
    private boolean closed;

    /** A request with all its attempts. */
    static final class Request extends PendingRequest {
        private final long of;
        private final long code;
        private final long began;
        private final Consumer<Ended> then;

        Request(int number, long of, long code, long began, Consumer<Ended> then) {
            super(number);
            this.of = of;
            this.code = code;
            this.began = began;
            this.then = then;
        }

        @Override
        public long work() {
            return 0;
        }
    }

    /** An attempt. */
    static final class Sent extends dev.drydock.engine.balance.Attempt {
        /** Null unless it is awaited. */
        private ClientProcess process;
    }

    GroupCaller(ServerClients clients, Setup setup, Optional<CallerOptions> caller, Consumer<CallLine> log) {
        super(clients.store.loop, setup, caller, setup.random());
        this.clients = clients;
        this.log = log;
    }

    /** Starts a request, which may end at once; see {@link ServerClients#start}. */
    void send(long of, long code, Consumer<Ended> then) {
        Request request = new Request(free.isEmpty() ? pending.size() : free.pop(), of, code, world().now(), then);
        pending.put(request.number(), request);
        begin(request);
    }

    /** Cancels all requests, for good. */
    void close() {
        closed = true;
        List.copyOf(pending.values()).forEach(this::cancel);
    }

    @Override
    protected Request request(int number) {
        return pending.get(number);
    }

    @Override
    protected void attempt(Request request, boolean elsewhere, long deadline) {
        Sent attempt = new Sent();
        attempt.identify(request.attempts(), 0, world().now());
        sent(request, attempt);
        attempt.process = clients.start(request.of, request.code, ended -> {
            if (attempt.process != null) {
                answered(request, attempt, ended);
            }
        });
    }

    /** The copy of a hedged request that has lost runs to its end, since the group cannot take it back. */
    @Override
    protected void givenUp(Sent attempt, Ended as, boolean tell) {
        ClientProcess process = attempt.process;
        attempt.process = null;
        if (tell && as == Ended.TIMED_OUT) {
            clients.expire(process);
        }
    }

    @Override
    protected void finish(Request request, Ended ended) {
        pending.remove(request.number());
        free.push(request.number());
        if (request.attempts() == 0 && !closed) {
            ResultLine.Arrived kept = new ResultLine.Arrived(
                    request.began, request.began, world().now(), Ended.REJECTED, 0, 0, null, 0, null, 0);
            log.accept(new CallLine(request.of, "", null, false, kept, false));
        }
        request.then.accept(ended);
    }
}
