# The scenario of benchmarks/predictions, which sweeps its load, nodes, values and network.
scenario: What does a write cost?
duration: 14s
measure: { warmup: 8s }
nodes:
  group: { protocol: raft, count: 3 }
  raft: { electionTimeout: 2s..4s, heartbeat: 200ms }
workload:
  operations: { write: 100% }
  keys: { uniform: 1000 }
  timeout: 10s
live: { memory: 2GiB }
answer: write.p50
