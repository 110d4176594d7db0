scenario: Facts
duration: 10s
services:
  api:
    traffic: { arrivals: { poisson: 100/s } }
    work: 30ms
    servers: { count: 2 }
    balancer: { policy: random }
measure: { trials: 2, warmup: 0s }
expect: [p99(sojourn) < 100ms]
