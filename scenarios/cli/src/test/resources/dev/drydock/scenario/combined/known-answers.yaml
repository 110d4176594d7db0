# outage from 20e9 to 20.5e9: The nodes are down from 5 s to 25 s.
scenario: overlapping-crashes
duration: 30s
nodes:
  group: {protocol: raft, count: 3}
workload:
  arrivals: {constant: 10/s}
  operations: {write: 100%}
  timeout: 200ms
  giveUp: 500ms
faults:
- {at: 5s, for: 5s, crash: all}
- {at: 7s, for: 18s, crash: all}
measure: {trials: 1}
---
# throughput from 1.1 to 1.4: The containers hang for good during the pause, so only the first 5 s count.
scenario: pause-cures-hang
duration: 40s
machines:
  count: 3
  faults: []
nodes:
  orchestrator: kubernetes
  containers:
    db:
      replicas: 3
      kind: stateful
      sickens: {after: 20s}
  group: {protocol: raft, count: 3, containers: db}
workload:
  arrivals: {constant: 10/s}
  operations: {write: 100%}
  timeout: 200ms
  giveUp: 500ms
faults:
- {at: 5s, for: 20s, pause: all}
measure: {trials: 1}
---
# errors from 0 to 0.004: A frozen process answers no probe.
scenario: probes-during-pauses
duration: 60s
measure: {trials: 4}
services:
  api:
    traffic:
      arrivals: {poisson: 100/s}
    work: 10ms
    servers:
      groups:
      - count: 1
        pauses: {every: 5s, lasting: 5s}
      - {count: 4}
    balancer: {policy: prequal}
    caller: {timeout: 100ms}
---
# errors from 0.002 to 0.02: A request fails only if both of its servers pause: 0.1 x 0.1.
scenario: pauses-in-step
duration: 100s
measure: {trials: 3}
services:
  api:
    traffic:
      arrivals: {poisson: 20/s}
    work: 1ms
    servers:
      count: 10
      cores: 8
      pauses: {every: 9s, lasting: 1s}
    balancer: {policy: random}
    caller:
      deadline: 100ms
      hedge: {after: 10ms}
---
# errors from 0.4 to 0.99: The new process answers until its own first pause.
scenario: pause-survives-crash
duration: 29s
measure: {warmup: 14s, trials: 1}
services:
  api:
    traffic:
      arrivals: {constant: 10/s}
    work: 1ms
    servers:
      pauses: {every: 10s, lasting: 20s}
      faults:
      - {at: 12s, for: 1s, crash: all}
    caller: {timeout: 100ms}
    balancer: {policy: random}
---
# timedOut from 1 to 1: No refusal crosses a cut.
scenario: refused-through-cut
duration: 30s
measure: {warmup: 14s, trials: 1}
machines:
  count: 1
  faults:
  - {at: 2s, cut: m1}
nodes:
  orchestrator: kubernetes
  containers:
    web:
      replicas: 1
      start: 0s
      ready: 0s
      exits: {after: 10s}
services:
  api:
    traffic:
      arrivals: {constant: 10/s}
    work: 1ms
    servers: {containers: web}
    caller: {timeout: 1s}
---
# db.arrivals from 0 to 0: No call crosses a cut.
scenario: calls-through-cut
duration: 30s
measure: {warmup: 11s, trials: 1}
machines:
  count: 1
  faults:
  - {at: 10s, cut: m1}
nodes:
  orchestrator: kubernetes
  containers:
    web: {replicas: 1}
services:
  api:
    traffic:
      arrivals: {constant: 20/s}
    work: 100ms
    holdsCore: true
    servers: {containers: web}
    calls:
    - {service: db}
  db:
    work: 1ms
    balancer: {policy: random}
---
# unacked.mean from 9.5 to 9.7: The broker cannot hear of the exit.
scenario: close-through-cut
duration: 60s
machines:
  count: 1
  faults:
  - {at: 2s, cut: m1}
nodes:
  orchestrator: kubernetes
  containers:
    w:
      replicas: 1
      start: 0s
      ready: 0s
      exits: {after: 10s, code: 0}
queues:
  q:
    rabbitmq: {prefetch: 10}
    publish: {constant: 10/s}
    consumers: {containers: w, work: 10ms}
