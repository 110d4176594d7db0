package dev.drydock.check.schedule.guided;

import dev.drydock.check.schedule.Action;
import dev.drydock.check.schedule.Dice;
import dev.drydock.check.schedule.Group;
import dev.drydock.protocol.TimerName;
import java.util.Optional;

/** Fires the timers of a schedule: at any time or, if time matters, after letting it pass until they are due. */
final class Timers {
    private final Driver<?, ?> driver;
    private final Group<?, ?> group;
    private final Mix mix;
    private final Dice dice;

    Timers(Driver<?, ?> driver, Mix mix) {
        this.driver = driver;
        this.group = driver.group;
        this.mix = mix;
        this.dice = driver.dice;
    }

    /**
     * Fires a timer of this node: usually once, sometimes twice, and sometimes on the other nodes first. If time matters,
     * it may take another node's. Returns the node whose timer fired last; 0 if none did.
     */
    int fire(int node) {
        if (driver.timeMatters() && dice.below(100) < mix.punctual) {
            return fireFirst();
        }
        TimerName chosen = null;
        int total = 0;
        for (TimerName timer : group.node(node).timers()) {
            int weight = mix.timerWeight(timer.ordinal());
            total += weight;
            chosen = dice.below(total) < weight ? timer : chosen;
        }
        if (chosen == null) {
            return 0;
        }
        int form = dice.below(8);
        for (int other = 1; form == 0 && other <= group.size(); other++) {
            if (other != node) {
                driver.fire(other, chosen);
            }
        }
        if (form == 1 || form == 2) {
            driver.fire(node, chosen);
        }
        driver.fire(node, chosen);
        return node;
    }

    /** Fires the first timer that is due on a node that does not lead, so that leaders change as soon as they can. */
    int fireFirst() {
        Optional<Action.Timeout> first =
                driver.nextTimeout(node -> group.node(node).leads().isEmpty());
        first.ifPresent(timeout -> driver.fire(timeout.node(), timeout.timer()));
        return first.map(Action.Timeout::node).orElse(0);
    }
}
