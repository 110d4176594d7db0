scenario: How long do Drydock's Raft and KRaft stop answering when the leader fails?
about: Both suspect the leader after about 2 s. KRaft has Kafka's defaults.
seed: 1
duration: 30s
network: { latency: 1ms..5ms }
nodes:
  group: { protocol: [raft, kraft], count: 3 }
  raft: { heartbeat: 500ms, electionTimeout: 2s..3s }
  disk: { write: 50us, sync: { lognormal: { median: 1ms, p99: 8ms } } }
workload:
  arrivals: { poisson: 10/s }
  operations: { write: 100% }
  timeout: 500ms
  resend: false
faults:
  - { at: 8s, crash: leader, for: 6s }
  - { at: 20s, isolate: leader, for: 6s }
measure: { warmup: 6s, trials: 50 }
expect: [linearizable]
answer: outage
figures:
  names: { raft: Drydock's Raft, kraft: KRaft }
