package dev.drydock.sim.container;

/**
 * The result of a probe or a health check.
 *
 * @param cause of a failure, such as {@code no answer within 1 s}; empty if the check passed or no more is known
 */
public record CheckResult(boolean passed, String cause) {
    public static final CheckResult PASSED = new CheckResult(true, "");

    /** Returns a failure with this cause. */
    public static CheckResult failed(String cause) {
        return new CheckResult(false, cause);
    }

    /** Returns the cause in brackets after a space, to follow a statement of the failure; empty without a cause. */
    public String explained() {
        return cause.isEmpty() ? "" : " (" + cause + ")";
    }
}
