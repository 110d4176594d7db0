package dev.drydock.report.monitor;

import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.LongToDoubleFunction;

/** A number that is 0 at first and changes at given moments. */
final class Steps implements LongToDoubleFunction {
    private final NavigableMap<Long, Double> values = new TreeMap<>();

    /** Sets the number from a moment on; of several values for one moment, the last counts. */
    void set(long nanos, double value) {
        values.put(nanos, value);
    }

    @Override
    public double applyAsDouble(long nanos) {
        Map.Entry<Long, Double> last = values.floorEntry(nanos);
        return last == null ? 0 : last.getValue();
    }
}
