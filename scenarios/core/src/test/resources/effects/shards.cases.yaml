# The cases of EveryKeyTest for shards. KeyCase describes the format.
- cases:
    - nodes.group.shards: -> 3
- given: { machines: { count: 6, zones: [a, b, c] }, nodes.cpu.perMessage: 1ms, faults: [{ at: 1s, pause: zone/a }] }
  cases:
    - nodes.group.shards: { count: 8 -> 3, by: -> range, placement: -> first-fit, acrossZones: -> false }
- given: { nodes.group.shards: 4, nodes.cpu.perMessage: 1ms }
  cases:
    - machines: { count: 4 -> 5, cpu: -> 0.5, speed: -> 2 }
- given: { nodes.group.shards: 4 }
  cases:
    - { nodes.group.leader: m1 -> m2 }
    - network.links: [{ from: m1 -> m3, to: m2, latency: 5ms -> 9ms, bandwidth: -> 1Mb/s }]
    - machines: { count: 4, zones: '[a, b] -> [b, a]', faults: [{ at: 1s, cut: zone/a }] }
    - machines: { groups: [{ count: 4, zones: '[a, b] -> [b, a]' }], faults: [{ at: 1s, cut: zone/a }] }
- given: { nodes.group.shards.count: 6, nodes.group.leader: m1 }
  under: nodes.group.shards.leaders
  cases:
    - { policy: -> equal-counts }
    - { policy: 'equal-counts -> { none: {} }' }
    - { interval: -> 300ms }
    - { policy: equal-counts, interval: -> 300ms, delay: -> 500ms, maxTransfers: -> 1 }
- given: { nodes.group.shards.count: 9, workload.arrivals.poisson: 150/s, faults: [{ at: 0s, for: 600ms, crash: m3 }] }
  under: nodes.group.shards.leaders
  cases:
    - policy: { equal-counts: { tolerance: -> 100% } }
    - { interval: 100ms, policy: { by-load: { tolerance: -> 100%, window: -> 1ms } } }
- given:
    nodes.group.shards.count: 2
    nodes.group.leader: m1
    network.links: [{ from: m1, to: here, latency: 9ms }]
  under: nodes.group.shards.leaders
  cases:
    - { interval: 20ms, policy: { near-clients: { tolerance: -> 100%, window: -> 1ms } } }
