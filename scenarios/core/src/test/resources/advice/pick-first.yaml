scenario: Does a gRPC client use all servers?
duration: 60s
measure: {trials: 3}
services:
  api:
    traffic: {arrivals: {poisson: 30/s}}
    work: 40ms
    servers: {count: 4}
    balancer: {policy: pick-first, connections: {}}
expect: [latency.p99 < 500ms]
