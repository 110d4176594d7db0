package dev.drydock.sim;

import dev.drydock.engine.Phase;
import java.util.function.LongConsumer;

/**
 * Gives a random phase to periodic timers that count from an event of the prelude, such as the probes of a container.
 * The prelude has the same length in most trials, so these timers would otherwise have the same phase.
 */
public final class StartPhases {
    private StartPhases() {}

    /** Passes on the time until a timer's next tick when the prelude has ended. Does nothing outside a prelude. */
    public static void shift(Simulation simulation, String stream, long periodNanos, LongConsumer next) {
        if (simulation.inPrelude()) {
            long phase = Phase.draw(simulation.stream("phases/" + stream), periodNanos);
            simulation.main().timer(() -> next.accept(phase)).arm(0);
        }
    }
}
