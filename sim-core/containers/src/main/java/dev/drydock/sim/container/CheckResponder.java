package dev.drydock.sim.container;

import java.util.Optional;
import java.util.function.Consumer;

/** Answers probes and health checks for processes that are ready and well, and may still be busy or wait for others. */
public interface CheckResponder {
    /** Passes every check at once. */
    CheckResponder IDLE = new CheckResponder() {};

    /**
     * Checks a container that {@linkplain Container#answers answers}.
     *
     * @param done is called once: within this call, or at the latest when the check times out, even if the process has
     *     ended by then
     */
    default void check(Container container, HealthCheck check, Consumer<CheckResult> done) {
        done.accept(CheckResult.PASSED);
    }

    /** Returns what makes the deep checks of a container fail now; empty if nothing does. */
    default Optional<UnmetNeed> unmet(Container container) {
        return Optional.empty();
    }
}
