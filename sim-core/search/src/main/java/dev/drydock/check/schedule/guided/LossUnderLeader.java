package dev.drydock.check.schedule.guided;

import dev.drydock.check.schedule.QuietEnding;
import java.util.List;

/**
 * Loses messages while one node stays leader. An election resets what a leader knows of its followers, and so hides that it
 * never repeats a message. Here no follower times out, so the fair ending has an election only if the protocol asks for one.
 * A Raft that recovers without a further request goes on with {@link Lulls}.
 */
final class LossUnderLeader extends Phases {
    /** The most deliveries and losses after a request, for each node. */
    private static final int STEPS = 20;

    LossUnderLeader(Plan plan) {
        super(plan);
    }

    @Override
    void run() {
        int leader = elect(others(List.of()));
        if (chance(75)) {
            serve(leader, members);
        }
        for (int left = Mix.any(dice, 2, 5, 10); left > 0; left--) {
            switch (dice.below(5)) {
                case 0 -> beat(leader);
                case 1 -> clients.readLatest(leader);
                default -> write(leader, Mix.any(dice, 1, 1, 2));
            }
            spread(leader, Mix.any(dice, 0, 30, 100), Mix.any(dice, 0, 30, 100));
        }
        if (QuietEnding.isOwed(group) && group.leader().isPresent()) {
            new Lulls(plan).run();
        }
    }

    /** Loses these percentages of the leader's messages and of the others', and delivers the rest. */
    private void spread(int leader, int lostRequests, int lostReplies) {
        for (int left = STEPS * group.size(); left > 0 && group.waiting() > 0; left--) {
            boolean isRequest = group.messages().getFirst().from().number() == leader;
            if (allows(Fault.LOSS) && chance(isRequest ? lostRequests : lostReplies)) {
                driver.lose(0);
            } else {
                driver.deliver(0);
            }
        }
    }

    @Override
    boolean endsFairly() {
        return true;
    }
}
