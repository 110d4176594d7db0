package dev.drydock.check.schedule.guided;

import dev.drydock.check.schedule.Action;
import dev.drydock.check.schedule.Breach;
import dev.drydock.check.schedule.Dice;
import dev.drydock.check.schedule.Event;
import dev.drydock.check.schedule.FairEnding;
import dev.drydock.check.schedule.Group;
import dev.drydock.check.schedule.ReturningClient;
import dev.drydock.protocol.text.ThrowSite;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Ends the faults of a schedule, so that clients get to see what they have done. */
final class Healing {
    /**
     * How a {@link FairEnding} went.
     *
     * @param harm its events, if a law broke in it or an exception was thrown; otherwise none
     * @param obstacle why it made no progress; empty if it did
     */
    record Outcome(List<Event> harm, Optional<Breach> obstacle) {}

    private Healing() {}

    /** Starts all nodes, and reads each key at each of them before a new write can hide that its value was lost. */
    static void readFinalValues(Walk<?, ?> walk, Mix mix, boolean timeMatters, Dice dice) {
        Traffic traffic = new Traffic(walk, mix, dice);
        Requests requests = new Requests(walk, mix, dice);
        Timers timers = new Timers(walk, mix, timeMatters, dice);
        traffic.setAside();
        walk.shelved = 0;
        walk.perform(new Action.StartAll());
        traffic.settle(traffic.everyone());
        int answered = walk.group.answeredReads();
        for (int tries = 0; tries < 3; tries++) {
            for (String key : requests.written()) {
                for (int node = 1; node <= walk.group.size(); node++) {
                    requests.read(node, key);
                    traffic.settle(traffic.everyone());
                }
            }
            walk.look();
            if (walk.group.answeredReads() > answered || timers.fireFirst() == 0) {
                return;
            }
            traffic.settle(traffic.everyone());
        }
    }

    /** Uses up a group in a fair ending, after which one client sends several requests. */
    static Outcome endFairly(Group<?, ?> group, boolean timeMatters) {
        List<Event> events = new ArrayList<>();
        Optional<Breach> obstacle;
        boolean harmed;
        try {
            obstacle = FairEnding.obstacle(group, true, events);
            if (obstacle.isEmpty()) {
                ReturningClient.visit(group, events);
            }
            harmed = !group.isSound();
        } catch (RuntimeException | StackOverflowError | AssertionError thrown) {
            obstacle = Optional.of(FairEnding.failsWith(ThrowSite.describe(thrown)));
            harmed = true;
        }
        List<Event> harm = new ArrayList<>();
        for (Event event : harmed ? events : List.<Event>of()) {
            harm.add(
                    timeMatters && event instanceof Action.Timeout timeout
                            ? new DueTimeout(timeout.node(), timeout.timer())
                            : event);
        }
        return new Outcome(harm, obstacle);
    }
}
