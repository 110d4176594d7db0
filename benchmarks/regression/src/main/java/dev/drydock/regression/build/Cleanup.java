package dev.drydock.regression.build;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.locks.LockSupport;

/** A cleanup action that runs when it is closed or when the program ends before that, for example by Ctrl-C. */
final class Cleanup implements AutoCloseable {
    private static final Deque<Cleanup> OPEN = new ArrayDeque<>();
    private static boolean ending;

    static {
        Runtime.getRuntime().addShutdownHook(new Thread(Cleanup::runAll, "clean up builds"));
    }

    private final Runnable action;
    private boolean done;

    private Cleanup(Runnable action) {
        this.action = action;
    }

    static Cleanup later(Runnable action) {
        Cleanup cleanup = new Cleanup(action);
        synchronized (OPEN) {
            OPEN.push(cleanup);
        }
        return cleanup;
    }

    /** Runs the actions in reverse order, so that a folder is deleted after the process that writes to it has ended. */
    private static void runAll() {
        synchronized (OPEN) {
            ending = true;
        }
        for (Cleanup next = newest(); next != null; next = newest()) {
            next.runOnce();
        }
    }

    private static Cleanup newest() {
        synchronized (OPEN) {
            return OPEN.poll();
        }
    }

    @Override
    @SuppressWarnings("LoopConditionChecker")
    public void close() {
        runOnce();
        boolean over;
        synchronized (OPEN) {
            over = ending;
            OPEN.remove(this);
        }
        while (over) {
            // The program is ending. Continuing would report a false failure.
            LockSupport.park();
        }
    }

    /** A second caller waits for the first, so that the program does not end in the middle of the action. */
    private synchronized void runOnce() {
        if (!done) {
            done = true;
            action.run();
        }
    }
}
