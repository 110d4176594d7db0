package dev.drydock.record;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * How much longer than planned the servers of a live run worked on their requests. All times are those of a core of
 * speed 1, so speeds and faults are not in them.
 */
public record LiveOverheads(List<OfWork> overheads) {
    public static final LiveOverheads NONE = new LiveOverheads(List.of());

    public LiveOverheads {
        overheads = List.copyOf(overheads);
    }

    /**
     * The overheads of similar work.
     *
     * @param workNanos the planned work was at least this, and less than twice as much
     * @param counts the number of requests, by their overhead in nanoseconds with two significant digits
     */
    public record OfWork(String service, long workNanos, SortedMap<Long, Long> counts) {
        public OfWork {
            counts = Collections.unmodifiableSortedMap(new TreeMap<>(counts));
        }

        /** Returns the number of requests. */
        public long count() {
            return counts.values().stream().mapToLong(Long::longValue).sum();
        }
    }

    /** Returns the {@link OfWork#workNanos} under which work of this size is counted. */
    public static long sizeOf(long workNanos) {
        return Long.highestOneBit(Math.max(1, workNanos));
    }

    /** Adds up the overheads of several servers or trials. */
    public static LiveOverheads sum(Collection<LiveOverheads> parts) {
        Tally tally = new Tally();
        for (LiveOverheads part : parts) {
            for (OfWork each : part.overheads) {
                each.counts.forEach((nanos, count) -> tally.add(each.service, each.workNanos, nanos, count));
            }
        }
        return tally.overheads();
    }

    /** Counts overheads. Not thread-safe. */
    public static final class Tally {
        private static final MathContext DIGITS = new MathContext(2);

        private final Map<String, Map<Long, SortedMap<Long, Long>>> services = new TreeMap<>();

        /** Adds requests with this planned work. A negative overhead counts as 0. */
        public void add(String service, long workNanos, long overheadNanos, long count) {
            long rounded =
                    BigDecimal.valueOf(Math.max(0, overheadNanos)).round(DIGITS).longValue();
            services.computeIfAbsent(service, any -> new TreeMap<>())
                    .computeIfAbsent(sizeOf(workNanos), any -> new TreeMap<>())
                    .merge(rounded, count, Long::sum);
        }

        /** Returns what has been added so far. */
        public LiveOverheads overheads() {
            return new LiveOverheads(services.entrySet().stream()
                    .flatMap(service -> service.getValue().entrySet().stream()
                            .map(size -> new OfWork(service.getKey(), size.getKey(), size.getValue())))
                    .toList());
        }
    }
}
