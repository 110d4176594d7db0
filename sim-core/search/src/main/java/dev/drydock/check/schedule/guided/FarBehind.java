package dev.drydock.check.schedule.guided;

import java.util.List;

/**
 * Lets a minority miss many writes, catch up, and then take over. That reaches the code for batches, full windows, snapshots
 * and long conflicting tails.
 */
class FarBehind extends Phases {
    private static final int MOST_HEARTBEATS = 6;

    private int leader;
    private int writes;

    /** The timeouts that have sent something since any node last wrote or applied. */
    private int fruitless;

    private boolean isAtRest;

    FarBehind(Plan plan) {
        super(plan);
    }

    @Override
    void run() {
        begin(dice.below(4));
        fallBehind(Mix.any(dice, 6, 12, 20, 70), chance(50));
        fallBehind(Mix.any(dice, 3, 6, 12), chance(50));
        rest();
    }

    /** Elects a leader, which replicates this number of writes to all. */
    final void begin(int count) {
        leader = elect(others(List.of()));
        replicate(count, members);
    }

    /** @param changesLeader whether those that are behind return to a new leader, which must find out what they lack */
    final void fallBehind(int missed, boolean changesLeader) {
        List<Integer> ahead;
        if (chance(40)) {
            // The leader itself falls behind, with writes that must be undone.
            ahead = majorityWithout(List.of(leader));
            replicate(1 + dice.below(Math.min(missed, 12)), others(ahead));
            leader = elect(ahead);
        } else {
            ahead = pick(majority, List.of(leader), List.of());
        }
        replicate(missed, ahead);
        if (changesLeader) {
            leader = elect(
                    pick(majority, ahead.stream().filter(node -> node != leader).toList(), ahead));
        }
        List<Integer> behind = others(ahead);
        catchUp(behind);
        if (chance(30)) {
            (chance(50) ? behind : members).forEach(this::restart);
        }
        if (chance(60) || group.node(leader).leads().isEmpty()) {
            leader = elect(pick(majority, behind, others(List.of(leader))));
        }
        serve(leader, members);
    }

    /** Writes in a few large batches, whose deliveries a reduction can remove in one piece. */
    private void replicate(int count, List<Integer> nodes) {
        int batch = 1 + count / Mix.any(dice, 2, 4, 8);
        settle(nodes);
        for (int left = count; left > 0; left -= batch) {
            int wanted = group.acknowledged() + Math.min(batch, left);
            write(leader, Math.min(batch, left));
            settle(nodes);
            // Some leaders send only a few entries with each heartbeat.
            for (int beats = 0; beats < 2 * batch && group.acknowledged() < wanted && fruitless++ < 2; beats++) {
                beat(leader);
                settle(nodes);
            }
            cutOff();
        }
        writes += count;
    }

    private void catchUp(List<Integer> behind) {
        if (chance(40)) {
            // The first attempt breaks off.
            beat(leader);
            flow(members::contains, among(members), () -> dice.onceIn(2 * members.size()));
            hold(node -> chance(50));
            behind.stream().filter(node -> chance(30)).forEach(this::restart);
        }
        for (int beats = 0; beats < MOST_HEARTBEATS && (beats < 2 || lags(behind)); beats++) {
            beat(leader);
            write(leader, beats == 0 ? dice.below(2) : 0);
            settle(members);
            driver.unshelve();
        }
    }

    private boolean lags(List<Integer> nodes) {
        return nodes.stream().anyMatch(node -> driver.observer.node(node).applied < driver.observer.highestApplied());
    }

    /**
     * Lets timers fire in order until all have caught up, or have clearly stopped doing so. A correct leader may need a
     * heartbeat for each entry and follower, which is longer than a fair ending waits.
     */
    final void rest() {
        if (!plan.limits().progress()) {
            return;
        }
        int patience = writes * members.size();
        int acknowledged = group.acknowledged();
        write(clients.leader(leader), 1);
        for (int left = 3 * patience; left > 0 && !isAtRest; left--) {
            settle(members);
            isAtRest = (group.acknowledged() > acknowledged && !lags(members))
                    || fruitless > patience
                    || !driver.fireNext(members::contains);
            fruitless += did(Observer.SENT) ? 1 : 0;
        }
    }

    @Override
    final void stepped() {
        if (did(Observer.WROTE | Observer.APPLIED)) {
            fruitless = 0;
        }
    }

    @Override
    final boolean endsFairly() {
        return isAtRest;
    }
}
