# The cases of EveryKeyTest for services. KeyCase describes the format.
- given: { services.api.work: }
  under: services.api.work
  cases:
    - exponential: 10ms -> 20ms
    - erlang: { k: 2 -> 3, mean: 10ms -> 20ms }
    - hyperexponential: { mean: 10ms -> 20ms, cv2: 2 -> 4 }
    - hyperexponential: { phases: [{ share: 50%, mean: 1ms -> 2ms }, { share: 50%, mean: 9ms }] }
    - hyperexponential: { phases: '[{ share: 100%, mean: 1ms }] -> [{ share: 50%, mean: 1ms }, { share: 50%, mean: 9ms }]' }
    - gamma: { mean: 10ms -> 20ms, cv2: 2 -> 4 }
    - normal: { mean: 10ms -> 20ms, deviation: 1ms -> 2ms }
    - lognormal: { median: 5ms -> 9ms, p99: 20ms -> 30ms }
    - lognormal: { mean: 5ms -> 9ms, sigma: 1 -> 0.5 }
    - pareto: { scale: 5ms -> 9ms, shape: 2 -> 3 }
    - pareto: { mean: 5ms -> 9ms, shape: 2 }
    - boundedPareto: { scale: 5ms -> 9ms, shape: 2 -> 3, bound: 20ms -> 1s }
    - bimodal: { short: 1ms -> 2ms, long: 20ms -> 30ms, share: 10% -> 50% }
    - empirical: { file: table.csv -> other.csv, column: b -> a, unit: 100ms -> 50ms, count: -> c, weight: -> d }
    - empirical: { file: commas.csv, column: a, unit: 1us, decimal: comma -> point }
    - empirical: { file: k6.csv, series: -> grpc_req_duration }
    - empirical: { times: [1ms -> 2ms, 9ms], counts: [1 -> 5, 1] }

- under: services.api
  cases:
    - traffic.load: -> 30%
    - traffic.keys: { conflicts: 1% -> 90% }
    - { servers.cores: -> 2, servers.speed: -> 2, servers.queue: -> 0, servers.discipline: -> lifo, servers.weight: -> 2, servers.zone: -> a }
    - servers.count: 4 -> 5
    - proxy: -> nginx
    - ignored: -> cookie
    - measured: { rate: 10/s -> 20/s, mean: 5ms -> 6ms, p50: 4ms -> 5ms, p99: 9ms -> 20ms }
    - { servers: { containers: -> web }, balancer.latency: -> 1ms }
    - fanOut: { count: 2 -> 3, need: -> 1, spread: -> by-policy }
    - fanOut: { count: 2, need: 1, cancel: -> true }
    - fanOut: { count: 2, cancel: -> true }
    - fanOut: { count: 2, workPer: -> request }
    - fanOut: { count: 1, workPer: -> request }
    - { fanOut: { count: 2 }, workPer: -> request }
    - { balancer.count: 2, balancer.policy: round-robin, balancer.assign: -> round-robin }
    - { balancer.assign: -> round-robin }
    - { balancer.policy: least-outstanding, balancer.count: -> 3 }
- given: { services.api.balancer.policy: ring-hash }
  needs: [services.api.balancer.policy]
  under: services.api.traffic.keys
  cases:
    - uniform: 2 -> 100
    - zipf: { count: 2 -> 100, exponent: 0.5 -> 3 }
- given: { services.api.servers.discipline: priority }
  needs: [services.api.servers.discipline]
  cases:
    - services.api.traffic.priorities: '-> [50%, 50%]'
- given: { services.api.caller: { timeout: 50ms, retries: {} } }
  needs: [services.api.caller]
  cases:
    - services.api.workPer: -> request
