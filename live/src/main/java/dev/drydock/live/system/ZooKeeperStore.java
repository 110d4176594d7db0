package dev.drydock.live.system;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.drydock.live.http.Loop;
import dev.drydock.live.plan.Address;
import dev.drydock.live.plan.StorePlan;
import dev.drydock.live.plan.ZooKeeperPlan;
import dev.drydock.protocol.InputException;
import dev.drydock.protocol.text.TimeText;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** ZooKeeper as a store, used through its own client: each key is a node below the root. */
final class ZooKeeperStore implements AsyncStore {
    private static final long MILLI = 1_000_000;
    private static final long MAX_TIMEOUT_NANOS = 3_600_000 * MILLI;

    @Override
    public String id() {
        return "zookeeper";
    }

    @Override
    public Optional<String> preset() {
        return Optional.of("zookeeper");
    }

    @Override
    public Map<String, List<String>> options() {
        return Map.of("reads", List.of("sync", "local"));
    }

    @Override
    public boolean readsLocally(StorePlan plan) {
        return plan.has("reads", "local");
    }

    @Override
    public RealSystem nodes(StorePlan plan) {
        return new ZooKeeperSystem(settings(plan));
    }

    /** A leader pings twice in each tick. Sessions last long, because nothing here depends on their end. */
    private static ZooKeeperPlan settings(StorePlan plan) {
        long tick = 2 * plan.heartbeatNanos();
        if (tick % MILLI != 0 || plan.timeoutNanos() % tick != 0 || plan.timeoutNanos() > MAX_TIMEOUT_NANOS) {
            throw new InputException("ZooKeeper counts in ticks of two heartbeats, in whole milliseconds, so the"
                    + " shortest electionTimeout must be a multiple of " + TimeText.millis(tick)
                    + " and at most 1h; it is "
                    + TimeText.millis(plan.timeoutNanos()) + ": change it or the heartbeat under nodes.raft");
        }
        int tickMillis = (int) (tick / MILLI);
        int syncLimit = (int) (plan.timeoutNanos() / tick);
        int sessionMillis = Math.max(30_000, 4 * syncLimit * tickMillis);
        return new ZooKeeperPlan(sessionMillis, tickMillis, 2 * tickMillis, sessionMillis, syncLimit, 2 * syncLimit);
    }

    @Override
    public AsyncClient client(StorePlan plan, Address node, Loop loop) {
        Keys keys = new Keys(new ZooKeeperSession(settings(plan), List.of(node), () -> {}), !readsLocally(plan));
        try {
            keys.session().open();
        } catch (IOException e) {
            // The first operation tries again.
        }
        return keys;
    }

    /** @param syncs true if a read first waits until its node has all that the leader has committed */
    private record Keys(ZooKeeperSession session, boolean syncs) implements AsyncClient {
        @Override
        public CompletableFuture<Optional<String>> read(String key) {
            return current("/" + key, syncs).thenApply(found -> found.map(ZooKeeperSession.Data::text));
        }

        /** Each step that returns false has had no effect. */
        @Override
        public CompletableFuture<Boolean> write(String key, String value) {
            return ifConnected(() -> session.set("/" + key, value, ZooKeeperSession.ANY_VERSION))
                    .thenCompose(done -> done ? completedFuture(true) : session.add("/" + key, value))
                    .thenCompose(done -> done ? completedFuture(true) : write(key, value));
        }

        /** ZooKeeper compares versions, not values, so a write in between means that the value is read again. */
        @Override
        public CompletableFuture<Boolean> compareAndSet(String key, String expected, String value) {
            return current("/" + key, true).thenCompose(found -> {
                if (found.isEmpty() || !found.get().text().equals(expected)) {
                    return completedFuture(false);
                }
                return session.set("/" + key, value, found.get().version())
                        .thenCompose(done -> done ? completedFuture(true) : compareAndSet(key, expected, value));
            });
        }

        private CompletableFuture<Optional<ZooKeeperSession.Data>> current(String path, boolean sync) {
            return ifConnected(
                    () -> sync ? session.sync(path).thenCompose(synced -> session.get(path)) : session.get(path));
        }

        private <T> CompletableFuture<T> ifConnected(Supplier<CompletableFuture<T>> call) {
            try {
                if (session.isConnected()) {
                    return call.get();
                }
                session.open();
                return CompletableFuture.failedFuture(new Refusal("the client is not connected"));
            } catch (IOException e) {
                return CompletableFuture.failedFuture(e);
            }
        }
    }
}
