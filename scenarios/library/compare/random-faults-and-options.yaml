scenario: Random faults with the riskiest options
about: >
  Do the protocols keep their guarantees when their options interact? Each variant combines options whose rules depend
  on each other: leases with transfers and snapshots, uneven quorums with thrifty leaders, and checkpoints every few
  commands. Faults come more often than in random-faults, and are shorter, so that a node can restart within a lease.
  Clocks drift but do not jump, because leases are safe only within their clock error bound. Look at the verdicts: there
  should be no violation, and every trial must make progress after the faults.
seed: 3
duration: 20s
network: { latency: 1ms..10ms, ordered: false }
nodes:
  group: { protocol: raft, count: 5 }
workload:
  arrivals: { poisson: 50/s }
  operations: { read: 40%, write: 40%, cas: 20% }
  keys: { uniform: 5 }
  clients: { contact: nearest }
  timeout: 500ms
  giveUp: 5s
faults:
  - random: [crash, torn, partition, oneWay, topology, pause, slowDisk, fullDisk, loss, duplicate, reorder]
    every: { exponential: 400ms }
    lasting: 20ms..1500ms
    from: 2s
    until: 14s
measure: { trials: 10 }
answer: [linearizable, invariants, progress]
expect: [linearizable, invariants, progress]
sweep:
  nodes:
    raft with leases:
      group: { protocol: raft, count: 3 }
      raft: { reads: lease, followerReads: true, preferredLeaders: n3, ticks: true, snapshotEvery: 20, snapshotTrailing: 0 }
      disk: { write: 50us, sync: { lognormal: { median: 1ms, p99: 8ms } } }
      clock: { offset: -100ms..100ms, drift: -100ppm..100ppm }
    raft with ranked elections:
      group: { protocol: raft, count: 5 }
      raft: { reads: lease, watchConnections: true, electionDelay: 50ms, stopWithoutQuorum: true, batchDelay: 5ms }
      disk: { write: 50us, sync: { lognormal: { median: 1ms, p99: 8ms } } }
      clock: { offset: -100ms..100ms, drift: -100ppm..100ppm }
    multi-paxos with leases:
      group: { protocol: multi-paxos, count: 5 }
      multi-paxos: { reads: lease, phase1Quorum: 4, phase2Quorum: 2, thrifty: true, snapshotEvery: 20 }
      disk: { write: 50us, sync: { lognormal: { median: 1ms, p99: 8ms } } }
      clock: { offset: -100ms..100ms, drift: -100ppm..100ppm }
    multi-paxos in a grid:
      group: { protocol: multi-paxos, count: 6 }
      multi-paxos: { grid: 2x3, thrifty: true, window: 4, batchDelay: 5ms }
      disk: { write: 50us, sync: { lognormal: { median: 1ms, p99: 8ms } } }
      clock: { offset: -100ms..100ms, drift: -100ppm..100ppm }
    synod:
      group: { protocol: synod, count: 4 }
      synod: { checkpointEvery: 5 }
      disk: { write: 50us, sync: { lognormal: { median: 1ms, p99: 8ms } } }
      clock: { offset: -100ms..100ms, drift: -100ppm..100ppm }
    fast-paxos:
      group: { protocol: fast-paxos, count: 4 }
      fast-paxos: { checkpointEvery: 5 }
      disk: { write: 50us, sync: { lognormal: { median: 1ms, p99: 8ms } } }
      clock: { offset: -100ms..100ms, drift: -100ppm..100ppm }
    epaxos:
      group: { protocol: epaxos, count: 5 }
      epaxos: { thrifty: true, checkpointEvery: 5, maxRetained: 0 }
      disk: { write: 50us, sync: { lognormal: { median: 1ms, p99: 8ms } } }
      clock: { offset: -100ms..100ms, drift: -100ppm..100ppm }
figures:
  names:
    raft with leases: Raft leases
    raft with ranked elections: ranked Raft elections
    multi-paxos with leases: Multi-Paxos leases
    multi-paxos in a grid: Multi-Paxos grid quorums
    synod: Synod
    fast-paxos: Fast Paxos
    epaxos: EPaxos
