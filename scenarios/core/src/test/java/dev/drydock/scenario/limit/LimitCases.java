package dev.drydock.scenario.limit;

import java.util.List;

/** For each limit, a scenario that it could mislead about, and small changes after which it cannot. */
final class LimitCases {
    /** @param edits pairs of a text in the scenario and its replacement; each pair alone makes a near scenario */
    record Case(Limit limit, String scenario, List<String> edits) {
        @Override
        public String toString() {
            return limit.id();
        }
    }

    private LimitCases() {}

    private static Case of(Limit limit, String scenario, String... edits) {
        return new Case(limit, scenario, List.of(edits));
    }

    static String inPods(String machines, String pods, String service, String answer) {
        return """
                duration: 5s
                machines: { %s }
                nodes: { orchestrator: kubernetes, containers: { web: { %s } } }
                services:
                  api: { %s }
                answer: %s
                """.formatted(machines, pods, service, answer);
    }

    private static String connected(String duration, String rate, String fault, String balancer) {
        return """
                duration: %s
                services:
                  api:
                    traffic: { arrivals: { constant: %s } }
                    servers: { count: 2, faults: [ { %s } ] }
                    caller: { timeout: 1s }
                    balancer: { policy: round-robin, %s }
                answer: errors
                """.formatted(duration, rate, fault, balancer);
    }

    private static String sharded(String answer) {
        return """
                duration: 3s
                nodes: { group: { protocol: raft, shards: 8 } }
                workload: { arrivals: { constant: 20/s }, keys: { zipf: { exponent: 3 } } }
                answer: %s
                """.formatted(answer);
    }

    private static String queue(String duration, String keys, String answer) {
        return "duration: %s\nqueues:\n  jobs: { %s }\nanswer: %s\n".formatted(duration, keys, answer);
    }

    private static String registered(String registry, String ofServer, String ofNodes, String answer) {
        return """
                duration: 40s
                services:
                  api:
                    traffic: { arrivals: { constant: 1/s } }
                    servers: { count: 3, faults: [ %s ] }
                    balancer: { policy: round-robin, discovery: { %s } }
                faults: [ %s ]
                answer: %s
                """.formatted(ofServer, registry, ofNodes, answer);
    }

    private static String like(String system, String answer) {
        return """
                duration: 15s
                nodes: { like: %s, group: { protocol: raft, count: 3 } }
                workload: { arrivals: { constant: 5/s } }
                faults: [ { at: 2s, crash: leader } ]
                answer: %s
                """.formatted(system, answer);
    }

    private static String changed(String system, String group, String task) {
        return """
                duration: 14s
                nodes: { like: %s, group: { protocol: raft, %s } }
                workload: { arrivals: { constant: 5/s } }
                faults: [ { at: 1s, for: 10s, crash: n2 } ]
                operator: [ { at: 4s, %s } ]
                answer: outage
                """.formatted(system, group, task);
    }

    private static String staying(String answer) {
        return """
                duration: 1s
                nodes: { like: zookeeper, group: { protocol: raft, count: 3 } }
                workload: { arrivals: { constant: 20/s }, clients: { stay: true } }
                answer: %s
                """.formatted(answer);
    }

    private static String nearest(String key) {
        return """
                duration: 1s
                nodes: { like: etcd, group: { protocol: raft, count: 3, learners: n3 } }
                workload: { arrivals: { constant: 20/s }, clients: { %s: nearest } }
                answer: throughput
                """.formatted(key);
    }

    private static final String HUNG =
            "rabbitmq: { type: classic, prefetch: 1, consumer_timeout: 1m }, publish: { constant: 1/s },"
                    + " consumers: { count: 2, work: 50ms, faults: [ { at: 5s, blackHole: s1 } ] }";

    private static final String LEADER_DIES = "{ at: 5s, crash: leader }";