measure: {trials: 1}
---
# errors from 0.4 to 0.6: The last report of s1 says that it is idle.
scenario: frozen-server-reports
duration: 30s
measure: {warmup: 10s, trials: 1}
services:
  api:
    traffic:
      arrivals: {poisson: 20/s}
    work: 1ms
    servers:
      count: 2
      faults:
      - {at: 5s, pause: s1}
    balancer:
      policy: jsq
      information: {refresh: 1s}
    caller: {timeout: 1s, tell: false}
---
# timedOut from 1 to 1: A frozen process answers nothing.
scenario: frozen-server-fails
duration: 20s
services:
  api:
    traffic:
      arrivals: {constant: 10/s}
    work: 1ms
    servers:
      faults:
      - {at: 0s, pause: all}
      - {at: 0s, sinkhole: all}
    caller: {timeout: 1s}
    balancer: {policy: random}
measure: {trials: 1}
---
# timedOut from 1 to 1: Admission is code of the frozen process.
scenario: frozen-server-rejects
duration: 20s
services:
  api:
    traffic:
      arrivals: {constant: 10/s}
    work: 1ms
    servers:
      admission:
        limit:
          aimd: {initial: 20}
      faults:
      - {at: 0s, pause: all}
    caller: {timeout: 5s, tell: false}
    balancer: {policy: random}
measure: {trials: 1}
---
# db.arrivals from 9.9 to 10: Calls come before the answer that is lost.
scenario: leak-drops-calls
duration: 20s
services:
  api:
    traffic:
      arrivals: {constant: 10/s}
    work: 1ms
    holdsCore: false
    servers:
      cores: 4
      faults:
      - {at: 0s, leak: all}
    caller: {timeout: 1s}
    calls:
    - {service: db}
    balancer: {policy: random}
  db:
    work: 1ms
    balancer: {policy: random}
measure: {trials: 1}
---
# db.inSystem from 0 to 0: The last attempt of the dead caller has timed out by 3 s.
scenario: dead-caller-retries
duration: 30s
measure: {warmup: 3s, trials: 1}
services:
  api:
    traffic:
      arrivals: {constant: 10/s}
    work: 1ms
    holdsCore: true
    servers:
      cores: 20
      faults:
      - {at: 1s, crash: all}
    calls:
    - {service: db}
    balancer: {policy: random}
  db:
    work: 5s
    servers: {cores: 500}
    caller:
      timeout: 2s
      retries: {most: 10}
    balancer: {policy: random}
---
# rejected from 0 to 0: A new process starts with the limit 100, and holds 45 requests.
scenario: limit-survives-crash
duration: 22s
measure: {warmup: 21s, trials: 1}
services:
  api:
    traffic:
      arrivals: {constant: 50/s}
    work: 900ms
    servers:
      cores: 200
      admission:
        limit:
          aimd: {initial: 100, least: 1, slow: 2s}
      faults:
      - {at: 0s, for: 20s, slow: all, factor: 10}
      - {at: 20s, for: 1s, crash: all}
    balancer: {policy: random}
---
# sojourn.mean from 44e6 to 46e6: The new process warms up.
scenario: no-warmup-after-poison
duration: 50s
measure: {warmup: 38s, trials: 1}
queues:
  q:
    rabbitmq: {type: quorum, delivery-limit: 0, prefetch: 1}
    poison:
      at: [30s]
      crashFor: 5s
    publish: {constant: 2/s}
    consumers:
      work: 20ms
      warmup: {from: 10%, over: 20s}
---
# errors from 0.03 to 0.07: The next report comes after half an interval on average.
scenario: reports-fixed-phase
duration: 50s
measure: {trials: 16}
services:
  api:
    traffic:
      arrivals: {constant: 10/s}
    work: 1ms
    servers:
      count: 2
      faults:
      - {at: 20.01s, slow: s1, factor: 100000}
    balancer:
      policy: jsq
      information: {refresh: 10s}
    caller: {timeout: 100ms, tell: false}
---
# write.max from 3.9e9 to 4.1e9: The request of second 6 waits longest, until second 10.
scenario: slow-outlasts-fault
duration: 60s
nodes:
  group: {protocol: raft, count: 1}
  raft: {checkQuorum: false}
  cpu: {perRequest: 5ms}
