package dev.drydock.sim.service.queue.kafka;

import dev.drydock.engine.Timer;
import java.util.List;

/**
 * The protocol {@code consumer} (KIP-848). The coordinator computes a new assignment at once, and no member waits for all others: each
 * learns its part by a heartbeat, gives up partitions in its next poll, and gets a new one once the previous owner has given it up.
 */
final class IncrementalGroup extends Group {
    /** The time for each member by which assignments are at least apart, so that a wave of changes in a large group needs few. */
    private static final long PACE_NANOS = 10_000;

    /** Changes of one instant lead to one assignment. */
    private final Timer change = simulation.timer(this::reassign);
    /** When the members last changed, and when it last made an assignment. */
    private long changed;

    private long assigned;

    IncrementalGroup(Kafka kafka) {
        super(kafka);
    }

    @Override
    void joined(Member member, String why) {
        // The answer to its first heartbeat has the partitions that are free.
        member.moves(Member.Stage.JOINED);
        left(member, why);
    }

    /** The name of a member that has crashed stays taken until its session expires. */
    @Override
    boolean mayReplace(Member before) {
        return before.away;
    }

    @Override
    void replaces(Member member, Member before) {
        member.moves(before.stage());
        member.assign(before.assigned());
        member.told = true;
    }

    @Override
    void left(Member member, String why) {
        long now = simulation.now();
        if (!change.isArmed() || now > changed) {
            rebalances(member, why);
        }
        changed = now;
        if (!change.isArmed()) {
            change.arm(now == assigned ? 0 : Math.max(0, assigned + PACE_NANOS * members.size() - now));
        }
    }

    private void reassign() {
        assigned = simulation.now();
        if (members.isEmpty()) {
            return;
        }
        assign(Member::assigned);
        for (Member member : List.copyOf(members)) {
            if (member.stage() == Member.Stage.JOINED) {
                member.moves(Member.Stage.STABLE);
                heartbeat(member);
            } else {
                member.awaitHeartbeat();
            }
        }
    }

    @Override
    void heartbeat(Member member) {
        member.told = true;
        member.wake();
    }

    @Override
    void polls(Member member) {
        if (member.told) {
            member.told = false;
            List<Integer> obtainable = member.obtainable(member.assigned());
            if (!member.owned().equals(obtainable)) {
                member.commit();
                member.own(obtainable);
            }
            if (obtainable.size() < member.assigned().size()) {
                member.awaitHeartbeat();
            }
        }
    }

    @Override
    void continues() {
        // Only heartbeats were held up, and members send them again.
    }
}
