package dev.drydock.check.schedule.guided;

import dev.drydock.check.schedule.Action;
import dev.drydock.check.schedule.Breach;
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

    /** The most deliveries after each final read or timeout of a stress schedule. */
    private static final int SETTLING = 200;

    private Healing() {}

    /** Ends all faults, and reads at every node. While none answers, one after the other times out. */
    static void readAfterStress(Driver<?, ?> driver) {
        Group<?, ?> group = driver.group;
        driver.perform(new Action.StartAll());
        drain(driver);
        int answered = group.answeredReads();
        int first = driver.dice.below(group.size());
        for (int tries = 0; tries < 3 && group.answeredReads() == answered; tries++) {
            if (tries > 0 || driver.dice.below(2) == 0) {
                driver.fireUntilActive(1 + (first + tries) % group.size());
                drain(driver);
            }
            for (int node = 1; node <= group.size(); node++) {
                driver.clients.readAll(node);
                drain(driver);
            }
        }
    }

    /** Delivers messages oldest first, shelved ones too, and lets each disk finish one write after each. */
    private static void drain(Driver<?, ?> driver) {
        boolean isBusy = true;
        for (int left = SETTLING; left > 0 && isBusy; left--) {
            isBusy = driver.deliver(0);
            for (int node = 1; node <= driver.group.size() && driver.hasSlowDisks(); node++) {
                isBusy |= driver.perform(new Action.Sync(node));
            }
        }
    }

    /** Starts all nodes, and reads each key at each of them before a new write can hide that its value was lost. */
    static void readFinalValues(Driver<?, ?> driver, Mix mix) {
        Traffic traffic = new Traffic(driver, mix);
        Timers timers = new Timers(driver, mix);
        traffic.setAside();
        driver.unshelve();
        driver.perform(new Action.StartAll());
        traffic.settle(traffic.everyone());
        int answered = driver.group.answeredReads();
        for (int tries = 0; tries < 3; tries++) {
            for (String key : driver.clients.writtenKeys()) {
                for (int node = 1; node <= driver.group.size(); node++) {
                    driver.clients.ask(node, Clients.readOf(key));
                    traffic.settle(traffic.everyone());
                }
            }
            driver.look();
            if (driver.group.answeredReads() > answered || timers.fireFirst() == 0) {
                return;
            }
            traffic.settle(traffic.everyone());
        }
    }

    /** Uses up a group in a fair ending, after which one client sends several requests. */
    static Outcome endFairly(Group<?, ?> group, boolean quietFirst, boolean timeMatters) {
        List<Event> events = new ArrayList<>();
        Optional<Breach> obstacle;
        boolean harmed;
        try {
            obstacle = FairEnding.inOneEnding(group, quietFirst, events);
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