workload:
  arrivals: {constant: 100/s}
  operations: {write: 100%}
  timeout: 40s
  giveUp: 40s
faults:
- {at: 5s, for: 5s, slow: all}
measure: {trials: 1}
---
# write.max from 9.05e9 to 9.15e9: After 0.1 s at full speed, the other 0.9 s take ten times as long.
scenario: slow-misses-work
duration: 30s
nodes:
  group: {protocol: raft, count: 1}
  cpu: {perRequest: 1s}
workload:
  requests:
  - {at: 5s, to: n1, send: write k1 7}
  timeout: 20s
  giveUp: 20s
faults:
- {at: 5100ms, for: 20s, slow: all, factor: 10}
measure: {trials: 1}
---
# errors from 0.002 to 0.02: Both servers must pause: 0.1 x 0.1.
scenario: tied-with-pauses
duration: 200s
services:
  api:
    traffic:
      arrivals: {poisson: 20/s}
    work: 10ms
    servers:
      count: 10
      cores: 16
      pauses:
        every: {exponential: 9s}
        lasting: 1s
    balancer: {policy: random}
    caller:
      timeout: 200ms
      hedge: {after: 20ms, tied: true}
measure: {trials: 1}
---
# errors from 0 to 0: A frozen process cannot say that it has begun.
scenario: tied-frozen-server
duration: 20s
services:
  api:
    traffic:
      arrivals: {constant: 10/s}
    work: 10ms
    servers:
      count: 2
      cores: 50
      faults:
      - {at: 1s, pause: s1}
    balancer: {policy: random}
    caller:
      timeout: 1s
      hedge: {after: 20ms, tied: true}
measure: {warmup: 2s, trials: 1}
---
# errors from 0.24 to 0.5: A server that has answered is idle, and reports that.
scenario: jiq-sinkhole
duration: 20s
services:
  api:
    traffic:
      arrivals: {poisson: 40/s}
    work: 10ms
    servers:
      count: 4
      faults:
      - {at: 1s, sinkhole: s1}
    balancer:
      policy: jiq
measure: {warmup: 2s, trials: 1}
---
# imbalance from 1 to 1.02: s1 reports that it is idle when it resumes.
scenario: jiq-after-pause
duration: 100s
services:
  api:
    traffic:
      arrivals: {constant: 10/s}
    work: 10ms
    servers:
      count: 2
      faults:
      - {at: 1s, for: 3s, pause: s1}
    balancer: {policy: jiq}
    caller: {timeout: 1s}
measure: {warmup: 70s, trials: 1}
---
# errors from 1 to 1: The only machine has crashed for good.
scenario: upgrade-revives-machine
duration: 120s
machines:
  count: 1
  faults:
  - {at: 15s, crash: m1}
nodes:
  orchestrator: kubernetes
  containers:
    w: {replicas: 1, start: 0s, ready: 0s, stop: 0s}
  changes:
  - {at: 5s, upgrade: m1, takes: 20s}
services:
  api:
    traffic:
      arrivals: {constant: 5/s}
    work: 1ms
    servers: {containers: w}
    caller: {timeout: 1s}
measure: {warmup: 60s, trials: 1}
---
# errors from 1 to 1: The only machine is off for 200 s.
scenario: crash-ends-upgrade
duration: 120s
machines:
  count: 1
  faults:
  - {at: 15s, for: 5s, crash: m1}
nodes:
  orchestrator: kubernetes
  containers:
    w: {kind: global, start: 0s, ready: 0s, stop: 0s}
  changes:
  - {at: 5s, upgrade: m1, takes: 200s}
services:
  api:
    traffic:
      arrivals: {constant: 5/s}
    work: 1ms
    servers: {containers: w}
    caller: {timeout: 1s}
measure: {warmup: 60s, trials: 1}
---
# errors from 0.47 to 0.5: The second cut is noticed after its own 5 s.
scenario: swarm-old-suspicion
duration: 20s
machines:
  count: 2
  faults:
  - {at: 10s, for: 100ms, cut: m2}
  - {at: 14900ms, cut: m2}
nodes:
  orchestrator: swarm
  containers:
    w: {replicas: 2, start: 0s, ready: 0s}
services:
  api:
    traffic:
      arrivals: {constant: 20/s}
    work: 1ms
    servers: {containers: w}
    caller: {timeout: 100ms}
