scenario: Does my-name keep every acknowledged write?
about: A follower crashes under load, then the leader. Both come back.
duration: 20s
network: { latency: 2ms }
nodes: { group: { protocol: [my-name, raft], count: 3 } }
workload: { arrivals: { poisson: 50/s } }
faults:
  - { at: 5s, crash: n2, for: 2s }
  - { at: 10s, crash: n1, for: 2s }
measure: { trials: 5, warmup: 1s }
expect: [ linearizable, unavailability < 4s ]
