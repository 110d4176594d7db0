scenario: Pull against push
about: >
  Is it better to let servers pull requests from a queue than to push requests to them? Eight servers at a load of 0.8
  get the same requests in five ways. With a prefetch of 1, a server of RabbitMQ takes a request only when it is free:
  that is one queue for all, M/M/8, and no policy that pushes does better, not even least-outstanding. Without a
  prefetch limit, which is RabbitMQ's default, the broker hands requests out in turn as they come, exactly as
  round-robin does. Kafka ties each request to a partition by its key, and is no better than a random choice. So it is
  the prefetch that helps, not the queue. Look at the mean sojourn time, and at the exact values of queueing theory
  beside it.
seed: 1
duration: 120s
services:
  api:
    traffic: { load: 80% }
    work: { exponential: 20ms }
    servers: { count: 8 }
    balancer:
      policy:
        - { rabbitmq: { prefetch: 1 } }
        - least-outstanding
        - round-robin
        - { rabbitmq: { prefetch: 0 } }
        - { kafka: { partitions: 8 } }
measure: { warmup: 10s, trials: 10 }
answer: sojourn.mean
expect:
  - "sojourn.mean < 28ms with rabbitmq {prefetch: 1}"
  - sojourn.mean > 28ms with least-outstanding
  - sojourn.mean > 55ms with round-robin
  - "sojourn.mean > 55ms with rabbitmq {prefetch: 0}"
  - "sojourn.mean > 85ms with kafka {partitions: 8}"
