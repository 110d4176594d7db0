package dev.drydock.check.schedule.guided;

import dev.drydock.check.schedule.Action;
import dev.drydock.check.schedule.Dice;
import dev.drydock.check.schedule.Event;
import dev.drydock.check.schedule.Group;

/** Causes the faults of single nodes: crashes, corrupt journals and clocks that jump. */
final class Troubles {
    private static final long DAY = 86_400_000_000_000L;

    private final Driver<?, ?> driver;
    private final Group<?, ?> group;
    private final long errorNanos;
    private final Dice dice;

    Troubles(Driver<?, ?> driver) {
        this.driver = driver;
        this.group = driver.group;
        this.errorNanos = driver.time.errorNanos();
        this.dice = driver.dice;
    }

    /** Crashes a node, and usually restarts it at once. */
    void crash(int node) {
        stop(node);
        if (dice.below(5) > 0) {
            driver.perform(new Action.Start(node));
        }
    }

    /** Restarts a node without the end of its journal, unless another node has lost its own. */
    void corrupt(int node) {
        int records = group.node(node).journal().size();
        if (driver.mayCorrupt(node) && records > 0) {
            driver.inflict(Fault.CRASH, new Action.Crash(node));
            int kept = dice.below(2) == 0 ? records - 1 : dice.below(records);
            driver.inflict(Fault.CORRUPTION, new Event.Corrupt(node, kept));
            driver.perform(new Action.Start(node));
        }
    }

    /** Lets a clock fall behind by the whole error once, or sets it back further than a schedule lasts. */
    void jumpClock(int node) {
        boolean exact = group.node(node).clockNanos() == group.nowNanos();
        if (exact && errorNanos > 0 && dice.below(3) > 0) {
            driver.inflict(Fault.CLOCK_JUMP, new Action.JumpClock(node, -errorNanos));
        } else {
            driver.inflict(Fault.CLOCK_JUMP, new Action.JumpClock(node, -DAY));
        }
    }

    /** Returns a node to crash: this one, unless a look at a few finds one that has unfinished writes to lose. */
    int victim(int node) {
        for (int tries = 0; tries < group.size() && driver.hasSlowDisks(); tries++) {
            int other = tries == 0 ? node : 1 + dice.below(group.size());
            if (group.node(other).awaitsSync()) {
                return other;
            }
        }
        return node;
    }

    /** Crashes a node. Channels that otherwise lose nothing may lose the last messages that it sent. */
    void stop(int node) {
        driver.inflict(Fault.CRASH, new Action.Crash(node));
        int percent = group.channels().closeAtCrash() ? Mix.any(dice, 0, 50, 100) : 0;
        for (int place = group.waiting() - 1; place >= 0 && percent > 0; place--) {
            if (group.messages().get(place).from().number() == node && dice.below(100) < percent) {
                driver.perform(group.meeting(Action.Fate.LOSE, place));
            }
        }
    }
}
