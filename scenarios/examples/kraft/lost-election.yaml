scenario: Can a KRaft voter restart after it lost an election?
about: >-
  n3 loses an election and follows n2, but restarts as a candidate of the same epoch.
  Its vote request is invalid. The first answer is from n1, which knows no leader, so n3 throws.
seed: 1
duration: 2s
network: { latency: 100ms }
nodes:
  group: { protocol: kraft, count: 3 }
faults:
  - { at: 0s, restart: n1 }               # The leader resigns, and both followers become candidates.
  - { at: 500ms, crash: n1, for: 500ms }  # It has voted for n2, but does not hear who won.
  - { at: 1s, restart: n3 }
measure: { trials: 1 }
