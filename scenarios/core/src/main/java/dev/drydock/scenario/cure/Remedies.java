package dev.drydock.scenario.cure;

import dev.drydock.record.cause.CauseKind;
import dev.drydock.record.cause.CommonKind;
import dev.drydock.record.cause.GroupKind;
import dev.drydock.record.cause.MessageKind;
import dev.drydock.record.cause.RegistryKind;
import dev.drydock.record.cause.ReplicaKind;
import dev.drydock.record.cause.RequestKind;
import dev.drydock.record.cause.ScalingKind;
import java.util.List;

/**
 * What is worth trying against each kind of cause, besides the key that it names; the most promising first. Keys are as short as in
 * causes, and a remedy whose key does not fit the scenario is skipped. Only a remedy can change a key of safety, and it must never
 * weaken it.
 *
 * <ul>
 *   <li>{@code key up} and {@code key down} move a number; a value after that is where it starts if the key is off.
 *   <li>{@code key=value} sets a word or adds a block; {@code &} joins several.
 *   <li>{@code key below other} and {@code key above other} put a number clearly on that side of another key.
 *   <li>{@code key off} removes a block.
 *   <li>A key alone tries its other values.
 *   <li>{@code other? remedy} applies only if the scenario has that other key; {@code other=a|b?} also asks for one of these values.
 *   <li>{@code !remedy} removes the cause, so it comes even before the key that the cause names. A retry usually only masks it.
 * </ul>
 */
final class Remedies {
    private static final String KUBERNETES = "nodes.orchestrator.kubernetes? ";
    private static final String SWARM = "nodes.orchestrator.swarm? ";
    private static final String UPDATED = "nodes.changes? ";
    private static final String RETRY = "caller.retries={ most: 2 }; retries.most up";
    private static final String CHECK = "balancer.health.active={ interval: 1s }";
    private static final String EJECT = "balancer.health.outliers={ maxEjectionShare: 50% }";
    static final String TIMEOUT = "caller.timeout down 2s";
    private static final String POLICY =
            "!balancer.policy.pick-first? balancer.policy=round-robin & connections.mode=client; balancer.policy";
    private static final String REUSE = all(
            "connections.maxIdle? connections.maxIdle up 16",
            "connections.maxRequests up; connections.maxAge up; connections.idleTimeout up; servers.keepAliveTimeout up");
    private static final String TOLERATE =
            "probes.liveness.timeout up; probes.liveness.failureThreshold up; probes.readiness.timeout up";
    private static final String RENEW = "connections? connections.maxAge down 40s";
    private static final String PING =
            "connections? connections.keepalive={ time: 10s, timeout: 5s }; connections.keepalive.time down";
    private static final String READY = KUBERNETES + "probes.readiness={ period: 2s }; " + SWARM + "health.interval=2s";
    private static final String STARTUP =
            "probes.liveness? probes.startup={ period: 2s, failureThreshold: 150 }; probes.startup.failureThreshold up";
    private static final String SURGE = all(
            UPDATED + KUBERNETES + "rollout.maxSurge=1 & rollout.maxUnavailable=0",
            UPDATED + SWARM + "update.order=start-first");
    private static final String DRAIN = KUBERNETES + "preStop up 1s";
    private static final String ELECT = "electionTimeout down; leaderTimeout down; coordinatorTimeout down";
    private static final String ROOM = "machines.count; memory down; cpu down";
    private static final String PARK =
            "deadLetterTopic? maxAttempts=3; dead-letter-exchange? type=quorum & delivery-limit=3; "
                    + "maxAttempts=3 & deadLetterTopic=parked & queues.parked.kafka={}; "
                    + "type=quorum & delivery-limit=3 & dead-letter-exchange=parked & queues.parked.rabbitmq={}";

    /** For what the scenario contains, since not every failure has a recorded cause. */
    private static final String IN_GENERAL = all(
            STARTUP,
            SURGE,
            "machines.faults? tolerationSeconds down",
            "servers.admission.limit down",
            "shards? shards.leaders.policy",
            "traffic.arrivals.spike? calls? caller.limit.requests down 8",
            "calls[1]? callOrder=together");

    /** Usual remedies that nothing points to. */
    private static final String LAST_RESORTS = all(
            "servers.count",
            "consumers.count",
            "partitions",
            "servers.cores",
            POLICY,
            RETRY,
            CHECK,
            TIMEOUT,
            "rabbitmq? prefetch down 20",
            "workload? workload.timeout",
            ELECT);

