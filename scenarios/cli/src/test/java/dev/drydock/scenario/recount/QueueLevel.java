package dev.drydock.scenario.recount;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** A number of a queue over time. Of several values at one moment, only the last counts. */
final class QueueLevel {

    private final NavigableMap<Long, Long> values = new TreeMap<>(Map.of(0L, 0L));
    private long last;

    /** A time in which the number does not change. The last has no end. */
    record Stretch(long from, long until, long value) {}

    void set(long now, long value) {
        if (value != last) {
            last = value;
            values.put(now, value);
            if (now > 0 && at(now - 1) == value) {
                values.remove(now);
            }
        }
    }

    void add(long now, long more) {
        set(now, last + more);
    }

    long last() {
        return last;
    }

    long at(long time) {
        return values.floorEntry(time).getValue();
    }

    List<Stretch> stretches() {
        List<Stretch> stretches = new ArrayList<>();
        values.forEach((from, value) -> {
            Long next = values.higherKey(from);
            stretches.add(new Stretch(from, next == null ? Long.MAX_VALUE : next, value));
        });
        return stretches;
    }

    double area(Counted counted) {
        return stretches().stream()
                .mapToDouble(each -> (double) each.value * counted.measured(each.from, each.until))
                .sum();
    }

    double max(Counted counted) {
        return stretches().stream()
                .filter(each -> counted.measured(each.from, each.until) > 0)
                .mapToDouble(Stretch::value)
                .max()
                .orElseThrow();
    }
}
