scenario: Is KRaft linearizable under random faults?
seed: 1
duration: 60s
network: { latency: 1ms..5ms }
nodes:
  group: { protocol: kraft, count: 3 }
  kraft: { snapshotEvery: 20 }
  disk: { write: 50us, sync: { lognormal: { median: 1ms, p99: 8ms } } }
workload:
  arrivals: { poisson: 5/s }
  operations: { read: 40%, write: 40%, cas: 20% }
  keys: { uniform: 3 }
  timeout: 1s
  giveUp: 10s
  quiet: 20s
faults:
  - random: [crash, torn, partition, oneWay, topology, pause, slowDisk, loss, duplicate, reorder]
    every: { exponential: 2s }
    lasting: 500ms..6s
    from: 3s
    until: 42s
  - { random: [crash], every: { exponential: 5s }, lasting: 10ms..1s, from: 3s, until: 42s }
measure: { trials: 20 }
expect: [linearizable, invariants, progress]
