package dev.drydock.scenario.limit;

import static dev.drydock.scenario.limit.Topic.CONNECTIONS;
import static dev.drydock.scenario.limit.Topic.DISCOVERY;
import static dev.drydock.scenario.limit.Topic.GROUPS;
import static dev.drydock.scenario.limit.Topic.ORCHESTRATORS;
import static dev.drydock.scenario.limit.Topic.PROCESSORS;
import static dev.drydock.scenario.limit.Topic.QUEUES;

import dev.drydock.scenario.PresetCosts;
import java.util.Locale;
import java.util.function.Predicate;

/**
 * The limits of the model that appear beside answers, those that can mislead most first. A text fits two lines of a terminal, and says
 * which way the truth lies. Limits without a condition are in {@link ListedLimit}.
 */
public enum Limit {
    @ShownIf("`chain-replication` is one of several variants, or the answer is about its speed or cost")
    EXAMPLE_CHAIN(
            GROUPS,
            "This chain is only an example: every message resends all open writes, and dead nodes stay in it. A real one can be far faster.",
            GroupConditions::measuresChain),
    @ShownIf("`abd` is one of several variants, or the answer is about its speed or cost")
    EXAMPLE_ABD(
            GROUPS,
            "`abd` is an example: a register without compare-and-set, batching or resends. It does not perform like a real store.",
            GroupConditions::measuresAbd),
    @ShownIf(
            "a service without `calls` is short of CPU time, with 50 ms of `work` or more, at least 8 threads and 4 for each core")
    ALL_WORK_COMPUTES(
            PROCESSORS,
            "The model treats all of `work` as CPU time. If part of it is waiting, a real container needs less CPU; put that part under `calls`.",
            ProcessorConditions::mayWaitInWork),
    @ShownIf("a latency of the answer is below 15 ms, and requests with up to 3 ms of `work` wait for a core")
    NO_TIME_SLICES(
            PROCESSORS,
            "The model shares cores evenly. Linux uses time slices of a few ms, so most short requests wait less in practice, and some longer.",
            ProcessorConditions::sharesWithinASlice),

    @ShownIf("the answer is about losses, and a queue's dead letters go to a service")
    DEAD_LETTERS_NOT_FOLLOWED(
            QUEUES,
            "A dead letter that goes to a service counts as lost even if the service handles it. See that service's measures.",
            QueueConditions::handsOn),

    @ShownIf("a queue with consumers has dead letters, which go to a plain queue with consumers")
    DEAD_LETTERS_HANDLED(
            QUEUES,
            "The model lets the next queue rescue a dead letter, unless it is poison. If its consumers only log it, set `parking: true` there.",
            QueueConditions::mayOnlyPark),

    @ShownIf(
            "a gRPC client with a `keepalive` has few requests and `permitWithoutStream`, or requests that outlast three pings")
    TOO_MANY_PINGS(
            CONNECTIONS,
            "Simulated servers accept all pings. A real gRPC server closes the connection with `too_many_pings` unless it permits them.",
            ConnectionConditions::pingsTooOften),

    @ShownIf("servers that fail requests are ejected in mode `tcp-proxy`")
    EJECTION_BEHIND_TCP_PROXY(
            CONNECTIONS,
            "Simulated outlier detection sees every response. A real TCP proxy sees only connections, and keeps using such servers.",
            ConnectionConditions::ejectsUnseen),

    @ShownIf("clients that choose for each connection start cold together with several containers")
    RECONNECTING_AFTER_COLD_START(
            CONNECTIONS,
            "After a cold start, simulated clients reconnect once all replicas are listed. Real ones stay with the first replica that was ready.",
            ConnectionConditions::reconnects),

    @ShownIf("before `version: 4.3`, a classic queue redelivers messages that have reached `consumer_timeout`")
    CONSUMER_TIMEOUT_OF_CLASSIC_QUEUE(
            QUEUES,
            "Classic queues enforce `consumer_timeout` up to RabbitMQ 4.2, as simulated. With `version: 4.3`, consumers keep their messages.",
            RabbitMqConditions::timesOutInClassicQueue),