- given:
    services.db: { servers: { count: 3 }, balancer: { policy: random } }
    services.cache: { work: 1ms, balancer: { policy: random } }
    services.api.calls: [{ service: db }, { service: cache }]
  needs: [services.api.calls]
  cases:
    - { services.api.callOrder: -> in-turn, services.api.holdsCore: -> true, services.db.work: -> 1ms }
    - services.db.servers.faults: [{ at: 1s, slow: s1, factor: -> 3 }]
    - services.api.calls: [{ service: db, fanOut: 2 -> 3, need: -> 1 }, { service: cache -> db }]
    - services.api.calls: [{ service: db }]
      services.api.callOrder: -> in-turn

- under: services.api.servers
  cases: &speeds
    - warmup: { from: 50% -> 20%, over: 1s -> 2s, curve: -> exponential }
    - drift: [{ at: 1s -> 2s, speed: 2 -> 3 }]
    - noise: { sigma: 0.3 -> 0.5, every: 100ms -> 200ms }
    - noise: { states: [{ speed: 1 -> 2, lasting: 100ms -> 200ms }, { speed: 3, lasting: 100ms }] }
    - noise: { measured: { file: table.csv -> other.csv, value: c -> d, machine: host -> rack }, every: 100ms -> 200ms }
    - noise: { measured: { file: commas.csv, value: a, machine: b, decimal: comma -> point }, every: 100ms }
    - pauses: { every: 300ms -> 500ms, lasting: 50ms -> 90ms }
- given: { services.api.servers: { groups: [{ count: 2 }, { count: 2 }] } }
  under: services.api.servers.groups.0
  cases: *speeds
- given: { services.api.servers: { groups: [{ count: 2 }, { count: 2 }] }, services.api.balancer.policy: weighted-random }
  needs: [services.api.balancer.policy]
  under: services.api.servers.groups.0
  cases:
    - { count: 2 -> 3, cores: -> 2, speed: -> 2, weight: -> 3 }
- given: { services.api.servers: { groups: [{ count: 2, zone: a }, { count: 2, zone: b }] }, services.api.balancer.betweenZones: 5ms }
  under: services.api
  cases:
    - { servers.groups.0.zone: a -> b, balancer.zones: '-> [b]', balancer.betweenZones: 5ms -> 9ms }

- under: services.api.servers.faults
  cases:
    - [{ at: 500ms -> 700ms, every: -> 600ms, crash: s1 -> s2, silent: -> true, for: 200ms -> 400ms }]
    - [{ slow: s1 -> s2, factor: -> 2 }]
    - [{ at: 1s, pause: s1 -> s2 }, { at: 1s, drain: s3 -> s4 }]
    - [{ at: 1s, blackHole: s1 -> s2 }, { sinkhole: s3 -> s4 }]
    - [{ errors: s1 -> s2, share: -> 50% }, { leak: s3 -> s4, share: -> 50% }]

- given: &overload { services.api.work: { exponential: 50ms } }
  under: services.api.servers.admission
  cases:
    - lifoAbove: -> 1
    - codel: { target: -> 100ms, interval: -> 300ms }
    - controlledDelay: { target: -> 50ms, interval: -> 300ms }
- given: { <<: *overload, services.api.caller: { deadline: 200ms } }
  needs: [services.api.caller]
  cases:
    - services.api.servers.admission: { deadline: -> 100ms }
- given: { services.api.traffic.arrivals: { poisson: 300/s }, services.api.work: { exponential: 15ms }, services.api.caller: { timeout: 300ms } }
  under: services.api.servers.admission.limit
  cases: &limits
    - aimd: { initial: 4 -> 9, least: 1 -> 4, most: 9 -> 4, decrease: -> 50%, slow: 50ms -> 20ms }
    - vegas: { initial: 30 -> 1, smoothing: 10% }
    - vegas: { initial: 3, most: -> 3, smoothing: -> 10% }
    - gradient2: { initial: 4 -> 9, least: 1 -> 4, most: -> 4, queue: 1 -> 3, smoothing: -> 90%, window: -> 11, tolerance: -> 1 }
