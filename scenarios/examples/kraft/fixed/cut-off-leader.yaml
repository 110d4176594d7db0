scenario: Does a leader that lost its followers stop accepting writes?
about: >-
  KAFKA-15489. Ten seconds after the partition, each node gets a write. In 3.5.1, the old leader still accepts
  its write, and can never commit it. In 4.4.0 it has resigned, so the client tries another node.
seed: 1
duration: 20s
network: { latency: 1ms..5ms }
nodes:
  group: { protocol: kraft, count: 3 }
workload:
  requests:
    - { at: 15s, to: n1, send: write a 1 }
    - { at: 15s, to: n2, send: write b 2 }
    - { at: 15s, to: n3, send: write c 3 }
faults:
  - { at: 5s, partition: [leader, others], for: 14s }
measure: { trials: 20 }
expect: [linearizable, operations.unknown <= 0]
