scenario: Does the leader stay when a follower returns from a partition?
about: Without pre-vote, the follower raises its epoch while it is alone, and deposes the leader when it returns.
seed: 1
duration: 25s
network: { latency: 1ms..5ms }
nodes:
  group: { protocol: kraft, count: 3 }
workload:
  arrivals: { constant: 10/s }
faults:
  - { at: 8s, isolate: follower, for: 10s }
measure: { warmup: 6s, trials: 20 }
expect: [linearizable, elections <= 3]
