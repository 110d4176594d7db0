scenario: Facts
duration: 8s
nodes: { group: { protocol: raft, count: 3 } }
services:
  api:
    traffic: { arrivals: { poisson: 50/s } }
    work: 5ms
    servers: { count: 3, faults: [{ at: 2s, crash: s1 }] }
    balancer: { policy: random, discovery: { etcd: { ttl: 3s } } }
measure: { trials: 2, warmup: 0s }
expect: [errors < 1%]