    private Remedies() {}

    static List<String> lastResorts() {
        return split(LAST_RESORTS);
    }

    static List<String> inGeneral() {
        return split(IN_GENERAL);
    }

    static List<String> of(CauseKind kind) {
        return split(
                switch (kind) {
                    case RequestKind request -> ofRequests(request);
                    case ReplicaKind replica -> ofReplicas(replica);
                    case MessageKind message -> ofMessages(message);
                    case GroupKind group -> ofGroups(group);
                    case ScalingKind scaling -> ofScaling(scaling);
                    case CommonKind common -> ofAny(common);
                    case RegistryKind registry -> ofRegistries(registry);
                });
    }

    private static List<String> split(String remedies) {
        return remedies.isEmpty() ? List.of() : List.of(remedies.split("; ", -1));
    }

    private static String all(String... remedies) {
        return String.join("; ", remedies);
    }

    private static String ofRequests(RequestKind kind) {
        return switch (kind) {
            case CRASHED -> all(CHECK, RETRY);
            case SINKHOLE, ERRORS -> all(EJECT, RETRY);
            case BLACK_HOLE, LEAK -> all(CHECK, TIMEOUT, RETRY, EJECT);
            case DROPPED, NOT_CONNECTED -> RETRY;
            case FROZEN -> all(POLICY, CHECK, "caller.timeout up", "caller.hedge={}");
            case PAUSING, SLOWED, UNSTEADY, SLOWER -> all(POLICY, "caller.hedge={}");
            case WARMING -> all("!balancer.health.slowStart={}", "health.slowStart.window up", POLICY);
            case SLOWEST_LEG -> "caller.hedge={}";
            case QUEUE, SHARING -> "servers.count";
            case UNEVEN, BESIDE_IDLE, UNUSED -> all(POLICY, "connections? connections.mode=http-proxy", RENEW);
            case UNCONNECTED -> all(RENEW, "connections.mode=http-proxy");
            case NOT_LOOKED_UP -> all(RENEW, "connections.resolve=on-change");
            case OLD_ADDRESSES -> "connections.resolveInterval down; connections.resolve=on-change";
            case OLD_CONNECTION, NO_PINGS, NO_KEEPALIVE, UNTIL_PING -> PING;
            case BACKING_OFF -> "connections.maxBackoff down";
            case CLOSED_IDLE ->
                all(
                        "!connections.idleTimeout below servers.keepAliveTimeout",
                        "servers.keepAliveTimeout above connections.idleTimeout",
                        RETRY);
            case CONNECTION -> all("connections.size up; connections.streams up", REUSE);
            case HANDSHAKES -> REUSE;
            case KEEPALIVE -> "connections.keepalive.timeout up";
            case MAXCONN -> "balancer.maxconn up; traffic.keys? hashPreserveAffinity=maxconn";
            case QUEUE_TIMEOUT, NO_WAITING, NO_QUEUE -> "queueTimeout up 100ms";
            case LIMIT, LIMIT_HELD, CALLER -> "caller.limit.requests up; caller.limit off";
            case BREAKER -> "breaker.slow up; breaker.failureRate up; breaker.wait down";
            case THROTTLE -> "caller.throttle off";
            case CLONED, HEDGE, HEDGED -> "hedge.after up; caller.hedge off";
            case HEDGE_DELAY -> "hedge.after down";
            case STORM, STORM_IN_GROUP, RETRIED, ADDED_LOAD ->
                all(
                        "!proxy=envoy|istio? retries? retries.budget={ underWay: { share: 20% } }",
                        "!retries? retries.budget={ ratio: { share: 10% } }; caller.retries off");
            case UNTOLD -> "caller.tell=true; servers.admission.limit down 100";
            case TIMEOUT -> "caller.timeout up; caller.retries off";
            case DEADLINE -> "caller.deadline up";
            case CONNECT -> "connections.connectTimeout";

            case ADMISSION -> "servers.admission.limit up";
            case BACKOFF -> "retries.backoff.base down";
            case FAILED_ATTEMPTS -> all(TIMEOUT, CHECK, EJECT);
            case ZONES -> "minimumServers down; balancer.policy={ zone-aware: { minimumServers: 1 } }";
            case SUBSETS -> "size up";
            case HOLDING, HOLDING_ANY, HELD_BY, HELD_IN_GROUP -> "servers.cores";
            // Checks at a usual interval still leave a gap, which only a retry closes.
            case UNTIL_CHECKED ->
                all(
                        "!health.active.interval=2s",
                        "!" + RETRY,
                        "health.active.interval down; health.active.unhealthyThreshold down");
            case UNTIL_MARKED -> "!" + RETRY;
            case NO_OUTLIERS -> EJECT;
            case ALL_EJECTED -> "health.outliers.maxEjectionShare down";
            case KEPT_OUT, ALL_MARKED ->
                "health.active? health.active.healthyThreshold=2; health.outliers? health.outliers.baseEjectionTime down";
            case FEW_EJECTED -> "health.outliers.maxEjectionShare=50%; health.outliers.maxEjectionShare=100%";
            case NEVER_EJECTED -> "health.outliers.consecutiveErrors down";
            case BETWEEN_EJECTIONS -> "health.outliers.baseEjectionTime up";
            case PANIC -> "health.panic.threshold=0%; servers.count";
            case ALL_FAILED_CHECKS -> "health.active.timeout up";
            case RENEWED -> "ttl down; sessionTimeout down";
            case NO_TIMEOUT -> "caller.timeout=1s & caller.retries.most=2";
            case SAME_SERVER -> "!retries.elsewhere=true";
            case NO_BUDGET -> "retries.budget; retries.budget off";
            case TOO_MANY_RETRIES -> "retries.atOnce up";
            case NO_TIME_TO_RETRY -> all("!" + TIMEOUT, "caller.deadline up");
            case NOT_RETRIED -> "!retries.on=[failed, rejected, timed-out, unrouted]";
            default -> "";
        };
    }

