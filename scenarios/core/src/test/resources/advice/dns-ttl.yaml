scenario: How long does DNS list a dead server?
duration: 120s
measure: {trials: 3}
services:
  api:
    traffic: {arrivals: {poisson: 10/s}}
    work: {exponential: 20ms}
    servers: {count: 3, faults: [{at: 15s, crash: s1}]}
    balancer: {policy: weighted-round-robin, discovery: {consul: {read: dns, check: {interval: 2s, timeout: 1s}, dns_config: {service_ttl: 300s}}}}
expect: [errors < 5%]
