scenario: x
nodes:
	group: { protocol: raft }
