package dev.drydock.check.schedule;

import dev.drydock.engine.node.Deadlines;
import dev.drydock.protocol.ClientRequest;
import java.util.List;

/** Takes the steps of a fair run directly on a group, and can list them as events, each just before it happens. */
final class FairSteps extends FairRun {
    /** Clients wait until the longest timer can have fired this often; a word in {@link FairEnding#NO_PROGRESS}. */
    private static final int TIMEOUTS = 4;

    /** Null if the steps are not listed. */
    private final List<Event> listed;

    FairSteps(Group<?, ?> group) {
        this(group, null);
    }

    FairSteps(Group<?, ?> group, List<Event> listed) {
        super(group);
        this.listed = listed;
    }

    /** Restores all links, and starts all nodes. */
    void endFaults() {
        group.mend();
        if (listed != null) {
            listed.add(new Action.StartAll());
        }
        group.startAll();
    }

    @Override
    protected void request(int node, ClientRequest request) {
        if (listed != null) {
            listed.add(new Action.Ask(node, request));
        }
        group.request(node, request);
    }

    @Override
    protected boolean fireNext() {
        GroupNode<?, ?> next = group.node(1);
        for (int number = 2; number <= group.size(); number++) {
            next = group.node(number).due.next() < next.due.next() ? group.node(number) : next;
        }
        if (next.due.next() == Deadlines.NEVER) {
            return false;
        }
        long wait = Math.max(0, next.due.next() - group.nowNanos());
        if (listed != null) {
            listed.add(new Action.Pass(wait));
            listed.add(new Action.Timeout(next.id().number(), next.due.nextName()));
        }
        group.pass(wait);
        group.timeout(next.id().number(), next.due.nextName());
        return true;
    }

    @Override
    protected void settle() {
        for (int guard = 0; guard < Group.ENDLESS; guard++) {
            boolean busy = group.waiting() > 0;
            for (int number = 1; number <= group.size(); number++) {
                if (group.node(number).awaitsSync()) {
                    if (listed != null) {
                        listed.add(new Action.Sync(number));
                    }
                    group.sync(number);
                    busy = true;
                }
            }
            if (!busy) {
                return;
            }
            deliverAll();
        }
        throw new IllegalStateException("the group never settles");
    }

    /** Delivers every message, including those that are sent in response. */
    void deliverAll() {
        for (int guard = 0; group.waiting() > 0; guard++) {
            // Waiting messages count too, because each delivery takes time in proportion to their number.
            if (guard + group.waiting() > Group.ENDLESS) {
                throw new IllegalStateException("the messages never end");
            }
            if (listed != null) {
                listed.add(group.meeting(Action.Fate.DELIVER, 0));
            }
            group.deliver(0);
        }
    }

    @Override
    protected boolean isShortForTimers(long nanos) {
        return nanos / TIMEOUTS < group.longestTimerNanos();
    }
}
