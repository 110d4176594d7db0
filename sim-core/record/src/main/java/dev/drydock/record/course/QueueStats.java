package dev.drydock.record.course;

import dev.drydock.record.Measure;
import dev.drydock.record.Track;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.stream.Stream;

/** What a queue measures besides the times and outcomes of its messages, which are in {@link ServiceStats}. */
public final class QueueStats {
    private final Window window;
    /** 0 for a queue without partitions. */
    private final int partitions;

    private final Gauge length;
    private final Gauge held;
    private final Gauge paused;
    private final Gauge busy;
    private final Gauge running;
    private final Ages ages;
    private final Map<Event, Tallies> events = new EnumMap<>(Event.class);
    private final Periods pauses;
    /** By partition: its latest pause, which is not yet among the {@link #pauses}. */
    private final long[] pausedFrom;

    private final long[] pausedUntil;
    private CatchUpTime catchUp;
    private boolean limited;
    private boolean repeatedLate;
    private boolean over;
    /** Whether a message had not ended with the trial. */
    private boolean leftovers;

    /** What is counted. */
    public enum Event {
        REDELIVERY(QueueMeasures.REDELIVERED, "Redeliveries"),
        DUPLICATE(QueueMeasures.DUPLICATES, "Duplicates"),
        DEAD_LETTER(QueueMeasures.DEAD_LETTERS, "Dead letters"),
        REFUSAL(QueueMeasures.REFUSED, "Refused messages"),
        LOSS(QueueMeasures.LOSSES, "Confirmed but lost"),
        REBALANCE(QueueMeasures.REBALANCES, "Rebalances");

        private final String measure;
        private final String title;

        Event(String measure, String title) {
            this.measure = measure;
            this.title = title;
        }
    }

    /** Creates the statistics of a queue with this number of partitions; 0 if it has none. */
    public QueueStats(Window window, int partitions) {
        this.window = window;
        this.partitions = partitions;
        this.catchUp = new CatchUpTime(window.warmupNanos(), window.endNanos());
        this.pauses = new Periods(window);
        this.pausedFrom = new long[partitions];
        this.pausedUntil = new long[partitions];
        this.length = new Gauge(window);
        this.held = new Gauge(window);
        this.paused = new Gauge(window);
        this.busy = new Gauge(window);
        this.running = new Gauge(window);
        this.ages = new Ages(window);
        Stream.of(Event.values()).forEach(event -> events.put(event, new Tallies(window)));
    }

    /** Notes that the trial begins with a backlog, whose time to catch up includes the warm-up. */
    public void beginsBehind() {
        catchUp = new CatchUpTime(0, window.endNanos());
    }

    /** Changes the number of messages that wait for a delivery. */
    public void length(int more, long now) {
        followBacklog(now);
        length.add(more, now);
    }

    /** Changes the number of consumers that have a message in their handler. */
    public void busy(int more, long now) {
        followBacklog(now);
        busy.add(more, now);
    }

    /** Changes the number of consumers that have started, and have neither closed nor died. */
    public void running(int more, long now) {
        running.add(more, now);
    }

    private void followBacklog(long now) {
        catchUp.lasted(backlog(), busy.value(), now);
    }

    /** The backlog includes what RabbitMQ has sent ahead. */
    private long backlog() {
        return partitions > 0 ? length.value() : held.value() - busy.value();
    }

    /** Returns the share of their time in which running consumers had a message in the handler; empty if none ran. */
    public OptionalDouble busyShare(long now) {
        busy.add(0, now);
        running.add(0, now);
        return running.measured() > 0
                ? OptionalDouble.of(Math.min(1, busy.measured() / running.measured()))
                : OptionalDouble.empty();
    }

    /** Returns the time that consumers had a message in their handler, since time 0. */
    public double busySinceStart(long now) {
        return busy.area(now);
    }

    /** Returns true if a partition has no working consumer. */
    public boolean hasPause() {
        return paused.value() > 0;
    }

    /** Returns the number of messages that wait for a delivery. */
    public long length() {
        return length.value();
    }

    /** Changes the number of messages that the broker holds, delivered or not. */
    public void held(int more, long now) {
        followBacklog(now);
        held.add(more, now);
    }

    /** Returns the number of messages that the broker holds: ready and unacknowledged ones, or the lag. */
    public long held() {
        return held.value();
    }

    /** Counts an event. */
    public void count(Event event, long now) {
        events.get(event).add(now);
        repeatedLate |= (event == Event.REDELIVERY || event == Event.REBALANCE) && now >= window.endNanos() / 2;
    }

