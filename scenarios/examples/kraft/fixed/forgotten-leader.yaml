scenario: Does a restarted follower tell its application who leads?
about: >-
  KAFKA-16286. A write should need one redirect at most. In 3.5.1, the application of a restarted follower does not
  hear of the leader until the next election, so the client has to guess.
seed: 1
duration: 12s
network: { latency: 1ms..5ms }
nodes:
  group: { protocol: kraft, count: 5 }
workload:
  requests: [{ at: 11s, to: n1, send: write a 1 }]
faults:
  - { at: 1s, restart: leader }  # so that the client does not know the leader
  - { crash: follower, from: 5s, every: 500ms, for: 100ms, until: 10s }
measure: { trials: 20 }
expect: [linearizable, retries <= 1]
