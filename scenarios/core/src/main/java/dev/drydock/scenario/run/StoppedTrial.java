package dev.drydock.scenario.run;

import dev.drydock.protocol.InputException;
import dev.drydock.protocol.guest.GuestFailure;
import java.io.Serial;

/** Ends a run in which a trial met wrong input or a guest that failed; that is the cause. */
public final class StoppedTrial extends InputException {
    @Serial
    private static final long serialVersionUID = 1;

    private final int variant;
    private final int trial;
    private final String command;

    StoppedTrial(String named, InputException cause, int variant, int trial, String command) {
        super(named + ": " + cause.getMessage(), cause);
        this.variant = variant;
        this.trial = trial;
        this.command = command;
    }

    /** The variant, from 0. */
    public int variant() {
        return variant;
    }

    /** The number of the trial, from 1. */
    public int trial() {
        return trial;
    }

    /** Says what stopped a run, for an exception that has a {@link GuestFailure}. Lines after the first quote the node. */
    public static String describe(Throwable problem) {
        if (!(problem instanceof StoppedTrial stopped)) {
            return String.valueOf(problem.getMessage());
        }
        // An exception around the guest's own adds when the trial stopped.
        Throwable inside = stopped.getCause();
        return "trial " + stopped.trial() + (inside instanceof GuestFailure ? ": " : " ") + inside.getMessage();
    }

    /** The command that repeats the trial; empty if there is none. */
    public String command() {
        return command;
    }
}
