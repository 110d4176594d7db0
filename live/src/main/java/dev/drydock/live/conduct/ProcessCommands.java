package dev.drydock.live.conduct;

import dev.drydock.live.conduct.Control.ControlException;
import dev.drydock.live.fleet.FleetException;
import dev.drydock.live.process.ControlPort;
import dev.drydock.protocol.text.TimeText;
import dev.drydock.record.course.Miss;
import dev.drydock.sim.fault.Lateness;
import dev.drydock.sim.fault.NodeMeans;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;

/** Sends commands, faults and settings to the control ports of a run's processes. Thread-safe. */
final class ProcessCommands {
    private static final String BEGIN = "/control/begin";

    private final Processes processes;
    private final Control control;
    private final RunLog runLog;
    private final Map<String, Settings> settings = new ConcurrentHashMap<>();

    /** The settings of one process. */
    private static final class Settings {
        private final Map<String, Supplier<?>> byPath = new TreeMap<>();

        /** The paths and bodies of commands that act once, and that it has not received yet. */
        private final Queue<Map.Entry<String, Object>> due = new ArrayDeque<>();

        /** Null before the run begins. */
        private Object begin;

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

    /**
     * Sends a command that is part of a fault. If a running process does not accept it, the trial is incomplete.
     *
     * @return false if the process was not running, so that the command is still due
     */
    boolean inject(String name, String path, Object body) {
        int life = processes.lives(name);
        if (!processes.isRunning(name)) {
            return false;
        }
        if (send(name, path, body) == null) {
            if (!processes.isRunning(name)
                    || processes.lives(name) != life
                    || Thread.currentThread().isInterrupted()) {
                return false;
            }
            missed(name + " did not accept a fault (" + path + ")");
        }
        return true;
    }

    /** Sends a command that acts once: now, or before the process next acts. */
    void once(String name, String path, Object body) {
        withSettings(name, own -> own.due.add(Map.entry(path, body)));
        promptly(name, () -> catchUp(name));
    }

    /** Sends a fault to a process, which must not stall. */
    private void promptly(String name, Runnable sending) {
        long began = System.nanoTime();
        sending.run();
        if (System.nanoTime() - began > Lateness.MOST_NANOS) {
            missed(name + " took over " + TimeText.seconds(Lateness.MOST_NANOS) + " to accept a fault");
        }
    }

    /** Tells a process when the run begins, now and after each restart. */
    void begin(String name, long at, long intervalNanos) {
        Map<String, Long> body = Map.of("at", at, "interval", intervalNanos);
        if (send(name, BEGIN, body) == null) {
            throw new FleetException(name + " did not accept the start of the run");
        }
        withSettings(name, own -> own.begin = body);
    }

    /** Records a fault that could not be injected. */
    void missed(String what) {
        runLog.addMissing(Miss.ofApparatus(what));
    }

    /** Sends a setting to a process, and keeps it for {@link #catchUp}. */
    void set(String name, String path, Object body) {
        setAnew(name, path, () -> body);
    }

    /** Like {@link #set}, with a body that is made each time it is sent. */
    void setAnew(String name, String path, Supplier<?> body) {
        withSettings(name, own -> {
            own.byPath.put(path, body);
            promptly(name, () -> inject(name, path, body.get()));
        });
    }

    /** Sends a process that has started or resumed the faults that it missed and all its settings, and then lets it act. */
    void catchUp(String name) {
        withSettings(name, own -> {
            if (processes.state(name) != NodeMeans.State.RUNNING) {
                return;
            }
            while (!own.due.isEmpty()
                    && inject(name, own.due.peek().getKey(), own.due.peek().getValue())) {
                own.due.remove();
            }
            if (own.begin != null && processes.lives(name) > 1) {
                inject(name, BEGIN, own.begin);
            }
            own.byPath.forEach((path, body) -> inject(name, path, body.get()));
            inject(name, ControlPort.RELEASE, Map.of());
        });
    }

    /** Runs an action while no fault or setting is on its way to a process; a freeze would leave that unanswered. */
    void between(String name, Runnable action) {
        withSettings(name, own -> action.run());
    }

    private void withSettings(String name, Consumer<Settings> action) {
        Settings own = settings.computeIfAbsent(name, any -> new Settings());
        own.sending.lock();
        try {
            action.accept(own);
        } finally {
            own.sending.unlock();
        }
    }
}
