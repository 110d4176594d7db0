package dev.drydock.engine;

import java.util.ArrayList;
import java.util.List;

/** A process from one start until it goes down, and the gate for all that it does in that time. */
public final class Boot {
    private final Life life;
    /** Each tries again to pass the gate; null if nothing waits. */
    private List<Runnable> held;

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

    /** Runs code of the process: now, at its thaw, or never if it goes down first. */
    public void run(Runnable action) {
        if (!over && life.runs()) {
            action.run();
        } else if (!over) {
            hold(() -> run(action));
        }
    }

    /** Like {@link #run}, for a message to or from the process. It also waits for a cut to heal, as TCP does. */
    public void send(Runnable action) {
        await(() -> run(action));
    }

    /** Runs an action as soon as the process is heard or has gone down. It is for those who must clean up either way. */
    public void await(Runnable action) {
        if (over || life.isHeard()) {
            action.run();
        } else {
            hold(() -> await(action));
        }
    }

    private void hold(Runnable retry) {
        if (held == null) {
            held = new ArrayList<>();
        }
        held.add(retry);
    }

    void end() {
        over = true;
    }

    /** Lets all that can pass now do so, in order. */
    void release() {
        if (held != null && (over || life.runs())) {
            List<Runnable> retries = held;
            held = null;
            retries.forEach(Runnable::run);
        }
    }
}
