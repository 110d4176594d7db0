scenario: Two of six servers fail 95 % of their requests
# The model's sweeps have a random phase, and gRPC's count from time 0. In this seed's first trial, they fall together.
seed: 119
duration: 120s
services:
  api:
    traffic: { arrivals: { poisson: 200/s } }
    work: { exponential: 5ms }
    servers: { count: 6, faults: [{ at: 5s, errors: [s1, s2], share: 95% }] }
    balancer: { policy: round-robin }
sweep:
  services.api.balancer:
    model, 50 %:
      policy: round-robin
      health:
        outliers: { consecutiveErrors: 0, failurePercentage: { threshold: 85% }, maxEjectionShare: 50% }
    real, 50 %:
      policy:
        grpc-java:
          version: 1.76.0
          name: outlier_detection_experimental
          config: { maxEjectionPercentage: 50, failurePercentageEjection: {}, childPolicy: [{ round_robin: {} }] }
    model, one server:
      policy: round-robin
      health:
        outliers: { consecutiveErrors: 0, failurePercentage: { threshold: 85% }, alwaysEjectOne: true }
    real, 10 %:
      policy:
        grpc-java:
          version: 1.76.0
          name: outlier_detection_experimental
          config: { maxEjectionPercentage: 10, failurePercentageEjection: {}, childPolicy: [{ round_robin: {} }] }
measure: { trials: 1 }
answer: errors
