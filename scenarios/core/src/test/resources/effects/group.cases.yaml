# The cases of EveryKeyTest for the top level and for groups. KeyCase describes the format.
- cases:
    - { scenario: a -> b, about: -> b, seed: -> 2, duration: 2s -> 3s, model: -> model.yaml, expect: '-> [complete]' }
    - answer: -> linearizable
    - live: { cpu: -> 1, memory: -> 1GiB }
    - monitor: { scrape_interval: -> 15s, startTime: '-> 2026-01-01T00:00:00Z', trials: -> 2, write: -> openmetrics }
    - figures: { width: -> 17cm, axes: { time: { label: -> Clock, from: -> 1s, to: -> 2s, scale: -> log } }, names: { raft: -> Ours } }
    - measure: { warmup: -> 1s, trials: -> 3, interval: -> 1s, confidence: -> 90%, until: -> leader, maxTrials: -> 50 }
    - measure.start: cold -> running
    - measure.precision: '-> { errors: 1% }'
    - sweep: { duration: { from: 1s -> 2s, to: 2s -> 3s, step: 1s -> 500ms } }
    - sweep: { duration: { from: 1s, to: 2s, factor: 2 -> 1.5 } }
    - sweep: { points: [{ duration: 1s -> 2s, seed: 2 }] }

- under: network
  cases:
    - { latency: -> 5ms, jitter: -> 1ms, bandwidth: -> 1Mb/s, loss: -> 10%, duplicate: -> 10%, reorder: -> 30% }
    - { latency: 1ms..120ms, ordered: -> true }
    - { loss: 10%, connections: -> true }
    - links: [{ from: here -> n1, to: here -> n2, latency: 5ms -> 9ms, loss: -> 50%, bandwidth: -> 1Mb/s }]
- given: { nodes.group.place: [dallas, dallas, london] }
  cases:
    - network.topology: -> ibm-cloud-2024
- given: { nodes.group.count: 5, nodes.group.place: [eu/a/1, eu/a/1, eu/a/2, eu/b, us], nodes.containers.web.replicas?: 5 }
  needs: [nodes.group.place]
  under: network.regions
  cases:
    - { roundTrip: { eu us: 8ms -> 20ms }, betweenZones: -> 3ms, betweenRacks: -> 3ms, withinRack: -> 3ms }
    - oneWay: { eu us: 8ms -> 20ms }
- given: { nodes.group.place: [eu, us, asia] }
  under: network.regions
  cases:
    - { roundTrip: { eu us: 8ms, eu asia: 9ms, us asia: 9ms }, betweenZones: -> 3ms, betweenRacks: -> 3ms }
- given: { network.regions: { roundTrip: { eu us: 8ms } }, nodes.group.place: [eu, eu, us] }
  cases:
    - nodes.group.place: [eu, eu -> us, us]
    - workload.clients: { place: '-> [us]', contact: -> nearest, reads: -> nearest, latency: -> 3ms }
- cases:
    - nodes.group.place: [eu, eu -> us, asia]
    - workload.clients.place: [eu -> us]

- under: nodes.group
  cases:
    - { leader: n1 -> n2 }
    - { protocol: epaxos, leader: -> n2 }
    - { protocol: raft -> multi-paxos, count: -> 5, initialLog: '-> [1, 2, 3]', down: '-> [n1]', spares: '-> [n3]' }
    - { learners: '-> [n3]' }
    - containers: -> web
- given: { duration: 30s, nodes.raft: { heartbeat: 1s, electionTimeout: 2s..3s }, workload.arrivals?: { poisson: 1/s }, services.api.traffic.arrivals?: { poisson: 1/s }, machines: { count: 4, faults: [{ at: 1s, crash: 2 of all }] } }
  cases:
    - nodes.group.volume: -> network

