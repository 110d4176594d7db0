package dev.drydock.check.schedule.guided;

import dev.drydock.check.schedule.Dice;
import dev.drydock.check.schedule.Group;
import java.util.Set;

/** Draws the events of one schedule for a {@link Strategy}. It takes all its randomness from {@link #dice}. */
abstract class Generator {
    /** One schedule in this number ends without faults. */
    private static final int HEALED = 8;

    final Plan plan;
    final Driver<?, ?> driver;
    final Group<?, ?> group;
    final Dice dice;
    final Clients clients;
    final Troubles troubles;
    final Set<Fault> faults;

    Generator(Plan plan) {
        this.plan = plan;
        driver = plan.driver();
        group = driver.group;
        dice = driver.dice;
        clients = driver.clients;
        troubles = new Troubles(driver);
        faults = plan.faults();
    }

    /** Performs a bounded number of events. The driver ends it with an exception when a law breaks. */
    abstract void run();

    /** Draws whether the schedule ends without faults, so that progress can be checked. */
    boolean endsFairly() {
        return dice.onceIn(HEALED);
    }

    final int anyNode() {
        return driver.anyNode();
    }

    final boolean chance(int percent) {
        return dice.below(100) < percent;
    }
}
