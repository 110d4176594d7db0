package dev.drydock.live.load;

import dev.drydock.live.load.KeyValueWire.KeyValueRequest;
import dev.drydock.live.plan.Address;
import dev.drydock.live.plan.StorePlan;
import dev.drydock.live.plan.StoreScript.Kind;
import dev.drydock.live.system.AsyncClient;
import dev.drydock.live.system.RealSystem;
import dev.drydock.live.system.StoreSystem;
import dev.drydock.live.system.Systems;
import dev.drydock.live.system.ThreadedClient;
import dev.drydock.protocol.KeyValueResult;
import dev.drydock.protocol.Reply;
import dev.drydock.protocol.Result;
import dev.drydock.protocol.Role;
import java.io.IOException;
import java.net.SocketException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Makes the attempts of clients at one node of a real system. For the generator's loop.
 *
 * <p>Such a system has no sessions that would recognise a repeated write. So a write is sent at most once, unless it
 * was certainly without effect. Its nodes also forward requests instead of naming their leader. So that requests take
 * the way that they take in the model, the node is first asked whether it leads. Its answer holds for a second, or until
 * a call fails. All attempts share one such question, and a busy leader is asked early, so that none has to wait.
 * An overloaded leader may fail to answer the question in time; it gets attempts for as long as it answers those.
 */
final class SystemCalls {
    private static final long LEADER_KNOWN_NANOS = 1_000_000_000L;

    private final AsyncClient client;
    private final Supplier<CompletableFuture<Boolean>> leads;
    private final Executor loop;
    private final LongSupplier clock;
    private final Queue<Call> awaitingRole = new ArrayDeque<>();
    private final Queue<Call> awaitingTurn = new ArrayDeque<>();
    private int inProgress;
    private long leadsUntil = Long.MIN_VALUE;
    private long answeredAt = Long.MIN_VALUE;
    private boolean asking;
    private boolean refused;

    /**
     * An attempt at this node.
     *
     * @param timeoutAt from when on it is not worth sending
     * @param onClosed is called in place of {@code onReply} if the connection is refused or reset
     */
    record Call(Attempt attempt, long timeoutAt, Consumer<Reply> onReply, Runnable onClosed) {}

    /** @param leads asks the node whether it is the leader */
    SystemCalls(AsyncClient client, Supplier<CompletableFuture<Boolean>> leads, Executor loop, LongSupplier clock) {
        this.client = client;
        this.leads = leads;
        this.loop = loop;
        this.clock = clock;
    }

    /** Connects to the node that has this address for clients. */
    static SystemCalls to(StorePlan plan, Address node, LoadLoop loop) {
        StoreSystem system = Systems.store(plan.name());
        RealSystem real = system.nodes(plan);
        Executor threads = Executors.newCachedThreadPool(
                Thread.ofPlatform().daemon().name("call").factory());
        return new SystemCalls(
                AsyncClient.of(system, plan, node, loop.sockets(), threads),
                () -> ThreadedClient.on(threads, () -> real.standing(node).role() == Role.LEADER),
                loop::soon,
                loop::now);
    }

    AsyncClient client() {
        return client;
    }

    /** Returns true if the node last said that it leads, and has answered an operation after this time, however late. */
    boolean leadsAndAnswered(long after) {
        return leadsUntil != Long.MIN_VALUE && answeredAt > after;
    }

    /** Returns true if a further attempt has to wait until one at the node ends. */
    boolean isFull() {
        return inProgress >= client.maxCalls();
    }

    /** Sends an attempt. If it fails in another way than by a refusal or a closed connection, it times out. */
    void send(Call call) {
        long now = clock.getAsLong();
        boolean needsLeader = !call.attempt().anyNode();
        // Clients repeat a refused attempt at the same node, and would stay there unless they learn that it is down.
        if (refused || (needsLeader && now >= leadsUntil && !leadsAndAnswered(now - LEADER_KNOWN_NANOS / 2))) {
            awaitingRole.add(call);
            askRole();
            return;
        }
        if (needsLeader && now >= leadsUntil - LEADER_KNOWN_NANOS / 2) {
            askRole();
        }
        awaitingTurn.add(call);
        startWaiting();
    }

    /** Asks the node whether it leads, unless that question is under way. */
    void askRole() {
        if (!asking) {
            asking = true;
            when(leads.get(), this::learnRole, failure -> {
                leadsUntil = Math.min(leadsUntil, clock.getAsLong());
                endQuestion().forEach(call -> failed(call, failure));
            });
        }
    }

    private List<Call> endQuestion() {
        asking = false;
        List<Call> waited = List.copyOf(awaitingRole);
        awaitingRole.clear();
        return waited;
    }

    private void learnRole(boolean leader) {
        refused = false;
        leadsUntil = leader ? clock.getAsLong() + LEADER_KNOWN_NANOS : Long.MIN_VALUE;
        for (Call call : endQuestion()) {
            if (leader || call.attempt().anyNode()) {
                awaitingTurn.add(call);
            } else {
                call.onReply().accept(new Reply.NotLeader(Optional.empty()));
            }
        }
        startWaiting();
    }

    private void startWaiting() {
        while (!awaitingTurn.isEmpty()) {
            if (clock.getAsLong() >= awaitingTurn.element().timeoutAt()) {
                awaitingTurn.remove();
            } else if (!isFull()) {
                start(awaitingTurn.remove());
            } else {
                return;
            }
        }
    }

    private void start(Call call) {
        Attempt attempt = call.attempt();
        if (attempt.request().kind() != Kind.READ && attempt.sent().getAndSet(true)) {
            return;
        }
        inProgress++;
        when(
                result(attempt.request()),
                result -> {
                    answeredAt = clock.getAsLong();
                    call.onReply().accept(new Reply.Answered(result));
                    ended();
                },
                failure -> {
                    leadsUntil = Long.MIN_VALUE;
                    if (failure instanceof StoreSystem.Refusal) {
                        attempt.sent().set(false);
                        refused = true;
                        call.onReply().accept(new Reply.Refused(failure.getMessage()));
                    } else {
                        failed(call, failure);
                    }
                    ended();
                });
    }

    private void ended() {
        inProgress--;
        startWaiting();
    }

    private static void failed(Call call, IOException failure) {
        if (failure instanceof SocketException) {
            call.onClosed().run();
        }
    }

    private CompletableFuture<Result> result(KeyValueRequest request) {
        return switch (request.kind()) {
            case READ -> client.read(request.key()).thenApply(KeyValueResult.Found::new);
            case WRITE -> client.write(request.key(), request.value()).thenApply(done -> new KeyValueResult.Stored());
            case CAS ->
                client.compareAndSet(request.key(), request.expected(), request.value())
                        .thenApply(KeyValueResult.Compared::new);
        };
    }

    /** Continues in a task of the loop, which reports bugs that a future would hide. */
    private <T> void when(CompletableFuture<T> future, Consumer<T> done, Consumer<IOException> failed) {
        var unused = future.whenComplete((result, thrown) -> loop.execute(() -> {
            if (thrown == null) {
                done.accept(result);
            } else {
                failed.accept(AsyncClient.failure(thrown));
            }
        }));
    }
}
