package dev.drydock.live.system;

import dev.drydock.live.plan.Address;
import dev.drydock.live.plan.EtcdPlan;
import dev.drydock.live.plan.StorePlan;
import dev.drydock.protocol.InputException;
import dev.drydock.protocol.text.TimeText;
import java.io.IOException;
import java.net.ConnectException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** etcd as a store, used through its JSON gateway. */
final class EtcdStore implements StoreSystem {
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
    public Client client(StorePlan plan, Address node) {
        // Java would send a request again when its connection breaks, and so write twice.
        System.setProperty("sun.net.http.retryPost", "false");
        System.setProperty("http.maxConnections", "256");
        return new Gateway(node, readsLocally(plan), 5_000 * MILLI + 3 * plan.timeoutNanos());
    }

    /**
     * The gateway writes keys and values in Base64, and leaves out what is false or empty.
     *
     * @param patienceNanos longer than etcd's own limit for a request, which is 5 s plus two election timeouts
     */
    private record Gateway(Address node, boolean serializable, long patienceNanos) implements Client {
        @Override
        public Optional<String> read(String key) throws IOException {
            JsonNode found = post("range", Map.of("key", encode(key), "serializable", serializable))
                    .at("/kvs/0");
            return found.isMissingNode()
                    ? Optional.empty()
                    : Optional.of(new String(
                            Base64.getDecoder().decode(found.path("value").asString("")), StandardCharsets.UTF_8));
        }

        @Override
        public void write(String key, String value) throws IOException {
            post("put", put(key, value));
        }

        @Override
        public boolean compareAndSet(String key, String expected, String value) throws IOException {
            Map<String, String> isExpected =
                    Map.of("key", encode(key), "target", "VALUE", "result", "EQUAL", "value", encode(expected));
            return post(
                            "txn",
                            Map.of(
                                    "compare",
                                    List.of(isExpected),
                                    "success",
                                    List.of(Map.of("requestPut", put(key, value)))))
                    .path("succeeded")
                    .asBoolean(false);
        }

        private static Map<String, String> put(String key, String value) {
            return Map.of("key", encode(key), "value", encode(value));
        }

        private JsonNode post(String call, Object body) throws IOException {
            SystemHttp request = SystemHttp.request("POST", node, "/v3/kv/" + call, patienceNanos);
            try {
                request.send(body);
            } catch (ConnectException e) {
                throw new Refusal(String.valueOf(e.getMessage()));
            }
            JsonNode answer = request.json();
            if (!answer.has("header")) {
                throw new IOException("etcd's answer has no header: " + answer);
            }
            return answer;
        }

        private static String encode(String text) {
            return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
        }
    }
}
