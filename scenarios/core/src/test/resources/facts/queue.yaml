scenario: Facts
duration: 20s
queues:
  orders:
    rabbitmq: {}
    publish: { poisson: 40/s }
    consumers: { count: 2, work: 10ms, faults: [{ at: 5s, crash: all, for: 3s }] }
measure: { trials: 2, warmup: 0s }
expect: [p99(sojourn) < 100ms]
