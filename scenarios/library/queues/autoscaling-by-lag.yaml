scenario: How far does the lag grow under an autoscaler?
about: >
  How far does the lag of Kafka consumers grow in a spike if KEDA scales them? A pod handles 5 messages per second.
  From 60 s to 180 s, 30 per second are published instead of 5, which is work for six pods. Every 15 s the autoscaler
  asks for one pod for each 50 messages of lag, but for no more pods than there are partitions, because the others
  would get nothing to do. With 12 partitions it adds more than the six that are needed, and the lag stays below 1,000.
  With 3 it stops at three pods, and the lag grows until the spike is over, to more than 1,500. Look at lag.max, and in
  the report at the number of replicas and at the time series of the lag.
seed: 1
duration: 8m
machines: { count: 4, cpu: 4, memory: 8GiB }
nodes:
  orchestrator: kubernetes
  containers:
    worker:
      replicas: 2
      start: 1s
      ready: 2s
      autoscale: { min: 2, max: 12, lagThreshold: 50 }
queues:
  orders:
    kafka: { partitions: 12, assignor: cooperative-sticky, maxPollRecords: 10 }
    publish: { spike: { rate: 5/s, peak: 30/s, at: 60s, for: 2m } }
    consumers: { containers: worker, work: { exponential: 200ms } }
measure: { warmup: 30s, trials: 5 }
answer: lag.max
expect:
  - lag.max < 1000 with 12
  - worker.replicas > 6 with 12
  - lag.max > 1500 with 3
  - worker.replicas <= 3 with 3
sweep:
  queues.orders.kafka.partitions: [3, 12]
