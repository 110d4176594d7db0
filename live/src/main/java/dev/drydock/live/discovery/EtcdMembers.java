package dev.drydock.live.discovery;

import dev.drydock.live.plan.Address;
import dev.drydock.live.plan.EtcdPlan;
import dev.drydock.live.system.SystemHttp;
import java.io.IOException;
import java.net.ConnectException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.random.RandomGenerator;
import tools.jackson.databind.JsonNode;

/** The members of etcd as one client sees them: it stays with one until a request fails there. */
final class EtcdMembers {
    private final EtcdPlan plan;
    private final List<Address> members;
    private int current;

    EtcdMembers(EtcdPlan plan, List<Address> members, RandomGenerator random) {
        this.plan = plan;
        this.members = members;
        this.current = random.nextInt(members.size());
    }

    /** Returns the time after which a member gives a request up. */
    long requestNanos() {
        return (5_000L + 2L * plan.electionMillis()) * 1_000_000;
    }

    /** Sends a request and returns the answer. As in gRPC, members that refuse connections are passed over. */
    JsonNode call(String path, Object body, long patienceNanos) throws IOException {
        for (int left = members.size(); ; left--) {
            try {
                return requireResult(SystemHttp.request("POST", members.get(current), path, patienceNanos)
                        .send(body)
                        .json());
            } catch (IOException e) {
                next();
                if (left == 1 || !(e instanceof ConnectException)) {
                    throw e;
                }
            }
        }
    }

    /** Opens a watch, which may be silent for any time. */
    SystemHttp watch(Object body) throws IOException {
        SystemHttp request = SystemHttp.request("POST", members.get(current), "/v3/watch", 0);
        return (plan.requireLeader() ? request.with("Grpc-Metadata-hasleader", "true") : request).send(body);
    }

    /** Moves on to the next member. */
    void next() {
        current = (current + 1) % members.size();
    }

    /** Throws if a message of a stream is an error, which comes with the status 200. */
    static JsonNode requireResult(JsonNode message) throws IOException {
        if (message.has("error")) {
            throw new IOException("etcd answered " + message.get("error"));
        }
        return message;
    }

    /** Returns the beginning of the keys of a service's servers. */
    static String prefix(String service) {
        return "services/" + service + "/";
    }

    /** Encodes a key or a value for the gateway. */
    static String encoded(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }
}
