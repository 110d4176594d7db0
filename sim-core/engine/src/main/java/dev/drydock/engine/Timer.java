package dev.drydock.engine;

/** Runs an action once at a time that can be changed until then. */
public interface Timer {

    /**
     * Starts the timer, or restarts it if it is running.
     *
     * @param delayNanos at least 0
     */
    void arm(long delayNanos);

    /** Cancels the timer; has no effect if it is not running. */
    void cancel();

    /** Returns true if the timer is running. */
    boolean isArmed();
}
