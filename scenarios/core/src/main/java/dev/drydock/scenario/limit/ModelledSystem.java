package dev.drydock.scenario.limit;

import dev.drydock.scenario.Preset;
import dev.drydock.sim.registry.consul.ConsulSpec;
import dev.drydock.sim.registry.etcd.EtcdSpec;
import dev.drydock.sim.registry.zookeeper.ZooKeeperSpec;
import java.util.function.Predicate;

/** A real system whose keys scenarios borrow, with the version that the model was compared with. */
public enum ModelledSystem {
    @ShownIf("`orchestrator: kubernetes`, or `placement: kubernetes`")
    KUBERNETES("Kubernetes", "1.34", each -> each.schedulesAs("kubernetes")),

    @ShownIf("`autoscale` with `queueLength` or `lagThreshold`")
    KEDA("KEDA", "2.20.2", OrchestratorConditions::scalesByQueue),

    @ShownIf("`orchestrator: compose`")
    COMPOSE("Docker Compose", "5.5.0", each -> each.runsUnder("compose")),

    @ShownIf("a health check with a start period, under Compose or Swarm")
    DOCKER("Docker Engine", "28.5.2", OrchestratorConditions::hasStartPeriod),

    @ShownIf("`orchestrator: swarm`")
    SWARM("Docker Swarm", "20.10.24", each -> each.runsUnder("swarm")),

    @ShownIf("`kafka`, as a queue or a policy")
    KAFKA("Kafka", "4.1.1", each -> KafkaConditions.kafka(each).isPresent()),

    @ShownIf("`rabbitmq`, as a queue or a policy; its `version` chooses [another](queues.md#versions-of-rabbitmq)")
    RABBITMQ("RabbitMQ", RabbitMqConditions.defaultVersion(), RabbitMqConditions::namesVersion) {
        @Override
        String versionIn(Situation situation) {
            return RabbitMqConditions.rabbit(situation).orElseThrow().version().text();
        }
    },

    @ShownIf("`discovery.zookeeper`, or `like: zookeeper`")
    ZOOKEEPER("ZooKeeper", "3.8.0", each -> each.isLike(Preset.ZOOKEEPER) || each.registry() instanceof ZooKeeperSpec),

    @ShownIf("`discovery.etcd`, or `like: etcd`")
    ETCD("etcd", "3.4.23", each -> each.isLike(Preset.ETCD) || each.registry() instanceof EtcdSpec),

    @ShownIf("`discovery.consul`")
    CONSUL("Consul", "1.7.3", each -> each.registry() instanceof ConsulSpec),

    @ShownIf("`connections` with `protocol: grpc`")
    GRPC("grpc-go", "1.81.1", each -> ConnectionConditions.grpc(each).isPresent()),

    @ShownIf("`proxy: nginx` or `nginx-least-conn`")
    NGINX("nginx", "1.22.1", ProxyConditions::nginx),

    @ShownIf(
            "`proxy: haproxy`, `haproxy-leastconn`, `haproxy-random`, or `maxconn` without `proxy`; 3.4.0 with `ties: rate` or `hashPreserveAffinity: maxconn`")
    HAPROXY("HAProxy", "2.6.12", ProxyConditions::haproxy) {
        @Override
        String versionIn(Situation situation) {
            return ProxyConditions.recentHaproxy(situation) ? "3.4.0" : version();
        }
    },

    @ShownIf(
            "`proxy: envoy` or `istio`, `envoy-least-request`, `zone-aware`; without `proxy`, `balancer.health` or `priority`")
    ENVOY("Envoy", "1.36.4", ProxyConditions::envoy);

    private final String title;
    private final String version;

    @SuppressWarnings("ImmutableEnumChecker") // Conditions have no state.
    private final Predicate<Situation> condition;

    ModelledSystem(String title, String version, Predicate<Situation> condition) {
        this.title = title;
        this.version = version;
        this.condition = condition;
    }

    /** Returns the name as its makers write it. */
    public String title() {
        return title;
    }

    public String version() {
        return version;
    }

    /** Returns the version that applies in a situation that it is in. */
    String versionIn(Situation situation) {
        return version;
    }

    boolean isIn(Situation situation) {
        return condition.test(situation);
    }
}
