# The cases of EveryKeyTest for machines and containers. KeyCase describes the format.
- given: &long
    duration: 20s
    workload.arrivals?: { poisson: 1/s }
    services.api.traffic.arrivals?: { poisson: 2/s }
    nodes.raft?: { heartbeat: 1s, electionTimeout: 2s..3s }
  under: machines.faults
  cases:
    - [{ at: 2s -> 3s, every: -> 5s, crash: m2 -> all, for: 1s -> 3s }]
- given: { <<: *long, duration: 70s }
  cases:
    - machines.faults: [{ at: 2s, cut: m1 -> m2 }]

- given: { nodes.containers.web.cpu: 1, nodes.containers.web.memory: 1GiB, nodes.containers.web.image: { size: 10MiB } }
  under: machines
  cases: &sizes
    - { count: 3 -> 2, cpu: -> 0.5, memory: -> 512MiB, disk: -> 1MiB, bandwidth: -> 100Mb/s, speed: -> 2, cost: -> 3 }
    - { count: 3, others: '-> { nvidia.com/gpu: 2 }' }
    - { count: 3, taints: [{ key: gpu -> ssd, value: -> a, effect: NoSchedule -> PreferNoSchedule }] }
- given: { nodes.containers.web.cpu: 1, nodes.containers.web.memory: 1GiB, nodes.containers.web.image: { size: 10MiB }, machines: { groups: [{ count: 3 }] } }
  under: machines.groups.0
  cases: *sizes
- given: { nodes.containers.web.image: { size: 10MiB } }
  needs: [nodes.containers.web.image]
  cases:
    - machines.registry: { bandwidth: -> 100Mb/s, extract: -> 20MB/s }
    - machines.bandwidth: -> 100Mb/s
- given: { nodes.containers.web.constraints: [node.labels.tier==web] }
  cases:
    - machines.labels: '-> { tier: web }'
    - machines: { groups: [{ count: 3, labels: '-> { tier: web }' }] }
- given: { machines.faults: [{ at: 1s, crash: [region/eu, zone/a, rack/r, db1] }] }
  cases:
    - machines.count:
      machines.groups:
        - { count: 1, region: us -> eu, zone: b -> a, rack: s -> r }
        - { name: db, count: 2, region: eu, zone: a, rack: r }
- given: { nodes.containers.web.constraints: [node.labels.region==eu, node.labels.zone==a, node.labels.rack==r] }
  cases:
    - machines: { count: 3, region: eu -> us, zone: a -> b, rack: r -> s }
- cases:
    - machines: { groups: [{ name: a -> b, count: 3 }] }

- under: nodes
  given: { nodes.containers.web.replicas: 3 }
  cases:
    - { compose: -> compose.yaml, kubernetes: -> kubernetes.yaml }
- given: { nodes.containers.web.replicas: 3, nodes.compose: compose.yaml }
  needs: [nodes.compose]
  cases:
    - { nodes.profiles: '-> [debug]', nodes.env: '-> { COUNT: 2 }' }
    - nodes.changes: [{ at: 1s, update: db, to: -> compose-new.yaml }]
- cases:
    - nodes.profiles: '-> [debug]'

- given: *long
  under: nodes.containers.web
  cases:
    - { replicas: 3 -> 2, cpu: -> 9, memory: -> 99GiB, start: 10ms -> 1s, ready: 10ms -> 1s }
    - { uses: 200MiB -> 20MiB, memoryLimit: 100MiB -> 1GiB }
    - { leak: -> 20MiB, memoryLimit: 100MiB }
    - { replicas: 2, kind: -> global }
    - { replicas: 3 -> 2, kind: global }
    - { cpuLimit: -> 0.5 }
    - { cpuShares: -> 512 }
    - exits: { after: 1s -> 2s, code: -> 0 }
      restart: on-failure
      replaced: { condition: on-failure }
    - { exits: { after: 1s }, restart: -> always }
    - { exits: { after: 1s }, replaced: { condition: -> none, delay: 1s -> 2s, maxAttempts: -> 1 } }
    - { exits: { after: 1s }, replaced: { delay: 1s, maxAttempts: 1, window: -> 1s } }
    - sickens: { after: 1s -> 2s, for: -> 1s }
    - { sickens: { after: 5s }, ready: 2500ms, health: { delay: -> 4s, interval: 1s -> 2s, timeout: 500ms -> 900ms, retries: 4 -> 5, successes: -> 3 } }
    - { ready: 2500ms, health: { interval: 1s, retries: 1, startPeriod: 5s -> 0s, startInterval: 1s -> 300ms } }
    - { constraints: '-> [node.labels.tier==web]' }
    - { replicas: 9, maxPerMachine: 1 -> 2 }
    - { replicas: 9, maxPerMachine: -> 2 }
