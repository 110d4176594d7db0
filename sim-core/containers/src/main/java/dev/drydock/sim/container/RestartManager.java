package dev.drydock.sim.container;

/**
 * Docker's delay before it starts a container again: 100 ms, doubled each time up to a minute, and 100 ms again once
 * the container has run for 10 s (moby, restartmanager/restartmanager.go).
 */
final class RestartManager {
    /** The container is not restarted. */
    static final long NEVER = -1;

    private static final long FIRST = 100_000_000L;
    private static final long LONGEST = 60_000_000_000L;
    private static final long LONG_RUN = 10_000_000_000L;

    private final RestartPolicy policy;
    private long backoff;
    private int restarts;

    RestartManager(RestartPolicy policy) {
        this.policy = policy;
    }

    int restarts() {
        return restarts;
    }

    /** Resets the delay after a manual start. */
    void reset() {
        backoff = 0;
        restarts = 0;
    }

    /**
     * Updates the delay after the process has ended by itself.
     *
     * @return the time until the restart, or {@link #NEVER}
     */
    long ended(int exitCode, long ranNanos) {
        if (ranNanos >= LONG_RUN) {
            backoff = 0;
        }
        backoff = backoff == 0 ? FIRST : Math.min(LONGEST, 2 * backoff);
        if (!wantsRestart(exitCode, false)) {
            return NEVER;
        }
        restarts++;
        return backoff;
    }

    /**
     * True if the policy restarts the container. The engine asks when a process ends, and for every container when it
     * starts with its machine; one that ran when the machine crashed has exit code 255 (moby, daemon/daemon.go,
     * restore).
     */
    boolean wantsRestart(int exitCode, boolean stoppedByHand) {
        return switch (policy.mode()) {
            case NO -> false;
            case ALWAYS -> true;
            case UNLESS_STOPPED -> !stoppedByHand;
            case ON_FAILURE -> exitCode != 0 && (policy.maxRetries() == 0 || restarts < policy.maxRetries());
        };
    }
}
