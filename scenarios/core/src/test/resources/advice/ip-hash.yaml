scenario: Does ip_hash cope with many clients behind one address?
duration: 60s
measure: {trials: 3}
services:
  api:
    traffic: {arrivals: {poisson: 40/s}, keys: {zipf: {count: 50, exponent: 1.8}}}
    work: {exponential: 50ms}
    servers: {count: 4}
    balancer: {policy: ring-hash}
    proxy: nginx
expect: [latency.p99 < 700ms]