    static final List<Case> ALL = List.of(
            of(
                    Limit.ALL_WORK_COMPUTES,
                    inPods(
                            "count: 1, cpu: 2",
                            "cpu: 1",
                            "traffic: { arrivals: { constant: 30/s } }, work: 200ms, servers: { containers: web, cores: 50 }, caller: { timeout: 1s }",
                            "errors"),
                    "30/s",
                    "5/s",
                    "cores: 50",
                    "cores: 4",
                    "30/s } }, work: 200ms",
                    "300/s } }, work: 20ms"),
            of(Limit.ALL_WORK_COMPUTES, """
                    duration: 5s
                    machines: { count: 1 }
                    nodes: { orchestrator: kubernetes, containers: { web: { cpuLimit: 0.3 } } }
                    queues:
                      jobs: { rabbitmq: { prefetch: 1 }, publish: { constant: 2/s }, consumers: { containers: web, cores: 10, work: 100ms } }
                    answer: sojourn.p50
                    """, "0.3", "2", "sojourn.p50", "errors"),
            of(
                    Limit.NO_TIME_SLICES,
                    inPods(
                            "count: 1, cpu: 1",
                            "cpu: 0.2 }, batch: { cpu: 0.8, idleCpu: 1",
                            "traffic: { arrivals: { constant: 20/s } }, work: 1ms, servers: { containers: web }",
                            "sojourn.p50"),
                    "idleCpu: 1",
                    "idleCpu: 0",
                    "1ms",
                    "8ms",
                    "sojourn.p50",
                    "errors"),
            of(Limit.DEAD_LETTERS_NOT_FOLLOWED, """
                    duration: 5s
                    services: { due: { work: 50ms, balancer: { policy: random } } }
                    queues:
                      delay: { rabbitmq: { message-ttl: 1s, dead-letter-exchange: due }, publish: { constant: 5/s } }
                    """, ", dead-letter-exchange: due", ""),
            of(Limit.DEAD_LETTERS_HANDLED, """
                    duration: 5s
                    answer: [lost]
                    queues:
                      jobs:
                        rabbitmq: { requeue: false, dead-letter-exchange: failed }
                        publish: { constant: 5/s }
                        consumers: { work: 50ms, faults: [ { errors: all, share: 50% } ] }
                      failed: { rabbitmq: {}, consumers: { work: 50ms }, parking: false }
                    """, "parking: false", "parking: true"),
            of(
                    Limit.TOO_MANY_PINGS,
                    connected(
                            "5m",
                            "0.02/s",
                            "at: 1m, pause: s1",
                            "connections: { mode: client, keepalive: { time: 10s, permitWithoutStream: true } }"),
                    "Stream: true",
                    "Stream: false",
                    "0.02/s",
                    "1/s",
                    "mode: client",
                    "mode: http-proxy"),
            of(
                    Limit.EJECTION_BEHIND_TCP_PROXY,
                    connected(
                            "20s",
                            "5/s",
                            "at: 1s, sinkhole: s1",
                            "count: 2, connections: { mode: tcp-proxy }, health: { outliers: { maxEjectionShare: 50% } }"),
                    "tcp-proxy",
                    "http-proxy",
                    "sinkhole",
                    "crash"),
            of(
                    Limit.RECONNECTING_AFTER_COLD_START,
                    "measure: { start: cold, trials: 1, warmup: 0s }\n"
                            + inPods(
                                    "count: 2",
                                    "replicas: 2",
                                    "traffic: { arrivals: { constant: 5/s } }, servers: { containers: web }, balancer: { connections: {} }",
                                    "sojourn.mean"),
                    "cold",
                    "running",
                    "replicas: 2",
                    "replicas: 1"),
            of(
                    Limit.CONSUMER_TIMEOUT_OF_CLASSIC_QUEUE,
                    queue("3m", HUNG, "age.max"),
                    "classic",
                    "quorum",
                    "timeout: 1m",
                    "timeout: 30m",
                    "classic",
                    "classic, version: 4.3"),
            of(
                    Limit.CONSUMER_TIMEOUT_ONCE_A_MINUTE,
                    queue("3m", HUNG.replace("classic", "quorum"), "age.max"),
                    "quorum",
                    "classic",
                    "quorum",
                    "quorum, version: 4.3"),
            of(
                    Limit.CHANNEL_REOPENS,
                    queue("3m", HUNG.replace("classic", "quorum"), "age.max"),
                    "blackHole",
                    "crash",
                    "quorum",
                    "quorum, version: 4.3"),
            of(
                    Limit.CONSUMER_SUBSCRIBES_AGAIN,
                    queue("3m", HUNG.replace("classic", "quorum, version: 4.3"), "age.max"),
                    "4.3",
                    "4.2",
                    "blackHole",
                    "crash"),
            of(
                    Limit.REQUEUED_AT_THE_BACK,
                    queue(
                            "5s",
                            "rabbitmq: { type: quorum, prefetch: 1, version: 3.13 }, publish: { constant: 2/s }, consumers: { work: 50ms }, poison: { at: [1s] }",
                            "lost"),
                    "3.13",
                    "4.2",
                    "3.13",
                    "4.3, delivery-limit: -1"),
            of(
                    Limit.NACK_NOT_COUNTED,
                    queue(
                            "5s",
                            "rabbitmq: { type: quorum, prefetch: 1, delivery-limit: 2 }, publish: { constant: 2/s }, consumers: { work: 50ms }, poison: { at: [1s] }",
                            "deadLetters"),
                    "delivery-limit: 2",
                    "requeue: false",
                    "delivery-limit: 2",
                    "delivery-limit: 2, version: 4.3, nack: true",
                    "at: [1s]",
                    "at: [1s], crashFor: 10ms"),
            of(
                    Limit.SLEEPS_AFTER_EMPTY_FETCH,
                    queue(
                            "10s",
                            "kafka: { groupProtocol: consumer, maxAttempts: 5 }, publish: { constant: 2/s }, consumers: { work: 20ms }, poison: { at: [1s] }",
                            "age.max"),
                    "2/s",
                    "20/s",
                    "groupProtocol: consumer",
                    "groupProtocol: classic",
                    "age.max",
                    "lost"),
            of(
                    Limit.NO_FLOW_CONTROL,
                    queue(
                            "5s",
                            "rabbitmq: { prefetch: 0 }, backlog: 50, publish: { constant: 1/s }, consumers: { count: 3, work: 50ms }",
                            "catchUp"),
                    "prefetch: 0",
                    "prefetch: 5",
                    "backlog: 50",
                    "backlog: 0",
                    "count: 3",
                    "count: 1"),
            of(
                    Limit.PRODUCER_BUFFER,
                    queue(
                            "20s",
                            "kafka: { messageSize: 1MiB }, outages: [ { at: 2s, for: 10s } ], publish: { constant: 5/s }, consumers: { work: 20ms }",
                            "lost"),
                    "1MiB",
                    "100KiB",
                    "for: 10s",
                    "for: 2s"),
            of(
                    Limit.BROKER_TAKES_NO_TIME,
                    queue(
                            "5s",
                            "rabbitmq: { prefetch: 1 }, publish: { constant: 5/s }, consumers: { work: 2ms }",
                            "sojourn.p99"),
                    "2ms",
                    "50ms",
                    "sojourn.p99",
                    "lost"),
            of(Limit.HANG_STOPS_HEARTBEATS, """
                    duration: 20s
                    machines: { count: 2 }
                    nodes: { orchestrator: kubernetes, containers: { web: { replicas: 2, sickens: { after: 5s } } } }
                    services:
                      api:
                        traffic: { arrivals: { constant: 1/s } }
                        servers: { containers: web }
                        caller: { timeout: 1s }
                        balancer: { discovery: { consul: { check: { ttl: 3s } } } }
                    answer: discovery.deadListed
                    """, "ttl: 3s", "interval: 1s", "sickens", "exits"),
            // etcd-io/etcd, issue 15247; CHANGELOG-3.4.md and CHANGELOG-3.5.md have the repair under 3.4.31 and 3.5.13.
            of(
                    Limit.STALLED_LEADER_KEEPS_LEASES,
                    "nodes: { group: { protocol: raft }, disk: { sync: 1ms } }\nworkload: { arrivals: { constant: 2/s } }\n"
                            + registered(
                                    "etcd: { ttl: 6s }",
                                    "",
                                    "{ at: 5s, for: 12s, slowDisk: leader, factor: 9000 }",
                                    "discovery.expired"),
                    "ttl: 6s",
                    "ttl: 20s",
                    "factor: 9000",
                    "factor: 3000",
                    "slowDisk: leader",
                    "slowDisk: follower",
                    "discovery.expired",
                    "sojourn.p50"),
            of(
                    Limit.CONSUL_AVOIDS_DEAD_NODES,
                    registered("consul: {}", "{ at: 5s, crash: s2 }", LEADER_DIES, "discovery.deadListed"),
                    LEADER_DIES,
                    "",
                    "consul",
                    "etcd"),
            of(
                    Limit.PRESET_WITHOUT_DISK,
                    like("etcd, cpu: { perRequest: 1us }", "write.p50"),
                    "like: etcd",
                    "like: etcd, disk: { sync: 2ms }",
                    ", cpu: { perRequest: 1us }",
                    ""),
            of(
                    Limit.PRESET_WITHOUT_PROCESSOR,
                    like("etcd, disk: { sync: 2ms }", "write.p50"),
                    "like: etcd",
                    "like: etcd, cpu: { perRequest: 1us }",
                    "like: etcd, ",
                    ""),
            of(Limit.PRESET_OVERLOAD, """
                    duration: 4s
                    measure: { warmup: 1s }
                    nodes: { like: zookeeper, group: { protocol: raft }, cpu: { sharedCores: 0.05 } }
                    workload: { operations: { write: 100% }, arrivals: { poisson: 200/s } }
                    """, "200/s", "10/s", "like: zookeeper, ", ""),
            of(
                    Limit.PRESET_RESENDS,
                    """
                    duration: 4s
                    measure: { warmup: 1s, trials: 1 }
                    nodes: { like: etcd, group: { protocol: raft }, cpu: { perRequest: 10ms } }
                    workload: { operations: { write: 100% }, arrivals: { poisson: 150/s }, timeout: 1s }
                    """,
                    "150/s",
                    "10/s",
                    "like: etcd, ",
                    "",
                    "timeout: 1s",
                    "timeout: 1s, resend: false"),
            of(
                    Limit.ETCD_MEMBER_ADD,
                    changed("etcd", "count: 2, spares: n2", "add: n2"),
                    "spares",
                    "learners",
                    "etcd",
                    "zookeeper",
                    "operator:",
                    "#",
                    "outage",
                    "messages"),
            of(
                    Limit.ZOOKEEPER_MEMBER_ADD,
                    changed("zookeeper", "count: 4, spares: n2", "add: n2"),
                    "faults:",
                    "#",
                    "like: zookeeper, ",
                    ""),
            of(
                    Limit.PRESET_MEMBER_REMOVE,
                    changed("etcd", "count: 3, leader: n1", "remove: n3"),
                    "remove: n3",
                    "remove: n2",
                    "like: etcd, ",
                    ""),
            of(Limit.PRESET_REDIRECTS, nearest("contact"), "contact", "reads", "like: etcd, ", ""),
            of(Limit.PRESET_REDIRECTS, staying("outage"), "stay: true", "contact: nearest"),
            of(
                    Limit.ZOOKEEPER_READS,
                    staying("read.p99"),
                    "read.p99",
                    "write.p99",
                    "read.p99",
                    "throughput",
                    "zookeeper",
                    "etcd",
                    "zookeeper",
                    "zookeeper, raft: { reads: stale }"),
            of(
                    Limit.ETCD_LEARNER_READS,
                    nearest("reads"),
                    "nearest",
                    "leader",
                    ", learners: n3",
                    "",
                    "etcd",
                    "zookeeper",
                    "etcd",
                    "etcd, raft: { reads: stale }"),
            of(
                    Limit.PRESET_COSTS,
                    like("etcd", "write.p50"),
                    "like: etcd",
                    "like: etcd, disk: { sync: 2ms }",
                    "write.p50",
                    "leaderless.longest",
                    "like: etcd, ",
                    ""),
            of(
                    Limit.PRESET_REPEATS_WRITES,
                    like("etcd", "lost.operations"),
                    "like: etcd, ",
                    "",
                    "crash: leader",
                    "crash: follower"),
            of(
                    Limit.CRASH_IS_SILENT,
                    like("etcd", "outage").replace("like: etcd, ", ""),
                    "group:",
                    "like: zookeeper, group:",
                    "crash: leader",
                    "pause: leader",
                    "crash: leader",
                    "crash: follower",
                    "outage",
                    "leaderless.longest"),
            of(
                    Limit.ZOOKEEPER_CLIENTS_RECONNECT,
                    like("zookeeper", "outage"),
                    "crash: leader",
                    "pause: leader",
                    "group:",
                    "raft: { electionDelay: 3s }, group:",
                    "zookeeper",
                    "etcd",
                    "crash: leader",
                    "crash: follower"),
            of(
                    Limit.ZOOKEEPER_ELECTION_TIME,
                    like("zookeeper", "leaderless.longest"),
                    "zookeeper",
                    "etcd",
                    "crash: leader",
                    "pause: leader"),
            of(
                    Limit.ZOOKEEPER_ELECTION_TIME,
                    registered("zookeeper: {}", "", LEADER_DIES, "leaderless.longest"),
                    "zookeeper",
                    "etcd",
                    "duration:",
                    "nodes: { group: { protocol: multi-paxos } }\nduration:"),
            of(
                    Limit.EXAMPLE_CHAIN,
                    example("chain-replication"),
                    "chain-replication",
                    "raft",
                    "throughput",
                    "operations.failed"),
            of(Limit.EXAMPLE_ABD, example("abd"), "abd", "chain-replication"),
            of(
                    Limit.MESSAGES_WITHOUT_FRAMES,
                    like("etcd", "leaderless.bytes"),
                    "leaderless.bytes",
                    "leaderless.messages"),
            of(
                    Limit.SHARDS_SEND_OWN_HEARTBEATS,
                    sharded("messages"),
                    "constant: 20/s",
                    "constant: 200/s",
                    "answer: messages",
                    "answer: write.p50"),
            of(
                    Limit.SHARDS_NEVER_SPLIT,
                    sharded("shards.load.imbalance"),
                    "zipf: { exponent: 3 }",
                    "uniform: 1000",
                    "shards.load.imbalance",
                    "write.p50"),
            of(Limit.REPLICAS_NEVER_MOVE, """
                    duration: 6m
                    machines: { count: 4 }
                    nodes: { group: { protocol: raft, shards: 2 }, raft: { electionTimeout: 3s..6s, heartbeat: 1s } }
                    faults: [ { at: 1s, for: 5m, crash: m1 } ]
                    """, "for: 5m", "for: 1m", "count: 4", "count: 3"),
            of(Limit.LOCAL_VOLUME_DOES_NOT_TIE, """
                    duration: 40s
                    machines: { count: 4 }
                    nodes:
                      orchestrator: kubernetes
                      group: { protocol: raft, count: 3, containers: store, volume: local }
                      raft: { electionTimeout: 1s..2s, heartbeat: 300ms }
                      containers: { store: { replicas: 3, cpu: 1 } }
                      changes: [ { at: 2s, drain: m1 }, { at: 2s, drain: m2 }, { at: 30s, activate: m1 } ]
                    """, "volume: local", "volume: network", "kubernetes", "swarm"),
            of(Limit.NO_EVICTION, """
                    duration: 1m
                    machines: { count: 2, memory: 1GiB }
                    nodes: { orchestrator: kubernetes, containers: { web: { memory: 100MiB, leak: 50MiB } } }
                    measure: { start: running, trials: 1, warmup: 0s }
                    """, "memory: 100MiB", "memory: 100MiB, memoryLimit: 500MiB", "50MiB", "1KiB"),
            of(
                    Limit.ATTACHING_TAKES_NO_TIME,
                    """
                    duration: 1m
                    machines: { count: 2 }
                    nodes: { orchestrator: kubernetes, kubernetes: [ src/test/resources/limits/volume.yaml ], changes: [ { at: 5s, update: db } ] }
                    """,
                    "count: 2",
                    "count: 1",
                    "orchestrator: kubernetes",
                    "orchestrator: swarm"),
            of(Limit.JOINING_TAKES_NO_TIME, """
                    duration: 1m
                    machines: { count: 2 }
                    nodes:
                      orchestrator: swarm
                      containers: { web: { replicas: 4, start: 100ms, update: { parallelism: 2, order: start-first, monitor: 1s } } }
                      changes: [ { at: 5s, update: web } ]
                    answer: web.rollout
                    """, "100ms", "10s", "web.rollout", "web.serving.min"));

    private static String example(String protocol) {
        return """
                duration: 1s
                nodes: { group: { protocol: %s } }
                workload: { operations: { write: 100%% }, arrivals: { constant: 20/s } }
                answer: throughput
                """.formatted(protocol);
    }
}
