scenario: A rolling update of many replicas, with little traffic
seed: 1
duration: 120s
machines: { count: 10, cpu: 10, memory: 64GiB, bandwidth: 1Gb/s }
nodes:
  orchestrator: swarm
  containers:
    web:
      replicas: 100
      cpu: 0.5
      cpuLimit: 0.5
      memory: 256MiB
      image: { size: 100MiB }
      start: { exponential: 500ms }
      ready: 1s
      stop: 1s
      update: { parallelism: 20, delay: 2s }
  changes:
    - { at: 20s, update: web, with: { image: { name: next, size: 20MiB } } }
services:
  api:
    traffic: { arrivals: { poisson: 10/s } }
    work: { exponential: 10ms }
    servers: { containers: web }
    caller: { timeout: 2s }
measure: { warmup: 15s, interval: 500ms, trials: 5 }
