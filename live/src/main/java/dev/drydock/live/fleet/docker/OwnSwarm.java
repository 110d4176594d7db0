package dev.drydock.live.fleet.docker;

import com.github.dockerjava.api.model.Service;
import dev.drydock.live.fleet.FleetException;
import dev.drydock.live.fleet.RunOwner;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/**
 * A single-node swarm created by a run, with labels that identify its owner. It listens on the loopback interface only,
 * and its networks use addresses in 198.18.0.0/15.
 */
public final class OwnSwarm {
    private static final String LISTEN = "127.0.0.1:2377";
    /** The end of the range, from which no {@link RunNetwork} is taken. */
    static final String POOL = "198.19.240.0/20";

    private static final int SUBNET_BITS = 24;
    /** The bridge that Swarm creates on every node, and does not remove. */
    private static final String GATEWAY = "docker_gwbridge";
    /** Label of the swarm if this bridge did not exist before it. */
    private static final String NO_GATEWAY = "dev.drydock.swarm.gateway";

    private final DockerEngine engine;

    /** Manages the swarm of this engine. */
    public OwnSwarm(DockerEngine engine) {
        this.engine = engine;
    }

    /** The engine's membership in a swarm. */
    public enum Membership {
        /** Not part of a swarm. */
        NONE,
        /** The only node of a swarm that a run created. */
        OURS,
        /** The only node of a swarm that was created otherwise. */
        THEIRS,
        /** One of several nodes, a worker, or locked. */
        UNUSABLE
    }

    /** Returns the engine's membership in a swarm. */
    public Membership membership() {
        return membership(engine.get("/info"));
    }

    /** Reads the membership from the answer to {@code /info} (Docker Engine API 1.41). */
    static Membership membership(JsonNode info) {
        JsonNode swarm = info.path("Swarm");
        String state = swarm.path("LocalNodeState").asString("");
        if (state.equals("inactive") || state.isEmpty()) {
            return Membership.NONE;
        }
        boolean usable = state.equals("active")
                && swarm.path("ControlAvailable").asBoolean(false)
                && swarm.path("Nodes").asInt(0) == 1;
        if (!usable) {
            return Membership.UNUSABLE;
        }
        return swarm.path("Cluster").path("Spec").path("Labels").has(RunOwner.RUN)
                ? Membership.OURS
                : Membership.THEIRS;
    }

    /**
     * Creates a swarm.
     *
     * @param labels of the run
     */
    public void init(Map<String, String> labels) {
        Map<String, String> marks = new TreeMap<>(labels);
        if (!hasGateway()) {
            marks.put(NO_GATEWAY, "made");
        }
        try {
            engine.post(
                    "/swarm/init",
                    Map.of(
                            "ListenAddr",
                            LISTEN,
                            "AdvertiseAddr",
                            "127.0.0.1",
                            "DefaultAddrPool",
                            List.of(POOL),
                            "SubnetSize",
                            SUBNET_BITS,
                            "Spec",
                            Map.of("Labels", marks)));
        } catch (FleetException e) {
            throw new FleetException("cannot create a swarm: " + e.getMessage(), e);
        }
    }

    private boolean hasGateway() {
        return engine
                .call(
                        "list networks",
                        () -> engine.client()
                                .listNetworksCmd()
                                .withNameFilter(GATEWAY)
                                .exec())
                .stream()
                .anyMatch(network -> GATEWAY.equals(network.getName()));
    }

    /** Returns true if the swarm has any services, including those of others. */
    public boolean hasServices() {
        return !engine.call(
                        "list services", () -> engine.client().listServicesCmd().exec())
                .isEmpty();
    }

    /** Returns the services of runs with their labels, by name; empty if the engine does not manage a swarm. */
    Map<String, Map<String, String>> services() {
        Map<String, Map<String, String>> services = new TreeMap<>();
        if (engine.get("/info").path("Swarm").path("ControlAvailable").asBoolean(false)) {
            for (Service each : engine.call(
                    "list services", () -> engine.client().listServicesCmd().exec())) {
                Map<String, String> labels =
                        each.getSpec() == null ? null : each.getSpec().getLabels();
                if (labels != null && labels.containsKey(RunOwner.RUN)) {
                    services.put(each.getSpec().getName(), labels);
                }
            }
        }
        return services;
    }

    /** Returns the labels of the swarm; empty unless a run created it. */
    Optional<Map<String, String>> labels() {
        JsonNode info = engine.get("/info");
        if (membership(info) != Membership.OURS) {
            return Optional.empty();
        }
        Map<String, String> labels = new TreeMap<>();
        info.path("Swarm")
                .path("Cluster")
                .path("Spec")
                .path("Labels")
                .properties()
                .forEach(each -> labels.put(each.getKey(), each.getValue().asString("")));
        return Optional.of(labels);
    }

    /**
     * Leaves the swarm if a run created it and it has no services left. Removes the bridge unless it existed before.
     */
    public void leaveIfOver() {
        Optional<Map<String, String>> labels = labels();
        if (labels.isEmpty() || hasServices()) {
            return;
        }
        engine.call("leave the swarm", () -> {
            engine.client().leaveSwarmCmd().withForceEnabled(true).exec();
            return null;
        });
        if (labels.get().containsKey(NO_GATEWAY) && hasGateway()) {
            engine.call("remove " + GATEWAY, () -> {
                engine.client().removeNetworkCmd(GATEWAY).exec();
                return null;
            });
        }
    }
}