- given: { nodes.containers.web.replicas: 3, nodes.kubernetes: kubernetes.yaml }
  cases:
    - nodes.containers.db.constraints: '-> [node.labels.tier==db]'
- given: { machines.cpu: 1, nodes.containers.db: { replicas: 3 } }
  cases:
    - nodes.containers.db.idleCpu: -> 0.5
- given: { <<: *long, machines.bandwidth: 100Mb/s }
  under: nodes.containers.web.image
  cases:
    - { name: -> other, size: 10MiB -> 20MiB }
    - layers: [{ name: a -> b, size: 10MiB -> 20MiB }, { name: b, size: 10MiB }]
- given: { <<: *long, machines: { groups: [{ count: 3, zone: a }, { count: 1, zone: b }], faults: [{ at: 5s, crash: zone/b }] } }
  cases:
    - { nodes.containers.web.replicas: 6, nodes.containers.web.spread: '-> [zone]' }
- given: { <<: *long, nodes.containers.db: { ready: 2s, health: { interval: 1s } }, nodes.containers.cache: { start: 4s, health: { interval: 1s } } }
  cases:
    - nodes.containers.web.dependsOn: [{ on: db -> cache, condition: -> healthy }]
- given: { <<: *long, nodes.containers.db: { replicas: 0, cpu: 4 }, nodes.containers.web.cpu: 3, nodes.changes: [{ at: 5s, scale: db, to: 1 }] }
  cases:
    - nodes.containers.db.priority: -> 1000

- given: &updated { <<: *long, nodes.changes: [{ at: 3s, update: web }] }
  under: nodes.containers.web
  cases:
    - { stop: 3s -> 1s, shutdownDelay: -> 1s, grace: -> 2s, preStop: -> 1s, minReady: -> 2s }
    - update: { parallelism: -> 3, delay: -> 2s, monitor: -> 1s, order: -> start-first }
    - rollout: { strategy: -> recreate, maxSurge: 0, maxUnavailable: 1 -> 3 }
    - rollout: { maxSurge: 1 -> 3, maxUnavailable: 0 }
    - { update: { parallelism: 2 }, rollout: { strategy: -> recreate }, minReady: -> 2s }
    - { kind: stateful, rollout: { partition: -> 2 } }
    - { rollout: { partition: -> 2 } }
- given: { <<: *long, nodes.changes: [{ at: 3s, update: web, with: { ready: 9s, exits: { after: 500ms } } }] }
  under: nodes.containers.web
  cases:
    - { update: { onFailure: -> continue, maxFailureRatio: -> 90% } }
    - { progressDeadline: -> 2s, health: { interval: 1s } }
- given: { <<: *long, duration: 30s, nodes.changes: [{ at: 1s, update: web }, { at: 15s, rollback: web }] }
  under: nodes.containers.web
  cases:
    - rollback: { parallelism: -> 3, delay: -> 2s, monitor: -> 1s, order: -> start-first }
    - { exits: { after: 2s }, rollback: { onFailure: -> continue, maxFailureRatio: -> 90% } }
- given: { <<: *long, nodes.changes: [{ at: 3s, drain: m1 }] }
  under: nodes.containers.web.budget
  cases:
    - { minAvailable: 1 -> 3 }
    - { maxUnavailable: 1 -> 0 }
