package dev.drydock.live.conduct;

import dev.drydock.live.conduct.Control.ControlException;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;

/** Sends commands, faults and settings to the control ports of a run's processes. Thread-safe. */
final class ProcessCommands {
    private final Processes processes;
    private final Control control;
    private final RunLog runLog;
    private final Map<String, Settings> settings = new ConcurrentHashMap<>();

    /** The settings of one process. */
    private static final class Settings {
        private final Map<String, Supplier<?>> byPath = new TreeMap<>();

        /** Held while settings are sent, so that the process receives the latest last. */
        private final Lock sending = new ReentrantLock();
    }

    ProcessCommands(Processes processes, Control control, RunLog runLog) {
        this.processes = processes;
        this.control = control;
        this.runLog = runLog;
    }

    /** Sends a command, or a query if the body is null, whatever the state of the process. */
    JsonNode call(String name, String path, Object body) throws ControlException {
        return control.call(processes.address(name), path, body);
    }

    /** Like {@link #call}, but returns null if the process is not running or does not answer. */
    JsonNode send(String name, String path, Object body) {
        if (!processes.isRunning(name)) {
            return null;
        }
        try {
            return call(name, path, body);
        } catch (ControlException e) {
            if (Thread.currentThread().isInterrupted()) {
                // The run was stopped meanwhile.
                return null;
            }
            runLog.addNote(name + " did not accept " + path + ": " + e.getMessage() + ".");
            return null;
        }
    }

    /** Sends a command that is part of a fault. If a running process does not accept it, the trial is incomplete. */
    void inject(String name, String path, Object body) {
        int life = processes.lives(name);
        if (processes.isRunning(name)
                && send(name, path, body) == null
                && processes.isRunning(name)
                && processes.lives(name) == life
                && !Thread.currentThread().isInterrupted()) {
            missed(name + " did not accept a fault (" + path + ")");
        }
    }

    /** Records a fault that could not be injected. */
    void missed(String what) {
        runLog.addMissing(what);
    }

    /** Sends a setting to a process, and keeps it for {@link #resendSettings}. */
    void set(String name, String path, Object body) {
        setAnew(name, path, () -> body);
    }

    /** Like {@link #set}, with a body that is made each time it is sent. */
    void setAnew(String name, String path, Supplier<?> body) {
        withSettings(name, byPath -> {
            byPath.put(path, body);
            inject(name, path, body.get());
        });
    }

    /** Sends all its settings again to a process that has restarted or resumed. */
    void resendSettings(String name) {
        withSettings(name, byPath -> byPath.forEach((path, body) -> inject(name, path, body.get())));
    }

    private void withSettings(String name, Consumer<Map<String, Supplier<?>>> action) {
        Settings own = settings.computeIfAbsent(name, any -> new Settings());
        own.sending.lock();
        try {
            action.accept(own.byPath);
        } finally {
            own.sending.unlock();
        }
    }
}