    private static String ofRegistries(RegistryKind kind) {
        return switch (kind) {
            case LEASE -> "ttl down";
            case SESSION -> "sessionTimeout down";
            case CHECK, CHECKS -> "check.interval down; check.failures_before_critical down";
            case CHECK_TTL -> "check.ttl down";
            // A long time can pass by luck, if a cache happens to expire just after the fault.
            case DNS -> "!service_ttl=5s; !refresh=5s; service_ttl down; refresh down";
            case POLL -> "every down";
            default -> "";
        };
    }

    private static String ofReplicas(ReplicaKind kind) {
        return switch (kind) {
            case NOT_LISTENING -> READY;
            case NEVER_STARTING -> all("!" + STARTUP, "health.startPeriod up 30s");
            case STOPPED, STILL_ROUTED -> all(DRAIN, "shutdownDelay up 2s");
            case UNFINISHED -> all(DRAIN, "stop up 1s");
            case AFTER_GRACE, CUT_SHORT -> "grace up";
            case ABSENT, NO_OTHER, TOO_SOON ->
                all(SURGE, "!" + UPDATED + KUBERNETES + "budget={ maxUnavailable: 1 }", "replicas");
            case REPLACED -> "minReady up 5s";
            case UNSCHEDULED, TOO_LARGE -> all(ROOM, "machines.cpu", "machines.memory");
            case RESTARTED, PROBES_QUEUED -> all("probes.queued=false", TOLERATE, "replicas");
            case PROBES_PAUSED -> TOLERATE;
            case HANGS -> all(KUBERNETES + "probes.liveness={ period: 2s }", READY, RETRY);
            case NEED_UNMET -> "probes.liveness? probes.liveness.deep=false";
            case MACHINE_DOWN, CUT_OFF -> all("!" + RETRY, "nodeMonitorGrace down", EJECT);
            case KILLED, EXITED -> RETRY;
            default -> "";
        };
    }

