scenario: Does Envoy eject one of four servers?
duration: 60s
measure: {trials: 3}
services:
  api:
    traffic: {arrivals: {poisson: 30/s}}
    work: {exponential: 20ms}
    servers: {count: 4, faults: [{at: 10s, sinkhole: s1}]}
    balancer: {policy: weighted-round-robin, health: {outliers: {}}}
    proxy: envoy
expect: [errors < 2%]
