package dev.drydock.scenario.limit;

import static dev.drydock.scenario.limit.Topic.BALANCING;
import static dev.drydock.scenario.limit.Topic.CONNECTIONS;
import static dev.drydock.scenario.limit.Topic.DISCOVERY;
import static dev.drydock.scenario.limit.Topic.GROUPS;
import static dev.drydock.scenario.limit.Topic.ORCHESTRATORS;
import static dev.drydock.scenario.limit.Topic.PROCESSORS;
import static dev.drydock.scenario.limit.Topic.QUEUES;

import java.util.List;

/**
 * A limit of the model that only the manual lists: no scenario can ask for what is missing, or no run shows whether it matters. Runs
 * must not refer to this class, so that its texts stay out of the lab page.
 *
 * @param text sentences in Markdown
 */
public record ListedLimit(Topic topic, String text) {
    /** All of them, in the order of the manual. */
    public static final List<ListedLimit> ALL = List.of(
            new ListedLimit(
                    PROCESSORS,
                    "Switching threads costs nothing, and containers do not compete for caches or memory bandwidth. Every core is a whole one; two hyperthreads of one real core do much less than twice the work."),
            new ListedLimit(
                    PROCESSORS,
                    "Unused quota is lost at the end of its period: there is no `cpu.max.burst`. No container is pinned to cores."),
            new ListedLimit(
                    PROCESSORS,
                    "Starting, probes and `servers.pauses` use no CPU time, so `start` and `ready` take as long under any limit. A real runtime starts slowly under a small limit, and its garbage collector uses up quota."),
            new ListedLimit(
                    PROCESSORS,
                    "The kernel, the kubelet and the network use no CPU time. Give them a workload with `idleCpu`, or the machines fewer cores."),
            new ListedLimit(
                    PROCESSORS,
                    "`idleCpu` is even over time, and what a container does not get of it is not made up later."),
            new ListedLimit(
                    PROCESSORS,
                    "Containers compete for cores directly. Kubernetes nests them in pods and classes of quality of service, so that a busy container also gets the weight of its idle sidecars, and all pods without requests share the smallest weight."),
            new ListedLimit(
                    PROCESSORS,
                    "A process that hangs or pauses fails all probes, although a real kernel still accepts a TCP probe."),
            new ListedLimit(
                    PROCESSORS,
                    "Machines cannot pause, their disks never fill up, and pulls of images neither fail nor time out."),
            new ListedLimit(
                    PROCESSORS, "A listen backlog is never full, so a `tcpSocket` probe passes under any load."),
            new ListedLimit(
                    CONNECTIONS, "A look-up takes no time, and clients learn of a reset or a drain without delay."),
            new ListedLimit(
                    CONNECTIONS,
                    "HTTP/2 loses no request to GOAWAY. A server that closes without waiting for requests on their way does lose them, unless the client sends them again."),
            new ListedLimit(
                    CONNECTIONS, "A server has no limit on connections, and no grace period after the maximum age."),
            new ListedLimit(
                    CONNECTIONS,
                    "When a machine is back, its connections open or go on at once. Real TCP waits for its next retransmission, up to 2 minutes after a long silence."),
            new ListedLimit(
                    CONNECTIONS,
                    "`pick-first` gives up a silent address when it tries the next; grpc-go keeps both attempts going."),
            new ListedLimit(
                    CONNECTIONS,
                    "A ping follows `time` after the last answer. Envoy's `interval` also pings on a busy connection, and so finds a silent server up to that much sooner."),
            new ListedLimit(CONNECTIONS, "Health checks and probes need no connections."),
            new ListedLimit(
                    QUEUES,
                    "A broker is up or down as a whole. Its nodes, replication, disks and memory alarms are not simulated."),
            new ListedLimit(
                    QUEUES,
                    "RabbitMQ has no exchanges or priorities; to copy a message, call several queues. One channel cannot feed a pool of workers."),
            new ListedLimit(
                    QUEUES,
                    "A retry topic has consumers of its own, which share no cores with those of its main topic unless they run in the same containers. Every failure is retried alike."),
            new ListedLimit(
                    QUEUES,
                    "Without heartbeats, RabbitMQ notices a dead machine only by consumer_timeout here. Real TCP gives up at last if the broker has sent something."),
            new ListedLimit(
                    QUEUES,
                    "Two faults of RabbitMQ 3.10 are left out: it raises a consumer's prefetch by one for each rejected message that reaches the delivery limit, and a classic queue stalls after its single active consumer cancels, until the next event."),
            new ListedLimit(
                    QUEUES,
                    "Kafka has no retention or transactions, and one group reads a queue. The producer has no linger."),
            new ListedLimit(
                    QUEUES,
                    "All partitions are on one broker, so any new message answers a consumer's parked fetch. Only retries wait for it; partitions that it has just been given do not."),
            new ListedLimit(
                    QUEUES,
                    "A static member whose name is still taken joins as soon as the name is free. The real client fails, and joins when its application next starts it."),
            new ListedLimit(
                    QUEUES,
                    "Members of Kafka's group are ordered by their servers, not by random ids. One that stops commits only what it handled, and such commits always succeed."),
            new ListedLimit(
                    QUEUES,
                    "With `groupProtocol: consumer`, assignments are at least 10 ms apart for each 1,000 members. Changes in between share the next one."),
            new ListedLimit(
                    QUEUES,
                    "Autoscalers do not scale to or from zero, and do not have KEDA's `fallback`, `useCachedMetrics` or `limitToPartitionsWithLag`. Every partition has a committed offset from the start."),
            new ListedLimit(
                    DISCOVERY,
                    "Containers register themselves, and always deregister on the stop signal. Nothing copies the orchestrator's readiness to the registry, as consul-k8s does."),
            new ListedLimit(
                    DISCOVERY,
                    "Heartbeats and Consul's agents need no CPU time. The agent of a machine with containers is no container itself, so drains and updates leave it alone."),
            new ListedLimit(
                    DISCOVERY, "ZooKeeper's nodes run Raft, not Zab. There are no observers and no read-only mode."),
            new ListedLimit(DISCOVERY, "etcd takes no checkpoints of long leases."),
            new ListedLimit(
                    DISCOVERY,
                    "Consul has no status `warning`, no sessions and one datacenter. Its agents are never slow, so gossip suspects only those whose machine is down or cut off."),
            new ListedLimit(
                    BALANCING,
                    "Ejection of outliers is always enforced (Envoy's `enforcing_*`), has no jitter, and does not tell local errors from those of servers."),
            new ListedLimit(
                    BALANCING,
                    "`maxconn` cannot be combined with `connections`, and has neither `maxqueue` nor `minconn`. Backup servers stay in reserve while the others are full, as in HAProxy; nginx uses them."),
            new ListedLimit(
                    BALANCING,
                    "`haproxy-random` draws exactly by weight. HAProxy draws a place on its hash ring, whose shares are uneven with small weights. Since 3.2, its `leastconn` chooses among equals partly at random."),
            new ListedLimit(
                    BALANCING,
                    "`bounded-ring-hash` follows its paper. Envoy lets a server hold one request more, and passes the others to a random server instead of the next."),
            new ListedLimit(
                    BALANCING,
                    "With a single priority, panic assumes an `overprovisioning` of 1.4. `zone-aware` applies within every priority, and in Envoy only within the first."),
            new ListedLimit(
                    BALANCING,
                    "A request fails if all servers of its balancer's subset are out of use; Finagle then tries one of them anyway. Panic and `maxEjectionShare` count all listed servers, not those of the subset."),
            new ListedLimit(
                    BALANCING,
                    "`deterministic-aperture` compares two different usable servers. Finagle may draw the same one twice, or an unhealthy one, and then takes the other whatever its load. Its random aperture, which grows with the load, is missing."),
            new ListedLimit(
                    BALANCING,
                    "`peak-ewma` follows Finagle, where a new server gets a request at once. Linkerd assumes 30 ms for it, so among faster servers it gets few requests until that estimate has faded."),
            new ListedLimit(
                    BALANCING,
                    "Linkerd's failure accrual is missing. It doubles the time for which a server is out, and then tests it with one request; an ejected outlier returns in full, and its time grows in equal steps."),
            new ListedLimit(
                    BALANCING,
                    "`prequal` was not checked against Google's implementation. It sends no probes without requests, and `probeTimeout` counts from the latest probe to a server, so late answers may be used if a server is probed often."),
            new ListedLimit(
                    BALANCING,
                    "`c3-ranking` ranks all servers, not the replicas of a key. It has no rate control, and sends no extra reads that would renew old reports."),
            new ListedLimit(
                    BALANCING,
                    "`codel` and `controlledDelay` only judge the request whose turn it is, so with `lifoAbove` old requests stay in the queue. Folly's `Codel` differs from both: under overload it drops what has waited twice the target."),
            new ListedLimit(
                    BALANCING,
                    "If all attempts of a hedged request have failed, only `retries` send another; gRPC sends the next hedge at once."),
            new ListedLimit(
                    BALANCING,
                    "Proxies and servers have no overhead. Live mean latencies of about 100 ms were up to 7 % higher behind nginx and HAProxy."),
            new ListedLimit(
                    GROUPS,
                    "EPaxos, Fast Paxos and Synod have no batches: every command has its own instance and messages. Under load, that favours Raft and Multi-Paxos."),
            new ListedLimit(
                    GROUPS,
                    "etcd keeps a drawn timeout until its term or role changes; the model draws at every silence. This only shows if one leader falls silent repeatedly."),
            new ListedLimit(
                    GROUPS,
                    "There are no witnesses, which vote but store no data. Only Raft has learners, and an operator cannot make a node one."),
            new ListedLimit(
                    GROUPS,
                    "A restarted Raft node knows only its snapshot until it hears from a leader. Its stale reads are older than in a store that saves its commit index."),
            new ListedLimit(
                    GROUPS,
                    "etcd shortens its first timeout after a start, and counts no ticks while it is paused; the model does neither."),
            new ListedLimit(
                    GROUPS,
                    "etcd refuses writes while over 5,000 committed entries wait to be applied, and ZooKeeper throttles clients at `globalOutstandingLimit`. The model has only `maxPending`."),
            new ListedLimit(
                    GROUPS,
                    "etcd allows 512 unanswered appends per follower. Its preset keeps `maxInflightAppends` at 128, because its costs were fitted with that."),
            new ListedLimit(
                    GROUPS,
                    "The presets have no size limits. etcd's database has a quota of 2 GiB, and a request to ZooKeeper must be smaller than 1 MiB."),
            new ListedLimit(
                    GROUPS,
                    "An etcd leader that is stopped gracefully hands over first. Here that takes a `transfer` by the operator."),
            new ListedLimit(
                    GROUPS,
                    "A group like ZooKeeper replicates with Raft, not Zab. The sessions of its workload never expire, and end only when a node closes them."),
            new ListedLimit(
                    GROUPS,
                    "Shards never split or merge, and their replicas never move. Every operation has one key, so there are no transactions or scans across shards."),
            new ListedLimit(
                    ORCHESTRATORS,
                    "Swarm has no plugin filter, CSI volumes, jobs, paused nodes or labels that change. What a deposed manager had proposed is always lost; in reality it may survive."),
            new ListedLimit(
                    ORCHESTRATORS,
                    "Kubernetes has no dynamically provisioned volumes that tie a pod to a machine or zone, no quotas on objects other than pods and claims, no labels of namespaces other than their names, and no spread of single Pods that a Service selects."),
            new ListedLimit(
                    ORCHESTRATORS,
                    "In Kubernetes, only the controllers' creations and deletions of pods are rate-limited, and etcd never fails."));
}
