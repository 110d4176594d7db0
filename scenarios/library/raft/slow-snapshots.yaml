scenario: Slow snapshots depose leader after leader
about: >
  What if a snapshot takes longer than the election timeout? Here it blocks a node for about half a second, heartbeats
  included (as in swarmkit issue 1346 and camunda issue 6269). Whenever the followers finish theirs well before the
  leader, they elect another, which falls at a later snapshot. The cure is an election timeout above the longest
  snapshot: the first leader stays, although clients still wait while it is blocked. Look at the elections, the
  longest outage and the lag of followers.
seed: 44
duration: 20s
nodes:
  group: { protocol: raft, count: 3 }
  raft: { heartbeat: 50ms, snapshotEvery: 50 }
  cpu: { perApply: 1ms, perSnapshot: 100ms..900ms, perRestore: 500ms }
workload: { arrivals: { poisson: 40/s }, operations: { write: 100% } }
measure: { warmup: 3s, trials: 5 }
answer: [elections, outage]
expect:
  - linearizable
  - snapshots.taken > 20
  - follower.lag > 10
  - elections > 3 with electionTimeout = 150ms..300ms
  - elections < 2 with electionTimeout = 1s..2s
  - outage > 500ms with electionTimeout = 1s..2s
sweep:
  nodes.raft.electionTimeout: [150ms..300ms, 1s..2s]
