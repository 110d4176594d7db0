scenario: Facts
duration: 15m
machines: { count: 3, cpu: 4 }
nodes:
  orchestrator: kubernetes
  containers: { web: { replicas: 3, cpu: 3, start: 500ms } }
  changes: [{ at: 30s, update: web }]
measure: { trials: 2 }
