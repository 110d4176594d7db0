# The kinds of scenario in which EveryKeyTest tries each key, by name. Keys are paths.
# Groups and containers start cold, so that the few seconds of a trial have an election and a deployment for keys to act on.
group: &group
  measure.start: cold
  nodes.group: { protocol: raft }
clients: &clients
  <<: *group
  workload: { arrivals: { poisson: 20/s } }
service: &service
  services.api: { traffic: {}, work: { exponential: 30ms }, servers: { count: 4 }, balancer: { policy: random } }
swarm: &swarm
  measure.start: cold
  machines: { count: 3 }
  nodes.containers.web: { replicas: 3, start: 10ms, ready: 10ms }
  nodes.orchestrator: swarm
kubernetes: { <<: *swarm, nodes.orchestrator: kubernetes }
compose: { <<: *swarm, nodes.orchestrator: compose }
placement: { <<: *swarm, nodes.orchestrator: { placement: spread } }
side-by-side: { <<: [*group, *service, *swarm], workload: { arrivals: { poisson: 20/s } } }
registry:
  <<: *group
  services.api:
    traffic: {}
    work: { exponential: 30ms }
    servers: { count: 4 }
    balancer: { policy: random, discovery: { heartbeat: 300ms, every: 300ms, timeout: 100ms } }
service-in-containers:
  <<: *swarm
  services.api: { traffic: {}, work: { exponential: 25ms }, servers: { containers: web }, balancer: { policy: random } }
group-in-containers:
  <<: *swarm
  nodes.group: { protocol: raft, containers: web }
  workload: { arrivals: { poisson: 20/s } }
queue:
  queues.jobs: { rabbitmq: {}, publish: { poisson: 60/s }, consumers: { count: 3, work: 30ms } }
shards:
  <<: *clients
  machines: { count: 4 }
  nodes.group: { protocol: raft, shards: { count: 2 } }