    @ShownIf("before `version: 4.3`, a quorum queue redelivers messages that have reached `consumer_timeout`")
    CONSUMER_TIMEOUT_ONCE_A_MINUTE(
            QUEUES,
            "As in RabbitMQ 4.2, the consumer timeout can fire up to a minute late. Set `version: 4.3` for exact timeouts in quorum queues.",
            RabbitMqConditions::timesOutInQuorumQueue),

    @ShownIf("before `version: 4.3`, any queue redelivers messages that have reached `consumer_timeout`")
    CHANNEL_REOPENS(
            QUEUES,
            "After `consumer_timeout`, a simulated consumer drops its messages and reconnects. The real Java client finishes them, then stops consuming.",
            RabbitMqConditions::closesChannels),

    @ShownIf("from `version: 4.3` on, a quorum queue redelivers messages that have reached `consumer_timeout`")
    CONSUMER_SUBSCRIBES_AGAIN(
            QUEUES,
            "Simulated consumers resubscribe after `consumer_timeout`, as Spring's do. With a plain client, your code must do that.",
            RabbitMqConditions::cancelsConsumers),

    @ShownIf("failing handlers make dead letters in a quorum queue with `requeue`")
    NACK_NOT_COUNTED(
            QUEUES,
            "Here, every failure counts towards `delivery-limit`. With `version: 4.3` and `nack: true` (as in Spring), the message would be redelivered forever.",
            RabbitMqConditions::reachesDeliveryLimit),

    @ShownIf("before `version: 4.3`, consumers return poison to a quorum queue that has no `delivery-limit`")
    REQUEUED_AT_THE_BACK(
            QUEUES,
            "A failed message goes to the back of this queue, as in RabbitMQ 4.2. With `version: 4.3` it stays in front and holds up others.",
            RabbitMqConditions::requeuesPoisonAtBack),

    @ShownIf(
            "the answer is about times or redeliveries, and with `groupProtocol: consumer` a consumer gets under 5 messages in `fetchMaxWait`")
    SLEEPS_AFTER_EMPTY_FETCH(
            QUEUES,
            "With `groupProtocol: consumer`, real Kafka 4.1 clients also delay retries and messages on a quiet topic by up to 5 s. 4.2 fixes this.",
            KafkaConditions::sleepsOnQuietTopic),

    @ShownIf("several consumers of RabbitMQ without a limit on `prefetch` meet a backlog")
    NO_FLOW_CONTROL(
            QUEUES,
            "Without a prefetch limit, the first simulated consumer takes the whole backlog. Real flow control leaves some for the others.",
            RabbitMqConditions::takesWholeBacklog),

    @ShownIf("more than 32 MiB are published to Kafka during an outage, within `deliveryTimeout`")
    PRODUCER_BUFFER(
            QUEUES,
            "The simulated Kafka producer buffers without limit while the broker is down. A real one blocks at 32 MiB, and then fails to send.",
            KafkaConditions::fillsBuffer),

    @ShownIf("a latency of the answer is below 10 ms, and the broker has no `latency`")
    BROKER_TAKES_NO_TIME(
            QUEUES,
            "The simulated broker adds no latency. A real one does: we measured 2.5 to 5.5 ms with RabbitMQ.",
            QueueConditions::isAsFastAsBroker),

    @ShownIf(
            "the answer is about expired leases or losses, and `slowDisk` deposes etcd's leader and stalls it for over 2/3 of `ttl`")
    STALLED_LEADER_KEEPS_LEASES(
            DISCOVERY,
            "etcd 3.4 before 3.4.31 and 3.5 before 3.5.13 revoke live leases if the leader's disk stalls this long. The model keeps them.",
            DiscoveryConditions::stallsEtcdsLeader),

    @ShownIf("the answer is about dead servers or losses, and both a server and Consul's leader fail")
    CONSUL_AVOIDS_DEAD_NODES(
            DISCOVERY,
            "Real Consul agents may contact a dead leader, which delays deregistration by a few seconds. The model leaves that out.",
            DiscoveryConditions::losesConsulsLeader),

    @ShownIf(
            "the answer is about dead servers or losses, and a container that `sickens` loses its session, lease or TTL check")
    HANG_STOPS_HEARTBEATS(
            DISCOVERY,
            "In the model, a hung container stops sending heartbeats. A real one may stay listed if a separate thread sends them.",
            DiscoveryConditions::hangsWithHeartbeats),

