# BROKEN: A sixth of all requests are slow, all in a few busy trials.
scenario: A rare burst and a bound on the p99
seed: 4
duration: 5s
measure: {trials: 100}
services:
  api:
    traffic: {arrivals: {mmpp: {rates: [5/s, 120/s], leave: [0.001/s, 0.1/s]}}}
    work: 100ms
    servers: {cores: 10}
    balancer: {policy: random}
expect: [latency.p99 < 200ms]
---
# UNDECIDED: The second outage could outgrow the first.
scenario: A second outage never ends
duration: 20s
measure: {trials: 1}
nodes: {group: {protocol: raft, count: 3}}
workload: {arrivals: {constant: 5/s}, operations: {write: 100%}, timeout: 200ms}
faults: [{at: 2s, for: 5s, crash: all}, {at: 16s, crash: all}]
expect: [outage < 6s]
---
# UNDECIDED: The group is down throughout.
scenario: Down since the warm-up
duration: 12s
measure: {trials: 1, warmup: 5s}
nodes: {group: {protocol: raft, count: 3}}
workload: {arrivals: {closed: {clients: 2, think: 100ms}}, operations: {write: 100%}}
faults: [{at: 4s, crash: all}]
answer: [unavailability, leaderless.total]
expect: [unavailability < 8s, leaderless.total < 8s]
---
# HELD: No request fails.
scenario: A healthy service
duration: 10s
measure: {trials: 20}
services:
  api:
    traffic: {arrivals: {poisson: 10/s}}
    work: {exponential: 200ms}
    servers: {cores: 100}
    balancer: {policy: random}
    caller: {timeout: 10s}
expect: [recovered = 100%]
---
# HELD: The maximum is exact.
scenario: Every request takes 100 ms
duration: 5s
measure: {trials: 1}
services:
  api:
    traffic: {arrivals: {constant: 5/s}}
    work: 100ms
    balancer: {policy: random}
expect: [latency.max <= 100ms]
---
# UNDECIDED: 5 % of all requests are in the bucket of the bound.
scenario: strict
duration: 2s
measure: {trials: 100}
services: {api: {traffic: {arrivals: {constant: 5/s}}, work: {bimodal: {short: 1ms, long: 100ms, share: 5%}}, servers: {cores: 10}, balancer: {policy: random}}}
expect: [latency.p99 < 100ms, latency.p99 <= 99.95ms]
---
# BROKEN: Nothing allows the 10 % of errors.
scenario: unfin
duration: 10050ms
measure: {trials: 3}
services: {api: {traffic: {arrivals: {constant: 10/s}}, work: 1ms, servers: {count: 10, faults: [{sinkhole: s1}]}, balancer: {policy: round-robin}}}
expect: [latency.p99 < 100ms, unfinished < 1%]
---
# BROKEN: Nothing allows the lost writes.
scenario: reads
duration: 10s
measure: {trials: 2}
nodes: {group: {protocol: raft, count: 3}}
workload: {timeout: 200ms, giveUp: 300ms, requests: [{at: 1s, to: n1, send: write a 1},{at: 3s, to: n1, send: write a 2},{at: 3500ms, to: n1, send: write a 3},{at: 8s, to: n1, send: read a},{at: 9s, to: n1, send: write a 4}]}
faults: [{at: 2s, for: 3s, crash: all}]
expect: [write.p99 < 1s, lost.reads < 1%]
---
# HELD: 0.4 % of all requests are lost, although the mean of the trials is higher.
scenario: lossw
duration: 5s
measure: {trials: 50}
services: {api: {traffic: {arrivals: {closed: {clients: 1, think: 1ms}}}, work: {bimodal: {short: 10ms, long: 60s, share: 0.4%}}, servers: {cores: 10}, caller: {timeout: 5s}, balancer: {policy: random}}}
expect: [latency.p99 < 100ms]
---
# HELD: A harmless fault just before the end leaves nothing open.
scenario: fol
duration: 10s
measure: {trials: 10}
nodes: {group: {protocol: raft, count: 3}}
workload: {arrivals: {poisson: 10/s}, operations: {write: 100%}}
faults: [{at: 9900ms, for: 10ms, pause: follower}]
expect: [unavailability < 5s, outage < 5s]
---
# BROKEN: Nothing is answered until long after the load.
scenario: rec0
duration: 20s
measure: {trials: 2}
services: {api: {traffic: {arrivals: {constant: 20/s}}, work: 1ms, servers: {faults: [{at: 17900ms, for: 15s, pause: all}]}, balancer: {policy: random}, caller: {timeout: 60s}}}
expect: [recovered = 100%]
---
# BROKEN: All clients of the second service wait.
scenario: second
duration: 20s
measure: {trials: 2}
services:
  api: {traffic: {arrivals: {constant: 2/s}}, work: 1ms, balancer: {policy: random}, caller: {timeout: 60s}}
  c: {traffic: {arrivals: {closed: {clients: 10, think: 100ms}}}, work: 1ms, servers: {faults: [{at: 10s, for: 25s, pause: all}]}, balancer: {policy: random}, caller: {timeout: 60s}}
