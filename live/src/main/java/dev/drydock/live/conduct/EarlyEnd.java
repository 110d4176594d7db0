package dev.drydock.live.conduct;

import java.util.concurrent.CancellationException;

/**
 * Lets another thread end a run early. The thread that executes the run is interrupted, but only in stages that may be
 * aborted.
 */
final class EarlyEnd {
    private Thread working;
    private boolean collecting;
    private boolean stopped;
    private boolean givenUp;
    private RuntimeException failure;

    /** A stage of a run. */
    @FunctionalInterface
    interface Stage {
        /** Executes the stage. */
        void run() throws InterruptedException;
    }

    /** Ends the run now; what was measured so far is still collected. */
    synchronized void stop() {
        stopped = true;
        if (working != null && !collecting) {
            working.interrupt();
        }
    }

    /** Ends the run now without collecting anything. */
    synchronized void giveUp() {
        givenUp = true;
        stopped = true;
        if (working != null) {
            working.interrupt();
        }
    }

    /** Ends the run now with an exception, which the current or next stage throws. The first failure counts. */
    synchronized void fail(RuntimeException why) {
        if (failure == null) {
            failure = why;
            giveUp();
        }
    }

    /** Throws the run's failure, if it has one. */
    synchronized void requireNoFailure() {
        if (failure != null) {
            throw failure;
        }
    }

    /**
     * Executes a stage without which the run has no results.
     *
     * @throws CancellationException when the run was ended before the stage was complete
     */
    void require(Stage stage) throws InterruptedException {
        if (!goThrough(stage)) {
            throw new CancellationException("the run was stopped before its load began");
        }
    }

    /** Executes a stage that may be cut short. Returns false if the run was ended early. */
    boolean goThrough(Stage stage) throws InterruptedException {
        return run(stage, false);
    }

    /**
     * Executes the last stage, which {@link #stop} does not interrupt.
     *
     * @throws CancellationException when the run was given up before the stage was complete
     */
    void collect(Stage stage) throws InterruptedException {
        if (!run(stage, true)) {
            throw new CancellationException("the run was given up before its results were collected");
        }
    }

    private boolean run(Stage stage, boolean last) throws InterruptedException {
        synchronized (this) {
            requireNoFailure();
            if (isOver(last)) {
                return false;
            }
            working = Thread.currentThread();
            collecting = last;
        }
        try {
            stage.run();
        } catch (InterruptedException | RuntimeException e) {
            if (!isOver(last)) {
                throw e;
            }
        } finally {
            synchronized (this) {
                working = null;
                if (isOver(last)) {
                    // The interrupt has ended the stage; left set, it would disturb the clean-up.
                    var unused = Thread.interrupted();
                }
            }
        }
        requireNoFailure();
        return !isOver(last);
    }

    private synchronized boolean isOver(boolean last) {
        return last ? givenUp : stopped;
    }
}
