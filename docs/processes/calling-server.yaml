scenario: One of two servers crashes or freezes while it waits for calls
duration: 14s
measure: { trials: 6 }
services:
  api:
    traffic: { arrivals: { constant: 20/s } }
    work: 5ms
    servers: { count: 2, cores: 4 }
    balancer: { policy: round-robin }
    caller: { timeout: 3s }
    calls: [ { service: db } ]
  db: { work: 2s, servers: { cores: 200 }, balancer: { policy: random } }
sweep:
  services.api.servers.faults:
    crash: [ { at: 5s, crash: s1 } ]
    freeze: [ { at: 5s, for: 4s, pause: s1 } ]
answer: errors
