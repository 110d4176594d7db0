package dev.drydock.sim.service.queue.kafka;

import dev.drydock.record.course.QueueStats;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.service.queue.cause.Reason;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** The coordinator of a consumer group. A subclass is a protocol by which partitions change their owner. */
abstract class Group {
    final Kafka kafka;
    final Simulation simulation;
    final List<Member> members = new ArrayList<>();
    /** Consumers that found the broker down. */
    private final Set<KafkaConsumer> waiting = new LinkedHashSet<>();
    /** What is behind the latest change of its members. */
    private Reason reason = Reason.REBALANCE;

    Group(Kafka kafka) {
        this.kafka = kafka;
        this.simulation = kafka.parts.simulation();
    }

    /** A member has been added. */
    abstract void joined(Member member, String why);

    /** A member has been removed. */
    abstract void left(Member member, String why);

    /** A heartbeat that was {@linkplain Member#awaitHeartbeat awaited} has arrived. */
    abstract void heartbeat(Member member);

    /** A member polls: only now can it give up partitions or take new ones. */
    abstract void polls(Member member);

    /** Goes on with what the outage of the broker has held up. */
    abstract void continues();

    /** Returns the root cause of the present or the last rebalance. */
    final Reason reason() {
        return reason;
    }

    /** A rebalance that has to wait for a member in trouble is due to that trouble, whatever began it. */
    private void changes(Reason why) {
        if (why != Reason.REBALANCE) {
            reason = why;
            kafka.partitions.forEach(partition -> partition.lane.reinterpret(Reason.REBALANCE, why));
        } else if (reason != why && kafka.partitions.stream().allMatch(partition -> partition.owner != null)) {
            reason = why;
        }
    }

    /** Adds a member; the reason is why its consumer was removed before, or {@link Reason#REBALANCE}. */
    final Member join(KafkaConsumer consumer, Reason why) {
        changes(why);
        Member member = new Member(kafka, consumer);
        members.add(member);
        joined(member, consumer.name() + " joined");
        return member;
    }

    final void remove(Member member, Reason root, String why) {
        changes(root);
        member.end(root, why);
        members.remove(member);
        left(member, why);
    }

    /** Wakes a consumer when the broker is back. */
    final void awaitBroker(KafkaConsumer consumer) {
        waiting.add(consumer);
    }

    final void resume() {
        members.forEach(Member::brokerIsBack);
        continues();
        List<KafkaConsumer> all = List.copyOf(waiting);
        waiting.clear();
        all.forEach(KafkaConsumer::wake);
    }

    /** Counts a rebalance, unless it only sets up the steady state in which a trial starts. */
    final void rebalances(String why) {
        if (simulation.now() > 0) {
            kafka.parts.ledger().stats().count(QueueStats.Event.REBALANCE, simulation.now());
            kafka.parts.ledger().causes().rebalances(reason);
            kafka.parts.remark("a rebalance begins, because " + why);
        }
    }

    /**
     * Sets {@link Member#assigned} of all members, which are ordered by their servers in place of their ids.
     *
     * @param before returns what a member would like to keep
     */
    final void assign(Function<Member, List<Integer>> before) {
        members.sort(Comparator.comparingInt(
                        (Member member) -> member.consumer.server().number())
                .thenComparingInt(member -> member.consumer.core()));
        List<List<Integer>> after = Assignors.assign(
                kafka.spec.strategy(),
                kafka.spec.topics(),
                kafka.spec.partitions(),
                members.stream().map(before).toList());
        for (int i = 0; i < members.size(); i++) {
            members.get(i).assigned = after.get(i);
        }
    }
}
