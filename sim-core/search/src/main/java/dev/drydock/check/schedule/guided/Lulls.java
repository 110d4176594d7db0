package dev.drydock.check.schedule.guided;

import dev.drydock.check.schedule.Action;
import dev.drydock.check.schedule.QuietEnding;
import java.util.List;

/**
 * Alternates short episodes of writes and faults with lulls, in which no client sends anything. It stops at the first lull that
 * reaches no {@link QuietEnding}, for the fair ending to judge. So one schedule tries many endings.
 */
final class Lulls extends Phases {
    private static final int EPISODES = 16;

    /** A lull ends after this number of timeouts, and two more for each write so far. */
    private static final int TIMEOUTS = 40;

    /** From this number of writes on, no burst is long. */
    private static final int MANY_WRITES = 50;

    private int leader;
    private int writes;

    /** The nodes that hear each other. */
    private List<Integer> connected = members;

    /** The number of deliveries before the next message fault; negative if none is planned. */
    private int untilFault = -1;

    Lulls(Plan plan) {
        super(plan);
    }

    @Override
    void run() {
        for (int left = EPISODES; left > 0; left--) {
            if (!lull()) {
                return;
            }
            episode();
        }
        // With a write to answer, the ending gives a slow leader the time to repair long logs.
        if (lull()) {
            burst(1);
        }
    }

    private void episode() {
        driver.start(members::contains);
        if (chance(50)) {
            disconnect();
        }
        for (int left = dice.below(4); left > 0; left--) {
            move();
        }
        // A leader may count the heartbeats for which it was idle, or a follower was silent.
        if (chance(connected.size() < members.size() ? 20 : 5)) {
            beats(Mix.any(dice, 6, 12, 12, 25, 45, 110));
        }
        connected = members;
        if (chance(50)) {
            driver.start(members::contains);
        }
        if (chance(60)) {
            move();
        }
        planFault();
        beats(dice.below(3));
    }

    /** Leaves the leader with a bare majority, or with less. */
    private void disconnect() {
        connected = pick(chance(65) ? majority : 1 + dice.below(majority), List.of(leader), List.of());
        if (connected.size() == majority && allows(Fault.CRASH) && chance(60)) {
            others(connected).forEach(troubles::stop);
        }
    }

    private void move() {
        planFault();
        switch (dice.below(10)) {
            case 0, 1 -> changeLeader();
            case 2 -> (chance(80) ? pick(1, List.of(), List.of()) : members).forEach(this::restart);
            case 3 -> beats(1 + dice.below(6));
            case 4, 5, 6 -> burst(1);
            default -> burst(writes < MANY_WRITES && chance(15) ? Mix.any(dice, 16, 20, 33, 70) : 2 + dice.below(8));
        }
        if (chance(80)) {
            spread();
        }
    }

    private void changeLeader() {
        List<Integer> voters = majorityWithout(List.of(leader));
        connected = connected.size() < members.size() ? voters : members;
        leader = elect(voters);
    }

    private void burst(int count) {
        boolean oneByOne = chance(30);
        for (int left = count; left > 0; left--, writes++) {
            clients.ask(leader, clients.newWrite());
            if (oneByOne) {
                spread();
            }
        }
    }

    private void beats(int count) {
        for (int left = count; left > 0 && group.node(leader).leads().isPresent(); left--) {
            beat(leader);
            spread();
        }
    }

    private void planFault() {
        if (untilFault < 0 && chance(50)) {
            untilFault = dice.below(Mix.any(dice, 1, 2, 5) * members.size());
        }
    }

    /** Delivers the messages among the connected nodes, and loses the others. */
    private void spread() {
        if (untilFault > 0) {
            flow(connected::contains, among(connected), () -> --untilFault == 0);
        }
        if (untilFault == 0 && group.waiting() > driver.shelved()) {
            untilFault = -1;
            fault(chance(50) ? group.waiting() - 1 : driver.shelved());
        }
        settle(connected);
        if (group.waiting() > driver.shelved()) {
            cutOff();
        }
    }

    /** Duplicates, hurries or loses the message at an index, or delays or loses all. */
    private void fault(int place) {
        int kind = dice.below(8);
        if (kind == 0 && allows(Fault.DUPLICATE)) {
            driver.inflict(Fault.DUPLICATE, group.meeting(Action.Fate.DUPLICATE, place));
        } else if (kind == 1) {
            driver.deliver(group.waiting() - 1);
        } else if (kind < 4) {
            hold(node -> true);
        } else if (kind < 7 && allows(Fault.LOSS)) {
            driver.lose(place);
        } else {
            cutOff();
        }
    }

    /** Returns whether the group comes to rest under a leader. Delayed messages arrive after that, or in a later lull. */
    private boolean lull() {
        untilFault = -1;
        for (int left = TIMEOUTS + 2 * writes; left > 0; left--) {
            spread();
            if (group.leader().isEmpty() || !QuietEnding.isReached(group)) {
                driver.fireNext(members::contains);
            } else if (driver.shelved() > 0 && chance(60)) {
                driver.unshelve();
            } else {
                leader = group.leader().orElseThrow();
                return true;
            }
        }
        return false;
    }
}
