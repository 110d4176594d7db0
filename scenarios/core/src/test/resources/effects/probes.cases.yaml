# The cases of EveryKeyTest for probes and for what readiness needs. KeyCase describes the format.
- given: &short
    duration: 12s
    workload.arrivals?: { poisson: 1/s }
    services.api.traffic.arrivals?: { poisson: 2/s }
    nodes.raft?: { heartbeat: 1s, electionTimeout: 2s..3s }
  under: nodes.containers.web
  cases:
    - ready: 2500ms
      probes: { readiness: { initialDelay: -> 5s, period: 1s -> 2s, successThreshold: -> 3 } }
    - sickens: { after: 2s }
      probes: { liveness: { period: 1s, timeout: -> 2s, failureThreshold: -> 1 } }
    - { ready: 2500ms, probes: { startup: '-> { period: 1s, failureThreshold: 9 }' } }
    - ready: { after: 1s -> 2s }
    - { kind: stateful, podManagementPolicy: -> Parallel }
    - { podManagementPolicy: -> Parallel }

- given: { <<: *short, services.api.traffic.arrivals?: { poisson: 20/s }, services.api.work?: 500ms }
  under: nodes.containers.web
  cases:
    - health: { interval: 1s, timeout: 1s, queued: -> false }
    - { health: { interval: 1s, timeout: 1s }, probes: { queued: -> false } }
    - probes: { queued: -> false }
    - probes: { liveness: { period: 1s, queued: -> false } }

- given: { <<: *short, nodes.containers.db: { start: 5s } }
  under: nodes.containers.web
  cases:
    - { health: { interval: 1s }, ready: { after: 10ms, needs: -> db } }
    - ready: { after: 10ms, needs: -> db }
    - { health: { interval: 1s, deep: -> false }, ready: { needs: db } }
    - health: { interval: 1s, deep: -> false }
    - { probes: { readiness: { period: 1s }, liveness: { period: 1s, deep: -> true } }, ready: { needs: db } }
