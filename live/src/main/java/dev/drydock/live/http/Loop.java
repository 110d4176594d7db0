package dev.drydock.live.http;

import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.EventLoop;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.PreferHeapByteBufAllocator;
import io.netty.channel.nio.NioIoHandler;
import io.netty.handler.codec.CodecException;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.ScheduledFuture;
import java.io.IOException;
import java.util.PriorityQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * A thread on which sockets are read and written, timers fire and tasks run, one at a time. All methods except {@link
 * #execute}, {@link #call} and {@link #close} are for that thread.
 *
 * <p>It is a Netty event loop with its own timers. Netty's selector sleeps for whole milliseconds, so its timers fire
 * up to half a millisecond late; an {@link Alarm} wakes it in time for these.
 */
public final class Loop implements AutoCloseable {
    /** Messages are small and processes short-lived: initialising Netty's buffer pools takes longer than they save. */
    static final ByteBufAllocator BUFFERS = new PreferHeapByteBufAllocator(UnpooledByteBufAllocator.DEFAULT);

    /**
     * The loop wakes up this long before a timer is due, and polls until then. Netty polls when less than 0.5 ms are
     * left.
     */
    private static final long LEAD_NANOS = 60_000;

    private static final long ANSWER_SECONDS = 30;
    private static final long CLOSE_SECONDS = 10;

    private final EventLoop events;
    private final Alarm alarm;
    private final PriorityQueue<LoopTimer.Plan> plans = new PriorityQueue<>();
    private final ErrorListener errors;
    private ScheduledFuture<?> polling;
    private boolean firing;
    private long sequence;

    /** Receives unhandled exceptions. */
    @FunctionalInterface
    public interface ErrorListener {
        /** Something threw this. */
        void failed(Throwable thrown);
    }

    /** Starts a loop. */
    public Loop(String name, ErrorListener errors) {
        this.errors = errors;
        events = new MultiThreadIoEventLoopGroup(1, new DefaultThreadFactory(name, true), NioIoHandler.newFactory())
                .next();
        alarm = new Alarm(name + "-alarm", () -> execute(this::fireDue));
    }

    /** Returns the current time in nanoseconds. */
    public long now() {
        return System.nanoTime();
    }

    /** Runs a task soon on the loop's thread, or never if the loop is closed. For any thread. */
    public void execute(Runnable task) {
        try {
            events.execute(() -> guarded(task));
        } catch (RejectedExecutionException e) {
            // The loop is closed.
        }
    }

    /** Runs a task on the loop's thread, immediately if called from there. */
    void inside(Runnable task) {
        if (events.inEventLoop()) {
            guarded(task);
        } else {
            execute(task);
        }
    }

    /**
     * Runs a task on the loop's thread and returns its result. For any other thread.
     *
     * @throws IllegalArgumentException when the task throws it
     */
    public <T> T call(Callable<T> task) {
        try {
            return events.submit(task).get(ANSWER_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof IllegalArgumentException wrong) {
                throw new IllegalArgumentException(wrong.getMessage(), wrong);
            }
            throw new IllegalStateException(e.getCause());
        } catch (TimeoutException | RejectedExecutionException e) {
            throw new NoAnswerException("the loop did not answer within " + ANSWER_SECONDS + " s", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new NoAnswerException("interrupted", e);
        }
    }

    /** Creates a timer that is not armed. */
    public LoopTimer timer(Runnable action) {
        return new LoopTimer(this, action);
    }

    void plan(LoopTimer.Plan plan) {
        plans.add(plan);
        if (!firing && plans.peek() == plan) {
            wakeAt(plan.at());
        }
    }

    long nextSequence() {
        return sequence++;
    }

    /** Returns the event loop with which sockets are registered. */
    EventLoop events() {
        return events;
    }

    private void fireDue() {
        firing = true;
        LoopTimer.Plan next = plans.peek();
        while (next != null && (!next.isCurrent() || next.at() - now() <= 0)) {
            plans.remove();
            if (next.isCurrent()) {
                guarded(next::fire);
            }
            next = plans.peek();
        }
        firing = false;
        if (next != null) {
            wakeAt(next.at());
        }
    }

    private void wakeAt(long at) {
        if (polling != null) {
            polling.cancel(false);
            polling = null;
        }
        long left = at - now();
        if (left > LEAD_NANOS) {
            alarm.set(at - LEAD_NANOS);
        } else {
            polling = events.schedule(this::fireDue, Math.max(0, left), TimeUnit.NANOSECONDS);
        }
    }

    /** Runs a task whose failure must not affect anything else. */
    @SuppressWarnings("PMD.AvoidCatchingThrowable") // One request's failure must not stop all others.
    void guarded(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException | Error e) {
            errors.failed(e);
        }
    }

    /** Reports what a connection's handlers threw, unless the network or the other end caused it. */
    void caught(Throwable thrown) {
        Throwable cause =
                thrown instanceof CodecException && thrown.getCause() instanceof Error wrapped ? wrapped : thrown;
        if (!(cause instanceof IOException || cause instanceof CodecException)) {
            errors.failed(cause);
        }
    }

    @Override
    public void close() {
        alarm.close();
        var closed = events.shutdownGracefully(0, CLOSE_SECONDS, TimeUnit.SECONDS);
        if (!events.inEventLoop()) {
            var unused = closed.awaitUninterruptibly(CLOSE_SECONDS, TimeUnit.SECONDS);
        }
    }
}
