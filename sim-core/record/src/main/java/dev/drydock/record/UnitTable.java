package dev.drydock.record;

import java.math.BigDecimal;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The units in which people write numbers, by kind. Keys of scenarios, ranges of sweeps, bounds and the axes of charts all take
 * them from here. No unit is of two kinds.
 */
public enum UnitTable {
    /** Sizes and values are in nanoseconds. */
    DURATION(1, "ns=1 us=1e3 ms=1e6 s=1e9 m=60e9 h=3600e9 d=86400e9"),
    /** Sizes and values are in bytes. */
    SIZE(1, "B=1 KB=1e3 KiB=1024 MB=1e6 MiB=1048576 GB=1e9 GiB=1073741824 TB=1e12 TiB=1099511627776"),
    /** Sizes are in bits per second, values in bytes per second. */
    BANDWIDTH(8, "b/s=1 B/s=8 Kb/s=1e3 KB/s=8e3 Mb/s=1e6 MB/s=8e6 Gb/s=1e9 GB/s=8e9"),
    /** Sizes are per hour, so that they are exact; values are per second. */
    RATE(3_600, "/h=1 /m=60 /s=3600"),
    /** A plain number, or a share of a whole; the whole is 1. */
    NUMBER(1, "%=0.01 =1"),
    /** The drift of a clock, as a share of its speed. */
    DRIFT(1, "ppm=1e-6");

    /** Other unambiguous spellings of units. */
    public static final Map<String, String> SPELLINGS = spellings("µs=us μs=us Ki=KiB Mi=MiB Gi=GiB Ti=TiB");

    /** The size of the unit in which values are stored. */
    private final BigDecimal stored;

    @SuppressWarnings("ImmutableEnumChecker") // An unmodifiable view of a map that nothing else has.
    private final Map<String, BigDecimal> sizes;

    UnitTable(int stored, String units) {
        Map<String, BigDecimal> table = new LinkedHashMap<>();
        for (String unit : units.split(" ", -1)) {
            int sign = unit.indexOf('=');
            table.put(unit.substring(0, sign), new BigDecimal(unit.substring(sign + 1)));
        }
        this.stored = BigDecimal.valueOf(stored);
        this.sizes = Collections.unmodifiableMap(table);
    }

    private static Map<String, String> spellings(String pairs) {
        Map<String, String> usual = new TreeMap<>();
        for (String pair : pairs.split(" ", -1)) {
            usual.put(pair.substring(0, pair.indexOf('=')), pair.substring(pair.indexOf('=') + 1));
        }
        return Collections.unmodifiableMap(usual);
    }

    /** Returns the kind of a unit in any spelling; empty if it is unknown. */
    public static Optional<UnitTable> of(String unit) {
        return Arrays.stream(values())
                .filter(kind -> kind.sizes.containsKey(spelled(unit)))
                .findFirst();
    }

    /** Returns the usual spelling of a unit; other texts are returned as they are. */
    public static String spelled(String unit) {
        return SPELLINGS.getOrDefault(unit, unit);
    }

    /** Returns the exact size of each unit, ascending. */
    public Map<String, BigDecimal> sizes() {
        return sizes;
    }

    /**
     * Returns a number with a unit of this kind as a value, in the unit in which measures are stored. It multiplies in decimal,
     * so that 7% is 0.07 and not 0.07000000000000001.
     */
    public double value(BigDecimal number, String unit) {
        BigDecimal size = sizes.get(spelled(unit));
        return this == RATE
                ? number.doubleValue() / (stored.doubleValue() / size.doubleValue())
                : number.multiply(size).doubleValue() / stored.doubleValue();
    }
}
