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
