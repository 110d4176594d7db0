package dev.drydock.live.node;

import dev.drydock.live.http.NoAnswerException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;

/**
 * Executes the tasks of a node one at a time, in order of arrival. A thread that adds a task while the loop is idle
 * executes it itself, together with tasks that others add meanwhile, so a single request wakes no other thread. The
 * loop's own thread does what is due by time, and the rest. The queue is bounded.
 */
final class EventLoop implements AutoCloseable {
    /** Number of tasks between two checks for due work. */
    private static final int BETWEEN_LOOKS = 64;

    private static final long PATIENCE_SECONDS = 30;
    private static final long CLOSE_LOOK_NANOS = 20_000;
    private static final long AWAKE = Long.MIN_VALUE;

    private final int capacity;
    private final DueWork dueWork;
    private final Consumer<Throwable> failed;
    private final ReentrantLock lock = new ReentrantLock();
    private final AtomicBoolean busy = new AtomicBoolean(true);
    private final Thread thread;
    private List<Runnable> filling = new ArrayList<>();
    private List<Runnable> batch = new ArrayList<>();
    private volatile int size;
    private volatile boolean signalled;
    private volatile boolean closed;
    private boolean started;

    /** When work is due next, and until when the loop's own thread sleeps. */
    private volatile long due;

    private volatile long asleepUntil = AWAKE;

    /** Does work that is due by time. */
    @FunctionalInterface
    interface DueWork {
        /**
         * Does what is due.
         *
         * @return when work is due next, by {@link System#nanoTime}
         */
        long run();
    }

    /**
     * Creates a loop that is not started.
     *
     * @param capacity maximum number of waiting tasks
     * @param failed receives exceptions of tasks, on the loop
     */
    EventLoop(String name, int capacity, DueWork dueWork, Consumer<Throwable> failed) {
        this.capacity = capacity;
        this.dueWork = dueWork;
        this.failed = failed;
        this.thread = Thread.ofPlatform().daemon().name(name).unstarted(this::run);
    }

    void start() {
        started = true;
        busy.set(false);
        thread.start();
    }

    /** Adds a task; returns false when the queue is full. Any thread may call this, and may execute the task. */
    boolean offer(Runnable task) {
        return put(task, capacity);
    }

    /** Adds a rare task, even when the queue is full. */
    void submit(Runnable task) {
        put(task, Integer.MAX_VALUE);
    }

    /** Makes the loop check for due work soon, on another thread. */
    void signal() {
        signalled = true;
        if (!busy.get()) {
            LockSupport.unpark(thread);
        }
    }

    /**
     * Executes a task and waits for its result.
     *
     * @throws IllegalStateException when it failed, or did not run in time
     */
    <T> T call(Callable<T> task) {
        CompletableFuture<T> done = new CompletableFuture<>();
        submit(() -> {
            try {
                done.complete(task.call());
            } catch (Exception e) {
                done.completeExceptionally(e);
            }
        });
        try {
            return done.get(PATIENCE_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException io
                    ? new UncheckedIOException(io)
                    : new IllegalStateException("the node did not execute the task: " + e.getMessage(), e);
        } catch (TimeoutException e) {
            throw new NoAnswerException("the node did not execute the task within " + PATIENCE_SECONDS + " s", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new NoAnswerException("interrupted", e);
        }
    }

    /** Returns the number of waiting tasks. */
    int waiting() {
        return size;
    }

    private boolean put(Runnable task, int limit) {
        lock.lock();
        try {
            if (size >= limit) {
                return false;
            }
            filling.add(task);
            size = filling.size();
        } finally {
            lock.unlock();
        }
        if (runIfIdle() && isWanted()) {
            LockSupport.unpark(thread);
        }
        return true;
    }

    private boolean isWanted() {
        return size > 0 || signalled;
    }

    /**
     * Executes the waiting tasks unless another thread is doing so, which will then see the new ones. Returns true if
     * they were executed here.
     */
    private boolean runIfIdle() {
        if (!busy.compareAndSet(false, true)) {
            return false;
        }
        try {
            runWaiting();
        } finally {
            busy.set(false);
        }
        return true;
    }

    private void runWaiting() {
        if (closed) {
            return;
        }
        signalled = false;
        takeBatch();
        for (int i = 0; i < batch.size() && !closed; i++) {
            run(batch.get(i));
            if (i % BETWEEN_LOOKS == BETWEEN_LOOKS - 1) {
                runDue();
            }
        }
        batch.clear();
        long next = runDue();
        due = next;
        if (next < asleepUntil) {
            LockSupport.unpark(thread);
        }
    }

    private void takeBatch() {
        lock.lock();
        try {
            List<Runnable> taken = filling;
            filling = batch;
            batch = taken;
            size = 0;
        } finally {
            lock.unlock();
        }
    }

    private void run(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException | Error e) {
            failed.accept(e);
        }
    }

    private long runDue() {
        try {
            return dueWork.run();
        } catch (RuntimeException | Error e) {
            failed.accept(e);
            return System.nanoTime();
        }
    }

    private void run() {
        while (!closed) {
            runIfIdle();
            long until = due;
            asleepUntil = until;
            long nanos = until - System.nanoTime();
            boolean leftOver = isWanted() && !busy.get();
            if (nanos > 0 && due >= until && !leftOver && !closed) {
                LockSupport.parkNanos(this, nanos);
            }
            asleepUntil = AWAKE;
        }
    }

    /** Ends the loop after the current task; waiting and later tasks are dropped. Must not be called from a task. */
    @Override
    public void close() {
        closed = true;
        while (started && !busy.compareAndSet(false, true)) {
            LockSupport.parkNanos(this, CLOSE_LOOK_NANOS);
        }
        LockSupport.unpark(thread);
    }
}
