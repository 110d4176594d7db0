package dev.drydock.check.schedule.guided;

import java.util.List;

/**
 * Waits in a working group for a moment at which a node has just made a promise, and causes a fault exactly then. Afterwards
 * the others go on without the leader, and every node is asked to read, so that a broken promise shows.
 */
final class Ambushes extends Phases {
    private enum Moment {
        /** A message leaves while its sender is still writing. It arrives, and the sender restarts. */
        SENT_WHILE_WRITING,
        /** A node answers its leader, which may renew a lease. The answer arrives, and the node restarts. */
        ANSWERED_BEFORE_RESTART,
        /** The same, but then the node gets the late replies of an earlier election, such as refusals. */
        ANSWERED_BEFORE_LATE_REPLIES,
        /** A node learns that the members have changed, and all that is in flight is cut off. */
        CHANGED_MEMBERS
    }

    private static final Moment[] MOMENTS = Moment.values();

    /** Null once it has come. */
    private Moment awaited;

    /** The percentage of such moments at which the fault comes. */
    private int taken;

    Ambushes(Plan plan) {
        super(plan);
    }

    @Override
    void run() {
        if (chance(50)) {
            slowDisks();
        }
        for (int left = Mix.any(dice, 2, 3, 4); left > 0; left--) {
            contest();
            awaited = MOMENTS[dice.below(MOMENTS.length)];
            taken = Mix.any(dice, 15, 40, 100);
            int leader = elect(others(List.of()));
            work(leader);
            awaited = null;
            cutOff();
            goOnWithout(leader);
        }
    }

    /** Lets several nodes time out at once, and keeps the replies to them for later. */
    private void contest() {
        List<Integer> rivals = pick(dice.below(members.size() + 1), List.of(), List.of());
        rivals.forEach(driver::fireUntilActive);
        flow(node -> true, among(rivals), () -> dice.onceIn(2 * members.size()));
        hold(rivals::contains);
    }

    /** Keeps the leader busy until the moment has come. One disk may lag meanwhile. */
    private void work(int leader) {
        int lagging = chance(50) ? anyNode() : 0;
        for (int left = 6; left > 0 && awaited != null; left--) {
            if (awaited == Moment.CHANGED_MEMBERS && allows(Fault.OPERATOR)) {
                clients.administer(leader, -1);
            } else if (chance(50)) {
                write(leader, 1);
            }
            beat(leader);
            flow(node -> node != lagging, (from, to) -> true, () -> awaited == null);
        }
    }

    @Override
    void stepped() {
        int node = driver.observer.actor();
        Moment moment = awaited;
        if (moment == null || !hasCome(moment, node) || !chance(taken)) {
            return;
        }
        awaited = null;
        if (moment == Moment.CHANGED_MEMBERS) {
            cutOff();
            return;
        }
        flow(any -> false, (from, to) -> from == node, () -> false);
        if (moment == Moment.ANSWERED_BEFORE_LATE_REPLIES) {
            driver.release(node, driver::deliver);
        } else {
            restart(node);
        }
    }

    private boolean hasCome(Moment moment, int node) {
        return switch (moment) {
            case SENT_WHILE_WRITING -> did(Observer.SENT) && group.node(node).awaitsSync();
            case ANSWERED_BEFORE_RESTART, ANSWERED_BEFORE_LATE_REPLIES ->
                did(Observer.SENT)
                        && group.leader().filter(leader -> leader != node).isPresent();
            case CHANGED_MEMBERS -> did(Observer.CHANGED_MEMBERS);
        };
    }

    private void goOnWithout(int leader) {
        List<Integer> rest = others(List.of(leader));
        if (!rest.isEmpty()) {
            int successor = elect(rest);
            serve(successor, rest);
            if (allows(Fault.OPERATOR) && chance(30)) {
                clients.administer(successor, -1);
            }
        }
        members.forEach(clients::readLatest);
    }
}
