scenario: Killing the leader behind a real service
about: >
  What do users see when the store behind a service loses its leader, and does the simulator predict it? `drydock live`
  starts a load generator, a balancer, two servers and three Raft nodes; with `--system etcd` the nodes are real etcd.
  Each request works for 10 ms, and then holds its thread while it reads or writes a key. The leader is killed at 33 s.
  Look at the longest outage for users and the time without a leader: the servers' calls must also find the new leader.
seed: 7
duration: 40s
network: { latency: 1ms }
nodes:
  group: { protocol: raft, count: 3 }
  raft: { electionTimeout: 1s..2s, heartbeat: 100ms, preVote: true }
  disk: { write: 50us, sync: { lognormal: { median: 1ms, p99: 8ms } } }
services:
  api:
    traffic: { arrivals: { poisson: 80/s } }
    work: 10ms
    servers: { count: 2, cores: 16, queue: 16 }
    balancer: { policy: least-outstanding }
    holdsCore: true
    calls:
      - service: group
        operations: { read: 50%, write: 50% }
        keys: { uniform: 200 }
        caller: { timeout: 500ms, retries: { most: 1 } }
faults:
  - { at: 33s, crash: leader }
# Real processes are slower during their first thousands of requests.
measure: { warmup: 25s, trials: 20 }
answer: [outage.requests, sojourn.p50]
expect:
  - linearizable
