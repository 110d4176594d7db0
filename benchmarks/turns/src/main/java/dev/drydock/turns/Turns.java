package dev.drydock.turns;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;

/**
 * Turns of this process, which {@code drydock bench} started together with others. Only one of them works at a time:
 *
 * <pre>{@code
 * try (Turns turns = Turns.join()) {
 *     for (int i = 0; i < 100; i++) {
 *         turns.await(limit, planned, 100 - i); // returns when it is this process's turn
 *         ...                                   // work and measure it
 *         turns.report(new Measured(...));      // ends the turn
 *     }
 * }
 * }</pre>
 *
 * The process ends when the program that started it has ended.
 */
public final class Turns implements Closeable {
    static final String PURPOSE = "turns";

    private final Connection connection;
    private final Semaphore granted = new Semaphore(0);
    private volatile boolean closed;

    private Turns(Connection connection) {
        this.connection = connection;
    }

    /** Joins the other processes. */
    public static Turns join() throws IOException {
        Turns turns = new Turns(Connection.open(PURPOSE));
        Thread listener = new Thread(turns::listen, "drydock-turns");
        listener.setDaemon(true);
        listener.start();
        return turns;
    }

    private void listen() {
        try {
            while (true) {
                connection.receive();
                granted.release();
            }
        } catch (IOException e) {
            if (!closed) {
                Runtime.getRuntime().halt(1);
            }
        }
    }

    /**
     * Waits until it is this process's turn.
     *
     * @param limit maximum duration of the turn; a process that exceeds it is ended
     * @param planned duration of the turn if operations are short
     * @param turnsLeft estimated number of turns to come, including this one
     */
    public void await(Duration limit, Duration planned, int turnsLeft) throws IOException {
        connection.send(
                "ready",
                Long.toString(limit.toMillis()),
                Long.toString(planned.toMillis()),
                Integer.toString(turnsLeft));
        granted.acquireUninterruptibly();
    }

    /** Reports the measurements of the turn, and ends it. */
    public void report(Measured measured) throws IOException {
        List<String> words = new ArrayList<>(List.of(
                "done",
                Boolean.toString(measured.warmup),
                Double.toString(measured.operations),
                Double.toString(measured.cpuNanos),
                Double.toString(measured.wallNanos),
                Double.toString(measured.queuedNanos),
                Double.toString(measured.bytes),
                Boolean.toString(measured.withFixtures),
                Long.toString(measured.pageFaults),
                Integer.toString(measured.threads),
                Double.toString(measured.bytesOfAllCalls),
                Integer.toString(measured.parts.size())));
        for (Measured.Part part : measured.parts) {
            words.addAll(List.of(part.name, Double.toString(part.nanos), Long.toString(part.operations)));
        }
        for (Map.Entry<String, Double> count : measured.counts.entrySet()) {
            words.add(count.getKey());
            words.add(Double.toString(count.getValue()));
        }
        connection.send(words);
    }

    /** Leaves; the other processes continue. */
    @Override
    public void close() throws IOException {
        closed = true;
        connection.close();
    }
}
