package dev.drydock.engine.balance;

import dev.drydock.engine.Phase;
import dev.drydock.engine.Timer;
import dev.drydock.engine.World;
import dev.drydock.protocol.balance.LoadChanges;
import dev.drydock.protocol.balance.Randomness;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntConsumer;

/** A bulletin board with the latest load report of each server: its number of requests and its remaining work. */
public final class BulletinBoard {
    private final World world;
    private final long refreshNanos;
    private final boolean apart;
    private final Randomness random;
    private final IntConsumer ask;
    private final List<Round> rounds = new ArrayList<>();
    private int[] requests;
    private long[] work;
    /** When each server sent its latest report. */
    private long[] sent;
    /** Null until it is asked for. */
    private LoadLog log;

    /**
     * Creates a board without reports.
     *
     * @param refreshNanos interval at which servers are asked for a report; 0 for never
     * @param apart true to ask each server at a separate time rather than all at once
     * @param random determines the phases
     * @param ask asks a server for a report, which is passed to {@link #report} later unless it is lost
     */
    public BulletinBoard(
            World world, int servers, long refreshNanos, boolean apart, Randomness random, IntConsumer ask) {
        this.world = world;
        this.refreshNanos = refreshNanos;
        this.apart = apart;
        this.random = random;
        this.ask = ask;
        this.requests = new int[servers];
        this.work = new long[servers];
        this.sent = new long[servers];
        Arrays.fill(sent, world.now());
    }

    /** Returns the number of requests at a server according to its latest report; 0 before the first. */
    public int requestsAt(int server) {
        return requests[server];
    }

    /** Returns the time that a server needs for its requests, in nanoseconds, according to its latest report. */
    public long workAt(int server) {
        return work[server];
    }

    /** Returns the log of reports, which starts with the first call. */
    public LoadChanges changes() {
        if (log == null) {
            log = new LoadLog(sent.length, server -> false);
        }
        return log;
    }

    /**
     * Starts asking for reports.
     *
     * @param lateNanos how long ago it should have started; the reports are due at the same times as if it had
     */
    public void start(long lateNanos) {
        if (refreshNanos > 0 && !apart) {
            rounds.add(new Round(0, Integer.MAX_VALUE, untilFirst(lateNanos)));
        }
        for (int server = 0; server < sent.length; server++) {
            askApart(server, lateNanos);
        }
    }

    private void askApart(int server, long lateNanos) {
        if (refreshNanos > 0 && apart) {
            rounds.add(new Round(server, server + 1, untilFirst(lateNanos)));
        }
    }

    private long untilFirst(long lateNanos) {
        return Math.floorMod(Phase.draw(random, refreshNanos) - lateNanos, refreshNanos);
    }

    /** Adds a server. */
    public void add() {
        int server = sent.length;
        requests = Arrays.copyOf(requests, server + 1);
        work = Arrays.copyOf(work, server + 1);
        sent = Arrays.copyOf(sent, server + 1);
        sent[server] = world.now();
        askApart(server, 0);
    }

    /** Stores a report, unless a later one of the same server has already arrived. */
    public void report(int server, long sentAt, int held, long busyNanos) {
        if (sentAt - sent[server] >= 0) {
            sent[server] = sentAt;
            requests[server] = held;
            work[server] = busyNanos;
            if (log != null) {
                log.add(server);
            }
        }
    }

    /** Stops asking for reports. */
    public void close() {
        rounds.forEach(round -> round.timer.cancel());
    }

    /** Asks a range of servers for reports periodically. */
    private final class Round {
        private final int from;
        private final int to;
        private final Timer timer = world.timer(this::ask);
        private long due;

        Round(int from, int to, long delayNanos) {
            this.from = from;
            this.to = to;
            this.due = world.now() + delayNanos;
            timer.arm(delayNanos);
        }

        private void ask() {
            for (int server = from; server < Math.min(to, sent.length); server++) {
                ask.accept(server);
            }
            // Measured from the time at which it was due, so that delays do not add up.
            due += refreshNanos;
            timer.arm(Math.max(0, due - world.now()));
        }
    }
}
