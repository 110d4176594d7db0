package dev.drydock.engine;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** A process from one start until it goes down, and the gate for all that it does in that time. */
public final class Boot {
    private final Life life;
    /** In order of arrival; null until something waits. */
    private Set<Held> held;

    private boolean over;

    Boot(Life life) {
        this.life = life;
    }

    /** Returns true once the process has gone down, even if another has taken its place. */
    public boolean isOver() {
        return over;
    }

    /** Returns true if {@link #send} would act at once. Frequent callers ask first, to save creating the action. */
    public boolean isHeard() {
        return !over && life.isHeard();
    }

    /** Returns true if the kernel is heard, which resets the connections of a process that has ended. */
    public boolean isReachable() {
        return !life.is(Life.Hold.CUT_OFF);
    }

    /**
     * Runs code of the process: now, at its thaw, or never if it goes down first.
     *
     * @return withdraws the action if it still waits
     */
    public Runnable run(Runnable action) {
        if (!over && !life.runs()) {
            return hold(new Held(() -> run(action), false));
        } else if (!over) {
            action.run();
        }
        return () -> {};
    }

    /** Like {@link #run}, for a message to or from the process. It also waits for a cut to heal, as TCP does. */
    public void send(Runnable action) {
        await(() -> run(action));
    }

    /** Runs an action as soon as the process is heard or has gone down, for those who must clean up either way. */
    public void await(Runnable action) {
        if (over || life.isHeard()) {
            action.run();
        } else {
            hold(new Held(action, true));
        }
    }

    private Runnable hold(Held entry) {
        if (held == null) {
            held = new LinkedHashSet<>();
        }
        held.add(entry);
        return () -> held.remove(entry);
    }

    void end() {
        over = true;
    }

    /** Lets all that can pass now do so, in order. Each action may change what the next one meets. */
    void release() {
        if (held != null && (over || life.runs())) {
            for (Held entry : List.copyOf(held)) {
                if ((over || (entry.needsNetwork ? life.isHeard() : life.runs())) && held.remove(entry)) {
                    entry.action.run();
                }
            }
        }
    }

    /** Not a record, because the same action may wait twice. */
    private static final class Held {
        final Runnable action;
        final boolean needsNetwork;

        Held(Runnable action, boolean needsNetwork) {
            this.action = action;
            this.needsNetwork = needsNetwork;
        }
    }
}