- given: { services.api.traffic.arrivals: { poisson: 300/s }, services.api.work: { exponential: 15ms }, services.api.caller: { timeout: 300ms } }
  under: services.api.caller.limit.requests
  cases: *limits

- under: services.api.balancer
  cases:
    - policy: 'random -> { clairvoyant: {} }'
    - policy: '{ random: {} } -> { haproxy-leastconn: {} }'
    - policy: '{ jsq: {} } -> { least-outstanding: {} }'
      count: 2
    - policy: '{ least-work: {} } -> { nginx-least-conn: {} }'
    - policy: '{ rendezvous: {} } -> { round-robin: {} }'
    - policy: '{ weighted-random: {} } -> { weighted-round-robin: {} }'
- under: services.api.balancer.policy
  cases:
    - bounded-ring-hash: { virtualNodes: -> 3, balanceFactor: -> 3 }
    - c3-ranking: { smoothing: -> 0.1, exponent: -> 1 }
    - envoy-least-request: { choiceCount: -> 3, selectionMethod: -> full-scan }
    - grpc-java: { name: pick_first -> round_robin, config: '-> { shuffleAddressList: true }', keyHeader: -> x-user }
    - grpc-java: { loadBalancingConfig: '-> [{ round_robin: {} }]', file: -> service-config.json, version: -> 1.0.0 }
    - haproxy-random: { draws: -> 3, ties: -> random }
    - least: { metric: -> latency }
    - least: { metric: latency, decay: -> 10ms }
    - least: { decay: -> 10ms }
    - least-latency: { decay: -> 10s, revisit: -> 10s }
    - least-response-time: { decay: -> 10ms, itself: -> true }
    - least-work-of-d: { d: -> 3, replacement: -> true }
    - maglev: { tableSize: 7 -> 101 }
    - peak-ewma: { decay: -> 10ms }
    - power-of-d: { d: -> 3, replacement: -> true, memory: -> 1, metric: -> latency, decay: -> 10ms }
    - power-of-d: { metric: latency, decay: -> 10ms }
    - prequal: { poolSize: -> 2, probeRate: -> 1, rifQuantile: -> 0.1, maxAge: -> 5ms, minPool: -> 4, rifWindow: -> 2 }
    - ring-hash: { virtualNodes: -> 3, minimumRingSize: -> 2000 }
    - sita: { cutoffs: '"5ms, 10ms, 30ms" -> "20ms, 40ms, 60ms"' }
    - two-choices: { metric: -> latency, decay: -> 10ms }
    - two-choices: { metric: latency, decay: -> 10ms }
    - weighted-round-robin-by-load: { blackoutPeriod: 0s -> 5s, weightExpirationPeriod: -> 1ms, weightUpdatePeriod: 100ms -> 500ms }
- given: { services.api.balancer.count: 2 }
  under: services.api.balancer.policy
  cases:
    - deterministic-aperture: { size: -> 1, choice: -> random }
    - deterministic-subsetting: { size: -> 2, choice: -> random }
    - jiq: { withdraw: -> true }
- given: { services.api.servers: { count: 30 }, services.api.balancer.latency: 1ms }
  under: services.api.balancer.policy
  cases:
    - prequal: { removeRate: -> 3 }
    - prequal: { poolSize: 4, probeRate: 1, removeRate: 0, delta: 0.01 -> 9, probeTimeout: -> 1ms }
- given: { services.api.servers: { groups: [{ count: 2, weight: 3 }, { count: 2 }] } }
  cases:
    - services.api.balancer.policy.envoy-least-request: { activeRequestBias: -> 0 }
- given: &failing { services.api.servers.faults: [{ errors: s1, share: 80% }] }
  under: services.api.balancer.policy
  cases:
    - least-latency: { okOnly: -> true }
    - least-response-time: { okOnly: -> false }
    - weighted-round-robin-by-load: { blackoutPeriod: 0s, weightUpdatePeriod: 100ms, errorUtilizationPenalty: -> 9 }
