package dev.drydock.live.discovery;

import dev.drydock.live.plan.EtcdPlan;
import dev.drydock.live.plan.ServerPart;
import java.io.IOException;
import java.util.Map;
import java.util.random.RandomGenerator;
import tools.jackson.databind.JsonNode;

/**
 * A server's key in etcd, with a lease that is kept alive as the Go client does: a loop looks twice a second whether a
 * third of the TTL has passed. After a TTL without an answer, the lease counts as lost and the server asks for another.
 */
final class LeasedKey implements Entry {
    private static final long SECOND = 1_000_000_000;
    private static final long LOOP_NANOS = SECOND / 2;
    private static final long NONE = 0;

    private final EtcdMembers members;
    private final EtcdPlan plan;
    private final ServerPart server;
    private final RandomGenerator random;
    private long lease = NONE;
    private long ttlNanos;
    private long lostAt;

    LeasedKey(EtcdMembers members, EtcdPlan plan, ServerPart server, RandomGenerator random) {
        this.members = members;
        this.plan = plan;
        this.server = server;
        this.random = random;
        this.ttlNanos = plan.ttlSeconds() * SECOND;
    }

    @Override
    public long keep(boolean steady) throws IOException {
        long sentAt = System.nanoTime();
        boolean renewed = lease != NONE && lostAt - sentAt > 0 && renew(lostAt - sentAt);
        if (!renewed) {
            register();
        }
        // The Go client compares its deadlines with the clock once a second.
        lostAt = System.nanoTime() + ttlNanos + random.nextLong(SECOND);
        long period = (ttlNanos / 3 / LOOP_NANOS + 1) * LOOP_NANOS;
        return sentAt - System.nanoTime() + (steady && !renewed ? random.nextLong(period) : period);
    }

    /** Returns false if etcd no longer knows the lease. */
    private boolean renew(long leftNanos) throws IOException {
        return call("/v3/lease/keepalive", Map.of("ID", lease), leftNanos)
                        .at("/result/TTL")
                        .asLong(0)
                > 0;
    }

    private void register() throws IOException {
        lease = NONE;
        JsonNode granted = call("/v3/lease/grant", Map.of("TTL", plan.ttlSeconds()), ttlNanos);
        long id = granted.path("ID").asLong(NONE);
        ttlNanos = granted.path("TTL").asLong(plan.ttlSeconds()) * SECOND;
        call(
                "/v3/kv/put",
                Map.of(
                        "key", EtcdMembers.encoded(EtcdMembers.prefix(server.service()) + server.name()),
                        "value", EtcdMembers.encoded(server.address().toString()),
                        "lease", id),
                ttlNanos);
        lease = id;
    }

    private JsonNode call(String path, Object body, long patienceNanos) throws IOException {
        return members.call(path, body, Math.min(patienceNanos, members.requestNanos()));
    }

    /** Tries once; if that fails, the lease expires. */
    @Override
    public void leave() throws IOException {
        long revoked = lease;
        lease = NONE;
        if (revoked != NONE) {
            call("/v3/lease/revoke", Map.of("ID", revoked), ttlNanos);
        }
    }
}