- under: nodes
  cases:
    - disk: { write: -> 1ms, sync: -> 1ms, bandwidth: -> 10KB/s, capacity: -> 10B }
    - like: -> etcd
    - cpu: { perMessage: -> 1ms, perRequest: -> 1ms, perApply: -> 50ms }
    - cpu: { perSend: -> 1ms, perEntry: -> 1ms, perKiB: -> 10ms, perSync: -> 1ms }
    - clock: { offset: -> -50ms..50ms, drift: -> 50000ppm }
- given: { nodes.raft.snapshotEvery: 1, faults: [{ at: 1s, restart: [n1, n2, n3] }] }
  cases:
    - nodes.cpu: { perSnapshot: -> 400ms, perRestore: -> 400ms, snapshotBandwidth: -> 2B/s }
- given: { nodes.disk.sync: 80ms }
  needs: [nodes.disk.sync]
  cases:
    - nodes.disk.blocking: -> true
- given: { nodes.disk.sync: 40ms, workload.arrivals?: { poisson: 60/s } }
  needs: [nodes.disk.sync]
  cases:
    - nodes.disk.groupCommit: -> false
- given: { nodes.cpu.perMessage: 1ms }
  needs: [nodes.cpu.perMessage]
  cases:
    - nodes.cpu.sharedCores: -> 0.5
- given: { faults: [{ at: 500ms, crash: n1, for: 200ms }] }
  cases:
    - nodes.cpu.start: -> 300ms

- given: &busy { network.latency: 10ms, workload.arrivals?: { poisson: 60/s }, workload.valueSize?: 200B }
  under: nodes.raft
  cases:
    - { electionTimeout: -> 200ms..400ms, heartbeat: -> 20ms, preVote: -> false, preferredLeaders: n1 -> n2 }
    - { maxInflightAppends: -> 1, maxPending: -> 1, maxInflightBytes: -> 1, snapshotEvery: -> 1, reads: -> lease }
    - { reads: lease, clockErrorBound: -> 145ms }
    - { batchDelay: -> 20ms }
- given: { <<: *busy, workload.clients.reads?: nearest, nodes.group.place: [a, b, c] }
  cases:
    - nodes.raft.followerReads: -> true
- given: { <<: *busy, faults: [{ at: 800ms, crash: leader, for: 800ms }] }
  cases:
    - nodes.raft.watchConnections: -> true
    - { nodes.raft.watchConnections: true, nodes.raft.stopWithoutQuorum: -> true }
- given: &lagging { <<: *busy, faults: [{ at: 800ms, isolate: leader, for: 800ms }] }
  under: nodes.raft
  cases:
    - { ticks: -> true, electionDelay: -> 50ms }
    - { checkQuorum: -> false, maxEntriesPerAppend: -> 1, maxBytesPerAppend: -> 1 }
    - { snapshotEvery: 1, snapshotTrailing: -> 0 }
    - { snapshotEvery: 1, snapshotTrailing: 0, snapshotChunk: -> 16 }
- given: { <<: *busy, nodes.group.spares: [n3], operator: [{ at: 1s, add: n3 }] }
  needs: [operator]
  under: nodes.raft
  cases:
    - { membership: -> joint }
- given: { <<: *busy, nodes.group.spares: [n3], operator: [{ at: 1s, add: n3 }], network.links: [{ from: n3, to: here, latency: 400ms }], duration: 4s }
  cases:
    - nodes.raft: { catchUpRounds: -> 1, catchUpTimeout: -> 150ms }

- given: { <<: *lagging, nodes.group.protocol: multi-paxos }
  under: nodes.multi-paxos
  cases:
    - { leaderTimeout: -> 200ms..400ms, heartbeat: -> 20ms, window: -> 1, maxValuesPerMessage: -> 1, maxBytesPerMessage: -> 1 }
    - { maxInflightAccepts: -> 1, maxPending: -> 1, reads: -> log, snapshotEvery: -> 1 }
    - { phase1Quorum: -> 3, phase2Quorum: -> 3, grid: -> 1x3 }
    - { thrifty: -> true, batchDelay: -> 5ms }
    - { reads: lease, clockErrorBound: -> 140ms }