measure: {warmup: 15s, trials: 1}
---
# goodput from 0 to 0: The command arrives at 9 s, and the start takes until 12.5 s.
scenario: placement-through-cut
duration: 12s
machines:
  count: 1
  faults:
  - {at: 5s, for: 4s, cut: m1}
nodes:
  orchestrator: {placement: spread}
  containers:
    w: {replicas: 0, start: 3500ms, ready: 0s}
  changes:
  - {at: 5100ms, scale: w, to: 1}
services:
  api:
    traffic:
      arrivals: {constant: 20/s}
    work: 1ms
    servers: {containers: w}
    caller: {timeout: 100ms}
measure: {trials: 1}
---
# errors from 0 to 0: A frozen server sends no heartbeat.
scenario: frozen-server-registers
duration: 40s
nodes:
  group: {protocol: raft, count: 1}
services:
  api:
    traffic:
      arrivals: {constant: 10/s}
    work: 10ms
    servers:
      count: 2
      faults:
      - {at: 2s, pause: s1}
      - {at: 3s, for: 17s, drain: s1}
    balancer:
      policy: round-robin
      discovery: {}
    caller: {timeout: 500ms}
measure: {warmup: 18s, trials: 1}
---
# q.goodput from 0 to 0: The producer has died with its buffer.
scenario: dead-producer-sends
duration: 60s
services:
  api:
    traffic:
      arrivals: {constant: 10/s}
    work: 1ms
    servers:
      faults:
      - {at: 20s, crash: all}
    balancer: {policy: random}
    calls:
    - {service: q}
queues:
  q:
    kafka: {}
    consumers: {work: 1ms}
    outages:
    - {at: 0s, for: 30s}
measure: {trials: 1}
---
# rebalances from 0 to 0: The broker cannot hear that a consumer leaves.
scenario: rebalance-without-broker
duration: 60s
queues:
  q:
    kafka: {partitions: 2, maxPollInterval: 10s}
    publish:
      trace:
        times: [1s]
    consumers: {work: 20s, count: 2}
    outages:
    - {at: 5s, for: 100s}
measure: {trials: 1}
---
# deadLetters from 0 to 0: The messages vanish with the broker.
scenario: dead-letters-from-dead-broker
duration: 30s
queues:
  q:
    rabbitmq: {durable: false, prefetch: 10, max-length: 5, dead-letter-exchange: failed}
    publish:
      trace:
        times: [1000ms, 1100ms, 1200ms, 1300ms, 1400ms, 1500ms, 1600ms, 1700ms, 1800ms, 1900ms, 2000ms, 2100ms, 2200ms, 2300ms,
          2400ms]
    consumers: {work: 100s}
    outages:
    - {at: 10s, for: 100s}
  failed:
    rabbitmq: {}
measure: {trials: 1}
---
# outage from 24.9e9 to 25.1e9: The nodes have crashed for good.
scenario: crash-during-full-disk
duration: 30s
nodes:
  group: {protocol: raft, count: 3}
workload:
  arrivals: {constant: 10/s}
  operations: {write: 100%}
  timeout: 200ms
  giveUp: 500ms
faults:
- {at: 5s, for: 5s, fullDisk: all}
- {at: 7s, crash: all}
measure: {trials: 1}
---
# outage from 17e9 to 17.6e9: The nodes are frozen until 21.5 s, with half of their start left.
scenario: pause-during-start
duration: 30s
nodes:
  group: {protocol: raft, count: 3}
  cpu: {start: 1s}
workload:
  arrivals: {constant: 10/s}
  operations: {write: 100%}
  timeout: 200ms
  giveUp: 500ms
faults:
- {at: 5s, for: 1s, crash: all}
- {at: 6500ms, for: 15s, pause: all}
measure: {trials: 1}
---
# errors from 1 to 1: A dead process answers nothing.
scenario: crash-while-calling
duration: 10s
measure: { trials: 1 }
services:
  api:
    traffic: { arrivals: { trace: [1s, 1.1s, 1.2s, 1.3s, 1.4s, 1.5s, 1.6s, 1.7s, 1.8s, 1.9s] } }
    work: 1ms
    servers: { cores: 20, faults: [ { at: 3s, crash: s1 } ] }
    balancer: { policy: random }
    calls: [ { service: db } ]
  db: { work: 5s, servers: { cores: 20 }, balancer: { policy: random } }
