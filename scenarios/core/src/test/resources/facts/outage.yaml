scenario: Facts
duration: 10s
network: { latency: 5ms }
nodes: { group: { protocol: raft, count: 3 } }
workload: { arrivals: { poisson: 20/s } }
operator: [{ at: 1s, transfer: follower }]
faults: [{ at: 3s, crash: leader }]
measure: { trials: 3, warmup: 0s }
expect: [outage < 150ms]
