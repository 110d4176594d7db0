package dev.drydock.live.system;

import dev.drydock.live.fleet.Installation;
import dev.drydock.live.plan.Address;
import dev.drydock.live.plan.EtcdPlan;
import dev.drydock.live.plan.SystemPart;
import dev.drydock.protocol.Role;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;

/** etcd, which is asked for its status through its JSON gateway. */
record EtcdSystem(EtcdPlan plan) implements RealSystem {
    private static final long PATIENCE_NANOS = 2_000_000_000L;

    @Override
    public String name() {
        return "etcd";
    }

    @Override
    public Installation installation() {
        return Installation.onPath("etcd", "install it with 'apt-get install etcd-server'");
    }

    @Override
    public List<String> command(SystemPart part, Path programs) {
        String cluster = IntStream.range(0, part.nodes().size())
                .mapToObj(i -> "n" + (i + 1) + "=http://" + part.nodes().get(i).peer())
                .collect(Collectors.joining(","));
        return List.of(
                programs.resolve("etcd").toString(),
                "--name=n" + part.number(),
                "--data-dir=" + Path.of(part.folder(), "etcd"),
                "--listen-client-urls=http://" + part.at().client(),
                "--advertise-client-urls=http://" + part.at().client(),
                "--listen-peer-urls=http://" + part.at().peer(),
                "--initial-advertise-peer-urls=http://" + part.at().peer(),
                "--initial-cluster=" + cluster,
                "--heartbeat-interval=" + plan.heartbeatMillis(),
                "--election-timeout=" + plan.electionMillis(),
                "--pre-vote=" + plan.preVote());
    }

    @Override
    public String version(Address node) throws IOException {
        return status(node).path("version").asString("");
    }

    @Override
    public Map<String, Long> counters(Address node) throws IOException {
        try (InputStream metrics = SystemHttp.request("GET", node, "/metrics", PATIENCE_NANOS).stream()) {
            return StoreMetrics.ofEtcd(new String(metrics.readAllBytes(), StandardCharsets.UTF_8));
        }
    }

    private static JsonNode status(Address node) throws IOException {
        return SystemHttp.request("POST", node, "/v3/maintenance/status", PATIENCE_NANOS)
                .send(Map.of())
                .json();
    }

    /** The gateway writes large numbers as strings, and leaves out those that are 0. */
    @Override
    public Standing standing(Address node) throws IOException {
        JsonNode status = status(node);
        JsonNode leader = status.path("leader");
        Role role = leader.isMissingNode()
                ? Role.CANDIDATE
                : leader.equals(status.at("/header/member_id")) ? Role.LEADER : Role.FOLLOWER;
        return new Standing(role, status.path("raftTerm").asLong(0));
    }
}