    private static String ofMessages(MessageKind kind) {
        return switch (kind) {
            case LOAD, BACKLOG -> "consumers.count; partitions up";
            case PREFETCH, PREFETCHED_TOO_LONG, PREFETCHED_TOO, SLOW, WHILE_UNACKNOWLEDGED ->
                "rabbitmq? prefetch down 20";
            case LATENCY -> "rabbitmq? prefetch up; maxPollRecords up";
            case ASSIGNOR, UNEVEN -> "assignor=roundrobin; assignor=uniform";
            case PARTITIONS, HOT_PARTITION, ONE_EACH -> "partitions up";
            case BURSTS -> "batchSize down";
            case REBALANCE, JOINS -> "groupInstanceId=true; assignor=cooperative-sticky; groupProtocol=consumer";
            case STOPS_ALL -> "assignor=cooperative-sticky";
            case KEEPS_PARTITIONS -> "maxPollInterval down";
            case AWAITS_ACK -> "consumer_timeout down";
            case LONG_POLL -> "maxPollRecords down; maxPollInterval up";
            case BACK_OFF -> "backOff down; maxPollInterval up";
            case ACK_TIMEOUT, RUNS_AGAIN -> "consumer_timeout up";
            case POISON, POISON_CRASH -> PARK;
            case KILLED -> "grace up";
            case FETCH -> "fetchMaxWait down";
            case EXPIRED -> "message-ttl up; expiration up";
            case OVERFLOW -> "max-length up";
            case GIVEN_UP, EXHAUSTED -> "maxAttempts up; retry.maxAttempts up; backOff up 500ms";
            case TOO_OFTEN, DEFAULT_LIMIT -> "delivery-limit up 20";
            case REJECTED -> "requeue=true";
            case NO_COPY -> "autoAck=false";
            case NOT_DURABLE -> "durable=true";
            case NO_ACK_TIMEOUT -> "type=quorum";
            case PRODUCER_GAVE_UP -> "deliveryTimeout up";
            // By default, a broker accepts no session below 6 s.
            case SESSION, STATIC_SESSION -> "sessionTimeout down; sessionTimeout=6s";
            case HEARTBEATS -> "heartbeat down 60s";
            case WITH_HEARTBEATS -> "heartbeatInterval down 3s";
            case UNCOMMITTED -> "autoCommitInterval down; enableAutoCommit=false";
            case NO_HANDOVER, ALL_STOPPED, READY_TOO_SOON -> all(SURGE, "minReady up 5s");
            default -> "";
        };
    }

    private static String ofGroups(GroupKind kind) {
        return switch (kind) {
            case NO_MAJORITY, NO_CONNECTED_MAJORITY, NO_QUORUM -> "nodes.group.count";
            case CONTAINERS_DOWN -> "minReady up 5s; !budget={ maxUnavailable: 1 }";
            // A real system accepts a short timeout only with a short heartbeat.
            case ELECTION, ELECTION_OR_RETURN, LEADER_AWAY, FIRST_ELECTION ->
                all(ELECT, "nodes.like? electionTimeout=300ms..600ms & heartbeat=50ms");
            case FAILING_ELECTIONS, DEPOSED -> ELECT.replace("down", "up");
            case STUCK_LEADER -> all("checkQuorum=true", ELECT);
            case DISRUPTED -> "preVote=true";
            case NODE_DOWN, NODE_FROZEN, NODE_CUT_OFF, NODE_STALLED, NODE_DEPOSED, MESSAGE_LOST ->
                "workload.timeout down";
            case SHORT_TIMEOUT -> "workload.timeout up";
            case STORM -> "workload.resend=false; workload.timeout up";
            case PEER_LOSS -> "heartbeat down";
            case RECOVERY -> "recoveryTimeout down";
            case REFUSED -> "maxPending up";
            case BATCH_DELAY -> "batchDelay down";
            case WINDOW -> "maxInflightAppends up; window up; maxInflightAccepts up; pipeline up";
            case SNAPSHOT_LOOP -> "snapshotTrailing up";
            case SLOW_DISK, SLOW_PROCESSOR -> "nodes.group.count";
            case DISK -> "nodes.disk.groupCommit=true";
            case CLIENT_NETWORK, REPLICATION -> "leader; place? followerReads=true & workload.clients.reads=nearest";
            case PROCESSOR, BUSY_LEADER, LEADERS_CARD ->
                "shards? shards.leaders.policy; thrifty=true; batchDelay up 500us";
            case IN_SHARD -> "shards.by=hash; shards.count up";
            default -> "";
        };
    }

    private static String ofScaling(ScalingKind kind) {
        return switch (kind) {
            case WARM_UP -> "autoscale.stabiliseUp up 30s";
            case STABILISE_UP -> "autoscale.stabiliseUp down";
            case NO_ROOM -> ROOM;
            case STABILISE_DOWN -> "autoscale.stabiliseDown down";
            case UNREADY -> "probes.queued=false";
            case LOW_CPU -> "autoscale.cpu down; cpu down";
            case NO_REQUEST -> "cpu=0.5";
            default -> "";
        };
    }

    private static String ofAny(CommonKind kind) {
        return switch (kind) {
            case SHARED, COMPETING, PACKED -> "machines.count";
            case OUTWEIGHED -> "cpuShares up 1024";
            case CROWDED_OUT -> "cpu up 0.5";
            default -> "";
        };
    }
}
