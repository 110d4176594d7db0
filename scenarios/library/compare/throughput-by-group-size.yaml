scenario: How much Raft, Multi-Paxos and EPaxos carry with 3, 5 and 9 nodes
about: >
  How many writes a second can a group carry, and what limits it? More and more clients write in a closed loop. All
  protocols pay the same processor time for each request, message and entry. They send to every node, none forms batches
  at these loads, and disks are free. Look at where each curve of latency against throughput turns upwards. A leader
  spends 250 µs on the client and 125 µs on each follower, so Raft and Multi-Paxos both stop near 2,000, 1,333 and 800
  writes a second. EPaxos sends more messages, and is slower for a single client. But all its nodes share the work, so it
  carries more, and loses little as the group grows. The costs are examples, and 2 % of the writes conflict.
duration: 220ms
network: { latency: 100us, jitter: { exponential: 20us }, connections: true }
nodes:
  group: { protocol: [raft, multi-paxos, epaxos] }
  cpu: { perRequest: 200us, perMessage: 50us, perSend: 50us, perEntry: 25us }
workload:
  operations: { write: 100% }
  keys: { conflicts: 2% }
measure: { warmup: 40ms, trials: 3 }
answer: [throughput, write.mean]
expect:
  - linearizable
  - invariants
  - progress
  - throughput < 2100/s with raft
  - throughput < 2100/s with multi-paxos
  - throughput > 2400/s with epaxos and 24
sweep:
  nodes.group.count: [3, 5, 9]
  workload.arrivals.closed.clients: [1, 4, 12, 24]