- given: { <<: *lagging, nodes.group.protocol: epaxos, faults: [{ at: 500ms, isolate: n1, for: 900ms }], workload.keys?: { uniform: 2 } }
  under: nodes.epaxos
  cases:
    - { resend: -> 100ms, recoveryTimeout: -> 400ms..450ms, maxPending: -> 1, checkpointEvery: -> 5 }
    - { checkpointEvery: 5, maxRetained: -> 5 }
    - { thrifty: -> true }
- given: { <<: *busy, nodes.group.protocol: fast-paxos, nodes.group.count: 5, nodes.containers.web.replicas?: 5, network.loss: 10%, duration: 1s }
  under: nodes.fast-paxos
  cases:
    - { fastQuorum: -> 5, classicQuorum: -> 4, coordinatorTimeout: -> 200ms..400ms, heartbeat: -> 20ms, retransmit: -> 50ms }
    - { pipeline: -> 1, maxPending: -> 1, checkpointEvery: -> 2 }
- given: { <<: *busy, nodes.group.protocol: abd, duration: 1s, workload.keys?: { uniform: 1 } }
  cases:
    - nodes.abd: { writeBack: -> false, multiWriter: -> true }
- given: { <<: *busy, nodes.group.protocol: chain-replication, duration: 1s }
  cases:
    - nodes.chain-replication.reads: -> any
# This module cannot start a program, so these only get their warnings here; ProgramsTest and ProgramRunsTest show their effects.
- under: nodes.program
  cases:
    - { run: '-> [a]', folder: -> b, time: -> real, files: '-> [c]', firstId: -> n1, runTwice: -> false }
- given: { <<: *busy, nodes.group.protocol: synod, network.loss: 10%, duration: 1s, workload.giveUp?: 2s, workload.arrivals?: { poisson: 40/s } }
  under: nodes.synod
  cases:
    - { backoff: -> 20ms..50ms, backoffDoublings: -> 0, retransmit: -> 50ms, pipeline: -> 1, maxPending: -> 1, checkpointEvery: -> 2 }

- given: { workload.arrivals: { poisson: 50/s } }
  under: workload
  cases:
    - { valueSize: -> 1KiB }
    - operations: '{ read: 100% } -> { write: 50%, cas: 50% }'
    - keys: { uniform: 1 -> 1000 }
    - keys: { zipf: { count: 2 -> 1000, exponent: 0.5 -> 3 } }
    - keys: { conflicts: 1% -> 90% }
- given: { faults: [{ at: 500ms, pause: all, for: 1s }] }
  cases:
    - workload: { timeout: 200ms -> 100ms, giveUp: -> 300ms }
    - workload: { timeout: 200ms, resend: -> false, quiet: -> 1s, clients: { stay: -> true } }
    - workload: { kind: -> broadcast, topology: -> line }
    - workload: { consistency: -> serializable, activeKeys: -> 2, writesPerKey: -> 3, transactionLength: -> 2 }
- given: { workload.arrivals: }
  under: workload
  cases:
    - requests: [{ at: 900ms -> 800ms, to: n1 -> n2, send: write k1 7 -> read k1 }]
- given: { workload.arrivals: }
  under: workload.arrivals
  cases: &arrivals
    - poisson: 20/s -> 30/s
    - constant: 20/s -> 30/s
    - profile: [{ at: 0s, rate: 20/s -> 30/s }, { at: 1s -> 2s, rate: 50/s }]
    - spike: { rate: 20/s -> 30/s, peak: 50/s -> 70/s, at: 1s -> 700ms, for: 500ms -> 200ms }
    - sine: { rate: 20/s -> 30/s, amplitude: 10% -> 90%, period: 1s -> 3s }
    - mmpp: { rates: [20/s -> 30/s, 5/s], leave: [5/s -> 1/s, 5/s] }
    - batch: { rate: 9/s -> 5/s, size: { min: 1 -> 3, max: 4 -> 9 } }
    - batch: { rate: 9/s, size: { geometric: 2 -> 5 } }
    - closed: { clients: 2 -> 3, think: 100ms -> 50ms }
    - paced: { clients: 3 -> 4, rate: 20/s -> 30/s }
    - { trace: { file: table.csv -> other.csv, time: a -> b, unit: 1s -> 2s }, scale: -> 0.5 }
    - trace: { file: commas.csv, time: a, unit: 100us, decimal: comma -> point }
    - trace: { file: k6.csv, series: -> grpc_req_duration, spread: even -> none }
    - trace: { times: [0s, 1s -> 900ms] }
    - trace: { times: [0s, 1s], works: [5ms, 7ms -> 9ms] }
    - trace: { file: table.csv, time: a, unit: 1s, work: { columns: [c -> d], perUnit: [1ms -> 2ms], plus: -> 1ms } }
