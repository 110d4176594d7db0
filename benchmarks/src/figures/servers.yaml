scenario: Many servers at a load of 90 %
duration: 3s
services:
  api:
    traffic: { arrivals: { poisson: 9000/s } }
    work: { exponential: 10ms }
    servers: { count: 100 }
    balancer: { policy: two-choices }
