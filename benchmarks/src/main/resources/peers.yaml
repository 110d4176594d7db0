# What `drydock bench --peers` measures: the lab beside its peers. All sides of a race are alive at once and take turns.
#
#   title     heads the table
#   unit      what an operation is
#   benchmark the method, which JMH runs
#   side      the parameter that chooses between the lab and its peers
#   sides     its values, the lab's own first, with their names in the table
#   column    another parameter, with a column for each of its values
#   heading   of such a column; {} is the value
#   flags     for JMH, each with its value: how many turns each process has. A heap must have been touched before
#             the turns, here or by the benchmark's @Fork, or they measure page faults
#   seconds   a round takes about so long on two cores

- title: PHOLD
  unit: events
  benchmark: dev.drydock.bench.kernel.PholdBenchmark.events
  side: kernel
  sides:
    DRYDOCK: Drydock
    SSJ: SSJ
    DSOL: DSOL
    CLOUDSIM_PLUS: CloudSim Plus
    PRIORITY_QUEUE: "`PriorityQueue`"
    QUAD_HEAP: 4-ary heap
  column: pending
  heading: "{} pending"
  flags: [-wi, "1", -w, 1s, -i, "3", -jvmArgsAppend, "-XX:+AlwaysPreTouch"]
  seconds: 40

- title: Every event sets a timer again
  unit: events
  benchmark: dev.drydock.bench.kernel.TimerBenchmark.events
  side: kernel
  sides:
    DRYDOCK: Drydock
    SSJ: SSJ
    DSOL: DSOL
  column: timers
  heading: "{} timers"
  flags: [-wi, "1", -w, 1s, -i, "3", -jvmArgsAppend, "-XX:+AlwaysPreTouch"]
  seconds: 45

- title: Raft in one process
  unit: commits
  benchmark: dev.drydock.bench.raft.RaftThroughputBenchmark.commit
  side: library
  sides:
    DRYDOCK: Drydock
    MICRORAFT: MicroRaft
    MICRORAFT_ONE_THREAD: MicroRaft, one thread
  column: inFlight
  heading: "{} in flight"
  flags: [-wi, "4", -w, 1s, -i, "40"]
  seconds: 55

- title: A single queue (M/M/1)
  unit: requests
  benchmark: dev.drydock.bench.queueing.SingleQueueBenchmark.customers
  side: engine
  sides:
    DRYDOCK: Drydock
    SSJ: SSJ
    SSJ_OUR_DRAWS: SSJ with Drydock's random numbers
    DSOL: DSOL
  flags: [-wi, "1", -w, 1s, -i, "4", -jvmArgsAppend, "-XX:+AlwaysPreTouch"]
  seconds: 10
