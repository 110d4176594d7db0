package dev.drydock.check.schedule.guided;

import java.util.List;

/**
 * Holds the replies to a leader until it leads again, and waits for replies to other requests. With the old ones it would
 * have just a majority. Then the nodes that know nothing of the new requests take over.
 */
final class HeldReplies extends Phases {
    HeldReplies(Plan plan) {
        super(plan);
    }

    @Override
    void run() {
        if (chance(50)) {
            slowDisks();
        }
        int leader = elect(others(List.of()));
        for (int left = 3; left > 0; left--) {
            beat(leader);
            settle(members);
            // The leader comes first, and then the nodes whose replies are late.
            List<Integer> early = pick(Math.max(2, majority - dice.below(2)), List.of(leader), List.of());
            holdReplies(leader, early);
            depose(leader, early);
            List<Integer> voters = majorityWithout(leadAgain(leader, early));
            leader = elect(voters);
            serve(leader, voters);
        }
    }

    /** The leader's own disk may lag, so that it can forget what the others confirm. */
    private void holdReplies(int leader, List<Integer> early) {
        boolean lags = chance(60);
        ask(leader, Mix.any(dice, 1, 3, 5));
        flow(node -> node != leader || !lags, (from, to) -> from == leader && early.contains(to), () -> false);
        hold(node -> node == leader);
    }

    /** Restarts the leader, or lets a rival replace its writes, or both. */
    private void depose(int leader, List<Integer> early) {
        boolean restarts = allows(Fault.CRASH) && chance(60);
        if (restarts) {
            restart(leader);
        }
        if (!restarts || chance(50)) {
            List<Integer> voters = pick(majority, others(early), early);
            int rival = elect(voters);
            write(rival, dice.below(2));
            settle(pick(voters.contains(leader) ? majority : majority + 1, voters, early));
            cutOff();
        }
    }

    /** Returns the nodes that get the new requests. */
    private List<Integer> leadAgain(int leader, List<Integer> early) {
        List<Integer> voters = pick(majority, List.of(leader), others(early));
        elect(voters);
        if (chance(50)) {
            settle(voters);
        }
        List<Integer> reached = voters.subList(0, majority - early.size() + 1);
        ask(leader, Mix.any(dice, 1, 2));
        settle(reached);
        driver.unshelve();
        flow(reached::contains, (from, to) -> to == leader, () -> false);
        cutOff();
        return reached;
    }

    private void ask(int leader, int writes) {
        write(leader, writes);
        if (chance(30)) {
            clients.readLatest(leader);
        }
    }
}