- given: { <<: *long, duration: 70s, nodes.orchestrator: kubernetes, nodes.containers.web.cpu: 0.1, nodes.containers.web.idleCpu: 0.2 }
  under: nodes.containers.web
  cases:
    - { autoscale: { max: 20 -> 4, cpu: 90% -> 20%, stabiliseUp: -> 60s } }
    - { cpu: 1, idleCpu: 0.001, autoscale: { min: -> 2, max: 9, cpu: 70%, stabiliseDown: 0s -> 300s } }
    - { autoscale: { max: 9, requests: 0.1/s -> 100/s } }
- given:
    <<: *long
    nodes.orchestrator: kubernetes
    queues.orders: { rabbitmq: { prefetch: 5 }, backlog: 40, consumers: { containers: web, work: 1h } }
    queues.mails: { rabbitmq: { prefetch: 1 }, backlog: 1, consumers: { containers: web, work: 1h } }
    queues.events: { kafka: { partitions: 3 }, backlog: 40, consumers: { containers: web, work: 1h } }
  under: nodes.containers.web.autoscale
  cases:
    - { max: 9, queueLength: 8 -> 13, excludeUnacknowledged: -> true, metricType: -> Value, queue: -> mails }
    - { max: 9, lagThreshold: 8, allowIdleConsumers: -> true }
    - { max: 9, lagThreshold: 8 -> 13, allowIdleConsumers: true }
    - { max: 9, lagThreshold: 8, stabiliseDown: 0s, excludePersistentLag: -> true }
    - { max: 9, lagThreshold: 8, excludePersistentLag: true, pollingInterval: 1h -> 1s }

- given: *long
  under: nodes.changes
  cases:
    - [{ at: 3s -> 5s, update: web, with: { start: -> 2s, replaced: { delay: -> 1s }, exits: { after: 2s } } }]
    - [{ at: 3s, scale: web, to: 4 -> 5 }]
    - [{ at: 3s, drain: m1 -> m2 }, { at: 6s, activate: m1 -> m2 }, { at: 9s, scale: web, to: 6 }]
    - [{ at: 3s, upgrade: all -> m1, takes: 1s -> 2s, atOnce: -> 2 }]
- given: { <<: *long, nodes.containers.db: { replicas: 2 } }
  under: nodes.changes
  cases:
    - [{ at: 1s, update: web -> db }, { at: 3s, scale: web -> db, to: 5 }]
    - [{ at: 1s, update: web }, { at: 1s, update: db }, { at: 12s, rollback: web -> db }]

- given: { <<: *long, nodes.containers.db: { health: { interval: 1100ms } }, nodes.containers.web.dependsOn: [{ on: db, condition: healthy }] }
  cases:
    - nodes.orchestrator: { compose: { asksEvery: -> 2s } }
- given: { <<: *updated, duration: 40s, machines.faults: [{ at: 15s, cut: m3, for: 20s }] }
  under: nodes.orchestrator
  cases:
    - swarm: { heartbeat: -> 1s, jitter: -> 2s, grace: -> 2, commitDebounce: -> 200ms, orphanAfter: -> 1s }
    - swarm: { taskHistory: -> 1, assignmentBatch: -> 500ms, statusBatch: -> 500ms, latency: -> 50ms, commit: -> 50ms, gossip: -> 1s, stopDelay: -> 1s, suspicion: -> 1s }
    - kubernetes: { apiLatency: -> 50ms, watchDelay: -> 50ms, schedulerLatency: -> 50ms, kubeletRelist: -> 3s, proxySync: -> 5s }
- given: { <<: *long, duration: 40s, machines: { count: 5, faults: [{ at: 5s, crash: [m1, m2] }] }, nodes.containers.web.replicas: 5 }
  under: nodes.orchestrator
  cases:
    - kubernetes: { leaseRenewal: 2s -> 3s, nodeMonitorPeriod: 1s -> 4s, nodeMonitorGrace: 8s -> 12s, tolerationSeconds: 1s -> 5s, evictionsPerSecond: -> 1 }
- given: { <<: *long, nodes.containers.web.constraints: [node.role==manager] }
  under: nodes.orchestrator
  cases:
    - swarm: { managers: 3 -> 1 }