    @ShownIf("an operator adds a spare to a group like etcd that has faults or only one member")
    ETCD_MEMBER_ADD(
            GROUPS,
            "In the model, a new member catches up before it votes. etcd raises the quorum at once, and refuses it while another member is down.",
            PresetConditions::addsToEtcd),

    @ShownIf("an operator adds a spare to a group like ZooKeeper that has faults or only one member")
    ZOOKEEPER_MEMBER_ADD(
            GROUPS,
            "In the model, a new member catches up before it votes. ZooKeeper counts it at once, even if it is down, as long as a quorum remains.",
            PresetConditions::addsToZooKeeper),

    @ShownIf(
            "an operator removes a member of a group with `nodes.like` and faults, and it has no leader for longer than two elections take")
    PRESET_MEMBER_REMOVE(
            GROUPS,
            "In the model, removing a member can break the quorum. etcd and ZooKeeper refuse a removal that leaves too few running members.",
            PresetConditions::removesQuorum),

    @ShownIf(
            "the answer is about latency, throughput or losses, or redirects lose operations, with `nodes.like` and clients that write to the nearest node or stay with one")
    PRESET_REDIRECTS(
            GROUPS,
            "Simulated followers redirect writes. etcd and ZooKeeper forward them, which takes client handling off the leader.",
            PresetConditions::redirectsWrites),

    @ShownIf(
            "clients send linearizable reads to a group like ZooKeeper, and the answer is about their latency or the capacity")
    ZOOKEEPER_READS(
            GROUPS,
            "Simulated reads are linearizable. Without `sync`, ZooKeeper reads are local and may be stale; set `nodes.raft.reads: stale`.",
            PresetConditions::syncsReads),

    @ShownIf("a group like etcd has learners, and clients send linearizable reads to the nearest node")
    ETCD_LEARNER_READS(
            GROUPS,
            "Simulated learners serve linearizable reads. etcd learners serve only serializable ones, as with `nodes.raft.reads: stale`.",
            PresetConditions::readsAtLearner),

    @ShownIf("a group with `nodes.like` is overloaded, and its clients resend writes")
    PRESET_RESENDS(
            GROUPS,
            "Simulated clients resend timed-out writes, adding to the overload. etcd and ZooKeeper clients do not; set `workload.resend: false`.",
            PresetConditions::resendsInOverload),

    @ShownIf(
            "a latency of the answer is below 40 ms, with `nodes.like` and times under `nodes.cpu`, but none under `nodes.disk`")
    PRESET_WITHOUT_DISK(
            GROUPS,
            "Disk writes are free, because your costs replace those of `nodes.like`. Set `nodes.disk.sync` to match your disks.",
            GroupConditions::writesAtOnce),

    @ShownIf(
            "the answer is about throughput or a latency below 40 ms, with `nodes.like` and times under `nodes.disk`, but none under `nodes.cpu`")
    PRESET_WITHOUT_PROCESSOR(
            GROUPS,
            "CPU time is free, because your costs replace those of `nodes.like`. Set the costs under `nodes.cpu` too.",
            GroupConditions::computesAtOnce),

    @ShownIf("a group with `nodes.like` and no costs of your own is overloaded")
    PRESET_OVERLOAD(
            GROUPS,
            "This overload assumes costs from our machine; yours may be far faster. Fit your own with `drydock calibrate` and a closed loop.",
            GroupConditions::overloadsPreset),

    @ShownIf("the answer is about latency or throughput, with `nodes.like` and no costs of your own")
    PRESET_COSTS(
            GROUPS,
            "The costs of nodes.like were fitted on " + PresetCosts.MACHINE
                    + ". Fit those of your machines with drydock calibrate.",
            GroupConditions::dependsOnPresetCosts),

    @ShownIf("the answer is about lost or successful operations, and a group with `nodes.like` loses its leader")
    PRESET_REPEATS_WRITES(
            GROUPS,
            "Simulated clients retry a write whose outcome is unknown. etcd and ZooKeeper clients cannot do that safely, so more writes fail.",
            GroupConditions::repeatsWrites),

