scenario: Facts
duration: 4s
nodes: { group: { protocol: raft, count: 3 } }
workload: { arrivals: { poisson: 40/s }, keys: { uniform: 2 }, timeout: 500ms }
faults:
  - { at: 500ms, lyingDisk: all }
  - { at: 2s, crash: all, for: 100ms }
measure: { trials: 2, warmup: 0s }
expect: [linearizable or not, not invariants]
