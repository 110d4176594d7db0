scenario: A thousand shards on twenty machines
duration: 30s
network: { latency: 200us..400us }
machines: { count: 20 }
nodes:
  group: { protocol: raft, count: 3, shards: 1000 }
workload:
  arrivals: { poisson: 10000/s }
  operations: { read: 50%, write: 50% }
measure: { trials: 1 }
expect: [linearizable, invariants]