- given:
    services.api.servers: { groups: [{ count: 1, zone: a, weight: 9 }, { count: 3, zone: b }] }
    services.api.balancer.zones: [a, b]
  under: services.api.balancer.policy.zone-aware
  cases:
    - { minimumServers: 1 -> 9, routingEnabled: -> 0.1, basis: -> weight, choice: -> random }
- given:
    services.api.servers: { count: 4, faults: [{ sinkhole: [s1, s2, s3] }] }
    services.api.balancer.health: { active: { interval: 100ms, timeout: 50ms }, panic: { threshold: 0% } }
  under: services.api.balancer.policy.zone-aware
  cases:
    - { panicThreshold: 0.5 -> 0.1, failOnPanic: true -> false }

- given: *overload
  under: services.api.balancer
  cases:
    - { maxconn: 1 -> 3, queueTimeout: -> 10ms }
    - { queueTimeout: -> 10ms, hashPreserveAffinity: -> maxconn }
    - { maxconn: 1, hashPreserveAffinity: -> maxconn }
    - { policy: ring-hash, maxconn: 1, hashPreserveAffinity: -> maxconn }
- given: { services.api.balancer.policy: jsq }
  needs: [services.api.balancer.policy]
  under: services.api.balancer.information
  cases:
    - { refresh: 100ms -> 300ms, apart: -> true, delay: -> 50ms, loss: -> 50% }
    - { age: -> 100ms }
- given: { services.api.balancer.policy: prequal }
  needs: [services.api.balancer.policy]
  cases:
    - services.api.balancer.probes: { latency: -> 1ms, loss: -> 50%, cost: -> 1ms }
- given: { services.api.balancer.policy: jiq, services.api.balancer.count: 3 }
  needs: [services.api.balancer.policy, services.api.balancer.count]
  cases:
    - services.api.balancer.idleReports: { choices: -> 3 }
- given: { services.api.balancer.policy: { weighted-round-robin-by-load: { blackoutPeriod: 0s, weightUpdatePeriod: 100ms } } }
  needs: [services.api.balancer.policy]
  cases:
    - services.api.balancer.loadWindow: -> 50ms

- given: { services.api.servers.faults: [{ at: 600ms, blackHole: s1, for: 500ms }, { at: 600ms, errors: s2, for: 500ms }] }
  under: services.api.balancer.health
  cases:
    - active: { interval: 100ms -> 150ms, timeout: 50ms -> 90ms, unhealthyThreshold: -> 1, healthyThreshold: -> 5, cost: -> 1ms, deep: -> false, errorsCount: -> true }
    - { active: { interval: 100ms, timeout: 50ms }, panic: { threshold: 10% -> 90% } }
    - { active: { interval: 100ms, timeout: 50ms }, panic: { threshold: 90%, failTraffic: -> true } }
    - panic: { threshold: -> 90%, failTraffic: -> true }
- given: { services.api.servers.faults: [{ errors: s1, share: 80% }] }
  under: services.api.balancer.health
  cases:
    - outliers: { interval: 190ms -> 50ms, baseEjectionTime: 200ms -> 400ms, maxEjectionTime: -> 200ms, maxEjectionShare: 50% -> 10%, consecutiveErrors: 2 -> 9 }
    - outliers: { alwaysEjectOne: -> true }
    - { active: { interval: 100ms, timeout: 50ms, deep: false }, outliers: { alwaysEjectOne: true, checkUnejects: -> false } }
    - outliers: { alwaysEjectOne: true, checkUnejects: -> false }
    - outliers: { interval: 500ms, alwaysEjectOne: true, consecutiveErrors: 0, successRate: { factor: 1 -> 9, minimumServers: 2 -> 9, minimumRequests: 2 -> 99 } }
    - outliers: { interval: 500ms, alwaysEjectOne: true, consecutiveErrors: 0, failurePercentage: { threshold: 50% -> 100%, minimumServers: 2 -> 9, minimumRequests: 2 -> 99 } }
