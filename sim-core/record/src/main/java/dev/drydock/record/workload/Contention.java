package dev.drydock.record.workload;

import dev.drydock.protocol.text.CountText;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

/** Counts the requests that begin while another one uses one of their keys, if either writes it. Most races need that. */
final class Contention {
    /** With fewer overlaps than this, a pass says how few there were. */
    private static final int ENOUGH = 100;

    /** How many requests in progress read each key, and how many write it. */
    private final Map<Object, Integer> readers = new HashMap<>();

    private final Map<Object, Integer> writers = new HashMap<>();
    private long overlaps;

    void begun(Collection<?> read, Collection<?> written) {
        if (read.stream().anyMatch(writers::containsKey)
                || written.stream().anyMatch(key -> writers.containsKey(key) || readers.containsKey(key))) {
            overlaps++;
        }
        read.forEach(key -> readers.merge(key, 1, Integer::sum));
        written.forEach(key -> writers.merge(key, 1, Integer::sum));
    }

    void ended(Collection<?> read, Collection<?> written) {
        read.forEach(key -> readers.computeIfPresent(key, (same, count) -> count == 1 ? null : count - 1));
        written.forEach(key -> writers.computeIfPresent(key, (same, count) -> count == 1 ? null : count - 1));
    }

    boolean isLow() {
        return overlaps < ENOUGH;
    }

    /** Says how many requests overlapped, as the caveat of a pass. The unit is in the singular. */
    String remark(String unit) {
        return (overlaps == 0 ? "No " + unit : (isLow() ? "Only " : "") + CountText.grouped(overlaps, unit))
                + " overlapped another on a key. To provoke more races, raise the rate and the number of clients,"
                + " or use fewer keys";
    }
}
