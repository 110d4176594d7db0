package dev.drydock.live.conduct;

import dev.drydock.live.fleet.FleetException;
import dev.drydock.live.fleet.FleetProcess;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Explains why a process has ended although no fault of the scenario ended it. */
final class UnplannedEnd {
    /** Exit statuses from here on name the signal that ended a process. */
    static final int FIRST_OF_SIGNALS = 128;

    /** Exit statuses after SIGHUP, SIGINT, SIGKILL and SIGTERM. */
    private static final Set<Integer> SIGNALLED = Set.of(129, 130, 137, 143);

    /** Exit statuses of a process that was asked to stop, refused its plan, or lacked something. */
    private static final Set<Integer> ORDERLY = Set.of(0, 2, 3);

    private static final Pattern THROWN = Pattern.compile("\\w+(Exception|Error)\\b");

    private UnplannedEnd() {}

    /** Returns the exception that ends the run: an internal error, unless the machine was the cause. */
    static RuntimeException of(FleetProcess process, int status) {
        String name = process.name();
        List<String> lines = process.lastErrors();
        String last = lines.isEmpty() ? "" : "; its last output: " + lines.getLast();
        if (process.isKilledForMemory() || last.contains("OutOfMemoryError")) {
            return new FleetException(
                    name + " ran out of memory, so the run has no results: give each process more with --memory MIB");
        } else if (SIGNALLED.contains(status)) {
            return new FleetException(
                    name + " was killed from outside the run (status " + status + "), so the run has no results");
        } else if (ORDERLY.contains(status)) {
            return new FleetException(name + " ended by itself with status " + status + last);
        }
        String what =
                lines.stream().filter(THROWN.asPredicate()).findFirst().orElse("it ended with status " + status + last);
        return new ProcessErrorException(name, what + "\n" + String.join("\n", lines));
    }
}
