scenario: Does a follower learn at once that it needs a snapshot?
about: >-
  Fixed with KAFKA-15100. One follower crashes just before the other restarts, so the client's write needs a node that is
  far behind. In 3.5.1, the leader holds its answer to that node for 500 ms, as if it had nothing to say.
seed: 1
duration: 10s
network: { latency: 1ms..5ms }
nodes:
  group: { protocol: kraft, count: 3 }
  kraft: { snapshotEvery: 10 }
workload:
  arrivals: { closed: { clients: 1 } }
faults:
  - { at: 6s, crash: follower, for: 2100ms }
  - { at: 8s, crash: follower, for: 2s }
measure: { warmup: 6s, trials: 20 }
expect: [linearizable, outage < 300ms]
