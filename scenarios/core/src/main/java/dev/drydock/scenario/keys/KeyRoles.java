package dev.drydock.scenario.keys;

import static dev.drydock.protocol.KeyRole.CAPACITY;
import static dev.drydock.protocol.KeyRole.EXPERIMENT;
import static dev.drydock.protocol.KeyRole.SAFETY;
import static dev.drydock.protocol.KeyRole.SETTING;
import static dev.drydock.protocol.KeyRole.WORLD;

import dev.drydock.protocol.KeyRole;
import dev.drydock.scenario.form.Form;
import dev.drydock.scenario.form.Key;
import dev.drydock.scenario.form.KeyLookup;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The role of every key. One that is not listed has the role of its block. Blocks in which a new key could well be a fact or a
 * guarantee have none, so that each of their keys must be listed.
 */
public final class KeyRoles {
    private static final String NAME = "NAME";
    private static final Map<String, KeyRole> ROLES = new LinkedHashMap<>();

    static {
        in("").are(EXPERIMENT, "scenario about seed duration model measure expect answer live monitor figures sweep")
                .are(WORLD, "network machines workload faults operator");
        in("machines.", "machines.groups.").are(CAPACITY, "count cpu memory");
        in("workload.")
                .are(SETTING, "timeout clients.contact clients.reads")
                .are(SAFETY, "resend consistency")
                .are(EXPERIMENT, "giveUp quiet");

        in("services.NAME.")
                .are(SETTING, "balancer caller callOrder holdsCore calls.caller fanOut.cancel")
                .are(EXPERIMENT, "measured")
                .are(WORLD, "traffic work workPer fanOut calls ignored proxy")
                .are(SAFETY, "fanOut.need calls.need");
        in(
                        "services.NAME.servers.",
                        "services.NAME.servers.groups.",
                        "queues.NAME.consumers.",
                        "queues.NAME.consumers.groups.")
                .are(CAPACITY, "count cores")
                .are(WORLD, "speed warmup drift noise pauses");
        in("services.NAME.servers.")
                .are(SETTING, "weight overprovisioning queue discipline admission keepAliveTimeout groups.weight")
                .are(WORLD, "containers zone faults groups.zone groups.priority groups.backup");
        in("services.NAME.balancer.")
                .are(WORLD, "count latency zones betweenZones assign probes information health.active.cost")
                .are(WORLD, "connections.protocol connections.connect connections.connectCost")
                .are(SETTING, "information.refresh information.apart");
        in("services.NAME.balancer.discovery.consul.").are(SAFETY, "stale dns_config.allow_stale dns_config.max_stale");

        in("queues.NAME.")
                .are(SETTING, "retry delay")
                .are(WORLD, "publish keys latency backlog keyNames poison outages parking")
                .are(SAFETY, "retry.maxAttempts retry.parkIn");
        in("queues.NAME.consumers.")
                .are(SETTING, "prefetch callOrder calls.caller")
                .are(WORLD, "work containers faults calls groups.zone")
                .are(SAFETY, "calls.need");
        in("queues.NAME.rabbitmq.", "services.NAME.balancer.policy.rabbitmq.")
                .are(SETTING, "prefetch nack heartbeat consumer_timeout networkRecoveryInterval")
                .are(SETTING, "delayed-retry-type delayed-retry-min delayed-retry-max")
                .are(WORLD, "version")
                .are(SAFETY, "type durable autoAck requeue single-active-consumer dead-letter-exchange")
                .are(SAFETY, "message-ttl expiration max-length overflow delivery-limit");
        in("queues.NAME.kafka.", "services.NAME.balancer.policy.kafka.")
                .are(SETTING, "batchSize groupProtocol assignor sessionTimeout heartbeatInterval groupInstanceId")
                .are(SETTING, "minSessionTimeout maxSessionTimeout minHeartbeatInterval maxHeartbeatInterval backOff")
                .are(SETTING, "maxPollInterval maxPollRecords fetchMaxWait autoCommitInterval")
                .are(SETTING, "initialRebalanceDelay leaveGroupOnClose")
                .are(CAPACITY, "partitions")
                .are(WORLD, "topics messageSize")
                .are(SAFETY, "ignoreKeys deliveryTimeout enableAutoCommit maxAttempts deadLetterTopic");

        in("nodes.")
                .are(WORLD, "like compose kubernetes profiles env orchestrator changes disk cpu clock group")
                .are(SETTING, "disk.groupCommit changes.atOnce orchestrator.placement")
                .are(CAPACITY, "disk.capacity cpu.sharedCores")
                .are(SAFETY, "abd chain-replication")
                .are(EXPERIMENT, "program");
        in("nodes.containers.NAME.")
                .are(SETTING, "cpu memory cpuShares shutdownDelay stop grace preStop health probes restart")
                .are(SETTING, "update rollback replaced rollout minReady progressDeadline autoscale")
                .are(SETTING, "priority podManagementPolicy")
                .are(CAPACITY, "replicas cpuLimit memoryLimit autoscale.min autoscale.max")
                .are(
                        WORLD,
                        "kind image start ready uses leak idleCpu exits sickens dependsOn constraints rollout.partition")
                .are(SAFETY, "budget spread maxPerMachine update.maxFailureRatio update.monitor update.onFailure");
        in("nodes.orchestrator.kubernetes.")
                .are(SETTING, "nodeMonitorGrace tolerationSeconds crashBackOff crashBackOffMax")
                .are(SETTING, "autoscalerSync autoscalerTolerance cpuInitialisation metricResolution");
        in("nodes.orchestrator.swarm.").are(SETTING, "heartbeat");

        in("nodes.group.")
                .are(SETTING, "leader shards")
                .are(CAPACITY, "count")
                .are(WORLD, "shards.leaders.delay")
                .are(SAFETY, "learners shards.acrossZones");
        in("nodes.raft.", "nodes.multi-paxos.")
                .are(SETTING, "heartbeat maxPending snapshotEvery batchDelay")
                .are(SAFETY, "reads clockErrorBound");
        in("nodes.raft.")
                .are(SETTING, "electionTimeout preVote checkQuorum followerReads preferredLeaders membership")
                .are(SETTING, "maxEntriesPerAppend maxBytesPerAppend maxInflightAppends maxInflightBytes")
                .are(SETTING, "snapshotTrailing snapshotChunk catchUpRounds catchUpTimeout")
                .are(WORLD, "ticks watchConnections electionDelay stopWithoutQuorum");
        in("nodes.multi-paxos.")
                .are(SETTING, "leaderTimeout window maxValuesPerMessage maxBytesPerMessage maxInflightAccepts thrifty")
                .are(SAFETY, "phase1Quorum phase2Quorum grid");
        in("nodes.fast-paxos.")
                .are(SETTING, "coordinatorTimeout heartbeat retransmit pipeline maxPending checkpointEvery")
                .are(SAFETY, "fastQuorum classicQuorum");
        in("nodes.epaxos.").are(SETTING, "resend recoveryTimeout maxPending checkpointEvery maxRetained thrifty");
        in("nodes.synod.").are(SETTING, "backoff backoffDoublings retransmit pipeline maxPending checkpointEvery");
    }

