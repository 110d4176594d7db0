scenario: How many requests fail until a health check finds a crashed server?
duration: 16s
measure: { trials: 12 }
services:
  api:
    traffic: { arrivals: { constant: 40/s } }
    work: 50ms
    servers: { count: 2, cores: 4, faults: [ { at: 6s, crash: s1 } ] }
    balancer: { policy: round-robin, health: { active: { interval: 2s, unhealthyThreshold: 1 } } }
answer: errors
