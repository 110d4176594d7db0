package dev.drydock.live.journal;

import dev.drydock.live.journal.NodeJournal.Listener;
import dev.drydock.live.process.InternalErrors;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Executes a journal's work. All work that is waiting is written together and synced once (group commit). */
final class JournalThread implements Runnable {
    private final JournalQueue queue;
    private final Segments segments;
    private final Listener listener;
    private final String place;
    private long done;
    private long reported;
    private boolean marked = true;
    private volatile boolean stopped;
    private boolean full;
    private boolean ranOut;

    /**
     * Creates the thread's task.
     *
     * @param place identifies the journal in messages
     */
    JournalThread(JournalQueue queue, Segments segments, Listener listener, String place) {
        this.queue = queue;
        this.segments = segments;
        this.listener = listener;
        this.place = place;
    }

    /** Sets whether writes fail as on a full disk. */
    synchronized void full(boolean isFull) {
        full = isFull;
    }

    synchronized boolean ranOut() {
        return ranOut;
    }

    /** Stops all writing. Runs on the journal's thread. */
    void stop() {
        stopped = true;
    }

    @Override
    public void run() {
        try {
            List<JournalWork> taken = queue.take();
            while (!taken.isEmpty()) {
                handle(taken);
                taken = queue.take();
            }
            if (!stopped) {
                segments.mark();
                segments.last().sync();
            }
        } catch (IOException e) {
            fail(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            fail(e);
        }
    }

    /** Executes a batch of work. */
    void handle(List<JournalWork> taken) {
        try {
            for (JournalWork work : taken) {
                handle(work);
            }
            commit();
            if (!marked && !stopped && queue.isEmpty()) {
                segments.mark();
                marked = true;
            }
        } catch (IOException | RuntimeException | Error e) {
            if (!(e instanceof IOException || e instanceof UncheckedIOException)) {
                InternalErrors.report(e);
            }
            fail(e);
            taken.forEach(JournalThread::refuse);
        }
    }

    private void handle(JournalWork work) throws IOException {
        switch (work) {
            case JournalWork.Order order -> {
                commit();
                order(order.task(), order.done());
            }
            case JournalWork.Append append -> {
                if (!stopped) {
                    segments.append(append.record());
                    done++;
                }
            }
            case JournalWork.Checkpoint checkpoint -> {
                commit();
                if (!stopped) {
                    segments.checkpoint(checkpoint.records());
                    done++;
                    commit();
                }
            }
        }
    }

    private void order(JournalWork.Task task, CompletableFuture<Boolean> end) throws IOException {
        if (stopped) {
            end.complete(false);
            return;
        }
        end.complete(task.run());
    }

    private static void refuse(JournalWork work) {
        if (work instanceof JournalWork.Order order) {
            order.done().complete(false);
        }
    }

    /** Fails a write on a full disk when it is issued, because this thread may be in a slow sync for longer than the disk is full. */
    synchronized boolean hasRoom() {
        if (full) {
            ranOut = true;
            fail(new IOException("No space left on device"));
        }
        return !full;
    }

    /** Syncs what was written and notifies the listener. Does nothing after a failure. */
    private void commit() throws IOException {
        if (done > reported && !stopped) {
            segments.sync();
            reported = done;
            marked = false;
            // A write may have failed during the sync.
            if (!stopped) {
                listener.durable(done);
            }
        }
    }

    /**
     * Reports the first failure. A failed sync is never repeated, because the system may have discarded the data that
     * it could not write.
     */
    private synchronized void fail(Throwable cause) {
        if (!stopped) {
            stopped = true;
            String why = cause.getMessage() == null ? cause.getClass().getSimpleName() : cause.getMessage();
            listener.failed("Cannot write the journal in " + place + ": " + why);
        }
    }
}