    private record Blocks(List<String> prefixes) {
        Blocks are(KeyRole role, String keys) {
            for (String prefix : prefixes) {
                for (String key : keys.split(" ", -1)) {
                    if (ROLES.put(prefix + key, role) != null) {
                        throw new IllegalStateException(prefix + key + " has two roles");
                    }
                }
            }
            return this;
        }
    }

    private KeyRoles() {}

    private static Blocks in(String... prefixes) {
        return new Blocks(List.of(prefixes));
    }

    /** Returns the keys that do not inherit their role, by paths such as {@code services.NAME.work}. */
    public static Map<String, KeyRole> listed() {
        return Collections.unmodifiableMap(ROLES);
    }

    /**
     * Returns the role of a key; empty for a block without one, and for the option of a plug-in that neither has nor inherits one.
     *
     * @param path without indices
     */
    public static Optional<KeyRole> of(Form<?> scenario, List<String> path) {
        List<String> general = new ArrayList<>(path);
        if (path.size() > 1 && List.of("services", "queues").contains(path.getFirst())) {
            general.set(1, NAME);
        } else if (path.size() > 2 && path.subList(0, 2).equals(List.of("nodes", "containers"))) {
            general.set(2, NAME);
        }
        for (int length = path.size(); length > 0; length--) {
            KeyRole listed = ROLES.get(String.join(".", general.subList(0, length)));
            Optional<KeyRole> role = KeyLookup.key(scenario, path.subList(0, length))
                    .flatMap(Key::role)
                    .or(() -> Optional.ofNullable(listed));
            if (role.isPresent()) {
                return role;
            }
        }
        return Optional.empty();
    }
}