- given: { services.api.servers.faults: [{ at: 500ms, drain: s1, for: 300ms }], services.api.balancer.policy: weighted-random }
  needs: [services.api.balancer.policy]
  cases:
    - services.api.balancer.health.slowStart: { window: 2s -> 100ms, aggression: -> 9, minimumWeight: -> 90% }
- given: { duration: 3s, services.api.servers.faults: [{ at: 700ms, crash: s1 }], faults: [{ at: 1800ms, pause: all }] }
  cases:
    - services.api.balancer.discovery: { ttl: 500ms -> 900ms, heartbeat: 100ms -> 200ms, read: -> watch, every: 100ms -> 200ms, timeout: 100ms -> 300ms, dropAfter: -> 500ms }

- cases:
    - services.api.caller: { tell: -> false }
- given: *overload
  under: services.api.caller
  cases:
    - { timeout: -> 100ms, deadline: -> 100ms }
    - { timeout: 100ms, tell: -> false }
    - limit: { requests: 3 -> 5, queue: -> 5 }
    - hedge: { after: 20ms -> 50ms, most: -> 2, tied: -> true }
- given: { services.api.traffic.arrivals: { poisson: 200/s }, services.api.work: { exponential: 5ms } }
  under: services.api.caller
  cases:
    - hedge: { after: { quantile: 50% -> 90%, over: 1s -> 50ms } }
    - breaker: { slow: 5ms -> 5s, slowRate: 40% -> 100%, failureRate: 100%, minimum: 20, calls: 20, wait: 50ms, probes: 2 }
- given: &errors { services.api.servers.queue: 0, services.api.work: { exponential: 40ms } }
  under: services.api.caller
  cases:
    - retries: { most: -> 1, on: '-> [timed-out]', elsewhere: -> false }
    - retries: { atOnce: -> 1, backoff: { base: -> 50ms, most: -> 12ms, factor: -> 5, jitter: -> none } }
    - breaker: { failureRate: 30% -> 90%, calls: 5, minimum: 5 -> 2, wait: 100ms -> 300ms, probes: 2 -> 9 }
    - breaker: { failureRate: 10%, window: 1s -> 9s, minimum: 130, wait: 100ms }
    - breaker: { failureRate: 70%, calls: 3 -> 50, minimum: 3, wait: 50ms, probes: 2 }
    - throttle: { accepts: { factor: 1.05 -> 9, window: -> 200ms } }
    - throttle: { successes: { threshold: -> 70%, aggression: -> 3, most: -> 10%, window: -> 200ms } }
- given: { <<: *errors, services.api.caller: { retries: { backoff: { base: 50ms } } } }
  under: services.api.caller.retries.budget
  cases: &budgets
    - tokens: { share: 5% -> 50%, perSecond: 1/s -> 50/s, ttl: 1s -> 30s }
    - ratio: { share: 10% -> 50%, window: -> 200ms }
    - throttling: { tokens: 4 -> 100, ratio: 0.1 -> 2 }
    - underWay: { share: 1% -> 100%, least: 1 -> 9 }
- given: { <<: *errors, services.api.caller: { hedge: { after: 5ms } } }
  under: services.api.caller.hedge.budget
  cases: *budgets

- given: { nodes.group.count: 3 }
  under: services.api.calls
  cases:
    - - service: group
        operations: '-> { read: 20%, write: 40%, cas: 40% }'
        keys: '{ uniform: 2 } -> { conflicts: 2% }'
        caller: '-> { timeout: 10us }'
    - [{ service: group, keys: { zipf: { count: 2 -> 5000, exponent: 0 -> 9 } } }]
    - [{ service: group, caller: { tell: -> false, retries: { elsewhere: -> false }, hedge: { after: 10us, tied: -> true } } }]
