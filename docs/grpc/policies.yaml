scenario: grpc-java beside its models
about: Eight servers at 75 % load, and four clients.
seed: 3
duration: 40s
services:
  api:
    traffic: { arrivals: { poisson: 600/s } }
    work: { exponential: 10ms }
    servers: { count: 8 }
    balancer:
      count: 4
      policy:
        - round-robin
        - grpc-java: { name: round_robin, version: 1.76.0 }
        - power-of-d: { replacement: true }
        - grpc-java: { name: least_request_experimental, version: 1.76.0 }
        - weighted-round-robin-by-load
        - grpc-java: { name: weighted_round_robin, version: 1.76.0 }
        - ring-hash: { minimumRingSize: 1024 }
        - grpc-java: { name: ring_hash_experimental, version: 1.76.0 }
measure: { warmup: 15s, trials: 10 }
answer: latency.p99