    @ShownIf(
            "without `nodes.like`, a node crashes, and an outage or a recovery of the answer lasts until the clients' timeout")
    CRASH_IS_SILENT(
            GROUPS,
            "Simulated clients are not notified of a crash. Real ones see a connection reset and fail over sooner; `nodes.like` models that.",
            GroupConditions::crashesSilently),

    @ShownIf(
            "the answer is about an outage or a recovery, and a group like ZooKeeper replaces a killed leader within 1 s")
    ZOOKEEPER_CLIENTS_RECONNECT(
            GROUPS,
            "Simulated clients have one ZooKeeper session per node. With all servers in one connect string, they recover about 0.6 s sooner.",
            GroupConditions::disconnectsClients),

    @ShownIf("the answer is about the time without a leader of a group like ZooKeeper, and that is below 2 s")
    ZOOKEEPER_ELECTION_TIME(
            GROUPS,
            "Every simulated election takes `electionDelay`. ZooKeeper takes up to 0.9 s on an idle machine, and longer on a busy one.",
            GroupConditions::electsInFixedTime),

    @ShownIf("the answer is about `leaderless.bytes`")
    MESSAGES_WITHOUT_FRAMES(
            GROUPS,
            "The model ignores framing overhead. In live runs, election messages were 2.8 times their simulated size.",
            GroupConditions::countsSmallMessages),

    @ShownIf(
            "more shards than machines have under 5 operations a second each, and the answer is about messages, or these are a fifth of the work that matters to it")
    SHARDS_SEND_OWN_HEARTBEATS(
            GROUPS,
            "Every simulated shard sends its own heartbeats. A store that coalesces them, or lets idle shards sleep, does far less work.",
            ShardConditions::paysForHeartbeats),

    @ShownIf(
            "one shard has more than a machine's share of the operations, and a replica is half busy with more than one key, or the answer is about the load")
    SHARDS_NEVER_SPLIT(
            GROUPS,
            "The model never splits a hot shard. A store that splits by load does better, unless a single key is hot.",
            ShardConditions::hasHotShard),

    @ShownIf("a machine with shards is away for 5 minutes or more, and others could take its replicas")
    REPLICAS_NEVER_MOVE(
            GROUPS,
            "The model never rebuilds a lost machine's replicas. A store that rebuilds them does more work, but survives the next failure.",
            ShardConditions::lacksMachineForLong),

    @ShownIf("under Kubernetes, a group with `volume: local` ends without a member although all its pods are placed")
    LOCAL_VOLUME_DOES_NOT_TIE(
            ORCHESTRATORS,
            "A simulated pod can move away from its local volume. A real PersistentVolume keeps it pending until that machine is back.",
            OrchestratorConditions::leavesItsDisk),

    @ShownIf("under Kubernetes, replicas are lost while a container without a memory limit has a `leak`")
    NO_EVICTION(
            ORCHESTRATORS,
            "When memory runs out, the model kills the largest container and restarts it in place. A real kubelet evicts pods earlier.",
            OrchestratorConditions::fillsMemory),

    @ShownIf("under Kubernetes, the answer is about an update or recovery of a workload with a ReadWriteOnce volume")
    ATTACHING_TAKES_NO_TIME(
            ORCHESTRATORS,
            "Simulated volumes attach instantly, so a real pod that moves to another machine starts later. Add that time to its `start`.",
            OrchestratorConditions::attaches),

    @ShownIf("under Swarm, the answer is about an update that takes less than 3 s, plus 1.5 s for each batch")
    JOINING_TAKES_NO_TIME(
            ORCHESTRATORS,
            "Simulated containers join Swarm's network instantly. Real ones need about 0.3 s each, and the first ones more than a second.",
            OrchestratorConditions::joinsNetwork);

    private final Topic topic;
    private final String text;

    @SuppressWarnings("ImmutableEnumChecker") // Conditions are static methods.
    private final Predicate<Situation> condition;

    Limit(Topic topic, String text, Predicate<Situation> condition) {
        this.topic = topic;
        this.text = text;
        this.condition = condition;
    }

    /** Returns its name in records, such as {@code no-time-slices}. */
    public String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public Topic topic() {
        return topic;
    }

    /** Returns what the model does and what a real system would do, as plain text. */
    public String text() {
        return text;
    }

    boolean couldChange(Situation situation) {
        return condition.test(situation);
    }
}