- given: { services.api.work: }
  under: services.api.traffic.arrivals
  cases: *arrivals

- under: faults
  cases:
    - [{ at: 500ms -> 700ms, crash: n1 -> n2, for: 200ms -> 400ms }]
    - [{ from: -> 500ms, every: 500ms -> 700ms, until: -> 1s, pause: n1 -> n2, for: 200ms }]
    - [{ at: 500ms, restart: n1 -> n2 }]
    - [{ at: 500ms, isolate: n1 -> n2 }]
    - [{ at: 0s, fullDisk: n1 -> n2 }]
    - [{ at: 500ms, partition: [[n1 -> n2]] }]
    - [{ at: 500ms, topology: chain -> one-way-ring }]
    - [{ at: 500ms, split: [one -> majorities-ring] }]
    - [{ at: 0s, oneWay: { from: n1 -> n3, to: n2 -> n3 } }]
    - [{ at: 500ms, network: { loss: 5% -> 30%, duplicate: -> 30%, reorder: -> 30%, slower: -> 3 } }]
    - [{ at: 0s, clock: all -> n1, drift: 500000ppm -> 900000ppm }]
    - [{ rollingRestart: all -> n1, every: 500ms }]
    - [{ random: [crash -> pause], every: 300ms, lasting: -> 100ms, until: 1500ms }]
- given: { nodes.raft.reads: lease }
  needs: [nodes.raft.reads]
  cases:
    - faults: [{ from: 500ms, every: 20ms, clock: all, jump: 1ms -> 1s }]
- given: { nodes.group.protocol: multi-paxos }
  cases:
    - faults: [{ at: 1s, clock: all, jump: 1ms -> 1s }]
- given: { nodes.cpu: { perMessage: 1ms }, nodes.disk: { sync: 1ms } }
  needs: [nodes.cpu, nodes.disk]
  under: faults
  cases:
    - [{ at: 0s, slow: n1 -> n2, factor: -> 3 }]
    - [{ at: 0s, slowDisk: n1 -> n2, factor: -> 3 }]
- given: { nodes.disk: { sync: 30ms } }
  under: faults
  cases:
    - [{ every: 330ms, crash: all, torn: -> true, for: 10ms }]
- under: faults
  cases:
    - [{ at: 1s, crash: all, for: 10ms, wipe: -> true }]
- needs: [faults.1]
  under: faults
  cases:
    - [{ at: 0s, lyingDisk: n1 -> all }, { at: 1s, crash: all, for: 10ms }]
    - [{ at: 700ms, corrupt: n1 -> n2 }, { at: 1s, restart: [n1, n2] }]

- given: { nodes.group.count: 4, nodes.group.spares: [n4], nodes.containers.web.replicas?: 4 }
  under: operator
  cases:
    - [{ at: 1s -> 700ms, add: n4 -> n3 }]
    - [{ at: 1s, remove: n1 -> n2, giveUp: -> 1us }]
    - [{ at: 1s, members: [n1, n2 -> n3] }]
    - [{ from: -> 700ms, every: 500ms -> 300ms, until: -> 900ms, transfer: follower -> leader }]
    - [{ random: [remove -> add], every: 500ms, until: 2s, keep: 1 -> 3 }]
