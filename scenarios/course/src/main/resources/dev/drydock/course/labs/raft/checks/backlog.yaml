scenario: A long backlog
about: >
  All four followers crash, and the leader collects over 100 entries that it cannot commit. One follower returns and gets
  them, but two of five are no majority. Then the leader restarts, and a third server returns. Now a majority gets the
  entries batch by batch, but they are of an earlier term. The run ends with a crash of all, so slow
  catching up costs nothing.
duration: 45s
network: { latency: 2ms..10ms }
nodes:
  group: { protocol: lab-raft, count: 5 }
workload:
  arrivals: { constant: 6/s }
  timeout: 400ms
  giveUp: 2s
faults:
  - { at: 3s, crash: follower }
  - { at: 3s, crash: follower }
  - { at: 3s, crash: follower, for: 25s }
  - { at: 3s, crash: follower, for: 20s }
  - { at: 27s, crash: leader, for: 200ms }
  - { at: 44900ms, crash: all }
measure: { start: cold, warmup: 2s, trials: 1 }
expect:
  - invariants
