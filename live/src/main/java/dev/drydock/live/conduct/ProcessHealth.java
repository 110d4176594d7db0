package dev.drydock.live.conduct;

import dev.drydock.live.conduct.Control.ControlException;
import dev.drydock.live.fleet.FleetException;
import dev.drydock.live.fleet.FleetProcess;
import dev.drydock.live.process.ControlPort;
import java.util.OptionalInt;
import java.util.function.Consumer;

/** Fails a run when one of its processes has died or hangs, and no fault of the scenario is the reason. */
final class ProcessHealth {
    private final Processes processes;
    private final Consumer<RuntimeException> failures;

    ProcessHealth(Processes processes, Consumer<RuntimeException> failures) {
        this.processes = processes;
        this.failures = failures;
    }

    /** Fails the run if a process that should be running has ended. */
    void checkAlive(String name) {
        int life = processes.lives(name);
        if (processes.isExpected(name, life)) {
            OptionalInt status = processes.container(name).exitCode();
            if (status.isPresent() && processes.isExpected(name, life)) {
                endedByItself(name, status.getAsInt());
            }
        }
    }

    /** Checks every process. After another failure this comes first, because a death is the better explanation. */
    void checkAllAlive() {
        try {
            processes.names().forEach(this::checkAlive);
        } catch (FleetException e) {
            failures.accept(e);
        }
    }

    /** Fails the run if the thread that does the work of a running process is stuck. */
    void checkAnswers(String name) {
        try {
            if (processes.isRunning(name)) {
                processes.commands().call(name, ControlPort.ALIVE, null);
            }
        } catch (ControlException e) {
            if (!Thread.currentThread().isInterrupted()) {
                checkAlive(name);
                failures.accept(new ProcessErrorException(
                        name, "it hangs, and has not answered for half a minute\n" + e.getMessage()));
            }
        }
    }

    /** Fails the run because of a process that has ended with this exit status. */
    void endedByItself(String name, int status) {
        FleetProcess container = processes.container(name);
        // Its own report of an internal error says more, and so comes first.
        container.awaitLines();
        failures.accept(UnplannedEnd.of(container, status));
    }
}
