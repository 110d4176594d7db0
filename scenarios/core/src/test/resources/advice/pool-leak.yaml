scenario: Lost answers use up a pool
duration: 60s
measure: { trials: 3 }
services:
  api:
    traffic: { arrivals: { poisson: 30/s } }
    work: { exponential: 10ms }
    servers: { count: 1, cores: 8, faults: [{ leak: all, share: 2% }] }
    balancer: { policy: random, connections: { protocol: http1, size: 10 } }
expect: [ lost < 5% ]
