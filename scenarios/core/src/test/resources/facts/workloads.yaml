scenario: Facts
duration: 1s
network: { latency: 1ms, ordered: true }
nodes: { group: { protocol: store, count: 3 } }
workload: { kind: kafka, arrivals: { closed: { clients: 6, think: 60ms } } }
measure: { trials: 2, warmup: 0s }
sweep:
  workload.kind: [kafka, txn-rw-register]
  nodes.store.flaw: [none, local, refuses, skips, hides-the-last]
