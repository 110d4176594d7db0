package dev.drydock.check.schedule.guided;

/** The generator of a guided strategy, which can continue from any state. */
abstract class Continuation extends Generator {
    final Mix mix;
    final Traffic traffic;
    final Timers timers;

    Continuation(Plan plan) {
        super(plan);
        mix = new Mix(plan, dice);
        traffic = new Traffic(driver, mix);
        timers = new Timers(driver, mix);
        clients.choose(mix.parts, () -> mix.swaps(dice));
    }

    /** Draws the number of events to add. */
    final int length() {
        return plan.length() / 4 + dice.below(plan.length() / 2);
    }
}
