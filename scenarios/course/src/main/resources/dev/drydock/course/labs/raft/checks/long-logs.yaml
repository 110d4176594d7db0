scenario: Long logs
about: >
  A follower is cut off for 35 s. It misses 140 entries, and its elections take its term beyond 150. Its return forces an
  election, and the winner must find where their logs agree. There is time to do so at one entry per heartbeat. Then the
  leader crashes for good, so no command is served unless that follower has caught up.
duration: 90s
network: { latency: 2ms..10ms }
nodes:
  group: { protocol: lab-raft, count: 3 }
workload:
  arrivals: { constant: 4/s }
  timeout: 2s
  giveUp: 2s
faults:
  - { at: 4s, isolate: follower, for: 35s }
  - { at: 60s, crash: leader }
measure: { start: cold, warmup: 2s, trials: 1 }
expect:
  - linearizable
  - invariants
  - progress
