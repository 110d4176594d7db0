package dev.drydock.cli.explore;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Says when a search should stop for memory: before the JVM spends all its time collecting garbage. */
final class MemoryGauge {

    /** Parses a number of bytes with its unit. */
    static final class Size implements ITypeConverter<Long> {
        private static final Pattern FORM = Pattern.compile("(?i)([1-9][0-9]{0,6}) ?([mg])(i?b)?");

        @Override
        public Long convert(String text) {
            Matcher parts = FORM.matcher(text);
            if (!parts.matches()) {
                throw new TypeConversionException("'" + text + "' must be a size, such as 500m or 4g");
            }
            return Long.parseLong(parts.group(1)) << (parts.group(2).equalsIgnoreCase("g") ? 30 : 20);
        }
    }

    /** What the old generation of a collector can hold, with room for one more batch. */
    private final long possible = Runtime.getRuntime().maxMemory() / 10 * 7;

    private final long limit;
    /** The use, with garbage, at which to look next. */
    private long next;

    /** @param wanted the user's limit in bytes; null for none */
    MemoryGauge(Long wanted) {
        limit = wanted == null ? possible : Math.min(wanted, possible);
        next = limit;
    }

    /** Collects the garbage first if that decides the answer. */
    boolean isFull() {
        if (used() < next) {
            return false;
        }
        System.gc();
        long live = used();
        // A young generation is mostly garbage, and must not cause a full collection each time that it fills.
        next = Math.min(possible, Math.max(limit, live + (200 << 20)));
        return live > limit / 10 * 9;
    }

    /** Whether the limit is the JVM's, and not the user's. */
    boolean isAllThereIs() {
        return limit == possible;
    }

    static long used() {
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }
}
