package dev.drydock.sim.service.queue.kafka;

import dev.drydock.engine.Timer;
import dev.drydock.record.Evidence;
import dev.drydock.sim.service.spec.KafkaSpec;
import java.util.List;

/**
 * The classic protocol. Members learn of a rebalance by their next heartbeat, and join it in their next poll; it ends when all have joined.
 * With an eager assignor, each gives up all its partitions before it joins. With the cooperative one it keeps them, and gives up only those
 * that are to move once the rebalance has ended; a second rebalance gives them to their new owners.
 */
final class ClassicGroup extends Group {
    /** What the last join and the round that spreads the assignment take, besides their round trips. */
    private static final long SYNC_NANOS = 10_000_000;

    private final boolean cooperative;
    private final Timer initialDelay = simulation.timer(this::endDelay);
    private final Timer sync = simulation.timer(this::complete);
    private final Timer timeout = simulation.timer(this::removeLate);
    private boolean rebalancing;
    /** Number of members that have joined the present rebalance. */
    private int joined;
    /** Whether a further member came during the initial delay, which extends it. */
    private boolean extend;

    ClassicGroup(Kafka kafka) {
        super(kafka);
        this.cooperative = kafka.spec.strategy() == KafkaSpec.Assignor.COOPERATIVE_STICKY;
    }

    @Override
    void joined(Member member, String why) {
        extend = initialDelay.isArmed();
        if (members.size() == 1 && simulation.now() > 0) {
            initialDelay.arm(kafka.spec.initialRebalanceDelayNanos());
        }
        join(member, why);
    }

    private void join(Member member, String why) {
        member.joined = true;
        joined++;
        begin(why);
    }

    @Override
    void left(Member member, String why) {
        joined -= member.joined ? 1 : 0;
        if (members.isEmpty()) {
            kafka.parts.remark("the group is empty, because " + why);
            rebalancing = false;
            List.of(initialDelay, sync, timeout).forEach(Timer::cancel);
        } else {
            if (rebalancing) {
                kafka.parts.remark(why);
            }
            begin(why);
        }
    }

    private void begin(String why) {
        if (!rebalancing) {
            rebalancing = true;
            rebalances(why);
            timeout.arm(kafka.spec.maxPollIntervalNanos());
            members.stream().filter(member -> !member.joined).forEach(Member::awaitHeartbeat);
        }
        continues();
    }

    @Override
    void continues() {
        if (rebalancing && !timeout.isArmed()) {
            timeout.arm(kafka.spec.maxPollIntervalNanos());
        }
        if (isComplete() && !sync.isArmed()) {
            sync.arm(
                    simulation.now() == 0
                            ? 0
                            : SYNC_NANOS + 2 * kafka.parts.latency().roundTrip());
        }
    }

    private boolean isComplete() {
        return rebalancing && joined == members.size() && !initialDelay.isArmed() && !kafka.isDown();
    }

    private void endDelay() {
        if (extend) {
            extend = false;
            initialDelay.arm(kafka.spec.initialRebalanceDelayNanos());
        }
        continues();
    }

    @Override
    void heartbeat(Member member) {
        if (rebalancing && !member.joined) {
            member.told = true;
            member.consumer.wake();
        }
    }

    @Override
    void polls(Member member) {
        boolean revoked = member.granted != null && member.own(member.granted);
        member.granted = null;
        if (revoked || member.told) {
            member.told = false;
            if (cooperative) {
                member.commit();
            } else {
                member.own(List.of());
            }
            join(member, member.consumer.name() + " gave up partitions");
        }
    }

    private void removeLate() {
        if (!kafka.isDown()) {
            members.stream()
                    .filter(member -> !member.joined)
                    .toList()
                    .forEach(member -> remove(
                            member, member.consumer.name() + " did not join the rebalance within maxPollInterval"));
        }
    }

    private void complete() {
        if (!isComplete()) {
            return;
        }
        rebalancing = false;
        joined = 0;
        timeout.cancel();
        assign();
        for (Member member : members) {
            member.joined = false;
            member.granted = member.obtainable(member.assigned);
            member.restartHeartbeats();
        }
        if (simulation.now() > 0) {
            kafka.parts.remark("the rebalance ends with " + new Evidence(members.size(), "member").words());
        }
        List.copyOf(members).forEach(member -> member.consumer.wake());
    }
}
