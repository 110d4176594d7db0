scenario: Does a leader that is left alone step down without checkQuorum?
duration: 6s
network: { latency: 1ms }
nodes:
  group: { protocol: raft, count: 3 }
  raft: { watchConnections: true, stopWithoutQuorum: true, checkQuorum: false }
faults:
  - { at: 2s, crash: follower }
  - { at: 3s, crash: follower }
measure: { trials: 1 }
answer: leaderless.longest
expect: [leaderless.longest > 2s]
