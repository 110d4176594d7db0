scenario: Is my-name better than a random choice?
about: Ten servers at 80% load, with one balancer.
duration: 30s
services:
  api:
    traffic: { arrivals: { poisson: 500/s }, load: 80% }
    work: { exponential: 15ms }
    servers: { count: 10 }
    balancer: { policy: [my-name, random, two-choices] }
measure: { trials: 5, warmup: 5s }
expect: [ errors < 1% ]
