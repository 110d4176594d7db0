package dev.drydock.check.schedule.guided;

import dev.drydock.check.schedule.Action;
import java.util.List;

/**
 * Crashes nodes between the records of one step, so that only the first ones survive. A leader would soon repair such a
 * journal. So the next election is among the crashed nodes and those that were absent, where that journal decides.
 */
final class TornSteps extends Phases {
    /** The percentage of steps with several records in which the node crashes, under the present leader. */
    private int torn;

    TornSteps(Plan plan) {
        super(plan);
    }

    @Override
    void run() {
        slowDisks();
        List<Integer> voters = majorityWithout(List.of());
        for (int left = Mix.any(dice, 6, 10); left > 0; left--) {
            torn = Mix.any(dice, 0, 0, 0, 50);
            int leader = elect(voters);
            torn = Mix.any(dice, 0, 50, 100);
            List<Integer> reached = chance(70) ? voters : pick(majority, List.of(leader), List.of());
            serve(leader, reached);
            // These reach no other node, so that a later leader has something to repair.
            write(leader, Mix.any(dice, 0, 0, 1, 2));
            settle(List.of(leader));
            cutOff();
            List<Integer> crashed =
                    members.stream().filter(node -> !group.isUp(node)).toList();
            driver.start(crashed::contains);
            voters = pick(majority, others(reached), crashed);
            voters = chance(50) ? voters : voters.reversed();
        }
    }

    /** Writes finish before any message arrives, so the unfinished ones are usually those of this step. */
    @Override
    void stepped() {
        int node = driver.observer.actor();
        int records = driver.observer.records();
        if (records > 0 && allows(Fault.CRASH) && chance(records > 1 ? torn : torn / 5)) {
            for (int kept = records > 1 ? 1 + dice.below(records - 1) : 0; kept > 0; kept--) {
                driver.perform(new Action.Sync(node));
            }
            troubles.stop(node);
            torn = 0;
        }
    }
}
