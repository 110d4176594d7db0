package dev.drydock.check.schedule.contract;

import dev.drydock.check.schedule.Action;
import dev.drydock.check.schedule.Event;
import dev.drydock.check.schedule.Group;
import dev.drydock.check.schedule.Odds;
import dev.drydock.check.schedule.guided.Driver;
import dev.drydock.protocol.Message;
import java.util.List;
import java.util.Optional;

/** Tests the promise Makes Progress. All its timers fire within the ranges that the protocol has set. */
final class Liveness<S, M extends Message, O extends Record> {
    /** A group that can work acknowledges more than these writes while it heals. */
    private static final int WRITES = 10;

    /** Number of guided schedules for each plain one; they are much shorter. */
    private static final int GUIDED = 5;

    /** Far less than any timeout. */
    private static final long DELAY_NANOS = 10_000;

    /** Number of events that a script shows of a group that goes in circles. */
    private static final int CIRCLES = 60;

    /** A leader must last for this number of the longest timeouts. */
    private static final int REIGN = 5;

    private final Subject<S, M, O> subject;
    private final int schedules;

    Liveness(Subject<S, M, O> subject, int schedules) {
        this.subject = subject;
        this.schedules = schedules;
    }

    /** @param isRaft whether a majority must be enough, a leader must last, and it must finish its work without further requests */
    Finding finding(boolean isRaft) {
        Odds odds = subject.odds();
        int few = Math.max(1, schedules / 6);
        boolean endsQuietly = isRaft && subject.displayFitsRaft();
        Schedules<S, M, O> all = new Schedules<>(
                        endsQuietly ? subject.withRaftLaws() : subject, () -> new EffectRules<>(subject))
                .stories(schedules, driver -> afterFaults(driver, odds))
                .also("with equal delays", size -> size > 1 ? 1 : 0, this::inLockstep)
                .also("with a split vote", size -> size > 1 ? 1 : 0, this::afterSplitVote)
                .also("in which a node that is behind times out first", size -> size > 1 ? few : 0, this::withHastyNode)
                .also("with a minority down", size -> isRaft && size > 2 ? few : 0, this::withMajority)
                .guided(GUIDED * schedules, true);
        return (endsQuietly ? all.withLulls(schedules / 2) : all).finding("");
    }

    private void afterFaults(Driver<S, M> driver, Odds odds) {
        Group<S, M> group = driver.group;
        driver.atRandom(odds, Promises.EVENTS);
        int before = group.acknowledged();
        Calm calm = new Calm(driver);
        calm.heal();
        int more = group.acknowledged() - before;
        // Clients that know of no leader ask each node in turn, although only one may take writes.

        if (more <= (group.leader().isPresent() ? WRITES : WRITES / group.size())) {
            throw new Unmet("after all faults ended, only " + more + " writes were acknowledged");
        }
        Promises.requireApplied(driver, Promises.applied(driver, 1), "was applied by n1");
        if (!calm.reads()) {
            throw new Unmet("after all faults ended, writes were acknowledged, but no read was answered");
        }
    }

    private void inLockstep(Driver<S, M> driver) {
        driver.perform(new Action.StartAll());
        requireWrite(driver, DELAY_NANOS, """
                no write is ever acknowledged if all nodes start together and all messages take the
                same time. If timers that fire together split the vote, draw each from a range:
                effects.setTimer(timer, min, max) with max well above min.""");
    }

    private void afterSplitVote(Driver<S, M> driver) {
        driver.perform(new Action.StartAll());
        driver.nodes().forEach(node -> driver.nextTimeout(any -> any == node).ifPresent(driver::perform));
        requireWrite(driver, 0, """
                no write is ever acknowledged once the timers of all nodes have fired together. A
                candidate that does not win must set its timer again, and then start a new election.""");
    }

    /** A node that has missed a write cannot lead in some protocols. It must not keep the others from trying. */
    private void withHastyNode(Driver<S, M> driver) {
        Calm calm = new Calm(driver);
        calm.mended().writes();
        int hasty = 1 + (calm.lastAsked() + driver.dice.below(driver.group.size() - 1)) % driver.group.size();
        driver.perform(new Action.Crash(hasty));
        calm.tries();
        driver.crashAll();
        driver.perform(new Event.DropAll());
        driver.hurry(hasty);
        calm.mended();
        requireWrite(
                driver,
                0,
                "no write is ever acknowledged if n" + hasty + ", which has missed a write, always times out first,\n"
                        + """
                although all nodes run and no message is lost. If it restarts the timers of the
                others, they never stand for election. In Raft, a node restarts its election timer
                only when it stands, grants a vote, or hears from the current leader; not when it
                refuses a vote or only learns of a higher term.""");
    }

    private void withMajority(Driver<S, M> driver) {
        Group<S, M> group = driver.group;
        Calm calm = new Calm(driver);
        calm.mended().writes();
        int leader = calm.lastAsked();
        Optional<Long> term = group.node(leader).leads();
        calm.rest(REIGN * driver.longestTimerNanos());
        if (!group.node(leader).leads().equals(term)) {
            throw new Unmet(
                    "n" + leader + " lost its leadership without any fault. A leader must send heartbeats more often"
                            + "\nthan the shortest election timeout, and each must restart its receiver's timer.");
        }
        int first = driver.dice.onceIn(3) ? driver.anyNode() : leader;
        int voters =
                group.size() - subject.provider().learners(subject.options()).size();
        for (int down = 0; down < (voters - 1) / 2; down++) {
            driver.perform(new Action.Crash(1 + (first - 1 + down) % group.size()));
        }
        requireWrite(
                driver,
                0,
                "no write is ever acknowledged while a minority is down, although the others hear each other");
    }

    private void requireWrite(Driver<S, M> driver, long delayNanos, String otherwise) {
        int before = driver.events().size();
        if (!new Calm(driver, delayNanos).writes()) {
            List<Event> events = driver.events();
            throw new Unmet(otherwise, events.subList(0, Math.min(events.size(), before + CIRCLES)));
        }
    }
}
