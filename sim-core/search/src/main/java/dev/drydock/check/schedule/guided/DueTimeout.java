package dev.drydock.check.schedule.guided;

import dev.drydock.check.schedule.Action;
import dev.drydock.check.schedule.Event;
import dev.drydock.check.schedule.Group;
import dev.drydock.protocol.TimerName;

/**
 * Fires a timer only if its time has come. A shortened schedule therefore keeps the time that passes before it, without
 * which a correct lease would fail too.
 */
public record DueTimeout(int node, TimerName timer) implements Event {
    @Override
    public boolean perform(Group<?, ?> group) {
        return group.node(node).dueNanos(timer) <= group.nowNanos() && new Action.Timeout(node, timer).perform(group);
    }

    @Override
    public String toString() {
        return new Action.Timeout(node, timer).toString();
    }
}
