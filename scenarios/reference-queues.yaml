# Every key under queues: with its default and an explanation; reference.yaml explains all other keys, and the units.
# This file is a valid scenario. A # directly before a key marks a key that is absent by default; its value is an example.
#
# Measures of a queue begin with its name: orders.sojourn.p99, events.lag.max. `drydock list measures` explains them.

scenario: Two queues
queues:
  # The name of a queue.
  orders:
    # A queue of RabbitMQ. Either this or kafka is required.
    rabbitmq:
      # The type of the queue (x-queue-type): classic or quorum.
      type: classic
      # Whether the queue and its messages survive an outage of the broker. Quorum queues always do.
      durable: true
      # Max number of unacknowledged messages of each consumer (basic.qos); 0: no limit, or 2,000 for a quorum queue.
      prefetch: 0
      # Whether the broker forgets a message as soon as it has sent it. Then there is no prefetch limit.
      autoAck: false
      # Whether a consumer returns a message that fails (basic.reject); otherwise it becomes a dead letter.
      requeue: true
      # Time after which a message expires, once it is at the head of the queue. Default: never.
      #message-ttl: 1m
      # The time to live that publishers give each message; the shorter of this and message-ttl counts. Default: none.
      #expiration: 500ms..3s
      # Max number of ready messages; unacknowledged ones do not count. Default: no limit.
      #max-length: 10000
      # What a full queue does: drop-head, reject-publish or reject-publish-dlx. A quorum queue rejects from one message over max-length until it is down to 80% of it.
      overflow: drop-head
      # Number of times a quorum queue delivers a message again before it becomes a dead letter; -1: no limit. Default: 20, as from RabbitMQ 4.0.
      #delivery-limit: 3
      # The queue that gets the dead letters. Default: they are counted and discarded.
      #dead-letter-exchange: failed
      # Whether only one consumer at a time gets messages, and the others stand by.
      single-active-consumer: false
      # The heartbeat timeout; a silent consumer is noticed after 1.5 to 3 times this. 0s: never.
      heartbeat: 60s
      # Time in which a message must be acknowledged, or the channel is closed. Checked once a minute.
      consumer_timeout: 1800s
      # Time between a consumer's attempts to connect again.
      networkRecoveryInterval: 5s
    # When messages are published from outside. Default: only services and other queues publish.
    publish: { poisson: 150/s }
    # Open loop: independent arrivals at this mean rate.
    #   { poisson: 500/s }
    # Open loop: evenly spaced arrivals.
    #   { constant: 500/s }
    # Open loop: independent arrivals at a rate that is linear between points.
    #   { profile: [{ at: 0s, rate: 100/s }, { at: 10s, rate: 500/s }] }
    # Open loop: a profile with a different rate for some time.
    #   { spike: { rate: 100/s, peak: 500/s, at: 20s, for: 5s } }
    # Open loop: independent arrivals at a rate that rises and falls, as by day and night.
    #   { sine: { rate: 100/s, amplitude: 50%, period: 24h } }
    # Open loop: a Poisson process whose rate depends on a state that changes at random.
    #   { mmpp: { rates: [1400/s, 200/s], leave: [10/s, 10/s] } }
    # Open loop: batches at the times of a Poisson process.
    #   { batch: { rate: 100/s, size: 4 } }
    # Open loop: arrivals at these times, from the start of the run.
    #   { trace: arrivals.csv, scale: 1 }
    # Closed loop: a client starts its next operation when the previous one is done.
    #   { closed: { clients: 10, think: 10ms } }
    # Keys of the messages from outside. Default: those of keyNames, equally popular; without these, each message has its own.
    #keys: { zipf: { count: 1000, exponent: 0.99 } }
    # This number of keys, all equally popular.
    #   { uniform: 1000 }
    # Popularity by Zipf's law.
    #   { zipf: { count: 1000, exponent: 0.99 } }
    # This share of operations uses one key that all clients share; the others use the client's own key.
    #   { conflicts: 2% }
    # The servers that handle the messages; each core is one consumer. Default: none, as for a queue of dead letters.
    consumers:
      # How long a core of speed 1 works on a message. Default: exponential with mean 10ms, or as recorded in the trace of publish.
      #work: { exponential: 10ms }
      # The same as rabbitmq.prefetch. Several in a list: each makes a variant.
      #prefetch: 10
      # Number of servers. Default: 1, or the sum of groups.
      #count: 10
      # Instead of count: the servers are the replicas of this workload. They start and stop with them, and each core is as fast as the container's share of a core of its machine. Default: servers that exist from the start.
      #containers: web
      # Number of requests a server works on at a time.
      cores: 1
      # Work a core does per unit of time; at 0.5 a request takes twice as long.
      speed: 1
      # A server is slow after each start. Default: it has its full speed.
      #warmup:
        # Share of its speed at the start.
        #from: 10%
        # Time until it has its full speed.
        #over: 30s
        # linear, or exponential: fast at first.
        #curve: linear
      # The speed changes linearly between these points, from 1 at the start.
      drift: []
      #   - { at: 60s, speed: 0.5 }
      # The speed varies at random. Default: it does not.
      #noise: { sigma: 0.3, every: { exponential: 1s } }
      # The speed is lognormal with mean 1; this is the standard deviation of its logarithm.
      #   { sigma: 0.3, every: { exponential: 1s } }
      # A server changes from one of these to any other with the same probability.
      #   { states: [{ speed: 1, lasting: 9s }, { speed: 0.3, lasting: 1s }] }
      # Speeds as measured on machines, each relative to the mean of its machine; a server follows a random one of them, from a random moment.
      #   { measured: speeds.csv, every: 10s }
      # A server pauses from time to time, as for garbage collection. Default: never.
      #pauses:
        # Time from the end of one pause to the start of the next.
        #every: { exponential: 10s }
        # Duration of a pause.
        #lasting: 200ms
      # Instead of count: groups of servers that differ, s1 first.
      groups: []
      #   - { count: 1, cores: 1, speed: 1, zone: "", warmup: { from: 10%, over: 30s }, drift: [], noise: { sigma: 0.3, every: { exponential: 1s } }, pauses: { every: { exponential: 10s }, lasting: 200ms } }
      # Faults of servers.
      faults: []
      # Stops servers, which lose their requests. By name, by zone, all, or some at random, such as 3 of all.
      #   - { at: 0s, crash: s3, silent: false, for: 5s }
      # Slows servers. By name, by zone, all, or some at random, such as 3 of all.
      #   - { at: 0s, slow: s3, factor: 10, for: 5s }
      # Freezes servers. By name, by zone, all, or some at random, such as 3 of all.
      #   - { at: 0s, pause: s3, for: 5s }
      # Removes servers from the server list; they finish the requests they have. By name, by zone, all, or some at random, such as 3 of all.
      #   - { at: 0s, drain: s3, for: 5s }
      # Makes servers accept requests and never answer them. By name, by zone, all, or some at random, such as 3 of all.
      #   - { at: 0s, blackHole: s3, for: 5s }
      # Makes servers answer every request at once with an error. By name, by zone, all, or some at random, such as 3 of all.
      #   - { at: 0s, sinkhole: s3, for: 5s }
      # Makes servers answer a share of requests at once with an error. By name, by zone, all, or some at random, such as 3 of all.
      #   - { at: 0s, errors: s3, share: 100%, for: 5s }
      # Loses a share of the answers of servers. By name, by zone, all, or some at random, such as 3 of all.
      #   - { at: 0s, leak: s3, share: 100%, for: 5s }
      # Calls to other services, after the work at the server and before the answer.
      calls: []
      #   - { service: db, fanOut: 1, need: 2 }
      # together, or in-turn: each waits for the previous one.
      callOrder: together
    # One-way delay between the broker and its clients. Default: none.
    #latency: 1ms
    # Number of messages that are waiting when the consumers start.
    backlog: 0
    # Names of the keys, which Kafka hashes; the most popular first. Default: key-1, key-2 and so on.
    keyNames: []
    # Messages that no consumer can handle. Default: none.
    #poison:
      # Share of all messages.
      #share: 0%
      # The first message from each of these times on.
      #at: []
      # The message crashes its server, which is back after this time. Default: it only fails.
      #crashFor: 5s
    # Times in which the broker is down.
    outages: []
    #   - { at: 20s, for: 10s }
  events:
    # Topics of Kafka with one consumer group.
    kafka:
      # Number of partitions of each topic (num.partitions).
      partitions: 1
      # Number of topics that the group reads; each message goes to one at random.
      topics: 1
      # Whether messages have no key, so that the producer fills one partition at a time (partitioner.ignore.keys).
      ignoreKeys: false
      # With ignoreKeys: what the producer sends to a partition before it changes to another (batch.size).
      batchSize: 16KiB
      # The size of a message. It fills batchSize, and the 1MiB that a consumer reads of one partition before it turns to the next.
      messageSize: 1KiB
      # Time for which the producer keeps a message while the broker is down (delivery.timeout.ms).
      deliveryTimeout: 120s
      # classic: a rebalance waits for all members; consumer: each member changes over by itself, as from Kafka 4.0 (group.protocol).
      groupProtocol: classic
      # range, roundrobin, sticky or cooperative-sticky (partition.assignment.strategy); with groupProtocol consumer: uniform or range (group.remote.assignor). Default: range, or uniform.
      #assignor: cooperative-sticky
      # Time without a heartbeat after which a member is removed (session.timeout.ms, or group.consumer.session.timeout.ms).
      sessionTimeout: 45s
      # Time between heartbeats, by which a member learns of a rebalance (heartbeat.interval.ms). Default: 3s, or 5s with groupProtocol consumer.
      #heartbeatInterval: 3s
      # Time in which a member must have handled what it polled, or it leaves the group (max.poll.interval.ms).
      maxPollInterval: 300s
      # Max number of messages of one poll (max.poll.records).
      maxPollRecords: 500
      # Whether offsets are committed at intervals; otherwise after the messages of each poll (enable.auto.commit).
      enableAutoCommit: true
      # Time between automatic commits, which happen in a poll, and not during a classic rebalance (auto.commit.interval.ms).
      autoCommitInterval: 5s
      # Time for which an empty group waits for further members (group.initial.rebalance.delay.ms).
      initialRebalanceDelay: 3s
      # Whether a consumer that is stopped leaves its group; otherwise its session has to expire.
      leaveGroupOnClose: true
      # Number of times a consumer tries a message that fails, before it goes on to the next. Default: until it succeeds.
      #maxAttempts: 10
      # Time that a consumer waits after a failure, before it polls again.
      backOff: 0s
      # The queue that gets the messages on which a consumer gave up. Default: they are counted and skipped.
      #deadLetterTopic: failed
