scenario: Lost messages
about: >
  For 12 s, a fifth of all messages are lost. Election timeouts are long, so the leader stays, and no new term makes up
  for what it fails to send again. Afterwards, commands must be served.
duration: 26s
network: { latency: 2ms..10ms }
nodes:
  group: { protocol: lab-raft, count: 3 }
  lab-raft: { rules: none, electionTimeout: 600ms..1200ms }
workload:
  arrivals: { constant: 3/s }
  timeout: 2s
  giveUp: 2s
faults:
  - { at: 4s, network: { loss: 20% }, for: 12s }
measure: { start: cold, warmup: 3s, trials: 2 }
expect:
  - linearizable
  - invariants
  - progress
