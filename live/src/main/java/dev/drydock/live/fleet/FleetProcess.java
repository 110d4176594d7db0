package dev.drydock.live.fleet;

import dev.drydock.live.plan.CpuAllowance;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Consumer;

/** One process of a run with its container. Methods return when the change has taken effect. */
public interface FleetProcess {

    /** The name of the process in its plan. */
    String name();

    /** Starts or restarts the process. Its folder keeps its content. */
    void start();

    /** Kills the process with SIGKILL. */
    void kill();

    /** Returns true if a kill takes the process's address away, so that new connections hang instead of being refused. */
    default boolean takesAddressAlong() {
        return false;
    }

    /** Suspends the process. */
    void pause();

    /** Resumes the process. */
    void unpause();

    /** Limits the process to this number of processors, from now on; 0 for no limit. */
    void limitProcessors(double processors);

    /**
     * Gives the process these processors, from now on.
     *
     * @throws FleetException if the fleet cannot
     */
    default void allow(CpuAllowance allowance) {
        throw new FleetException("the CPUs of " + name() + " can only be set in Docker");
    }

    /** Returns true if the process exists, paused or not. */
    boolean isRunning();

    /** The exit status of the last life; 137 if it was killed. */
    OptionalInt exitCode();

    /** Returns true if the process last ended because it exceeded its memory limit. */
    boolean isKilledForMemory();

    /** Returns the resources used so far, including earlier lives as far as they were sampled. */
    ResourceSample sample();

    /**
     * Passes on every line of standard output, beginning with the first life, in order, on a thread of the fleet. The
     * last line of a killed process may be incomplete. Only one consumer can follow.
     */
    void follow(Consumer<String> lines);

    /** The last lines of standard error, over all lives; they usually contain the reason for an unexpected end. */
    List<String> lastErrors();

    /** Waits until the consumer has received every line of all lives that have ended. */
    void awaitLines();
}
