package dev.drydock.sim.service.queue.kafka;

import dev.drydock.engine.Timer;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.service.queue.IntQueue;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.List;

/**
 * One membership of a consumer in its group: its partitions, heartbeats and session. It can outlive its consumer, until the session
 * expires. Heartbeats are events only when they have something to report.
 */
final class Member {
    final KafkaConsumer consumer;
    /** False once the coordinator has removed it. */
    boolean active = true;
    /** What the assignor gave it last. */
    List<Integer> assigned = List.of();
    /** Whether a heartbeat has told it of a change, on which it acts in its next poll. */
    boolean told;
    /** Whether it has joined, and waits for an assignment. */
    boolean joined;
    /** Classic protocol: the partitions that it has from its next poll on; null if nothing changes. */
    List<Integer> granted;

    private final Kafka kafka;
    private final Simulation simulation;
    private final Timer heartbeat;
    private final Timer session;
    private final ArrayDeque<Partition> fetchable = new ArrayDeque<>();
    private final ArrayDeque<Partition> uncommitted = new ArrayDeque<>();
    private List<Partition> owned = List.of();
    /** The time of one of its heartbeats. */
    private long beat;

    private boolean silent;
    /** Whether a heartbeat that had something to report could not be sent. */
    private boolean missed;

    Member(Kafka kafka, KafkaConsumer consumer) {
        this.kafka = kafka;
        this.consumer = consumer;
        this.simulation = kafka.parts.simulation();
        this.heartbeat = simulation.timer(this::heartbeat);
        this.session = simulation.timer(this::expire);
        restartHeartbeats();
    }

    /** Lets its heartbeats count from now. In the steady state at the start of a trial, they have any phase. */
    void restartHeartbeats() {
        beat = simulation.now() == 0 ? -kafka.parts.random().nextLong(kafka.spec.heartbeatNanos()) : simulation.now();
    }

    private long sinceHeartbeat() {
        return (simulation.now() - beat) % kafka.spec.heartbeatNanos();
    }

    /** Has its next heartbeat reported to the group. */
    void awaitHeartbeat() {
        if (!heartbeat.isArmed()) {
            heartbeat.arm(kafka.spec.heartbeatNanos() - sinceHeartbeat());
        }
    }

    private void heartbeat() {
        missed = silent || kafka.isDown();
        if (!missed) {
            kafka.group.heartbeat(this);
        }
    }

    /** Stops its heartbeats, or lets them go on. */
    void silent(boolean now) {
        if (active && silent != now) {
            silent = now;
            owned.forEach(partition -> partition.pause(now));
            if (now) {
                session.arm(kafka.spec.sessionTimeoutNanos() - sinceHeartbeat());
            } else {
                session.cancel();
                resend();
            }
        }
    }

    private void resend() {
        if (missed) {
            heartbeat.arm(0);
        }
    }

    private void expire() {
        if (!kafka.isDown()) {
            kafka.group.remove(this, "the session of " + consumer.name() + " expired");
        }
    }

    /** Notes that the broker is back, which starts every session anew. */
    void brokerIsBack() {
        if (silent) {
            session.arm(kafka.spec.sessionTimeoutNanos());
        }
        resend();
    }

    /** Notes that one of its partitions may have messages to fetch. */
    void offer(Partition partition) {
        if (!partition.fetchable && partition.unread() > 0) {
            partition.fetchable = true;
            fetchable.add(partition);
        }
    }

    /** Adds messages to an empty batch, partition by partition, and the partition of each to a second list. */
    void fetch(int most, IntQueue rows, IntQueue partitions) {
        for (int turns = fetchable.size(); turns > 0 && rows.size() < most; turns--) {
            Partition partition = fetchable.poll();
            int count = Math.min(partition.unread(), most - rows.size());
            for (int place = 0; place < count; place++) {
                rows.add(partition.unread(place));
                partitions.add(partition.number);
            }
            partition.fetchable = false;
            if (count < partition.unread()) {
                offer(partition);
            }
        }
    }

    /** Notes that it has finished the next message of a partition. */
    void advance(Partition partition) {
        if (partition.advance()) {
            uncommitted.add(partition);
        }
    }

    boolean hasUncommitted() {
        return !uncommitted.isEmpty();
    }

    /** Commits what it has finished. */
    void commit() {
        while (!uncommitted.isEmpty()) {
            uncommitted.poll().commit();
        }
    }

    /** Commits, and changes over to these partitions, which have no other owner. Returns true if it gave any up. */
    boolean own(List<Integer> numbers) {
        commit();
        BitSet keeps = new BitSet();
        numbers.forEach(keeps::set);
        boolean revoked = false;
        for (Partition partition : owned) {
            partition.fetchable = false;
            if (!keeps.get(partition.number)) {
                partition.release("its partition was revoked");
                revoked = true;
            }
        }
        fetchable.clear();
        owned = numbers.stream().map(kafka.partitions::get).toList();
        for (Partition partition : owned) {
            partition.owner = this;
            partition.pause(false);
            offer(partition);
        }
        return revoked;
    }

    /** Returns true if it has exactly these partitions. */
    boolean owns(List<Integer> numbers) {
        return owned.stream().map(partition -> partition.number).toList().equals(numbers);
    }

    /** Returns those of these partitions that no other member has. */
    List<Integer> obtainable(List<Integer> numbers) {
        return numbers.stream()
                .filter(number ->
                        kafka.partitions.get(number).owner == null || equals(kafka.partitions.get(number).owner))
                .toList();
    }

    /** Ends the membership. What it has not committed will be delivered again. */
    void end(String why) {
        active = false;
        heartbeat.cancel();
        session.cancel();
        owned.forEach(partition -> partition.release("its offset was not committed when " + why));
        owned = List.of();
        fetchable.clear();
        uncommitted.clear();
    }
}
