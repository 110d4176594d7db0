package dev.drydock.sim.orchestration;

/**
 * A condition on another workload before Compose starts one (Compose Specification, {@code depends_on}).
 *
 * @param required whether it is an error if there is no such workload
 * @param restart whether Compose stops the workload before it replaces the other one, and starts it again afterwards
 */
public record Dependency(String on, Condition condition, boolean required, boolean restart) {

    /** A workload that keeps running while the other one is replaced. */
    public Dependency(String on, Condition condition, boolean required) {
        this(on, condition, required, false);
    }

    /** The state that the other workload must have reached. */
    public enum Condition {
        STARTED,
        HEALTHY,
        COMPLETED
    }
}
