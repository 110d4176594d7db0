scenario: Can KRaft send its refusal of a snapshot?
about: >-
  A follower that restarts is told to download a snapshot, but the leader restarts before that request arrives.
  Its refusal lacks a required field, so Kafka's encoder throws.
seed: 1
duration: 5s
network: { latency: 100ms }
nodes:
  group: { protocol: kraft, count: 3 }
  kraft: { snapshotEvery: 1, strict: true }
workload:
  requests:
    - { at: 1s, to: n1, send: write a 1 }
    - { at: 2s, to: n1, send: write a 2 }
faults:
  - { at: 0s, crash: follower, for: 3s }
  - { at: 3200ms, restart: leader }
measure: { trials: 1 }
