scenario: What does nginx cost without keepalive?
duration: 60s
measure: {trials: 3}
services:
  api:
    traffic: {arrivals: {poisson: 30/s}}
    work: 10ms
    servers: {count: 2, cores: 4}
    balancer: {policy: weighted-round-robin, connections: {mode: http-proxy, protocol: http1, maxIdle: 0, connect: 40ms}}
    proxy: nginx
expect: [latency.p50 < 25ms]
