scenario: A retry storm behind Envoy
duration: 60s
measure: { trials: 3 }
services:
  api:
    proxy: envoy
    traffic: { arrivals: { poisson: 25/s } }
    work: 40ms
    servers: { count: 2, faults: [{ at: 10s, for: 3s, slow: all, factor: 5 }] }
    balancer: { policy: envoy-least-request }
    caller: { timeout: 500ms, tell: false, retries: { most: 5 } }
expect: [ errors < 25% ]
