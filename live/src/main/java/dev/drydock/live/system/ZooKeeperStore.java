package dev.drydock.live.system;

import dev.drydock.live.plan.Address;
import dev.drydock.live.plan.StorePlan;
import dev.drydock.live.plan.ZooKeeperPlan;
import dev.drydock.protocol.InputException;
import dev.drydock.protocol.text.TimeText;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** ZooKeeper as a store, used through its own client: each key is a node below the root. */
final class ZooKeeperStore implements StoreSystem {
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
    public Client client(StorePlan plan, Address node) {
        Keys keys = new Keys(new ZooKeeperSession(settings(plan), List.of(node), () -> {}), !readsLocally(plan));
        try {
            keys.session().open();
        } catch (IOException e) {
            // The first operation tries again.
        }
        return keys;
    }

    /** @param syncs true if a read first waits until its node has all that the leader has committed */
    private record Keys(ZooKeeperSession session, boolean syncs) implements Client {
        @Override
        public Optional<String> read(String key) throws IOException {
            return current(key, syncs).map(ZooKeeperSession.Data::text);
        }

        @Override
        public void write(String key, String value) throws IOException {
            requireConnected();
            // Each attempt that returns false has had no effect.
            while (!session.set("/" + key, value, ZooKeeperSession.ANY_VERSION) && !session.add("/" + key, value)) {
                Thread.onSpinWait();
            }
        }

        /** ZooKeeper compares versions, not values, so a write in between means that the value is read again. */
        @Override
        public boolean compareAndSet(String key, String expected, String value) throws IOException {
            while (true) {
                Optional<ZooKeeperSession.Data> found = current(key, true);
                if (found.isEmpty() || !found.get().text().equals(expected)) {
                    return false;
                }
                if (session.set("/" + key, value, found.get().version())) {
                    return true;
                }
            }
        }

        private Optional<ZooKeeperSession.Data> current(String key, boolean sync) throws IOException {
            requireConnected();
            if (sync) {
                session.sync("/" + key);
            }
            return session.get("/" + key);
        }

        private void requireConnected() throws IOException {
            session.open();
            if (!session.isConnected()) {
                throw new Refusal("the client is not connected");
            }
        }
    }
}