expect: [recovered = 100%, c.recovered = 100%]
---
# UNDECIDED: Half of the requests have yet to time out.
scenario: tmo2
duration: 10s
measure: {trials: 1}
services: {api: {traffic: {arrivals: {constant: 10/s}}, work: 1ms, servers: {count: 2, faults: [{blackHole: s1}]}, balancer: {policy: round-robin}, caller: {timeout: 30s}}}
expect: [timedOut < 1%]
---
# HELD: A parked message is meant to stay.
scenario: parked
duration: 20s
measure: {trials: 1}
queues:
  q: {rabbitmq: {prefetch: 1, requeue: false, dead-letter-exchange: parked}, publish: {constant: 10/s}, consumers: {count: 1, work: 10ms, faults: [{errors: all, share: 2%}]}}
  parked: {rabbitmq: {}}
expect: [age.max < 1h]
---
# BROKEN: Each wait lasts 5 s.
scenario: conn
duration: 20s
measure: {trials: 1, warmup: 10s}
services:
  api: {traffic: {arrivals: {closed: {clients: 11, think: 0s}}}, work: 500ms, servers: {cores: 20}, balancer: {policy: random, connections: {protocol: http1, size: 1}}}
answer: [connections.wait, latency.mean]
expect: [connections.wait < 4.5s]
---
# BROKEN: The second gap lasts 7 s, mostly after the load.
scenario: two
duration: 10s
measure: {trials: 1}
nodes: {group: {protocol: raft, count: 3}}
workload: {arrivals: {constant: 10/s}, operations: {write: 100%}, timeout: 500ms}
faults: [{at: 1s, for: 2s, crash: all},{at: 9s, for: 7s, crash: all}]
expect: [unavailability < 3s]
---
# UNDECIDED: Only the quiet ending brings the nodes back.
scenario: quiet2
duration: 10s
measure: {trials: 1}
nodes: {group: {protocol: raft, count: 3}}
workload: {arrivals: {constant: 10/s}, operations: {write: 100%}, timeout: 500ms, quiet: 5s}
sweep: {faults: {dead: [{at: 9s, for: 1h, crash: all}], net: [{at: 1s, for: 2s, crash: all},{at: 9900ms, for: 1h, network: {loss: 100%}}]}}
expect: [recovery < 3s, unavailability < 3s]
---
# BROKEN: An earlier freeze does not excuse the last.
scenario: refreeze
duration: 20s
measure: {trials: 2, warmup: 6s}
services:
  api: {traffic: {arrivals: {closed: {clients: 10, think: 100ms}}}, work: 1ms, servers: {faults: [{at: 1s, for: 4s, pause: all},{at: 18050ms, for: 15s, pause: all}]}, balancer: {policy: random}, caller: {timeout: 60s}}
  b: {traffic: {arrivals: {constant: 2/s}}, work: 1ms, servers: {faults: [{at: 7s, for: 4s, pause: all},{at: 17900ms, for: 15s, pause: all}]}, balancer: {policy: random}, caller: {timeout: 60s}}
expect: [recovered = 100%]
---
# BROKEN: All clients end up at the frozen server.
scenario: half
duration: 20s
measure: {trials: 2}
services: {api: {traffic: {arrivals: {closed: {clients: 10, think: 100ms}}}, work: 1ms, servers: {count: 2, faults: [{at: 18050ms, for: 15s, pause: s1}]}, balancer: {policy: round-robin}, caller: {timeout: 60s}}}
expect: [recovered = 100%]
---
# UNDECIDED: The quiet ending rescues the users too.
scenario: qs
duration: 10s
measure: {trials: 1}
nodes: {group: {protocol: raft, count: 3}}
workload: {arrivals: {constant: 10/s}, timeout: 500ms, quiet: 5s}
services: {api: {traffic: {arrivals: {constant: 10/s}}, work: 1ms, servers: {cores: 100}, calls: [{service: group}], balancer: {policy: round-robin}, caller: {timeout: 60s}}}
faults: [{at: 1s, for: 2s, crash: all},{at: 9s, for: 1h, crash: all}]
expect: [outage.requests < 3s]
---
# UNDECIDED: The quiet ending rescues some shards.
scenario: shard
duration: 10s
measure: {trials: 1}
machines: {count: 6}
nodes: {group: {protocol: raft, count: 3, shards: 6}}
workload: {arrivals: {constant: 100/s}, operations: {write: 100%}, keys: {uniform: 1000}, timeout: 500ms, quiet: 5s}
faults: [{at: 1s, for: 2s, crash: all},{at: 9s, for: 1h, crash: m1},{at: 9s, for: 1h, crash: m2},{at: 9s, for: 1h, crash: m3}]
expect: [outage < 4s]
---
# HELD: The fault is over before the quiet ending.
scenario: harmless
duration: 10s
measure: {trials: 3}
nodes: {group: {protocol: raft, count: 3}}
workload: {arrivals: {poisson: 100/s}, operations: {write: 100%}, timeout: 500ms, quiet: 5s}
network: {latency: 20ms}
faults: [{at: 2s, for: 1s, crash: leader},{at: 9950ms, for: 10ms, pause: follower}]
expect: [outage < 4s, unavailability < 4s, recovery < 4s]
---
# HELD: A pause of 10 ms across the end loses nothing.
scenario: blip
duration: 20s
measure: {trials: 2}
services: {api: {traffic: {arrivals: {constant: 10/s}}, work: 500ms, servers: {cores: 100, faults: [{at: 19995ms, for: 10ms, pause: all}]}, balancer: {policy: round-robin}, caller: {timeout: 60s}}}
expect: [recovered = 100%]
