scenario: The load of etcdctl check perf --load l
about: Its keys have about 276 bytes and its values 1,024. Keys are short here, so values make up for them.
duration: 13s
measure: { warmup: 4s, trials: 1 }
nodes:
  group: { protocol: raft, count: 3 }
  like: etcd
workload:
  arrivals: { closed: { clients: 500 } }
  operations: { write: 100% }
  keys: { uniform: 1000000 }
  valueSize: 1300B
live: { memory: 1GiB }
