package dev.drydock.live.conduct;

import dev.drydock.live.conduct.Control.ControlException;
import dev.drydock.live.fleet.FleetException;
import dev.drydock.live.system.SystemProcess;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import tools.jackson.databind.JsonNode;

/**
 * The programs of a real system's nodes. Each runs under a {@link SystemProcess}, which kills and starts it while the
 * container stays up. Thread-safe.
 */
final class SupervisedPrograms {
    private final ProcessCommands commands;
    private final Set<String> supervisors = ConcurrentHashMap.newKeySet();

    /** The supervisors whose program is down. */
    private final Set<String> vacant = ConcurrentHashMap.newKeySet();

    SupervisedPrograms(ProcessCommands commands) {
        this.commands = commands;
    }

    /** Declares that a process is a supervisor. */
    void add(String name) {
        supervisors.add(name);
    }

    /** Marks the program of a running process as down, before {@link #kill}. Returns false if it is no supervisor. */
    boolean markDown(String name) {
        boolean supervises = supervisors.contains(name);
        if (supervises) {
            vacant.add(name);
        }
        return supervises;
    }

    /** Removes that mark, before {@link #start}. Returns false if there was none, so that the container must start. */
    boolean markUp(String name) {
        return vacant.remove(name);
    }

    /** Kills a program, and returns when it died, by {@link System#nanoTime}. */
    long kill(String name) {
        return call(name, SystemProcess.KILL).path("at").asLong();
    }

    /** Starts a program. It is ready some time later. */
    void start(String name) {
        call(name, SystemProcess.START);
    }

    private JsonNode call(String name, String path) {
        try {
            return commands.call(name, path, Map.of());
        } catch (ControlException e) {
            throw new FleetException(name + " did not accept " + path + ": " + e.getMessage(), e);
        }
    }

    /** Resets the watchdog of a supervisor whose program is down; does nothing for other processes. */
    void keepAlive(String name) {
        try {
            if (vacant.contains(name)) {
                commands.call(name, "/control/heartbeat", null);
            }
        } catch (ControlException e) {
            // If the container has ended, the next start of its program fails the run.
        }
    }
}
