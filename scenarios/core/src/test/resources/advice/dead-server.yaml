scenario: Does HAProxy hide a dead server with checks alone?
duration: 40s
measure: { trials: 3 }
services:
  api:
    proxy: haproxy
    traffic: { arrivals: { poisson: 40/s } }
    work: { exponential: 50ms }
    servers: { count: 4, cores: 4, faults: [ { at: 20s, crash: s1 } ] }
    balancer: { policy: weighted-round-robin, health: { active: { interval: 5s } } }
    caller: { timeout: 10s }
expect: [ errors < 1% ]