---
# errors from 0.04 to 0.09: Pods are killed after 10 s, while their requests need 15 to 20 s.
scenario: grace-while-calling
duration: 150s
measure: { trials: 4 }
machines: { count: 3 }
nodes:
  orchestrator: kubernetes
  containers:
    web: { replicas: 4, start: 1s, ready: 2s, preStop: 3s, stop: 25s, grace: 10s, probes: { readiness: { period: 2s }, queued: false } }
  changes: [ { at: 40s, update: web } ]
services:
  api:
    traffic: { arrivals: { poisson: 2/s } }
    work: 1ms
    servers: { containers: web, cores: 50 }
    calls: [ { service: store } ]
  store: { work: 15s..20s, servers: { cores: 200 }, balancer: { policy: random } }
expect: [ api.errors < 0.5% ]
---
# errors from 0.025 to 0.06: The next check comes after half an interval on average.
scenario: check-phase
duration: 60s
measure: { trials: 10 }
services:
  api:
    traffic: { arrivals: { poisson: 20/s } }
    work: 5ms
    servers: { count: 2, faults: [ { at: 20s, crash: s1 } ] }
    balancer: { policy: round-robin, health: { active: { interval: 10s, unhealthyThreshold: 1 } } }
answer: errors
---
# outage from 11e9 to 11.6e9: The start of 1 s takes ten times as long.
scenario: slow-start
duration: 20s
nodes: { group: { protocol: raft, count: 3 }, cpu: { start: 1s, perMessage: 1us } }
workload: { arrivals: { constant: 10/s }, operations: { write: 100% }, timeout: 200ms, giveUp: 500ms }
faults: [ { at: 5s, for: 1s, crash: all }, { at: 5s, slow: all } ]
---
# losses from 60 to 120: The broker sends into the cut for two or three heartbeat timeouts, and keeps no copy.
scenario: autoack-cut
measure: {warmup: 0s, trials: 1}
duration: 60s
machines: {count: 1, faults: [{at: 5003ms, for: 25s, cut: m1}]}
nodes: {orchestrator: kubernetes, containers: {web: {replicas: 1, start: 0s, ready: 0s}}}
queues: {q: {publish: {constant: 10/s}, rabbitmq: {autoAck: true, heartbeat: 4s}, consumers: {containers: web, work: 1ms}}}
---
# timedOut from 1 to 1: A frozen process does not handle SIGTERM.
scenario: frozen-closes
measure: {warmup: 0s, trials: 1}
duration: 12s
machines: {count: 1}
nodes: {orchestrator: kubernetes, containers: {web: {replicas: 1, start: 0s, ready: 0s, stop: 1s, grace: 30s}}, changes: [{at: 3s, scale: web, to: 0}]}
services:
  api: {traffic: {arrivals: {trace: {times: [1s, 3100ms, 3200ms]}}}, work: 1ms, balancer: {policy: random, discovery: {etcd: {ttl: 30s}}}, caller: {timeout: 8s}, servers: {containers: web, pauses: {every: 1ns, lasting: 1000h}}}
---
# errors from 0 to 0: The 2 s of its shutdown pass only while the process runs, and the request needs 0.2 s.
scenario: frozen-stop
duration: 30s
measure: {trials: 20}
machines: {count: 1}
nodes: {orchestrator: kubernetes, containers: {web: {replicas: 1, start: 0s, ready: 0s, stop: 2s, grace: 30s}}, changes: [{at: 3s, scale: web, to: 0}]}
services: {api: {traffic: {arrivals: {trace: [2.9s]}}, work: 200ms, servers: {containers: web, pauses: {every: 5s, lasting: 5s}}}}
---
# errors from 0 to 0: The server reads the backlog of its pause only when it resumes, and has served it 200 ms later.
scenario: controlled-delay-after-pause
duration: 8s
services:
  api:
    traffic: {arrivals: {constant: 10/s}}
    work: 5ms
    servers:
      admission: {controlledDelay: {target: 1s, interval: 1s}}
      faults:
      - {at: 2s, for: 4s, pause: s1}
    balancer: {policy: round-robin}
measure: {trials: 1}
