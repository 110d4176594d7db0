scenario: Weights by load, when half of the servers are twice as fast
seed: 3
duration: 40s
services:
  api:
    traffic: { arrivals: { poisson: 900/s } }
    work: { exponential: 10ms }
    servers: { groups: [{ count: 4 }, { count: 4, speed: 2 }] }
    balancer:
      count: 4
      policy:
        - weighted-round-robin-by-load
        - grpc-java: { name: weighted_round_robin, version: 1.76.0 }
measure: { warmup: 25s, trials: 10 }
answer: latency.p99
