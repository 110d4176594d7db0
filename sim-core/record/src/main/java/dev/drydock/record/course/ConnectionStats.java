package dev.drydock.record.course;

import dev.drydock.record.Measure;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Statistics of the connections to the servers of one service. Events must be reported in the order of time. */
public final class ConnectionStats {
    /** Name of the measure of servers that could answer but have no connection. */
    public static final String UNCONNECTED = "connections.serversWithout";

    private static final String OPEN = "connections.open";
    private static final String WAIT = "connections.wait";
    private static final String AGE = "connections.age";

    /** What is counted. */
    public enum Event {
        OPENED("connections.opened"),
        FAILED("connections.failed"),
        BROKEN("connections.broken"),
        LOOKUP("connections.lookups");

        public final String measure;

        Event(String measure) {
            this.measure = measure;
        }
    }

    private final long warmup;
    private final long end;
    private final boolean looksUp;
    private final Gauge open;
    private final Gauge unconnected;
    private final Gauge unknown;
    private final Gauge waiting;
    private final Map<Event, long[]> events = new EnumMap<>(Event.class);
    private long attempts;
    private long sent;
    private double ages;

    /** Number of waits that began before the end of the load, and have not ended. */
    private long unfinished;

    /** How long those that have ended went on after the load, minus the measured part of those that do not count. */
    private double correction;

    /**
     * Creates statistics for this part of the trial.
     *
     * @param looksUp whether clients look up the addresses of servers themselves
     */
    public ConnectionStats(Window window, boolean looksUp) {
        this.warmup = window.warmupNanos();
        this.end = window.endNanos();
        this.looksUp = looksUp;
        this.open = new Gauge(window);
        this.unconnected = new Gauge(window);
        this.unknown = new Gauge(window);
        this.waiting = new Gauge(window);
    }

    private boolean isMeasured(long now) {
        return now >= warmup && now < end;
    }

    /** Counts an event. */
    public void count(Event event, long now) {
        counter(event)[0] += isMeasured(now) ? 1 : 0;
    }

    private long[] counter(Event event) {
        return events.computeIfAbsent(event, any -> new long[1]);
    }

    /** Changes the number of open connections. */
    public void open(int more, long now) {
        open.add(more, now);
    }

    /** Changes the number of servers that could answer but have no connection. */
    public void unconnected(int more, long now) {
        unconnected.add(more, now);
    }

    /** Changes the number of listed servers that a client has not looked up. */
    public void unknown(int more, long now) {
        unknown.add(more, now);
    }

    /** Returns the mean of that number, summed over all clients. */
    public double meanUnknown() {
        return unknown.mean();
    }

    /** Records that an attempt begins to wait for a connection. One of the warm-up counts only if its wait outlasts the load. */
    public void waits(long now) {
        waiting.add(1, now);
        attempts += now < warmup ? 1 : 0;
        unfinished += now < end ? 1 : 0;
    }

    /** Records that an attempt no longer waits, whether or not it has a connection. */
    public void waited(long since, long now) {
        waiting.add(-1, now);
        if (since < warmup && now <= end) {
            attempts--;
            correction -= Math.max(0, now - warmup);
        }
        if (since < end) {
            unfinished--;
            correction += Math.max(0, now - end);
        }
    }

    /** Records an attempt that needs a connection. */
    public void attempted(long now) {
        attempts += isMeasured(now) ? 1 : 0;
    }

    /** Records that an attempt is sent on a connection of this age. */
    public void sent(long ageNanos, long now) {
        if (isMeasured(now)) {
            sent++;
            ages += ageNanos;
        }
    }

    /** Marks the end of the load. */
    public void markEnd(long now) {
        List.of(open, unconnected, unknown, waiting).forEach(gauge -> gauge.add(0, now));
    }

    /** Adds the measures, after {@link #markEnd}. */
    public void measure(String prefix, Map<String, Double> measures) {
        measures.put(prefix + OPEN, open.mean());
        measures.put(prefix + UNCONNECTED, unconnected.mean());
        for (Event event : Event.values()) {
            if (event != Event.LOOKUP || looksUp) {
                measures.put(prefix + event.measure, (double) counter(event)[0]);
            }
        }
        if (attempts > 0) {
            measures.put(prefix + WAIT, meanWait());
        }
        if (sent > 0) {
            measures.put(prefix + AGE, ages / sent);
        }
    }

    private double meanWait() {
        return (waiting.measured() + correction) / attempts;
    }

    /** Adds the wait as a lower bound if an attempt still waits. */
    public void censored(String prefix, Map<String, Double> times) {
        if (unfinished > 0) {
            times.put(prefix + WAIT, meanWait());
        }
    }

    /** Adds the tracks. */
    public void record(String service, Recording recording) {
        recording.add(unconnected.track(UNCONNECTED, "Servers without connections", service));
        recording.add(open.track(OPEN, "Open connections", service));
        recording.add(waiting.track("connections.waiting", "Requests waiting for a connection", service));
    }

    /** Declares what this measures. */
    public static List<Measure> measures() {
        return Measure.group(
                "Connections",
                Measure.count(
                                UNCONNECTED,
                                "Servers without connections",
                                "Mean number of servers that could answer, if only with errors, and were not"
                                        + " draining, but to which no balancer had a connection.")
                        .phrased("number of servers without connections")
                        .ranked(141),
                Measure.count(OPEN, "Open connections", "Mean number of open connections of all balancers.")
                        .phrased("number of open connections")
                        .preferring(Measure.Better.NEITHER)
                        .ranked(142),
                Measure.count(Event.OPENED.measure, "Connections opened", "Number of connections that were opened.")
                        .phrased("number of connections opened")
                        .preferring(Measure.Better.NEITHER)
                        .ranked(143),
                Measure.count(
                                Event.FAILED.measure,
                                "Failures to connect",
                                "Number of attempts to connect that were refused, timed out or found no server.")
                        .phrased("number of connection failures"),
                Measure.count(
                                Event.BROKEN.measure,
                                "Broken connections",
                                "Number of connections that a crash reset, that the keepalive or TCP gave up, or"
                                        + " that a server closed under a request.")
                        .phrased("number of broken connections"),
                Measure.count(
                                Event.LOOKUP.measure,
                                "Look-ups of addresses",
                                "Number of times that gRPC clients got the addresses of the servers.")
                        .phrased("number of address look-ups")
                        .preferring(Measure.Better.NEITHER),
                Measure.time(
                                WAIT,
                                "Wait for a connection",
                                "Mean time that an attempt waited for a connection to open or become free; part of the"
                                        + " latency. A wait is followed beyond the load; one that never ends counts until"
                                        + " the end of the load, and makes this a lower bound. One from the warm-up counts only if it outlasts the load.")
                        .ranked(144),
                Measure.period(AGE, "Age of connections", "Mean age of the connection on which an attempt was sent.")
                        .preferring(Measure.Better.NEITHER));
    }
}
