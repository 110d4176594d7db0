scenario: Facts
duration: 4s
network: { topology: ibm-cloud-2024, loss: 0.1% }
nodes:
  group: { protocol: raft, count: 3, place: [london, frankfurt, washington] }
workload: { arrivals: { poisson: 40/s }, keys: { uniform: 2 }, timeout: 500ms }
faults:
  - { at: 200ms, slow: n2, factor: 2, for: 100ms }
  - { at: 400ms, partition: [n1], for: 50ms }
  - { at: 1500ms, crash: all, wipe: true, for: 100ms }
measure: { trials: 2, warmup: 0s }
expect: [linearizable, invariants]
