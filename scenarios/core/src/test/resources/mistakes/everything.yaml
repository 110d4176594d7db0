scenario: A bad one
about: x
seed: 4.5
duration: 60
network:
  topology: ibm-cloud-2042
  loss: 5
nodes:
  group: { protocol: raftt, cout: 5, place: [dallas, atlantis], down: [x1] }
  raft: { electionTimeout: 1..2s, heartbeat: -200ms, preVoet: true }
  disk: { sync: { lognormal: { median: 1ms } } }
workload:
  arrivals: { poison: 500/s }
  operations: { read: 50%, write: 60% }
  timeout: 2 sec
faults:
  - { at: 20s, crash: }
  - { at: 20s, crash: n9 }
  - { at: 20s, crsh: n1 }
  - { crash: n1 }
  - { at: 5s, every: 4s, pause: follwer }
  - { at: 20s, crash: n1, pause: n2 }
expect:
  - linearisable
  - p99(wrte) < 400ms
  - p99(write) < 400
  - unavailabilty < 5s
  - throughput
measure: { trials: 0 }
measure: { trials: 2 }
sweep: { nodes.raft.preVotee: [true, false] }
