package dev.drydock.live.process;

import dev.drydock.live.plan.Plans;
import dev.drydock.live.process.LiveEvent.What;
import dev.drydock.record.TraceEvent;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * Writes the events of a process to standard output, one line of JSON each. The engine keeps what was written even if
 * the process is killed right after it; a connection to the controller would be lost with the process. Emitting an
 * event never blocks: when the queue is full, expendable events are dropped, and that is reported. Thread-safe.
 */
public final class Events implements AutoCloseable {
    /** Surrounds a result, so that a line which a kill has cut short is not taken for one. */
    private static final String MARK = "\t|";

    private static final int CAPACITY = 1 << 16;
    private static final long PATIENCE_MILLIS = 50;

    private final String process;
    private final PrintStream out;
    private final BlockingQueue<LiveEvent> waiting = new LinkedBlockingQueue<>();
    private final Thread writer;
    private volatile boolean closed;
    private volatile boolean dropped;

    /**
     * Starts the writer of a process.
     *
     * @param out receives the lines, usually standard output
     */
    public Events(String process, PrintStream out) {
        this.process = process;
        this.out = out;
        this.writer = Thread.ofPlatform().daemon().name("events").start(this::write);
    }

    /** Emits an event that happens now. */
    public void emit(What what, String detail) {
        emit(what, detail, 0);
    }

    /** Emits an event that happens now, in a term. */
    public void emit(What what, String detail, long term) {
        add(new LiveEvent(System.nanoTime(), process, what, detail, term));
    }

    /** Writes an event before this method returns, ahead of those that are waiting. It is never dropped. */
    void emitNow(What what, String detail) {
        print(new LiveEvent(System.nanoTime(), process, what, detail, 0));
        out.flush();
    }

    /**
     * Emits a trace event that happens now.
     *
     * @param peer the other end; null if there is none
     */
    public void trace(TraceEvent.What traced, String peer, String detail) {
        add(new LiveEvent(System.nanoTime(), process, What.TRACE, detail, 0, traced, peer));
    }

    private void add(LiveEvent event) {
        if (waiting.size() < CAPACITY || !event.what().isExpendable()) {
            waiting.add(event);
        } else {
            dropped = true;
        }
    }

    /** Writes a result that must outlast the process, in JSON on one line, before this method returns. */
    public void result(String json) {
        byte[] line = (MARK + json + MARK + "\n").getBytes(StandardCharsets.UTF_8);
        out.write(line, 0, line.length);
        out.flush();
    }

    /** Returns the {@link #result} in a line of output, if it is one. */
    public static Optional<String> resultIn(String line) {
        return line.length() > 2 * MARK.length() && line.startsWith(MARK) && line.endsWith(MARK)
                ? Optional.of(line.substring(MARK.length(), line.length() - MARK.length()))
                : Optional.empty();
    }

    /** Writes the remaining events and ends. */
    @Override
    public void close() {
        closed = true;
        try {
            writer.join(1_000);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void write() {
        boolean reported = false;
        try {
            while (!closed || !waiting.isEmpty()) {
                LiveEvent next = waiting.poll(PATIENCE_MILLIS, TimeUnit.MILLISECONDS);
                if (dropped && !reported) {
                    reported = true;
                    emitNow(What.DROPPED, "");
                }
                if (next != null) {
                    print(next);
                    if (waiting.isEmpty()) {
                        out.flush();
                    }
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        out.flush();
    }

    private void print(LiveEvent event) {
        byte[] line = (Plans.json().writeValueAsString(event) + "\n").getBytes(StandardCharsets.UTF_8);
        out.write(line, 0, line.length);
    }
}
