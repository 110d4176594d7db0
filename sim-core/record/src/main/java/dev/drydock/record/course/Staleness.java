package dev.drydock.record.course;

import dev.drydock.record.Action;
import dev.drydock.record.Measure;
import dev.drydock.record.Operation;
import dev.drydock.record.Outcome;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Finds in a history how stale its reads were, whatever the protocol.
 *
 * <p>A value is overwritten once a write is acknowledged that began after its own write had ended. A read is stale if
 * it returns a value that was overwritten before the read began, and its staleness is the time between these two
 * moments. So every stale read contradicts linearizability, and writes that overlap never make one.
 *
 * <p>A read may return any old value, so all written values stay in memory.
 */
public final class Staleness {
    /** The measure with the share of the reads that were stale. */
    public static final String STALE_READS = "staleReads";

    private static final String NAME = "staleness";
    private static final List<String> FIGURES = List.of("mean", "p50", "p99", "max");
    private static final int SIGNIFICANT_DIGITS = 3;
    private static final long UNKNOWN = Long.MAX_VALUE;

    private final long warmupNanos;
    private final Map<String, Key> keys = new LinkedHashMap<>();
    private final QuickHistogram stale = new QuickHistogram(SIGNIFICANT_DIGITS);

    /** By key and value, the first read to end with a value that no write has explained yet. */
    private final Map<Action, Operation> unexplained = new LinkedHashMap<>();

    private long reads;

    private static final class Key {
        /** For each value, a time by which it had been stored. */
        final Map<String, Long> stored = new LinkedHashMap<>();

        /** The values of which only reads tell when they had been stored. */
        final Set<String> unacknowledged = new TreeSet<>();

        /** For the start of a write, the first acknowledgement of that write or of one that began later. */
        final TreeMap<Long, Long> acknowledged = new TreeMap<>();
    }

    /** @param warmupNanos earlier reads are checked, but not measured */
    public Staleness(long warmupNanos) {
        this.warmupNanos = warmupNanos;
    }

    /** Adds the next operation in order of invocation. */
    public void add(Operation operation) {
        if (operation.outcome() == Outcome.FAIL) {
            return;
        }
        Key key = keys.computeIfAbsent(operation.action().key(), any -> new Key());
        switch (operation.action()) {
            case Action.Read read -> read(key, read.value(), operation);
            case Action.Write write -> wrote(key, write.value(), operation);
            case Action.Cas cas -> wrote(key, cas.value(), operation);
        }
    }

    private void wrote(Key key, String value, Operation write) {
        long end = write.outcome() == Outcome.OK ? write.completedNanos() : UNKNOWN;
        if (key.stored.merge(value, end, Math::max) == UNKNOWN) {
            key.unacknowledged.add(value);
        } else {
            key.unacknowledged.remove(value);
        }
        Operation read = unexplained.get(new Action.Read(write.action().key(), Optional.of(value)));
        if (read != null && read.completedNanos() >= write.invokedNanos()) {
            unexplained.remove(read.action());
            seen(key, value, read);
        }
        if (end != UNKNOWN) {
            while (!key.acknowledged.isEmpty() && key.acknowledged.lastEntry().getValue() >= end) {
                key.acknowledged.pollLastEntry();
            }
            key.acknowledged.putIfAbsent(write.invokedNanos(), end);
        }
    }

    private static void seen(Key key, String value, Operation read) {
        if (key.unacknowledged.contains(value)) {
            key.stored.merge(value, read.completedNanos(), Math::min);
        }
    }

    private void read(Key key, Optional<String> value, Operation read) {
        if (read.outcome() != Outcome.OK) {
            return;
        }
        Long stored = value.isEmpty() ? Long.valueOf(Long.MIN_VALUE) : key.stored.get(value.get());
        if (stored == null) {
            unexplained.merge(
                    read.action(), read, (one, other) -> one.completedNanos() <= other.completedNanos() ? one : other);
        } else if (value.isPresent()) {
            seen(key, value.get(), read);
        }
        if (read.intendedNanos() >= warmupNanos) {
            reads++;
            Map.Entry<Long, Long> next = stored == null ? null : key.acknowledged.higherEntry(stored);
            if (next != null && next.getValue() < read.invokedNanos()) {
                stale.record(read.invokedNanos() - next.getValue());
            }
        }
    }

    /** Returns a read of a value that no write can have stored by then, after the last operation. */
    public Optional<Operation> unwritten() {
        return unexplained.values().stream().findFirst();
    }

    /** Adds its measures, unless no read was measured. */
    public void measure(Map<String, Double> measures) {
        if (reads > 0) {
            measures.put(STALE_READS, stale.size() / (double) reads);
            LatencyFigures.measure(NAME, FIGURES, List.of(stale), measures);
        }
    }

    /** Declares its measures. */
    public static List<Measure> measures() {
        Measure share = Measure.share(
                        STALE_READS,
                        "Stale reads",
                        "With reads: stale, the share of successful reads whose value an acknowledged write had replaced before they began. A write replaces only values that were acknowledged, or else read, before it began.")
                .phrased("share of stale reads")
                .stated("%s of reads were stale")
                .ranked(252)
                .with(traits -> traits.ifZero("no read was stale"));
        Stream<Measure> times = FIGURES.stream()
                .map(figure -> Measure.time(
                                NAME + "." + figure,
                                "Staleness, " + figure,
                                LatencyFigures.beginning(figure)
                                        + "time for which the value of a stale read had been overwritten; 0 if none was stale.")
                        .phrased(LatencyFigures.phrase(figure) + NAME))
                .map(each -> each.name().endsWith("p99") ? each.ranked(254) : each);
        return Measure.group(
                "Stale reads", Stream.concat(Stream.of(share), times).toArray(Measure[]::new));
    }
}
