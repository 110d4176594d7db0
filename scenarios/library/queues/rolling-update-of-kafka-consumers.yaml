scenario: How long does a rolling update stop Kafka consumers?
about: >
  How long are partitions without a consumer while Kubernetes replaces the consumers one by one? Six pods read 24
  partitions; a message takes a second on average, and they are busy 60% of the time. From 40 s on, a new pod joins the
  group and an old one leaves, six times. With the assignor range, every member gives up all its partitions in every
  rebalance, and waits until the slowest has finished what it polled: each partition is stopped for more than 13 s in
  total. With cooperative-sticky only the partitions that move stop, but each waits for two rebalances; and as automatic
  commits pause meanwhile, a few messages are handled twice. With the group protocol consumer, no member waits for the
  group, only for its next heartbeat, which keeps the total below 7 s. With messages of a few milliseconds, members poll
  so often that the three differ little. Look at pause.total, and in the report at the partitions without a working
  consumer.
seed: 1
duration: 5m
machines: { count: 3, cpu: 4, memory: 8GiB }
nodes:
  orchestrator: kubernetes
  containers:
    worker:
      replicas: 6
      start: 500ms..1500ms
      ready: 2s
      minReady: 20s
      rollout: { maxSurge: 1, maxUnavailable: 0 }
  changes:
    - { at: 40s, update: worker, with: { image: { name: next } } }
queues:
  orders:
    kafka: { partitions: 24 }
    publish: { poisson: 3.6/s }
    consumers: { containers: worker, work: { exponential: 1s } }
measure: { warmup: 30s, trials: 10 }
answer: pause.total
expect:
  - pause.total > 13s with range
  - pause.total < 13s with cooperative-sticky
  - pause.total < 7s with consumer
  - duplicates = 0 with range
  - duplicates > 0 with cooperative-sticky
  - duplicates = 0 with consumer
  - worker.rollout < 3m
sweep:
  queues.orders.kafka:
    range: { partitions: 24, assignor: range }
    cooperative-sticky: { partitions: 24, assignor: cooperative-sticky }
    consumer: { partitions: 24, groupProtocol: consumer }
