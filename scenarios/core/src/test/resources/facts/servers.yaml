scenario: Facts
duration: 6s
services:
  api:
    traffic: { arrivals: { poisson: 100/s } }
    work: 5ms
    servers: { count: 3, faults: [{ at: 3s, crash: 1 of all }] }
    balancer: { policy: random }
measure: { trials: 2, warmup: 0s }
expect: [errors < 1%]
sweep: { services.api.work: [5ms, 10ms, 60ms] }
