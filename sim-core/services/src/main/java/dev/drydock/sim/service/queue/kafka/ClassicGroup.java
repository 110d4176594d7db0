package dev.drydock.sim.service.queue.kafka;

import dev.drydock.engine.Timer;
import dev.drydock.engine.balance.QueueWitness.Notice;
import dev.drydock.protocol.text.CountText;
import dev.drydock.sim.service.queue.cause.Reason;
import dev.drydock.sim.service.queue.kafka.Member.Stage;
import java.util.List;
import java.util.TreeSet;

/**
 * The classic protocol. Members learn of a rebalance by their next heartbeat, and join it in their next poll; it ends when all have joined.
 * With an eager assignor, each gives up all its partitions before it joins. With the cooperative one it keeps them, and gives up only those
 * that are to move once the rebalance has ended; a second rebalance gives them to their new owners.
 *
 * <p>The Java client takes part only while it is in {@code poll}. With nothing to return it stays there, and answers at once. A cooperative
 * member that has messages returns them instead of waiting, so each step costs it a poll: committing, joining, asking for the assignment,
 * and taking it. All wait for the third step of the leader, which computes the assignment.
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
    /** When the initial delay ends at the latest. */
    private long delayEnds;
    /** The first member, until it leaves; null from then until all have joined. */
    private Member leader;

    ClassicGroup(Kafka kafka) {
        super(kafka);
        this.cooperative = kafka.spec.strategy() == KafkaSpec.Assignor.COOPERATIVE_STICKY;
    }

    @Override
    void joined(Member member, String why) {
        extend = initialDelay.isArmed();
        leader = members.size() == 1 ? member : leader;
        if (members.size() == 1 && simulation.now() > 0) {
            initialDelay.arm(kafka.spec.initialRebalanceDelayNanos());
            delayEnds = simulation.now() + kafka.spec.maxPollIntervalNanos();
        }
        join(member, why);
    }

    @Override
    boolean mayReplace(Member before) {
        return true;
    }

    /** It gets the last assignment again, unless that is still being made or needs a second rebalance. */
    @Override
    void replaces(Member member, Member before) {
        boolean settled = !rebalancing
                && leader.stage() != Stage.ANSWERED
                && before.stage() != Stage.PREPARED
                && new TreeSet<>(before.granted).containsAll(before.owned());
        joined -= before.stage() == Stage.JOINED ? 1 : 0;
        leader = before.equals(leader) ? member : leader;
        if (settled) {
            member.moves(Stage.GRANTED);
            member.assign(before.assigned());
            member.granted = before.granted;
        } else {
            join(member, member.consumer.name() + " came back before the last one was over");
        }
    }

    private void join(Member member, String why) {
        member.moves(Stage.JOINED);
        member.told = false;
        joined++;
        begin(member, why);
    }

    @Override
    void left(Member member, String why) {
        joined -= member.stage() == Stage.JOINED ? 1 : 0;
        leader = member.equals(leader) ? null : leader;
        if (members.isEmpty()) {
            remark(Notice.Kind.REBALANCE_ENDS, member, "the group is empty, because " + why);
            rebalancing = false;
            expiries.stopsWaiting();
            List.of(initialDelay, sync, timeout).forEach(Timer::cancel);
        } else {
            if (rebalancing) {
                remark(Notice.Kind.OTHER, member, why);
            }
            begin(member, why);
        }
    }

    private void begin(Member member, String why) {
        if (!rebalancing) {
            rebalancing = true;
            rebalances(member, why);
            timeout.arm(kafka.spec.maxPollIntervalNanos());
            late().forEach(Member::awaitHeartbeat);
            answerSyncing(Stage.PREPARED);
        }
        continues();
    }

    private List<Member> late() {
        return members.stream().filter(member -> member.stage() != Stage.JOINED).toList();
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
        if (extend && simulation.now() < delayEnds) {
            extend = false;
            initialDelay.arm(Math.min(kafka.spec.initialRebalanceDelayNanos(), delayEnds - simulation.now()));
        }
        continues();
    }

    @Override
    void heartbeat(Member member) {
        if (rebalancing && member.stage() != Stage.JOINED) {
            member.told = true;
            member.wake();
        }
    }

    @Override
    void polls(Member member) {
        if (member.stage() == Stage.ANSWERED) {
            askForAssignment(member);
            if (member.hasMessages()) {
                return;
            }
        }
        if (member.stage() == Stage.GRANTED) {
            member.moves(Stage.STABLE);
            member.told |= member.own(member.granted);
            member.consumer.restartAutoCommit();
        }
        if (member.stage() == Stage.STABLE && member.told) {
            member.moves(Stage.PREPARED);
            member.commit();
            if (!cooperative) {
                member.own(List.of());
            } else if (kafka.spec.enableAutoCommit() && member.hasMessages()) {
                return;
            }
        }
        if (member.stage() == Stage.PREPARED) {
            join(member, member.consumer.name() + " gave up partitions");
        }
    }

    private void askForAssignment(Member member) {
        if (rebalancing) {
            member.moves(Stage.PREPARED);
        } else if (member.equals(leader)) {
            if (simulation.now() > 0) {
                kafka.parts.remark(
                        Notice.Kind.REBALANCE_ENDS,
                        -1,
                        "the rebalance ends with " + CountText.grouped(members.size(), "member"));
            }
            member.moves(Stage.GRANTED);
            answerSyncing(Stage.GRANTED);
        } else {
            member.moves(leader.stage() == Stage.ANSWERED ? Stage.SYNCING : Stage.GRANTED);
        }
    }

    /** Moves on the members that wait for the leader. */
    private void answerSyncing(Stage next) {
        List<Member> waiting = members.stream()
                .filter(member -> member.stage() == Stage.SYNCING)
                .toList();
        waiting.forEach(member -> member.moves(next));
        waiting.forEach(Member::wake);
    }

    private void removeLate() {
        expiries.stopsWaiting();
        if (kafka.isDown()) {
            return;
        }
        if (!rebalancing) {
            remove(members.stream()
                    .filter(member -> member.stage() == Stage.ANSWERED)
                    .toList());
        } else if (!kafka.spec.groupInstanceId()) {
            remove(late());
        } else if (joined > 0 && joined < members.size()) {
            completeWithoutLate();
        } else {
            continues();
        }
    }

    private void remove(List<Member> late) {
        late.forEach(member -> remove(
                member,
                member.consumer.lateness(member),
                member.consumer.name() + " did not join the rebalance within maxPollInterval"));
    }

    /** Static members that are late stay, and get partitions. They are removed unless they ask for them within the same time again. */
    private void completeWithoutLate() {
        for (Member member : late()) {
            Reason why = member.consumer.lateness(member);
            changes(why);
            member.lapse(why);
            if (!cooperative) {
                member.own(List.of());
            }
        }
        leader = members.stream()
                .filter(member -> member.stage() == Stage.JOINED)
                .findFirst()
                .orElseThrow();
        initialDelay.cancel();
        answer();
        if (!rebalancing) {
            timeout.arm(kafka.spec.maxPollIntervalNanos());
        }
    }

    private void complete() {
        if (isComplete()) {
            answer();
        }
    }

    private void answer() {
        expiries.rebalanced(simulation.now());
        rebalancing = false;
        joined = 0;
        timeout.cancel();
        assign(member -> cooperative ? member.owned() : member.assigned());
        leader = leader == null ? members.getFirst() : leader;
        for (Member member : members) {
            member.moves(Stage.ANSWERED);
            member.granted = member.obtainable(member.assigned());
            member.restartHeartbeats();
        }
        members.stream().filter(member -> !member.equals(leader)).toList().forEach(Member::wake);
        leader.wake();
    }
}
