scenario: Does a guest of the test elect one leader?
duration: 1s
nodes: { group: { protocol: all-lead } }
measure: { trials: 1 }
