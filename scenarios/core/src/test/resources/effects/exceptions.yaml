# Keys that EveryKeyTest accepts although another value changes no result of a trial and gives no warning.
# in: names of settings; by default all. "none" is for keys that no setting accepts.
- reason: They describe the scenario.
  keys: [scenario, about, answer]
- reason: They are used after or between trials, which RunnerTest and SequentialTest check.
  keys: [expect, measure.trials, measure.confidence, measure.precision]
- reason: Nothing happens to these replicas once they serve. DeploymentRecount checks what a warm-up leaves out.
  in: [swarm, kubernetes, compose, placement]
  keys: [measure.warmup]
- reason: It is named beside the answer, which AssumptionsTest checks.
  in: [service, service-in-containers, side-by-side, registry]
  keys: [services.api.ignored]
- reason: It adds lines to winners and cures, which ProxyLinesTest checks.
  in: [service, service-in-containers, side-by-side, registry]
  keys: [services.api.proxy]
- reason: They are compared with a trial of their own, which MeasuredLoadTest checks.
  in: [service, service-in-containers, side-by-side, registry]
  keys: [services.api.measured.rate, services.api.measured.mean, services.api.measured.p50, services.api.measured.p99]
- reason: They are for live runs, and the same file is also simulated.
  keys: [live.cpu, live.memory]
- reason: The first is for live runs. The second names the default kind of check, and the lab's servers answer at any URL.
  in: [service, side-by-side, registry]
  keys: [services.api.balancer.discovery.zookeeper.initLimit, services.api.balancer.discovery.consul.check.http]
- reason: They need the module scenarios/jvm, whose GrpcPolicyTest checks them.
  in: [none]
  keys:
    - services.api.balancer.policy.grpc-java.name
    - services.api.balancer.policy.grpc-java.config
    - services.api.balancer.policy.grpc-java.loadBalancingConfig
    - services.api.balancer.policy.grpc-java.file
    - services.api.balancer.policy.grpc-java.version
    - services.api.balancer.policy.grpc-java.keyHeader
- reason: Only guests accept another value, as in WorkloadKindsTest.
  in: [none]
  keys: [workload.kind]
- reason: The schema is shared with another key, which accepts them.
  in: [none]
  keys:
    - services.api.traffic.arrivals.paced.clients
    - services.api.traffic.arrivals.paced.rate
    - services.api.traffic.keys.conflicts
    - workload.arrivals.trace.works
    - workload.arrivals.trace.work.columns
    - workload.arrivals.trace.work.perUnit
    - workload.arrivals.trace.work.plus
- reason: Containers with fixed times and no faults draw no random numbers.
  in: [swarm, compose, placement]
  keys: [seed]
- reason: A model describes an environment, of which a scenario may use any part.
  in: [swarm, kubernetes, compose, placement, queue]
  keys: [model]
- reason: Without clients there is no curve.
  in: [group, swarm, kubernetes, compose, placement]
  keys: [measure.interval]
- reason: They limit or repeat the work for operations, and without clients there are none to measure.
  in: [group]
  keys:
    - nodes.raft.maxInflightAppends
    - nodes.raft.maxPending
    - nodes.raft.clockErrorBound
    - nodes.raft.maxEntriesPerAppend
    - nodes.raft.maxBytesPerAppend
    - nodes.raft.snapshotChunk
    - nodes.multi-paxos.window
    - nodes.multi-paxos.reads
    - nodes.multi-paxos.maxValuesPerMessage
    - nodes.multi-paxos.maxBytesPerMessage
    - nodes.multi-paxos.maxInflightAccepts
    - nodes.multi-paxos.maxPending
    - nodes.multi-paxos.thrifty
    - nodes.multi-paxos.batchDelay
    - nodes.multi-paxos.snapshotEvery
    - nodes.multi-paxos.clockErrorBound
    - nodes.epaxos.maxPending
    - nodes.epaxos.checkpointEvery
    - nodes.epaxos.maxRetained
    - nodes.fast-paxos.fastQuorum
    - nodes.fast-paxos.retransmit
    - nodes.fast-paxos.pipeline
    - nodes.fast-paxos.maxPending
    - nodes.fast-paxos.checkpointEvery
    - nodes.abd.writeBack
    - nodes.chain-replication.reads
    - nodes.synod.backoff
    - nodes.synod.backoffDoublings
    - nodes.synod.retransmit
    - nodes.synod.pipeline
    - nodes.synod.maxPending
    - nodes.synod.checkpointEvery
- reason: A jump only shortens leases, and no client reads under one.
  in: [group, registry]
  keys: [faults.jump]
- reason: Kubernetes has other labels for them, so that a constraint never matches and the check complete fails.
  in: [kubernetes]
  keys: [machines.region, machines.zone, machines.rack]
- reason: Kubernetes takes it for the request where there is none, which matters once machines are full.
  in: [kubernetes]
  keys: [nodes.containers.web.cpuLimit]
- reason: A correct protocol recovers from a torn record as from one that was never written.
  in: [group, clients, side-by-side, registry, shards]
  keys: [faults.torn]
- reason: A weight or a zone that all servers share distinguishes none of them.
  in: [service, side-by-side, registry]
  keys: [services.api.servers.weight, services.api.servers.zone]
- reason: A weight that all servers share distinguishes none of them.
  in: [service-in-containers]
  keys: [services.api.servers.weight]
- reason: Only manifests refer to them, by requests and tolerations; a pod that then fits nowhere fails the check complete.
  in: [swarm, kubernetes, compose, placement, side-by-side, service-in-containers, group-in-containers]
  keys: [machines.others, machines.groups.others]
- reason: Only tolerations in manifests refer to them.
  in: [kubernetes]
  keys: [machines.taints.key, machines.taints.value, machines.groups.taints.key, machines.groups.taints.value]
- reason: They only name machines, and the constraints that refer to them get the warning.
  in: [compose, placement]
  keys: [machines.labels, machines.groups.labels, machines.region, machines.zone, machines.rack]
- reason: Compose reserves nothing, like the real one; they matter once containers use more than the machine has.
  in: [compose]
  keys: [machines.cpu, machines.memory, machines.groups.cpu, machines.groups.memory, nodes.containers.web.cpu, nodes.containers.web.memory]
- reason: Under Compose health only matters to dependents, like under the real one.
  in: [compose]
  keys: [nodes.containers.web.health.retries, nodes.containers.web.health.startPeriod]
- reason: It only names the image.
  in: [swarm, kubernetes, compose, placement, side-by-side, service-in-containers, group-in-containers]
  keys: [nodes.containers.web.image.name]
- reason: They choose what is written after the trials, which MonitorTest checks.
  keys: [monitor.scrape_interval, monitor.startTime, monitor.trials, monitor.write]
- reason: They only change figures, which FigureKeysTest checks.
  keys: [figures.width, figures.axes.time.label, figures.axes.time.from, figures.axes.time.to, figures.axes.time.scale, figures.names.raft]
- reason: Without faults it still matters if a poll takes longer than maxPollInterval, which only the run shows.
  in: [queue without queues.jobs.consumers.faults]
  keys: [queues.jobs.kafka.groupInstanceId]
