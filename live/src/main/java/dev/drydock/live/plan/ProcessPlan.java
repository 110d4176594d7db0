package dev.drydock.live.plan;

/**
 * Everything that one process needs to know when it starts.
 *
 * @param run the run's name, such as {@code d-3f9c21}
 * @param name the process's name in the run, such as {@code n3}, {@code api-s2}, {@code api-b1} or {@code load}
 * @param token required in every request to the control port
 * @param control address of the control port
 * @param watchdogNanos how long the process continues when its controller is silent; above 0
 * @param part its role and settings
 * @param held true if a node or a server does nothing after its start until the controller releases it
 */
public record ProcessPlan(
        String run, String name, String token, Address control, long watchdogNanos, ProcessPart part, boolean held) {
    /** Creates the plan of a process that acts as soon as it has started. */
    public ProcessPlan(String run, String name, String token, Address control, long watchdogNanos, ProcessPart part) {
        this(run, name, token, control, watchdogNanos, part, false);
    }

    public ProcessPlan {
        if (watchdogNanos < 1) {
            throw new IllegalArgumentException("watchdogNanos must be above 0, not " + watchdogNanos);
        }
        if (token.length() < 16) {
            throw new IllegalArgumentException("a token must have at least 16 characters");
        }
    }

    @Override
    public String toString() {
        return name + " of " + run;
    }
}