- given: { <<: *long, nodes.changes: [{ at: 3s, scale: web, to: 4 }, { at: 3500ms, scale: web, to: 5 }, { at: 4200ms, scale: web, to: 6 }] }
  under: nodes.orchestrator
  cases:
    - swarm: { commitDebounce: 1s, commitDebounceLimit: 1s -> 5s }
- given: { <<: *long, nodes.changes: [{ at: 3s, scale: web, to: 6 }] }
  cases:
    - nodes.orchestrator: { kubernetes: { controllerQps: 0.5 -> 1, controllerBurst: 1 -> 2 } }
- given: { <<: *long, nodes.containers.web.exits: { after: 1s } }
  cases:
    - nodes.orchestrator: { kubernetes: { crashBackOff: 2s -> 3s, crashBackOffMax: -> 2s } }
- given: { <<: *long, nodes.containers.web.replicas: 6, nodes.containers.web.budget: { maxUnavailable: 1 }, nodes.changes: [{ at: 3s, drain: m1 }] }
  cases:
    - nodes.orchestrator: { kubernetes: { evictionRetry: -> 9s } }
- given: { <<: *long, duration: 70s, services.api.servers: { containers: web }, nodes.containers.web.cpu: 0.3, nodes.containers.web.idleCpu: 0.2, nodes.containers.web.autoscale: { max: 20, cpu: 50% } }
  under: nodes.orchestrator
  cases:
    - kubernetes: { autoscalerSync: -> 5s, autoscalerTolerance: -> 0.9, metricResolution: -> 40s }
- given:
    <<: *long
    duration: 70s
    services.api.servers: { containers: web }
    nodes.containers.web: { replicas: 3, cpu: 0.1, idleCpu: 0.2, sickens: { after: 20s, for: 10s }, health: { interval: 1s, timeout: 1s, startPeriod: 99s }, autoscale: { max: 20, cpu: 70% } }
  cases:
    - nodes.orchestrator: { kubernetes: { cpuInitialisation: 0s -> 300s, initialReadinessDelay: -> 0s } }
- given:
    machines: { groups: [{ count: 1, cpu: 4, memory: 4GiB }, { count: 1, cpu: 4, memory: 4GiB }] }
    nodes.containers:
      a: { cpu: 2, memory: 1MiB }
      b: { cpu: 1, memory: 1GiB }
      c: { cpu: 0.01, memory: 1GiB }
      web: { replicas: 3, cpu: 0.01, memory: 1MiB }
  cases:
    - nodes.orchestrator: { placement: { kubernetes: { balanceScore: -> improvement } } }
    - nodes.orchestrator: { kubernetes: { balanceScore: -> improvement } }
- given:
    machines: { groups: [{ count: 2, cpu: 8, memory: 4GiB, cost: 9 }, { count: 2, cpu: 3, memory: 16GiB, cost: 1 }, { count: 2, cpu: 5, memory: 7GiB, cost: 4 }] }
    nodes.containers.a: { replicas: 9, cpu: 0.3, memory: 2GiB }
    nodes.containers.b: { replicas: 9, cpu: 0.9, memory: 100MiB }
    nodes.containers.c: { replicas: 3, cpu: 2.5, memory: 3GiB }
    nodes.containers.d: { replicas: 20, cpu: 0.2, memory: 500MiB }
  under: nodes.orchestrator
  cases:
    - placement: { best-fit: { by: -> cpu, decreasing: -> true } }
    - placement: { worst-fit: { by: -> cpu, decreasing: -> true } }
    - placement: { first-fit: { decreasing: -> true } }
    - placement: { next-fit: { decreasing: -> true } }
    - placement: { kubernetes: { strategy: -> most-allocated } }
    - placement: { min-cost-flow: { load: -> 0, peers: -> 0, price: -> 9, batch: -> 1 } }
    - placement: '{ dot-product: {} } -> { nomad-spread: {} }'
    - placement: '{ l2-norm: {} } -> { random: {} }'
    - placement: '{ nomad-binpack: {} } -> { round-robin: {} }'
    - placement: '{ spread: {} } -> { tetris: {} }'
