scenario: A small service
duration: 1s
services:
  api:
    traffic: { arrivals: { poisson: 50/s } }
    work: { exponential: 10ms }
    servers: { count: 2 }
    balancer: { policy: two-choices }
