package dev.drydock.live.system;

import dev.drydock.live.http.GrpcPeer;
import dev.drydock.live.http.Loop;
import dev.drydock.live.plan.Address;
import dev.drydock.live.plan.EtcdPlan;
import dev.drydock.live.plan.StorePlan;
import dev.drydock.protocol.InputException;
import dev.drydock.protocol.text.TimeText;
import java.net.ConnectException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** etcd as a store, used through gRPC. */
final class EtcdStore implements AsyncStore {
    private static final long MILLI = 1_000_000;
    private static final int MIN_TICKS = 5;
    private static final long MAX_TIMEOUT_NANOS = 50_000 * MILLI;

    @Override
    public String id() {
        return "etcd";
    }

    @Override
    public Optional<String> preset() {
        return Optional.of("etcd");
    }

    @Override
    public Map<String, List<String>> options() {
        return Map.of("reads", List.of("linearizable", "serializable"));
    }

    @Override
    public boolean readsLocally(StorePlan plan) {
        return plan.has("reads", "serializable");
    }

    @Override
    public RealSystem nodes(StorePlan plan) {
        long heartbeat = plan.heartbeatNanos();
        long timeout = plan.timeoutNanos();
        if (heartbeat % MILLI != 0
                || timeout % MILLI != 0
                || timeout < MIN_TICKS * heartbeat
                || timeout > MAX_TIMEOUT_NANOS) {
            throw new InputException("etcd needs whole milliseconds, and a shortest electionTimeout of at least "
                    + MIN_TICKS + " heartbeats and at most 50s; it is " + TimeText.millis(timeout)
                    + " with a heartbeat of "
                    + TimeText.millis(heartbeat) + ": change them under nodes.raft");
        }
        return new EtcdSystem(
                new EtcdPlan(0, (int) (timeout / MILLI), (int) (heartbeat / MILLI), plan.preVote(), false));
    }

    @Override
    public AsyncClient client(StorePlan plan, Address node, Loop loop) {
        // Longer than etcd's own limit for a request, which is 5 s plus two election timeouts.
        return new Keys(new GrpcPeer(loop, node, 5_000 * MILLI + 3 * plan.timeoutNanos()), readsLocally(plan));
    }

    /** The service {@code KV}. The constants are the numbers of fields in etcd's {@code rpc.proto} and {@code kv.proto}. */
    private record Keys(GrpcPeer node, boolean serializable) implements AsyncClient {
        private static final int RANGE_KEY = 1;
        private static final int RANGE_SERIALIZABLE = 7;
        private static final int RANGE_KVS = 2;
        private static final int KV_VALUE = 5;
        private static final int PUT_KEY = 1;
        private static final int PUT_VALUE = 2;
        private static final int COMPARE_TARGET = 2;
        private static final int COMPARE_KEY = 3;
        private static final int COMPARE_VALUE = 7;
        private static final int TARGET_IS_VALUE = 3;
        private static final int TXN_COMPARE = 1;
        private static final int TXN_SUCCESS = 2;
        private static final int TXN_SUCCEEDED = 2;
        private static final int REQUEST_PUT = 2;

        @Override
        public CompletableFuture<Optional<String>> read(String key) {
            Protobuf range = new Protobuf().text(RANGE_KEY, key).number(RANGE_SERIALIZABLE, serializable ? 1 : 0);
            return call("/etcdserverpb.KV/Range", range)
                    .thenApply(answer -> Protobuf.field(answer, RANGE_KVS).map(Keys::value));
        }

        private static String value(byte[] pair) {
            return Protobuf.field(pair, KV_VALUE)
                    .map(value -> new String(value, StandardCharsets.UTF_8))
                    .orElse("");
        }

        @Override
        public CompletableFuture<?> write(String key, String value) {
            return call("/etcdserverpb.KV/Put", put(key, value));
        }

        /** A comparison tests for equality by default. */
        @Override
        public CompletableFuture<Boolean> compareAndSet(String key, String expected, String value) {
            Protobuf isExpected = new Protobuf()
                    .number(COMPARE_TARGET, TARGET_IS_VALUE)
                    .text(COMPARE_KEY, key)
                    .text(COMPARE_VALUE, expected);
            Protobuf transaction = new Protobuf()
                    .message(TXN_COMPARE, isExpected)
                    .message(TXN_SUCCESS, new Protobuf().message(REQUEST_PUT, put(key, value)));
            return call("/etcdserverpb.KV/Txn", transaction)
                    .thenApply(answer -> Protobuf.isTrue(answer, TXN_SUCCEEDED));
        }

        private static Protobuf put(String key, String value) {
            return new Protobuf().text(PUT_KEY, key).text(PUT_VALUE, value);
        }

        /** An error from etcd is no refusal: after "request timed out" or "leader changed", a write may still commit. */
        private CompletableFuture<byte[]> call(String method, Protobuf request) {
            return node.call(method, request.bytes())
                    .exceptionallyCompose(failure -> CompletableFuture.failedFuture(
                            failure instanceof ConnectException ? new Refusal(failure.getMessage()) : failure));
        }
    }
}
