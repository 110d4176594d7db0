package dev.drydock.live.conduct;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Holds back the changes that end faults until the next fault has begun, and drops those that it supersedes. Thread-safe; no
 * change runs under its lock.
 */
final class Relief {
    private final Map<Subject, Runnable> held = new LinkedHashMap<>();
    private boolean holding;

    /** @param aspect such as the path of a setting */
    private record Subject(String process, String aspect) {}

    /** Runs an action, and holds back its changes. */
    void holdDuring(Runnable ending) {
        setHolding(true);
        try {
            ending.run();
        } finally {
            setHolding(false);
        }
    }

    private synchronized void setHolding(boolean now) {
        holding = now;
    }

    /** Makes a change or holds it back, in place of an earlier one of the same aspect. */
    void change(String process, String aspect, Runnable change) {
        synchronized (this) {
            drop(process, aspect);
            if (holding) {
                held.put(new Subject(process, aspect), change);
                return;
            }
        }
        change.run();
    }

    synchronized boolean holds(String process, String aspect) {
        return held.containsKey(new Subject(process, aspect));
    }

    /** Forgets a change. Returns false if none was held. */
    synchronized boolean drop(String process, String aspect) {
        return held.remove(new Subject(process, aspect)) != null;
    }

    /** Returns the processes whose changes are held. */
    synchronized List<String> waiting() {
        return held.keySet().stream().map(Subject::process).distinct().toList();
    }

    /** Makes the held changes of a process, in their order. */
    void release(String process) {
        take(process).forEach(Runnable::run);
    }

    private synchronized List<Runnable> take(String process) {
        return List.copyOf(held.keySet()).stream()
                .filter(subject -> subject.process().equals(process))
                .map(held::remove)
                .toList();
    }
}