    /** Returns true if there were redeliveries or rebalances in the second half of the load, or after it. */
    public boolean redeliversLately() {
        return repeatedLate;
    }

    /** Notes that a limit on the length of the queue or on the age of its messages has cost a message. */
    public void limitReached(long now) {
        limited |= now >= window.warmupNanos();
    }

    /** Returns true if such a limit was reached after the warm-up. */
    public boolean isLimited() {
        return limited;
    }

    /** Notes a message that is done or given up, or that the trial has left. */
    public void ended(long published, long now) {
        leftovers |= over;
        ages.ended(published, now);
    }

    /** Notes that a partition has no working consumer from now on. */
    public void pauseBegins(int partition, long now) {
        paused.add(1, now);
        // A consumer that hangs or dies as soon as it has the partition does not end a pause.
        if (now > pausedUntil[partition]) {
            pauses.add(pausedFrom[partition], pausedUntil[partition]);
            pausedFrom[partition] = now;
        }
        pausedUntil[partition] = Long.MAX_VALUE;
    }

    /** Notes that a partition has a working consumer again. */
    public void pauseEnds(int partition, long now) {
        paused.add(-1, now);
        pausedUntil[partition] = now;
    }

    /** Notes that the trial is over: the messages that are reported from now on have not ended. */
    public void over(long now) {
        followBacklog(now);
        List.of(length, held, paused).forEach(gauge -> gauge.add(0, now));
        for (int partition = 0; !over && partition < partitions; partition++) {
            pauses.add(pausedFrom[partition], pausedUntil[partition]);
        }
        over = true;
    }

    /**
     * Adds the measures, after {@link #over}.
     *
     * @param disturbed whether a backlog is to be expected, so that the time to catch up means something
     */
    public void measure(String prefix, boolean disturbed, Map<String, Double> measures) {
        measures.put(prefix + QueueMeasures.LENGTH_MEAN, length.mean());
        measures.put(prefix + QueueMeasures.LENGTH_MAX, (double) length.max());
        measures.put(prefix + QueueMeasures.AGE, (double) ages.max());
        if (disturbed && catchUp.hasEnded()) {
            measures.put(prefix + QueueMeasures.CATCH_UP, (double) catchUp.nanos(false));
        }
        for (Event event : counted()) {
            measures.put(prefix + event.measure, (double) events.get(event).total());
        }
        if (partitions == 0) {
            measures.put(prefix + QueueMeasures.UNACKED, Math.max(0, held.mean() - length.mean()));
        } else {
            measures.put(prefix + QueueMeasures.LAG_MEAN, held.mean());
            measures.put(prefix + QueueMeasures.LAG_MAX, (double) held.max());
            putPauses(prefix, measures);
        }
    }

    private void putPauses(String prefix, Map<String, Double> values) {
        values.put(prefix + QueueMeasures.PAUSE_MAX, (double) pauses.longest());
        values.put(prefix + QueueMeasures.PAUSE_TOTAL, paused.measured() / partitions);
    }

    private List<Event> counted() {
        return Stream.of(Event.values())
                .filter(event -> event != Event.REBALANCE || partitions > 0)
                .toList();
    }

    /**
     * Adds the times that had not ended; the other arguments are as in {@link #measure}.
     *
     * @param overloaded true if the backlog has no peak, so that the time counts from when the consumers fell behind
     */
    public void censored(String prefix, boolean disturbed, boolean overloaded, Map<String, Double> times) {
        if (disturbed && (!catchUp.hasEnded() || (leftovers && backlog() > 0))) {
            times.put(prefix + QueueMeasures.CATCH_UP, (double) catchUp.nanos(overloaded));
        }
        if (leftovers) {
            times.put(prefix + QueueMeasures.AGE, (double) ages.max());
        }
        if (pauses.isOpen()) {
            putPauses(prefix, times);
        }
    }

    /** Adds the tracks, after {@link #over}. */
    public void record(String queue, Recording recording) {
        recording.add(length.track("length", "Queue length", queue));
        if (partitions == 0) {
            recording.add(held.track("messages", "Messages, ready or unacknowledged", queue));
        } else {
            recording.add(held.track("lag", "Lag", queue));
            recording.add(paused.track("paused", "Partitions without a working consumer", queue));
        }
        recording.add(new Track(
                "age",
                "Age of the oldest message",
                Measure.Unit.NANOSECONDS,
                queue,
                window.intervalNanos(),
                ages.values()));
        for (Event event : counted()) {
            if (event != Event.REBALANCE) {
                recording.add(events.get(event).track(event.measure, event.title, queue));
            }
        }
    }
}
