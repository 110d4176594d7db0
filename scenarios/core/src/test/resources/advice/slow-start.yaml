scenario: Does a slow start survive the liveness probe?
duration: 150s
measure: {trials: 3}
machines: {count: 3}
nodes:
  orchestrator: kubernetes
  containers: {web: {replicas: 2, ready: 45s, probes: {readiness: {period: 5s}, liveness: {period: 10s}}}}
  changes: []
services:
  api:
    traffic: {arrivals: {poisson: 5/s}}
    work: {exponential: 20ms}
    servers: {containers: web}
    balancer: {policy: random}
expect: [probes.restarts = 0]
